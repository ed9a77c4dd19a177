// A line of the search: what it shows, and what it does.
import type { Entry, EntryKind } from '../../../faq/entry.ts';
import { entryKey } from '../../../faq/entry.ts';
import type { Language } from '../../../translations/languages.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { openTarget } from '../../app/openTarget.ts';

export interface Result {
  /** The id is the same in every language. */
  readonly id: string;
  readonly label: string;
  /** What kind of thing it is, such as "Lesson". A question needs no such word. */
  readonly kind: string;
  /** The heading that it's listed under. */
  readonly group?: string;
  /** What the search has found. Commands and actions have none. */
  readonly entry?: Entry;
  /** The keyboard shortcut, in the notation of the action tables. */
  readonly key?: string | undefined;
  /** The reason why it can't run now. */
  readonly unavailable?: string | null;
  /** The language of the label, if that isn't the page's. */
  readonly language?: Language;
  /** The search stays open after `run`. */
  readonly keepsOpen?: true;
  readonly run: () => void;
}

const KIND_NAMES: Readonly<Record<Exclude<EntryKind, 'question' | 'action'>, Untranslated>> = {
  lesson: later`Lesson`,
  quiz: later`Test yourself`,
  stop: later`Lesson`,
  preset: later`Scenario`,
  caption: later`Scenario`,
  measurement: later`Chart`,
  bug: later`Bug`,
  exercise: later`Exercise`,
  lab: later`Lab test`,
  failure: later`A failed test`,
  tool: later`Tool`,
  guide: later`How to`,
  setting: later`Setting`,
};

const kindName = ({ kind }: Entry): string => (kind === 'question' || kind === 'action' ? '' : t(KIND_NAMES[kind]));

export const resultOfEntry = (entry: Entry): Result => ({
  id: entryKey(entry),
  label: entry.title,
  kind: kindName(entry),
  entry,
  ...(entry.kind === 'guide' && !entry.target && { keepsOpen: true }),
  run: () => entry.target && void openTarget(entry.target),
});
