// Actions on a process: a server, a client, or a process of a MapReduce job.

import type { JobNode } from '../../model/jobs/jobNodes.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { applyDelayOf, unappliedChange } from '../../model/raft/applier.ts';
import { leaderOf } from '../../model/raft/group.ts';
import { memberKindOf, whyNotCampaign, whyNotLead } from '../../model/raft/members.ts';
import { snapshotEnd } from '../../model/raft/raft.ts';
import { type ClerkNode, linkRule, type Node, type ServerNode, type World } from '../../model/world.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { commandRefusalClause } from '../../wording/problems/commandRefusal.ts';
import { msRangeText } from '../../wording/text/amounts.ts';
import { type ActionOffer, type MenuSection, selectorForId, type TargetAction } from './action.ts';
import { MEMBERSHIP_ACTIONS } from './memberActions.ts';
import { isPlainRaft } from './plainEntry.ts';
import { isDown, REQUEST_HERE, REQUESTS } from './requestActions.ts';

/** What is lost in a crash, and what a process has after a restart. */
const CRASH_TEXTS: { readonly [K in Node['kind']]: { readonly crash: Untranslated; readonly restart: Untranslated } } =
  {
    server: {
      crash: later`It loses its memory and any write that isn’t on disk yet.`,
      restart: later`It starts again with the data on its disk.`,
    },
    clerk: {
      crash: later`It forgets its requests, also those that still wait.`,
      restart: later`It starts again without a request.`,
    },
    coordinator: {
      crash: later`It loses its list of tasks, which is only in memory.`,
      restart: later`It starts the job over. The files in the store stay.`,
    },
    worker: {
      crash: later`Its current task is lost. The coordinator isn’t told and keeps waiting.`,
      restart: later`It starts again without a task and asks for one.`,
    },
    store: {
      crash: later`Its files stay, but requests are lost and writes stay unfinished.`,
      restart: later`It starts again with its files.`,
    },
  };

const PROCESS = [
  {
    id: 'crash',
    label: later`Crash`,
    keys: ['x'],
    offer: ({ id, health, kind }) => ({
      fullLabel: t`Crash ${id}`,
      about: t(CRASH_TEXTS[kind].crash),
      command: { type: 'crash', nodes: [selectorForId(id)] },
      unavailable: health === 'down' ? t`${id} is already down` : null,
    }),
  },
  {
    id: 'restart',
    label: later`Restart`,
    keys: ['Shift+X'],
    offer: (node) => (node.health === 'down' ? restart(node, t`Restart ${node.id}`) : null),
  },
  {
    id: 'crash-restart',
    label: later`Crash and restart`,
    offer: (node) => (node.health === 'down' ? null : restart(node, t`Crash and restart ${node.id}`)),
  },
  {
    id: 'pause',
    label: later`Pause [as a process]`,
    keys: ['p'],
    offer: ({ id, health }) =>
      health === 'paused'
        ? null
        : {
            fullLabel: t`Pause ${id}`,
            about: t`It stops but keeps its memory. Messages to it wait.`,
            command: { type: 'pause', nodes: [selectorForId(id)] },
            unavailable: health === 'down' ? t`${id} is down` : null,
          },
  },
  {
    id: 'resume',
    label: later`Resume [as a process]`,
    keys: ['Shift+P'],
    offer: ({ id, health }) =>
      health === 'paused'
        ? {
            fullLabel: t`Resume ${id}`,
            about: t`It continues where it stopped and handles all waiting messages.`,
            command: { type: 'resume', nodes: [selectorForId(id)] },
            unavailable: null,
          }
        : null,
  },
] as const satisfies readonly TargetAction<Node>[];

function restart({ id, kind }: Node, fullLabel: string): ActionOffer {
  return {
    fullLabel,
    about: t(CRASH_TEXTS[kind].restart),
    command: { type: 'restart', nodes: [selectorForId(id)] },
    unavailable: null,
  };
}

