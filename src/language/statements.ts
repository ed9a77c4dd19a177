// The lines of a script: when, and what. Blocks are lines within lines.

import { type Action, type Focus, isOfWholeHistory, type Statement, type When } from '../model/scenario.ts';
import { LIMITS } from '../model/setup.ts';
import { readPercent, readRange, readTicks, readWhole, wholeNumber } from './amounts.ts';
import { BOUNDS, DEFAULT_WITHIN } from './bounds.ts';
import { COMMAND_WORDS, callWithoutClient, readCommand } from './commands.ts';
import { CONDITION_WORDS, readCondition } from './conditions.ts';
import { isAmountStart, isFieldNext, readAmount } from './quantities.ts';
import {
  accept,
  acceptMark,
  anyText,
  either,
  expectMark,
  expectWord,
  isAtEnd,
  isNext,
  note,
  oneOf,
  Problem,
  peek,
  peekName,
  problemAt,
  type Reader,
  serverCount,
  take,
  takeLine,
  unexpected,
} from './reader.ts';
import { NAME, readSelection } from './selectors.ts';
import { SETUP_WORDS } from './setupLines.ts';
import { readFocus, readGoal, readQuestion, readStop } from './stops.ts';
import { type Token, tokenAt } from './tokens.ts';
import type { LessonBlock, StatementBlock } from './wanted.ts';

/** The words of the script that are no commands. */
export const DIRECTIONS = [
  'await',
  'expect',
  'always',
  'note',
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
  'agree',
  'end',
] as const;

/** The words that halt a lesson. */
const STOPS = ['stop', 'question', 'goal'] as const;

/** The words that a line of the script may begin with. */
export const SCRIPT_WORDS: readonly string[] = [...DIRECTIONS, ...COMMAND_WORDS];

/**
 * Reads statements, separated by line ends or `;`, up to the end of the block or, at depth 0, of the text (or up to
 * `by hand`, which is left to be read). Every bad line becomes an error of the reader, and the next one is read.
 * `rounds` is how often the block runs in all.
 */
export function readStatements(reader: Reader, depth: number, rounds: number): Statement[] {
  const statements: Statement[] = [];
  let question: Token | null = null;
  while (hasStatement(reader, depth)) {
    const token = peek(reader);
    attempt(reader, () => {
      const statement = readStatement(reader, depth, rounds);
      statements.push(statement);
      question = openQuestion(reader, question, token, statement);
      expectEnd(reader);
    });
  }
  if (question) note(reader, unanswered(reader, question));
  return statements;
}

/** Goes to the next statement of a block; false where the block or the script ends. */
function hasStatement(reader: Reader, depth: number): boolean {
  for (;;) {
    skipEmptyLines(reader);
    const token = peek(reader);
    if (token.kind === 'end' || reader.errors.length >= BOUNDS.errors) return false;
    if (token.kind !== 'mark' || token.text !== '}') return depth > 0 || token.kind !== 'word' || token.text !== 'by';
    if (depth > 0) return false;
    note(reader, problemAt(reader, take(reader), { code: 'stray-brace' }));
  }
}

/** The question of this block that is still open after a statement: every one needs its `reveal`. */
function openQuestion(reader: Reader, open: Token | null, token: Token, { action }: Statement): Token | null {
  if (action.do === 'question') {
    if (open) note(reader, unanswered(reader, open));
    return token;
  }
  if (open && (action.do === 'stop' || action.do === 'goal'))
    throw problemAt(reader, token, { code: 'open-question', word: action.do });
  if (action.do !== 'reveal') return open;
  // It may be there, with an error of its own.
  if (!open && reader.errors.length === 0) throw problemAt(reader, token, { code: 'no-question' });
  return null;
}

function unanswered(reader: Reader, question: Token): Problem {
  return problemAt(reader, question, { code: 'no-reveal' });
}

/** Runs `read`; when it meets a Problem, notes it and goes on behind this statement (or stays where the reader is). */
export function attempt(reader: Reader, read: () => void, afterwards: 'skip' | 'stay' = 'skip'): void {
  try {
    read();
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    note(reader, problem);
    if (afterwards === 'skip') skipStatement(reader);
  }
}

/** Goes to the next line or statement that has something in it. */
export function skipEmptyLines(reader: Reader): void {
  while (peek(reader).kind === 'newline' || (peek(reader).kind === 'mark' && peek(reader).text === ';')) take(reader);
}

/** A Problem unless the statement ends here. */
export function expectEnd(reader: Reader): void {
  if (!isAtEnd(reader)) throw unexpected(reader, 'end-of-line');
}

