// Reads drawn logs as people copy them from an exam, a forum or a table (docs/learn/drawn-logs.md). Every word of the text is used, or
// is listed as left out. Never throws.

import { withLineFeeds } from '../files/lineFeeds.ts';
import type { LogIndex, Term } from '../model/base/ids.ts';
import {
  DRAWING_LIMITS,
  type Drawing,
  type DrawnServer,
  drawingProblem,
  isTermNumber,
  termsIn,
} from '../model/drawing/drawing.ts';
import { droppedRows, unevenRows } from './drawing/doubts.ts';
import { isOtherTitle, partsOf } from './drawing/parts.ts';
import { clusterSizeIn, contradictionsIn } from './drawing/prose.ts';
import { applyRemarks, statesTerm } from './drawing/remarks.ts';
import { type Row, readRows } from './drawing/rows.ts';
import { plainName, sortRows } from './drawing/servers.ts';
import {
  type Doubt,
  type DrawingError,
  DrawingFailure,
  errorAt,
  type IsSecondReading,
  matchesIn,
  numbersIn,
  type PlacedDoubt,
  type Source,
  type Span,
} from './drawing/span.ts';
import { hasDummyEntries, numberIn, termsOf } from './drawing/terms.ts';
import { DOWN, FOLLOWER, INDEX, isOnly, LEADER, LOG, REMARK, SERVER, TERM_NOTE } from './drawing/words.ts';

/** A drawing, and what its reader should know about the text that it came from. */
export interface Reading {
  readonly drawing: Drawing;
  /** The text's first index. If it is above 1, entries have been put at the start of every known log. */
  readonly firstIndex: LogIndex;
  /** The pieces of the text that weren't used. */
  readonly leftOut: readonly Span[];
  /** Roles, and remarks in names. The answers don't use them. */
  readonly labels: readonly string[];
  /** The text has only a leader and one follower, and doesn't say that they are all, so the drawing has a third server with an unknown log. */
  readonly hasAssumedServer: boolean;
}

/** If the error is a doubt, `readings` has what the text can mean. */
export type ReadDrawingResult =
  | ({ readonly ok: true } & Reading)
  | {
      readonly ok: false;
      readonly error: DrawingError;
      readonly readings: readonly Reading[];
    };

/** The longest text, in characters. A padded table of the largest drawing has about 1,000. */
export const MAX_DRAWING_TEXT = 5_000;

/** Each doubt has two readings. All combinations of this many are tried, which bounds the time for a text full of doubts. */
const MAX_DOUBTS = 4;

