// What commands and the lines of a scenario do.
import type { Command } from './command.ts';
import type { NodeId } from './ids.ts';
import type { FailedRule } from './ownRule.ts';
import type { CommandRefusal } from './refusal.ts';
import type { ScriptProblem } from './scriptProblem.ts';

export type ScriptHappening =
  | {
      readonly type: 'CommandPerformed';
      readonly command: Command /** What the selectors meant. */;
      readonly nodes: readonly NodeId[] /** A scenario line, or 0 by hand, or -1 by the nemesis, or -2 by the test that was recorded. */;
      readonly line: number;
    }
  | {
      readonly type: 'CommandIgnored';
      readonly command: Command;
      readonly refusal: CommandRefusal;
      readonly line: number;
    }
  /** A rule that the user has written couldn't decide, so the server has given it up. */
  | ({ readonly type: 'RuleFailed' } & FailedRule)
  | { readonly type: 'NoteShown'; readonly text: string; readonly line: number }
  /** A lesson's text, question or goal. */
  | {
      readonly type: 'StopReached';
      readonly stop: 'stop' | 'question' | 'goal';
      readonly text: string;
      readonly line: number;
    }
  /** The run has shown the answer to a question: `text` is the right choice. */
  | { readonly type: 'AnswerShown'; readonly text: string; readonly line: number }
  /** `text` is the goal's. */
  | { readonly type: 'GoalReached'; readonly text: string; readonly line: number }
  | { readonly type: 'AwaitEnded' | 'ExpectationHeld'; readonly line: number; readonly text: string }
  | { readonly type: 'ExpectationFailed'; readonly line: number; readonly problem: ScriptProblem }
  /** It would have failed, but the user has changed the run that it's about. */
  | { readonly type: 'ExpectationOutdated'; readonly line: number; readonly problem: ScriptProblem }
  /** `isEarly`: it has waited in vain at this line, because the user has changed the run. */
  | { readonly type: 'ScenarioEnded'; readonly line: number; readonly isEarly?: true };
