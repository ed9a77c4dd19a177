// The titles, captions and questions of the scenarios that come with the page.

import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { demoScenarioFor } from '../../src/content/exercises/demos.ts';
import { ownRaftDemo } from '../../src/content/exercises/ownRules.ts';
import { LABS } from '../../src/content/labs/labs.ts';
import { LESSONS, QUIZ_CHAPTERS, quizTitle } from '../../src/content/lessons/lessons.ts';
import { PRESETS } from '../../src/content/presets/presets.ts';
import { LINKED_TEXTS } from '../../src/links/linkedTexts.ts';
import { USER_RULE_IDS } from '../../src/model/raft/userRule.ts';
import { BUG_IDS } from '../../src/model/scenario/setup.ts';
import { choicesIn, hasWords, textsOfScenario } from '../../src/scenario/readerTexts.ts';
import { choiceKey } from '../../src/translations/scenarioText.ts';
import { bugDemoScenario } from '../../src/ui/session/bugDemoScenario.ts';
import { type MarkedText, SCENARIOS } from './texts.ts';

/** Returns all texts that a scenario shows to its reader. */
export const readerTextsOf = (text: string): string[] => textsOfScenario(builtInScenario(text));

type SourceTexts = readonly [source: string, texts: readonly string[]];

/** Returns the texts of these scenarios. A choice that several of today's questions have is translated for each question. */
function textsWithChoices(scenarios: readonly (readonly [source: string, text: string])[]): SourceTexts[] {
  const all = LESSONS.flatMap(({ text }) => choicesIn(builtInScenario(text)));
  const isShared = (choice: string) => hasWords(choice) && all.filter((one) => one.choice === choice).length > 1;
  return scenarios.map(([source, text]) => {
    const scenario = builtInScenario(text);
    const shared = choicesIn(scenario).filter(({ choice }) => isShared(choice));
    return [
      source,
      [...textsOfScenario(scenario), ...shared.map(({ choice, question }) => choiceKey(choice, question))],
    ];
  });
}

/** Old links and homework open a text as it was released, so it keeps its translation after it's reworded. */
function releasedTexts(): SourceTexts[] {
  return textsWithChoices(
    Object.entries(LINKED_TEXTS).flatMap(([id, texts]) =>
      texts.filter(({ isEarly }) => !isEarly).map(({ text }) => [`earlier versions of ${id}`, text] as const),
    ),
  );
}

/** Of the chapters' tests, only the titles are here. Their other texts are marked with `varying`. */
export function scenarioTexts(): MarkedText[] {
  const texts = [
    ...textsWithChoices(LESSONS.map(({ id, text }) => [`lesson ${id}`, text])),
    ['tests of the chapters', QUIZ_CHAPTERS.map(quizTitle)] as const,
    ...PRESETS.map(({ id, text }) => [`preset ${id}`, readerTextsOf(text)] as const),
    ...LABS.map(({ id, text }) => [`lab ${id}`, readerTextsOf(text)] as const),
    ...BUG_IDS.map((id) => [`bug ${id}`, textsOfScenario(bugDemoScenario(id))] as const),
    // Grades keep the title that the students have seen.
    ['former titles', ['Crash the leader']] as const,
    ['exercises', [...USER_RULE_IDS.map(demoScenarioFor), ownRaftDemo({})].flatMap(textsOfScenario)] as const,
    ...releasedTexts(),
  ];
  return texts.flatMap(([source, all]) => all.map((text) => ({ part: SCENARIOS, source, words: [text], values: [] })));
}