function readStatement(reader: Reader, depth: number, rounds: number): Statement {
  const about = readAbout(reader);
  const { line } = reader;
  const when = readWhen(reader);
  return { line, when, action: readAction(reader, depth, rounds, about) };
}

/** Reads an `about` line, if one comes next, and goes on to the text that it belongs to. */
function readAbout(reader: Reader): Focus | null {
  const token = peek(reader);
  if (!accept(reader, 'about')) return null;
  const focus = readFocus(reader);
  expectEnd(reader);
  skipEmptyLines(reader);
  const next = peek(reader);
  const text = /^[@+]/.test(next.text) ? tokenAt(reader.source, next.offset + next.length) : next;
  if (!STOPS.some((word) => word === text.text)) throw problemAt(reader, token, { code: 'lone-about' });
  return focus;
}

function readWhen(reader: Reader): When | null {
  const token = peek(reader);
  if (token.kind !== 'word' || !/^[@+]/.test(token.text)) return null;
  const ticks = wholeNumber(token.text.slice(1));
  const isAt = token.text.startsWith('@');
  if (ticks === null || ticks > LIMITS.tick) {
    const hasPoint = /^@\d+\.\d+$/.test(token.text);
    throw problemAt(reader, token, { code: hasPoint ? 'time-with-point' : 'bad-time', found: token.text });
  }
  take(reader);
  if (isAtEnd(reader)) throw unexpected(reader, 'timed-action');
  return isAt ? { kind: 'at', tick: ticks } : { kind: 'after', ticks };
}

function readAction(reader: Reader, depth: number, rounds: number, about: Focus | null): Action {
  const token = peek(reader);
  const word = DIRECTIONS.find((known) => token.kind === 'word' && known === token.text);
  if (word === undefined) {
    if (token.kind === 'word' && !COMMAND_WORDS.some((known) => known === token.text)) throw unknownLine(reader);
    return { do: 'command', command: readCommand(reader) };
  }
  take(reader);
  switch (word) {
    case 'await': {
      const condition = readCondition(reader);
      return {
        do: 'await',
        condition,
        within: accept(reader, 'within') ? readTicks(reader, 'time-limit', 1) : DEFAULT_WITHIN,
      };
    }
    case 'expect':
      return { do: 'expect', condition: readCondition(reader) };
    case 'always':
      return readAlways(reader);
    case 'note':
      return { do: 'note', text: takeLine(reader, 'caption') };
    case 'about':
      throw problemAt(reader, token, { code: 'about-twice' });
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
      return { do: 'if', condition: readCondition(reader), body: readBlock(reader, depth, rounds, 'if-block') };
    case 'choose':
      return readChoose(reader, depth, rounds);
    case 'let':
      return readLet(reader);
    case 'agree':
      return readAgree(reader);
    case 'end':
      return { do: 'end' };
  }
}

/** Reads the condition of an `always`: one that is quick to judge, for it is judged after every step. */
function readAlways(reader: Reader): Action {
  const token = peek(reader);
  const condition = readCondition(reader);
  if (isOfWholeHistory(condition)) {
    throw problemAt(reader, token, { code: 'always-of-history', word: condition.kind });
  }
  return { do: 'always', condition };
}

function readRepeat(reader: Reader, depth: number, rounds: number): Action {
  const token = peek(reader);
  const times = readWhole(reader, 'rounds', [1, LIMITS.repeat]);
  if (times * rounds > LIMITS.repeat) {
    throw problemAt(reader, token, { code: 'many-rounds', most: LIMITS.repeat, count: times * rounds });
  }
  return { do: 'repeat', times, body: readBlock(reader, depth, times * rounds, 'repeat-block') };
}

/** Reads `{ ... }`, which must have something in it. */
function readBlock(reader: Reader, depth: number, rounds: number, block: StatementBlock): Statement[] {
  const open = peek(reader);
  if (depth >= BOUNDS.depth) throw problemAt(reader, open, { code: 'deep-blocks', most: BOUNDS.depth });
  expectMark(reader, '{', block);
  reader.blocks.push(reader.line);
  const before = reader.errors.length;
  const body = readStatements(reader, depth + 1, rounds);
  if (!acceptMark(reader, '}')) {
    if (reader.errors.length >= BOUNDS.errors) return body;
    throw problemAt(reader, open, { code: 'open-block' });
  }
  reader.blocks.pop();
  if (body.length === 0 && reader.errors.length === before) {
    throw problemAt(reader, open, { code: 'empty-block', block });
  }
  return body;
}

