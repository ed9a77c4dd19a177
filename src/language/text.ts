// The text of a scenario: what its writer wrote, with comments and layout, changed only where the scenario has changed since.
// The page shows it, links carry it, and line numbers point into it.
import type { Scenario, UserCommand } from '../model/scenario.ts';
import type { Setup } from '../model/setup.ts';
import { type Parsed, parse, parseWithParts } from './parse.ts';
import { print, printUserCommand, printUserCommands } from './print.ts';
import type { TextPart } from './reader.ts';
import { changeSetup } from './setupLines.ts';

/** What stands from `start` to `end` becomes `text`. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/**
 * The scenario's text. A setup or user commands other than in the text it was read from are changed there, and an empty script is
 * taken out. A script or title that was made or changed by a program is printed anew.
 */
export function textOf(scenario: Scenario): string {
  const { source } = scenario;
  const read = source === undefined ? null : parseWithParts(source);
  if (source === undefined || !read?.ok) return print(scenario);
  const { scenario: before, parts } = read;
  const isSame = JSON.stringify(before.script) === JSON.stringify(scenario.script);
  if (before.title !== scenario.title || (!isSame && scenario.script.length > 0)) return print(scenario);
  const script = isSame ? undefined : parts.find(({ word }) => word === 'script');
  return edited(source, [
    ...setupEdits(source, parts, before.setup, scenario.setup),
    ...(script ? [{ ...script, text: '' }] : []),
    ...userCommandEdits(source, parts, before.userCommands, scenario.userCommands),
  ]);
}

/** The scenario as its text is read: after a change of the setup its lines have the numbers that they have there. */
export function readAgain(scenario: Scenario): Parsed {
  return parse(textOf(scenario));
}

function setupEdits(source: string, parts: readonly TextPart[], before: Setup, after: Setup): Edit[] {
  const change = changeSetup(parts, before, after);
  const setup = parts.filter(({ word }) => !['script', 'by', 'hand'].includes(word));
  const last = setup.at(-1) as TextPart; // there is `raft 1` at least
  const shared = setup.findLast(({ word }) => !['raft', 'title', 'job', 'bug'].includes(word));
  const words = change.words.join('  ');
  return [
    ...change.parts.map(({ part, text }) => replaced(source, part, text)),
    ...(shared && words !== '' ? [{ start: shared.end, end: shared.end, text: `  ${words}` }] : []),
    newLines(source, last, [...(shared || words === '' ? [] : [words]), ...change.lines]),
  ];
}

/** The user commands that stay keep their lines; the others between them change. */
function userCommandEdits(
  source: string,
  parts: readonly TextPart[],
  before: readonly UserCommand[],
  after: readonly UserCommand[],
): Edit[] {
  const heading = parts.find(({ word }) => word === 'by');
  const [old, now] = [before.map(printUserCommand), after.map(printUserCommand)];
  if (!heading) {
    const end = source.trimEnd().length;
    return now.length === 0 ? [] : [{ start: end, end: source.length, text: `\n\n${printUserCommands(after)}` }];
  }
  if (now.length === 0 && old.length > 0) {
    return parts.filter(({ word }) => word === 'by' || word === 'hand').map((part) => replaced(source, part, ''));
  }
  let first = 0;
  while (first < old.length && old[first] === now[first]) first++;
  let same = 0;
  while (same < Math.min(old.length, now.length) - first && old.at(-1 - same) === now.at(-1 - same)) same++;
  const userCommands = parts.filter(({ word }) => word === 'hand');
  return [
    newLines(source, userCommands[first - 1] ?? heading, now.slice(first, now.length - same)),
    ...userCommands.slice(first, old.length - same).map((part) => replaced(source, part, '')),
  ];
}

/** Another text for a part. A line that held nothing else goes with it. */
function replaced(source: string, { start, end }: TextPart, text: string): Edit {
  const lineStart = source.lastIndexOf('\n', start - 1);
  const isAlone = source.slice(lineStart + 1, start).trim() === '' && /^[^\S\n]*(\n|$)/.test(source.slice(end));
  return { start: text === '' && isAlone && lineStart >= 0 ? lineStart : start, end, text };
}

/** Lines below the one that a part stands on; where something else follows it there, they come between. */
function newLines(source: string, { end }: TextPart, lines: readonly string[]): Edit {
  const rest = /^[^\S\n]*(#[^\n]*)?(?=\n|$)/.exec(source.slice(end))?.[0] ?? '';
  const place = end + rest.length;
  const endsWithCode = lines.at(-1)?.endsWith('\n}') && !/^(\n|$)/.test(source.slice(place)); // its last line has only the brace
  return { start: place, end: place, text: lines.map((line) => `\n${line}`).join('') + (endsWithCode ? '\n' : '') };
}

function edited(source: string, edits: readonly Edit[]): string {
  let text = '';
  let from = 0;
  for (const edit of edits.toSorted((a, b) => a.start - b.start)) {
    text += source.slice(from, edit.start) + edit.text;
    from = Math.max(from, edit.end);
  }
  return text + source.slice(from);
}
