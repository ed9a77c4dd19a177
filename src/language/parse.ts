// From text to scenario: the header, the setup, the script and what was done by hand. Never throws.

import { withLineFeeds } from '../files/decodeText.ts';
import type { Command } from '../model/command.ts';
import type { Condition, Scenario, UserCommand } from '../model/scenario.ts';
import { DEFAULT_SETUP, defaultsWith, LIMITS, SETUP_FIELDS, SETUP_OPTIONS, type Setup } from '../model/setup.ts';
import { BOUNDS } from './bounds.ts';
import { COMMAND_WORDS, NETWORK_CHANGES, readCommand } from './commands.ts';
import { readCondition } from './conditions.ts';
import type { ScenarioError } from './errors.ts';
import { JOB_WORDS } from './jobLines.ts';
import { fencedBlocks } from './markdown.ts';
import {
  accept,
  anyText,
  countsOf,
  expectWord,
  isAtEnd,
  note,
  notePart,
  Problem,
  peek,
  problemAt,
  type Reader,
  startReading,
  type TextPart,
  take,
  unexpected,
} from './reader.ts';
import { isSelectorStart, knownId } from './selectors.ts';
import { readSetupLine, SETUP_WORDS, type SetupReading } from './setupLines.ts';
import { plainCharacters } from './spelling.ts';
import { attempt, expectEnd, readStatements, SCRIPT_WORDS, skipEmptyLines, unknownLine } from './statements.ts';
import { type Token, tokenAt } from './tokens.ts';

export type { ScenarioError };

/** At least one. */
type Errors = readonly [ScenarioError, ...ScenarioError[]];

/** What became of a text: a scenario, or everything that is wrong with it (in the order of the text, at most 30 errors). */
export type Parsed =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly errors: Errors };

/** Reads a scenario. Lines in its statements are numbered from 1; default values are filled in. */
export function parse(text: string): Parsed {
  const read = parseWithParts(text);
  return read.ok ? { ok: true, scenario: read.scenario } : read;
}

/** The same, with the parts of the text that can be changed by themselves. */
export function parseWithParts(
  written: string,
  lastWords: Set<string> | null = null,
): (Extract<Parsed, { ok: true }> & { readonly parts: readonly TextPart[] }) | Extract<Parsed, { ok: false }> {
  const whole = withLineEnds(written);
  const text = sizeError(whole) ?? scenarioIn(whole);
  if (typeof text !== 'string') return { ok: false, errors: [text] };
  const reader = startReading(text, countsOf(DEFAULT_SETUP), SCRIPT_WORDS, lastWords);
  if (!readHeader(reader)) return refusal(reader);
  const { title, setup } = readSetup(reader);
  const scriptFrom = peek(reader);
  const script = readStatements(reader, 0, 1);
  if (script.length > 0) notePart(reader, 'script', scriptFrom);
  const userCommands = readUserCommands(reader);
  if (reader.errors.length === 0) {
    return {
      ok: true,
      scenario: { version: 1, title, setup, script, userCommands, source: text },
      parts: reader.parts,
    };
  }
  return refusal(reader);
}

function refusal({ errors }: Reader): Extract<Parsed, { ok: false }> {
  const [first, ...others] = errors.toSorted((a, b) => a.line - b.line || a.column - b.column).slice(0, BOUNDS.errors);
  return { ok: false, errors: [first as ScenarioError, ...others] };
}

/** The words that can follow a text: those that the parser looks for there. None where any text can stand. */
export function wordsAfter(text: string): readonly string[] {
  const words = new Set<string>();
  parseWithParts(`${text}?`, words);
  return [...words].filter((word) => /^[a-z]/.test(word));
}

/** Reads one command, as a line of the script or of the page's palette. `setup` tells which processes there are. */
export function parseCommand(
  text: string,
  setup: Setup,
): { readonly ok: true; readonly command: Command } | { readonly ok: false; readonly error: ScenarioError } {
  const read = readAlone(text, setup, readCommand);
  return read.ok ? { ok: true, command: read.value } : read;
}

