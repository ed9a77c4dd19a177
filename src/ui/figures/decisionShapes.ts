// Lays a decision over a table of logs: the card on its way, the comparison where it lands, the answer, and the count of copies.
import type { LogIndex } from '../../model/base/ids.ts';
import type { Envelope } from '../../model/network/message.ts';
import { t } from '../../translations/translate.ts';
import { CARD_PADDING, cardColumns, cardShapes, checkNames, hasCheck, namedCheck } from './cardShapes.ts';
import type { Decision } from './decision.ts';
import { answerWord, comparedLog, logFinding, reasonWords, repairWords, titleLines } from './decisionTexts.ts';
import { type Exchange, isGranted, isTrouble } from './exchange.ts';
import { flightProgress } from './motion.ts';
import { nextIndexShapes, receiverMarkShapes } from './repairShapes.ts';
import { atRowEnd, hasWords, labelLeft } from './rowLabels.ts';
import {
  around,
  backedWords,
  badge,
  beside,
  between,
  box,
  grown,
  keptIn,
  type LogGrid,
  lengthOf,
  line,
  MARK_OFFSET,
  middle,
  ring,
  type Shape,
  type Span,
  text,
  type Way,
  type Word,
  wordsWidth,
} from './shapes.ts';
import { tallyShapes } from './tallyShapes.ts';

const MAX_CARD_HEIGHT = 76;
/** An answer that is lost gets this far. */
const LOST_AT = 0.6;

/** `shownAt` is the virtual time. With null, nothing moves: each message is drawn at the end of its way. */
export function decisionShapes(decision: Decision, grid: LogGrid, shownAt: number | null): readonly Shape[] {
  const { exchange, otherVotes, tally } = decision;
  // Between close rows, the count stands behind the leader's log. So does the answer to a request that the leader gets.
  const isRowTaken = grid.lane === 0 && grid.footer === undefined && tally?.leader === exchange?.request.to;
  const main = exchange ? exchangeShapes(exchange, decision, grid, shownAt) : [];
  return [
    ...(tally && !isRowTaken ? tallyShapes(tally, grid) : []),
    ...otherVotes.flatMap((vote) => otherVoteShapes(vote, main, grid)),
    ...main,
  ];
}

/** A vote stands behind its voter's log. If its reason doesn't fit there, it goes below, unless `taken` has that place. */
function otherVoteShapes(vote: Exchange, taken: readonly Shape[], grid: LogGrid): Shape[] {
  const { font, lane, rows, x } = grid;
  const [row, reason] = [rows[vote.request.to], lane === 0 && isPlainVote(vote) ? [] : reasonWords(vote)];
  const inRow = atRowEnd(vote.request.to, answerWord(vote), reason, grid);
  if (!row || lane === 0 || reason.length === 0 || inRow.filter(({ kind }) => kind === 'text').length > 1) return inRow;
  const y = beside(row, MARK_OFFSET);
  if (taken.some((one) => one.kind === 'text' && Math.abs(one.y - y) < 1.5 * font)) return inRow;
  return [...inRow, ...backedWords(reason, labelLeft(x.to, wordsWidth(reason, font), grid), y, font)];
}

/** A vote between equal logs. Only a card has the room to explain why they were compared. */
function isPlainVote(vote: Exchange): boolean {
  const [own, { card }] = [comparedLog(vote), vote];
  if (!own || card.kind !== 'vote' || !isGranted(vote) || vote.verdict?.wrong) return false;
  return own.index === card.last.index && own.term === card.last.term;
}

const mix = (from: number, to: number, share: number): number => from + (to - from) * share;

