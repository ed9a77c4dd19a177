// What `record` prints about one run: the report of `trace`, short enough for one screen.

import { cutTo, wrapTo } from '../../../cli/shell/columns.ts';
import { printable } from '../../../files/printable.ts';
import { t } from '../../../translations/translate.ts';
import { count } from '../../../wording/text/richText.ts';
import { failureReasonDetail } from '../../clues/explanationTexts.ts';
import type { PathLine } from '../../codePaths/codePath.ts';
import {
  type FindingOrClue,
  hasUnexplainedFailure,
  problemsOf,
  type RecordingInfo,
} from '../../recording/recording.ts';
import { findingCodeLines } from '../trace/codeReport.ts';
import type { SourceFinder } from '../trace/labSource.ts';
import { reportLinesWith } from '../trace/traceReport.ts';

/** With the summary and the three commands below it, this makes 30. */
const MAX_ROWS = 26;
/** The listing gives up at most this many rows for other output. With more, too little of it would be left. */
const MAX_OTHER_ROWS = 10;
const MAX_COLUMNS = 120;
/** The report indents a listing by this much. */
const LISTING_INDENT = 7;
const MAX_FINDINGS = 3;
const MAX_MESSAGE_COLUMNS = 200;

/** Whether a line ran elsewhere, and assigned the very value that the path read. */
const isOriginOfValue = ({ origin, writes }: PathLine): boolean => writes.some(({ name }) => name === origin?.name);

/** Leaves out a path's earliest lines until the listing fits. A value's origin goes late, and the marked lines last. */
function listing(reason: FindingOrClue, find: SourceFinder, rows: number): string[] {
  const { path } = reason;
  const listed = findingCodeLines(reason, find, false, MAX_COLUMNS - LISTING_INDENT);
  if (!path || path.lines.length <= 1) return listed.slice(0, rows);
  const others = path.lines.filter((line) => line !== (path.fault ?? path.lines.at(-1)));
  const unmarked = others.filter(({ isDeciding }) => !isDeciding);
  const plain = unmarked.find((line) => !isOriginOfValue(line));
  const dropped = listed.length > rows ? (plain ?? unmarked[0] ?? others[0]) : null;
  if (!dropped) return listed;
  return listing({ ...reason, path: { ...path, lines: path.lines.filter((line) => line !== dropped) } }, find, rows);
}

/** Returns the text above and below the listing. It doesn't depend on the second run. Only the first problem has details. */
export function shortReportText(
  file: string,
  all: RecordingInfo,
): { readonly above: string[]; readonly below: string[] } {
  const problems = problemsOf(all);
  const [first, hidden] = [problems[0], problems.slice(MAX_FINDINGS)];
  const { explanation } = all;
  const info = {
    ...all,
    findings: all.findings.filter((one) => !hidden.includes(one)),
    explanation: explanation?.message
      ? { ...explanation, message: cutTo(explanation.message, MAX_MESSAGE_COLUMNS) }
      : explanation,
  };
  const more = hidden.length > 0 ? [`     ${t`The trace has ${count(hidden.length, 'more finding')}.`}`] : [];
  const detail = first ? failureReasonDetail(first) : '';
  const lines = reportLinesWith(file, info, 1, (one) => (one === first ? [detail] : []));
  const end = lines.findLastIndex((line) => line.endsWith(detail)) + 1 || lines.length;
  const wrap = (line: string): string[] => wrapTo(printable(line), MAX_COLUMNS);
  return { above: lines.slice(0, end).flatMap(wrap), below: [...lines.slice(end), ...more].flatMap(wrap) };
}

/**
 * Without `hasListing`, only a hint shows code: its one line. So does a finding that doesn't explain why the test failed.
 * `otherRows` share the screen with this report: the hints of earlier runs, and the notes below it.
 */
export function shortReportLines(
  file: string,
  info: RecordingInfo,
  find: SourceFinder,
  hasListing: boolean,
  otherRows = 0,
): string[] {
  const [first] = problemsOf(info);
  const { above, below } = shortReportText(file, info);
  if (!first || !(hasListing || first.kind === 'hint')) return [...above, ...below];
  const rows = MAX_ROWS - above.length - below.length - (otherRows > MAX_OTHER_ROWS ? 0 : otherRows);
  const code =
    hasListing && !hasUnexplainedFailure(info)
      ? listing(first, find, Math.max(0, rows))
      : findingCodeLines(first, find, true);
  return [...above, ...code.map((line) => cutTo(' '.repeat(LISTING_INDENT) + printable(line), MAX_COLUMNS)), ...below];
}
