// The grader exempts the built-in lessons and tests from the table of changed lines. These are the ones with such a line.
import { expect, it } from 'vitest';
import { bySuite } from '../../scripts/suites.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { buildQuiz } from '../content/lessons/quiz.ts';
import { QUIZ_EDITIONS } from '../content/lessons/quizParts.ts';
import { stateFingerprint } from '../engine/base/stateFingerprint.ts';
import { replayToStop } from '../engine/trials/replayToStop.ts';
import { reportTrial, runTrial } from '../engine/trials/trial.ts';
import { LINKED_TEXTS } from '../links/linkedTexts.ts';
import { linkChecksum } from '../links/packing.ts';
import { lessonTasks } from '../model/scenario/director.ts';

/** Sums up a lesson's run with its own solutions, and the outcome of each task. */
function describeRun(text: string) {
  const lesson = builtInScenario(text);
  const solved = { ...lesson, userCommands: reportTrial(lesson, undefined, () => true).userCommands };
  const outcomes = lessonTasks(lesson.script).map(({ stop }) => replayToStop(solved, stop, undefined, () => true));
  return [stateFingerprint(runTrial(lesson, { until: null }).world), outcomes];
}

/** A lesson has its first `count` texts, and a chapter's test has that many seeds of each edition. */
const listTexts = (id: string, count: number) =>
  id.startsWith('quiz-')
    ? QUIZ_EDITIONS.flatMap((edition) =>
        Array.from({ length: count }, (_, i) => buildQuiz(id.slice(5), i + 1, edition).text),
      )
    : LINKED_TEXTS[id]!.slice(0, count).map(({ text }) => text);

/** Releases 2.0.0 (engine 10) and 2.1.0 (engine 11) both give these checksums. */
const RELEASED_RUNS: readonly (readonly [id: string, count: number, checksum: string])[] = [
  ['crash-the-leader', 6, 'bbgt'],
  ['choose-a-leader', 4, 'xXtH'],
  ['split-votes', 3, 'aaVo'],
  ['after-a-crash', 5, 'GSaT'],
  ['lose-a-change', 4, 'sBjE'],
  ['read-index', 4, 'V_iR'],
  ['add-a-server', 4, 'RbaS'],
  ['replace-servers', 6, 'js0B'],
  ['shards', 6, '8ZDc'],
  ['moving-a-shard', 9, '71Cf'],
  ['quiz-elections', 3, 'YUUy'],
  ['quiz-commits', 3, 'Fq8E'],
  ['quiz-clients', 3, 'LFJz'],
  ['quiz-reads', 3, 'NkMJ'],
  ['quiz-members', 3, 'xWnN'],
  ['quiz-clusters', 25, 'X8Q2'],
];

for (const [runs, suite] of bySuite(RELEASED_RUNS, ([id]) => id === 'after-a-crash'))
  it.each(runs)('%s has the runs and the right answers of earlier engines', suite, (id, count, checksum) => {
    expect(linkChecksum(JSON.stringify(listTexts(id, count).map(describeRun)))).toBe(checksum);
  });
