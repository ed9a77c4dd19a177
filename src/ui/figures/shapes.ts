// The boxes, texts and lines that a decision is drawn with, and the table that it is drawn on. Lengths are in page units.
import type { LogIndex, NodeId, Term } from '../../model/base/ids.ts';
import { textWidth } from '../theme/textWidth.ts';

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Where a table of logs has its entries. */
export interface LogGrid {
  /** The area that can be drawn on. */
  readonly x: Span;
  readonly y: Span;
  /** The top and bottom of each server's entries, and its last index. */
  readonly rows: Readonly<Record<NodeId, Span & { readonly lastIndex: LogIndex }>>;
  /** The left and right edge of the entries at an index. Folded indexes share a column. */
  readonly column: (index: LogIndex) => Span;
  /** How far a label may reach behind a log. */
  readonly rowEnd: number;
  /** The free height between two rows, in which a card can rest. 0: the rows are too close, so a request is only an arrow. */
  readonly lane: number;
  /** The font size of labels. */
  readonly font: number;
  /** False while a lesson hasn't introduced terms. */
  readonly hasTerms: boolean;
  /** The entries are the evidence for a problem, so nothing may lie on them. */
  readonly isEvidence?: boolean;
  /** Playback is paused, so the reader sees a still picture. */
  readonly isPaused?: boolean;
  /** The table stands beside the ring, as in Play. It has only the words that the ring lacks, and only while paused. */
  readonly isBesideRing?: boolean;
  /** The servers that a lesson's sentence names. Their rows never fade. */
  readonly named?: readonly NodeId[] | undefined;
  /** A lesson's sentence says prevLogIndex or prevLogTerm, so a card has these names. */
  readonly spellsCheck?: boolean;
  /** The middle of a free line below close rows, for the count of copies. */
  readonly footer?: number | undefined;
  /** How far the words below the last server's name reach. The count of copies is at the same height. */
  readonly marksEnd?: number | undefined;
}

/** The two rows of an exchange. `sign` is 1 if the request goes down, and -1 if it goes up. */
export interface Way {
  readonly sender: Span;
  readonly receiver: Span;
  readonly sign: 1 | -1;
}

/** The distance from a row to the middle of the marks beside it. */
export const MARK_OFFSET = 14;

/** Returns the height at `distance` from a row: below it for a positive distance, above it for a negative one. */
export const beside = (row: Span, distance: number): number => (distance > 0 ? row.to : row.from) + distance;

export type BoxLook =
  | 'card'
  | 'entry'
  | 'wanted'
  | 'snapshot'
  | 'ring'
  | 'gap'
  | 'beam'
  | 'veil'
  | 'backing'
  | 'yes'
  | 'no'
  | 'wrong'
  | 'count';
export type TextLook = 'muted' | 'strong' | 'code' | 'yes' | 'no' | 'wrong' | 'count';
export type LineLook = 'wire' | 'trail' | 'arrow';

/** A shape with a `term` has that term's colour. A text is centred on its point. */
export type Shape = { readonly term?: Term | undefined } & (
  | { readonly kind: 'box'; readonly look: BoxLook; readonly x: Span; readonly y: Span; readonly radius: number }
  | ({ readonly kind: 'text'; readonly x: number; readonly y: number; readonly size: number } & Word)
  | { readonly kind: 'line'; readonly look: LineLook; readonly path: string }
);

/** The looks `yes`, `no` and `wrong` put a pill around the text. */
export interface Word {
  readonly text: string;
  readonly look: TextLook;
  readonly term?: Term | undefined;
}

export const middle = ({ from, to }: Span): number => (from + to) / 2;
export const lengthOf = ({ from, to }: Span): number => to - from;
export const around = (centre: number, length: number): Span => ({
  from: centre - length / 2,
  to: centre + length / 2,
});
export const grown = ({ from, to }: Span, by: number): Span => ({ from: from - by, to: to + by });
export const between = (a: number, b: number): Span => ({ from: Math.min(a, b), to: Math.max(a, b) });

/** Moves a span as little as possible, so that it lies inside `room`. */
export function keptIn(span: Span, room: Span): Span {
  const by = Math.max(room.from - span.from, Math.min(0, room.to - span.to));
  return { from: span.from + by, to: span.to + by };
}

export function box(look: BoxLook, x: Span, y: Span, term?: Term, radius = 6): Shape {
  return { kind: 'box', look, x, y, term, radius };
}

export const text = (word: Word, x: number, y: number, size: number): Shape => ({ kind: 'text', ...word, x, y, size });

export const line = (look: LineLook, path: string, term?: Term): Shape => ({ kind: 'line', look, path, term });

/** Points out one entry. */
export const ring = (x: Span, y: Span): Shape => box('ring', grown(x, 4), grown(y, 4), undefined, 10);

/** A sign or number in a circle. */
export function badge(word: Word & { readonly look: BoxLook }, x: number, y: number, size: number): Shape[] {
  const diameter = size * 1.4;
  return [box(word.look, around(x, diameter), around(y, diameter), word.term, diameter / 2), text(word, x, y, size)];
}

export const isPill = (look: TextLook): look is 'yes' | 'no' | 'wrong' =>
  look === 'yes' || look === 'no' || look === 'wrong';

export function lettersWidth({ text: letters, look }: Word, size: number): number {
  return textWidth(letters, size, { font: look === 'code' ? 'code' : 'text', weight: look === 'muted' ? 420 : 650 });
}

const wordWidth = (word: Word, size: number): number => lettersWidth(word, size) + (isPill(word.look) ? size * 1.2 : 0);

const WORD_GAP_EM = 0.4;

export function wordsWidth(words: readonly Word[], size: number): number {
  return words.reduce((sum, word, i) => sum + wordWidth(word, size) + (i > 0 ? WORD_GAP_EM * size : 0), 0);
}

/** Sets words in a line that begins at `left`. */
export function wordsAt(words: readonly Word[], left: number, y: number, size: number): Shape[] {
  return words.flatMap((word, i) => {
    const to = left + wordsWidth(words.slice(0, i + 1), size);
    const x = { from: to - wordWidth(word, size), to };
    const letters = text(word, middle(x), y, size);
    return isPill(word.look) ? [box(word.look, x, around(y, size * 1.5), undefined, size * 0.75), letters] : [letters];
  });
}

/** Like `wordsAt`, and hides what runs behind the words, such as a partition's zigzag. */
export function backedWords(words: readonly Word[], left: number, y: number, size: number): Shape[] {
  const x = { from: left, to: left + wordsWidth(words, size) };
  return [box('backing', grown(x, 4), around(y, size * 1.3)), ...wordsAt(words, left, y, size)];
}
