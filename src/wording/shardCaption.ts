// The situation of a sharded store in words: which group can't work, which shards are moving, who owns what.

import { nextStatement } from '../model/director.ts';
import { announcedConfig, configsOf, hasRunningMajority } from '../model/group.ts';
import type { GroupId, NodeId } from '../model/ids.ts';
import { groupIds } from '../model/processes.ts';
import { CONTROLLER_GROUP, gidsOf, NOBODY, type ShardConfig, type ShardId } from '../model/shard.ts';
import { clerksOf, type Reconfiguration, type World } from '../model/world.ts';
import type { Situation } from './caption.ts';
import { runningText, votersOf } from './clusterSummary.ts';
import { groupName, groupsText, shardsText } from './groupWords.ts';
import { capital, count, listed } from './richText.ts';
import {
  type Cut,
  carriersOf,
  changersOf,
  cutFromController,
  cutOfMove,
  groupsBehind,
  hasLostAll,
  heldBack,
  holderOf,
  holdingsOf,
  isGone,
  keptShards,
  type Move,
  movesIn,
  ownedBy,
  usableShards,
  whyIdle,
} from './shardSummary.ts';

/** The most important thing to know about a sharded store. */
export function shardSituation(world: World): Situation {
  const config = configsOf(world).at(-1) as ShardConfig;
  const moves = movesIn(world);
  const announced = announcedConfig(world);
  return (
    idleGroup(world, config, moves) ??
    (announced ? carried(world, config, announced, moves) : moving(world, config, moves)) ??
    late(world, config) ??
    owners(world, config)
  );
}

/** A group that can't commit, if anything depends on it. Those without a majority come first: they don't recover by themselves. */
function idleGroup(world: World, config: ShardConfig, moves: readonly Move[]): Situation | null {
  const gids = groupIds(world.processes);
  const lost = gids.flatMap((gid) => {
    const detail = hasRunningMajority(world, gid) ? null : whatIsLost(world, config, moves, gid);
    const voters = votersOf(world, gid);
    const up = voters.filter((server) => server.health === 'up').length;
    return detail === null ? [] : [{ gid, running: runningText(up, voters.length), detail }];
  });
  const [first, ...others] = lost;
  if (first) {
    const names = listed(others.map(({ gid }) => groupName(gid)));
    const either =
      others.length === 0 ? '' : ` ${capital(names)} ${others.length === 1 ? 'has' : 'have'} no majority either.`;
    return {
      title: `${capital(groupName(first.gid))} has no majority: ${first.running}.`,
      detail:
        `${goneText(moves.filter((move) => !move.arrived && isGone(world, move)))} ${first.detail}${either}`.trim(),
    };
  }
  for (const gid of gidsOf(config).length === 0 ? [] : gids) {
    const why = whyIdle(world, gid);
    const detail = why && whatIsLost(world, config, moves, gid);
    if (detail) return { title: `${capital(groupName(gid))} ${why}.`, detail };
  }
  return null;
}

