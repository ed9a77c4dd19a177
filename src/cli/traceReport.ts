// What `npm run -s trace` prints about one run of a recording.

import type { Finding, Outcome, RecordingInfo } from '../model/recording.ts';
import { findingDetail, findingTitle } from '../wording/findings.ts';
import { CUT_FILE, remarkText } from '../wording/recordingFile.ts';
import { checkedText, uncheckedTexts } from '../wording/recordingRules.ts';

export const EXIT_STATUS: Readonly<Record<Outcome, number>> = { ok: 0, fail: 1, part: 2, unchecked: 2 };

const MARKS: Readonly<Record<Outcome, string>> = { ok: 'ok  ', fail: 'FAIL', part: 'part', unchecked: 'none' };

/** `runs`: how many the file has. The lines contain the user's text as it is. */
export function runLines(path: string, info: RecordingInfo, runs: number): string[] {
  const { title, servers, endsAt, verdict, findings, firstWrong, checked } = info;
  const isTimed = !info.untold.includes('times');
  const facts = [
    title,
    ...(servers.length === 0 ? [] : [servers.length === 1 ? '1 server' : `${servers.length} servers`]),
    ...(isTimed ? [seconds(endsAt)] : []),
    ...(verdict ? [verdict.passed ? 'the test passed' : 'the test failed'] : []),
  ];
  const lines = findings.flatMap((finding) => findingLines(finding, finding === firstWrong, isTimed));
  if (verdict?.passed === false) {
    const said = verdict.said.find((text) => /fail|error|expected|agree/i.test(text));
    if (said !== undefined) lines.push(`The test said: ${withoutDate(said)}`);
    if (findings.length === 0 && checked.length > 0)
      lines.push('No rule of Raft was broken, as far as this recording shows.');
  }
  if (info.isCut) lines.push(CUT_FILE);
  lines.push(...info.remarks.map(remarkText), checkedText(checked), ...uncheckedTexts(info.unchecked));
  const place = runs === 1 ? path : `${path}, run ${info.run} (line ${info.line})`;
  return [`${MARKS[info.outcome]} ${place}: ${facts.join(', ')}`, ...lines.map((line) => `     ${line}`)];
}

/** Go prints the date and time of its clock first, which means nothing in virtual time. */
const withoutDate = (said: string) => said.replace(/^\s*\d{4}\/\d\d\/\d\d [\d:.]+ /, '').trim();

function findingLines(finding: Finding, isFirst: boolean, isTimed: boolean): string[] {
  const { kind, facts, at, step, times } = finding;
  const what = kind === 'hint' ? 'hint' : isFirst ? 'first broken rule' : 'broken rule';
  const when = isTimed ? `${seconds(at)}, step ${step}` : `step ${step}`;
  return [
    `${when}, ${what}: ${findingTitle(facts.code)}${times > 1 ? ` (${times} times)` : ''}`,
    `  ${findingDetail(finding)}`,
  ];
}

const seconds = (at: number) => `${(at / 1000).toFixed(1)} s`;