const RAFT = [
  {
    id: 'timeout',
    label: later`Time out [as action]`,
    keys: ['e'],
    offer: (server) => ({
      fullLabel: t`Time out ${server.id}`,
      about: t`It stops waiting for the leader and starts an election.`,
      command: { type: 'timeout', nodes: [selectorForId(server.id)] },
      unavailable:
        notUp(server) ??
        (server.raft.role.kind === 'leader' ? t`${server.id} is the leader, so it can’t time out` : null) ??
        (unappliedChange(server.raft) !== null && !server.bugs.includes('campaign-before-apply')
          ? refusalReason({ code: 'must-apply-change', node: server.id })
          : null) ??
        refusalReason(whyNotCampaign(server.raft, server.id)),
    }),
  },
  {
    id: 'transfer',
    label: later`Make it the leader`,
    offer: (server, world) => ({
      fullLabel: t`Make ${server.id} the leader`,
      about: t`The leader sends it all entries, then asks it to take over.`,
      command: { type: 'transfer', to: selectorForId(server.id) },
      unavailable: notUp(server) ?? noTransfer(server, world),
    }),
  },
  {
    id: 'snapshot',
    label: later`Take snapshot`,
    keys: ['s'],
    offer: (server) => ({
      fullLabel: t`Take a snapshot on ${server.id}`,
      about: t`Replaces all applied log entries with a snapshot of the state.`,
      command: { type: 'snapshot', nodes: [selectorForId(server.id)] },
      unavailable:
        notUp(server) ??
        (server.raft.lastApplied <= snapshotEnd(server.raft)
          ? t`${server.id} hasn’t applied anything since its last snapshot`
          : null),
    }),
  },
] as const satisfies readonly TargetAction<ServerNode>[];

function noTransfer({ id, group, raft }: ServerNode, { nodes, unplugged }: World): string | null {
  if (raft.role.kind === 'leader') return t`${id} is already the leader`;
  const leader = leaderOf({ nodes }, group);
  if (leader?.health !== 'up') return t`there’s no leader that could hand over`;
  if (unplugged.includes(leader.id)) return t`the leader, ${leader.id}, is disconnected`;
  // Servers can disagree about who the members are.
  if (memberKindOf(leader.raft.members, id) === 'none') return t`${leader.id} doesn’t count ${id} as a member`;
  return refusalReason(whyNotLead(leader.raft.members, id));
}

const refusalReason = (refusal: CommandRefusal | null) => refusal && commandRefusalClause(refusal);

const notUp = (node: Node): string | null => (node.health === 'paused' ? t`${node.id} is paused` : isDown(node));

const NETWORK = [
  {
    id: 'isolate',
    label: later`Disconnect`,
    offer: ({ id }, world) => {
      const cuts = cutLinks(world, id);
      return {
        fullLabel: t`Disconnect ${id}`,
        about: t`All messages to and from it are lost.`,
        command: { type: 'disconnect', nodes: [selectorForId(id)] },
        unavailable:
          cuts.length === 0
            ? t`there’s nothing to disconnect ${id} from`
            : cuts.every(Boolean)
              ? t`${id} is already disconnected`
              : null,
      };
    },
  },
  {
    id: 'reconnect',
    label: later`Reconnect`,
    offer: ({ id }, world) => {
      const unplugged = world.unplugged.includes(id);
      // Ignore links that are cut only because the other server is disconnected. That server must be reconnected.
      if (!unplugged && !cutLinks({ ...world, unplugged: [] }, id).some(Boolean)) return null;
      return {
        fullLabel: t`Reconnect ${id}`,
        about: unplugged ? t`It can send and receive messages again.` : t`Restores all its cut links.`,
        command: unplugged
          ? { type: 'connect', nodes: [selectorForId(id)] }
          : { type: 'mend', from: [selectorForId(id)], to: [{ kind: 'rest' }], both: true },
        unavailable: null,
      };
    },
  },
] as const satisfies readonly TargetAction<Node>[];