/** Reads one condition, as after `await`: a breakpoint of the page. `setup` tells which processes there are. */
export function parseCondition(
  text: string,
  setup: Setup,
): { readonly ok: true; readonly condition: Condition } | { readonly ok: false; readonly error: ScenarioError } {
  const read = readAlone(text, setup, readCondition);
  return read.ok ? { ok: true, condition: read.value } : read;
}

function readAlone<T>(
  text: string,
  setup: Setup,
  read: (reader: Reader) => T,
): { ok: true; value: T } | { ok: false; error: ScenarioError } {
  const tooLong = sizeError(text);
  if (tooLong) return { ok: false, error: tooLong };
  const reader = startReading(text, countsOf(setup), SCRIPT_WORDS);
  reader.names = null;
  try {
    const value = read(reader);
    if (peek(reader).kind !== 'end') throw unexpected(reader, 'end-of-text');
    return { ok: true, value };
  } catch (problem) {
    if (problem instanceof Problem) return { ok: false, error: problem.error };
    throw problem;
  }
}

/** Some programs put the other line ends of Unicode on the clipboard. In a text that has line feeds, those are blanks. */
function withLineEnds(text: string): string {
  const plain = withLineFeeds(text);
  if (/\n./.test(plain)) return plain;
  const split = plain.replace(/[\v\x85\u2028\u2029]/g, '\n');
  return hasHeader(split) ? split : plain;
}

/** The text itself, or the scenario in its Markdown fence. Empty lines replace what is above it, so that lines keep their numbers. */
function scenarioIn(text: string): string | ScenarioError {
  if (hasHeader(text)) return text;
  const blocks = fencedBlocks(text);
  const [first = blocks[0], second] = blocks.filter(({ lines }) => hasHeader(lines.join('\n')));
  if (!first) return text;
  if (!second) return `${'\n'.repeat(first.line)}${first.lines.join('\n')}`;
  return { line: second.line, column: 1, length: 3, code: 'second-scenario', firstLine: first.line };
}

/** Whether the first statement is `raft` and a number. Prose may begin with "Raft", too. */
function hasHeader(text: string): boolean {
  const reader = startReading(text, countsOf(DEFAULT_SETUP), []);
  skipEmptyLines(reader);
  return accept(reader, 'raft') && /^\d+$/.test(take(reader).text) && isAtEnd(reader);
}

/** Looked at before anything else, so that the work is bounded. */
function sizeError(text: string): ScenarioError | null {
  const first = { line: 1, column: 1, length: 1 };
  if (text.length > LIMITS.text) {
    return { ...first, code: 'long-scenario', most: LIMITS.text, count: text.length };
  }
  const lines = text.split('\n').length;
  return lines > BOUNDS.lines ? { ...first, code: 'many-lines', most: BOUNDS.lines, count: lines } : null;
}

/** The first line names the version of the format: `raft 1`. False when it is a later one, of which nothing can be said. */
function readHeader(reader: Reader): boolean {
  skipEmptyLines(reader);
  const token = peek(reader);
  if (!accept(reader, 'raft')) {
    note(reader, problemAt(reader, token, { code: 'no-header', found: token.kind === 'end' ? null : token.text }));
    return true; // the line may still be good for something else
  }
  let isKnown = true;
  attempt(reader, () => {
    const place = peek(reader);
    const version = plainCharacters(anyText(reader, 'version'));
    isKnown = !/^\d{1,6}$/.test(version) || Number(version) <= 1;
    if (!isKnown) {
      throw problemAt(reader, place, { code: 'newer-format', found: version });
    }
    if (version !== '1') throw problemAt(reader, place, { code: 'unknown-format', found: version });
    notePart(reader, 'raft', token);
    expectEnd(reader);
  });
  return isKnown;
}

