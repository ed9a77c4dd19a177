// What to try with a cluster, and which three suggestions are shown.
import type { Command } from '../../model/command.ts';
import { nextStatement } from '../../model/director.ts';
import { actingLeaders, clusterMembers, isEnough, leadersOf, listsOf, membersInUse } from '../../model/group.ts';
import { last } from '../../model/list.ts';
import { partOf, whyNotStand } from '../../model/members.ts';
import { newValue } from '../../model/newValue.ts';
import type { Log } from '../../model/raft.ts';
import { hasCheckQuorum } from '../../model/reads.ts';
import { CLUSTER } from '../../model/setup.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import {
  type ClerkNode,
  clerksOf,
  hasCuts,
  hasLoad,
  isCut,
  nodeOf,
  type ServerNode,
  serversOf,
  type World,
} from '../../model/world.ts';
import { canElect, reached, votersOf } from '../../wording/clusterSummary.ts';
import { restartDown } from '../actions/action.ts';
import type { DialogId } from '../store/store.ts';

export interface Suggestion {
  readonly label: string;
  /** What to watch for. */
  readonly about: string;
  readonly does:
    | { readonly kind: 'command'; readonly command: Command }
    /** Plays until it happens. `isFar`: jumps there, because playing would take too long. */
    | { readonly kind: 'jump'; readonly to: readonly MilestoneKind[]; readonly isFar?: true }
    | { readonly kind: 'dialog'; readonly dialog: DialogId };
}

/**
 * The first three, but a suggestion that's already `shown` stays at its position as long as it's possible.
 */
export function firstThree(offers: readonly Suggestion[], shown: readonly Suggestion[] = []): Suggestion[] {
  const kept = [0, 1, 2].map((index) => offers.find(({ label }) => label === shown[index]?.label));
  const others = offers.filter((one) => !kept.includes(one));
  return kept.flatMap((one) => one ?? others.shift() ?? []);
}

/**
 * Whether servers start elections by themselves as long as somebody watches. Some runs have timeouts of many minutes, so that only the
 * script starts elections, such as those that the search for bugs finds.
 */
const timesOut = ({ setup }: World): boolean => setup.election[0] < 60_000;

/** Null if no link is cut. `effect`: what to watch for when the network works again; null: nothing special. */
export function healing(
  world: World,
  effect = willBeEqual(world) ? 'Watch the logs become the same again.' : null,
): Suggestion | null {
  return hasCuts(world)
    ? command('Repair the network', effect ?? 'Messages will get through again.', { type: 'heal' })
    : null;
}

/**
 * Whether logs are different now, but not for long: a leader brings them into line with its own as soon as it has a new entry. A paused
 * server takes no part in that, nor does one that is being removed.
 */
function willBeEqual(world: World): boolean {
  const inUse = membersInUse(world, CLUSTER);
  if (clusterMembers(world).some(({ id, health }) => health === 'paused' || partOf(inUse, id) === 'none')) return false;
  const up = clusterMembers(world).filter(({ health }) => health === 'up');
  const [leader] = actingLeaders(world, CLUSTER);
  // A leader that reaches them all needs no repair for that.
  const isSplit = (leader ? [leader] : up).some((one) => reached(world, one).length < up.length);
  return isSplit && haveDifferentLogs(world) && world.setup.noop && (timesOut(world) || leader !== undefined);
}

/** Whether the logs of running servers end differently. */
function haveDifferentLogs(world: World): boolean {
  const up = clusterMembers(world).filter(({ health }) => health === 'up');
  const ends = up.map(({ raft: { log } }) => `${log.base + log.entries.size} ${last(log.entries)?.term}`);
  return new Set(ends).size > 1;
}

