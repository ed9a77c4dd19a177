// Parses a scenario: header, setup, script and user commands (`by hand`). Returns errors and never throws.

import { withLineFeeds } from '../files/lineFeeds.ts';
import type { Command } from '../model/scenario/command.ts';
import type { Condition, Scenario, Statement, VariedRow } from '../model/scenario/scenario.ts';
import {
  DEFAULT_SETUP,
  defaultSetupFor,
  SCENARIO_LIMITS,
  SETUP_FIELDS,
  SETUP_OPTIONS,
  type Setup,
} from '../model/scenario/setup.ts';
import { SYNTAX_LIMITS } from './bounds.ts';
import { readLinesByHand } from './byHand.ts';
import { NETWORK_CHANGES, readCommand } from './commands.ts';
import { readCheck } from './conditions.ts';
import type { ScenarioError } from './errors.ts';
import { JOB_OPTION_WORDS } from './jobLines.ts';
import { logsStatement } from './logsLine.ts';
import { fencedBlocks } from './markdown.ts';
import {
  acceptWord,
  createReader,
  errorAt,
  isAtEnd,
  ParseError,
  type Phrase,
  peek,
  peekSecond,
  type Reader,
  readString,
  recordError,
  recordPart,
  setupCounts,
  type TextPart,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { checkProcessId, isSelectorStart } from './selectors.ts';
import { readSetupLine, SETUP_WORDS, type SetupParseState } from './setupLines.ts';
import { normalizeCharacters } from './spelling.ts';
import {
  expectEnd,
  readOrRecover,
  readStatements,
  SCRIPT_WORDS,
  skipEmptyLines,
  unknownLineError,
} from './statements.ts';
import type { Token } from './tokens.ts';

export type { ScenarioError };

/** A non-empty list of errors. */
type Errors = readonly [ScenarioError, ...ScenarioError[]];

/** The parsed scenario, or up to 30 errors in the order of the text. */
export type ParseResult =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly errors: Errors };

/** Parses a scenario and fills in defaults. Line numbers start at 1. */
export function parse(text: string): ParseResult {
  const most = SCENARIO_LIMITS.text;
  const count = withLineEnds(text).length;
  if (count <= most) return parseAnyLength(text);
  return { ok: false, errors: [{ line: 1, column: 1, length: 1, code: 'long-scenario', most, count }] };
}

/** Like `parse`, for a text that was measured when it came in. A link's migration may have made it longer since. */
export function parseAnyLength(text: string): ParseResult {
  const read = parseWithParts(text);
  return read.ok ? { ok: true, scenario: read.scenario } : read;
}

type ParseResultWithParts =
  (Extract<ParseResult, { ok: true }> & { readonly parts: readonly TextPart[] }) | Extract<ParseResult, { ok: false }>;

/** Like `parseAnyLength`, but also returns the positions of the parts of the text that can be edited separately. */
export function parseWithParts(written: string, completions: Set<string> | null = null): ParseResultWithParts {
  const whole = withLineEnds(written);
  const text = lineCountError(whole) ?? extractScenario(whole);
  if (typeof text !== 'string') return { ok: false, errors: [text] };
  const { result: first, varied } = parseRow(text, 0, completions);
  if (!first.ok || varied.length === 0) return first;
  // Each row is parsed by itself, because an option such as `nodes` changes what the script may name.
  const rows: VariedRow[] = [];
  for (const [index, row] of varied.entries()) {
    const result = index === 0 ? first : parseRow(text, index, null).result;
    if (!result.ok) {
      const [problem] = result.errors;
      const { line, column, length } = problem;
      return { ok: false, errors: [{ line, column, length, code: 'in-row', row: row.label, problem }] };
    }
    rows.push({ ...row, setup: result.scenario.setup });
  }
  return { ...first, scenario: { ...first.scenario, rows } };
}

/** Parses the text with one part of its `vary` line. `varied` lists all parts, and is empty without such a line. */
function parseRow(
  text: string,
  row: number,
  completions: Set<string> | null,
): { result: ParseResultWithParts; varied: SetupParseState['rows'] } {
  const reader = createReader(text, setupCounts(DEFAULT_SETUP), SCRIPT_WORDS, completions);
  if (!readHeader(reader)) return { result: failedParse(reader), varied: [] };
  const { title, setup, history, varied } = readSetup(reader, row);
  const scriptFrom = peek(reader);
  const script = readStatements(reader, 0, 1);
  if (script.length > 0) recordPart(reader, 'script', scriptFrom);
  const byHand = readLinesByHand(reader);
  if (reader.errors.length > 0) return { result: failedParse(reader), varied };
  const scenario: Scenario = { version: 1, title, setup, script: [...history, ...script], ...byHand, source: text };
  return { result: { ok: true, scenario, parts: reader.parts }, varied };
}

