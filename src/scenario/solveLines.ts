// Finds the `choice` and `solve` lines of a lesson's text, and rewrites the latter. A goal is given by its first line.
import type { Command } from '../model/scenario/command.ts';
import { parseWithParts } from './parse.ts';
import { printCommand } from './printCommand.ts';
import type { TextPart } from './reader.ts';
import { applyEdits, replacePart } from './sourceText.ts';

const lineOf = (source: string, { start }: TextPart): number => source.slice(0, start).split('\n').length;

function partsOfGoal(source: string, line: number): { goal: TextPart; steps: TextPart[] } | null {
  const read = parseWithParts(source);
  const parts = read.ok ? read.parts : [];
  const goal = parts.find((part) => part.word === 'goal' && lineOf(source, part) === line);
  if (!goal) return null;
  return { goal, steps: parts.filter(({ word, start }) => word === 'solve' && start > goal.start && start < goal.end) };
}

/** Returns the line of each step of the solution. */
export function solveLines(source: string, goalLine: number): number[] {
  return partsOfGoal(source, goalLine)?.steps.map((step) => lineOf(source, step)) ?? [];
}

/** Returns the line of each choice of all questions. */
export function choiceLines(source: string): number[] {
  const read = parseWithParts(source);
  return read.ok ? read.parts.filter(({ word }) => word === 'choice').map((part) => lineOf(source, part)) : [];
}

/** Deletes the goal's solution, and writes these moves at the end of its block. */
export function withSolution(source: string, goalLine: number, moves: readonly Command[]): string {
  const parts = partsOfGoal(source, goalLine);
  if (!parts) return source;
  const brace = parts.goal.end - 1;
  const deletions = parts.steps.map((step) => replacePart(source, step, ''));
  const above = applyEdits(source.slice(0, brace), deletions).trimEnd();
  return [above, ...moves.map((move) => `  solve ${printCommand(move)}`), source.slice(brace)].join('\n');
}
