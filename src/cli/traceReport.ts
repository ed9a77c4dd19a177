// What `npm run -s trace` prints about one run of a recording: the test's message, its cause, and then the rest.

import {
  type Explanation,
  isClue,
  type Outcome,
  otherFindings,
  type Reason,
  type RecordingInfo,
} from '../model/recording.ts';
import { t } from '../translations/translate.ts';
import { cantTellText, FAILURE_TEXTS, reasonDetail, reasonTitle, ruledOutText } from '../wording/failures.ts';
import { hangText } from '../wording/hangs.ts';
import { CUT_FILE, remarkText } from '../wording/recordingFile.ts';
import { checkedCount, checkedText, uncheckedTexts } from '../wording/recordingRules.ts';
import { count, withCommas } from '../wording/richText.ts';
import { codeLines } from './codeReport.ts';
import { type FindSource, sourceNear } from './labSource.ts';

export const EXIT_STATUS: Readonly<Record<Outcome, number>> = { ok: 0, fail: 1, part: 2, unchecked: 2 };

const MARKS: Readonly<Record<Outcome, string>> = { ok: 'ok  ', fail: 'FAIL', part: 'part', unchecked: 'none' };

/** Later broken rules often follow from the first ones, so they get only their title. */
const MOST_IN_FULL = 3;

/** The first line. `runs`: how many the file has. */
export function runHeading(path: string, info: RecordingInfo, runs: number): string {
  const { title, servers, endsAt, verdict } = info;
  const facts = [
    title,
    ...(servers.length === 0 ? [] : [count(servers.length, 'server')]),
    ...(info.untold.includes('times') ? [] : [seconds(endsAt)]),
    ...(verdict ? [verdict.passed ? t`the test passed` : t`the test failed`] : []),
  ];
  const place = runs === 1 ? path : t`${path}, run ${info.run} (line ${info.line})`;
  return `${MARKS[info.outcome]} ${place}: ${withCommas(...facts)}`;
}

/** The lines contain the user's text as it is. */
export function runLines(
  path: string,
  info: RecordingInfo,
  runs: number,
  find = sourceNear(path),
  coverage = coverageLines(info),
): string[] {
  const lines = [
    ...(info.explanation ? explanationLines(info, info.explanation, find) : []),
    ...findingLines(info, find),
    ...(info.isCut ? [t(CUT_FILE)] : []),
    ...info.remarks.map(remarkText),
    ...coverage,
  ];
  return [runHeading(path, info, runs), ...lines.map((line) => `     ${line}`)];
}

function explanationLines(info: RecordingInfo, explanation: Explanation, find: FindSource): string[] {
  const { message, failure, cause, signs } = explanation;
  const meaning = FAILURE_TEXTS[failure];
  const said = (line: string) =>
    failure === 'hang' && info.verdict?.isHang
      ? t`The recorder ended the test: ${hangText(line)}`
      : t`The test said: ${line}`;
  const ruledOut = cause ? '' : ruledOutText(explanation, info);
  return [
    message === null ? t`The recording doesn’t have the test’s message.` : said(message.replaceAll('\n', ' ')),
    ...(meaning ? [`  ${t(meaning)}`] : []),
    ...(cause
      ? reasonLines(info, cause, isClue(cause) ? t`likely cause` : t`likely cause, ${kindOf(info, cause)}`, find)
      : []),
    ...(cause ? [] : [cantTellText(explanation, info)]),
    ...signs.flatMap((sign) =>
      reasonLines(info, sign, isClue(sign) ? t`seen [as clue]` : kindOf(info, sign), find, cause !== null),
    ),
    ...(ruledOut ? [t`Ruled out: ${ruledOut}`] : []),
  ];
}

function kindOf({ firstWrong }: RecordingInfo, { kind, facts }: Reason): string {
  if (kind === 'hint') return t`hint`;
  return facts.code === firstWrong?.facts.code ? t`first broken rule` : t`broken rule`;
}

/** Those that the explanation hasn't told. Beside a cause, they are kept short. */
function findingLines(info: RecordingInfo, find: FindSource): string[] {
  const { explanation } = info;
  const others = otherFindings(info);
  const inFull = explanation?.cause
    ? others.filter((one) => one === info.firstWrong)
    : others.filter(
        ({ kind }, i) => i < MOST_IN_FULL || (!explanation && kind === 'hint') || others[i] === info.firstWrong,
      );
  return others.flatMap((one) =>
    reasonLines(info, one, kindOf(info, one), find, Boolean(explanation?.cause)).slice(
      0,
      inFull.includes(one) ? undefined : 1,
    ),
  );
}

/** `isBrief`: it follows the cause, and gets only its first line of code. The page and `--json` have them all. */
function reasonLines(
  { untold }: RecordingInfo,
  reason: Reason,
  what: string,
  find: FindSource,
  isBrief = false,
): string[] {
  const { at, step } = reason;
  const when = untold.includes('times') ? t`step ${step}` : t`${seconds(at)}, step ${step}`;
  const times = isClue(reason) ? 1 : reason.times;
  const title = times > 1 ? t`${reasonTitle(reason)} (${times} times)` : reasonTitle(reason);
  const details = [
    reasonDetail(reason),
    ...codeLines(isBrief ? { ...reason, code: reason.code.slice(0, 1) } : reason, find),
  ];
  return [t`${when}, ${what}: ${title}`, ...details.map((line) => `  ${line}`)];
}

/** For a program that is seen from outside. Most rules need more than its messages, and each reason would take a line. */
export function briefCoverageLines({ outcome, checked, unchecked }: RecordingInfo): string[] {
  const tally = t`${checkedCount(checked, unchecked)}. --json says why the others weren’t.`;
  return outcome === 'fail' ? [tally] : [checkedText(checked), tally];
}

/** Where something is wrong, only what the recording lacks is worth its lines, and only if the cause isn't known. */
function coverageLines({ outcome, checked, unchecked, explanation }: RecordingInfo): string[] {
  if (outcome !== 'fail' || checked.length <= 1) return [checkedText(checked), ...uncheckedTexts(unchecked)];
  const lacking = unchecked.filter(({ code }) => code !== 'no-case' && code !== 'no-clients');
  return [
    t`${checkedCount(checked, unchecked)}. --json lists them.`,
    ...(explanation?.cause ? [] : uncheckedTexts(lacking)),
  ];
}

const seconds = (at: number) => `${(at / 1000).toFixed(1)} s`;
