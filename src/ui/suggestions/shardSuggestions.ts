// What to try with a sharded store: give the groups shards, then break something while clients work. While a client is changing
// the configuration, no second change is suggested.

import { DEFAULT_LOAD } from '../../language/bounds.ts';
import type { ControlCall } from '../../model/command.ts';
import { actingLeaders, announcedConfig, groupMembers, newestConfig } from '../../model/group.ts';
import type { GroupId } from '../../model/ids.ts';
import { groupIds } from '../../model/processes.ts';
import { CONTROLLER_GROUP, gidsOf, NOBODY, type ShardConfig } from '../../model/shard.ts';
import { type ClerkNode, clerksOf, hasCuts, type ServerNode, type World } from '../../model/world.ts';
import { canElect } from '../../wording/clusterSummary.ts';
import { listed } from '../../wording/richText.ts';
import {
  carriersOf,
  changersOf,
  groupsBehind,
  hasChangeQueued,
  holdingsOf,
  isGone,
  type Move,
  movesIn,
  ownedBy,
  separated,
  usableShards,
  whyIdle,
} from '../../wording/shardSummary.ts';
import { adminOf, controlCommand, groupCommand } from '../actions/groupActions.ts';
import { healing, restarting, resuming, type Suggestion } from './suggestions.ts';

/** The most useful first. */
export function shardSuggestions(world: World): Suggestion[] {
  const config = newestConfig(world);
  const offers = [
    healing(world),
    electing(world),
    restarting(world, afterRestart(world)),
    resuming(world),
    ...(isChanging(world) ? changing(world) : [joining(world, config)]),
    gidsOf(config).length > 0 ? working(world) : null,
    ...breaking(world, config),
    answering(world),
  ];
  return offers.filter((offer) => offer !== null);
}

function electing(world: World): Suggestion | null {
  const waits = groupIds(world.processes).filter((gid) => !actingLeaders(world, gid)[0] && canElect(world, null, gid));
  if (waits.length === 0) return null;
  const about = waits.includes(CONTROLLER_GROUP)
    ? 'The shard controller and each group elect their own.'
    : 'Each group elects its own.';
  return { label: 'Run until a leader is elected', about, does: { kind: 'jump', to: ['leader'] } };
}

/** What to watch for when everything that has crashed is back. */
function afterRestart({ nodes }: World): string {
  const isServerDown = nodes.some(({ kind, health }) => kind === 'server' && health === 'down');
  return isServerDown ? 'They continue with what’s on disk.' : 'It has forgotten what it was doing.';
}

/** If clerks move the shards: whether a change is announced, or a clerk is about to announce one. */
function isChanging(world: World): boolean {
  return announcedConfig(world) !== null || isUnderWay(world);
}

function isUnderWay(world: World): boolean {
  return clerksOf(world).some(({ health, pending }) => {
    const call = pending?.reconfiguration?.call;
    return health === 'up' && call !== undefined && call.type !== 'query';
  });
}

/** During an announced change: crash the clerk that makes it, or let an idle one finish it. */
function changing(world: World): (Suggestion | null)[] {
  const announced = announcedConfig(world);
  if (!announced) return [];
  const [carrier, other] = carriersOf(world, announced);
  if (carrier) {
    return [
      {
        label: `Crash ${carrier.id}`,
        about: other ? `${other.id} goes on with the change.` : 'Its change stops halfway.',
        does: { kind: 'command', command: { type: 'crash', nodes: [{ kind: 'id', id: carrier.id }] } },
      },
    ];
  }
  const idle = clerksOf(world).findLast(({ health, pending }) => health === 'up' && pending === null);
  if (!idle || isUnderWay(world)) return [];
  return [
    {
      label: `Finish the change from ${idle.id}`,
      about: stuckText(world, gidsOf(announced)) ?? 'The change goes on where it stopped.',
      does: { kind: 'command', command: controlCommand(idle.id, { type: 'recover' }) },
    },
  ];
}

/** At the beginning all groups join, later one more. */
function joining(world: World, config: ShardConfig): Suggestion | null {
  const out = groupIds(world.processes).filter((gid) => gid !== CONTROLLER_GROUP && !Object.hasOwn(config.groups, gid));
  const isFirst = gidsOf(config).length === 0;
  const gids = isFirst ? out : out.slice(0, 1);
  if (gids.length === 0 || changersOf(world).length > 0 || hasChangeQueued(world)) return null;
  const label = gids.length === 1 ? `Add group ${gids[0]}` : 'Add all groups';
  const about = isFirst ? 'Each gets a share of the shards.' : 'Watch its shards move to it.';
  return askController(world, label, stuckText(world, [...gidsOf(config), ...gids]) ?? about, {
    type: 'join',
    groups: gids.map((gid) => ({ gid, servers: null })),
  });
}

/** The moves whose shard hasn't arrived yet. */
function underWay(world: World): Move[] {
  return movesIn(world).filter(({ arrived }) => !arrived);
}

/** While a change is on its way to the shard controller, there's little else to try. */
function answering(world: World): Suggestion | null {
  const [asking] = changersOf(world);
  if (!asking || hasCuts(world) || whyIdle(world, CONTROLLER_GROUP) !== null) return null;
  const about = `${asking.id} waits for the shard controller.`;
  return { label: 'Run until a client has its answer', about, does: { kind: 'jump', to: ['return'] } };
}