/** The most useful first. */
export function clusterSuggestions(world: World): Suggestion[] {
  const [leader, ...rivals] = leadersOf(world);
  const isOld = leader !== undefined && actingLeaders(world, leader.group).length === 0;
  const hasMajority = leader?.health === 'up' && !isOld && isEnough(listsOf(world), reached(world, leader));
  const isHandingOver = leader?.raft.role.kind === 'leader' && leader.raft.role.transferTo !== undefined;
  const servers = serversOf(world);
  const first = clusterMembers(world).find(({ id, health, raft }) => health === 'up' && whyNotStand(raft, id) === null);
  const clerks = clerksOf(world).filter(({ health }) => health === 'up');
  const isHeard = (clerk: ClerkNode) => leader !== undefined && !isCut(world, clerk.id, leader.id);
  const idle = clerks.filter(({ pending }) => pending === null);
  const clerk = idle.find(isHeard) ?? idle[0] ?? clerks[0];
  const value = newValue(world, clerk);
  const isElectable = canElect(world);
  const isWriting = clerks.some((one) => hasLoad(one, world.now));
  // A request alone may have been carried out already, with the answer on its way.
  const willCommit =
    isElectable && (isWriting || (leader && !isOld ? hasMajority && isCommitting(leader) : world.setup.noop));
  const running = servers.filter(({ health }) => health !== 'down');
  const hasBug = servers.some(({ bugs, ownRules }) => bugs.length > 0 || ownRules !== undefined);
  const offers: (Suggestion | null)[] = [
    hasBug && world.ghost.violations.length > 0
      ? {
          label: 'Compare without bugs',
          about: 'See where the bug makes a difference.',
          does: { kind: 'dialog', dialog: 'compare' },
        }
      : null,
    leader || !isElectable || !timesOut(world)
      ? null
      : jump(
          'Run until there’s a leader',
          servers.some(({ health, raft }) => health === 'up' && raft.role.kind === 'candidate')
            ? 'Watch who wins.'
            : 'Watch who times out first.',
          ['leader'],
        ),
    ...(isEnough(listsOf(world), running) ? [healing(world), restarting(world)] : [restarting(world), healing(world)]),
    resuming(world),
    leader && servers.length > 1
      ? command(`Crash the ${isOld ? 'old ' : ''}leader`, afterCrash(world, leader), {
          type: 'crash',
          nodes: [{ kind: 'id', id: leader.id }], // nobody finds a leader that is cut off by its role
        })
      : null,
    clerk
      ? command(
          `Send put x ${value} from ${clerk.id}`,
          afterRequest(world, clerk, isHeard(clerk) ? leader : undefined, { hasMajority, isHandingOver }),
          {
            type: 'call',
            clerk: { kind: 'id', id: clerk.id },
            call: { type: 'put', key: 'x', value, expected: null },
            via: null,
          },
        )
      : null,
    leader && rivals.length === 0 && reached(world, leader).length > 1 && servers.length > 2
      ? command(
          'Cut off the leader',
          hasCheckQuorum(world.setup) && leader.health === 'up'
            ? 'It steps down when no majority answers.'
            : 'It will still think that it leads.',
          {
            type: 'partition',
            sides: [[{ kind: 'id', id: leader.id }], [{ kind: 'rest' }]],
          },
        )
      : null,
    !leader && first && isElectable
      ? command(
          `Time out ${first.id}`,
          world.setup.prevote ? 'It asks the others whether it would win.' : 'It starts an election now.',
          {
            type: 'timeout',
            nodes: [{ kind: 'id', id: first.id }],
          },
        )
      : null,
    willCommit ? jump('Run until the next commit', 'A majority makes an entry safe.', ['commit']) : null,
  ];
  return offers.filter((offer) => offer !== null);
}

/** What to watch for when a client sends a request. `leader`: undefined if the client can't reach it. */
function afterRequest(
  world: World,
  clerk: ClerkNode,
  leader: ServerNode | undefined,
  { hasMajority, isHandingOver }: { readonly hasMajority: boolean; readonly isHandingOver: boolean },
): string {
  if (clerk.pending) return `It waits until ${clerk.id} has its last answer.`;
  const first = clerk.leaders[CLUSTER];
  if (leader && !hasMajority && leader.id === (first ?? leader.id))
    return `${leader.id} ${leader.health === 'paused' ? 'is paused' : 'can’t commit it now'}.`;
  if (!leader || !hasMajority || isHandingOver) return 'It has to find a leader first.';
  return isMisled(world, clerk) ? `It still asks ${first} first.` : 'Follow the entry to a majority.';
}

