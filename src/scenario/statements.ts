// Parses the statements of a script: an optional time, then an action or a nested block.

import {
  isStopAction,
  type LessonFocus,
  needsWholeHistory,
  type ScriptAction,
  type Statement,
  type StatementTime,
} from '../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import type { ShownPart } from '../model/scenario/shownPart.ts';
import { DEFAULT_AWAIT_MS, SYNTAX_LIMITS } from './bounds.ts';
import { COMMAND_WORDS, missingClientError, readCommand } from './commands.ts';
import { CONDITION_WORDS, readCheck } from './conditions.ts';
import type { LessonBlockKind, StatementBlockKind } from './expected.ts';
import { printCondition } from './printCondition.ts';
import { isAmountStart, isFieldNext, readAmount } from './quantities.ts';
import {
  acceptSymbol,
  acceptWord,
  errorAt,
  expectSymbol,
  expectWord,
  isAtEnd,
  isNext,
  ParseError,
  peek,
  peekName,
  peekSecond,
  type Reader,
  readEither,
  readOneOf,
  readString,
  recordError,
  serverCount,
  takeCaption,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { parseTime, peekTime, readInteger, readPercent, readRange, readTicks } from './readValues.ts';
import { readSelection, VARIABLE_NAME } from './selectors.ts';
import { SETUP_WORDS } from './setupLines.ts';
import { readFocus, readGoal, readQuestion, readShownParts, readStop } from './stops.ts';
import { type Token, tokenAt } from './tokens.ts';

/** The first words of all statements that aren't commands. */
export const STATEMENT_KEYWORDS = [
  'await',
  'expect',
  'always',
  'note',
  'show',
  'about',
  'stop',
  'question',
  'reveal',
  'goal',
  'wait',
  'repeat',
  'if',
  'choose',
  'let',
  'measure',
  'agree',
  'end',
] as const;

/** The keywords that pause a lesson. */
const STOPS = ['stop', 'question', 'goal'] as const;

/** The words that can start a script line. */
export const SCRIPT_WORDS: readonly string[] = [...STATEMENT_KEYWORDS, ...COMMAND_WORDS];

/**
 * Reads statements until the block ends or, at depth 0, until `by hand` or the end of the text. Records an error for each bad
 * line and continues. `rounds` is how often the enclosing loops run this block.
 */
export function readStatements(reader: Reader, depth: number, rounds: number): Statement[] {
  const statements: Statement[] = [];
  let question: Token | null = null;
  /** The `show` lines since the last stop. They add up. */
  const shows: ShowLine[] = [];
  while (hasStatement(reader, depth)) {
    const token = peek(reader);
    readOrRecover(reader, () => {
      if (acceptShow(reader, shows)) return;
      const statement = readStatement(reader, depth, rounds, shows);
      statements.push(statement);
      question = openQuestion(reader, question, token, statement);
      expectEnd(reader);
    });
  }
  if (question) recordError(reader, unanswered(reader, question));
  // After an earlier error, the stop may exist but have failed to parse.
  if (shows[0] && reader.errors.length === 0)
    recordError(reader, errorAt(reader, shows[0].token, { code: 'lone-show' }));
  return statements;
}

interface ShowLine {
  readonly token: Token;
  readonly parts: readonly ShownPart[];
}

/** Reads a `show` line into `shows`, if one comes next. */
function acceptShow(reader: Reader, shows: ShowLine[]): boolean {
  const token = peek(reader);
  if (!acceptWord(reader, 'show')) return false;
  shows.push({ token, parts: readShownParts(reader) });
  return true;
}

/** Skips to the next statement. Returns false at the end of the block or script. */
function hasStatement(reader: Reader, depth: number): boolean {
  for (;;) {
    skipEmptyLines(reader);
    const token = peek(reader);
    if (token.kind === 'end' || reader.errors.length >= SYNTAX_LIMITS.errors) return false;
    if (token.kind !== 'mark' || token.text !== '}') return depth > 0 || token.kind !== 'word' || token.text !== 'by';
    if (depth > 0) return false;
    recordError(reader, errorAt(reader, takeToken(reader), { code: 'stray-brace' }));
  }
}

/** Returns the question that still needs a `reveal` after this statement, or null. */
function openQuestion(reader: Reader, open: Token | null, token: Token, { action }: Statement): Token | null {
  if (action.do === 'question') {
    if (open) recordError(reader, unanswered(reader, open));
    return token;
  }
  if (open && (action.do === 'stop' || action.do === 'goal'))
    throw errorAt(reader, token, { code: 'open-question', word: action.do });
  if (action.do !== 'reveal') return open;
  // After an earlier error, the question may exist but have failed to parse.
  if (!open && reader.errors.length === 0) throw errorAt(reader, token, { code: 'no-question' });
  return null;
}

function unanswered(reader: Reader, question: Token): ParseError {
  return errorAt(reader, question, { code: 'no-reveal' });
}

/** Runs `read`. On a parse error, records it and skips the rest of the statement (unless `afterwards` is 'stay'). */
export function readOrRecover(reader: Reader, read: () => void, afterwards: 'skip' | 'stay' = 'skip'): void {
  try {
    read();
  } catch (problem) {
    if (!(problem instanceof ParseError)) throw problem;
    recordError(reader, problem);
    if (afterwards === 'skip') skipStatement(reader);
  }
}

/** Skips newlines and semicolons. */
export function skipEmptyLines(reader: Reader): void {
  while (peek(reader).kind === 'newline' || (peek(reader).kind === 'mark' && peek(reader).text === ';'))
    takeToken(reader);
}

/** Throws a parse error unless the statement ends here. */
export function expectEnd(reader: Reader): void {
  if (!isAtEnd(reader)) throw unexpectedToken(reader, 'end-of-line');
}

/** A stop empties `shows`. */
function readStatement(reader: Reader, depth: number, rounds: number, shows: ShowLine[]): Statement {
  const about = readAbout(reader, shows);
  const { line } = reader;
  const when = readWhen(reader);
  const action = readAction(reader, depth, rounds, about);
  if (!isStopAction(action)) return { line, when, action };
  const show = [...new Set(shows.splice(0).flatMap(({ parts }) => parts))];
  return { line, when, action: show.length > 0 ? { ...action, show } : action };
}

/** Reads an optional `about` line. A `stop`, `question` or `goal` must follow it. */
function readAbout(reader: Reader, shows: ShowLine[]): LessonFocus | null {
  const token = peek(reader);
  if (!acceptWord(reader, 'about')) return null;
  const focus = readFocus(reader);
  expectEnd(reader);
  do skipEmptyLines(reader);
  while (acceptShow(reader, shows));
  const next = peekTime(reader);
  const text = /^[@+]/.test(next.text) ? tokenAt(reader.source, next.offset + next.length) : next;
  if (!STOPS.some((word) => word === text.text)) throw errorAt(reader, token, { code: 'lone-about' });
  return focus;
}

/** `@400ms.2`. A script needs the unit here, because people who write `@1.5` mean seconds. */
const EXACT_TIME = /^@(\d+ms)\.(\d{1,9})$/;

function readWhen(reader: Reader): StatementTime | null {
  const token = peekTime(reader);
  if (token.kind !== 'word' || !/^[@+]/.test(token.text)) return null;
  const [, time = token.text.slice(1), position = '0'] = EXACT_TIME.exec(token.text) ?? [];
  const ticks = parseTime(time);
  const after = Number(position);
  const isAt = token.text.startsWith('@');
  if (ticks === null || ticks > SCENARIO_LIMITS.tick) {
    const hasPoint = /^@\d+\.\d+$/.test(token.text);
    throw errorAt(reader, token, { code: hasPoint ? 'time-with-point' : 'bad-time', found: token.text });
  }
  takeToken(reader);
  if (isAtEnd(reader)) throw unexpectedToken(reader, 'timed-action');
  return isAt ? { kind: 'at', tick: ticks, ...(after > 0 && { after }) } : { kind: 'after', ticks };
}

function readAction(reader: Reader, depth: number, rounds: number, about: LessonFocus | null): ScriptAction {
  const token = peek(reader);
  const word = STATEMENT_KEYWORDS.find((known) => token.kind === 'word' && known === token.text);
  if (word === undefined) {
    if (token.kind === 'word' && !COMMAND_WORDS.some((known) => known === token.text)) throw unknownLineError(reader);
    return { do: 'command', command: readCommand(reader) };
  }
  takeToken(reader);
  switch (word) {
    case 'await': {
      const condition = readCheck(reader);
      return {
        do: 'await',
        condition,
        within: acceptWord(reader, 'within') ? readTicks(reader, 'time-limit', 1) : DEFAULT_AWAIT_MS,
      };
    }
    case 'expect':
      return { do: 'expect', condition: readCheck(reader) };
    case 'always':
      return readAlways(reader);
    case 'note':
      return { do: 'note', text: takeCaption(reader, 'caption') };
    case 'show':
      throw errorAt(reader, token, { code: 'timed-show' });
    case 'about':
      throw errorAt(reader, token, { code: 'about-twice' });
    case 'stop':
      return readStop(reader, about);
    case 'question':
      return readQuestion(reader, about, (block, lines) => readLines(reader, depth, block, lines));
    case 'goal':
      return readGoal(reader, about, (block, lines) => readLines(reader, depth, block, lines));
    case 'reveal':
      return { do: 'reveal' };
    case 'wait':
      return { do: 'wait', ticks: readRange(reader, 'pause') };
    case 'repeat':
      return readRepeat(reader, depth, rounds);
    case 'if':
      return { do: 'if', condition: readCheck(reader), body: readBlock(reader, depth, rounds, 'if-block') };
    case 'choose':
      return readChoose(reader, depth, rounds);
    case 'let':
      return readLet(reader);
    case 'measure':
      return readMeasure(reader);
    case 'agree':
      return readAgree(reader);
    case 'end':
      return { do: 'end' };
  }
}

/** Reads the condition of `always`. Slow conditions are rejected, because the condition is checked after every step. */
function readAlways(reader: Reader): ScriptAction {
  const token = peek(reader);
  const condition = readCheck(reader);
  if (needsWholeHistory(condition)) {
    throw errorAt(reader, token, { code: 'always-of-history', word: printCondition(condition) });
  }
  return { do: 'always', condition };
}

function readRepeat(reader: Reader, depth: number, rounds: number): ScriptAction {
  const token = peek(reader);
  const times = readInteger(reader, 'rounds', [1, SCENARIO_LIMITS.repeat]);
  if (times * rounds > SCENARIO_LIMITS.repeat) {
    throw errorAt(reader, token, { code: 'many-rounds', most: SCENARIO_LIMITS.repeat, count: times * rounds });
  }
  return { do: 'repeat', times, body: readBlock(reader, depth, times * rounds, 'repeat-block') };
}

/** Reads a non-empty `{ ... }` block of statements. */
function readBlock(reader: Reader, depth: number, rounds: number, block: StatementBlockKind): Statement[] {
  const open = peek(reader);
  if (depth >= SYNTAX_LIMITS.depth) throw errorAt(reader, open, { code: 'deep-blocks', most: SYNTAX_LIMITS.depth });
  expectSymbol(reader, '{', block);
  reader.blocks.push(reader.line);
  const before = reader.errors.length;
  const body = readStatements(reader, depth + 1, rounds);
  if (!acceptSymbol(reader, '}')) {
    if (reader.errors.length >= SYNTAX_LIMITS.errors) return body;
    throw errorAt(reader, open, { code: 'open-block' });
  }
  reader.blocks.pop();
  if (body.length === 0 && reader.errors.length === before) {
    throw errorAt(reader, open, { code: 'empty-block', block });
  }
  return body;
}

/** Reads the `{ ... }` block of a question or goal. `lines` has a parser for each keyword of the block. */
function readLines(
  reader: Reader,
  depth: number,
  block: LessonBlockKind,
  lines: Readonly<Record<string, (keyword: Token) => void>>,
): void {
  const open = peek(reader);
  if (depth >= SYNTAX_LIMITS.depth) throw errorAt(reader, open, { code: 'deep-blocks', most: SYNTAX_LIMITS.depth });
  expectSymbol(reader, '{', block);
  reader.blocks.push(reader.line);
  while (hasStatement(reader, depth + 1)) {
    readOrRecover(reader, () => {
      const keyword = peek(reader);
      lines[readOneOf(reader, Object.keys(lines), 'one-of')]?.(keyword);
      expectEnd(reader);
    });
  }
  if (!acceptSymbol(reader, '}') && reader.errors.length < SYNTAX_LIMITS.errors)
    throw errorAt(reader, open, { code: 'open-block' });
  reader.blocks.pop();
}

/** Reads `choose { 20% { ... } 50% { ... } }`. The chances may add up to at most 100%. */
function readChoose(reader: Reader, depth: number, rounds: number): ScriptAction {
  const open = peek(reader);
  if (depth >= SYNTAX_LIMITS.depth) throw errorAt(reader, open, { code: 'deep-blocks', most: SYNTAX_LIMITS.depth });
  expectSymbol(reader, '{', 'choices');
  reader.blocks.push(reader.line);
  const options: { weight: number; body: Statement[] }[] = [];
  let sum = 0;
  for (;;) {
    skipEmptyLines(reader);
    if (acceptSymbol(reader, '}')) break;
    const token = peek(reader);
    const weight = readPercent(reader, 'choice-chance', [10, 1000]) / 10;
    sum += weight;
    if (!Number.isInteger(weight)) recordError(reader, errorAt(reader, token, { code: 'fractional-chance' }));
    if (sum > 100) recordError(reader, errorAt(reader, token, { code: 'much-chance', percent: sum }));
    options.push({ weight, body: readBlock(reader, depth + 1, rounds, 'choice-block') });
  }
  reader.blocks.pop();
  if (options.length === 0) throw errorAt(reader, open, { code: 'no-choices' });
  return { do: 'choose', options };
}

/** Reads `let old = leader` (processes) or `let m = messages` (an amount). */
function readLet(reader: Reader): ScriptAction {
  const name = readNewName(reader);
  expectSymbol(reader, '=');
  const amount = (): ScriptAction => ({ do: 'let', name, amount: readAmount(reader), nodes: null });
  const nodes = (): ScriptAction => {
    const kept = readSelection(reader);
    if (!isAtEnd(reader)) throw unexpectedToken(reader, 'end-of-line');
    return { do: 'let', name, amount: null, nodes: kept };
  };
  const isAmount = isAmountStart(reader) || isFieldNext(reader) || peek(reader).text.includes('.');
  const action = isAmount ? amount() : isNext(reader, 'any') ? readEither(reader, nodes, amount) : nodes();
  reader.names?.add(name);
  return action;
}

/** Reads `measure downtime = now - $crashed`. */
function readMeasure(reader: Reader): ScriptAction {
  const name = readNewName(reader);
  expectSymbol(reader, '=');
  const amount = readAmount(reader);
  reader.names?.add(name);
  return { do: 'let', name, amount, nodes: null, isMeasured: true };
}

/** Reads `agree 101 on 3 retry as i`. */
function readAgree(reader: Reader): ScriptAction {
  const value = readString(reader, 'value');
  expectWord(reader, 'on');
  const servers = readInteger(reader, 'servers', [1, serverCount(reader.counts)]);
  const retry = acceptWord(reader, 'retry');
  const as = acceptWord(reader, 'as') ? readNewName(reader) : null;
  if (as !== null) reader.names?.add(as);
  return { do: 'agree', value, servers, retry, as };
}

function readNewName(reader: Reader): string {
  const name = peekName(reader);
  if (peek(reader).kind !== 'word' || !VARIABLE_NAME.test(name)) {
    throw unexpectedToken(reader, 'new-name');
  }
  takeToken(reader);
  return name;
}

/** Returns the most helpful error for a line whose first word isn't valid here. */
export function unknownLineError(reader: Reader, part: 'setup' | 'script' = 'script'): ParseError {
  const token = peek(reader);
  if (token.text === 'raft') return errorAt(reader, token, { code: 'late-header' });
  if (SETUP_WORDS.includes(token.text) && peekSecond(reader).text !== 'agree') {
    const isOfLinks = ['latency', 'loss', 'duplicate'].includes(token.text);
    return errorAt(reader, token, { code: isOfLinks ? 'late-link-setup' : 'late-setup', word: token.text });
  }
  const isCondition = token.text.includes('.') || CONDITION_WORDS.some((word) => word === token.text);
  if (isCondition) return errorAt(reader, token, { code: 'bare-condition' });
  const misplaced = missingCallError(reader);
  if (misplaced) return misplaced;
  if (part === 'script') return unexpectedToken(reader, 'command', SCRIPT_WORDS);
  return unexpectedToken(reader, 'setup-or-command', [...SETUP_WORDS, ...SCRIPT_WORDS]);
}

/** Returns the error for a request without its `call`, such as `c1 put x 2` or `put x 2`. Null for any other line. */
export function missingCallError(reader: Reader): ParseError | null {
  const token = peek(reader);
  if (/^c\d{1,3}$/.test(token.text)) return errorAt(reader, token, { code: 'no-call', word: token.text });
  return missingClientError(reader);
}

/** Skips to the end of a bad statement. Nested blocks are still parsed, to report their errors. */
function skipStatement(reader: Reader): void {
  while (!isAtEnd(reader)) {
    if (takeToken(reader).text !== '{') continue;
    reader.blocks.push(reader.line);
    readStatements(reader, 1, 1);
    acceptSymbol(reader, '}');
    reader.blocks.pop();
  }
}