/** For each link to and from a process, whether it's cut. */
function cutLinks(world: World, id: string): readonly boolean[] {
  const others = world.nodes.filter((node) => node.id !== id);
  return others.flatMap((other) => [linkRule(world, id, other.id).cut, linkRule(world, other.id, id).cut]);
}

/** A disk delay that is long enough to see in the animation. */
const SLOW_DISK_MS = [40, 80] as const;

const DISK = [
  {
    id: 'disk-slow',
    label: later`Slow down disk`,
    offer: ({ id, disk }) => ({
      fullLabel: t`Slow down the disk of ${id}`,
      about: t`A disk write takes ${msRangeText(SLOW_DISK_MS)}, and its answers have to wait for it.`,
      command: { type: 'disk', nodes: [selectorForId(id)], delay: SLOW_DISK_MS },
      unavailable: isSameRange(disk.delay, SLOW_DISK_MS) ? t`its disk is already that slow` : null,
    }),
  },
  {
    id: 'disk-usual',
    label: later`Reset disk speed`,
    offer: ({ id, disk }, { setup }) =>
      isSameRange(disk.delay, setup.disk)
        ? null
        : {
            fullLabel: t`Reset the disk speed of ${id}`,
            about:
              setup.disk[1] === 0
                ? t`Data is on disk at once, as in the settings.`
                : t`A disk write takes ${msRangeText(setup.disk)}, as in the settings.`,
            command: { type: 'disk', nodes: [selectorForId(id)], delay: setup.disk },
            unavailable: null,
          },
  },
  {
    id: 'disk-fails',
    label: later`Let next write fail`,
    offer: ({ id, disk }) => ({
      fullLabel: t`Let the next disk write on ${id} fail`,
      about: t`The server then stops, because it can’t know what is on its disk.`,
      command: { type: 'disk', nodes: [selectorForId(id)], health: 'failing' },
      unavailable: disk.fault?.kind === 'failing' ? t`its next write already fails` : null,
    }),
  },
  {
    id: 'disk-lies',
    label: later`Let disk lie`,
    offer: ({ id, disk }) =>
      disk.fault?.kind === 'lying'
        ? null
        : {
            fullLabel: t`Let the disk of ${id} lie`,
            about: t`It reports writes as done that a crash will lose.`,
            command: { type: 'disk', nodes: [selectorForId(id)], health: 'lying' },
            unavailable: null,
          },
  },
  {
    id: 'disk-repair',
    label: later`Repair disk`,
    offer: ({ id, disk }) =>
      disk.fault === undefined
        ? null
        : {
            fullLabel: t`Repair the disk of ${id}`,
            about: t`It writes everything that it has reported, and works again.`,
            command: { type: 'disk', nodes: [selectorForId(id)], health: 'reliable' },
            unavailable: null,
          },
  },
  {
    id: 'backup',
    label: later`Back up disk`,
    offer: ({ id }) => ({
      fullLabel: t`Back up the disk of ${id}`,
      about: t`Copies its term, vote, log and snapshot, so that you can restore them later.`,
      command: { type: 'backup', nodes: [selectorForId(id)] },
      unavailable: null,
    }),
  },
  {
    id: 'restore',
    label: later`Restore backup`,
    offer: ({ id, disk, health }) =>
      disk.backup === undefined
        ? null
        : {
            fullLabel: t`Restore the backup of ${id}`,
            about: t`Its disk is as it was when it was copied.`,
            command: { type: 'restore', nodes: [selectorForId(id)] },
            unavailable: health === 'down' ? null : t`crash ${id} first`,
          },
  },
  {
    id: 'wipe',
    label: later`Wipe disk`,
    offer: ({ id, health }) => ({
      fullLabel: t`Wipe the disk of ${id}`,
      about: t`Deletes its term, vote, log and snapshot.`,
      command: { type: 'wipe', nodes: [selectorForId(id)] },
      unavailable: health === 'down' ? null : t`crash ${id} first`,
    }),
  },
] as const satisfies readonly TargetAction<ServerNode>[];

