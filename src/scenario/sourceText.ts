// Applies changes of a scenario to its source text, and keeps the user's comments and layout. The page shows this text, links
// contain it, and line numbers refer to it.

import { type LineByHand, linesByHand } from '../model/scenario/byHand.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import type { Setup } from '../model/scenario/setup.ts';
import { listPhrases, type ParseResult, parse, parseWithParts } from './parse.ts';
import { print, printLinesByHand } from './print.ts';
import type { TextPart } from './reader.ts';
import { diffSetup } from './setupLines.ts';

/** Replaces the characters from `start` to `end` with `text`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Each text costs a parse, and a chart asks for it once for each row and each drawing. */
const sourceTexts = new WeakMap<Scenario, string>();

/**
 * Returns the scenario's source text, edited in place for a changed setup, changed lines by hand or a removed script. If there is
 * no source, or the script or title has changed, prints the whole scenario instead.
 */
export function scenarioSourceText(scenario: Scenario): string {
  const text = sourceTexts.get(scenario) ?? updatedSource(scenario);
  sourceTexts.set(scenario, text);
  return text;
}

function updatedSource(scenario: Scenario): string {
  const { source } = scenario;
  const read = source === undefined ? null : parseWithParts(source);
  if (source === undefined || !read?.ok) return print(scenario);
  const { scenario: before, parts } = read;
  const isSame = JSON.stringify(before.script) === JSON.stringify(scenario.script);
  if (before.title !== scenario.title || (!isSame && scenario.script.length > 0)) return print(scenario);
  const removed = isSame ? [] : parts.filter(({ word }) => word === 'script' || word === 'logs');
  const kept = parts.filter((part) => !removed.includes(part));
  const text = applyEdits(source, [
    ...setupEdits(source, kept, before.setup, scenario.setup),
    ...removed.map((part) => ({ ...part, text: '' })),
    ...byHandEdits(source, parts, printLinesByHand(before), printLinesByHand(scenario)),
  ]);
  // A new option may clash with another row. The run is then written without its `vary` line.
  const clashes = before.rows && text !== source && !parse(text).ok;
  return clashes ? scenarioSourceText({ ...scenario, source: rowText(source, 0) }) : text;
}

/** Returns the text with the words of one row in place of its `vary` line. All lines keep their numbers. */
export function rowText(source: string, row: number): string {
  const read = parseWithParts(source);
  if (!read.ok) return source;
  const part = read.parts.find(({ word }) => word === 'vary');
  const label = read.scenario.rows?.[row]?.label;
  return part && label ? applyEdits(source, [{ ...part, text: label === 'none' ? '' : label }]) : source;
}

/** Parses the scenario's current text again, so that its line numbers are correct after a change of the setup. */
export function reparse(scenario: Scenario): ParseResult {
  return parse(scenarioSourceText(scenario));
}

/** Returns the line number of each user command in the text that the scenario was parsed from. */
export function userCommandLines({ source = '', userCommands }: Scenario): number[] {
  const read = userCommands.length > 0 ? parseWithParts(source) : null;
  if (!read?.ok) return [];
  const isCommand = linesByHand(read.scenario).map((line) => 'command' in line);
  const parts = read.parts.filter(({ word }) => word === 'hand').filter((_, i) => isCommand[i]);
  let line = 1;
  return parts.map(({ start }, i) => {
    line += source.slice(parts[i - 1]?.start ?? 0, start).split('\n').length - 1;
    return line;
  });
}

/** Returns what stands on a line below `by hand` in the scenario's current text. */
export function lineByHandAt(scenario: Scenario, line: number): LineByHand | undefined {
  const read = reparse(scenario);
  if (!read.ok) return undefined;
  const index = userCommandLines(read.scenario).indexOf(line);
  return index >= 0 ? index : read.scenario.annotations?.find((annotation) => annotation.line === line);
}

