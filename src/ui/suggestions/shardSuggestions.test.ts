import { expect, it } from 'vitest';
import { PRESETS } from '../../content/presets/presets.ts';
import { newestConfig } from '../../model/group.ts';
import type { GroupId } from '../../model/ids.ts';
import { groupIds } from '../../model/processes.ts';
import type { World } from '../../model/world.ts';
import { holdingsOf, movesIn, usableShards, whyIdle } from '../../wording/shardSummary.ts';
import { brokenPromises } from './promises.fixture.ts';
import { shardSuggestions } from './shardSuggestions.ts';

const idleGroups = (world: World) => groupIds(world.processes).filter((gid) => whyIdle(world, gid) !== null);
const hasNewLeader = (is: World, was: World) => idleGroups(is).length < idleGroups(was).length;
const servedBy = (world: World, gid: GroupId) =>
  holdingsOf(world, gid).filter(({ phase }) => phase === 'serving').length;
const groups = (world: World) => Object.keys(newestConfig(world).groups).map(Number);

const PROMISES = {
  'Each group elects its own.': hasNewLeader,
  'The shard controller and each group elect their own.': hasNewLeader,
  'Each gets a share of the shards.': (is: World) =>
    groups(is).length > 0 && groups(is).every((gid) => servedBy(is, gid) > 0),
  'Watch its shards move to it.': (is: World, was: World) =>
    groups(is).some((gid) => !groups(was).includes(gid) && servedBy(is, gid) > 0),
  'Its shards move to the other groups.': (is: World, was: World) =>
    groups(was).some((gid) => !groups(is).includes(gid) && servedBy(is, gid) === 0),
  'The next leader moves the shards on.': (is: World) => movesIn(is).length === 0 && idleGroups(is).length === 0,
  'The change goes on where it stopped.': (is: World) => movesIn(is).length === 0,
};

const DENIALS = {
  'Only its own shards are unavailable.': (is: World, was: World) => {
    const [now, before] = [usableShards(is), usableShards(was)];
    const owners = newestConfig(is).shards;
    const isLost = (gid: GroupId, shard: number) => before.has(shard) && !now.has(shard) && whyIdle(is, gid) === null;
    return is.now > was.now + 5000 && owners.some(isLost);
  },
};

it.each(PRESETS.filter(({ chapter }) => chapter === 'A sharded store').map(({ id, text }) => [id, text] as const))(
  'in %s, what is suggested does what it promises',
  (_, text) => {
    const moments = { every: 300, steps: 6000, denials: DENIALS };
    expect(brokenPromises(text, shardSuggestions, PROMISES, moments)).toEqual([]);
    expect(brokenPromises(text, shardSuggestions, PROMISES, { ...moments, clicks: 260 })).toEqual([]);
  },
);
