// The output of `trace --json` for one run. Scripts depend on these fields, so the sentences in them are always English.

import { t } from '../../../translations/translate.ts';
import { encodingProblemText } from '../../../wording/problems/encoding.ts';
import { TEST_FAILURE_TEXTS } from '../../../wording/problems/testFailure.ts';
import { failureReasonDetail, failureReasonTitle } from '../../clues/explanationTexts.ts';
import { ownCodeFirst } from '../../codePaths/codeListing.ts';
import { findingDetail, findingTitle } from '../../findings/findings.ts';
import type { Explanation, Finding, FindingOrClue, ImportWarning, RecordingInfo } from '../../recording/recording.ts';

export interface FindingJson extends Omit<Finding, 'facts' | 'later'> {
  readonly title: string;
  readonly detail: string;
  readonly later: readonly FindingJson[];
}

/** A finding, or a clue about why a test failed. `id` names its kind, and stays the same when the sentences change. */
interface ReasonJson extends Pick<FindingOrClue, 'kind' | 'nodes' | 'index' | 'code' | 'step' | 'at'> {
  readonly id: string;
  readonly title: string;
  readonly detail: string;
}

interface ExplanationJson extends Omit<Explanation, 'cause' | 'signs'> {
  readonly meaning: string | null;
  readonly cause: ReasonJson | null;
  readonly signs: readonly ReasonJson[];
}

type RemarkJson = ImportWarning | { readonly code: 'encoding'; readonly line: number; readonly message: string };

export interface RecordingJson extends Omit<RecordingInfo, 'findings' | 'firstWrong' | 'explanation' | 'remarks'> {
  readonly explanation: ExplanationJson | null;
  readonly findings: readonly FindingJson[];
  readonly firstWrong: FindingJson | null;
  readonly remarks: readonly RemarkJson[];
}

export function recordingJson(info: RecordingInfo): RecordingJson {
  const { findings, firstWrong, explanation, remarks } = info;
  return {
    ...info,
    findings: findings.map(findingJson),
    firstWrong: firstWrong && findingJson(firstWrong),
    explanation: explanation && explanationJson(explanation),
    remarks: remarks.map(remarkJson),
  };
}

function findingJson(finding: Finding): FindingJson {
  const { kind, invariant, rule, index, facts, nodes, code, step, at, times, later } = finding;
  const [title, detail] = [findingTitle(facts.code), findingDetail(finding)];
  const json = {
    kind,
    rule,
    invariant,
    index,
    title,
    detail,
    nodes,
    code: ownCodeFirst(code),
    step,
    at,
    times,
    later: later.map(findingJson),
  };
  return finding.guess ? { ...json, guess: finding.guess } : json;
}

function explanationJson(explanation: Explanation): ExplanationJson {
  const { failure, cause, signs } = explanation;
  const meaning = TEST_FAILURE_TEXTS[failure];
  return {
    ...explanation,
    meaning: meaning && t(meaning),
    cause: cause && reasonJson(cause),
    signs: signs.map(reasonJson),
  };
}

function reasonJson(reason: FindingOrClue): ReasonJson {
  const { kind, facts, nodes, index, code, step, at } = reason;
  return {
    kind,
    id: facts.code,
    title: failureReasonTitle(reason),
    detail: failureReasonDetail(reason),
    nodes,
    index,
    code: ownCodeFirst(code),
    step,
    at,
  };
}

function remarkJson(remark: ImportWarning): RemarkJson {
  return remark.code === 'encoding'
    ? { code: remark.code, line: remark.line, message: encodingProblemText(remark) }
    : remark;
}
