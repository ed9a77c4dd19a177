// Draws the three kinds of card: entries with the entry that has to come before them, a snapshot, and a candidate's last entry.
import type { Term } from '../../model/base/ids.ts';
import type { Entry, LogEnd } from '../../model/raft/raft.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { fitOpText } from '../../wording/text/fitOp.ts';
import { CODE_LETTER_EM } from '../theme/textWidth.ts';
import { comparedLog, orderSign, termWord } from './decisionTexts.ts';
import type { Card, Exchange } from './exchange.ts';
import { clamp } from './geometry.ts';
import {
  around,
  box,
  grown,
  keptIn,
  type LogGrid,
  lengthOf,
  middle,
  type Shape,
  type Span,
  text,
  type Word,
  wordsAt,
  wordsWidth,
} from './shapes.ts';

/** The distance from a card's edge to its entries. */
export const CARD_PADDING = 4;
const MIN_HEIGHT_FOR_CAPTIONS = 40;
const MIN_FONT_SIZE_PX = 12;

/** Whether the card shows the entry that has to come before. The start of a log always fits, and the check needs terms. */
export const hasCheck = (card: Card, grid: LogGrid): boolean =>
  card.kind === 'append' && card.prev.index > 0 && grid.hasTerms;

/** The check's two values with their names from Figure 2, if a lesson's sentence uses these names. */
export function checkNames(card: Card, grid: LogGrid): readonly Word[] {
  if (!grid.spellsCheck || card.kind !== 'append' || !hasCheck(card, grid)) return [];
  const { index, term } = card.prev;
  return [
    { text: verbatim`prevLogIndex ${index}`, look: 'strong' },
    { ...termWord(term), text: verbatim`prevLogTerm ${term}` },
  ];
}

/** Returns the columns that a card covers, without its padding. */
export function cardColumns({ card, request }: Exchange, grid: LogGrid): Span {
  const { column, rows, font } = grid;
  if (card.kind === 'snapshot') return { from: column(1).from, to: column(card.lastIndex).to };
  if (card.kind === 'append') {
    const first = Math.max(1, card.prev.index + (hasCheck(card, grid) || card.entries.length === 0 ? 0 : 1));
    return { from: column(first).from, to: column(Math.max(first, card.prev.index + card.entries.length)).to };
  }
  const half = wordsWidth([{ text: request.from, look: 'strong' }, termWord(card.last.term)], font) + font * 2.6;
  const centre = middle(column(Math.max(1, rows[request.to]?.lastIndex ?? 0)));
  return keptIn(around(centre, 2 * half), grown(grid.x, -font * 2.2));
}

/** `y` is the card's place. Its captions are on the side that faces away from the receiver. */
export function cardShapes(exchange: Exchange, grid: LogGrid, x: Span, y: Span, goesDown: boolean): Shape[] {
  const { card } = exchange;
  const { font } = grid;
  const sheet = box('card', grown(x, CARD_PADDING), y, undefined, 10);
  const inner = grown(y, -CARD_PADDING);
  if (card.kind === 'snapshot') {
    const seen = { from: Math.max(x.from, grid.x.from), to: x.to };
    const word: Word = { text: t`snapshot`, look: 'strong' };
    const range: Word = { text: `1–${card.lastIndex}`, look: 'strong' };
    const hasTerm = card.lastTerm !== null && grid.hasTerms && lengthOf(inner) >= 3.7 * font;
    const lines: Word[][] =
      lengthOf(inner) >= 2.6 * font
        ? [[word], [range], ...(hasTerm ? [[termWord(card.lastTerm)]] : [])]
        : [[{ ...word, text: t`snapshot through ${card.lastIndex}` }, range]];
    const texts = lines.flatMap((words, i) =>
      firstThatFits(words, seen, middle(y) + (i - (lines.length - 1) / 2) * font * 1.2, font),
    );
    return [sheet, box('snapshot', x, inner), ...texts];
  }
  if (card.kind === 'vote') return [sheet, ...comparison(exchange, card.last, x, inner, font)];
  if (!hasCheck(card, grid) && card.entries.length === 0)
    return [sheet, ...firstThatFits([{ text: t`no entries`, look: 'muted' }], x, middle(y), font)];
  const captionHeight = lengthOf(y) >= MIN_HEIGHT_FOR_CAPTIONS ? Math.max(13, font - 1) : 0;
  const cells = goesDown
    ? { from: inner.from + captionHeight, to: inner.to }
    : { from: inner.from, to: inner.to - captionHeight };
  const captionY = goesDown ? y.from + (captionHeight + CARD_PADDING) / 2 : y.to - (captionHeight + CARD_PADDING) / 2;
  const caption = (texts: readonly string[], over: Span) => {
    const words = texts.map((one): Word => ({ text: one, look: 'muted' }));
    return captionHeight > 0
      ? firstThatFits(words, grown(over, CARD_PADDING), captionY, Math.max(MIN_FONT_SIZE_PX, font - 2))
      : [];
  };
  const shapes = [sheet];
  const before = grid.column(card.prev.index);
  if (hasCheck(card, grid)) {
    const named = namedCheck(card, grid, inner);
    shapes.push(
      ...(named ?? [
        ...wanted(card.prev.term, before, cells, font),
        ...caption([t`must match`, t`before [as caption]`], before),
      ]),
    );
  }
  const columns = new Map<number, Entry[]>();
  for (const entry of card.entries) {
    const { from, to } = grid.column(entry.index);
    const isTaken = hasCheck(card, grid) && from === before.from;
    if (!isTaken && to > grid.x.from && from < grid.x.to) columns.set(from, [...(columns.get(from) ?? []), entry]);
  }
  for (const entries of columns.values()) shapes.push(...entryCell(entries, cells, grid));
  const [left] = columns.keys();
  return left === undefined ? shapes : [...shapes, ...caption([t`new [as caption]`], { from: left, to: x.to })];
}

