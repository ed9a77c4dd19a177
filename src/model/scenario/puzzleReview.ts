// What the winning moves of a puzzle have done, and what they do on correct Raft.

import type { LogIndex, NodeId, StepIndex, Term } from '../base/ids.ts';
import type { Event } from '../event.ts';
import type { Command } from './command.ts';
import type { Harm } from './harm.ts';
import type { Scenario } from './scenario.ts';

export interface ReplayedMove {
  /** The move's events in the reader's run. */
  readonly own: readonly Event[];
  /** Its events on correct Raft. Null if the move is impossible there. */
  readonly correct: readonly Event[] | null;
  /** The step of the correct run after this move. */
  readonly step: StepIndex;
}

/** Why the leader `node` answered a read without the confirmed write at `index`, which was committed in `commitTerm`. */
export interface StaleReadCause {
  readonly kind: 'replaced' | 'commit-unknown';
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly commitTerm: Term;
}

export interface CorrectReplay {
  /** The step at which the correct run reaches the puzzle. */
  readonly start: StepIndex;
  readonly moves: readonly ReplayedMove[];
  /** The index of the move whose decision prevents the win. */
  readonly decisive: number;
  /** The index of the first move on correct Raft. It's 0 unless the bug has also changed a move before the one that did the harm. */
  readonly correctFrom: number;
  readonly staleRead: StaleReadCause | null;
  /** The correct run, without the impossible moves. */
  readonly scenario: Scenario;
}

export interface PuzzleReview {
  /** The moves, as `solve` lines would have them. */
  readonly solution: readonly Command[];
  readonly harms: readonly Harm[];
  /** Null if the moves also win on correct Raft. */
  readonly replay: CorrectReplay | null;
}
