import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import type { Question } from '../../content/questions/question.ts';
import { QUESTIONS } from '../../content/questions/questions.ts';
import { findClip } from '../../engine/trials/findClip.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { type Answer, answerOf } from '../../faq/answer.ts';
import { clipResult } from '../../model/scenario/clip.ts';
import { print } from '../../scenario/print.ts';
import { withoutCaptions } from '../../scenario/withoutStops.ts';
import { endOf, positionOf, scheduleOf, segmentAt, stopPositions, timeAt } from './schedule.ts';

async function expectPlays(row: Question): Promise<void> {
  const { id, clip }: Answer = JSON.parse(JSON.stringify(answerOf(row)));
  if (clip === null) throw new Error(`${id} has lost its clip.`);
  const data = await loadJobBook(clip.scenario.setup);
  const found = findClip(clip.scenario, clip, data);
  const schedule = scheduleOf(found);
  const shownAt = (position: number): number => timeAt(segmentAt(schedule, position), position);
  expect(endOf(schedule), id).toBeLessThan(10_000);
  expect([0, ...stopPositions(schedule)].map(shownAt), id).toEqual([found.from, ...found.stops].map(({ at }) => at));

  // Each picture is the run's own world at the time shown.
  const positions = Array.from({ length: 50 }, (_, i) => (endOf(schedule) * i) / 50);
  const wrong = positions.filter((position) => {
    const { world } = segmentAt(schedule, position);
    const nextAt = found.worlds[found.worlds.indexOf(world) + 1]?.now ?? Infinity;
    return shownAt(position) < world.now || shownAt(position) > nextAt + 1e-6;
  });
  expect(wrong, id).toEqual([]);
  const ticks = positions.map((position) => Math.floor(shownAt(position)));
  expect(ticks, id).toEqual(ticks.toSorted((a, b) => a - b));
  expect(
    ticks.map((tick) => Math.floor(shownAt(positionOf(schedule, { tick })))),
    id,
  ).toEqual(ticks);

  const { step, world } = clipResult(found);
  const inPlay = runTrial(builtInScenario(print(withoutCaptions(clip.scenario))), { until: { step }, data }).world;
  expect([inPlay.director.caption, inPlay.director.stop], id).toEqual([null, null]);
  expect(inPlay.nodes, id).toEqual(world.nodes);
  const hasBug = found.worlds.some(({ nodes }) => nodes.some((node) => 'bugs' in node && node.bugs.length > 0));
  if (hasBug) expect(clip.bugs, id).not.toEqual([]);
}

const ROWS = QUESTIONS.filter(({ clip }) => clip);

it('plays an answer from its cause to its result in ten seconds, and Play shows the same run', async () => {
  for (const row of ROWS.slice(0, 5)) await expectPlays(row);
});

it('does so for every answer', LONG, async () => {
  for (const row of ROWS.slice(5)) await expectPlays(row);
});
