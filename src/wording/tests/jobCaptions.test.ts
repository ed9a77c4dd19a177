// What is said of a MapReduce job holds, whatever the user does: if it gets nowhere, the page says why.
import { expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import type { Lab } from '../../content/labs/lab.ts';
import { labScenario } from '../../content/labs/labScenario.ts';
import { LABS } from '../../content/labs/labs.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { CHECKED_STEPPER, type RunSource, simulatedSource } from '../../engine/timeline/source.ts';
import { NEVER } from '../../model/base/ids.ts';
import { jobTable } from '../../model/jobs/jobTable.ts';
import type { World } from '../../model/world.ts';
import { jobDataFor } from '../../ui/session/jobData.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { worldCaption } from '../captions/caption.ts';

const ROUNDS = 8;
/** Longer than a coordinator waits for a worker, in virtual ms. */
const MAX_WAIT_MS = 25_000;

const REASON =
  /is paused|are paused|crashed|No worker|can’t reach|no answer|No majority|No leader|Election: |can’t win|still thinks it’s the leader/;

/** Where a job stands still if nothing more is done to it; null: it goes on. */
function standstill(run: RunSource, start: World): World | null {
  let world: World = { ...start, nemesis: null, director: { ...start.director, frames: [], wakeAt: NEVER } };
  const tasksLeft = () => {
    const table = jobTable(world);
    return table ? table.mapsLeft + table.reducesLeft : 0;
  };
  const before = tasksLeft();
  while (run.nextAt(world) < start.now + MAX_WAIT_MS) {
    world = run.step(world).world;
    if (world.tally.doneAt !== null || tasksLeft() < before) return null;
  }
  return world;
}

for (const [cases, suite] of bySuite(
  PRESETS.filter(({ text }) => /^job /m.test(text) && !/^bug /m.test(text)),
  ({ id }) => id === 'late-worker',
))
  it.each(cases)('a standstill is explained, in $id', suite, async ({ id, text }) => {
    const scenario = read(text);
    const run = simulatedSource(scenario, CHECKED_STEPPER, await jobDataFor(scenario));
    // Without Raft, a job has few steps in which a fault can happen.
    const rounds = scenario.setup.servers > 0 ? ROUNDS : 5 * ROUNDS;
    let checked = 0;
    for (let round = 0; round < rounds; round++) {
      let world = run.start;
      for (let n = 0; n < 1000 && run.nextAt(world) !== NEVER && world.tally.doneAt === null; n++) {
        const draw = seededRandomInt(`${id} ${round}`, n);
        if (draw('when', 60) === 0) world = run.perform(world, randomCommand(world, draw), world.now, 0).world;
        world = run.step(world).world;
        if (draw('look', 100) !== 0) continue;
        const still = standstill(run, world);
        if (!still) continue;
        const { title, detail } = worldCaption(still, still.now);
        expect.soft(`${title} ${detail}`).toMatch(REASON);
        checked++;
      }
    }
    expect(checked).toBeGreaterThan(5);
  });

it('a task that was lost on its way isn’t blamed on a restart', async () => {
  const scenario = labScenario(LABS.find(({ name }) => name === 'LossyPush') as Lab, 1);
  const run = simulatedSource(scenario, CHECKED_STEPPER, await jobDataFor(scenario));
  const seenTexts = new Set<string>();
  for (let world = run.start; world.tally.doneAt === null; world = run.step(world).world)
    seenTexts.add(worldCaption(world, world.now).title.replace(/\d+/g, 'N'));
  expect([...seenTexts].filter((title) => /restart|crash/.test(title))).toEqual([]);
  expect(seenTexts).toContain('wN doesn’t have map N. The coordinator doesn’t know yet.');
});
