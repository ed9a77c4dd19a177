// The events of commands and script statements.

import type { NodeId } from '../base/ids.ts';
import type { PartitionCaveat } from '../network/linkFacts.ts';
import type { CommandRefusal } from '../problems/commandRefusal.ts';
import type { ScriptProblem } from '../problems/scriptProblem.ts';
import type { ServerRuleFailure } from '../raft/userRule.ts';
import type { Command } from './command.ts';

export type ScriptEventBody =
  | {
      readonly type: 'CommandPerformed';
      readonly command: Command /** The processes that the selectors matched. */;
      readonly nodes: readonly NodeId[];
      readonly caveat?: PartitionCaveat;
      /** The scenario's line number, or `USER_LINE`, `NEMESIS_LINE` or `TEST_COMMAND_LINE`. */
      readonly line: number;
    }
  | {
      readonly type: 'CommandIgnored';
      readonly command: Command;
      readonly refusal: CommandRefusal;
      readonly line: number;
    }
  /** A user's rule has failed, so the server stops using it. */
  | ({ readonly type: 'RuleFailed' } & ServerRuleFailure)
  | { readonly type: 'NoteShown'; readonly text: string; readonly line: number }
  /** The lesson has reached a text, question or goal. */
  | {
      readonly type: 'StopReached';
      readonly stop: 'stop' | 'question' | 'goal';
      readonly text: string;
      readonly line: number;
    }
  /** The answer to a question is revealed. `text` is the right choice. */
  | { readonly type: 'AnswerShown'; readonly text: string; readonly line: number }
  /** The user has reached the goal with this `text`. */
  | { readonly type: 'GoalReached'; readonly text: string; readonly line: number }
  | { readonly type: 'AwaitEnded' | 'ExpectationHeld'; readonly line: number; readonly text: string }
  | { readonly type: 'ExpectationFailed'; readonly line: number; readonly problem: ScriptProblem }
  /** An expectation is false, but it isn't a failure, because the user has changed the run. */
  | { readonly type: 'ExpectationOutdated'; readonly line: number; readonly problem: ScriptProblem }
  /** `isEarly`: the script stopped at this line, because the user changed the run and the awaited condition never held. */
  | { readonly type: 'ScenarioEnded'; readonly line: number; readonly isEarly?: true };

/** The `line` of a command that no scenario line gave: the user, the nemesis or a recorded test did. */
export const USER_LINE = 0;
export const NEMESIS_LINE = -1;
export const TEST_COMMAND_LINE = -2;
