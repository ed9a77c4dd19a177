// The types of the questions that people ask about Raft. questions.ts lists them.

import type { TestFailureKind } from '../../model/problems/testFailure.ts';
import type { UserRuleId } from '../../model/raft/userRule.ts';
import type { Cue, StopCue } from '../../model/scenario/clip.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import type { ShownPart } from '../../model/scenario/shownPart.ts';
import type { Untranslated } from '../../translations/translate.ts';

/** The run of a lesson or a preset, by its id, or the scenario that shows a bug. */
export type RunName = { readonly scenario: string } | { readonly bug: BugId };

export interface ClipStop extends StopCue {
  /** Says what to look at. Without `about`, the processes that it names are marked. */
  readonly line: Untranslated;
  /** As in a lesson's `show` line. The search has room for one view, and takes the first. */
  readonly show: readonly [ShownPart, ...ShownPart[]];
  /** What the line states, as conditions of the scenario language that hold at this stop. A test checks them. */
  readonly facts: readonly [string, ...string[]];
}

/** The part of a run that shows an answer. */
export interface Clip {
  /** `text` is a scenario of the row's own, without its first line, title and captions. */
  readonly run: RunName | { readonly text: string };
  /** The cause, where the picture opens. */
  readonly from: Cue;
  /** The last stop is the result. */
  readonly stops: readonly [ClipStop] | readonly [ClipStop, ClipStop] | readonly [ClipStop, ClipStop, ClipStop];
  /** The answer is about a cluster without faults, so its facts may hold in any such run. */
  readonly isHealthy?: true;
}

/** The parts of the playground that do a job for the reader. */
export type ToolId =
  | 'lessons'
  | 'play'
  | 'exercises'
  | 'drawn-logs'
  | 'lab-tests'
  | 'find-bugs'
  | 'write-scenario'
  | 'write-lesson'
  | 'homework'
  | 'grade'
  | 'present'
  | 'embed'
  | 'record'
  | 'any-language'
  | 'cluster-logs';

/** Something in the playground that an answer leads to. */
export type RelatedItem =
  | RunName
  | { readonly exercise: UserRuleId }
  | { readonly tool: ToolId }
  | { readonly measurement: string }
  | { readonly failure: Exclude<TestFailureKind, 'unknown'> };

/** A section of the Raft paper (extended version), of Ongaro's dissertation, or of the MapReduce paper. */
export type Section = `${'paper' | 'dissertation' | 'MapReduce'} §${number}${string}` | `paper Figure ${number}`;

export interface Question {
  /** Links contain it, so it must never change or be reused. */
  readonly id: string;
  readonly question: Untranslated;
  /** One or two sentences that are true without the question. So they never begin with "Yes" or "No". */
  readonly answer: Untranslated;
  /** Where the answer is written down. It's left out if the papers don't treat the subject. */
  readonly section?: Section;
  /** It's left out if no picture shows the answer, or if the answer is a tool. */
  readonly clip?: Clip;
  /** The id of the measurement that proves the answer, in place of a clip. */
  readonly chart?: string;
  /** Where to go on, best first. The answer shows two. */
  readonly related?: readonly RelatedItem[];
}

export interface Topic {
  readonly title: Untranslated;
  readonly questions: readonly Question[];
}