/** Lines that begin with a setup word, up to the first that begins with a word of the script or a time. */
function readSetup(reader: Reader): { title: string; setup: Setup } {
  const reading: SetupReading = { title: '', setup: DEFAULT_SETUP, seen: new Set(), named: [] };
  const { seen } = reading;
  let noServers: Token | null = null;
  for (;;) {
    skipEmptyLines(reader);
    const token = peek(reader);
    if (token.kind === 'end' || isScriptLine(reader, token) || reader.errors.length >= BOUNDS.errors) break;
    attempt(reader, () => {
      if (token.kind !== 'word' || ![...SETUP_WORDS, ...JOB_WORDS].includes(token.text)) {
        const problem = unknownLine(reader, 'setup');
        take(reader);
        throw problem;
      }
      readSetupLine(reader, reading);
      const { setup } = reading;
      if (setup.servers === 0 && setup.job === null && seen.has('nodes') && !seen.has('job')) noServers ??= token;
      const most = LIMITS.allServers;
      const { servers } = countsOf(setup);
      if (servers > most) throw problemAt(reader, token, { code: 'many-servers', most, count: servers });
      expectEnd(reader);
    });
  }
  let { setup } = reading;
  if (noServers && setup.job === null) {
    const place = noServers;
    attempt(
      reader,
      () => {
        throw problemAt(reader, place, { code: 'no-servers' });
      },
      'stay',
    );
  }
  const defaults = defaultsWith(setup.job, setup.profile);
  const unsaid = SETUP_FIELDS.filter((field) => !seen.has(SETUP_OPTIONS[field].keyword));
  setup = { ...setup, ...Object.fromEntries(unsaid.map((field) => [field, defaults[field]])) };
  reader.counts = countsOf(setup);
  for (const { token, id } of reading.named) attempt(reader, () => void knownId(reader, token, id), 'stay');
  return { title: reading.title, setup };
}

/** Some words begin both a setup line and a command; what follows tells which is meant. */
function isScriptLine(reader: Reader, token: Token): boolean {
  if (token.kind !== 'word') return false;
  if (/^[@+]/.test(token.text) || token.text === 'by') return true;
  if (!SCRIPT_WORDS.includes(token.text)) return false;
  if (!SETUP_WORDS.includes(token.text)) return true;
  const next = tokenAt(reader.source, token.offset + token.length);
  // A mistake in a value must not end the setup: the lines below it would be errors, too.
  if (token.text === 'network') return NETWORK_CHANGES.some((word) => word === next.text);
  return token.text === 'bug' ? /^(on|off)$/.test(next.text) : isSelectorStart(next);
}

/** What was done by hand: after the line `by hand`, commands at their places, in order of time. */
function readUserCommands(reader: Reader): UserCommand[] {
  const userCommands: UserCommand[] = [];
  const heading = peek(reader);
  if (reader.errors.length >= BOUNDS.errors || !accept(reader, 'by')) return userCommands;
  attempt(reader, () => {
    expectWord(reader, 'hand');
    notePart(reader, 'by', heading);
    expectEnd(reader);
  });
  let last: UserCommand | undefined;
  for (;;) {
    skipEmptyLines(reader);
    if (peek(reader).kind === 'end' || reader.errors.length >= BOUNDS.errors) return userCommands;
    const place = peek(reader);
    attempt(reader, () => {
      const { tick, after } = readPlace(reader, last);
      if (!isCommand(reader)) throw unexpected(reader, 'user-command', COMMAND_WORDS);
      last = { tick, after, command: readCommand(reader) };
      userCommands.push(last);
      notePart(reader, 'hand', place);
      expectEnd(reader);
    });
  }
}

/** Reads `@400.2`: at 400 ms, after two things had happened in that millisecond. `@400` is `@400.0`. */
function readPlace(reader: Reader, last: UserCommand | undefined): { tick: number; after: number } {
  const token = peek(reader);
  const match = token.kind === 'word' ? /^@(\d{1,10})(?:\.(\d{1,10}))?$/.exec(token.text) : null;
  const place = { tick: Number(match?.[1] ?? 0), after: Number(match?.[2] ?? 0) };
  if (!match || place.tick > LIMITS.tick || place.after > LIMITS.tick) {
    const problem = unexpected(reader, 'user-command-time');
    take(reader);
    throw problem;
  }
  if (last && (place.tick < last.tick || (place.tick === last.tick && place.after < last.after))) {
    throw problemAt(reader, token, { code: 'time-goes-back', found: token.text });
  }
  take(reader);
  return place;
}

function isCommand(reader: Reader): boolean {
  const token = peek(reader);
  return token.kind === 'word' && COMMAND_WORDS.some((word) => word === token.text);
}
