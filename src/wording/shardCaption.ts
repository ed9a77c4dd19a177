// The situation of a sharded store in words: which group can't work, which shards are moving, who owns what.
import { nextStatement } from '../model/director.ts';
import { announcedConfig, configsOf, hasRunningMajority } from '../model/group.ts';
import type { GroupId, NodeId, ShardId } from '../model/ids.ts';
import { groupIds } from '../model/processes.ts';
import { CONTROLLER_GROUP, gidsOf, NOBODY } from '../model/shard.ts';
import type { ShardConfig } from '../model/shardConfig.ts';
import { clerksOf, type Reconfiguration, type World } from '../model/world.ts';
import { runningText, votersOf } from './clusterSummary.ts';
import { groupName, groupsText, groupsTitle, groupTitle, shardsText, shardsTitle } from './groupWords.ts';
import { count, listed, plural, sentences } from './richText.ts';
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
  type Idle,
  isGone,
  keptShards,
  type Move,
  movesIn,
  ownedBy,
  usableShards,
  whyIdle,
} from './shardSummary.ts';
import type { Situation } from './situation.ts';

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
    const [second, ...more] = others.map(({ gid }) => gid);
    const names = second === undefined ? null : listed([groupTitle(second), ...more.map(groupName)]);
    return {
      title: `${groupTitle(first.gid)} has no majority: ${first.running}.`,
      detail: sentences(
        goneText(moves.filter((move) => !move.arrived && isGone(world, move))),
        first.detail,
        names && plural(others.length, `${names} has no majority either.`, `${names} have no majority either.`),
      ),
    };
  }
  for (const gid of gidsOf(config).length === 0 ? [] : gids) {
    const why = whyIdle(world, gid);
    const detail = why && whatIsLost(world, config, moves, gid);
    if (why && detail) return { title: IDLE_TITLES[why](groupTitle(gid)), detail };
  }
  return null;
}

const IDLE_TITLES: Readonly<Record<Idle, (group: string) => string>> = {
  'no-server': (group) => `${group} has no running server.`,
  'no-majority': (group) => `${group} has no majority.`,
  'no-leader': (group) => `${group} has no leader.`,
  'leader-paused': (group) => `${group} has a paused leader.`,
  'leader-cut-off': (group) => `${group} has a leader that can’t reach a majority.`,
};

/** What can't be done while the shard controller can't commit. */
function withoutController(world: World, config: ShardConfig): string {
  if (gidsOf(config).length === 0) return 'For now, no group can join, so no shard can be used.';
  const behind = groupsBehind(world, config);
  const usable = usableShards(world);
  const all = config.shards.flatMap((owner, shard) => (owner === NOBODY ? [] : [shard]));
  const which = all.every((shard) => usable.has(shard)) ? 'the shards' : shardsText([...usable]);
  return sentences(
    'For now, nobody can read or change the configuration.',
    usable.size > 0
      ? `Clients that know it already can still use ${which}.`
      : 'At the moment, clients can’t use any shard.',
    behind.length > 0 ? `${groupsTitle(behind)} can’t switch to configuration ${config.num}.` : '',
  );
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
  const keptText =
    kept.length > 0 &&
    plural(
      kept.length,
      `${shardsTitle(kept)} is still with its old group. Clients that haven’t heard of configuration ${num} can still use it.`,
      `${shardsTitle(kept)} are still with their old group. Clients that haven’t heard of configuration ${num} can still use them.`,
    );
  if (stuck.length === 0) {
    const waiting = kept.some((shard) => shards[shard] === gid) ? [] : waitingFor(gid, num, moves);
    return sentences(available, keptText, ...waiting);
  }
  const waiting = [...new Set(stuck.map(({ to }) => to))].sort((a, b) => a - b);
  const stay = `${groupsTitle(waiting)} can’t get ${shardsText(stuck.map(({ shard }) => shard))}.`;
  return sentences(stay, available, keptText);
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
  if (kept.length > 0) return sentences(worksText(works), unusableText(lost));
  if (lost.length === 0) return 'All shards still work.';
  return works.length === 0
    ? 'At the moment, clients can’t use any shard.'
    : sentences(unusableText(lost), works.length === 1 ? worksText(works) : 'The other shards still work.');
}

