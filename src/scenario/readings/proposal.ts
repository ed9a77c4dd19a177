// A statement that a correction proposes, and what can be said about its meaning.
import type { CodedUnion, NoValues } from '../../model/base/coded.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { AimedCommand } from '../undoCommands.ts';
import type { TypedStatement } from './typedStatements.ts';

export interface Proposal {
  readonly statement: TypedStatement;
  /** The statements of the typed line that the correction changes. */
  readonly typed: readonly TypedStatement[];
  /** All statements before this one. */
  readonly above: readonly TypedStatement[];
  readonly setup: Setup;
}

/** Why a line gets no correction. All strings are in the scenario language. */
export type Ambiguity = CodedUnion<{
  /** The command is for one certain server, which the words don't name. */
  'which-server': { command: AimedCommand };
  /** `any` would draw again, although the server of an earlier line may be meant. */
  'second-draw': { noun: string };
  /** The leader may have changed by the time of the line. `check` compares it with `$old`. */
  'old-leader': { check: string };
  /** The server to add is a member from the start. `addSpare` is null if no spare is possible, as in a sharded store. */
  'initial-member': { server: string; changeRole: string; addSpare: { line: string; setupLine: string } | null };
  /** Two selectors have only a space between them. */
  'side-by-side': { first: string; second: string };
  /** The partition wouldn't have two sides with all servers. `cut` is there if it names just two processes. */
  'no-side': { partition: string; cut: string | null };
  'alone-or-together': { alone: string; together: string };
  /** `rest` would include the several servers that the other end names. */
  'inner-links': NoValues;
  'no-unit': { amount: string };
  'server-or-key': { server: string };
}>;

/** Null accepts a proposal. A string is the statement that is evidently meant instead. */
export type Judgement = Ambiguity | string | null;

const countMatches = (statements: readonly TypedStatement[], pattern: RegExp): number =>
  statements.flatMap(({ rest }) => rest.match(pattern) ?? []).length;

/** Whether the correction changes only the statement's first word. */
export const changesOnlyKeyword = ({ typed, statement }: Proposal): boolean =>
  typed.some(({ rest }) => rest === statement.rest);

/** Whether the correction adds a random choice. */
export const addsDraw = ({ typed, statement }: Proposal): boolean =>
  countMatches([statement], /\bany\b/g) > countMatches(typed, /\b(any|random)\b/g);
