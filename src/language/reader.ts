// Reading a scenario from left to right: the place in the text, the errors so far, and the few ways in which every line
// is read (a keyword, a word, a mark). What is wrong is thrown as a Problem, caught where reading can go on.
import { idsOfKind } from '../model/processes.ts';
import { LIMITS, type Setup } from '../model/setup.ts';
import { withCause } from './chineseTyping.ts';
import type { Lookalike, Mistake, ScenarioError } from './errors.ts';
import { plainCharacters, wordIn } from './spelling.ts';
import { wordsMeant } from './synonyms.ts';
import { lineTextAt, type Token, tokenAt, valueAt } from './tokens.ts';
import type { FreeText, Wanted, WantedName } from './wanted.ts';

/** How many there are of everything that has a number: servers n1.., clerks c1.., servers s1.. of the shard controller, groups, shards. */
export interface Counts {
  readonly servers: number;
  /** How many of `servers` are spare ones. */
  readonly spares: number;
  readonly clerks: number;
  readonly controllers: number;
  readonly groups: number;
  readonly shards: number;
  /** Of a MapReduce job: workers w1.., the coordinator m1 and the store f1. */
  readonly workers: number;
  readonly coordinators: number;
  readonly stores: number;
  /** What the servers of a recording are called; undefined: n1, n2 and so on. */
  readonly serverNames: readonly string[] | undefined;
}

/** The counts of a setup. */
export function countsOf({ servers, spares, clerks, controllers, groups, shards, job, processes }: Setup): Counts {
  const isSharded = shards > 0;
  return {
    servers: isSharded ? servers * groups : servers + spares,
    spares,
    clerks,
    controllers: isSharded ? controllers : 0,
    groups: isSharded ? groups : 0,
    shards,
    workers: job?.workers ?? 0,
    coordinators: job === null || job.coordinator === 'replicated' ? 0 : 1,
    stores: job === null ? 0 : 1,
    serverNames: processes && idsOfKind(processes, 'server'),
  };
}

/** How many servers there are in all, the shard controller's among them. */
export function serverCount({ servers, controllers }: Counts): number {
  return servers + controllers;
}

/** A stretch of the text that says one thing outside the script, so that it can be changed there and nowhere else. */
export interface TextPart {
  /** A word of the setup, `raft`, `script`, `by` (the line `by hand`), or `hand` for a command below it. */
  readonly word: string;
  /** That word as the writer wrote it: `servers` for `nodes`. */
  readonly written: string;
  readonly start: number;
  readonly end: number;
  /** How many things it says: `bug no-dedup on n1, n2` are two. */
  readonly count: number;
}

/** A place in a text, with what has been learnt on the way. */
export interface Reader {
  readonly source: string;
  /** 0-based place of the next character. */
  offset: number;
  /** 1-based line of `offset`, and the offset at which that line begins. */
  line: number;
  lineStart: number;
  /** The next token, if it has been looked at. */
  ahead: Token | null;
  /** The key or value that was read last, if it had no quotes. */
  lastValue: Token | null;
  /** The words that a statement can begin with. */
  readonly firstWords: readonly string[];
  /** Lines on which a block was opened that is still open. */
  readonly blocks: number[];
  /** How many processes there are, so that `n9` can be refused. */
  counts: Counts;
  /** What `let` and `agree` lines have named so far; null where any name will do (a line read by itself). */
  names: Set<string> | null;
  readonly errors: ScenarioError[];
  /** In the order of the text. */
  readonly parts: TextPart[];
  /** Collects the words that could stand in the place of the last character (`wordsAfter`). Null: nobody asks. */
  readonly lastWords: Set<string> | null;
}

/** Thrown inside the parser when a line cannot be understood; never leaves it. */
export class Problem extends Error {
  readonly error: ScenarioError;
  constructor(error: ScenarioError) {
    super(error.code);
    this.error = error;
  }
}

/** A reader at the beginning of a text. */
export function startReading(
  source: string,
  counts: Counts,
  firstWords: readonly string[],
  lastWords: Set<string> | null = null,
): Reader {
  const place = { source, offset: 0, line: 1, lineStart: 0, ahead: null, lastValue: null };
  return { ...place, blocks: [], counts, names: new Set(), errors: [], parts: [], firstWords, lastWords };
}

/** The next token, which stays the next. */
export function peek(reader: Reader): Token {
  if (reader.ahead) return reader.ahead;
  const token = tokenAt(reader.source, reader.offset);
  // The servers of a recording have the names that their program gave them, with capitals too.
  const isServer = reader.counts.serverNames?.some((name) => reader.source.startsWith(name, token.offset));
  reader.ahead = isServer && token.kind === 'word' ? { ...token, text: asWritten(reader, token) } : token;
  return reader.ahead;
}

