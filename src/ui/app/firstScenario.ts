// The lesson that a newcomer sees first. In the built page its data is here, without a parser (scripts/build/firstScenario.ts).
import { LESSONS } from '../../content/lessons/lessons.ts';
import { parse } from '../../language/parse.ts';
import type { Scenario } from '../../model/scenario.ts';

function read(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`The first lesson can’t be read: ${JSON.stringify(parsed.errors)}`);
  return parsed.scenario;
}

const [lesson] = LESSONS;
if (!lesson) throw new Error('There are no lessons.');

/** The first lesson: its id, and its scenario. */
export const FIRST: { readonly id: string; readonly scenario: Scenario } = {
  id: lesson.id,
  scenario: read(lesson.text),
};