function worksText(shards: readonly ShardId[]): string {
  if (shards.length === 0) return '';
  return plural(shards.length, `${shardsTitle(shards)} still works.`, `${shardsTitle(shards)} still work.`);
}

function unusableText(shards: readonly ShardId[]): string {
  return shards.length === 0 ? '' : `${shardsTitle(shards)} can’t be read or written.`;
}

/** Shards that are frozen at one group until another has them. */
function moving(world: World, config: ShardConfig, moves: readonly Move[]): Situation | null {
  if (moves.length === 0) return null;
  const under = moves.filter(({ arrived }) => !arrived);
  if (under.length === 0) return arrived(world, moves);
  const isStuck = under.every((move) => cutOfMove(world, move, moves) !== null);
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
  const gone = goneText(frozen.filter((move) => isGone(world, move)));
  const detail = sentences(
    // The reason for a wait comes first, because the last sentences may have no room.
    gone ? '' : movesCutText(world, under),
    waysText(under),
    gone || frozenText(frozen, under),
    servedText(served),
    rest,
  );
  return { title: movingTitle(under, isStuck), detail };
}

function movingTitle(moves: readonly Move[], isStuck: boolean): string {
  const targets = [...new Set(moves.map(({ to }) => to))];
  const where = plural(targets.length, groupsText(targets), 'other groups');
  const shards = movedTitle(moves);
  return isStuck
    ? plural(moves.length, `${shards} is due to move to ${where}.`, `${shards} are due to move to ${where}.`)
    : plural(moves.length, `${shards} is moving to ${where}.`, `${shards} are moving to ${where}.`);
}

const movedTitle = (moves: readonly Move[]) => shardsTitle(moves.map(({ shard }) => shard));

/** Shards that their new owners serve already, while the old copies still exist. */
function arrived(world: World, moves: readonly Move[]): Situation {
  const from = [...new Set(moves.map((move) => move.from))];
  const idle = from.filter((gid) => whyIdle(world, gid) !== null);
  const n = moves.length;
  const copies = plural(n, `The old copy on ${groupsText(from)}`, `The old copies on ${groupsText(from)}`);
  const deletion =
    idle.length === 0
      ? sentences(`${copies} can now be deleted.`, movesCutText(world, moves))
      : plural(
          idle.length,
          `${copies} can only be deleted when ${groupsText(idle)} works again.`,
          `${copies} can only be deleted when ${groupsText(idle)} work again.`,
        );
  return {
    title: plural(n, `${movedTitle(moves)} has arrived.`, `${movedTitle(moves)} have arrived.`),
    detail: sentences(plural(n, 'Its new owner serves it.', 'Their new owners serve them.'), deletion),
  };
}

/**
 * Which of some moves or groups have to wait because a link is cut; '': none.
 * `cutOf` finds the cut that holds one of them up, and `title` names some of them at the beginning of a sentence.
 */
function cutText<T>(
  all: readonly T[],
  cutOf: (one: T) => Cut | null,
  title: (waiting: readonly T[]) => string,
): string {
  const cuts = all.map(cutOf);
  const first = cuts.find((cut) => cut !== null);
  if (!first) return '';
  const waiting = all.filter((_, i) => cuts[i] !== null);
  const [who, n] = waiting.length === all.length ? ['That', 1] : [title(waiting), waiting.length];
  if (cuts.some((cut) => cut?.some((id) => !first.includes(id)))) {
    return plural(
      n,
      `${who} has to wait, because links between the groups’ leaders are cut.`,
      `${who} have to wait, because links between the groups’ leaders are cut.`,
    );
  }
  return plural(
    n,
    `${who} has to wait, because the link between the leaders ${listed(first)} is cut.`,
    `${who} have to wait, because the link between the leaders ${listed(first)} is cut.`,
  );
}

