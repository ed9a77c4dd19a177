// The changes of a text that may remove one parse error. correction.ts tries them out.

import { linesByHand } from '../model/scenario/byHand.ts';
import { TRIAL_TAIL_MS } from './bounds.ts';
import type { ScenarioError } from './errors.ts';
import { nameMeant, optionMeant, type Place, rewritesOf } from './nearMisses.ts';
import { isOnlySetup, parse, setupsOf } from './parse.ts';
import { printExactTime } from './print.ts';
import { synonymsOf } from './synonyms.ts';
import { tokenAt } from './tokens.ts';

export interface Repair {
  readonly text: string;
  /** Where the line with the error is now, from 1. */
  readonly line: number;
  readonly movedTo?: 'setup' | 'script';
  /** An option that the setup has got. */
  readonly option?: string;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

export function spanOf(text: string, { line, column, length }: ScenarioError): Span {
  const from = text.split('\n', line - 1).reduce((sum, above) => sum + above.length + 1, column - 1);
  return { from, to: Math.min(text.length, from + length) };
}

export const replaced = (text: string, { from, to }: Span, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to);

/** Returns the repairs to try, the likeliest first. */
export function repairsOf(text: string, error: ScenarioError): Repair[] {
  const { line } = error;
  const span = spanOf(text, error);
  if (error.code === 'unexpected' && error.wanted === 'user-command-time') return untimedRepairs(text, line, span);
  const statement = statementAround(text, span.from, span.from - error.column + 1);
  // Respelled as `logs`, one server's line would describe the whole cluster.
  if (/^log [ns]\d[^a-z|]*$/i.test(text.slice(statement.from, statement.to))) return joinedLogs(text, line);
  // `set nodes 3` gets no other repair, because a write to the key `nodes` would parse too.
  const option = optionMeant(text.slice(statement.from, statement.to));
  if (option !== null) return [{ text: replaced(text, statement, option), line }];
  const place = placeOf(text.slice(0, statement.from));
  const word = text.slice(span.from, span.to);
  const name = error.isVariable ? `$${word}` : nameMeant(word, place);
  const inPlace = [
    ...(name ? [replaced(text, span, name)] : []),
    ...rewritesOf(text.slice(statement.from, statement.to), place).map((meant) => replaced(text, statement, meant)),
    ...wordRepairs(text, error, span),
  ];
  return [
    ...inPlace.map((repaired) => ({ text: repaired, line })),
    ...joinedLogs(text, line),
    ...otherLineRepairs(text, error),
  ];
}

function placeOf(above: string): Place {
  const part = /^\s*by\s+hand\b/im.test(above) ? 'by hand' : isOnlySetup(above) ? 'setup' : 'script';
  return { setups: setupsOf(above), part };
}

/** Joins neighbouring lines such as `log n1 4 5 5` into one `logs` line, if they give each log from n1 on once. */
function joinedLogs(text: string, line: number): Repair[] {
  const lines = text.split('\n');
  const rows = lines.flatMap((one, index) => {
    const [, before, after, terms = '', comment = []] =
      /^\s*(?:logs? [ns](\d+)\b|[ns](\d+)[. ]log)([\d ,:=[\]]*)(#.*)?$/i.exec(one) ?? [];
    const server = Number(before ?? after);
    return server ? { index, server, log: terms.match(/\d+/g)?.join(' ') ?? '-', comment } : [];
  });
  const first = rows[0]?.index ?? 0;
  const sorted = rows.toSorted((a, b) => a.server - b.server);
  const isWhole = sorted.every(({ server, index }, i) => server === i + 1 && index < first + rows.length);
  if (rows.length < 2 || !isWhole || !rows.some(({ index }) => index === line - 1)) return [];
  const joined = ['logs', sorted.map(({ log }) => log).join(' | '), ...sorted.flatMap(({ comment }) => comment)];
  return [{ text: lines.toSpliced(first, rows.length, joined.join(' ')).join('\n'), line: first + 1 }];
}

/** Returns the statement at an offset, without its time, block and comment. */
function statementAround(text: string, offset: number, lineStart: number): Span {
  // People write the sides of a partition as sets.
  const borders = tokenAt(text, lineStart).text === 'partition' ? ';' : ';{}';
  let from: number | null = null;
  for (let to = lineStart; ;) {
    const token = tokenAt(text, to);
    const isBorder = token.kind === 'mark' && borders.includes(token.text);
    if (token.kind === 'end' || token.kind === 'newline' || (isBorder && token.offset >= offset))
      return { from: from ?? to, to };
    if (isBorder) from = null;
    else if (!/^[@+]\d/.test(token.text)) from ??= token.offset;
    to = token.offset + token.length;
  }
}

function wordRepairs(text: string, error: ScenarioError, { from, to }: Span): string[] {
  const replace = (insert: string): string => replaced(text, { from, to }, insert);
  const prefix = (words: string): string => replaced(text, { from, to: from }, `${words} `);
  switch (error.code) {
    case 'unexpected':
    case 'unknown-process':
    case 'unknown-name':
      return error.meant.map(replace);
    case 'no-call':
      return [prefix('call')];
    case 'no-client':
      return [prefix('call c1')];
    case 'bare-condition':
      return [prefix('expect')];
    case 'singular':
      // In a check, the noun may mean one server, at least one, or all.
      return /\b(await|expect|always|if)\b/.test(text.slice(from - error.column + 1, from)) ? [] : [prefix('any')];
    case 'bug-without-on':
      return [prefix('on')];
    case 'late-setup':
      return [prefix('switch'), prefix('change')];
    case 'late-link-setup':
      return [prefix('link all')];
    case 'sum-without-spaces':
      return [replace(error.found.replace(/[-+]/g, ' $& '))];
    case 'reversed-range':
      return [replace(`${error.to}..${error.from}`)];
    case 'range-without-dots':
      return [replaced(text, { from: text.slice(0, from).trimEnd().length, to: from }, '..')];
    case 'bad-number':
      return [replace(error.found.replace(/(?<=\w)-/, '..'))];
    default:
      return [];
  }
}

function otherLineRepairs(text: string, error: ScenarioError): Repair[] {
  const { line } = error;
  const lines = text.split('\n');
  const setupStart = lines.findIndex((one) => /^\s*raft\s+1\b/i.test(one)) + 1;
  if (error.code === 'late-setup') {
    const moved = lines.toSpliced(line - 1, 1).toSpliced(setupStart, 0, lines[line - 1]?.trim() ?? '');
    return [{ text: moved.join('\n'), line: setupStart + 1, movedTo: 'setup' }];
  }
  if (error.code === 'unexpected' && error.wanted === 'user-command' && error.meant.length === 0)
    return movedToScript(lines.with(line - 1, lines[line - 1]?.replace(/^(\s*@\d+)\.\d+ /, '$1 ') ?? ''), line);
  if (error.code !== 'missing-process' || !error.remedy || !('setupLine' in error.remedy)) return [];
  // More `nodes` would change what a majority is.
  const option = error.remedy.setupLine;
  if (!/^(clients|spares) /.test(option)) return [];
  const old = error.kind === 'client' ? /^([^#\n]*)\b(clients|clerks) +\d+/m : /^([^#\n]*)\bspares +\d+/m;
  if (old.test(text)) return [{ text: text.replace(old, `$1${option}`), line, option }];
  return [{ text: lines.toSpliced(setupStart, 0, option).join('\n'), line: line + 1, option }];
}

/** A line without a time stands below `by hand`. If only notes are there, as after sharing, it continues the script. */
function untimedRepairs(text: string, line: number, { from, to }: Span): Repair[] {
  const word = text.slice(from, to).toLowerCase();
  const isCheck = [word, ...synonymsOf(word)].includes('expect');
  const timed = { text: replaced(text, { from, to: from }, `${timeForLine(text, from, isCheck)} `), line };
  const moved = movedToScript(text.split('\n'), line);
  const above = parse(text.slice(0, from));
  const byHand = above.ok ? linesByHand(above.scenario) : [];
  const hasOnlyNotes = byHand.length > 0 && byHand.every((one) => 'action' in one && one.action.do === 'note');
  const isOfScript = [word, ...synonymsOf(word)].some((one) =>
    /^(a?wait|always|repeat|if|choose|let|measure|agree|end|\+.*)$/.test(one),
  );
  return hasOnlyNotes || isOfScript ? moved : [timed];
}

/** Moves a line to the end of the script. Its neighbours without a time go with it, so that blocks and their order stay. */
function movedToScript(lines: readonly string[], line: number): Repair[] {
  const heading = lines.findIndex((one) => /^\s*by\s+hand\b/i.test(one));
  if (heading < 0 || heading >= line - 1) return [];
  const isUntimed = (index: number): boolean => index > heading && /^\s*[^@\s]/.test(lines[index] ?? '');
  let [first, end] = [line - 1, line];
  while (isUntimed(first - 1)) first--;
  while (isUntimed(end)) end++;
  const target = lines.slice(0, heading).findLastIndex((one) => !/^\s*(end\s*)?$/.test(one)) + 1;
  const moved = lines.toSpliced(first, end - first).toSpliced(target, 0, ...lines.slice(first, end));
  return [{ text: moved.join('\n'), line: target + line - first, movedTo: 'script' }];
}

/** A last check goes where the run would end, so that it sees what the commands have led to. Other lines follow the one above. */
export function timeForLine(text: string, from: number, isCheck: boolean): string {
  const above = parse(text.slice(0, from));
  const last = (above.ok && linesByHand(above.scenario).at(-1)) || { tick: 0, after: 0 };
  const isLastCheck = isCheck && !/^\s*@/m.test(text.slice(from)) && !('action' in last);
  return printExactTime(isLastCheck ? { tick: last.tick + TRIAL_TAIL_MS, after: 0 } : last);
}
