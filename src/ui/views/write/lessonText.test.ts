import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LESSONS } from '../../../content/lessons/lessons.ts';
import { lessonSnippets, lessonTemplate } from '../../../content/lessons/template.ts';
import { reportTrial } from '../../../engine/trials/trial.ts';
import { decodeLink, encodeLink, scenarioOfLink } from '../../../links/link.ts';
import { studentLink } from '../../../links/studentLink.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { parse } from '../../../scenario/parse.ts';
import { loadFullTranslation } from '../../../translations/loadFullTranslation.ts';
import { withTranslation } from '../../../translations/translate.ts';
import { appendLessonPart, lessonStopsIn, previewTargetAt } from './lessonText.ts';
import { type LessonProblem, lessonRunProblems } from './problems.ts';

function read(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

function problemsOf(text: string): LessonProblem[] {
  const scenario = read(text);
  return lessonRunProblems(text, scenario.script, reportTrial(scenario));
}

const LESSON_TEMPLATE = lessonTemplate();

const lineOf = (text: string, words: string) => text.split('\n').findIndex((line) => line.includes(words)) + 1;

describe('a lesson that is being written', () => {
  it.each(['en', 'zh-Hans'] as const)('runs as the template, and with every part added, in %s', async (language) => {
    const translation = await loadFullTranslation(language);
    let text = withTranslation(translation, lessonTemplate);
    const parts = withTranslation(translation, lessonSnippets);
    for (const part of [...Object.values(parts), parts.goal]) {
      expect(problemsOf(text)).toEqual([]);
      const added = appendLessonPart(text, part);
      expect(added.text.split('\n')[added.line - 1]).toBe(part.split('\n')[0]);
      text = added.text;
    }
    expect(lessonStopsIn(read(text).script)).toHaveLength(8);
    expect(problemsOf(text)).toEqual([]);
  });

  it('runs after each step of the tutorial', () => {
    const parts = [...readFileSync('docs/teach/write-a-lesson.md', 'utf8').matchAll(/^```text\n(.*?)^```/gms)];
    const texts = parts.map((_, i) => parts.slice(0, i + 1).reduce((text, [, part]) => text + part, ''));
    expect(texts.map((text) => lessonStopsIn(read(text).script).length)).toEqual([1, 2, 4]);
    expect(texts.flatMap(problemsOf)).toEqual([]);
  });

  it.each([
    ['title', 1, 'text'],
    ['stop This server', 1, 'text'],
    ['choice No', 2, 'text'],
    ['because Four', 2, 'answer'],
    ['crash $old', 2, 'answer'],
    ['about $old', 3, 'text'],
    ['hint', 3, 'hints'],
    ['wait 200', 4, 'text'],
  ])('shows for the line with "%s" stop %i', (words, stop, shows) => {
    const line = lineOf(LESSON_TEMPLATE, words);
    expect(previewTargetAt(LESSON_TEMPLATE, read(LESSON_TEMPLATE).script, line)).toMatchObject({ stop, shows });
  });

  it('picks the choice whose reason is at the cursor', () => {
    const { script } = read(LESSON_TEMPLATE);
    const choiceAt = (words: string) => previewTargetAt(LESSON_TEMPLATE, script, lineOf(LESSON_TEMPLATE, words)).choice;
    expect(['because Four', 'because The next'].map(choiceAt)).toEqual([0, 1]);
  });

  it('shows each stop of our own lessons for its first line', () => {
    for (const { text } of LESSONS) {
      const { script } = read(text);
      const stops = lessonStopsIn(script);
      expect(stops.map(({ line }) => previewTargetAt(text, script, line).stop)).toEqual(stops.map((_, i) => i + 1));
    }
  });

  it.each([
    ['await value x=1', 'await value x=2', 'await value x=2', 'wait for something else'],
    ['if no leader', 'if leader', 'reveal', 'Exactly one'],
    ['solve restart $old', 'solve heal', 'goal Restart', '“solve”'],
    ['wait 200', 'end', 'stop It follows', '“end” above'],
  ])('is told where it fails if "%s" becomes "%s"', (right, wrong, where, advice) => {
    const text = LESSON_TEMPLATE.replace(right, wrong);
    expect(problemsOf(text)[0]).toMatchObject({ line: lineOf(text, where), advice: expect.stringContaining(advice) });
  });

  it('is told of a Chinese text that is too long, although it has no spaces', () => {
    const withReason = (reason: string) => LESSON_TEMPLATE.replace('Four servers still have it.', reason);
    expect(problemsOf(withReason(`n1 ${'节点，'.repeat(49)}`))).toEqual([]);
    expect(problemsOf(withReason(`n1 ${'节点，'.repeat(50)}`))).toMatchObject([
      { line: lineOf(LESSON_TEMPLATE, 'because Four'), message: expect.stringContaining('has 51 words') },
    ]);
  });

  it('knows where a block with full-width braces ends', () => {
    const text = LESSON_TEMPLATE.replaceAll('{', '｛').replaceAll('}', '｝');
    const { script } = read(text);
    expect(previewTargetAt(text, script, lineOf(text, 'choice No'))).toMatchObject({ stop: 2, shows: 'text' });
    expect(previewTargetAt(text, script, lineOf(text, 'hint'))).toMatchObject({ stop: 3, shows: 'hints' });
  });

  it('goes to students at its first stop, without what its writer did', () => {
    const decoded = decodeLink(encodeLink(studentLink(read(`${LESSON_TEMPLATE}\nby hand\n@900 crash n1\n`))));
    expect(decoded).toMatchObject({ link: { stop: 1, cursor: null, view: { tab: null } } });
    const opened = decoded.ok && scenarioOfLink(decoded.link);
    expect(opened).toMatchObject({ scenario: { script: read(LESSON_TEMPLATE).script, userCommands: [] } });
  });
});