function movesCutText(world: World, moves: readonly Move[]): string {
  return cutText(moves, (move) => cutOfMove(world, move), movedTitle);
}

function goneText(gone: readonly Move[]): string {
  if (gone.length === 0) return '';
  return plural(
    gone.length,
    `${movedTitle(gone)} has been deleted everywhere, so it will never arrive.`,
    `${movedTitle(gone)} have been deleted everywhere, so they will never arrive.`,
  );
}

/** Which of the moving shards nobody serves. */
function frozenText(frozen: readonly Move[], all: readonly Move[]): string {
  if (frozen.length === 0) return '';
  if (frozen.length === all.length) {
    return plural(
      frozen.length,
      'It’s unavailable until the new owner has it in its log.',
      'They’re unavailable until the new owner has them in its log.',
    );
  }
  return plural(
    frozen.length,
    `${movedTitle(frozen)} is unavailable until the new owner has it in its log.`,
    `${movedTitle(frozen)} are unavailable until the new owner has them in its log.`,
  );
}

/** Which of the moving shards their old groups still serve, because they don't know yet that they have lost them. */
function servedText(served: readonly Move[]): string {
  if (served.length === 0) return '';
  const groups = [...new Set(served.map(({ from }) => from))];
  const shards = plural(served.length, 'it', 'them');
  return plural(
    groups.length,
    `${groupsTitle(groups)} hasn’t switched to it yet and still serves ${shards}.`,
    `${groupsTitle(groups)} haven’t switched to it yet and still serve ${shards}.`,
  );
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
      detail: sentences(
        'It has been announced, but no client is working on it.',
        lost.length > 0 ? `Until it’s finished, clients can’t use ${shardsText(lost)}.` : '',
        finishText(world),
      ),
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

/** Which client can finish a change. It has to be free: one that waits for a frozen shard would wait for ever. */
function finishText({ nodes }: World): string {
  const clerks = clerksOf({ nodes });
  const free = clerks.findLast(({ health, pending }) => health === 'up' && pending === null);
  if (free) return `To finish it, send “recover” or another configuration change from ${free.id}.`;
  const down = clerks.find(({ health }) => health === 'down');
  return sentences(
    'All running clients are waiting for answers themselves.',
    down ? `Restart ${down.id} and send “recover” from it.` : 'Crash one, restart it and send “recover” from it.',
  );
}

/** `Configuration 2 takes shard 4 from group 100 and shards 8 and 9 from group 101.` Groups can be at different configurations. */
function waysText(moves: readonly Move[]): string {
  const nums = [...new Set(moves.map(({ num }) => num))].sort((a, b) => a - b);
  return sentences(...nums.map((num) => wayText(num, moves, nums.length > 1)));
}

function wayText(num: number, all: readonly Move[], isPart: boolean): string {
  const moves = all.filter((move) => move.num === num);
  const sources = [...new Set(moves.map(({ from }) => from))];
  if (sources.length > MOST_SOURCES)
    return `Configuration ${num} takes ${isPart ? shardsText(moves.map(({ shard }) => shard)) : 'them'} from ${sources.length} groups.`;
  const parts = sources.map((gid) => {
    const shards = moves.filter(({ from }) => from === gid).map(({ shard }) => shard);
    return `${isPart || sources.length > 1 ? shardsText(shards) : plural(moves.length, 'it', 'them')} from group ${gid}`;
  });
  return `Configuration ${num} takes ${listed(parts)}.`;
}

/** Nobody reads a caption that names more groups than this. */
const MOST_SOURCES = 3;

/** A configuration that hasn't reached all groups. */
function late(world: World, config: ShardConfig): Situation | null {
  const behind = groupsBehind(world, config);
  if (behind.length === 0) return null;
  const who = plural(
    behind.length,
    `${groupsTitle(behind)} hasn’t switched to it yet.`,
    `${groupsTitle(behind)} haven’t switched to it yet.`,
  );
  const cut = cutText(behind, (gid) => cutFromController(world, gid), groupsTitle);
  return {
    title: `Configuration ${config.num} is new.`,
    detail: sentences(who, cut, ownersText(config, false)),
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
    return {
      title: wasOwned ? 'No group owns a shard any more.' : 'No group owns a shard yet.',
      detail: asking
        ? `${asking.id} has asked the shard controller for a change and is waiting for the answer.`
        : joinText(world),
    };
  }
  return { title: `Configuration ${config.num} is active.`, detail: ownersText(config, true) };
}

/** How the first group can join. */
function joinText(world: World): string {
  // Where clerks hand shards over, one announces the change that it was asked for.
  const announcing = clerksOf(world).find(({ pending }) => pending?.reconfiguration?.call.type === 'join');
  if (announcing) return `${announcing.id} is about to announce a new configuration.`;
  const gids = groupIds(world.processes).filter((gid) => gid !== CONTROLLER_GROUP);
  if (gids.length === 0) return 'Only the shard controller runs here. Clients can tell it about groups that join.';
  const isScripted = world.director.handStep === null && nextStatement(world.director, world.script) !== undefined;
  const dead = gids.filter((gid) => !hasRunningMajority(world, gid));
  const groups = count(gids.length, 'group');
  return sentences(
    dead.length === 0
      ? `${groups} can join.`
      : plural(
          dead.length,
          `${groups} can join, but ${groupsText(dead)} has no majority.`,
          `${groups} can join, but ${groupsText(dead)} have no majority.`,
        ),
    !isScripted && 'Send a join request from a client.',
  );
}

/** `isActive`: all groups have switched to the configuration. */
function ownersText(config: ShardConfig, isActive: boolean): string {
  const parts = gidsOf(config).map((gid) => {
    const owned = ownedBy(config.shards, gid);
    const shards = owned.length === 0 ? 'no shards' : shardsText(owned);
    return isActive ? `Group ${gid} owns ${shards}.` : `Group ${gid} will own ${shards}.`;
  });
  if (parts.length > 0) return sentences(...parts);
  return isActive ? 'No group owns a shard.' : 'No group will own a shard.';
}

/**
 * The change that these clients carry out. `reconfiguration` says how far the first one is. Another client or an earlier attempt may
 * have got further: `isFrozen` says that the old owner has already frozen the shard, and `isServed` that the new one serves it.
 */
function carriedText(
  clerks: readonly NodeId[],
  reconfiguration: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): Situation {
  const { num } = reconfiguration.next;
  return {
    title: plural(
      clerks.length,
      `${listed(clerks)} is changing to configuration ${num}.`,
      `${listed(clerks)} are changing to configuration ${num}.`,
    ),
    detail: detailOf(reconfiguration, isFrozen, isServed),
  };
}

function detailOf(
  { stage, shard, config, next }: Reconfiguration & { readonly next: ShardConfig },
  isFrozen: boolean,
  isServed: boolean,
): string {
  const [from, to] = [config.shards[shard], next.shards[shard]];
  const isNew = (config.shards[shard] ?? NOBODY) === NOBODY;
  switch (stage) {
    case 'freezes':
      if (isFrozen)
        return `Group ${from} has frozen shard ${shard}, so it’s unavailable until group ${to} has it. Now the client asks for its data.`;
      return `Group ${from} has to freeze shard ${shard} and return its data. After that, the shard is unavailable until group ${to} has it. All other shards still work.`;
    case 'installs':
      if (isServed) return `Group ${to} already has shard ${shard}. The client makes sure of that.`;
      return isNew
        ? `Shard ${shard} doesn’t have an owner yet. Group ${to} gets it empty.`
        : `Group ${from} has frozen shard ${shard}, and the client now sends it to group ${to}. The shard is unavailable until that group has it in its log. All other shards still work.`;
    case 'deletes':
      return `Group ${to} has shard ${shard}. The old copy on group ${from} can now be deleted.`;
    case 'publishes':
      return 'All shards have moved. The new configuration becomes active when it is published.';
    default:
      return `Configuration ${config.num} stays active until all shards have moved.`;
  }
}
