// The request that runs a scenario and reports what each of its lines did.

import type { NodeId, StepIndex, Tick } from '../model/base/ids.ts';
import type { Violation } from '../model/ghost.ts';
import type { JobData } from '../model/jobs/mapreduce.ts';
import type { Miss } from '../model/measure/measurement.ts';
import type { Message } from '../model/network/message.ts';
import type { CommandRefusal } from '../model/problems/commandRefusal.ts';
import type { ScriptProblem } from '../model/problems/scriptProblem.ts';
import type { Command } from '../model/scenario/command.ts';
import type { LineAdvice, ServerLag } from '../model/scenario/lineAdvice.ts';
import type { Remark } from '../model/scenario/lineRemark.ts';
import type { ArrivalAdvice, MessageHit } from '../model/scenario/messageHit.ts';
import type { PlacedNote } from '../model/scenario/moment.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import type { VacuousCheck } from '../model/scenario/vacuousCheck.ts';

/** Each request works for about `budgetMs`. Send `moreLines` to the same worker until the run is over, or just stop asking. */
export type LinesRequest =
  | { readonly type: 'lines'; readonly scenario: Scenario; readonly data?: JobData; readonly budgetMs: number }
  | { readonly type: 'moreLines'; readonly budgetMs: number };

export type LineOutcome =
  /** A line that checks nothing. `nodes`: whom a command acted on, or a `let` stored. `value`: the number that a `let` stored. */
  | { readonly kind: 'done'; readonly nodes?: readonly NodeId[]; readonly value?: number }
  /** An `if` or `choose` that ran no block. */
  | { readonly kind: 'skipped' }
  /** A `note` of the script that the page doesn't show, because a command by hand came before it. */
  | { readonly kind: 'silenced' }
  /** A command that did nothing. This doesn't fail the run. `refusal` is null for a `next` that met no message, and for a repair.
   * `needed` are the commands that would have repaired something. `isByHand` marks a refused command below `by hand`. */
  | {
      readonly kind: 'ignored';
      readonly refusal: CommandRefusal | null;
      readonly needed?: readonly Command[];
      readonly isByHand?: true;
    }
  /** `nodes`: who led when a check of `leader` passed. */
  | { readonly kind: 'passed'; readonly nodes?: readonly NodeId[] }
  /** `spoiled`: a check of the script failed after a command by hand. Both kinds fail the run. `problem` has the actual value. */
  | { readonly kind: 'failed' | 'spoiled'; readonly problem: ScriptProblem; readonly lag?: ServerLag };

/** One execution of a statement, or of a line after `by hand`. An `always` has a further visit at the moment when it fails. */
export interface LineVisit {
  readonly line: number;
  /**
   * The moment when the line has finished. `at` is later than the step's own time if nothing happens in between: at the end of a
   * `wait`, or at an annotation. Several visits can have the same moment.
   */
  readonly step: StepIndex;
  readonly at: Tick;
  readonly outcome: LineOutcome;
  /** Absent unless the visit's statement ran several times. `nth` counts from 1. */
  readonly round?: { readonly nth: number; readonly all: number };
}

export interface LineResult {
  readonly line: number;
  /** About the line's first failure. */
  readonly advice?: LineAdvice;
  /** How often a statement on this line ran, also beyond `MAX_VISITS`. */
  readonly count: number;
  /** The first visit that failed, or else the first that was ignored, passed or done. Null if the line wasn't reached. */
  readonly visit: LineVisit | null;
  /** Absent unless the statement of `visit` ran several times. */
  readonly rounds?: Rounds;
  readonly late?: LateMessages;
  readonly hits?: LineHits;
  readonly miss?: Miss;
  readonly vacuous?: VacuousCheck;
  readonly remark?: Remark;
  readonly arrivalAdvice?: ArrivalAdvice;
  readonly breach?: LineBreach;
  /** The line has one of the trial's `commandsWithoutEffect`. */
  readonly hadNoEffect?: true;
}

/** The messages that a line's `next` commands met. */
export interface LineHits {
  /** The number of different messages. */
  readonly total: number;
  /** How many commands the line gave, and how many of them met no message. */
  readonly tries: number;
  readonly inVain: number;
  readonly first: MessageHit;
}

/** The first guarantee that broke during a line. `isAfter`: the line had finished, and no other one had begun. */
export interface LineBreach {
  readonly invariant: Violation['invariant'];
  readonly at: Tick;
  readonly isAfter: boolean;
}

export interface Rounds {
  readonly all: number;
  /** The rounds with the same kind of outcome as the line's visit. */
  readonly alike: number;
  /** Those rounds differ in their processes or their value. */
  readonly isVaried: boolean;
}

/** The messages that were sent during a fault, and arrived because this line ended it in time. Heartbeats don't count. */
export interface LateMessages {
  readonly total: number;
  readonly first: { readonly type: Message['type']; readonly from: NodeId; readonly to: NodeId; readonly at: Tick };
}

export const MAX_VISITS = 10_000;

export interface LineResults {
  /** The captions that the run has shown, at most `MAX_VISITS`. */
  readonly captions: readonly PlacedNote[];
  /** One result for each line on which a statement or a line by hand begins, in the order of the text. */
  readonly lines: readonly LineResult[];
  /** The first `MAX_VISITS` visits, in the order in which they finished. `visitCount` counts all. */
  readonly visits: readonly LineVisit[];
  readonly visitCount: number;
}

/** How far a run has come. `line` is where the script waits, if it does. */
export interface LinesProgress {
  readonly type: 'linesProgress';
  readonly step: StepIndex;
  readonly at: Tick;
  readonly line: number | null;
}
