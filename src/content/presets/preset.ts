// The types of built-in scenarios. presets.ts and lessons/lessons.ts list them.
import { later, type Untranslated } from '../../translations/translate.ts';

/** A scenario with a name. Links contain its `id`, so an id must never change or be reused. */
export interface NamedScenario {
  readonly id: string;
  /** The scenario's title line, in English. `scenarioText` translates it. */
  readonly title: string;
  /** One sentence for the menu. */
  readonly summary: Untranslated;
  /** The scenario text exactly as the printer writes it, so that a link can refer to it by id. */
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

/** A built-in scenario that the menu offers. */
export interface Preset extends NamedScenario {
  /** The menu heading under which the preset is listed. */
  readonly chapter: keyof typeof CHAPTER_HEADINGS;
}

/** A preset as it's written. presets.ts adds its chapter, and reads its title from the text. */
export type PresetSource = Omit<NamedScenario, 'title'>;
