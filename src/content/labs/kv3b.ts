// Lab 3B (4B, then 4C since 2024): the replicated key/value store with snapshots. The persisted state, snapshots aside, stays
// below twice the threshold at which it is to be compacted (2018; later editions allow eight times).

import { later, type Untranslated } from '../../translations/translate.ts';
import { KV_PLANS, type KvTest, nameOf } from './kvPlans.ts';
import { generic, speed } from './kvScenarios.ts';
import { snapshotRpc, snapshotSize, THRESHOLD } from './kvSpecial.ts';
import type { Lab } from './lab.ts';

/** A test that is the generic scenario with snapshots and some switches on. */
function kv(id: KvTest, what: Untranslated, catches: Untranslated): Lab {
  const text = generic('3B', { ...KV_PLANS[id], maxraftstate: THRESHOLD });
  return { id: `3B/${id}`, suite: 'KV 3B (4B in 2024)', name: nameOf(id), what, catches, text };
}

const SNAPSHOT_RPC: Lab = {
  id: '3B/snapshot-rpc',
  suite: 'KV 3B (4B in 2024)',
  name: 'SnapshotRPC',
  what: later`One of three servers is disconnected while the others write 50 keys and compact their logs. Then it’s needed for a majority, and only a snapshot can bring it up to date.`,
  catches: later`A missing or wrong InstallSnapshot, servers that don’t compact their logs while another one is down.`,
  text: snapshotRpc('3B', false),
};

const SNAPSHOT_SIZE: Lab = {
  id: '3B/snapshot-size',
  suite: 'KV 3B (4B in 2024)',
  name: 'SnapshotSize',
  what: later`One key is set to two values in turn and read after each write, in 800 calls. The store stays tiny, so a snapshot may take at most 500 bytes.`,
  catches: later`A snapshot that contains the log, client records or answers that grow for ever.`,
  text: snapshotSize('3B', false),
};

const SPEED: Lab = {
  id: '3B/speed',
  suite: 'KV 3B (4B in 2024)',
  name: 'Speed',
  what: later`Like Speed in part A, while servers keep compacting their logs. A call may still take 33.3 ms.`,
  catches: later`Snapshots that delay requests.`,
  text: speed('3B', { maxraftstate: THRESHOLD }),
};

/** The tests of part B, in their order. */
export const KV_3B: readonly Lab[] = [
  SNAPSHOT_RPC,
  SNAPSHOT_SIZE,
  SPEED,
  kv(
    'snapshot-recover',
    later`One client. After each round, all servers crash and restart from a snapshot and the rest of the log.`,
    later`A snapshot whose state doesn’t match its index.`,
  ),
  kv(
    'snapshot-recover-many-clients',
    later`Twenty clients. After each round, all servers crash and restart from a snapshot and the rest of the log.`,
    later`A snapshot without the record of requests that already ran, so they run again.`,
  ),
  kv(
    'snapshot-unreliable',
    later`Five clients use a network that loses messages while servers compact their logs.`,
    later`Requests that run twice because the client had to retry, old requests that truncate the log.`,
  ),
  kv(
    'snapshot-unreliable-recover',
    later`The network loses messages, servers take snapshots, and all of them crash and restart after each round.`,
    later`Requests that run twice after a restart, a log that doesn’t continue where its snapshot ends.`,
  ),
  kv(
    'snapshot-unreliable-recover-concurrent-partition',
    later`Lost messages, snapshots and partitions during each round, and a crash of all servers after it.`,
    later`A snapshot installed while the entries it covers are being applied.`,
  ),
  kv(
    'snapshot-unreliable-recover-concurrent-partition-linearizable',
    later`Fifteen clients share keys on seven servers, with snapshots and every kind of fault. This is the hardest test of the lab.`,
    later`Stale reads, lost or repeated writes, stores that differ between servers.`,
  ),
];
