// The lesson that a new visitor sees first. The build replaces this module with parsed data (scripts/build/firstScenario.ts).

import { LESSONS } from '../../content/lessons/lessons.ts';
import { revisionOf } from '../../links/link.ts';
import type { Tick } from '../../model/base/ids.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { parse } from '../../scenario/parse.ts';

function read(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`The first lesson can’t be read: ${JSON.stringify(parsed.errors)}`);
  return parsed.scenario;
}

const [lesson] = LESSONS;
if (!lesson) throw new Error('There are no lessons.');

const scenario = read(lesson.text);

const start = scenario.script.find(({ when }) => when?.kind === 'at')?.when;
if (start?.kind !== 'at') throw new Error('The first lesson needs a line with `@` right before its first stop.');

/** The first lesson: its id, its text's revision, its scenario, and the time of its first stop, where the page opens it. */
export const FIRST_LESSON: {
  readonly id: string;
  readonly revision: string;
  readonly scenario: Scenario;
  readonly tick: Tick;
} = {
  id: lesson.id,
  revision: revisionOf(lesson.text),
  scenario,
  tick: start.tick,
};
