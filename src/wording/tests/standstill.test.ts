// At every standstill, the page says what it’s waiting for, whatever the user has done.
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { type RunSource, simulatedSource } from '../../engine/timeline/source.ts';
import { NEVER, type NodeId } from '../../model/base/ids.ts';
import { last } from '../../model/base/list.ts';
import { clerksOf, type World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { worldCaption } from '../captions/caption.ts';

/** Longer than any election takes, in virtual ms. */
const MAX_WAIT_MS = 20_000;

const REASON =
  /^No majority|can only reach|can answer it|can’t reach|can’t win .* (?:can answer it|can’t get|refused|voted for|got no answer)|None of them can exchange messages with a majority|ha(?:s|ve)n’t found|no answer yet\. |^Broken guarantee/;

/** The world in which a client still waits for its answer, if nothing more is done; null: it gets one. */
function waitingIn(run: RunSource, start: World, clerk: NodeId): World | null {
  const calm: World = { ...start, nemesis: null, director: { ...start.director, frames: [], wakeAt: NEVER } };
  const put = { type: 'put', key: 'x', value: '9', expected: null } as const;
  const call = { type: 'call', clerk: { kind: 'id', id: clerk }, call: put, via: null } as const;
  let { world } = run.perform(calm, call, calm.now, 0);
  while (last(world.operations)?.returnedAt === null) {
    if (run.nextAt(world) > start.now + MAX_WAIT_MS) return world;
    world = run.step(world).world;
  }
  return null;
}

it('a cluster that gets nowhere says why', LONG, () => {
  const silent = new Set<string>();
  let checked = 0;
  for (const { id, text } of PRESETS.filter((preset) => !/^(shards|job|bug)| {2}(shards|job)\b/m.test(preset.text))) {
    const run = simulatedSource(read(text));
    for (let round = 0; round < 2; round++) {
      let world = run.start;
      for (let n = 0; n < 1500 && run.nextAt(world) !== NEVER; n++) {
        const draw = seededRandomInt(`${id} ${round}`, n);
        if (draw('when', 60) === 0) world = run.perform(world, randomCommand(world, draw), world.now, 0).world;
        world = run.step(world).world;
        const clerk = clerksOf(world).find(({ health, pending }) => health === 'up' && pending === null);
        if (!clerk || draw('look', 150) !== 0) continue;
        const still = waitingIn(run, world, clerk.id);
        if (!still) continue;
        const { title, detail } = worldCaption(still, still.now);
        if (!REASON.test(`${title} ${detail}`)) silent.add(`${id} ${round}.${n}: ${title} ${detail}`);
        checked++;
      }
    }
  }
  expect([...silent]).toEqual([]);
  expect(checked).toBeGreaterThan(50);
});