function exchangeShapes(
  exchange: Exchange,
  { ownTerm, tally, isCutOff, nextIndex }: Decision,
  grid: LogGrid,
  shownAt: number | null,
): Shape[] {
  const { request, card, hasArrived } = exchange;
  const [sender, receiver] = [grid.rows[request.from], grid.rows[request.to]];
  if (!sender || !receiver) return [];
  const way: Way = { sender, receiver, sign: sender.from < receiver.from ? 1 : -1 };
  const { lane, font } = grid;
  const progress = (envelope: Envelope) => (shownAt === null ? 1 : flightProgress(envelope, shownAt));
  // A card or an arrow would seem to have crossed the cut.
  if ((isCutOff || (lane === 0 && grid.isEvidence)) && !answerWord(exchange)) return [];
  if (lane === 0) return closeRowShapes(exchange, ownTerm, way, progress, grid);
  // A card slows down early, so that it can be read beside its receiver before the decision.
  const flown = hasArrived ? 1 : 1 - (1 - progress(request)) ** 3;
  // A vote's card has two lines, so it may fill a low lane.
  const minHeight = card.kind === 'vote' ? Math.min(lane, 2.8 * font) : 0;
  const height = Math.min(MAX_CARD_HEIGHT, Math.max(minHeight, lane * 0.74));
  const gap = Math.min(font * 1.6, (lane - height) * (card.kind === 'vote' ? 0.5 : 0.65));
  const rest = beside(receiver, -way.sign * (gap + height / 2));
  const placeAt = (part: number): Span => around(mix(middle(sender), rest, part), height);
  const share = grid.isPaused ? shareBetweenLogs(flown, placeAt, grid) : flown;
  const y = placeAt(share);
  const columns = cardColumns(exchange, grid);
  const start = card.kind === 'vote' ? grid.column(Math.max(1, card.last.index)) : columns;
  const moved = around(mix(middle(start), middle(columns), share), lengthOf(columns));
  const x = card.kind === 'vote' ? keptIn(moved, grown(grid.x, -font)) : moved;
  const isWireLeft = card.kind === 'vote';
  const wireX = wirePlace(isWireLeft, x, way, grid);
  const answerWire = answerShapes(exchange, way, wireX, progress, font);

  const taken = { from: x.from - CARD_PADDING, to: x.to + CARD_PADDING };
  if (exchange.reply && isWireLeft) taken.from = Math.min(taken.from, wireX - font / 2);
  else if (exchange.reply) taken.to = wireX + font / 2;
  const isRepair = !tally && (card.kind === 'snapshot' || (card.kind === 'append' && isTrouble(exchange)));
  // Names that don't fit on the card stand beside it, in place of its title.
  const names = answerWord(exchange) || namedCheck(card, grid, grown(y, -CARD_PADDING)) ? [] : checkNames(card, grid);
  const label =
    names.length > 0
      ? labelShapes(
          names.map((name) => [name]),
          taken,
          rest,
          way,
          grid,
        )
      : captionShapes(exchange, ownTerm, taken, rest, way, grid);
  const caption = share > 0.85 ? label : [];
  const mark = receiverMarkShapes(exchange, way, grid);
  // If both need the place behind the receiver, an answer gets it, and a card's name doesn't.
  const markY = beside(receiver, way.sign * MARK_OFFSET);
  const isCrowded = mark.length > 0 && caption.some((one) => one.kind === 'text' && one.y === markY);
  return [
    ...(isRepair ? veilShapes(way, grid) : []),
    // The count has a beam of its own.
    ...(tally ? [] : sourceShapes(exchange, way, x, y, grid)),
    ...(nextIndex ? nextIndexShapes(nextIndex, exchange, way, grid) : []),
    ...answerWire,
    ...cardShapes(exchange, grid, x, y, way.sign > 0),
    ...checkShapes(exchange, ownTerm, way, gap, grid),
    ...(isCrowded ? (answerWord(exchange) ? caption : mark) : [...mark, ...caption]),
  ];
}

/** In a still picture, a card on a log would look like that log. So it moves on to the next place between two logs. */
function shareBetweenLogs(flown: number, placeAt: (share: number) => Span, { rows }: LogGrid): number {
  const covers = (y: Span): boolean => Object.values(rows).some((row) => y.from < row.to && row.from < y.to);
  let share = flown;
  while (share < 1 && covers(grown(placeAt(share), CARD_PADDING))) share += 0.01;
  return Math.min(share, 1);
}

/** Between close rows, a card would cover a log and look like it. So the request is an arrow behind the logs, like its answer. */
function closeRowShapes(
  exchange: Exchange,
  ownTerm: Decision['ownTerm'],
  way: Way,
  progress: (envelope: Envelope) => number,
  grid: LogGrid,
): Shape[] {
  const { request, card, hasArrived, lost } = exchange;
  const { font, column, rows } = grid;
  const answer = answerWord(exchange);
  const [name, ...details] = answer
    ? [answer, ...(isPlainVote(exchange) ? [] : reasonWords(exchange, ownTerm, grid.hasTerms))]
    : titleLines(exchange).flat();
  const words = (left = 0) => atRowEnd(request.to, name ?? null, [...details, ...repairWords(exchange)], grid, left);
  if (grid.isEvidence || lost === 'request' || (hasArrived && card.kind === 'vote')) return words();
  const lastIndex = Math.max(1, rows[request.from]?.lastIndex ?? 0, rows[request.to]?.lastIndex ?? 0);
  const x = wirePlace(false, column(lastIndex), way, grid);
  if (!hasArrived) return [...requestShapes(exchange, way, x, progress(request), font), ...words(x + font)];
  // An outline would look like the user's selection.
  const { from, to } = cardColumns(exchange, grid);
  const landed = line('wire', `M${from + 2} ${way.receiver.to + 1.5}H${to - 2}`);
  const wire = answerShapes(exchange, way, x, progress, font);
  const label = words(x + font / 2);
  // The answer carries its own sign, so a second one would say nothing.
  return [landed, ...wire, ...(wire.length > 0 && !hasWords(label) ? [] : label)];
}

