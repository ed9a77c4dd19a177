// A statement that a correction proposes, and what can be said about its meaning.

import type { CodedUnion } from '../../model/base/coded.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { SyntaxProblem } from '../errors.ts';
import type { Aim, FirstSpare } from '../undoCommands.ts';
import type { TypedStatement } from './typedStatements.ts';

export interface Proposal {
  readonly statement: TypedStatement;
  /** The statements of the typed line that the correction changes. */
  readonly typed: readonly TypedStatement[];
  readonly setup: Setup;
}

/** Why a line gets no correction. All strings are in the scenario language. */
export type Ambiguity = CodedUnion<{
  /** The command is for one certain server, which the words don't name. `drawn` is the line for a random one. */
  'which-server': Aim & { drawn: string };
  /** The server to add isn't a spare, so it may be a member. `role` is the one that it should get. */
  'not-a-spare': { server: string; role: string; spare: FirstSpare | null };
  /** Two selectors have only a space between them. */
  'side-by-side': { first: string; second: string };
  /** The words may mean a partition, or only the links between two ends. `cut` is null if there are no such ends. */
  'partition-or-cut': { partition: string; cut: string | null };
  'alone-or-together': { alone: string; together: string };
  /** A repair of some servers may be for their cuts, or for their disconnection. */
  'which-repair': { mend: string; connect: string };
  /** The line that is evidently meant has this problem. */
  refused: { problem: SyntaxProblem };
  'no-unit': { seconds: string; ms: string };
  'server-or-key': { server: string };
}>;

/** Null accepts a proposal. A string is the statement that is evidently meant instead. */
export type Judgement = Ambiguity | string | null;

const countMatches = (statements: readonly TypedStatement[], pattern: RegExp): number =>
  statements.flatMap(({ rest }) => rest.match(pattern) ?? []).length;

/** Whether the correction adds a random choice. */
export const addsDraw = ({ typed, statement }: Proposal): boolean =>
  countMatches([statement], /\bany\b/g) > countMatches(typed, /\b(any|random)\b/g);
