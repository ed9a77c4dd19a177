// What a scenario that comes with the page is. The lists of them are presets.ts and lessons/lessons.ts.
import { later, type Untranslated } from '../../translations/translate.ts';

/** A scenario with a name. Its `id` stands in links, so it is never changed or used for another scenario. */
export interface NamedScenario {
  readonly id: string;
  /** The tab in which most of it is seen, if it is not the one that is open. */
  readonly tab?: 'shards';
  /** The title line of its text. `scenarioText` shows it. */
  readonly title: string;
  /** One sentence for the menu. */
  readonly summary: Untranslated;
  /** In the form that the printer writes, so that a link can refer to it by id. */
  readonly text: string;
}

/** The headings of the menu, by a preset's `chapter`. */
export const CHAPTER_HEADINGS = {
  Elections: later`Elections`,
  'The log': later`The log`,
  Faults: later`Faults`,
  Disks: later`Disks`,
  'Adding and removing servers': later`Adding and removing servers`,
  Clients: later`Clients`,
  Reads: later`Reads`,
  'A sharded store': later`A sharded store`,
  MapReduce: later`MapReduce`,
  'Common bugs': later`Common bugs`,
} as const;

/** A scenario of the menu. */
export interface Preset extends NamedScenario {
  /** The heading under which it stands. */
  readonly chapter: keyof typeof CHAPTER_HEADINGS;
}
