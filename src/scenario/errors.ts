// The parser's errors, as codes with values. Their messages are in src/wording/scenario/errors.ts.

import type { GroupId, NodeId } from '../model/base/ids.ts';
import type { Impossibility } from '../model/drawing/answers.ts';
import type { Drawing } from '../model/drawing/drawing.ts';
import type { DrawingSyntaxProblem } from './drawing/span.ts';
import type {
  ExpectedNumber,
  ExpectedSyntax,
  FreeTextKind,
  LessonTextKind,
  NumberContext,
  StatementBlockKind,
} from './expected.ts';
import type { TokenError } from './tokens.ts';
import type { Aim } from './undoCommands.ts';

/** A parse error with its position. `line` and `column` start at 1, and `length` is in characters. */
export type ScenarioError = SyntaxProblem & {
  readonly line: number;
  readonly column: number;
  readonly length: number;
  /** The word there is the name of a variable, without its `$`. */
  readonly isVariable?: true;
};

/** A parse error without its position. `found` is the user's text, so it can have any length and any characters. */
export type SyntaxProblem = Readonly<
  UnexpectedToken | TextError | SetupError | ScriptError | NumberError | ProcessError | LessonError
>;

/** The parser expected a different token. */
export interface UnexpectedToken {
  code: 'unexpected';
  wanted: ExpectedSyntax;
  /** null: the parser found the end of the line. */
  found: string | null;
  /** The keywords that are valid here. `meant` has the ones to suggest. */
  words: readonly string[];
  meant: readonly string[];
  cause: LookalikeCharacter | null;
}

/** A character that looks like syntax but was read as text, such as a curly quote. `word` is the value that contains it. */
export type LookalikeCharacter =
  { readonly kind: 'fence' } | { readonly kind: 'quote' | 'mark'; readonly character: string; readonly word: string };

type TextError =
  | { code: 'no-header'; found: string | null }
  | { code: TokenError | 'newer-format' | 'unknown-format'; found: string }
  | { code: 'chinese-mark'; found: string; meant: string | null }
  | { code: 'no-space'; word: string }
  | { code: 'late-header' | 'open-code' }
  | { code: 'second-scenario'; firstLine: number }
  | { code: 'long-scenario' | 'many-lines' | 'long-code' | 'long-job-text'; most: number; count: number }
  | { code: 'long-text'; text: FreeTextKind; most: number; count: number };

type SetupError =
  | { code: 'no-servers' | 'order-without-commas' }
  | { code: 'bad-logs'; problem: DrawingSyntaxProblem }
  | { code: 'impossible-logs'; drawing: Drawing; impossible: Impossibility }
  | { code: 'logs-and-nodes'; logs: number; nodes: number }
  | { code: 'logs-with-option'; word: string }
  | { code: 'many-rows'; most: number }
  | { code: 'row-twice'; row: string }
  | { code: 'not-varied'; word: string }
  /** The text is right with the first part of its `vary` line, but not with the part `row`. */
  | { code: 'in-row'; row: string; problem: SyntaxProblem }
  | { code: 'many-servers'; most: number; count: number }
  | { code: 'set-twice' | 'set-twice-on-line' | 'word-of-job' | 'late-setup' | 'late-link-setup'; word: string };

type ScriptError =
  | { code: 'stray-brace' | 'open-block' | 'no-choices' | 'bare-condition' | 'no-shares' | 'fractional-chance' }
  | { code: 'no-statement'; found: string }
  | { code: 'random-breakpoint'; found: string }
  | { code: 'long-condition'; most: number }
  | { code: 'recover-with-shards' | 'recover-without-shards' }
  | { code: 'empty-block'; block: StatementBlockKind }
  | { code: 'deep-blocks'; most: number }
  | { code: 'many-rounds'; most: number; count: number }
  | { code: 'much-chance'; percent: number }
  | { code: 'bad-time' | 'time-with-point' | 'time-goes-back' | 'bad-name'; found: string }
  | { code: 'answered-server'; clients: number }
  | {
      code: 'always-of-history' | 'no-call' | 'no-client' | 'no-shards' | 'listed-twice' | 'bug-without-on';
      word: string;
    }
  | { code: 'unknown-name'; name: string; meant: readonly string[] };

type NumberError =
  | { code: 'bad-number'; use: NumberContext; wanted: ExpectedNumber; found: string }
  | { code: 'large-time' | 'large-number' | 'long-sum' | 'long-solve'; most: number }
  | { code: 'reversed-range' | 'range-without-dots'; from: number; to: number }
  | { code: 'zero-times' }
  | { code: 'sum-without-spaces'; found: string }
  | { code: 'word-in-sum' | 'servers-in-sum' | 'word-ordered' | 'servers-ordered'; field: string }
  | { code: 'bad-comparison'; found: string; words: readonly string[] };

type ProcessError =
  | { code: 'any-twice' }
  | { code: 'bad-draw'; most: number }
  /** `aim` is there if the word follows a command for which no random server is right. */
  | { code: 'singular'; word: string; plural: string; aim?: Aim }
  | { code: 'two-selectors'; first: string; second: string }
  | { code: 'role-first' | 'start-of-servers' }
  /** `cut` is null if all processes share a side. */
  | { code: 'two-sides'; id: NodeId; cut: string | null }
  /** A check has a selector that would have to draw. `instead` has names in its place. */
  | { code: 'random-check'; found: string; instead: string }
  | { code: 'unknown-process'; found: string; meant: readonly string[] }
  | { code: 'unknown-server'; found: string; servers: readonly NodeId[] }
  | MissingProcess
  | { code: 'no-groups'; group: GroupId }
  /** `groups` is the number of groups in the sharded store, without the shard controller. */
  | { code: 'unknown-group'; group: GroupId; groups: number };

/** The process id is well formed, but the setup has too few processes of that kind. */
export interface MissingProcess {
  code: 'missing-process';
  id: NodeId;
  kind: 'server' | 'client' | 'worker' | 'coordinator' | 'store';
  /** The first letter of the ids of this kind. The setup has the ids with the numbers 1 to `count`. */
  letter: string;
  count: number;
  /** The setup line that would create the process, or the maximum count. null: a run never has more than one. */
  remedy: { readonly setupLine: string } | { readonly most: number } | null;
}

type LessonError =
  | { code: 'lone-show' | 'timed-show' | 'stop-of-fault' }
  | { code: 'no-question' | 'no-reveal' | 'lone-about' | 'about-twice' | 'no-right-choice' | 'no-reach' | 'no-solve' }
  | {
      code:
        | 'no-allow'
        | 'no-remark-above'
        | 'no-hint-above'
        | 'puzzle-button'
        | 'puzzle-selector'
        | 'puzzle-step'
        | 'puzzle-not-allowed';
    }
  | { code: 'correct-twice' | 'correct-and-if' }
  | { code: 'open-question' | 'no-choice-above'; word: string }
  /** `found` is a selection, or the command `workload` or `nemesis`. */
  | { code: 'stop-of-server' | 'stop-of-command'; found: string }
  | { code: 'no-because' | 'no-if'; found: string }
  | { code: 'choice-count'; least: number; most: number; count: number }
  | { code: 'empty-text'; text: LessonTextKind }
  | { code: 'many-words'; most: number; count: number };