/** A token as it stands in the text. */
function asWritten({ source }: Reader, { offset, length }: Token): string {
  return source.slice(offset, offset + length);
}

/** The next word as a name that the writer has chosen: its capitals count. */
export function peekName(reader: Reader): string {
  return plainCharacters(asWritten(reader, peek(reader)));
}

/** The next token as a key or a value, which stays the next. */
export function peekValue({ source, offset, firstWords }: Reader): Token {
  return valueAt(source, offset, (word) => firstWords.includes(word) || /^[@+]\d/.test(word));
}

/** Reads a bare word or a quoted text of any length, as it is written. */
export function takeValue(reader: Reader, what: WantedName): Token {
  const token = peekValue(reader);
  if (token.kind !== 'word' && token.kind !== 'text') throw unexpected(reader, what);
  moveTo(reader, token.offset + token.length);
  reader.lastValue = token.kind === 'word' ? token : null;
  return token;
}

/** The next token, which is thereby read. */
export function take(reader: Reader): Token {
  const token = peek(reader);
  moveTo(reader, token.offset + token.length);
  if (token.kind === 'newline') {
    reader.line++;
    reader.lineStart = reader.offset;
  }
  return token;
}

/**
 * A caption: quoted, or the rest of the line (in a block on one line: up to `;` or `}`), or up to one of `stops`. At most LIMITS.word
 * characters.
 */
export function takeLine(reader: Reader, what: FreeText, stops = ''): string {
  const inLineBlock = reader.blocks[reader.blocks.length - 1] === reader.line;
  const line = lineTextAt(reader.source, reader.offset, inLineBlock ? `;}${stops}` : stops);
  if (line.text === '') throw unexpected(reader, what, [], { ...line, kind: 'end' });
  if (line.text.startsWith('"')) return anyText(reader, what);
  moveTo(reader, line.offset + line.length);
  return shortEnough(reader, line, what);
}

/**
 * The lines of code after a `{` that ends its line, up to a `}` that stands alone and no further in than the line of the `{`. They
 * are indented by two characters, which aren't part of them.
 */
export function takeCode(reader: Reader, brace: Token): string {
  const { source, lineStart } = reader;
  const depth = (/^[^\S\n]*/.exec(source.slice(lineStart)) as RegExpExecArray)[0].length;
  if (peek(reader).kind !== 'newline') throw unexpected(reader, 'code');
  take(reader);
  const lines: string[] = [];
  for (let at = reader.offset; at < source.length; ) {
    const found = source.indexOf('\n', at);
    const end = found < 0 ? source.length : found;
    const line = source.slice(at, end).trimEnd();
    const indent = line.length - line.trimStart().length;
    if (/^[}｝]$/.test(line.trim()) && indent <= depth) {
      moveTo(reader, at + line.length);
      return lines.join('\n');
    }
    lines.push(line.slice(Math.min(indent, depth + 2)));
    at = end + 1;
    if (found >= 0) {
      reader.line++;
      reader.lineStart = at;
    }
  }
  moveTo(reader, source.length);
  throw problemAt(reader, brace, { code: 'open-code' });
}

/** Notes what has been read since `start` as a part of the text. */
export function notePart(reader: Reader, word: string, { offset: start, text: written }: Token, count = 1): void {
  const end = start + reader.source.slice(start, reader.offset).trimEnd().length;
  reader.parts.push({ word, written, start, end, count });
}

/** Notes that these words could stand in the place of a token, if that is the last character of the text. */
function couldBe(reader: Reader, { kind, offset }: Token, words: readonly string[]): void {
  if (reader.lastWords === null || kind !== 'word' || offset !== reader.source.length - 1) return;
  for (const word of words) reader.lastWords.add(word);
}

/** Whether the next token is this bare word. */
export function isNext(reader: Reader, word: string): boolean {
  const token = peek(reader);
  couldBe(reader, token, [word]);
  return token.kind === 'word' && token.text === word;
}

/** Reads this bare word if it comes next. */
export function accept(reader: Reader, word: string): boolean {
  const found = isNext(reader, word);
  if (found) take(reader);
  return found;
}

/** Reads this mark if it comes next. */
export function acceptMark(reader: Reader, mark: string): boolean {
  const token = peek(reader);
  const found = token.kind === 'mark' && token.text === mark;
  if (found) take(reader);
  return found;
}

