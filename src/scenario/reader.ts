// The parser's state (position and errors) and its basic functions, which read a keyword, a value or a symbol. Errors are thrown
// as `ParseError` and caught where parsing can continue.
import type { Command, SelectorList } from '../model/scenario/command.ts';
import { idsOfKind } from '../model/scenario/processes.ts';
import type { Condition } from '../model/scenario/scenario.ts';
import { SCENARIO_LIMITS, SETUP_OPTIONS, type Setup } from '../model/scenario/setup.ts';
import { explainChineseTyping } from './chineseTyping.ts';
import type { LookalikeCharacter, ScenarioError, SyntaxProblem } from './errors.ts';
import type { ExpectedName, ExpectedSyntax, FreeTextKind } from './expected.ts';
import { findIgnoringCase, normalizeCharacters, switchValueOf } from './spelling.ts';
import { suggestWords } from './synonyms.ts';
import { captionTokenAt, exactTokenAt, type Token, tokenAt, valueTokenAt } from './tokens.ts';

/** How many processes of each kind, groups and shards a setup has. The parser checks ids against these counts. */
export interface SetupCounts {
  readonly servers: number;
  /** How many of `servers` are spares, which aren't members at the start. */
  readonly spares: number;
  readonly clerks: number;
  readonly controllers: number;
  readonly groups: number;
  readonly shards: number;
  /** The number of MapReduce workers (w1, w2, ...). */
  readonly workers: number;
  readonly coordinators: number;
  readonly stores: number;
  /** The server names of a recording. undefined: the servers are n1, n2 and so on. */
  readonly serverNames: readonly string[] | undefined;
}

