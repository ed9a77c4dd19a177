// Actions on the whole cluster.
import { hasCuts, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { later, t } from '../../translations/translate.ts';
import { andList } from '../../wording/text/richText.ts';
import { notify } from '../session/notices.ts';
import type { Session } from '../session/session.ts';
import {
  type Action,
  type MenuSection,
  restartCrashedCommand,
  resumePausedCommand,
  selectorForId,
  type TargetAction,
} from './action.ts';
import { JOB_ACTIONS } from './jobActions.ts';

const LEADER = [
  {
    id: 'crash-leader',
    label: later`Crash the leader`,
    keys: ['Shift+R'],
    offer: (world) => ({
      about: t`The other servers will miss its heartbeats and elect a new leader.`,
      command: { type: 'crash', nodes: [{ kind: 'leader' }] },
      unavailable: noLeader(world),
    }),
  },
  {
    id: 'cut-leader',
    label: later`Cut off the leader`,
    keys: ['i'],
    offer: (world) => ({
      about: t`It doesn’t notice at first, but it can’t commit anything new.`,
      command: { type: 'partition', sides: [[{ kind: 'leader' }], [{ kind: 'rest' }]] },
      unavailable: noLeader(world) ?? whyTooFewServers(3, world),
    }),
  },
  {
    id: 'leader-in-minority',
    label: later`Put the leader in a minority`,
    keys: ['m'],
    offer: (world) => ({
      about: t`Splits the network: the leader and one follower on one side, all others on the other.`,
      command: {
        type: 'partition',
        sides: [[{ kind: 'leader' }, { kind: 'any', count: 1, of: { kind: 'followers' } }], [{ kind: 'rest' }]],
      },
      unavailable: noLeader(world) ?? whyTooFewServers(5, world),
    }),
  },
] as const satisfies readonly TargetAction<World>[];

function noLeader(world: World): string | null {
  const servers = serversOf(world);
  if (servers.length === 0) return t`there are no servers`;
  if (world.setup.shards > 0) return t`each group has its own leader`;
  return servers.some(({ health, raft }) => health !== 'down' && raft.role.kind === 'leader')
    ? null
    : t`there’s no leader`;
}

function whyTooFewServers(count: 3 | 5, world: World): string | null {
  if (serversOf(world).length >= count) return null;
  return count === 3 ? t`you need at least three servers` : t`you need at least five servers`;
}

const NETWORK = [
  {
    id: 'split',
    label: later`Split the network`,
    offer: (world) => ({
      about: t`A random majority on one side, the rest on the other.`,
      // A server that is added later is among the rest, and so on the larger side.
      command: { type: 'partition', sides: [[{ kind: 'minority' }], [{ kind: 'rest' }]] },
      unavailable: whyTooFewServers(3, world),
    }),
  },
  {
    id: 'heal',
    label: later`Repair the network`,
    keys: ['h'],
    offer: (world) => ({
      about: t`Restores all cut links. Loss and delay stay as they are.`,
      command: { type: 'heal' },
      unavailable: hasCuts(world) ? null : t`no link is cut`,
    }),
  },
] as const satisfies readonly TargetAction<World>[];

const SERVERS = [
  {
    id: 'crash-all',
    label: later`Crash all servers`,
    offer: (world) => ({
      about: t`They lose everything that isn’t on their disks.`,
      command: { type: 'crash', nodes: [{ kind: 'servers' }] },
      unavailable:
        serversOf(world).length === 0
          ? t`there are no servers`
          : serversOf(world).every(({ health }) => health === 'down')
            ? t`all servers are already down`
            : null,
    }),
  },
  {
    id: 'restart-all',
    label: later`Restart all crashed`,
    offer: (world) => ({
      about: t`Everything that crashed starts again with the data on its disk.`,
      command: restartCrashedCommand(world),
      unavailable: world.nodes.some(({ health }) => health === 'down') ? null : t`nothing has crashed`,
    }),
  },
  {
    id: 'resume-all',
    label: later`Resume all paused`,
    offer: ({ nodes }) => ({
      about: t`Everything that’s paused continues where it stopped.`,
      command: resumePausedCommand({ nodes }),
      unavailable: nodes.some(({ health }) => health === 'paused') ? null : t`nothing is paused`,
    }),
  },
] as const satisfies readonly TargetAction<World>[];

export const CLUSTER_MENU = [
  { title: later`Job`, actions: JOB_ACTIONS },
  { title: later`Leader`, actions: LEADER },
  { title: later`Network`, actions: NETWORK },
  { title: later`Servers`, actions: SERVERS },
] as const satisfies readonly MenuSection<World>[];

const runningNonLeaders = (world: World | null) =>
  world ? serversOf(world).filter(({ health, raft }) => health === 'up' && raft.role.kind !== 'leader') : [];

/** Forces an election timeout on the servers, and shows `detail` in a notice. */
function timeOut(session: Session, servers: readonly ServerNode[], detail: string): void {
  void session.perform({ type: 'timeout', nodes: servers.map(({ id }) => selectorForId(id)) });
  notify(session.store, { tone: 'info', title: t`Election timeout`, detail, action: null });
}

/** Cluster actions that choose their own servers or issue several commands. The shortcuts match RaftScope's. */
export const CLUSTER_ACTIONS: readonly Action[] = [
  {
    id: 'restart-leader',
    group: 'cluster',
    label: later`Crash the leader and restart it`,
    keys: ['r'],
    unavailable: ({ world }) => (world ? noLeader(world) : t`there’s no leader`),
    run: (session) => void session.perform({ type: 'restart', nodes: [{ kind: 'leader' }] }),
  },
  {
    id: 'timeout-one',
    group: 'cluster',
    label: later`Time out one follower`,
    keys: ['t'],
    unavailable: ({ world }) => (runningNonLeaders(world).length > 0 ? null : t`no server is waiting for a leader`),
    run: (session, { world }) => {
      const firesAt = (server: ServerNode) => server.electionTimer?.firesAt ?? Number.POSITIVE_INFINITY;
      const [next] = runningNonLeaders(world).toSorted((a, b) => firesAt(a) - firesAt(b));
      if (next)
        timeOut(session, [next], t`${next.id} times out before the others, so it will probably win the election.`);
    },
  },
  {
    id: 'timeout-two',
    group: 'cluster',
    label: later`Time out two followers together (split vote)`,
    keys: ['a'],
    unavailable: ({ world }) => (runningNonLeaders(world).length > 1 ? null : t`you need two running followers`),
    run: (session, { world }) => {
      const pair = runningNonLeaders(world).slice(0, 2);
      const names = andList(pair.map(({ id }) => id));
      timeOut(session, pair, t`${names} time out at the same time, and each votes for itself.`);
    },
  },
  {
    id: 'start-all',
    group: 'cluster',
    label: later`Restart and resume all`,
    keys: ['b'],
    unavailable: ({ world }) =>
      world?.nodes.some(({ health }) => health !== 'up') ? null : t`everything is already running`,
    run: async (session, { world }) => {
      if (!world) return;
      const has = (wanted: 'down' | 'paused') => world.nodes.some(({ health }) => health === wanted);
      await session.performAll([
        ...(has('down') ? [restartCrashedCommand(world)] : []),
        ...(has('paused') ? [resumePausedCommand(world)] : []),
      ]);
    },
  },
];
