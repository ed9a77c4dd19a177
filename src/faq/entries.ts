// Lists everything in the playground that the search can find, in the current language.

import { builtInScenario } from '../content/builtInScenario.ts';
import { EXERCISES } from '../content/exercises/exercises.ts';
import { FAILURE_PAGES } from '../content/labs/failures.ts';
import { LABS } from '../content/labs/labs.ts';
import { LESSONS, QUIZ_CHAPTERS, quizId, quizTitle } from '../content/lessons/lessons.ts';
import { PUZZLES_CHAPTER } from '../content/lessons/puzzles.ts';
import { MEASUREMENTS } from '../content/presets/measurements.ts';
import { CHAPTER_HEADINGS, type NamedScenario } from '../content/presets/preset.ts';
import { PRESETS } from '../content/presets/presets.ts';
import type { RelatedItem, ToolId } from '../content/questions/question.ts';
import { QUESTIONS } from '../content/questions/questions.ts';
import type { ScriptAction } from '../model/scenario/scenario.ts';
import { BUG_IDS } from '../model/scenario/setup.ts';
import { allActions } from '../model/scenario/walkScript.ts';
import { scenarioText } from '../translations/scenarioText.ts';
import { perLanguage, t } from '../translations/translate.ts';
import { BUG_TEXTS } from '../wording/bugs/bugTexts.ts';
import { TEST_FAILURE_TEXTS } from '../wording/problems/testFailure.ts';
import { OWN_RULE_TITLES } from '../wording/rules/ruleTitles.ts';
import type { Entry } from './entry.ts';
import { GUIDES } from './guides.ts';
import { labEntry } from './labEntry.ts';
import { TOOLS } from './tools.ts';

const questionEntries = (): Entry[] =>
  QUESTIONS.map(({ id, question, answer }) => ({
    kind: 'question',
    id,
    title: t(question),
    answer: t(answer),
    target: { question: id },
  }));

/** The first lesson stands for all of Raft, and the first puzzle for all puzzles. */
function scenarioWordings(id: string): string {
  if (id === LESSONS[0]?.id) return `${id} | ${t`a summary of Raft | an overview of Raft`}`;
  return id === PUZZLES_CHAPTER.lessons[0]?.id ? `${id} | ${t`puzzles`} | ${t(PUZZLES_CHAPTER.title)}` : id;
}

const scenarioEntry = (kind: 'lesson' | 'preset', { id, title, summary }: NamedScenario): Entry => ({
  kind,
  id,
  title: scenarioText(title),
  answer: t(summary),
  wordings: scenarioWordings(id),
  target: { scenario: id },
});

const quizEntries = (): Entry[] =>
  QUIZ_CHAPTERS.map((chapter) => ({
    kind: 'quiz',
    id: quizId(chapter),
    title: scenarioText(quizTitle(chapter)),
    answer: t`Each try has other numbers. Get all answers right to earn the tick.`,
    wordings: t`quiz | test yourself | test myself | chapter test`,
    target: { quiz: quizId(chapter) },
  }));

const parsedActions = new Map<NamedScenario, readonly ScriptAction[]>();

/** Parses each scenario only once for all languages. */
function actionsOf(scenario: NamedScenario): readonly ScriptAction[] {
  const actions = parsedActions.get(scenario) ?? allActions(builtInScenario(scenario.text).script);
  parsedActions.set(scenario, actions);
  return actions;
}

/** A lesson's questions and goals count as stops, but they answer nothing, so they aren't entries. */
function stopEntries(lesson: NamedScenario): Entry[] {
  const stops = actionsOf(lesson).filter((one) => one.do === 'stop' || one.do === 'question' || one.do === 'goal');
  return stops.flatMap((action, i): Entry[] => {
    if (action.do !== 'stop') return [];
    const target = { scenario: lesson.id, at: action.text, stop: i + 1 };
    const [title, answer] = [scenarioText(lesson.title), scenarioText(action.text)];
    return [{ kind: 'stop', id: `${lesson.id}/${target.stop}`, title, answer, target }];
  });
}

const captionEntries = (preset: NamedScenario): Entry[] =>
  actionsOf(preset)
    .filter((action) => action.do === 'note')
    .map(({ text }, i) => ({
      kind: 'caption',
      id: `${preset.id}/${i + 1}`,
      title: scenarioText(preset.title),
      answer: scenarioText(text),
      target: { scenario: preset.id, at: text },
    }));

const bugEntries = (): Entry[] =>
  BUG_IDS.map((bug) => {
    const { title, what, right, seen } = BUG_TEXTS[bug];
    const foundIn = seen.map(({ where }) => t(where)).join(' ');
    const details = `${t(right)} ${foundIn}`;
    return { kind: 'bug', id: bug, title: t(title), answer: t(what), wordings: bug, details, foundIn, target: { bug } };
  });

const exerciseEntries = (): Entry[] =>
  EXERCISES.map(({ rule, text }) => ({
    kind: 'exercise',
    id: rule,
    title: t(OWN_RULE_TITLES[rule]),
    answer: t(text),
    wordings: rule,
    target: { exercise: rule },
  }));

const failureEntries = (): Entry[] =>
  (Object.keys(FAILURE_PAGES) as (keyof typeof FAILURE_PAGES)[]).map((failure) => {
    const [title, ...others] = FAILURE_PAGES[failure].messages;
    const meaning = TEST_FAILURE_TEXTS[failure];
    const answer = meaning ? t(meaning) : t`The test never finished.`;
    return { kind: 'failure', id: failure, title, answer, wordings: others.join(' | '), target: { failure } };
  });

const toolEntries = (): Entry[] =>
  (Object.keys(TOOLS) as ToolId[]).map((tool) => {
    const { title, about, wordings } = TOOLS[tool];
    return { kind: 'tool', id: tool, title: t(title), answer: t(about), wordings: t(wordings), target: { tool } };
  });

const guideEntries = (): Entry[] =>
  GUIDES.map(({ id, title, about, wordings, tool }) => ({
    kind: 'guide',
    id,
    title: t(title),
    answer: t(about),
    wordings: t(wordings),
    ...(tool && { target: { tool } }),
  }));

const measurementEntries = (): Entry[] =>
  MEASUREMENTS.map(({ id, title, summary }) => ({
    kind: 'measurement',
    id,
    title: t(title),
    answer: t(summary),
    wordings: id,
    target: { measurement: id },
  }));

/** The order is the same in every language. */
export const allEntries: () => readonly Entry[] = perLanguage(() => [
  ...questionEntries(),
  ...toolEntries(),
  ...guideEntries(),
  ...LESSONS.map((lesson) => scenarioEntry('lesson', lesson)),
  ...quizEntries(),
  ...PRESETS.map((preset) => ({ ...scenarioEntry('preset', preset), details: t(CHAPTER_HEADINGS[preset.chapter]) })),
  ...measurementEntries(),
  ...bugEntries(),
  ...exerciseEntries(),
  ...failureEntries(),
  ...LABS.map(labEntry),
  ...LESSONS.flatMap(stopEntries),
  ...PRESETS.flatMap(captionEntries),
]);

/** Returns the title and the sentence of an item that an answer leads to. */
export const entryOfRelatedItem = (item: RelatedItem): Entry | undefined =>
  allEntries().find(({ target }) => JSON.stringify(target) === JSON.stringify(item));
