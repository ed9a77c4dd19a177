// What a world is created with. The command `switch` can change some of it later.
import { CARRIER_BUGS, FLOW_BUGS, MEMBER_BUGS, READ_BUGS, SHARD_BUGS } from './bugGroups.ts';
import type { GroupId, NodeId, Process } from './ids.ts';
import { JOB_BUG_IDS, type JobSetup } from './mapreduce.ts';
import { MAX_TICK, type SetupOption, type ValueOf } from './setupOption.ts';

/** The names of the replaced rules; each is one known bug (see engine/raft/bugs.ts for what it does and where it happened). */
export const BUG_IDS = [
  'vote-twice',
  'vote-cleared',
  'no-log-check',
  'longer-log-wins',
  'only-terms-compared',
  'half-quorum',
  'waits-for-anyone',
  'stale-votes',
  'leader-stays',
  'leads-alone',
  'leader-unseated',
  'hands-over-early',
  'old-leader-accepted',
  'heartbeat-unchecked',
  'only-index-compared',
  'truncate-always',
  'conflicts-stay',
  'confirms-all',
  'sent-is-stored',
  'stale-acks',
  'match-goes-back',
  'one-step-back',
  'commit-old-term',
  'half-commits',
  'commits-alone',
  'commit-past-sent',
  'ack-before-fsync',
  'count-before-fsync',
  'block-on-fsync',
  'ignore-fsync-error',
  'log-before-term',
  'vote-not-durable',
  'term-not-durable',
  'log-not-durable',
  'snapshot-forgotten',
  'stale-install',
  'old-tail-stays',
  'good-tail-lost',
  'leader-compacts-alone',
  'no-dedup',
  'only-last-known',
  'puts-repeat',
  'sessions-not-saved',
  'answer-by-index',
  'local-read',
  ...FLOW_BUGS,
  ...READ_BUGS,
  ...SHARD_BUGS,
  ...CARRIER_BUGS,
  ...MEMBER_BUGS,
  ...JOB_BUG_IDS,
] as const;

/** One replaced rule. */
export type BugId = (typeof BUG_IDS)[number];

/**
 * The options of a setup. To add one, add a row, and its texts in wording/setupOptions.ts. The type `Setup`, the defaults, the
 * parser and printer, the settings dialog and the tests of the language follow from them. The order is that of a printed scenario.
 */
