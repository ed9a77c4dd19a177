// What is said of a sharded store holds: the shards that work do answer, and those that don't are told of.
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { NEVER, type ShardId } from '../../model/base/ids.ts';
import { last } from '../../model/base/list.ts';
import { CONTROLLER_GROUP, NO_OWNER } from '../../model/kv/shard.ts';
import { shardConfigsOf } from '../../model/kv/worldShardConfigs.ts';
import type { Command } from '../../model/scenario/command.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import { clerksOf, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { worldCaption } from '../captions/caption.ts';
import {
  clerksRequestingConfig,
  cutBetween,
  groupOutageReason,
  shardsNotHandedOver,
  usableShards,
} from '../shards/shardSummary.ts';

/** Whether a link is cut between any two leaders of the groups and the shard controller. */
function hasCutLeaderLink(world: World): boolean {
  const groups = [...new Set([CONTROLLER_GROUP, ...groupIds(world.processes)])];
  return groups.some((one, i) => groups.slice(i + 1).some((other) => cutBetween(world, one, other)));
}

const ofShards = PRESETS.filter(({ text }) => /^nodes .*shards /m.test(text));

it.each(ofShards)('shards that are said to work do answer, in $id', LONG, ({ id, text }) => {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const run = simulatedSource(parsed.scenario);
  let checked = 0;

  /** Whether a client's read of a key in this shard is answered, if nothing more is done to the servers. */
  function answers(world: World, clerk: string, shard: ShardId): boolean {
    const calm: World = { ...world, nemesis: null, director: { ...world.director, frames: [], wakeAt: NEVER } };
    const call = { type: 'get', key: `k${shard}`, value: '', expected: null } as const;
    const read: Command = { type: 'call', clerk: { kind: 'id', id: clerk }, call, via: null };
    let next = run.perform(calm, read, world.now, 0).world;
    const isOpen = () => last(next.operations)?.returnedAt === null;
    while (isOpen() && run.nextAt(next) < world.now + 10_000) next = run.step(next).world;
    return !isOpen();
  }

  let world = run.start;
  for (let n = 0; n < 4000 && run.nextAt(world) !== NEVER && !world.director.ended; n++) {
    const draw = seededRandomInt(id, n);
    if (draw('when', 60) === 0) world = run.perform(world, randomCommand(world, draw), world.now, 0).world;
    world = run.step(world).world;
    const usable = usableShards(world);
    const { title, detail } = worldCaption(world, world.now);
    // Only a bug does that.
    expect(/^bug/m.test(text) || !detail.includes('will never arrive'), `${world.now} ms: ${detail}`).toBe(true);
    if (/^Configuration \d+ is active/.test(title)) {
      const owned =
        shardConfigsOf(world)
          .at(-1)
          ?.shards.flatMap((gid, shard) => (gid === NO_OWNER ? [] : [shard])) ?? [];
      expect(
        owned.filter((shard) => !usable.has(shard)),
        `${world.now} ms: ${title} ${detail}`,
      ).toEqual([]);
    }
    // Nothing hides an outage.
    const isOut = (gid: number) => groupOutageReason(world, gid) !== null && shardsNotHandedOver(world, gid).length > 0;
    if (groupIds(world.processes).some(isOut))
      expect(title, `${world.now} ms: ${detail}`).toMatch(/^(?:Group \d+|The shard controller) has |^Broken guarantee/);
    // A client has to ask the controller first who owns what.
    const idle = clerksOf(world).find(({ pending, health }) => pending === null && health === 'up');
    if (!idle || draw('look', 40) !== 0 || groupOutageReason(world, CONTROLLER_GROUP) !== null) continue;
    // The next configuration may take shards from their groups, and not all may arrive.
    if (clerksRequestingConfig(world).length > 0 || hasCutLeaderLink(world)) continue;
    const silent = [...usable].filter((shard) => !answers(world, idle.id, shard));
    expect(silent, `${world.now} ms: ${title} ${detail}`).toEqual([]);
    checked += usable.size;
  }
  expect(checked).toBeGreaterThan(5);
});
