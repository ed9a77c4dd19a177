// What the pictures say about one shard: the state of each copy, a server that has it, and its alarm.
import type { GroupId, NodeId, ShardId } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Violation } from '../../model/ghost.ts';
import { representativeOf, serversInGroup } from '../../model/raft/group.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { RECORDED_SHARD_PHASE_TEXTS } from './recordedShards.ts';
import type { StoredShard } from './shardSummary.ts';

/** Returns the word for a copy's state. A recording has its program's own word. A served shard needs none. */
export function copyStateText(
  { ghost: { services } }: Pick<World, 'ghost'>,
  gid: GroupId,
  { shard, phase }: StoredShard,
): string {
  const own = services?.furthest[gid]?.statuses[shard];
  if (own !== undefined || phase === 'serving') return own ?? '';
  if (services) return t(RECORDED_SHARD_PHASE_TEXTS[phase === 'arriving' ? phase : 'leaving'].short);
  return phase === 'arriving' ? t`arriving [as state of a shard]` : t`frozen [as state of a shard]`;
}

/** Returns a server that has exactly this copy in memory, if possible the one that stands for the group. */
export function serverWithCopy(world: World, gid: GroupId, { shard, kv }: StoredShard): NodeId | null {
  const found = [representativeOf(world, gid) ?? [], serversInGroup(world, gid)]
    .flat()
    .find(
      ({ health, machine }) =>
        health !== 'down' && machine.kind === 'shardKv' && isEqual(machine.shards[shard]?.kv, kv),
    );
  return found?.id ?? null;
}

/** The invariants about a single shard. Their violations have the key `group/shard`, such as `101/3`. */
const SHARD_INVARIANTS: readonly string[] = ['I34', 'I35'];

/** Returns the first violation for each shard that was lost or served by two groups at once. */
export function shardViolations({ ghost }: Pick<World, 'ghost'>): ReadonlyMap<ShardId, Violation> {
  const alarms = new Map<ShardId, Violation>();
  for (const violation of ghost.violations) {
    const shard = Number(violation.key.split('/')[1]);
    if (SHARD_INVARIANTS.includes(violation.invariant) && !alarms.has(shard)) alarms.set(shard, violation);
  }
  return alarms;
}

/** Formats sorted numbers as ranges: `0–4, 7`. */
export function formatRanges(numbers: readonly number[]): string {
  const runs: [number, number][] = [];
  for (const n of numbers) {
    const run = runs.at(-1);
    if (run && run[1] === n - 1) run[1] = n;
    else runs.push([n, n]);
  }
  return runs.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`)).join(', ');
}