export function setupCounts({
  servers,
  spares,
  clerks,
  controllers,
  groups,
  shards,
  job,
  processes,
}: Setup): SetupCounts {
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

/** Returns the number of all servers, including the shard controller's. */
export function serverCount({ servers, controllers }: SetupCounts): number {
  return servers + controllers;
}

/** The position of a setup option, the script or a user command in the source text, so that it can be edited in place. */
export interface TextPart {
  /** A setup keyword, `raft`, `script`, `by` (the line `by hand`), or `hand` (one line below that). */
  readonly word: string;
  /** The keyword as the user wrote it, which may be an alias: `servers` for `nodes`. */
  readonly written: string;
  readonly start: number;
  readonly end: number;
  /** The number of settings in this part: `bug no-dedup on n1, n2` has two. */
  readonly count: number;
}

/** A piece of a line with its position, for a program that rewrites texts. */
export type Phrase = { readonly start: number; readonly end: number } & PhraseBody;

type PhraseBody =
  | { readonly kind: 'command'; readonly command: Command }
  | { readonly kind: 'check'; readonly condition: Condition }
  | { readonly kind: 'selection'; readonly selection: SelectorList }
  /** A selector or noun that a space doesn't separate from the next one. */
  | { readonly kind: 'joined' }
  /** A text or value that needs quotes, because it reads like a selector. */
  | { readonly kind: 'unquoted'; readonly text: string }
  /** What a line has after its last token: blanks, or a comment. */
  | { readonly kind: 'tail' };

/** The parser's state: its position in the text, and the names and errors found so far. */
export interface Reader {
  readonly source: string;
  /** The 0-based offset of the next character. */
  offset: number;
  /** The current line number, from 1. `lineStart` is the offset of that line. */
  line: number;
  lineStart: number;
  /** The next token, cached by `peek`. */
  ahead: Token | null;
  /** The last key or value that was read; null if it was quoted. */
  lastValue: Token | null;
  /** Whether the text is one typed request, in which a value has no comment, symbol or wildcard. */
  isRequestLine: boolean;
  /** The words that can start a statement. */
  readonly firstWords: readonly string[];
  /** The line numbers at which the open blocks start. */
  readonly blocks: number[];
  /** The number of processes of each kind, used to reject an unknown id such as `n9`. */
  counts: SetupCounts;
  /** The variables defined by `let` and `agree` so far. null: any variable is accepted, when parsing a single line. */
  names: Set<string> | null;
  readonly errors: ScenarioError[];
  /** The editable parts found so far, in the order of the text. */
  readonly parts: TextPart[];
  /** Collects the keywords that are valid at the end of the text (`completionsAfter`). null: completions aren't needed. */
  readonly lastWords: Set<string> | null;
  /** Collects the phrases of the text (`listPhrases`). null: they aren't needed. */
  phrases: Phrase[] | null;
}

/** Thrown and caught inside the parser. Callers of `parse` never see it. */
export class ParseError extends Error {
  readonly error: ScenarioError;
  constructor(error: ScenarioError) {
    super(error.code);
    this.error = error;
  }
}

export function createReader(
  source: string,
  counts: SetupCounts,
  firstWords: readonly string[],
  completions: Set<string> | null = null,
): Reader {
  const place = { source, offset: 0, line: 1, lineStart: 0, ahead: null, lastValue: null, isRequestLine: false };
  const found = { blocks: [], names: new Set<string>(), errors: [], parts: [], phrases: null };
  return { ...place, ...found, counts, firstWords, lastWords: completions };
}

/** Returns the next token without consuming it. */
export function peek(reader: Reader): Token {
  if (reader.ahead) return reader.ahead;
  const token = tokenAt(reader.source, reader.offset);
  // Server names in a recording are case-sensitive, so they aren't normalized.
  const isServer = reader.counts.serverNames?.some((name) => reader.source.startsWith(name, token.offset));
  if (token.kind !== 'word') reader.ahead = token;
  else if (isServer) reader.ahead = { ...token, text: asWritten(reader, token) };
  else reader.ahead = withKeywordCase(reader, token);
  return reader.ahead;
}

const OPTION_KEYWORDS: readonly string[] = Object.values(SETUP_OPTIONS).map(({ keyword }) => keyword);

/** The tokenizer keeps a capital inside a word, for `commitIndex`. In an option or a command, such as `PreVote`, it means nothing. */
function withKeywordCase({ firstWords }: Reader, token: Token): Token {
  const text = /[A-Z]/.test(token.text) && findIgnoringCase([...OPTION_KEYWORDS, ...firstWords], token.text);
  return text ? { ...token, text } : token;
}

/** Returns the original source text of a token. */
function asWritten({ source }: Reader, { offset, length }: Token): string {
  return source.slice(offset, offset + length);
}

/** Returns the next word with its case preserved, for names that the user chooses. */
export function peekName(reader: Reader): string {
  return normalizeCharacters(asWritten(reader, peek(reader)));
}

/** Returns the next token as a key or value, without consuming it. */
export function peekValue({ source, offset, firstWords, isRequestLine }: Reader, what?: ExpectedName): Token {
  if (isRequestLine) return exactTokenAt(source, offset, what === 'key');
  return valueTokenAt(source, offset, (word) => firstWords.includes(word) || /^[@+]\d/.test(word));
}

/** Reads a bare word or a quoted string of any length, without normalizing it. */
export function takeValue(reader: Reader, what: ExpectedName): Token {
  const token = peekValue(reader, what);
  if (token.kind !== 'word' && token.kind !== 'text') throw unexpectedToken(reader, what);
  moveTo(reader, token.offset + token.length);
  reader.lastValue = token.kind === 'word' ? token : null;
  return token;
}

/** Consumes and returns the next token. */
export function takeToken(reader: Reader): Token {
  const token = peek(reader);
  if (token.kind === 'newline') reader.phrases?.push({ kind: 'tail', start: reader.offset, end: token.offset });
  moveTo(reader, token.offset + token.length);
  if (token.kind === 'newline') {
    reader.line++;
    reader.lineStart = reader.offset;
  }
  return token;
}

/**
 * Reads a caption: a quoted string, or the text up to the end of the line or one of `stops`. In a one-line block, `;` and `}` end
 * it too. The limit is SCENARIO_LIMITS.word characters.
 */
export function takeCaption(reader: Reader, what: FreeTextKind, stops = ''): string {
  const inLineBlock = reader.blocks[reader.blocks.length - 1] === reader.line;
  const line = captionTokenAt(reader.source, reader.offset, inLineBlock ? `;}${stops}` : stops);
  if (line.text === '') throw unexpectedToken(reader, what, [], { ...line, kind: 'end' });
  if (line.text.startsWith('"')) return readString(reader, what);
  moveTo(reader, line.offset + line.length);
  return checkLength(reader, line, what);
}

/**
 * Reads the lines of code between `{` and `}`. The `}` must be alone on its line, and indented no more than the line of the `{`.
 * Removes the block's indentation.
 */
export function takeCode(reader: Reader, brace: Token): string {
  const { source, lineStart } = reader;
  const depth = (/^[^\S\n]*/.exec(source.slice(lineStart)) as RegExpExecArray)[0].length;
  if (peek(reader).kind !== 'newline') throw unexpectedToken(reader, 'code');
  takeToken(reader);
  const lines: string[] = [];
  for (let at = reader.offset; at < source.length;) {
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
  throw errorAt(reader, brace, { code: 'open-code' });
}

/** Records the text from the given token to the current position as a `TextPart`. */
export function recordPart(reader: Reader, word: string, { offset: start, text: written }: Token, count = 1): void {
  const end = start + reader.source.slice(start, reader.offset).trimEnd().length;
  reader.parts.push({ word, written, start, end, count });
}

/** Records the text from the given token to the current position as a `Phrase`. */
export function recordPhrase(reader: Reader, { offset: start }: Token, body: PhraseBody): void {
  reader.phrases?.push({ start, end: start + reader.source.slice(start, reader.offset).trimEnd().length, ...body });
}

/** Throws the error of a phrase that is well formed, but has no clear meaning. A list of phrases includes such ones. */
export function refusePhrase(reader: Reader, token: Token, problem: SyntaxProblem): void {
  if (reader.phrases === null) throw errorAt(reader, token, problem);
}

/** Returns the token after the next one. */
export function peekSecond(reader: Reader): Token {
  const { offset, length } = peek(reader);
  return tokenAt(reader.source, offset + length);
}

/** Records `words` as completions if the token is the last character of the text. */
function recordCompletions(reader: Reader, { kind, offset }: Token, words: readonly string[]): void {
  if (reader.lastWords === null || kind !== 'word' || offset !== reader.source.length - 1) return;
  for (const word of words) reader.lastWords.add(word);
}

/** Whether the next token is this keyword. */
export function isNext(reader: Reader, word: string): boolean {
  const token = peek(reader);
  recordCompletions(reader, token, [word]);
  return token.kind === 'word' && token.text === word;
}

/** Consumes the keyword if it comes next, and returns whether it did. */
export function acceptWord(reader: Reader, word: string): boolean {
  const found = isNext(reader, word);
  if (found) takeToken(reader);
  return found;
}

/** Consumes `on` or `off` if it comes next, or another word for it such as `no`, and returns whether it did. */
export function acceptSwitch(reader: Reader, word: 'on' | 'off'): boolean {
  const token = peek(reader);
  const found = isNext(reader, word) || (token.kind === 'word' && switchValueOf(token.text) === (word === 'on'));
  if (found) takeToken(reader);
  return found;
}

/** Reads `on` or `off`, or another word for one of them. */
export function readOnOrOff(reader: Reader): boolean {
  if (acceptSwitch(reader, 'on')) return true;
  if (acceptSwitch(reader, 'off')) return false;
  throw unexpectedToken(reader, expectedKeywords(['on', 'off']), ['on', 'off']);
}

/** Consumes the symbol if it comes next, and returns whether it did. */
export function acceptSymbol(reader: Reader, mark: string): boolean {
  const token = peek(reader);
  const found = token.kind === 'mark' && token.text === mark;
  if (found) takeToken(reader);
  return found;
}

/** Whether the current statement ends here. */
export function isAtEnd(reader: Reader): boolean {
  const { kind, text } = peek(reader);
  return kind === 'newline' || kind === 'end' || (kind === 'mark' && (text === ';' || text === '}'));
}

/** Describes, for an error message, that one of these keywords or symbols is expected. */
export function expectedKeywords(words: readonly string[]): ExpectedSyntax {
  return { kind: 'keywords', keywords: words };
}

/** Consumes the keyword, or throws a parse error. */
export function expectWord(reader: Reader, word: string): void {
  if (!acceptWord(reader, word)) throw unexpectedToken(reader, expectedKeywords([word]), [word]);
}

/** Consumes the symbol, or throws a parse error. */
export function expectSymbol(reader: Reader, mark: string, what = expectedKeywords([mark])): void {
  if (!acceptSymbol(reader, mark)) throw unexpectedToken(reader, what);
}

/** Reads one of the given keywords. `what` names the expected input in the error message. */
export function readOneOf<W extends string>(reader: Reader, words: readonly W[], what = expectedKeywords(words)): W {
  const token = peek(reader);
  const found = token.kind === 'word' ? findIgnoringCase(words, token.text) : undefined;
  if (found === undefined) throw unexpectedToken(reader, what, words);
  takeToken(reader);
  return found;
}

/** Reads a bare word or a quoted string of at most SCENARIO_LIMITS.word characters. */
export function readString(reader: Reader, what: FreeTextKind): string {
  return checkLength(reader, takeValue(reader, what), what);
}

/** Reads a key or value. Returns null for the bare word `none`. */
export function readStringOrNone(reader: Reader, what: FreeTextKind): string | null {
  const isNone = isNext(reader, 'none');
  const text = readString(reader, what);
  return isNone && text === 'none' ? null : text;
}

/** Tries the parser `first`. If that fails, goes back and runs `otherwise`. */
export function readEither<T>(reader: Reader, first: (reader: Reader) => T, otherwise: (reader: Reader) => T): T {
  const { offset, line, lineStart, ahead } = reader;
  try {
    return first(reader);
  } catch (problem) {
    if (!(problem instanceof ParseError)) throw problem;
    Object.assign(reader, { offset, line, lineStart, ahead });
    return otherwise(reader);
  }
}

/** Returns the error for an unexpected token. Suggestions are taken from `words`. */
export function unexpectedToken(
  reader: Reader,
  wanted: ExpectedSyntax,
  words: readonly string[] = [],
  token: Token = peek(reader),
): ParseError {
  recordCompletions(reader, token, words);
  if (token.flaw) return errorAt(reader, token, { code: token.flaw, found: token.text });
  const isMissing = token.kind === 'newline' || token.kind === 'end';
  const found = isMissing ? null : token.kind === 'text' ? token.text : asWritten(reader, token);
  const meant = token.kind === 'word' ? suggestWords(token.text, words) : [];
  return errorAt(reader, token, { code: 'unexpected', wanted, found, words, meant, cause: lookalike(reader, token) });
}

function lookalike({ lastValue, lineStart }: Reader, token: Token): LookalikeCharacter | null {
  if (token.text.startsWith('```')) return { kind: 'fence' };
  const word = lastValue && lastValue.offset >= lineStart ? lastValue.text : '';
  const character = /^['‘’‚«»「“”„＂]|[＃｛｝；＝]/.exec(word)?.[0];
  if (character === undefined) return null;
  return { kind: /[＃｛｝；＝]/.test(character) ? 'mark' : 'quote', character, word };
}

/** Returns a parse error at the token's position. */
export function errorAt(reader: Reader, token: Token, mistake: SyntaxProblem): ParseError {
  const explained =
    token.kind === 'word' ? explainChineseTyping(mistake, wordAround(reader, token), reader.firstWords) : mistake;
  const variable = reader.names?.has(asWritten(reader, token)) && { isVariable: true as const };
  const length = Math.max(1, token.length);
  return new ParseError({ ...positionOf(reader, token.offset), length, ...variable, ...explained });
}

/** Returns the token's source text. For an empty token, such as a missing field after a dot, returns the character before it. */
function wordAround(reader: Reader, token: Token): string {
  return asWritten(reader, token) || reader.source.charAt(token.offset - 1);
}

/** Adds an error to the list, so that parsing can continue. */
export function recordError(reader: Reader, problem: ParseError): void {
  reader.errors.push(problem.error);
}

function moveTo(reader: Reader, offset: number): void {
  reader.offset = offset;
  reader.ahead = null;
}

function checkLength(reader: Reader, token: Token, what: FreeTextKind): string {
  if (token.text.length <= SCENARIO_LIMITS.word) return token.text;
  throw errorAt(reader, token, { code: 'long-text', text: what, most: SCENARIO_LIMITS.word, count: token.text.length });
}

/** Returns the line and column of an offset. The offset may be on an earlier line, if an error is found late. */
function positionOf(reader: Reader, offset: number): { line: number; column: number } {
  if (offset >= reader.lineStart) return { line: reader.line, column: offset - reader.lineStart + 1 };
  const before = reader.source.slice(0, offset).split('\n');
  return { line: before.length, column: (before[before.length - 1] as string).length + 1 };
}