function setupEdits(source: string, parts: readonly TextPart[], before: Setup, after: Setup): Edit[] {
  const change = diffSetup(parts, before, after);
  const setup = parts.filter(({ word }) => !['script', 'choice', 'goal', 'solve', 'by', 'hand'].includes(word));
  const last = setup.at(-1) as TextPart; // the header `raft 1` is always a part
  const vary = setup.find(({ word }) => word === 'vary');
  const isVaried = ({ start }: TextPart) => vary !== undefined && start >= vary.start && start < vary.end;
  const shared = setup.findLast(
    (part) => !['raft', 'title', 'job', 'bug', 'logs'].includes(part.word) && !isVaried(part),
  );
  const words = change.words.join('  ');
  return [
    ...change.parts.map(({ part, text }) => replacePart(source, part, text)),
    ...(shared && words !== '' ? [{ start: shared.end, end: shared.end, text: `  ${words}` }] : []),
    insertLines(source, last, [...(shared || words === '' ? [] : [words]), ...change.lines]),
  ];
}

/** Returns the edits to the `by hand` section. Unchanged lines stay as they were written. */
function byHandEdits(
  source: string,
  parts: readonly TextPart[],
  old: readonly string[],
  now: readonly string[],
): Edit[] {
  const heading = parts.find(({ word }) => word === 'by');
  if (!heading) {
    const end = source.trimEnd().length;
    return now.length === 0 ? [] : [{ start: end, end: source.length, text: `\n\nby hand\n${now.join('\n')}\n` }];
  }
  if (now.length === 0 && old.length > 0) {
    return parts.filter(({ word }) => word === 'by' || word === 'hand').map((part) => replacePart(source, part, ''));
  }
  const lines = parts.filter(({ word }) => word === 'hand');
  const edits: Edit[] = [];
  let next = 0;
  let added: string[] = [];
  const replaceUpTo = (kept: number): void => {
    if (added.length > 0) edits.push(insertLines(source, lines[next - 1] ?? heading, added));
    edits.push(...lines.slice(next, kept).map((part) => replacePart(source, part, '')));
    [next, added] = [kept + 1, []];
  };
  for (const line of now) {
    const kept = old.indexOf(line, next);
    if (kept < 0) added.push(line);
    else replaceUpTo(kept);
  }
  replaceUpTo(old.length);
  return edits;
}

/** Returns the edit that replaces a part. Deleting the only part of a line deletes the line. */
export function replacePart(source: string, { start, end }: TextPart, text: string): Edit {
  const lineStart = source.lastIndexOf('\n', start - 1);
  const isAlone = source.slice(lineStart + 1, start).trim() === '' && /^[^\S\n]*(\n|$)/.test(source.slice(end));
  return { start: text === '' && isAlone && lineStart >= 0 ? lineStart : start, end, text };
}

/** Returns the edit that inserts lines below a part's line, or right after the part if other text follows on that line. */
function insertLines(source: string, { end }: TextPart, lines: readonly string[]): Edit {
  const rest = /^[^\S\n]*(#[^\n]*)?(?=\n|$)/.exec(source.slice(end))?.[0] ?? '';
  const place = end + rest.length;
  // The closing brace of code must be alone on its line, and a note would take the rest of the line as its text.
  const needsBreak = /\n\}$|^@\S+ note /.test(lines.at(-1) ?? '') && !/^(\n|$)/.test(source.slice(place));
  return { start: place, end: place, text: lines.map((line) => `\n${line}`).join('') + (needsBreak ? '\n' : '') };
}

/**
 * Returns a text without its comments, except for the page's own marks. All lines keep their numbers. The text must have
 * no errors, because only the parser can tell a comment from a `#` in code, a value or a caption.
 */
export function withoutComments(text: string): string {
  if (!/[#＃]/.test(text)) return text;
  const edits = listPhrases(`${text}\n`)
    .filter(
      ({ kind, start, end }) => kind === 'tail' && /^(?!# raft-playground: )[^#＃]*[#＃]/.test(text.slice(start, end)),
    )
    .map((comment) => ({ ...comment, text: '' }));
  return applyEdits(text, edits);
}

export function applyEdits(source: string, edits: readonly Edit[]): string {
  let text = '';
  let from = 0;
  for (const edit of edits.toSorted((a, b) => a.start - b.start)) {
    text += source.slice(from, edit.start) + edit.text;
    from = Math.max(from, edit.end);
  }
  return text + source.slice(from);
}