/** What can't be done while the shard controller can't commit. */
function withoutController(world: World, config: ShardConfig): string {
  if (gidsOf(config).length === 0) return 'For now, no group can join, so no shard can be used.';
  const behind = groupsBehind(world, config);
  const usable = usableShards(world);
  const all = config.shards.flatMap((owner, shard) => (owner === NOBODY ? [] : [shard]));
  const which = all.every((shard) => usable.has(shard)) ? 'the shards' : shardsText([...usable]);
  return [
    'For now, nobody can read or change the configuration.',
    usable.size > 0
      ? `Clients that know it already can still use ${which}.`
      : 'At the moment, clients can’t use any shard.',
    behind.length > 0 ? `${capital(groupsText(behind))} can’t switch to configuration ${config.num}.` : '',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Which shards are unavailable while a group can't commit; null if it has none, and isn't to get any. */
function whatIsLost(world: World, config: ShardConfig, moves: readonly Move[], gid: GroupId): string | null {
  if (gid === CONTROLLER_GROUP) return withoutController(world, config);
  const { num, shards } = config;
  const stuck = moves.filter((move) => !move.arrived && [move.from, holderOf(world, move)].includes(gid));
  const owned = ownedBy(shards, gid);
  if (stuck.length === 0 && owned.length === 0 && heldBack(world, gid).length === 0) return null;
  const kept = keptShards(world);
  const available = availableText(shards, usableShards(world), kept);
  const [are, their, them] = kept.length === 1 ? ['is', 'its', 'it'] : ['are', 'their', 'them'];
  const keptText =
    kept.length === 0
      ? ''
      : `${capital(shardsText(kept))} ${are} still with ${their} old group. Clients that haven’t heard of configuration ${num} can still use ${them}.`;
  if (stuck.length === 0) {
    const waiting = kept.some((shard) => shards[shard] === gid) ? [] : waitingFor(gid, num, moves);
    return [available, keptText, ...waiting].filter(Boolean).join(' ');
  }
  const waiting = [...new Set(stuck.map(({ to }) => to))].sort((a, b) => a - b);
  const stay = `${capital(groupsText(waiting))} can’t get ${shardsText(stuck.map(({ shard }) => shard))}.`;
  return [stay, available, keptText].filter(Boolean).join(' ');
}

/** Which groups can't follow the newest configuration, because this one can't take the shards that they have for it. */
function waitingFor(gid: GroupId, newest: number, moves: readonly Move[]): string[] {
  const held = moves.filter(({ to, arrived, isServed, num }) => to === gid && !arrived && !isServed && num < newest);
  return [...new Set(held.map(({ from }) => from))].map((from) => {
    const shards = held.filter((move) => move.from === from).map(({ shard }) => shard);
    return `Group ${from} can’t switch to configuration ${newest} until group ${gid} has ${shardsText(shards)}.`;
  });
}

/** Which of the shards that have an owner can be used. Nothing is said of those that an old owner has `kept`. */
function availableText(
  shards: ShardConfig['shards'],
  usable: ReadonlySet<ShardId>,
  kept: readonly ShardId[] = [],
): string {
  const all = shards.flatMap((owner, shard) => (owner === NOBODY || kept.includes(shard) ? [] : [shard]));
  if (all.length === 0) return kept.length > 0 ? '' : 'No shard has an owner.';
  const [works, lost] = [all.filter((shard) => usable.has(shard)), all.filter((shard) => !usable.has(shard))];
  if (kept.length > 0) return [worksText(works), unusableText(lost)].filter(Boolean).join(' ');
  if (lost.length === 0) return 'All shards still work.';
  return works.length === 0
    ? 'At the moment, clients can’t use any shard.'
    : `${unusableText(lost)} ${works.length === 1 ? worksText(works) : 'The other shards still work.'}`;
}

function worksText(shards: readonly ShardId[]): string {
  return shards.length === 0 ? '' : `${capital(shardsText(shards))} still ${shards.length === 1 ? 'works' : 'work'}.`;
}

function unusableText(shards: readonly ShardId[]): string {
  return shards.length === 0 ? '' : `${capital(shardsText(shards))} can’t be read or written.`;
}

/** Shards that are frozen at one group until another has them. */
function moving(world: World, config: ShardConfig, moves: readonly Move[]): Situation | null {
  if (moves.length === 0) return null;
  const under = moves.filter(({ arrived }) => !arrived);
  if (under.length === 0) return arrived(world, moves);
  const targets = [...new Set(under.map(({ to }) => to))];
  const shards = shardsText(under.map(({ shard }) => shard));
  const isStuck = under.every((move) => cutOfMove(world, move, moves) !== null);
  const verb = `${under.length === 1 ? 'is' : 'are'} ${isStuck ? 'due to move' : 'moving'}`;
  const served = under.filter(({ isServed, from }) => isServed && whyIdle(world, from) === null);
  const frozen = under.filter((move) => !served.includes(move));
  const usable = usableShards(world);
  const others = config.shards.flatMap((owner, shard) =>
    owner === NOBODY || under.some((move) => move.shard === shard) ? [] : [shard],
  );
  const kept = keptShards(world);
  const lost = others.filter((shard) => !usable.has(shard) && !kept.includes(shard));
  const rest =
    others.length === 0
      ? ''
      : others.every((shard) => usable.has(shard))
        ? 'All other shards still work.'
        : unusableText(lost);
  const where = targets.length === 1 ? `${verb} to group ${targets[0]}` : `${verb} to other groups`;
  const gone = goneText(frozen.filter((move) => isGone(world, move)));
  const sentences = [
    // The reason for a wait comes first, because the last sentences may have no room.
    gone ? '' : movesCutText(world, under),
    waysText(under),
    gone || frozenText(frozen, under),
    servedText(served),
    rest,
  ];
  return { title: `${capital(shards)} ${where}.`, detail: sentences.filter((one) => one !== '').join(' ') };
}

/** Shards that their new owners serve already, while the old copies still exist. */
function arrived(world: World, moves: readonly Move[]): Situation {
  const from = [...new Set(moves.map((move) => move.from))];
  const idle = from.filter((gid) => whyIdle(world, gid) !== null);
  const [has, its, serve, copies] =
    moves.length === 1 ? ['has', 'Its', 'owner serves it', 'copy'] : ['have', 'Their', 'owners serve them', 'copies'];
  const when =
    idle.length === 0
      ? 'can now be deleted'
      : `can only be deleted when ${groupsText(idle)} ${idle.length === 1 ? 'works' : 'work'} again`;
  const cut = idle.length === 0 ? movesCutText(world, moves) : '';
  return {
    title: `${capital(shardsText(moves.map(({ shard }) => shard)))} ${has} arrived.`,
    detail: `${its} new ${serve}. The old ${copies} on ${groupsText(from)} ${when}.${cut && ` ${cut}`}`,
  };
}

/** What has to wait because a link is cut; '': nothing. `cutOf`: the cut that holds one of them up. `who`: some of them, with their verb. */
function cutText<T>(all: readonly T[], cutOf: (one: T) => Cut | null, who: (waiting: readonly T[]) => string): string {
  const cuts = all.map(cutOf);
  const first = cuts.find((cut) => cut !== null);
  if (!first) return '';
  const waiting = all.filter((_, i) => cuts[i] !== null);
  const subject = waiting.length === all.length ? 'That has' : capital(who(waiting));
  if (cuts.some((cut) => cut?.some((id) => !first.includes(id))))
    return `${subject} to wait, because links between the groups’ leaders are cut.`;
  return `${subject} to wait, because the link between the leaders ${listed(first)} is cut.`;
}

function movesCutText(world: World, moves: readonly Move[]): string {
  return cutText(
    moves,
    (move) => cutOfMove(world, move),
    (waiting) => `${shardsText(waiting.map(({ shard }) => shard))} ${waiting.length === 1 ? 'has' : 'have'}`,
  );
}

function goneText(gone: readonly Move[]): string {
  if (gone.length === 0) return '';
  const [has, it] = gone.length === 1 ? ['has', 'it'] : ['have', 'they'];
  return `${capital(shardsText(gone.map(({ shard }) => shard)))} ${has} been deleted everywhere, so ${it} will never arrive.`;
}

/** Which of the shards under way nobody serves. */
function frozenText(frozen: readonly Move[], all: readonly Move[]): string {
  if (frozen.length === 0) return '';
  const [are, them] = frozen.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const who = frozen.length < all.length ? `${capital(shardsText(frozen.map(({ shard }) => shard)))} ${are}` : null;
  return `${who ?? (frozen.length === 1 ? 'It’s' : 'They’re')} unavailable until the new owner has ${them} in its log.`;
}

/** Which of them their old groups still serve, because they don't know yet that they have lost them. */
function servedText(served: readonly Move[]): string {
  if (served.length === 0) return '';
  const groups = [...new Set(served.map(({ from }) => from))];
  const [has, serves] = groups.length === 1 ? ['hasn’t', 'serves'] : ['haven’t', 'serve'];
  return `${capital(groupsText(groups))} ${has} switched to it yet and still ${serves} ${served.length === 1 ? 'it' : 'them'}.`;
}

/** A configuration change that clients carry out, or that nobody is working on. */
function carried(world: World, config: ShardConfig, announced: ShardConfig, moves: readonly Move[]): Situation {
  const carriers = carriersOf(world, announced);
  const [first] = carriers;
  const reconfiguration = first?.pending?.reconfiguration;
  if (!reconfiguration) {
    const usable = usableShards(world);
    const lost = config.shards.flatMap((owner, shard) => (owner === NOBODY || usable.has(shard) ? [] : [shard]));
    return {
      title: `Nobody is finishing the change to configuration ${announced.num}.`,
      detail: [
        'It has been announced, but no client is working on it.',
        lost.length > 0 ? `Until it’s finished, clients can’t use ${shardsText(lost)}.` : '',
        finishText(world),
      ]
        .filter(Boolean)
        .join(' '),
    };
  }
  return carriedText(
    carriers.map(({ id }) => id),
    { ...reconfiguration, config, next: announced },
    moves.some(({ shard, isServed }) => shard === reconfiguration.shard && !isServed),
    holdingsOf(world, announced.shards[reconfiguration.shard] ?? NOBODY).some(
      ({ shard, phase }) => shard === reconfiguration.shard && phase === 'serving',
    ),
  );
}

/** Who can finish a change. A client that waits for an answer, perhaps about a frozen shard, would never come to it. */
function finishText({ nodes }: World): string {
  const clerks = clerksOf({ nodes });
  const free = clerks.findLast(({ health, pending }) => health === 'up' && pending === null);
  if (free) return `To finish it, send “recover” or another configuration change from ${free.id}.`;
  const down = clerks.find(({ health }) => health === 'down');
  const one = down ? `Restart ${down.id}` : 'Crash one, restart it';
  return `All running clients are waiting for answers themselves. ${one} and send “recover” from it.`;
}

/** `Configuration 2 takes shard 4 from group 100 and shards 8 and 9 from group 101.` Groups can be at different configurations. */
function waysText(moves: readonly Move[]): string {
  const nums = [...new Set(moves.map(({ num }) => num))].sort((a, b) => a - b);
  return nums.map((num) => wayText(num, moves, nums.length > 1)).join(' ');
}

function wayText(num: number, all: readonly Move[], isPart: boolean): string {
  const moves = all.filter((move) => move.num === num);
  const sources = [...new Set(moves.map(({ from }) => from))];
  if (sources.length > MOST_SOURCES)
    return `Configuration ${num} takes ${isPart ? shardsText(moves.map(({ shard }) => shard)) : 'them'} from ${sources.length} groups.`;
  const parts = sources.map((gid) => {
    const shards = moves.filter(({ from }) => from === gid).map(({ shard }) => shard);
    return `${isPart || sources.length > 1 ? shardsText(shards) : moves.length === 1 ? 'it' : 'them'} from group ${gid}`;
  });
  return `Configuration ${num} takes ${listed(parts)}.`;
}

/** Nobody reads a caption that names more groups than this. */
const MOST_SOURCES = 3;

/** A configuration that hasn't reached all groups. */
function late(world: World, config: ShardConfig): Situation | null {
  const behind = groupsBehind(world, config);
  if (behind.length === 0) return null;
  const who = `${capital(groupsText(behind))} ${behind.length === 1 ? 'hasn’t' : 'haven’t'} switched to it yet.`;
  const cut = cutText(
    behind,
    (gid) => cutFromController(world, gid),
    (waiting) => `${groupsText(waiting)} ${waiting.length === 1 ? 'has' : 'have'}`,
  );
  return {
    title: `Configuration ${config.num} is new.`,
    detail: [who, cut, ownersText(config, 'will own')].filter(Boolean).join(' '),
  };
}

function owners(world: World, config: ShardConfig): Situation {
  if (gidsOf(config).length === 0) {
    const [asking] = changersOf(world);
    const wasOwned = hasLostAll(world);
    if (wasOwned && !asking)
      return {
        title: 'No group owns a shard any more.',
        detail: 'All data went with the last group. Groups that join now begin with empty shards.',
      };
    // Where clerks hand shards over, one announces the change that it was asked for.
    const announcing = clerksOf(world).find(({ pending }) => pending?.reconfiguration?.call.type === 'join');
    const gids = groupIds(world.processes).filter((gid) => gid !== CONTROLLER_GROUP);
    const isScripted = world.director.handStep === null && nextStatement(world.director, world.script) !== undefined;
    const dead = gids.filter((gid) => !hasRunningMajority(world, gid));
    const but = dead.length === 0 ? '' : `, but ${groupsText(dead)} ${dead.length === 1 ? 'has' : 'have'} no majority`;
    return {
      title: `No group owns a shard ${wasOwned ? 'any more' : 'yet'}.`,
      detail: asking
        ? `${asking.id} has asked the shard controller for a change and is waiting for the answer.`
        : announcing
          ? `${announcing.id} is about to announce a new configuration.`
          : gids.length === 0
            ? 'Only the shard controller runs here. Clients can tell it about groups that join.'
            : `${count(gids.length, 'group')} can join${but}.${isScripted ? '' : ' Send a join request from a client.'}`,
    };
  }
  return { title: `Configuration ${config.num} is active.`, detail: ownersText(config) };
}

function ownersText(config: ShardConfig, owns: 'owns' | 'will own' = 'owns'): string {
  const parts = gidsOf(config).map((gid) => {
    const shards = ownedBy(config.shards, gid);
    return `Group ${gid} ${owns} ${shards.length === 0 ? 'no shards' : shardsText(shards)}.`;
  });
  return parts.length === 0 ? `No group ${owns} a shard.` : parts.join(' ');
}

/**
 * The change that these clients carry out. `reconfiguration` says how far the first one is, `isFrozen` and `isServed` whether the old owner
 * has already frozen the shard, and whether the new one serves it: then another client, or an earlier attempt, has got as far.
 */
function carriedText(
  clerks: readonly NodeId[],
  reconfiguration: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): Situation {
  const are = clerks.length === 1 ? 'is' : 'are';
  return {
    title: `${listed(clerks)} ${are} changing to configuration ${reconfiguration.next.num}.`,
    detail: detailOf(reconfiguration, isFrozen, isServed),
  };
}

function detailOf(
  { stage, shard, config, next }: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): string {
  const from = `group ${config.shards[shard]}`;
  const to = `group ${next.shards[shard]}`;
  const isNew = (config.shards[shard] ?? NOBODY) === NOBODY;
  switch (stage) {
    case 'freezes':
      if (isFrozen)
        return `${capital(from)} has frozen shard ${shard}, so it’s unavailable until ${to} has it. Now the client asks for its data.`;
      return `${capital(from)} has to freeze shard ${shard} and return its data. After that, the shard is unavailable until ${to} has it. All other shards still work.`;
    case 'installs':
      if (isServed) return `${capital(to)} already has shard ${shard}. The client makes sure of that.`;
      return isNew
        ? `Shard ${shard} doesn’t have an owner yet. ${capital(to)} gets it empty.`
        : `${capital(from)} has frozen shard ${shard}, and the client now sends it to ${to}. The shard is unavailable until that group has it in its log. All other shards still work.`;
    case 'deletes':
      return `${capital(to)} has shard ${shard}. The old copy on ${from} can now be deleted.`;
    case 'publishes':
      return 'All shards have moved. The new configuration becomes active when it is published.';
    default:
      return `Configuration ${config.num} stays active until all shards have moved.`;
  }
}