/** Reads `{ ... }` whose lines are no statements but begin with words of their own. */
function readLines(
  reader: Reader,
  depth: number,
  block: LessonBlock,
  lines: Readonly<Record<string, () => void>>,
): void {
  const open = peek(reader);
  if (depth >= BOUNDS.depth) throw problemAt(reader, open, { code: 'deep-blocks', most: BOUNDS.depth });
  expectMark(reader, '{', block);
  reader.blocks.push(reader.line);
  while (hasStatement(reader, depth + 1)) {
    attempt(reader, () => {
      lines[oneOf(reader, Object.keys(lines), 'one-of')]?.();
      expectEnd(reader);
    });
  }
  if (!acceptMark(reader, '}') && reader.errors.length < BOUNDS.errors)
    throw problemAt(reader, open, { code: 'open-block' });
  reader.blocks.pop();
}

/** Reads `choose { 20% { ... } 50% { ... } }`: the chances together are at most 100 %. */
function readChoose(reader: Reader, depth: number, rounds: number): Action {
  const open = peek(reader);
  if (depth >= BOUNDS.depth) throw problemAt(reader, open, { code: 'deep-blocks', most: BOUNDS.depth });
  expectMark(reader, '{', 'choices');
  reader.blocks.push(reader.line);
  const options: { weight: number; body: Statement[] }[] = [];
  let sum = 0;
  for (;;) {
    skipEmptyLines(reader);
    if (acceptMark(reader, '}')) break;
    const token = peek(reader);
    const weight = readPercent(reader, 'choice-chance', [10, 1000]) / 10;
    sum += weight;
    if (!Number.isInteger(weight)) note(reader, problemAt(reader, token, { code: 'fractional-chance' }));
    if (sum > 100) note(reader, problemAt(reader, token, { code: 'much-chance', percent: sum }));
    options.push({ weight, body: readBlock(reader, depth + 1, rounds, 'choice-block') });
  }
  reader.blocks.pop();
  if (options.length === 0) throw problemAt(reader, open, { code: 'no-choices' });
  return { do: 'choose', options };
}

/** Reads `let old = leader` (processes) or `let m = messages` (an amount). */
function readLet(reader: Reader): Action {
  const name = readNewName(reader);
  expectMark(reader, '=');
  const amount = (): Action => ({ do: 'let', name, amount: readAmount(reader), nodes: null });
  const nodes = (): Action => {
    const kept = readSelection(reader);
    if (!isAtEnd(reader)) throw unexpected(reader, 'end-of-line');
    return { do: 'let', name, amount: null, nodes: kept };
  };
  const isAmount = isAmountStart(reader) || isFieldNext(reader) || peek(reader).text.includes('.');
  const action = isAmount ? amount() : isNext(reader, 'any') ? either(reader, nodes, amount) : nodes();
  reader.names?.add(name);
  return action;
}

/** Reads `agree 101 on 3 retry as i`. */
function readAgree(reader: Reader): Action {
  const value = anyText(reader, 'value');
  expectWord(reader, 'on');
  const servers = readWhole(reader, 'servers', [1, serverCount(reader.counts)]);
  const retry = accept(reader, 'retry');
  const as = accept(reader, 'as') ? readNewName(reader) : null;
  if (as !== null) reader.names?.add(as);
  return { do: 'agree', value, servers, retry, as };
}

function readNewName(reader: Reader): string {
  const name = peekName(reader);
  if (peek(reader).kind !== 'word' || !NAME.test(name)) {
    throw unexpected(reader, 'new-name');
  }
  take(reader);
  return name;
}

/** What is wrong with a line that begins with no word that can stand in this part of the text. */
export function unknownLine(reader: Reader, part: 'setup' | 'script' = 'script'): Problem {
  const token = peek(reader);
  if (token.text === 'raft') return problemAt(reader, token, { code: 'late-header' });
  if (SETUP_WORDS.includes(token.text)) {
    const isOfLinks = ['latency', 'loss', 'duplicate'].includes(token.text);
    return problemAt(reader, token, { code: isOfLinks ? 'late-link-setup' : 'late-setup', word: token.text });
  }
  const isCondition = token.text.includes('.') || CONDITION_WORDS.some((word) => word === token.text);
  if (isCondition) return problemAt(reader, token, { code: 'bare-condition' });
  const misplaced = callWithoutClient(reader);
  if (misplaced) return misplaced;
  if (part === 'script') return unexpected(reader, 'command', SCRIPT_WORDS);
  return unexpected(reader, 'setup-or-command', [...SETUP_WORDS, ...SCRIPT_WORDS]);
}

/** Goes to the end of the statement; a block in it is read for its own errors. */
function skipStatement(reader: Reader): void {
  while (!isAtEnd(reader)) {
    if (take(reader).text !== '{') continue;
    reader.blocks.push(reader.line);
    readStatements(reader, 1, 1);
    acceptMark(reader, '}');
    reader.blocks.pop();
  }
}