/** Draws the check's names in its cell. Null if there are none, or if they don't fit. `y` is the card's inside. */
export function namedCheck(card: Card, grid: LogGrid, y: Span): Shape[] | null {
  const names = checkNames(card, grid);
  if (card.kind !== 'append' || names.length === 0) return null;
  const x = grid.column(card.prev.index);
  const size = [grid.font, MIN_FONT_SIZE_PX].find(
    (one) => lengthOf(y) >= 2.6 * one && names.every((name) => wordsWidth([name], one) <= lengthOf(x) - 4),
  );
  if (size === undefined) return null;
  const lines = names.map((name, i) => text(name, middle(x), middle(y) + (i - 0.5) * size * 1.25, size));
  return [box('wanted', x, y, card.prev.term), ...lines];
}

function firstThatFits(words: readonly Word[], x: Span, y: number, size: number): Shape[] {
  const word = words.find((one) => wordsWidth([one], size) <= lengthOf(x));
  return word ? [text(word, middle(x), y, size)] : [];
}

/** An entry of which a message has only the term. */
function wanted(term: Term, x: Span, y: Span, font: number): Shape[] {
  const words = [termWord(term), { ...termWord(term), text: `t${term}` }];
  const size = lengthOf(y) >= 40 ? font + 2 : font;
  return [box('wanted', x, y, term), ...firstThatFits(words, grown(x, -2), middle(y), size)];
}

/** Several entries share a cell if their column is folded. */
function entryCell([entry, ...others]: readonly Entry[], y: Span, { column, font, hasTerms }: LogGrid): Shape[] {
  if (!entry) return [];
  const { term, op, index } = entry;
  const x = column(index);
  if (others.length > 0) return [box('entry', x, y), text({ text: '…', look: 'muted' }, middle(x), middle(y), font)];
  const isTall = hasTerms && lengthOf(y) >= 40;
  const size = isTall || !hasTerms ? clamp(Math.min(lengthOf(y) * 0.45, lengthOf(x) / 4), font, 22) : font;
  const tag: Word[] = hasTerms && !isTall ? [{ text: `t${term}`, look: 'muted', term }] : [];
  const letters = Math.floor((lengthOf(x) - 10 - wordsWidth(tag, size)) / (size * CODE_LETTER_EM));
  const name: Word = { text: fitOpText(op, Math.max(2, letters)), look: 'code', term };
  const spelled: Word[] = [name, { ...termWord(term), look: 'muted' }];
  const words = hasTerms && wordsWidth(spelled, size) <= lengthOf(x) - 12 ? spelled : [...tag, name];
  const content = isTall
    ? [
        text(name, middle(x), middle(y) - font * 0.55, size),
        text(
          { ...termWord(term), look: 'muted' },
          middle(x),
          middle(y) + size * 0.55,
          Math.max(MIN_FONT_SIZE_PX, font - 1),
        ),
      ]
    : wordsAt(words, middle(x) - wordsWidth(words, size) / 2, middle(y), size);
  return [box('entry', x, y, term), ...content];
}

/** The two last entries side by side: their terms in the first line, the lengths in the second. The line that decides is bold. */
function comparison(exchange: Exchange, last: LogEnd, x: Span, y: Span, font: number): Shape[] {
  const { from, to } = exchange.request;
  const own = comparedLog(exchange);
  const split = y.from + lengthOf(y) * 0.58;
  const [top, lower] = [{ from: y.from, to: split }, (split + y.to) / 2 + 1];
  const lengthLook = own?.term === last.term ? 'strong' : 'muted';
  const side = (id: string, end: LogEnd | null, direction: -1 | 1): Shape[] => {
    const name: Word = { text: id, look: 'strong' };
    const nameWidth = wordsWidth([name], font) + font * 0.8;
    const cell =
      direction < 0
        ? { from: x.from + nameWidth, to: middle(x) - font }
        : { from: middle(x) + font, to: x.to - nameWidth };
    const label = text(name, (direction < 0 ? x.from : x.to) - (direction * nameWidth) / 2, middle(top), font);
    if (!end) return [label, box('gap', cell, top)];
    return [
      label,
      box('entry', cell, top, end.term),
      text(termWord(end.term), middle(cell), middle(top), font),
      text({ text: t`length ${end.index}`, look: lengthLook }, middle(cell), lower, font),
    ];
  };
  const shapes = [...side(from, last, -1), ...side(to, own, 1)];
  if (!own) return shapes;
  shapes.push(text({ text: orderSign(last.term, own.term), look: 'strong' }, middle(x), middle(top), font * 1.5));
  if (own.term === last.term)
    shapes.push(text({ text: orderSign(last.index, own.index), look: 'strong' }, middle(x), lower, font * 1.5));
  return shapes;
}