function failedParse({ errors }: Reader): Extract<ParseResult, { ok: false }> {
  const [first, ...others] = errors
    .toSorted((a, b) => a.line - b.line || a.column - b.column)
    .slice(0, SYNTAX_LIMITS.errors);
  return { ok: false, errors: [first as ScenarioError, ...others] };
}

/** Returns the setup of a text that may have errors, or one for each part of its `vary` line. */
export function setupsOf(text: string): Setup[] {
  const readRow = (row: number): ReturnType<typeof readSetup> => {
    const reader = createReader(text, setupCounts(DEFAULT_SETUP), SCRIPT_WORDS);
    readHeader(reader);
    return readSetup(reader, row);
  };
  const { setup, varied } = readRow(0);
  return [setup, ...varied.slice(1).map((_, index) => readRow(index + 1).setup)];
}

/** Whether a text ends before its script begins. A `logs` line begins it. */
export function isOnlySetup(text: string): boolean {
  const reader = createReader(text, setupCounts(DEFAULT_SETUP), SCRIPT_WORDS);
  readHeader(reader);
  return readSetup(reader, 0).history.length === 0 && peek(reader).kind === 'end';
}

/** Returns the phrases of a text that may have errors. A phrase comes after those inside it. */
export function listPhrases(text: string): readonly Phrase[] {
  const reader = createReader(text, setupCounts(DEFAULT_SETUP), SCRIPT_WORDS);
  reader.phrases = [];
  readHeader(reader);
  readSetup(reader, 0);
  readStatements(reader, 0, 1);
  readLinesByHand(reader);
  return reader.phrases;
}

/** Like `listPhrases`, but for a single command. */
export function listCommandPhrases(text: string, setup: Setup): readonly Phrase[] {
  const phrases: Phrase[] = [];
  readAlone(text, setup, (reader) => {
    reader.phrases = phrases;
    return readCommand(reader);
  });
  return phrases;
}

/** Returns the keywords that can follow `text`, for autocompletion. The list is empty where free text is expected. */
export function completionsAfter(text: string): readonly string[] {
  const words = new Set<string>();
  if (text.length <= SCENARIO_LIMITS.text) parseWithParts(`${text}?`, words);
  return [...words].filter((word) => /^[a-z]/.test(word));
}

/** Parses a single command, as typed in the command palette. `setup` defines which processes exist. */
export function parseCommand(
  text: string,
  setup: Setup,
): { readonly ok: true; readonly command: Command } | { readonly ok: false; readonly error: ScenarioError } {
  const read = readAlone(text, setup, readCommand);
  return read.ok ? { ok: true, command: read.value } : read;
}

/** Parses a single condition. `setup` defines which processes exist. */
export function parseCondition(
  text: string,
  setup: Setup,
): { readonly ok: true; readonly condition: Condition } | { readonly ok: false; readonly error: ScenarioError } {
  const read = readAlone(text, setup, readCheck);
  return read.ok ? { ok: true, condition: read.value } : read;
}

/** Parses a text that is one part of a line, such as a selector. */
export function readAlone<T>(
  text: string,
  setup: Setup,
  read: (reader: Reader) => T,
): { ok: true; value: T } | { ok: false; error: ScenarioError } {
  const tooLong = lineCountError(text);
  if (tooLong) return { ok: false, error: tooLong };
  const reader = createReader(text, setupCounts(setup), SCRIPT_WORDS);
  reader.names = null;
  try {
    const value = read(reader);
    if (peek(reader).kind !== 'end') throw unexpectedToken(reader, 'end-of-text');
    return { ok: true, value };
  } catch (problem) {
    if (problem instanceof ParseError) return { ok: false, error: problem.error };
    throw problem;
  }
}

/** Converts line endings to LF. Some programs copy Unicode line separators; these end lines only if the text has no LF. */
function withLineEnds(text: string): string {
  const plain = withLineFeeds(text);
  if (/\n./.test(plain)) return plain;
  const split = plain.replace(/[\v\x85\u2028\u2029]/g, '\n');
  return hasHeader(split) ? split : plain;
}

/** Returns the text, or the scenario in its Markdown code block. Lines above the block become empty, to keep line numbers. */
function extractScenario(text: string): string | ScenarioError {
  if (hasHeader(text)) return text;
  const blocks = fencedBlocks(text);
  const [first = blocks[0], second] = blocks.filter(({ lines }) => hasHeader(lines.join('\n')));
  if (!first) return text;
  if (!second) return `${'\n'.repeat(first.line)}${first.lines.join('\n')}`;
  return { line: second.line, column: 1, length: 3, code: 'second-scenario', firstLine: first.line };
}

/** Whether the first statement is `raft` and a number. The word alone isn't enough, because prose may start with "Raft". */
function hasHeader(text: string): boolean {
  const reader = createReader(text, setupCounts(DEFAULT_SETUP), []);
  skipEmptyLines(reader);
  return acceptWord(reader, 'raft') && /^\d+$/.test(takeToken(reader).text) && isAtEnd(reader);
}

