// Says how a text was read as drawn logs, or why it can't be read and what to do.

import { DRAWING_LIMITS, logsOf, termsIn } from '../../model/drawing/drawing.ts';
import type { Doubt, DrawingError, DrawingSyntaxProblem } from '../../scenario/drawing/span.ts';
import type { Reading } from '../../scenario/readDrawing.ts';
import { t } from '../../translations/translate.ts';
import { joinWithCommas, sentences } from '../text/richText.ts';
import { drawingProblemText } from './drawingProblem.ts';

export function drawingSyntaxText(problem: DrawingSyntaxProblem): string {
  switch (problem.code) {
    case 'long-drawing':
      return t`The text has more than ${problem.most} characters. Paste only the logs.`;
    case 'many-rows':
      return t`The text has more than ${problem.most} rows. Paste only the logs.`;
    case 'long-row':
      return t`This row has more than ${problem.most} characters. Paste only the logs.`;
    case 'not-a-term':
      return t`“${problem.found}” isn’t a term. Write only one number for each entry, - for an empty log, or ? for an unknown one.`;
    case 'gap-in-log':
      return t`A log can’t have a gap. Write a term here, or remove the entries after it.`;
    case 'partly-unknown':
      return t`Only a whole log can be unknown. Write a term here, or ? alone.`;
    case 'long-name':
      return t`A name can have at most ${DRAWING_LIMITS.nameLength} characters. Shorten it, or remove this text.`;
    case 'first-index':
      return t`The indexes begin at ${problem.found}, but must be from 1 to ${DRAWING_LIMITS.entries}. Remove this row. The answers then count from index 1.`;
    case 'no-terms':
      return t`These entries have indexes or commands, but no terms. Write the term of each entry.`;
    case 'not-in-rows':
      return t`Each server needs a row of its own. Write its name, and then the terms of its entries.`;
    case 'two-drawings':
      return t`This looks like a second drawing. Give one drawing at a time, with one row for each server.`;
    case 'doubt':
      return doubtText(problem.doubt, problem.found);
    default:
      return drawingProblemText(problem);
  }
}

function doubtText(doubt: Doubt, found: string): string {
  return {
    'server-or-not': t`Is “${found}” a further server?`,
    'name-or-entry': t`Is the first number in “${found}” a part of the name, or an entry?`,
    'one-or-several': t`Is “${found}” one piece, or several?`,
    'which-number': t`Which number in “${found}” is the term?`,
    'index-or-term': t`Is the number in “${found}” a term? It counts up, as an index does. With indexes alone, there is no answer.`,
    'in-log': t`Are the numbers outside the brackets in “${found}” entries?`,
    'entry-or-remark': t`Where does the log in “${found}” end? Remove the remark.`,
    'side-by-side': t`Does “${found}” belong to two drawings? If so, give one at a time.`,
    'more-servers': t`Does “${found}” mean that there are more servers? If so, give each a row, with ? for an unknown log.`,
    'unused-down': t`Does “${found}” mean that a server is down? If so, write only “down” after its log.`,
  }[doubt];
}

const quoted = (texts: readonly string[]): string => joinWithCommas(...[...new Set(texts)].map((text) => t`“${text}”`));

export const quotedPieces = (leftOut: Reading['leftOut']): string =>
  quoted(leftOut.map(({ text }) => text.replace(/\s+/g, ' ')));

/** Says what a reading assumes, and which words of the text it doesn't use. */
export function readingNotes({ drawing, firstIndex: index, leftOut, labels, hasAssumedServer }: Reading): string[] {
  const [pieces, words] = [quotedPieces(leftOut), quoted(labels)];
  const term = termsIn(logsOf(drawing))[0] ?? 1;
  return [
    hasAssumedServer
      ? t`The text has only a leader and one follower. This assumes a third server, whose log is unknown.`
      : '',
    pieces && t`Left out: ${pieces}`,
    words && t`Only a label, which the answers don’t use: ${words}`,
    index === 0 ? t`The text counts from index 0. The answers count from 1.` : '',
    index > 1
      ? t`The text begins at index ${index}. This assumes that all servers have the same entries before it, from term ${term}.`
      : '',
  ].filter((note) => note !== '');
}

/** The message with its line and column. */
export function drawingErrorText(error: DrawingError): string {
  return sentences(t`Line ${error.line}, column ${error.column}:`, drawingSyntaxText(error));
}
