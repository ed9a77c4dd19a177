// The setup options' names and units. Sentences about changes need these, but not the texts of the settings dialog.
import type { SetupField } from '../../model/scenario/setup.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';

/** A name stands inside a sentence, as in "To change the …, start a new run". */
export const OPTION_NAMES: Readonly<Record<SetupField, { readonly name: Untranslated; readonly unit?: Untranslated }>> =
  {
    servers: { name: later`number of servers` },
    spares: { name: later`number of spare servers` },
    hiddenSpares: { name: later`number of hidden spares` },
    shards: { name: later`number of shards` },
    groups: { name: later`number of groups` },
    controllers: { name: later`number of controllers` },
    handover: { name: later`hand-over [as setting]` },
    clerks: { name: later`number of clients` },
    seed: { name: later`seed` },
    profile: { name: later`profile [as setting]` },
    latency: { name: later`delay`, unit: later`ms` },
    loss: { name: later`loss [as setting]`, unit: later`%` },
    duplicate: { name: later`duplicates [as setting]`, unit: later`%` },
    bandwidth: { name: later`bandwidth`, unit: later`bytes/ms` },
    election: { name: later`election timeout`, unit: later`ms` },
    heartbeat: { name: later`heartbeat [as setting]`, unit: later`ms` },
    network: { name: later`kind of network` },
    disk: { name: later`disk write [as setting]`, unit: later`ms` },
    apply: { name: later`time to apply an entry`, unit: later`ms` },
    snapshot: { name: later`snapshot threshold`, unit: later`bytes` },
    snapshotEvery: { name: later`snapshot interval`, unit: later`entries [as unit]` },
    snapshotKeep: { name: later`log behind snapshot`, unit: later`entries [as unit]` },
    batch: { name: later`batch [as setting]`, unit: later`entries [as unit]` },
    window: { name: later`window [as setting]`, unit: later`batches [as unit]` },
    chunk: { name: later`size of snapshot parts`, unit: later`bytes` },
    retry: { name: later`client timeout`, unit: later`ms` },
    noop: { name: later`no-op` },
    conflictHints: { name: later`conflict hints` },
    prevote: { name: later`PreVote` },
    checkQuorum: { name: later`CheckQuorum` },
    readIndex: { name: later`ReadIndex` },
    leaseReads: { name: later`lease reads` },
    followerReads: { name: later`follower reads` },
    priorities: { name: later`priorities` },
  };

export const optionName = (field: SetupField): string => t(OPTION_NAMES[field].name);
