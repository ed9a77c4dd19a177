// The options of the setup that every random run draws, in a single cluster and in a sharded store.

import { between, rand } from '../engine/base/rand.ts';
import type { Command } from '../model/command.ts';
import { serverIds } from '../model/processes.ts';
import { DEFAULT_SETUP, type Setup } from '../model/setup.ts';

/** The labs' network, which has its own delays and losses. */
const LABS = ['labrpc', 'labrpc unreliable', 'labrpc long-delays', 'labrpc unreliable long-delays'] as const;

/** Draws a number between two limits, both included. The same purpose always gives the same number. */
export type Draw = (purpose: string, low: number, high: number) => number;

/** The draws of a run. */
export function drawsOf(seed: number): Draw {
  return (purpose, low, high) => between(rand(seed, 'soak', purpose), low, high);
}

/** How the servers elect, replicate and read, and how good their network and disks are. What the cluster consists of is left out. */
export function drawOptions(draw: Draw): Setup {
  const fast = draw('fastest message', 1, 15);
  const slowest = draw('slowest write', 0, 12);
  const reads = draw('reads', 1, 5);
  const patience = draw('patience', 1, 4);
  return {
    ...DEFAULT_SETUP,
    profile: draw('profile', 0, 3) === 0 ? 'etcd' : 'paper',
    latency: [fast, fast + draw('spread', 0, 35)],
    // Leases last almost as long as the shortest election timeout. One that should have ended is easier to notice if it's long.
    election: [150 * patience, 300 * patience],
    retry: draw('retry', 40, 200),
    loss: draw('loss', 0, 120),
    duplicate: draw('duplicate', 0, 120),
    network: draw('network', 0, 5) === 0 ? (LABS[draw('network of the labs', 0, 3)] ?? 'plain') : 'plain',
    disk: [Math.min(slowest, draw('fastest write', 0, 4)), slowest],
    snapshot: draw('compact', 0, 3) === 0 ? 0 : draw('snapshot', 600, 4000),
    snapshotEvery: draw('compact by index', 0, 5) === 0 ? draw('snapshot-every', 5, 40) : 0,
    snapshotKeep: draw('kept entries', 0, 2) === 0 ? draw('snapshot-keep', 1, 20) : 0,
    batch: draw('small batches', 0, 2) === 0 ? draw('batch', 1, 4) : DEFAULT_SETUP.batch,
    window: draw('pipelining', 0, 1) === 1 ? draw('window', 2, 8) : 1,
    bandwidth: draw('limited bandwidth', 0, 2) === 0 ? draw('bandwidth', 5, 100) : 0,
    chunk: draw('parts', 0, 1) === 1 ? draw('chunk', 50, 400) : 0,
    priorities: draw('priorities', 0, 2) === 0 && (draw('order', 0, 1) === 0 || [`n${draw('first', 1, 5)}`]),
    noop: draw('noop', 0, 4) > 0,
    prevote: draw('prevote', 0, 1) === 1,
    checkQuorum: draw('check-quorum', 0, 1) === 1,
    readIndex: reads === 2,
    leaseReads: reads === 3 || reads === 5,
    followerReads: reads >= 4,
  };
}

/** The clocks of all servers differ as much as leases allow. */
export function drawClocks(draw: Draw, setup: Setup): Command[] {
  return serverIds({ ...setup, spares: 0 }).map((id) => {
    return { type: 'clock', nodes: [{ kind: 'id', id }], rate: draw(`clock of ${id}`, 955, 1047) };
  });
}
