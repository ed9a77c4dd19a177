// A run of a recording as `trace --json` prints it. Scripts depend on these fields, so findings have English sentences here.
import type { Finding, RecordingInfo, Remark } from '../model/recording.ts';
import { encodingText } from '../wording/encoding.ts';
import { findingDetail, findingTitle } from '../wording/findings.ts';

export interface FindingJson extends Omit<Finding, 'facts' | 'rule' | 'later'> {
  readonly rule: string | null;
  readonly title: string;
  readonly detail: string;
  readonly later: readonly FindingJson[];
}

type RemarkJson = Remark | { readonly code: 'encoding'; readonly line: number; readonly message: string };

export interface RunJson extends Omit<RecordingInfo, 'findings' | 'firstWrong' | 'remarks'> {
  readonly findings: readonly FindingJson[];
  readonly firstWrong: FindingJson | null;
  readonly remarks: readonly RemarkJson[];
}

export function runJson(info: RecordingInfo): RunJson {
  const { findings, firstWrong, remarks } = info;
  return {
    ...info,
    findings: findings.map(findingJson),
    firstWrong: firstWrong && findingJson(firstWrong),
    remarks: remarks.map(remarkJson),
  };
}

function findingJson(finding: Finding): FindingJson {
  const { kind, invariant, index, facts, nodes, code, step, at, times, later } = finding;
  const [title, detail] = [findingTitle(facts.code), findingDetail(finding)];
  // Released reports have an older name for this rule.
  const rule = finding.rule === 'isStale' ? 'ignoreStaleReply' : finding.rule;
  return { kind, rule, invariant, index, title, detail, nodes, code, step, at, times, later: later.map(findingJson) };
}

function remarkJson(remark: Remark): RemarkJson {
  return remark.code === 'encoding' ? { code: remark.code, line: remark.line, message: encodingText(remark) } : remark;
}
