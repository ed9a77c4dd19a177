// The type of everything that the search can find.
import type { RelatedItem } from '../content/questions/question.ts';

/** The page hands in settings and actions. entries.ts lists all other kinds. */
export type EntryKind =
  | 'question'
  | 'lesson'
  | 'quiz'
  | 'stop'
  | 'preset'
  | 'caption'
  | 'measurement'
  | 'bug'
  | 'exercise'
  | 'lab'
  | 'failure'
  | 'tool'
  | 'guide'
  | 'setting'
  | 'action';

/** What an entry opens. `at` is the English text of a stop or caption, and `stop` the stop's number, counted from 1. */
export type Target =
  | RelatedItem
  | { readonly question: string }
  | { readonly lab: string }
  | { readonly quiz: string }
  | { readonly scenario: string; readonly at: string; readonly stop?: number };

/** A possible result, with its texts in one language. */
export interface Entry {
  readonly kind: EntryKind;
  /** Unique within its kind. It's the id of the question, preset, bug and so on. */
  readonly id: string;
  /** A stop or caption has the title of its scenario. */
  readonly title: string;
  /** One or two sentences. */
  readonly answer: string;
  /** Other titles, separated by ` | `. They aren't shown. */
  readonly wordings?: string;
  /** More text to search, which counts least. It isn't shown. */
  readonly details?: string;
  /** The projects that had this bug. */
  readonly foundIn?: string;
  /** Settings, actions and guides to something outside the page have none. */
  readonly target?: Target;
}

export const entryKey = ({ kind, id }: Pick<Entry, 'kind' | 'id'>): string => `${kind} ${id}`;
