// The titles, captions and questions of the scenarios that come with the page.
import { LABS } from '../../src/content/labs/labs.ts';
import { LESSONS } from '../../src/content/lessons/lessons.ts';
import { PRESETS } from '../../src/content/presets/presets.ts';
import { parse } from '../../src/language/parse.ts';
import type { Action } from '../../src/model/scenario.ts';
import { actionsOf } from '../../src/model/scriptParts.ts';
import { SCENARIOS, type Text } from './texts.ts';

function saidBy(action: Action): readonly string[] {
  if (action.do === 'question') return [action.text, ...action.choices.flatMap(({ text, because }) => [text, because])];
  if (action.do === 'goal') return [action.text, ...action.hints];
  return action.do === 'stop' || action.do === 'note' ? [action.text] : [];
}

/** All that a scenario says to its reader. */
export function sayingsOf(text: string): string[] {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`A scenario of the page can’t be read:\n${text}`);
  const { title, script } = parsed.scenario;
  return [title, ...actionsOf(script).flatMap(saidBy)].filter((said) => /\p{L}{2}/u.test(said));
}

export function scenarioTexts(): Text[] {
  const scenarios = [
    ...LESSONS.map(({ id, text }) => ({ source: `lesson ${id}`, text })),
    ...PRESETS.map(({ id, text }) => ({ source: `preset ${id}`, text })),
    ...LABS.map(({ id, text }) => ({ source: `lab ${id}`, text })),
  ];
  return scenarios.flatMap(({ source, text }) =>
    sayingsOf(text).map((said) => ({ part: SCENARIOS, source, words: [said], values: [] })),
  );
}
