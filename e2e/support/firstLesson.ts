// Finds the first lesson's stops by what they do, so that tests don't depend on their numbers or sentences.
import { expect, type Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { TEN_MINUTES_LESSON } from '../../src/content/lessons/firstLesson.ts';
import { revisionOf } from '../../src/links/link.ts';
import { ENGINE_VERSION } from '../../src/model/base/version.ts';
import { stopsOf } from '../../src/model/scenario/director.ts';

const { id, text } = TEN_MINUTES_LESSON;

export const FIRST_STOPS = stopsOf(builtInScenario(text).script);

/** The link names today's revision, so that its stop isn't taken for that of an older text. */
export const firstLessonAt = (stop: number): string =>
  `#v=1&e=${ENGINE_VERSION}&p=${id}&r=${revisionOf(text)}&stop=${stop}`;

/** Returns the number of the first goal whose solution begins with these words. */
export const goalWith = (solution: string): number =>
  text.split(/^(?=(?:stop|question|goal) )/m).findIndex((lines) => lines.includes(`solve ${solution}`));

export const expectStop = (page: Page, stop: number): Promise<void> =>
  expect(page.locator('.lesson-dots button').nth(stop - 1)).toHaveAttribute('aria-current');