export const SETUP_OPTIONS = {
  /** Servers n1..nN. Of a sharded store: in each group. 0 is possible only with a job. */
  servers: {
    keyword: 'nodes',
    alias: 'servers',
    kind: 'number',
    default: 5,
    bounds: [0, 25],
  },
  /** Servers that run, but aren't members of the cluster until they're added. Their numbers follow those of the members. */
  spares: {
    keyword: 'spares',
    kind: 'number',
    default: 0,
    bounds: [0, 10],
    needs: 'no shards',
  },
  /** Shards of a sharded store (lab 4). 0: one cluster that holds everything. */
  shards: {
    keyword: 'shards',
    kind: 'number',
    default: 0,
    bounds: [0, 64],
  },
  /** Groups 100, 101, ... of a sharded store: n1 to n(servers) are the first, and so on. They own nothing until they join. */
  groups: {
    keyword: 'groups',
    kind: 'number',
    default: 3,
    bounds: [0, 9],
    needs: 'shards',
  },
  /** Servers s1..sN of the shard controller, if there is a sharded store. */
  controllers: {
    keyword: 'controllers',
    kind: 'number',
    default: 3,
    bounds: [1, 7],
    needs: 'shards',
  },
  /**
   * Who moves shards. groups: their leaders among themselves, by the configurations of a shard controller (lab 4).
   * clerk: the clerk that changes the configuration, which it keeps in a key/value store in the controller's place (6.5840 of 2025).
   */
  handover: {
    keyword: 'handover',
    kind: 'choice',
    default: 'groups',
    choices: ['groups', 'clerk'],
    aliases: { client: 'clerk' },
    needs: 'shards',
  },
  /** Clerks c1..cN that wait to be called. */
  clerks: {
    keyword: 'clerks',
    alias: 'clients',
    kind: 'number',
    default: 1,
    bounds: [0, 20],
  },
  seed: {
    keyword: 'seed',
    kind: 'number',
    default: 1,
    bounds: [0, 4_294_967_295],
  },
  /** Which Raft this is. It sets the defaults of other options (`PROFILES`); with `etcd`, engine/raft/etcd.ts replaces some rules. */
  profile: {
    keyword: 'profile',
    kind: 'choice',
    default: 'paper',
    choices: ['paper', 'labs', 'etcd'],
  },
  /** Delay of a message in one direction. At least 1, so that nothing answers at the instant it is asked. */
  latency: {
    keyword: 'latency',
    kind: 'range',
    default: [10, 30],
    least: 1,
    needs: 'plain network',
    changedBy: 'link',
  },
  loss: {
    keyword: 'loss',
    kind: 'percent',
    default: 0,
    needs: 'plain network',
    changedBy: 'link',
  },
  duplicate: {
    keyword: 'duplicate',
    kind: 'percent',
    default: 0,
    needs: 'plain network',
    changedBy: 'link',
  },
  /** In bytes per ms. A message first passes its link, behind those sent before it, and then takes its delay. 0: at once. */
  bandwidth: {
    keyword: 'bandwidth',
    kind: 'number',
    default: 0,
    bounds: [0, 1_000_000],
    needs: 'plain network',
    changedBy: 'change',
  },
  election: {
    keyword: 'election',
    kind: 'range',
    default: [150, 300],
    least: 1,
  },
  heartbeat: {
    keyword: 'heartbeat',
    kind: 'number',
    default: 50,
    bounds: [1, MAX_TICK],
  },
  /**
   * plain: delay, loss and duplicates as set below. labrpc: the labs' network (labs' labrpc package), 1 ms each way, which tells
   * callers when their calls have failed. It can lose messages from the start, or take long to tell about a server that can't be
   * reached. `network` lines change that during a run.
   */
  network: {
    keyword: 'network',
    kind: 'choice',
    default: 'plain',
    choices: ['plain', 'labrpc', 'labrpc unreliable', 'labrpc long-delays', 'labrpc unreliable long-delays'],
  },
  disk: {
    keyword: 'disk',
    kind: 'range',
    default: [0, 0],
    least: 0,
    changedBy: 'disk',
  },
  /** A server compacts its log when its persisted Raft state (without the snapshot) reaches 95% of this. 0: never. */
  snapshot: {
    keyword: 'snapshot',
    kind: 'number',
    default: 0,
    bounds: [0, 1_000_000_000],
  },
  /** Servers compact when they have applied an index that this number divides (lab 2D: 10). 0: by size alone. */
  snapshotEvery: {
    keyword: 'snapshot-every',
    kind: 'number',
    default: 0,
    bounds: [0, 10_000],
  },
  /** As etcd's SnapshotCatchUpEntries. What it does: `compact` in engine/raft/snapshot.ts. */
  snapshotKeep: {
    keyword: 'snapshot-keep',
    kind: 'number',
    default: 0,
    bounds: [0, 10_000],
    changedBy: 'change',
  },
  batch: {
    keyword: 'batch',
    kind: 'number',
    default: 100,
    bounds: [1, 10_000],
  },
  /** Dissertation §10.2. What it does: engine/raft/window.ts. */
  window: {
    keyword: 'window',
    kind: 'number',
    default: 1,
    bounds: [1, 10_000],
    changedBy: 'change',
  },
  /** Figure 13 of the paper. What it does: engine/raft/chunks.ts. 0: in one message. */
  chunk: {
    keyword: 'chunk',
    kind: 'number',
    default: 0,
    bounds: [0, 1_000_000_000],
    changedBy: 'change',
  },
  /** How long a clerk waits for an answer. */
  retry: {
    keyword: 'retry',
    kind: 'number',
    default: 300,
    bounds: [1, MAX_TICK],
  },
  /** Dissertation §6.4. */
  noop: {
    keyword: 'noop',
    kind: 'switch',
    default: true,
  },
  /** Dissertation §9.6. */
  prevote: {
    keyword: 'prevote',
    kind: 'switch',
    default: false,
    changedBy: 'switch',
  },
  /** Dissertation §6.2 and §4.2.3. */
  checkQuorum: {
    keyword: 'check-quorum',
    kind: 'switch',
    default: false,
    changedBy: 'switch',
  },
  /** Dissertation §6.4. */
  readIndex: {
    keyword: 'read-index',
    kind: 'switch',
    default: false,
    changedBy: 'switch',
  },
  /** Dissertation §6.4.1. It includes `readIndex`, for when the lease has run out, and `checkQuorum`. */
  leaseReads: {
    keyword: 'lease-reads',
    kind: 'switch',
    default: false,
    changedBy: 'switch',
  },
  /** Dissertation §6.4, end. It includes `readIndex`. */
  followerReads: {
    keyword: 'follower-reads',
    kind: 'switch',
    default: false,
    changedBy: 'switch',
  },
  /** What it does: engine/raft/priorities.ts. */
  priorities: {
    keyword: 'priorities',
    kind: 'order',
    default: false,
    changedBy: 'switch',
  },
} as const satisfies Readonly<Record<string, SetupOption>>;

