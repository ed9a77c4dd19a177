// Finds the edit that corrects a parse error, so that an editor can offer it as one click. The result must parse, and
// do what the typed words evidently mean.

import type { Setup } from '../model/scenario/setup.ts';
import type { ScenarioError } from './errors.ts';
import { parse, setupsOf } from './parse.ts';
import { judgeReading } from './readings/judgeReading.ts';
import type { Ambiguity } from './readings/proposal.ts';
import { type Repair, repairsOf, replaced, spanOf, timeForLine } from './repairs.ts';
import { synonymsOf } from './synonyms.ts';

/** `text` is the whole corrected text. `label` is the corrected line, or the new one. */
export interface Correction extends Repair {
  readonly label: string;
}

/** Each try parses the whole text, so a long text gets fewer. */
const triesFor = ({ length }: string): number => Math.min(60, Math.ceil(400_000 / length));

const lineOf = ({ text, line }: Repair): string => text.split('\n')[line - 1]?.trim() ?? '';

function errorsOf(text: string): ScenarioError[] {
  const read = parse(text);
  return read.ok ? [] : read.errors.filter(({ code }) => code !== 'no-header');
}

/**
 * Returns a correction if the parser accepts its line, or it begins a check. Returns an ambiguity if that line may not
 * be what was meant. The lines of `text` must end with LF.
 */
export function correctionOf(text: string, error: ScenarioError): Correction | Ambiguity | null {
  if (error.code === 'no-header') return headerCorrection(text, error, error.found);
  const start: Repair = { text, line: error.line };
  const tried = new Set([text]);
  /** The errors of repaired lines that the parser understands, and refuses with advice of its own. */
  const refusals: ScenarioError[] = [];

  /** A line can have several mistakes, as in `kill S1 and S2`. */
  function search(sofar: Repair, remaining: ScenarioError): Repair | null {
    for (const step of repairsOf(sofar.text, remaining)) {
      if (tried.has(step.text) || tried.size > triesFor(text)) continue;
      tried.add(step.text);
      const repair = { ...sofar, ...step };
      const errors = errorsOf(repair.text);
      if (repair.movedTo === 'setup' && errors.some(({ code }) => code === 'set-twice')) continue;
      const next = errors.find(({ line }) => line === repair.line);
      if (next?.code === 'random-check' || next?.code === 'two-sides') refusals.push(next);
      const found = next ? search(repair, next) : repair;
      if (found) return found;
    }
    return null;
  }

  const found = search(start, error);
  if (!found) return refusals[0] ? { code: 'refused', problem: refusals[0] } : begunCheck(text, error);
  const reading = readRepair(start, found);
  if (typeof reading !== 'string') return reading;
  const line = reading.trim();
  const label = !found.option ? line : line === lineOf(start) ? found.option : `${found.option} … ${line}`;
  return {
    ...found,
    text: found.text
      .split('\n')
      .with(found.line - 1, reading)
      .join('\n'),
    label,
  };
}

/** Returns what the repaired line evidently means, or why that isn't evident. */
function readRepair(typed: Repair, { text, line }: Repair): string | Ambiguity {
  return judgeReading(lineOf(typed), text.split('\n')[line - 1] ?? '', setupsOf(text)[0] as Setup);
}

/** Returns the error without the suggestions that don't work as they are, or that its correction doesn't follow. */
export function withWorkingSuggestions(
  text: string,
  error: ScenarioError,
  correction: Correction | null,
): ScenarioError {
  if (!('meant' in error) || error.code === 'chinese-mark') return error;
  const withWord = (word: string): string => replaced(text, spanOf(text, error), word);
  const works = (word: string): boolean => {
    const repair = { text: withWord(word), line: error.line };
    if (errorsOf(repair.text).some(({ line }) => line === error.line)) return false;
    const reading = readRepair({ text, line: error.line }, repair);
    return typeof reading === 'string' && reading.trim() === lineOf(repair);
  };
  const working = error.meant.filter(works);
  return { ...error, meant: working.some((word) => withWord(word) === correction?.text) ? working : [] };
}

function headerCorrection(text: string, error: ScenarioError, found: string | null): Correction | null {
  const label = 'raft 1';
  if (/^raft\W?1$/i.test(found ?? ''))
    return { text: replaced(text, spanOf(text, error), label), line: error.line, label };
  return /^\s*raft\s+\d/im.test(text) ? null : { text: `${label}\n${text}`, line: 1, label };
}

/** For a lone `check`, offers the beginning of the line, with the time that it needs after `by hand`. */
function begunCheck(text: string, error: ScenarioError): Correction | null {
  if (error.code !== 'unexpected') return null;
  const { from } = spanOf(text, error);
  const [typed = ''] = /^\w+ *(?=\n|$)/.exec(text.slice(from)) ?? [];
  const word = typed.trim().toLowerCase();
  const needsTime = error.wanted === 'user-command-time';
  if (typed === '' || !(needsTime ? [word, ...synonymsOf(word)] : error.meant).includes('expect')) return null;
  // An earlier statement of the line has to be corrected first.
  if (errorsOf(text).some(({ line, column }) => line === error.line && column < error.column)) return null;
  const insert = needsTime ? `${timeForLine(text, from, true)} expect ` : 'expect ';
  return { text: replaced(text, { from, to: from + typed.length }, insert), line: error.line, label: `${insert}…` };
}
