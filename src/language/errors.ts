// What can be wrong with a scenario's text: codes with their values. The sentences are in src/wording/scenario/errors.ts.
import type { GroupId, NodeId } from '../model/ids.ts';
import type { Flaw } from './tokens.ts';
import type { FreeText, LessonText, NumberUse, StatementBlock, Wanted, WantedNumber } from './wanted.ts';

/** What is wrong with a text, and where: 1-based line and column, and how many characters are meant. */
export type ScenarioError = Mistake & { readonly line: number; readonly column: number; readonly length: number };

/** `found` is always the writer's own text, of any length and with any characters. */
export type Mistake = Readonly<Unexpected | OfText | OfSetup | OfScript | OfNumbers | OfProcesses | OfLessons>;

/** Something else has to come here. */
export interface Unexpected {
  code: 'unexpected';
  wanted: Wanted;
  /** Null: the line ends. */
  found: string | null;
  /** The keywords that can stand here, and those of them that were probably meant. */
  words: readonly string[];
  meant: readonly string[];
  cause: Lookalike | null;
}

/** A character that looks like a part of the language, but wasn't read as one. `word`: the value that it became a part of. */
export type Lookalike =
  | { readonly kind: 'fence' }
  | { readonly kind: 'quote' | 'mark'; readonly character: string; readonly word: string };

type OfText =
  | { code: 'no-header'; found: string | null }
  | { code: Flaw | 'newer-format' | 'unknown-format'; found: string }
  | { code: 'chinese-mark'; found: string; meant: string | null }
  | { code: 'no-space'; word: string }
  | { code: 'late-header' | 'open-code' }
  | { code: 'second-scenario'; firstLine: number }
  | { code: 'long-scenario' | 'many-lines' | 'long-code' | 'long-job-text'; most: number; count: number }
  | { code: 'long-text'; text: FreeText; most: number; count: number };

type OfSetup =
  | { code: 'no-servers' | 'order-without-commas' }
  | { code: 'many-servers'; most: number; count: number }
  | { code: 'set-twice' | 'set-twice-on-line' | 'word-of-job' | 'late-setup' | 'late-link-setup'; word: string };

type OfScript =
  | { code: 'stray-brace' | 'open-block' | 'no-choices' | 'bare-condition' | 'no-shares' | 'fractional-chance' }
  | { code: 'recover-with-shards' | 'recover-without-shards' }
  | { code: 'empty-block'; block: StatementBlock }
  | { code: 'deep-blocks'; most: number }
  | { code: 'many-rounds'; most: number; count: number }
  | { code: 'much-chance'; percent: number }
  | { code: 'bad-time' | 'time-with-point' | 'time-goes-back' | 'bad-name'; found: string }
  | { code: 'always-of-history' | 'no-client' | 'no-shards' | 'listed-twice' | 'bug-without-on'; word: string }
  | { code: 'unknown-name'; name: string; meant: readonly string[] };

type OfNumbers =
  | { code: 'bad-number'; use: NumberUse; wanted: WantedNumber; found: string }
  | { code: 'large-time' | 'large-number' | 'long-sum' | 'long-solve'; most: number }
  | { code: 'reversed-range' | 'range-without-dots'; from: number; to: number }
  | { code: 'zero-times' }
  | { code: 'sum-without-spaces'; found: string }
  | { code: 'word-in-sum' | 'servers-in-sum' | 'word-ordered' | 'servers-ordered'; field: string }
  | { code: 'bad-comparison'; found: string; words: readonly string[] };

type OfProcesses =
  | { code: 'any-twice' }
  | { code: 'bad-draw'; most: number }
  | { code: 'singular'; word: string; plural: string }
  | { code: 'unknown-process'; found: string; meant: readonly string[] }
  | { code: 'unknown-server'; found: string; servers: readonly NodeId[] }
  | MissingProcess
  | { code: 'no-groups'; group: GroupId }
  /** `groups`: how many the store has, beside the shard controller. */
  | { code: 'unknown-group'; group: GroupId; groups: number };

/** The name is well formed, but the setup has too few processes of its kind. */
export interface MissingProcess {
  code: 'missing-process';
  id: NodeId;
  kind: 'server' | 'client' | 'worker' | 'coordinator' | 'store';
  /** There are `count` of them, named by this letter and a number from 1. */
  letter: string;
  count: number;
  /** The setup line that makes it, or the most that any line makes. Null: there is never more than one. */
  remedy: { readonly setupLine: string } | { readonly most: number } | null;
}

type OfLessons =
  | { code: 'no-question' | 'no-reveal' | 'lone-about' | 'about-twice' | 'no-right-choice' | 'no-reach' | 'no-solve' }
  | { code: 'correct-twice' | 'correct-and-if' }
  | { code: 'open-question' | 'no-choice-above'; word: string }
  | { code: 'stop-of-server' | 'no-because'; found: string }
  | { code: 'choice-count'; least: number; most: number; count: number }
  | { code: 'empty-text'; text: LessonText }
  | { code: 'many-words'; most: number; count: number };