/** The name of an option in the code. */
export type SetupField = keyof typeof SETUP_OPTIONS;

type Options = { readonly [F in SetupField]: ValueOf<(typeof SETUP_OPTIONS)[F]> };

/** The cluster as it is built. */
export interface Setup extends Options {
  /** A MapReduce job beside (mostly instead of) the cluster; null: none. */
  readonly job: JobSetup | null;
  /** Replaced rules, for every server (key '*') or for one. */
  readonly bugs: readonly { readonly bug: BugId; readonly node: NodeId | '*' }[];
  /** Processes with names of their own. Absent: the options say how many there are, and `processesOf` names them. */
  readonly processes?: readonly Process[];
  /** The run is a recording of another program, or goes on from one. */
  readonly isRecorded?: true;
}

/** All options, in the order of the table. */
export const SETUP_FIELDS = Object.keys(SETUP_OPTIONS) as readonly SetupField[];

/** The setup that a scenario starts from; a printed scenario names only what differs. */
export const DEFAULT_SETUP: Setup = {
  ...(Object.fromEntries(SETUP_FIELDS.map((field) => [field, SETUP_OPTIONS[field].default])) as unknown as Options),
  job: null,
  bugs: [],
};

/** The defaults that a profile changes. */
const PROFILES: Readonly<Record<Setup['profile'], Partial<Options>>> = {
  paper: {},
  labs: { election: [300, 600], heartbeat: 100, network: 'labrpc', noop: false },
  etcd: { election: [1000, 1900], heartbeat: 100, window: 512, prevote: true, checkQuorum: true, readIndex: true },
};

/**
 * What a setup with this job and profile has in the options that it doesn't mention. A job has its own processes: no servers and no clerks, unless its coordinator
 * is replicated, on three servers.
 */
export function defaultsWith(job: JobSetup | null, profile: Setup['profile'] = 'paper'): Setup {
  if (job === null && profile === 'paper') return DEFAULT_SETUP;
  const setup = { ...DEFAULT_SETUP, ...PROFILES[profile] };
  return job === null ? setup : { ...setup, servers: job.coordinator === 'replicated' ? 3 : 0, clerks: 0, job };
}

/** The limits that every entrance (parser, settings, link) holds to. Those of single options are in their rows. */
export const LIMITS = {
  /** Servers of all groups together, the shard controller's left out. */
  allServers: 50,
  /** Longest scenario text, in characters. */
  text: 100_000,
  /** Longest key, value or note, in characters. */
  word: 1_000,
  /** Latest instant a line may name, in ms. */
  tick: MAX_TICK,
  repeat: 100_000,
} as const;

/** The group of a cluster that is not sharded. */
export const CLUSTER: GroupId = 1;
