// Texts for the setup options, used by the settings dialog, the search and the editor.
import type { SETUP_OPTIONS, SetupField } from '../../model/scenario/setup.ts';
import { later, type Untranslated } from '../../translations/translate.ts';

/** The headings of the settings dialog, in display order. */
export const SETUP_SECTIONS = [
  later`Cluster`,
  later`Sharded store`,
  later`Timing`,
  later`Elections`,
  later`Reads`,
  later`Network`,
  later`Disk and log`,
] as const;

export interface SetupOptionText {
  readonly section: (typeof SETUP_SECTIONS)[number];
  /** The label in the settings dialog. The label of an on/off option is a whole sentence. */
  readonly label: Untranslated;
  readonly hint?: Untranslated;
  /** The texts of the option's choices, in display order. */
  readonly choices?: Readonly<Record<string, ChoiceText>>;
}

interface ChoiceText {
  readonly label: Untranslated;
  readonly hint: Untranslated;
}

/** Requires a text for each choice, if the option has choices. */
type RequiredChoices<O> = O extends { readonly choices: readonly (infer C extends string)[] }
  ? { readonly choices: Readonly<Record<C, ChoiceText>> }
  : unknown;

/** The texts of each option, in the order of `SETUP_OPTIONS`. */
export const SETUP_OPTION_TEXTS: {
  readonly [F in SetupField]: SetupOptionText & RequiredChoices<(typeof SETUP_OPTIONS)[F]>;
} = {
  servers: {
    section: later`Cluster`,
    label: later`Servers [as setting]`,
    hint: later`Odd numbers are best. Five survive two crashes.`,
  },
  spares: {
    section: later`Cluster`,
    label: later`Spare servers`,
    hint: later`They can be added to the cluster later.`,
  },
  hiddenSpares: {
    section: later`Cluster`,
    label: later`Hidden spares`,
    hint: later`Clients and random faults ignore this many of the spare servers until they’re added.`,
  },
  shards: {
    section: later`Sharded store`,
    label: later`Shards [as setting]`,
    hint: later`0 for a single cluster without shards.`,
  },
  groups: {
    section: later`Sharded store`,
    label: later`Groups [as setting]`,
    hint: later`At most 50 servers in total. A group owns no shards until it joins.`,
  },
  controllers: {
    section: later`Sharded store`,
    label: later`Controllers [as setting]`,
    hint: later`Servers of the shard controller.`,
  },
  handover: {
    section: later`Sharded store`,
    label: later`Shards moved by`,
    choices: {
      groups: { label: later`the groups`, hint: later`Like the MIT labs until 2024.` },
      clerk: { label: later`the client that changes the configuration`, hint: later`Like the MIT labs since 2025.` },
    },
  },
  clerks: {
    section: later`Cluster`,
    label: later`Clients [as setting]`,
    hint: later`They send requests to the servers.`,
  },
  seed: {
    section: later`Cluster`,
    label: later`Seed`,
    hint: later`The same seed gives the same run.`,
  },
  profile: {
    section: later`Cluster`,
    label: later`Raft variant`,
    choices: {
      paper: {
        label: later`the paper`,
        hint: later`The rules of Figure 2. The empty first entry of a new leader is from §8.`,
      },
      labs: { label: later`MIT’s labs`, hint: later`The labs’ network and times, and no empty entries.` },
      etcd: { label: later`etcd`, hint: later`With etcd’s rules, messages and times.` },
    },
  },
  latency: {
    section: later`Network`,
    label: later`Delay`,
    hint: later`One way, chosen at random for each message.`,
  },
  loss: {
    section: later`Network`,
    label: later`Loss [as setting]`,
    hint: later`Messages that never arrive.`,
  },
  duplicate: {
    section: later`Network`,
    label: later`Duplicates [as setting]`,
    hint: later`Messages that arrive twice.`,
  },
  bandwidth: {
    section: later`Network`,
    label: later`Bandwidth`,
    hint: later`Large messages take longer. 0 if size doesn’t matter.`,
  },
  election: {
    section: later`Timing`,
    label: later`Election timeout`,
    hint: later`How long a follower waits for the leader (§5.2).`,
  },
  heartbeat: {
    section: later`Timing`,
    label: later`Heartbeat [as setting]`,
    hint: later`How often the leader sends one.`,
  },
  network: {
    section: later`Network`,
    label: later`Kind [as setting]`,
    choices: {
      plain: { label: later`plain [as network]`, hint: later`Uses the delay and loss above.` },
      labrpc: { label: later`MIT labs`, hint: later`It has its own delay and loss.` },
      'labrpc unreliable': { label: later`MIT labs, unreliable`, hint: later`It has its own delay and loss.` },
      'labrpc long-delays': { label: later`MIT labs, slow to fail`, hint: later`It has its own delay and loss.` },
      'labrpc unreliable long-delays': {
        label: later`MIT labs, unreliable, slow to fail`,
        hint: later`It has its own delay and loss.`,
      },
    },
  },
  disk: {
    section: later`Disk and log`,
    label: later`Disk write [as setting]`,
    hint: later`0 if data is on disk at once.`,
  },
  apply: {
    section: later`Disk and log`,
    label: later`Applying an entry`,
    hint: later`0 if a committed entry is applied at once.`,
  },
  snapshot: {
    section: later`Disk and log`,
    label: later`Snapshot at`,
    hint: later`A server takes one when its log gets close to this size. 0 for never.`,
  },
  snapshotEvery: {
    section: later`Disk and log`,
    label: later`Snapshot every`,
    hint: later`Applied entries between snapshots. 0 for size only.`,
  },
  snapshotKeep: {
    section: later`Disk and log`,
    label: later`Kept after snapshot`,
    hint: later`They stay, for followers that are a little behind.`,
  },
  batch: {
    section: later`Disk and log`,
    label: later`Batch [as setting]`,
    hint: later`The maximum number of entries in one AppendEntries.`,
  },
  window: {
    section: later`Network`,
    label: later`Window [as setting]`,
    hint: later`How many a leader sends without waiting for answers.`,
  },
  chunk: {
    section: later`Network`,
    label: later`Snapshot parts`,
    hint: later`The maximum number of bytes of a snapshot in one message. 0 for all.`,
  },
  retry: {
    section: later`Timing`,
    label: later`Client timeout`,
    hint: later`Then it tries the next server.`,
  },
  noop: {
    section: later`Disk and log`,
    label: later`A new leader first appends an empty entry`,
  },
  conflictHints: {
    section: later`Disk and log`,
    label: later`A follower’s refusal says how far the leader should go back`,
  },
  prevote: {
    section: later`Elections`,
    label: later`Before an election, a server asks whether it could win (PreVote)`,
  },
  checkQuorum: {
    section: later`Elections`,
    label: later`A leader without a majority steps down, and servers that hear a leader ignore candidates (CheckQuorum)`,
  },
  readIndex: {
    section: later`Reads`,
    label: later`Reads skip the log: a majority confirms that the leader still leads, and it answers (ReadIndex)`,
  },
  leaseReads: {
    section: later`Reads`,
    label: later`A leader answers reads at once while no other server can be elected (lease)`,
  },
  followerReads: {
    section: later`Reads`,
    label: later`Every server answers reads, after asking the leader how new the answer must be`,
  },
  priorities: {
    section: later`Elections`,
    label: later`A leader hands over to a server with a higher priority, if that one is up to date (priorities)`,
    hint: later`The highest first, such as n3, n1. The others follow by their numbers.`,
  },
};