/** Several heartbeats pass meanwhile, so committed entries visibly queue up. */
const SLOW_APPLY_MS = [200, 200] as const;

const APPLYING = [
  {
    id: 'apply-slow',
    label: later`Slow down applying`,
    offer: (server) => ({
      fullLabel: t`Slow down applying on ${server.id}`,
      about: t`Its state machine needs ${msRangeText(SLOW_APPLY_MS)} for each committed entry.`,
      command: { type: 'apply', nodes: [selectorForId(server.id)], delay: SLOW_APPLY_MS },
      unavailable: applyDelayOf(server)[0] >= SLOW_APPLY_MS[0] ? t`its state machine is already slow` : null,
    }),
  },
  {
    id: 'apply-usual',
    label: later`Reset applying speed`,
    offer: (server, { setup }) =>
      isSameRange(applyDelayOf(server), setup.apply)
        ? null
        : {
            fullLabel: t`Reset the applying speed of ${server.id}`,
            about: t`Its state machine needs ${msRangeText(setup.apply)} for each committed entry.`,
            command: { type: 'apply', nodes: [selectorForId(server.id)], delay: setup.apply },
            unavailable: null,
          },
  },
] as const satisfies readonly TargetAction<ServerNode>[];

const isSameRange = (a: readonly [number, number], b: readonly [number, number]) => a[0] === b[0] && a[1] === b[1];

const CLOCK = [
  {
    id: 'clock-slow',
    label: later`Halve clock speed`,
    offer: (node) => ({
      fullLabel: t`Halve clock speed, ${node.id}`,
      about: node.kind === 'worker' ? t`Its tasks take twice as long.` : t`New timers take twice as long.`,
      ...clock(node, 500),
    }),
  },
  {
    id: 'clock-fast',
    label: later`Double clock speed`,
    offer: (node) => ({
      fullLabel: t`Double clock speed, ${node.id}`,
      about: node.kind === 'worker' ? t`Its tasks take half as long.` : t`New timers take half as long.`,
      ...clock(node, 2000),
    }),
  },
  {
    id: 'clock-true',
    label: later`Reset clock speed`,
    offer: (node) =>
      node.rate === 1000
        ? null
        : {
            fullLabel: t`Reset clock speed, ${node.id}`,
            about:
              node.kind === 'worker' ? t`Its tasks take their normal time.` : t`New timers take their normal time.`,
            ...clock(node, 1000),
          },
  },
] as const satisfies readonly TargetAction<Node>[];

function clock({ id, rate: now }: Node, rate: number): Pick<ActionOffer, 'command' | 'unavailable'> {
  return {
    command: { type: 'clock', nodes: [selectorForId(id)], rate },
    unavailable: now === rate ? t`its clock already runs at that speed` : null,
  };
}

// Reversing actions (Resume, Reconnect) appear only when they apply, so that the menu fits a short window.

export const SERVER_MENU = [
  { title: later`Process`, actions: PROCESS },
  { title: later`Raft`, actions: RAFT },
  { title: later`Network`, actions: NETWORK },
  // A run with spare servers is about membership changes.
  { title: later`Cluster`, isAdvanced: ({ setup }) => setup.spares === 0, actions: MEMBERSHIP_ACTIONS },
  { title: later`Clock and disk`, isAdvanced: true, actions: [...DISK, ...APPLYING, ...CLOCK] },
  { title: later`Client`, isAdvanced: ({ setup }) => !isPlainRaft(setup), actions: REQUEST_HERE },
] as const satisfies readonly MenuSection<ServerNode>[];

export const CLERK_MENU = [
  { title: later`Requests`, actions: REQUESTS },
  { title: later`Process`, actions: PROCESS },
  { title: later`Network`, actions: NETWORK },
] as const satisfies readonly MenuSection<ClerkNode>[];

export const JOB_NODE_MENU = [
  { title: later`Process`, actions: PROCESS },
  { title: later`Network`, actions: NETWORK },
  { title: later`Clock`, actions: CLOCK },
] as const satisfies readonly MenuSection<JobNode>[];