/** Null if nothing has crashed, or if that would bring back servers that a recovery by force has left out. */
export function restarting(world: World, about = afterRestart(world)): Suggestion | null {
  const hasCrashed = world.nodes.some(({ health }) => health === 'down');
  const isLeftOut = (one: ServerNode) => one.health === 'down' && !clusterMembers(world).includes(one);
  if (world.ghost.beforeRecoveries.length > 0 && serversOf(world).some(isLeftOut)) return null;
  return hasCrashed ? command('Restart all crashed', about, restartDown(world)) : null;
}

/** Null if nothing is paused. */
export function resuming({ nodes }: World): Suggestion | null {
  const isPaused = nodes.some(({ health }) => health === 'paused');
  return isPaused
    ? command('Resume all paused', 'They continue where they stopped.', { type: 'resume', nodes: [{ kind: 'all' }] })
    : null;
}

/** A leader commits only entries of its own term, and earlier ones with them (§5.4.2). */
function isCommitting({ raft: { log, commitIndex, currentTerm } }: ServerNode): boolean {
  return commitIndex < log.base + log.entries.size && last(log.entries)?.term === currentTerm;
}

/** What to watch for when everything that has crashed is back. Only a member whose log is shorter than another one’s catches up. */
function afterRestart(world: World): string {
  const members = clusterMembers(world);
  const end = ({ base, entries }: Log) => base + entries.size;
  const longest = Math.max(0, ...members.map(({ health, raft }) => (health === 'up' ? end(raft.log) : 0)));
  const inUse = membersInUse(world, CLUSTER);
  const down = members.filter(({ id, health }) => health === 'down' && partOf(inUse, id) !== 'none');
  const behind = down.filter(({ disk }) => end(disk.durable.log) < longest);
  const [leader] = leadersOf(world);
  const isOld = leader !== undefined && actingLeaders(world, CLUSTER).length === 0;
  const isCutOff = ({ id }: ServerNode) => leader !== undefined && isCut(world, leader.id, id);
  // A leader without a majority may be replaced by one that does reach them.
  const mayBeReplaced =
    leader !== undefined && behind.every(isCutOff) && !isEnough(listsOf(world), reached(world, leader));
  if (behind.length > 0 && !isOld && !mayBeReplaced)
    return behind.every(isCutOff)
      ? 'The network keeps them from catching up.'
      : 'Watch the log catch up with the others.';
  return serversOf(world).some(({ health }) => health === 'down')
    ? 'They continue with what’s on disk.'
    : 'Clients can send requests again.';
}

/** Whether the server that a client asks first neither answers nor says who leads: it's away, or thinks that it leads itself. */
function isMisled(world: World, { id, leaders }: ClerkNode): boolean {
  const first = nodeOf(world, leaders[CLUSTER] ?? '');
  if (first?.kind !== 'server' || actingLeaders(world, CLUSTER).includes(first)) return false;
  return first.health !== 'up' || first.raft.role.kind === 'leader' || isCut(world, id, first.id);
}

/** What to watch for when the leader has crashed. */
function afterCrash(world: World, leader: ServerNode): string {
  const other = actingLeaders(world, leader.group).find((one) => one !== leader && one.health === 'up');
  if (other) return `${other.id} still leads.`;
  if (!canElect(world, leader)) {
    const isSlow = ({ disk }: ServerNode) => disk.delay[0] >= world.setup.election[1];
    return votersOf(world).every(isSlow)
      ? 'Disks are too slow for an election.'
      : 'The others can’t elect a new one now.';
  }
  if (!timesOut(world)) return 'Then make another server time out.';
  // The rest of the scenario may crash more servers.
  const isLeftAlone = world.nemesis === null && nextStatement(world.director, world.script) === undefined;
  return isLeftAlone ? 'The others will elect a new one.' : 'The others can elect a new one.';
}

function command(label: string, about: string, what: Command): Suggestion {
  return { label, about, does: { kind: 'command', command: what } };
}

function jump(label: string, about: string, to: readonly MilestoneKind[]): Suggestion {
  return { label, about, does: { kind: 'jump', to } };
}