/** A request on its way: the tip of a growing arrow, or the number of its entries, as on the stage. */
function requestShapes(
  { card }: Exchange,
  { sender, receiver, sign }: Way,
  x: number,
  share: number,
  font: number,
): Shape[] {
  const from = beside(sender, sign);
  const y = mix(from + sign * font * 0.75, middle(receiver), share);
  const wire = [line('trail', `M${x} ${from}V${middle(receiver)}`), line('wire', `M${x} ${from}V${y}`)];
  if (card.kind !== 'append' || card.entries.length === 0)
    return [...wire, line('arrow', `M${x} ${y + sign * 5}l5 ${-sign * 9}h-10z`)];
  const count: Word = { text: `+${card.entries.length}`, look: 'strong' };
  const width = wordsWidth([count], font) + font * 0.7;
  return [
    ...wire,
    box('card', around(x, width), around(y, font * 1.4), undefined, font * 0.7),
    text(count, x, y, font),
  ];
}

/** Returns where the answer runs, so that it crosses no entry. Votes stand behind the logs, so their answer runs in front. */
function wirePlace(isLeft: boolean, card: Span, { sender, receiver }: Way, { rows, column, font, x }: LogGrid): number {
  // Beside a small font, the servers' names leave little room.
  if (isLeft) return Math.max(Math.min(column(1).from, card.from) - (font > 12 ? 16 : 4), x.from + font * 0.8);
  const way = between(sender.from, receiver.from);
  const crossed = Object.values(rows).filter(
    ({ from, lastIndex }) => from > way.from && from < way.to && lastIndex > 0,
  );
  const right = Math.max(card.to, ...crossed.map(({ lastIndex }) => column(lastIndex).to));
  return Math.min(right + CARD_PADDING + font, x.to - font * 0.8);
}

/** A repair is a matter between two servers, so the other logs fade. */
function veilShapes({ sender, receiver }: Way, { rows, x, named = [] }: LogGrid): Shape[] {
  const others = Object.entries(rows).filter(([id, row]) => row !== sender && row !== receiver && !named.includes(id));
  return others.map(([, row]) => box('veil', x, grown(row, 10)));
}

/** Shows where a card's values come from: a beam from the sender's entries, or rings on the two last entries. */
function sourceShapes(exchange: Exchange, { sender, receiver, sign }: Way, x: Span, y: Span, grid: LogGrid): Shape[] {
  const { card } = exchange;
  if (card.kind !== 'vote')
    return [
      box('beam', grown(x, CARD_PADDING), between(beside(sender, -sign * CARD_PADDING), middle(y)), undefined, 10),
    ];
  const last = (row: Span, index: LogIndex) => (index > 0 ? [ring(grid.column(index), row)] : []);
  return [...last(sender, card.last.index), ...last(receiver, comparedLog(exchange)?.index ?? 0)];
}

/** The consistency check: a sign between the card and the entry that it was compared with. */
function checkShapes({ card }: Exchange, ownTerm: Decision['ownTerm'], way: Way, gap: number, grid: LogGrid): Shape[] {
  if (card.kind === 'vote' || ownTerm === undefined) return [];
  // A log that ended before the snapshot had nothing to compare, and its row has the snapshot now.
  if (card.kind === 'snapshot' ? ownTerm === null : !hasCheck(card, grid)) return [];
  const { index, term } = card.kind === 'append' ? card.prev : { index: card.lastIndex, term: card.lastTerm };
  const x = grid.column(index);
  const sign = ownTerm === term ? ({ text: '=', look: 'yes' } as const) : ({ text: '≠', look: 'no' } as const);
  const y = beside(way.receiver, (-way.sign * gap) / 2);
  return [
    ownTerm === null ? box('gap', x, way.receiver) : ring(x, way.receiver),
    ...badge(sign, middle(x), y, Math.max(grid.font, Math.min(20, gap))),
  ];
}