/** Why shards can't move between these groups, as things stand; null: they can. Those that are moving have to arrive first. */
function stuckText(world: World, gids: readonly GroupId[]): string | null {
  if (!canElect(world, null, CONTROLLER_GROUP)) return 'The shard controller can’t answer now.';
  if (underWay(world).some((move) => isGone(world, move))) return 'Not all shards can move, because one is lost.';
  const all = [...gids, ...underWay(world).flatMap(({ from, to }) => [from, to])].filter((gid) => gid !== NOBODY);
  const stuck = all.find((gid) => !canElect(world, null, gid));
  if (stuck !== undefined) return `Not all shards can move while group ${stuck} doesn’t work.`;
  const leaders = world.setup.handover === 'clerk' ? null : separated(world, all); // clients don't use these links
  return leaders ? `Not all shards can move while the link between ${listed(leaders)} is cut.` : null;
}

function working(world: World): Suggestion | null {
  const clerks = clerksOf(world).filter(({ health }) => health === 'up');
  const first =
    clerks.find(({ pending }) => pending === null) ?? clerks.find(({ pending }) => !pending?.reconfiguration);
  if (!first || clerks.some(({ load }) => load !== null)) return null;
  const load = { ...DEFAULT_LOAD, keys: 8 };
  return {
    label: `Start a load from ${first.id}`,
    about: afterLoad(world, first),
    does: { kind: 'command', command: { type: 'workload', clerks: [{ kind: 'id', id: first.id }], load } },
  };
}

function afterLoad(world: World, clerk: ClerkNode): string {
  if (clerk.pending) return `It waits until ${clerk.id} has its last answer.`;
  return isServed(world, clerk) ? 'It reads and writes in many shards.' : 'For now, its requests have to wait.';
}

/**
 * Whether a client's load gets answers. While the shard controller can't say who owns what, the client needs to know that of all shards: it
 * does one thing after the other.
 */
function isServed(world: World, { config }: ClerkNode): boolean {
  if (whyIdle(world, CONTROLLER_GROUP) === null) return usableShards(world).size > 0;
  const owners = config?.shards ?? [NOBODY];
  return owners.every(
    (gid, shard) =>
      whyIdle(world, gid) === null &&
      holdingsOf(world, gid).some((holding) => holding.shard === shard && holding.phase === 'serving'),
  );
}

/** Breaks the group with the most shards, or the one whose shards are moving. */
function breaking(world: World, config: ShardConfig): (Suggestion | null)[] {
  const moves = underWay(world);
  const gid = moves[0]?.from || richest(config);
  if (gid === null || groupMembers(world, gid).every(({ health }) => health === 'down')) return [];
  const isMoving = moves.length > 0 || groupsBehind(world, config).length > 0;
  const isStuck = stuckText(world, gidsOf(config)) !== null;
  const usable = usableShards(world);
  const isOnlyLoss = config.shards.every((owner, shard) => owner === gid || owner === NOBODY || usable.has(shard));
  const afterLeaderCrash = (one: ServerNode) => {
    if (!canElect(world, one, gid)) return 'The others can’t elect a new one now.';
    if (!isMoving || world.setup.handover === 'clerk') return 'Its shards have to wait for the next leader.';
    return isStuck ? 'The shards can’t move now anyway.' : 'The next leader moves the shards on.';
  };
  const first = actingLeaders(world, gid)[0];
  const leader: Suggestion | null = first
    ? {
        label: `Crash the leader of ${gid}`,
        about: afterLeaderCrash(first),
        does: {
          kind: 'command',
          command: { type: 'crash', nodes: [{ kind: 'of', group: gid, of: { kind: 'leader' } }] },
        },
      }
    : null;
  const afterGroupCrash = () => {
    if (config.shards.every((owner) => owner === gid)) return 'Then no shard can be used.';
    if (isMoving && !isStuck) return 'Then no shard can move to it or from it.';
    return changersOf(world).length > 0 || !isOnlyLoss
      ? 'Then its shards are unavailable.'
      : 'Only its own shards are unavailable.';
  };
  const group: Suggestion = {
    label: `Crash group ${gid}`,
    about: afterGroupCrash(),
    does: { kind: 'command', command: groupCommand('crash', gid) },
  };
  const leave =
    !isChanging(world) &&
    changersOf(world).length === 0 &&
    !hasChangeQueued(world) &&
    gidsOf(config).length > 1 &&
    Object.hasOwn(config.groups, gid)
      ? askController(
          world,
          `Remove group ${gid}`,
          stuckText(world, gidsOf(config)) ?? 'Its shards move to the other groups.',
          {
            type: 'leave',
            gids: [gid],
          },
        )
      : null;
  return moves.length > 0 ? [leader, group, leave] : [leave, group, leader];
}

/** The group with the most shards. */
function richest({ shards, groups }: ShardConfig): GroupId | null {
  const gids = Object.keys(groups).map(Number);
  if (gids.length === 0) return null;
  return gids.reduce((best, gid) => (ownedBy(shards, gid).length > ownedBy(shards, best).length ? gid : best));
}

function askController(world: World, label: string, about: string, call: ControlCall): Suggestion | null {
  const clerk = adminOf(world);
  if (clerk === null) return null;
  const isBusy = clerksOf(world).some(({ id, pending }) => id === clerk && pending !== null);
  const told = isBusy ? `It waits until ${clerk} has its last answer.` : about;
  return { label, about: told, does: { kind: 'command', command: controlCommand(clerk, call) } };
}
