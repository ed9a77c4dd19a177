// The two statements in the prose around pasted logs that contradict the rows: a server is down, or there are more servers. All
// other prose is listed as left out, and isn't judged.

import type { Doubt } from './span.ts';
import { DOWN, FILLER, isOnly, MAY_BE_ABSENT, ROLE, SERVER } from './words.ts';

/** The end of `S1 has been cut off`. */
const ABSENCE = new RegExp(
  String.raw`(?:(?:${FILLER.source}|\b(?:are|was|have|been)\b) ?){0,3}(?:${DOWN.source}|${MAY_BE_ABSENT.source}) ?(?:${FILLER.source})?$`,
  'i',
);
/** `the leader`, `S1` or `Server 1`, whatever the rows are called. */
const ANY_SERVER = new RegExp(String.raw`(?:the )?(?:${ROLE.source})|(?:(?:${SERVER.source}) ?[sn]?|[sn])\d+`);

function onlyStatesAbsence(sentence: string, names: readonly string[]): boolean {
  const subjects = sentence
    .replace(ABSENCE, '')
    .replace(FILLER, '')
    .split(/,? and |,/);
  return ABSENCE.test(sentence) && subjects.every((one) => names.includes(one.trim()) || isOnly(ANY_SERVER, one));
}

/** Returns how a text contradicts a drawing with these names and this many servers, or null. A question states nothing. */
export function contradictionIn(text: string, names: readonly string[], size: number): Doubt | null {
  const statements = text
    .normalize('NFKC')
    .split(/(?<=\?)|[!\u3002]|\.\s/)
    .map((sentence) => sentence.trim())
    .filter((sentence) => !sentence.endsWith('?'));
  if (statements.some((sentence) => onlyStatesAbsence(sentence, names))) return 'unused-down';
  return statements.some((sentence) => clusterSizeIn(sentence) > size) ? 'more-servers' : null;
}

/** The words for 2 to 7: 两, 三 and so on. */
const NUMBER_WORDS = [
  /two|\u4e24/gi,
  /three|\u4e09/gi,
  /four|\u56db/gi,
  /five|\u4e94/gi,
  /six|\u516d/gi,
  /seven|\u4e03/gi,
];
/** `5 servers`, `5-node`, 5 个节点, `cluster of 5`, `servers: 5`, but not `stored on 2 servers` or `2 servers of many` */
const CLUSTER_SIZE = new RegExp(
  String.raw`(?<!\b(?:on|needs) )\b\d(?=(?: (?:raft )?(?:${SERVER.source})s| (?:${SERVER.source}) cluster|(?:-| ?[\u4e2a\u53f0]| ?(?=\u8282))(?:${SERVER.source}))(?! (?:out )?of\b))|(?<=(?:cluster (?:of|size)|(?:${SERVER.source})s ?[:=])(?: is)?[ :=]{0,3})\d\b(?![ ,]*\d)`,
  'gi',
);

/** Returns the largest number of servers that a text names, or 0. */
export function clusterSizeIn(text: string): number {
  const inDigits = NUMBER_WORDS.reduce((rest, word, i) => rest.replace(word, `${i + 2}`), text.normalize('NFKC'));
  return Math.max(0, ...(inDigits.match(CLUSTER_SIZE) ?? []).map(Number));
}
