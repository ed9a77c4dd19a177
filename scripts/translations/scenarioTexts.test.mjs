import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { QUIZ_CHAPTERS } from '../../src/content/lessons/lessons.ts';
import { chapterQuiz } from '../../src/content/lessons/quiz.ts';
import { LINKED_TEXTS } from '../../src/links/linkedTexts.ts';
import { indexCatalogues } from '../../src/translations/catalogue.ts';
import { choiceKey, choiceText, scenarioText } from '../../src/translations/scenarioText.ts';
import { withTranslation } from '../../src/translations/translate.ts';
import { LONG } from '../suites.ts';
import { readSource } from '../tidy/source.ts';
import { readCatalogues } from './files.ts';
import { readerTextsOf, scenarioTexts } from './scenarioTexts.ts';
import { englishOf, markedTexts } from './texts.ts';

const translated = (texts, format) =>
  withTranslation({ language: 'zh-Hans', texts: new Map(), scenarios: indexCatalogues([{ texts }]) }, format);

describe('the texts of our scenarios', () => {
  it('include all that the tests of the chapters say, whatever the seed', LONG, () => {
    const paths = ['quizParts', 'electionQuizzes', 'mainQuizzes', 'advancedQuizzes'].map(
      (name) => `src/content/lessons/${name}.ts`,
    );
    const marked = markedTexts(paths.map((path) => readSource(path, readFileSync(path, 'utf8'))));
    const titles = scenarioTexts().filter(({ source }) => source === 'tests of the chapters');
    const texts = Object.fromEntries([...marked, ...titles].map((text) => [englishOf(text), 'known']));
    const quizzes = QUIZ_CHAPTERS.flatMap(({ id }) => Array.from({ length: 40 }, (_, seed) => chapterQuiz(id, seed)));
    // A choice such as `abb` is a value of x.
    const readerTexts = [...new Set(quizzes.flatMap(readerTextsOf))].filter((text) => !/^[a-z]+$/.test(text));
    expect(translated(texts, () => readerTexts.filter((text) => scenarioText(text) !== 'known'))).toEqual([]);
  });

  it('include those of the first lesson of 1.0.0, which keep their Chinese', () => {
    const released = readerTextsOf(LINKED_TEXTS['crash-the-leader'].find(({ revision }) => revision === 'lVhZ').text);
    const chinese = Object.assign({}, ...Object.values(readCatalogues('zh-Hans').scenarios));
    expect(released.filter((text) => !chinese[text])).toEqual([]);
    expect(scenarioTexts().map(englishOf)).toEqual(expect.arrayContaining(released));
  });

  it('have a choice in the words that fit its question, if there are any', () => {
    const texts = {
      'Can it win?': '能当选吗？',
      'Is it so?': '是这样吗？',
      Yes: '是',
      [choiceKey('Yes', 'Can it win?')]: '能',
    };
    const answers = () => ['Can it win?', 'Is it so?', 'Is it mine?'].map((question) => choiceText('Yes', question));
    expect(translated(texts, answers)).toEqual(['能', '是', 'Yes']);
    expect(answers()).toEqual(['Yes', 'Yes', 'Yes']);
  });
});
