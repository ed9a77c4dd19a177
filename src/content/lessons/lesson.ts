// What the paths of Learn are made of. The paths themselves are in lessons.ts.

import type { Untranslated } from '../../translations/translate.ts';
import type { NamedScenario } from '../presets/preset.ts';

/** A scenario with stops, questions and goals. `summary` says what the reader will know or have done afterwards. */
export type Lesson = NamedScenario;

/** Lessons that belong together. Each leads to the next one, and the last one to the chapter's test. */
export interface Chapter {
  /** It stands in the reader's progress, so it never changes. */
  readonly id: string;
  readonly title: Untranslated;
  readonly lessons: readonly Lesson[];
}

/** Chapters that lead to each other, and then to an ending. */
export interface Path {
  readonly title: Untranslated;
  /** One sentence for a reader who chooses a path. */
  readonly summary: Untranslated;
  /** What the reader knows at its end. */
  readonly ending: Untranslated;
  readonly chapters: readonly Chapter[];
}
