// What the page says at moments that take several of the user's faults to reach.
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { memberKindsOf } from '../../model/raft/group.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { jobDataFor } from '../../ui/session/jobData.ts';
import { pageOf, read } from '../../ui/session/page.fixture.ts';
import { overviewFacts } from '../../ui/views/inspector/overviewFacts.ts';
import { groupPanelContent } from '../../ui/views/stage/shards/groupPanelContent.ts';
import { worldCaption } from '../captions/caption.ts';

/** The world of a preset or a scenario's text at an instant (virtual ms), after these commands by hand. */
async function worldAt(preset: string, tick: number, ...byHand: string[]): Promise<World> {
  const scenario = read([findPresetOrLesson(preset)?.text ?? preset, 'by hand', ...byHand].join('\n'));
  const data = await jobDataFor(scenario);
  const { ask, state } = pageOf(scenario);
  ask({ type: 'load', scenario, cursor: { tick }, ...(data && { data }) });
  return state().world as World;
}

const EIGHT_SHARDS = `raft 1
nodes 3  shards 8  clerks 2
await leader; wait 100; call c2 join 100; await answered c2; await settled
workload c1 keys 8 gap 5..20 get 1 put 2
wait 300; call c2 join 101, 102; await answered c2; await settled`;
const TWO_JOINS = ['@634.1 crash group 100', '@634.2 call c2 join 101'];

it('names a shard that is stuck two groups away from its owner', async () => {
  const world = await worldAt(EIGHT_SHARDS, 1237, ...TWO_JOINS);
  expect(worldCaption(world, world.now).detail).toContain('Groups 101 and 102 still lack shards 3 to 7.');
});

it('says that a group is cut off, and that this cuts links between leaders', LONG, async () => {
  const later = ['@1237 restart down', '@1238 partition group 102 | rest'];
  const world = await worldAt(EIGHT_SHARDS, 5000, ...TWO_JOINS, ...later);
  expect([100, 101, 102].filter((gid) => groupPanelContent(world, gid).remarks.includes('cut off'))).toEqual([102]);
  expect(worldCaption(world, world.now).detail).toMatch(/^Links between the groups’ leaders are cut/);
});

it('keeps a member whose removal is only in the log of an old leader', async () => {
  const faults = ['@342.1 crash n4', '@342.2 disconnect n5', '@2172 restart n4', '@3786 crash n5', '@3786.1 remove n1'];
  const world = await worldAt('joint-consensus', 4980, ...faults);
  expect(memberKindsOf(world, MAIN_GROUP).get('n1')).toBe('voter');
  expect(worldCaption(world, world.now).detail).toContain('. n2 and n3 have no vote.');
});

it('lists a coordinator and a file store that aren’t running', async () => {
  const world = await worldAt('word-count', 200, '@100 crash m1', '@101 pause f1');
  const fact = overviewFacts(world).find(({ label }) => label === 'not running');
  expect(fact?.parts[0]?.text).toBe('m1 (down), f1 (paused)');
});