/** Returns an error if the text has too many lines. This check runs first, to limit the parser's work. */
function lineCountError(text: string): ScenarioError | null {
  const first = { line: 1, column: 1, length: 1 };
  const lines = text.split('\n').length;
  return lines > SYNTAX_LIMITS.lines ? { ...first, code: 'many-lines', most: SYNTAX_LIMITS.lines, count: lines } : null;
}

/** Reads the header `raft 1`. Returns false for a newer format version, which this parser can't read. */
function readHeader(reader: Reader): boolean {
  skipEmptyLines(reader);
  const token = peek(reader);
  if (!acceptWord(reader, 'raft')) {
    recordError(reader, errorAt(reader, token, { code: 'no-header', found: token.kind === 'end' ? null : token.text }));
    return true; // the line may still be a valid setup or script line
  }
  let isKnown = true;
  readOrRecover(reader, () => {
    const place = peek(reader);
    const version = normalizeCharacters(readString(reader, 'version'));
    isKnown = !/^\d{1,6}$/.test(version) || Number(version) <= 1;
    if (!isKnown) {
      throw errorAt(reader, place, { code: 'newer-format', found: version });
    }
    if (version !== '1') throw errorAt(reader, place, { code: 'unknown-format', found: version });
    recordPart(reader, 'raft', token);
    expectEnd(reader);
  });
  return isKnown;
}

/** Reads the setup: all lines before the first script line. `history` has the statement of a `logs` line. */
function readSetup(
  reader: Reader,
  row: number,
): { title: string; setup: Setup; history: Statement[]; varied: SetupParseState['rows'] } {
  const state: SetupParseState = {
    title: '',
    setup: DEFAULT_SETUP,
    logs: null,
    seen: new Set(),
    named: [],
    row,
    rows: [],
  };
  const { seen } = state;
  let noServers: Token | null = null;
  for (;;) {
    skipEmptyLines(reader);
    const token = peek(reader);
    if (token.kind === 'end' || isScriptLine(reader, token) || reader.errors.length >= SYNTAX_LIMITS.errors) break;
    readOrRecover(reader, () => {
      if (token.kind !== 'word' || ![...SETUP_WORDS, ...JOB_OPTION_WORDS].includes(token.text)) {
        const problem = unknownLineError(reader, 'setup');
        takeToken(reader);
        throw problem;
      }
      readSetupLine(reader, state);
      const { setup } = state;
      if (setup.servers === 0 && setup.job === null && seen.has('nodes') && !seen.has('job')) noServers ??= token;
      const most = SCENARIO_LIMITS.allServers;
      const { servers } = setupCounts(setup);
      if (servers > most) throw errorAt(reader, token, { code: 'many-servers', most, count: servers });
      expectEnd(reader);
    });
  }
  let { setup } = state;
  if (noServers && setup.job === null) {
    const place = noServers;
    readOrRecover(
      reader,
      () => {
        throw errorAt(reader, place, { code: 'no-servers' });
      },
      'stay',
    );
  }
  const defaults = defaultSetupFor(setup.job, setup.profile);
  const unset = SETUP_FIELDS.filter((field) => !seen.has(SETUP_OPTIONS[field].keyword));
  setup = { ...setup, ...Object.fromEntries(unset.map((field) => [field, defaults[field]])) };
  const { logs } = state;
  if (logs && !seen.has('nodes')) setup = { ...setup, servers: logs.drawing.servers.length };
  reader.counts = setupCounts(setup);
  for (const { token, id } of state.named) readOrRecover(reader, () => void checkProcessId(reader, token, id), 'stay');
  const history: Statement[] = [];
  if (logs) readOrRecover(reader, () => void history.push(logsStatement(reader, logs, setup)), 'stay');
  return { title: state.title, setup, history, varied: state.rows };
}

/** Whether a script line starts here. Some words start both setup lines and commands; then the next word decides. */
function isScriptLine(reader: Reader, token: Token): boolean {
  if (token.kind !== 'word') return false;
  if (/^[@+]/.test(token.text) || token.text === 'by') return true;
  if (token.text === 'logs') return peekSecond(reader).text === 'agree';
  if (!SCRIPT_WORDS.includes(token.text)) return false;
  if (!SETUP_WORDS.includes(token.text)) return true;
  const next = peekSecond(reader);
  // A bad value must not end the setup, or the setup lines below it would be reported as errors too.
  if (token.text === 'network') return NETWORK_CHANGES.some((word) => word === next.text);
  if (token.text === 'duplicate' && next.text === 'next') return true;
  return token.text === 'bug' ? /^(on|off)$/.test(next.text) : isSelectorStart(next);
}