/** Whether a line, a statement of a block or the text ends here. */
export function isAtEnd(reader: Reader): boolean {
  const { kind, text } = peek(reader);
  return kind === 'newline' || kind === 'end' || (kind === 'mark' && (text === ';' || text === '}'));
}

/** Exactly one of these words or marks. */
export function keywords(words: readonly string[]): Wanted {
  return { kind: 'keywords', keywords: words };
}

/** Reads this bare word, which must come here. */
export function expectWord(reader: Reader, word: string): void {
  if (!accept(reader, word)) throw unexpected(reader, keywords([word]), [word]);
}

/** Reads this mark, which must come here. */
export function expectMark(reader: Reader, mark: string, what = keywords([mark])): void {
  if (!acceptMark(reader, mark)) throw unexpected(reader, what);
}

/** Reads one of these bare words. `what` is for the error. */
export function oneOf<W extends string>(reader: Reader, words: readonly W[], what = keywords(words)): W {
  const token = peek(reader);
  const found = token.kind === 'word' ? wordIn(words, token.text) : undefined;
  if (found === undefined) throw unexpected(reader, what, words);
  take(reader);
  return found;
}

/** Reads a key, a value or the like: a bare word or a quoted text of at most LIMITS.word characters. */
export function anyText(reader: Reader, what: FreeText): string {
  return shortEnough(reader, takeValue(reader, what), what);
}

/** Reads a key or a value, or the bare word `none`, which stands for null. */
export function anyTextOrNone(reader: Reader, what: FreeText): string | null {
  const isNone = isNext(reader, 'none');
  const text = anyText(reader, what);
  return isNone && text === 'none' ? null : text;
}

/** Reads in one way and, where that meets a Problem, from the same place in another. */
export function either<T>(reader: Reader, first: (reader: Reader) => T, otherwise: (reader: Reader) => T): T {
  const { offset, line, lineStart, ahead } = reader;
  try {
    return first(reader);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    Object.assign(reader, { offset, line, lineStart, ahead });
    return otherwise(reader);
  }
}

/** What to throw when the next token is not what must come here; `words` are searched for the one that was meant. */
export function unexpected(
  reader: Reader,
  wanted: Wanted,
  words: readonly string[] = [],
  token: Token = peek(reader),
): Problem {
  couldBe(reader, token, words);
  if (token.flaw) return problemAt(reader, token, { code: token.flaw, found: token.text });
  const isMissing = token.kind === 'newline' || token.kind === 'end';
  const found = isMissing ? null : token.kind === 'text' ? token.text : asWritten(reader, token);
  const meant = token.kind === 'word' ? wordsMeant(token.text, words) : [];
  return problemAt(reader, token, { code: 'unexpected', wanted, found, words, meant, cause: lookalike(reader, token) });
}

function lookalike({ lastValue, lineStart }: Reader, token: Token): Lookalike | null {
  if (token.text.startsWith('```')) return { kind: 'fence' };
  const word = lastValue && lastValue.offset >= lineStart ? lastValue.text : '';
  const character = /^['‘’‚«»「“”„＂]|[＃｛｝；＝]/.exec(word)?.[0];
  if (character === undefined) return null;
  return { kind: /[＃｛｝；＝]/.test(character) ? 'mark' : 'quote', character, word };
}

/** An error at a token. */
export function problemAt(reader: Reader, token: Token, mistake: Mistake): Problem {
  const told = token.kind === 'word' ? withCause(mistake, wordAround(reader, token), reader.firstWords) : mistake;
  return new Problem({ ...placeOf(reader, token.offset), length: Math.max(1, token.length), ...told });
}

/** The field that is missing after a dot has no characters, so the dot stands for it. */
function wordAround(reader: Reader, token: Token): string {
  return asWritten(reader, token) || reader.source.charAt(token.offset - 1);
}

/** Keeps an error; reading can go on. */
export function note(reader: Reader, problem: Problem): void {
  reader.errors.push(problem.error);
}

function moveTo(reader: Reader, offset: number): void {
  reader.offset = offset;
  reader.ahead = null;
}

function shortEnough(reader: Reader, token: Token, what: FreeText): string {
  if (token.text.length <= LIMITS.word) return token.text;
  throw problemAt(reader, token, { code: 'long-text', text: what, most: LIMITS.word, count: token.text.length });
}

/** A token may stand on a line before the reader's own, when an error is found late. */
function placeOf(reader: Reader, offset: number): { line: number; column: number } {
  if (offset >= reader.lineStart) return { line: reader.line, column: offset - reader.lineStart + 1 };
  const before = reader.source.slice(0, offset).split('\n');
  return { line: before.length, column: (before[before.length - 1] as string).length + 1 };
}