/** The answer runs back along an arrow. */
function answerShapes(
  exchange: Exchange,
  { sender, receiver, sign }: Way,
  x: number,
  progress: (envelope: Envelope) => number,
  font: number,
): Shape[] {
  const { reply, lost, endedAt } = exchange;
  const isYes = isGranted(exchange);
  if (!reply || isYes === null) return [];
  const [from, to] = [beside(receiver, -sign), beside(sender, sign)];
  const y = mix(from, to, lost ? LOST_AT : progress(reply));
  // The sign stops before the sender's row, where its verdict can stand.
  const signY = to + sign * Math.max(sign * (y - to), font * 0.7);
  const head = line('arrow', `M${x} ${to}l5 ${sign * 9}h-10z`);
  if (endedAt !== undefined && !lost) return [line('wire', `M${x} ${from}V${to + sign * 4}`), head];
  return [
    line('trail', `M${x} ${from}V${to}`),
    line('wire', `M${x} ${from}V${y}`),
    ...(lost ? [] : [head, ...badge(isYes ? { text: '✓', look: 'yes' } : { text: '✗', look: 'no' }, x, signY, font)]),
  ];
}

/** Names a card, or says its answer and the reason. `x` and `y` are the card's place. */
function captionShapes(
  exchange: Exchange,
  ownTerm: Decision['ownTerm'],
  x: Span,
  y: number,
  way: Way,
  grid: LogGrid,
): Shape[] {
  const label = (...lines: (readonly Word[])[]) => labelShapes(lines, x, y, way, grid);
  const answer = answerWord(exchange);
  // In a low lane, two lines in front of the logs would cover the servers' names.
  const fits = (lines: readonly (readonly Word[])[]) =>
    !isLowLane(grid) || sideWithRoom(lines, x, { from: grid.column(1).from, to: grid.x.to }, grid.font) !== null;
  const labelOr = (short: readonly Word[], lines: readonly (readonly Word[])[]) =>
    fits(lines) ? label(...lines) : label(short);
  const title = titleLines(exchange);
  if (!answer) return labelOr(title[0] ?? [], title);
  const finding = logFinding(exchange);
  if (!finding) {
    const lines = [[answer], reasonWords(exchange, ownTerm, grid.hasTerms)];
    // A comparison's own sign can stand for the reason.
    return typeof ownTerm === 'number' ? labelOr([answer], lines) : label(...lines);
  }
  // A vote stands in its voter's row, like the other votes.
  const inRow = atRowEnd(exchange.request.to, answer, [], grid);
  if (inRow.length === 0) return label([answer]);
  return [...inRow, ...labelOr([finding], [[{ text: t`last entries`, look: 'strong' }], [finding]])];
}

const isLowLane = ({ lane, font }: LogGrid): boolean => lane < 4.6 * font;

/** The distance between a card and its label. */
const LABEL_MARGIN_EM = 0.7;

function sideWithRoom(
  lines: readonly (readonly Word[])[],
  card: Span,
  room: Span,
  font: number,
): 'right' | 'left' | null {
  const width = Math.max(...lines.map((words) => wordsWidth(words, font))) + font * LABEL_MARGIN_EM;
  if (card.to + width <= room.to) return 'right';
  return card.from - width >= room.from ? 'left' : null;
}

/** Puts up to two lines beside the card, or if there is no room, on the other side of the receiver. */
function labelShapes(all: readonly (readonly Word[])[], card: Span, y: number, way: Way, grid: LogGrid): Shape[] {
  const { font, x: room } = grid;
  const filled = all.filter((words) => words.length > 0);
  const margin = font * LABEL_MARGIN_EM;
  const lineHeight = font * (isLowLane(grid) ? 1.4 : 1.7);
  // In a low lane, the servers' names reach into the room in front of the logs.
  const from = isLowLane(grid) ? grid.column(1).from : room.from;
  const side = sideWithRoom(filled, card, { ...room, from }, font);
  if (side)
    return filled.flatMap((words, i) => {
      const left = side === 'right' ? card.to + margin : card.from - margin - wordsWidth(words, font);
      return backedWords(words, left, y + (i - (filled.length - 1) / 2) * lineHeight, font);
    });
  const start = grid.column(1).from;
  const isStacked = way.sign > 0 && !isLowLane(grid) && start + wordsWidth(filled.flat(), font) > room.to;
  return (isStacked ? filled : [filled.flat()]).flatMap((words, i) => {
    const left = Math.max(room.from, Math.min(start, room.to - CARD_PADDING - wordsWidth(words, font)));
    return backedWords(words, left, beside(way.receiver, way.sign * MARK_OFFSET) + i * lineHeight, font);
  });
}