/** From a letter or digit to the last one, with a question mark or a bracket that closes. */
const PIECE = /[\p{L}\p{N}](?:[^\n]*[\p{L}\p{N}?？])?(?:[)>\]](?<=[\p{L}\p{N}] ?[(<[][^\n()<>[\]]*.))?/gu;

/** `Logs`, the corner of a table, or the term of a server that is behind. */
const LABEL = new RegExp(`${LOG.source}|(?:${SERVER.source}|name)s?|${TERM_NOTE.source}`);
/** `log index` */
const INDEX_LABEL = new RegExp(`(?:log )?(?:${INDEX.source})`, 'gi');
/** `1 2 | 1 | term 4` */
const PRINTED = /^(.*?)(?: \| term (\d+))?$/s;
/** `S1: 1 2 down` */
const PRINTED_SERVER = /^(?:([^:|;]{1,24}): )?(\?|-|\d+(?: \d+)*)( down)?$/;
/** `term:`, `index:` or `S1 log:`. The printer writes no such name. */
const LABEL_IN_NAME = /^(term|index)$|\d log$/i;
/** `1 2 / S2` or `1 2, S2`: what stands before the colon has another server's log. */
const LOG_IN_NAME = /[\r\n]| \/ |(?:^[\d[?-]|\d[\s,]+\d).*[\s,]\p{L}/u;
/** `hello`, but not `Node B` */
const PLAIN_WORDS = /^(?!.* \p{L}$)[\p{L} ]{2,}$/u;

const START: Span = { text: '', line: 1, column: 1 };

const refusal = (error: DrawingError, readings: readonly Reading[] = []) => ({ ok: false, error, readings }) as const;

/** Saved texts keep their meaning: `[1,1][1,2]` is two logs, a first row `1 2 3` is a log, and `follower 1` is a name. */
const SETTLED_IF_SAVED: readonly Doubt[] = ['one-or-several', 'server-or-not', 'name-or-entry', 'in-log'];

/** With `isDownGiven`, the user says apart from the text which servers are down, so a sentence about a crash raises no doubt. */
export const readDrawing = (text: string, { isDownGiven = false } = {}): ReadDrawingResult =>
  readEveryWay(text, 'pasted', isDownGiven);

/** Reads the text once for each way to settle its doubts. It has a result if only one drawing remains. */
function readEveryWay(text: string, source: Source, isDownGiven = false): ReadDrawingResult {
  if (text.length > MAX_DRAWING_TEXT) return refusal(errorAt({ code: 'long-drawing', most: MAX_DRAWING_TEXT }, START));
  const lines = withLineFeeds(text).split(/[\n\u2028\u2029]/);
  const doubts = new Map<string, PlacedDoubt>();
  const readings = new Map<string, Reading>();
  const unusedDoubts: PlacedDoubt[] = [];
  const errors: DrawingError[] = [];
  /** The number of the first doubt that changes the drawing. */
  let deciding: number | undefined;
  // Bit n of `choices` settles the nth doubt.
  for (let choices = 0; choices < 1 << Math.min(doubts.size, MAX_DOUBTS); choices++) {
    try {
      const { unused, ...reading } = readLines(lines, source, (doubt, place) => {
        if (source === 'saved' && SETTLED_IF_SAVED.includes(doubt)) return false;
        const key = `${doubt} ${place.line} ${place.column}`;
        doubts.set(key, { doubt, place });
        return ((choices >> [...doubts.keys()].indexOf(key)) & 1) === 1;
      });
      readings.set(JSON.stringify([reading.drawing, reading.firstIndex]), reading);
      unusedDoubts.push(...unused.filter(({ doubt }) => doubt !== 'unused-down' || !isDownGiven));
      if (readings.size === 2) deciding ??= choices.toString(2).length - 1;
    } catch (failure) {
      if (!(failure instanceof DrawingFailure)) throw failure;
      errors.push(failure.error);
    }
  }
  const [reading] = readings.values();
  if (!reading) return refusal(quotingText(errors[0] as DrawingError, lines));
  const open =
    [...doubts.values()].find(
      ({ doubt }, i) => i === deciding || doubt === 'index-or-term' || doubts.size > MAX_DOUBTS,
    ) ?? unusedDoubts[0];
  if (!open) return { ok: true, ...reading };
  const error = errorAt({ code: 'doubt', doubt: open.doubt, found: '' }, open.place);
  return refusal(quotingText(error, lines), [...readings.values()]);
}

/** A message quotes the text as it was written. */
function quotingText(error: DrawingError, lines: readonly string[]): DrawingError {
  if (error.code !== 'doubt' && error.code !== 'not-a-term') return error;
  const { line, column, length } = error;
  return { ...error, found: lines[line - 1]?.slice(column - 1, column - 1 + length).replace(/\s+/g, ' ') ?? '' };
}

/** Reads the logs of a link or a `logs` line. These can't ask, and have no place for notes, so only labels may be left out. */
export function readSavedDrawing(text: string): ReadDrawingResult {
  const drawing = readPrinted(text);
  if (drawing) return { ok: true, ...exactReading(drawing) };
  const read = readEveryWay(text, 'saved');
  const unused = read.ok && read.leftOut.find((piece) => !isOnly(LABEL, piece.text));
  return unused ? refusal(errorAt({ code: 'not-a-term', found: unused.text }, unused)) : read;
}

const exactReading = (drawing: Drawing): Reading => ({
  drawing,
  firstIndex: 1,
  leftOut: [],
  labels: [],
  hasAssumedServer: false,
});

/** Reads only the plain form, which the printer writes, in rows or on one line. It guesses nothing. */
export function readPlainDrawing(text: string): Reading | null {
  if (text.length > MAX_DRAWING_TEXT) return null;
  const rows = text
    .trim()
    .split(/\n\s*|\|/)
    .map((row) =>
      row
        .replace(/^:/, '')
        .replace(/:(?=[^:]*$)/, ': ')
        .replace(/\s+/g, ' ')
        .trim(),
    );
  const drawing = readPrinted(rows.join(' | '));
  return drawing && exactReading(drawing);
}

/** Whether the text is read just as it's written, so that there is nothing to confirm. */
export function isPlainText(text: string): boolean {
  const read = readDrawing(text);
  return (
    read.ok &&
    JSON.stringify(read.drawing) === JSON.stringify(readPlainDrawing(text)?.drawing) &&
    !read.drawing.servers.some(({ name }) => REMARK.test(name ?? ''))
  );
}

/** What the printer wrote has only servers, whatever their names are. It writes no note in a name, as in `S1 (down):`. */
function readPrinted(text: string): Drawing | null {
  const [, rows = '', term] = PRINTED.exec(text.trim()) ?? [];
  const servers: DrawnServer[] = [];
  for (const row of rows.split(' | ')) {
    const [, name = null, log, down] = PRINTED_SERVER.exec(row) ?? [];
    const isMoreThanName = [DOWN, TERM_NOTE, LABEL_IN_NAME, LOG_IN_NAME].some((note) => name?.match(note));
    if (log === undefined || isMoreThanName) return null;
    servers.push({ name, log: log === '?' ? null : numbersIn(log), isDown: down !== undefined });
  }
  const drawing = { servers, term: term ? Number(term) : null };
  return drawingProblem(drawing) ? null : drawing;
}

function readLines(
  lines: readonly string[],
  source: Source,
  isSecond: IsSecondReading,
): Reading & { unused: PlacedDoubt[] } {
  const isPasted = source === 'pasted';
  const rows = readRows(partsOf(lines, source, isSecond), source, isSecond);
  const { servers: candidates, indexes: indexRows } = sortRows(rows, isSecond);
  const servers = isPasted ? applyRemarks(candidates, rows, isSecond) : candidates;
  for (const row of servers) checkRow(row, servers, indexRows[0]);
  const written = servers.map(({ entries }) => entries ?? []);
  const hasDummy = hasDummyEntries(written);
  const { terms, indexes } = termsOf(
    written.map((log) => log.slice(hasDummy ? 1 : 0)),
    isSecond,
  );
  const mistake = servers.find((row) => row.mistake)?.mistake;
  if (mistake) throw new DrawingFailure({ code: 'not-a-term', found: mistake.text }, mistake);
  const bad = terms.flat().find((term) => !isTermNumber(numberIn(term)));
  if (bad) throw new DrawingFailure({ code: 'bad-term', found: bad.text }, bad);
  const logs = terms.map((log) => log.map(numberIn));
  const rowDoubts = isPasted ? [...unevenRows(servers, logs), ...droppedRows(rows, servers, indexRows)] : [];
  const indexCells = [...indexes, ...indexRows.map(({ entries }) => entries ?? [])];
  const firstIndex = hasDummy ? 1 : firstIndexOf(indexCells, logs);
  // Entries that all servers share decide no election, so any term will do that isn't above those that follow.
  const added = Array(Math.max(0, firstIndex - 1)).fill(termsIn(logs)[0] ?? 1);
  const notes = termNotesIn(rows, servers, termsIn(logs).at(-1) ?? 0, source);
  const [highest] = notes.toSorted((a, b) => numberIn(b) - numberIn(a));
  const drawing = {
    servers: servers.map(({ name, entries, isDown }, i) => ({
      name,
      log: entries && [...added, ...(logs[i] ?? [])],
      isDown,
    })),
    term: highest ? numberIn(highest) : null,
  };
  const hasAssumedServer = isPasted && isLeaderAndFollower(servers) && !statesTwoServers(lines.join('\n'));
  if (hasAssumedServer) drawing.servers.push({ name: null, log: null, isDown: false });
  const problem = drawingProblem(drawing);
  if (problem?.code === 'long-log')
    throw new DrawingFailure(problem, terms[problem.server]?.[DRAWING_LIMITS.entries] ?? START);
  if (problem?.code === 'low-term' || problem?.code === 'bad-term') throw new DrawingFailure(problem, highest ?? START);
  if (problem) throw new DrawingFailure(problem, servers[DRAWING_LIMITS.servers]?.part ?? START);
  const indexLabels = indexRows.flatMap(({ part }) => matchesIn(part, INDEX_LABEL));
  const used = [...servers.flatMap((row) => row.used), ...terms.flat(), ...indexCells.flat(), ...indexLabels, ...notes];
  const leftOut = unusedIn(lines, used).map((piece) => (isPasted ? withTitle(piece, lines) : piece));
  const names = servers.map(plainName).filter((name) => name !== '');
  const mayBeDown = (subject: string): boolean =>
    servers.some((row) => row.isDown && (plainName(row) === subject || !names.includes(subject)));
  const cluster = { size: drawing.servers.length, names, mayBeDown };
  const unused = [...rowDoubts, ...(isPasted ? contradictionsIn(lines, leftOut, cluster) : [])];
  return { drawing, firstIndex, leftOut, labels: servers.flatMap(({ labels }) => labels), hasAssumedServer, unused };
}

const statesTwoServers = (text: string): boolean => clusterSizeIn(text) === 2 || /^\W*n ?= ?2\W*$/im.test(text);

/** Such a text compares two servers of a larger cluster. */
function isLeaderAndFollower(servers: readonly Row[]): boolean {
  const [leader, follower] = [LEADER, FOLLOWER].map((role) =>
    servers.find(({ name, labels }) => role.test([name, ...labels].join())),
  );
  return servers.length === 2 && !!leader && !!follower && leader !== follower;
}

/** A term that stands alone is that of the cluster. A server can be in an older term than another one's entries. */
function termNotesIn(rows: readonly Row[], servers: readonly Row[], lastTerm: Term, source: Source): Span[] {
  const serverLines = servers.flatMap(({ used, part }) => [...used, part].map(({ line }) => line));
  return rows.flatMap((row) => {
    const { part, name, entries, tail, termNotes } = row;
    if (name === null && entries?.length === 0 && tail === '') return termNotes;
    const mayRaise = (note: Span) => numberIn(note) > lastTerm && (source === 'saved' || statesTerm(row, note));
    return termNotes.filter(
      (note) => serverLines.includes(part.line) && (numberIn(note) === lastTerm || mayRaise(note)),
    );
  });
}

function checkRow({ name, part, entries, body, hasColon }: Row, servers: readonly Row[], head: Row | undefined): void {
  if (name !== null && name.length > DRAWING_LIMITS.nameLength) throw new DrawingFailure({ code: 'long-name' }, part);
  // A word alone is more likely a mistake than the name of a server with an empty log.
  if (!hasColon && PLAIN_WORDS.test(name ?? '') && body.text.trim() === '')
    throw new DrawingFailure({ code: 'not-a-term', found: name as string }, part);
  // Other logs begin below the first index, and this one below a later one.
  const [first, second] = head?.entries ?? [];
  const [entry] = entries ?? [];
  const isAligned = servers.some((row) => row.entries?.[0]?.column === first?.column);
  if (entry && second && isAligned && entry.column >= second.column && body.text.startsWith('   '))
    throw new DrawingFailure({ code: 'gap-in-log' }, entry);
}

function firstIndexOf(indexes: readonly (readonly Span[])[], logs: readonly (readonly number[])[]): LogIndex {
  const [first, ...others] = indexes.flatMap((row) => row.slice(0, 1));
  if (!first) return 1;
  const found = numberIn(first);
  const later = others.find((other) => numberIn(other) !== found);
  if (later) throw new DrawingFailure({ code: 'gap-in-log' }, later);
  const lastIndex = found - 1 + Math.max(0, ...logs.map((log) => log.length));
  if (found > 1 && lastIndex > DRAWING_LIMITS.entries) throw new DrawingFailure({ code: 'first-index', found }, first);
  return found;
}

/** A cell of a table means little without its column's title: `currentTerm: 3`. */
function withTitle(piece: Span, lines: readonly string[]): Span {
  const cellsOf = (line = '') => line.split(/[|│\t,;]/).map((cell) => cell.trim());
  const line = lines[piece.line - 1] ?? '';
  const [cells, at] = [cellsOf(line), cellsOf(line.slice(0, piece.column)).length - 1];
  const head = lines.slice(0, piece.line - 1).find((above) => cellsOf(above).length === cells.length);
  const title = cellsOf(head)[at] ?? '';
  return at > 0 && cells[at] === piece.text && isOtherTitle(title)
    ? { ...piece, text: `${title}: ${piece.text}` }
    : piece;
}

/** Returns what remains of the lines without the used spans, if it has a letter or a digit. */
function unusedIn(lines: readonly string[], used: readonly Span[]): Span[] {
  return lines.flatMap((written, i) => {
    // A space in a span can stand for a word that was passed over.
    const here = used.filter(({ line }) => line === i + 1);
    const isUsed = (at: number) => here.some(({ text, column }) => text[at + 1 - column]?.trim());
    const text = written.replace(/./gs, (character, at) => (isUsed(at) ? '\n' : character));
    return matchesIn({ text, line: i + 1, column: 1 }, PIECE);
  });
}
