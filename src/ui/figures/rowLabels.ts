// Finds a place for a few words on a table of logs: behind a row's entries, or centred between the sides.
import type { NodeId } from '../../model/base/ids.ts';
import { strong } from './decisionTexts.ts';
import { clamp } from './geometry.ts';
import {
  around,
  grown,
  isPill,
  keptIn,
  type LogGrid,
  lengthOf,
  middle,
  type Shape,
  type Span,
  type Word,
  wordsAt,
  wordsWidth,
} from './shapes.ts';

/** Labels keep this distance from the sides, if there is room. */
const EDGE_MARGIN = 24;

/** Returns the left end of a label that is centred on `centre`, as far as the sides allow. */
export function labelLeft(centre: number, width: number, { x }: LogGrid): number {
  return keptIn(around(centre, width), grown(x, -clamp((lengthOf(x) - width) / 2, 4, EDGE_MARGIN))).from;
}

/** False if there is only a sign. */
export const hasWords = (shapes: readonly Shape[]): boolean =>
  shapes.some((one) => one.kind === 'text' && one.text.length > 1);

/** Puts a word behind a server's last entry, with as much of its reason as fits. */
export function atRowEnd(id: NodeId, word: Word | null, reason: readonly Word[], grid: LogGrid, minLeft = 0): Shape[] {
  const { font, rows, column, x: room, rowEnd } = grid;
  const row = rows[id];
  if (!word || !row) return [];
  if (grid.isBesideRing) return behindAllLogs(row, word, reason, grid);
  const end = row.lastIndex > 0 ? column(row.lastIndex).to : column(1).from;
  const left = Math.max(room.from, minLeft, end) + font * 0.7;
  const sign = isPill(word.look) ? [[{ ...word, text: word.text.slice(0, 1) }]] : [];
  const choices = [[word, ...reason], [word], ...sign];
  const words = choices.find((one) => left + wordsWidth(one, font) <= rowEnd);
  return words ? wordsAt(words, left, middle(row), font) : [];
}

/** The room for the arrow of an AppendEntries and its `+3`. */
const ARROW_ROOM_EM = 3.5;

/** Words without a frame, and where no log has an entry, can't be taken for one. */
function behindAllLogs(row: Span, word: Word, reason: readonly Word[], grid: LogGrid): Shape[] {
  const { font, rows, column, rowEnd, isPaused } = grid;
  if (!isPaused || word.look === 'wrong') return [];
  const newest = Math.max(1, ...Object.values(rows).map(({ lastIndex }) => lastIndex));
  const left = column(newest).to + ARROW_ROOM_EM * font;
  const name = strong(word.text);
  // Without a frame, an index would run into a count, as in "entry 2 3 of 5".
  const lead = /\d$/.test(word.text) && /^\d/.test(reason[0]?.text ?? '') ? strong(`${word.text}:`) : name;
  const words = [[lead, ...reason], [name]].find((one) => left + wordsWidth(one, font) <= rowEnd);
  return words ? wordsAt(words, left, middle(row), font) : [];
}
