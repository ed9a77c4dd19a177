// Random requests for somebody's cluster.
import { between } from '../engine/base/rand.ts';
import type { KvCall, Load } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import { actorOn } from './actor.ts';
import type { Activity } from './agenda.ts';
import type { Cluster } from './cluster.ts';
import { byId } from './selectors.ts';

/** After so many operations the clients take new keys. A long history of one key takes too long to check. */
const OPERATIONS_PER_KEY = 40;
/** In ms, how often a client looks whether it has its answer. */
const POLL = 5;

/** The requests of one client, for as long as `goesOn`. */
export function* workload(cluster: Cluster, client: NodeId, load: Load, goesOn: () => boolean): Activity {
  const { clients, deeds } = cluster;
  const { draw, act } = actorOn(cluster, `load ${client}`);
  const { get, put, append, cas, vput = 0 } = load.mix;
  for (;;) {
    yield between(draw(), load.gap[0], load.gap[1]);
    if (!goesOn()) return;
    const first = Math.floor(clients.results.length / OPERATIONS_PER_KEY);
    const key = load.keys === 'own' ? client.slice(1) : `${first * load.keys + (draw() % load.keys)}`;
    // Each value is written only once, so a read tells which write it has seen.
    const value = `${deeds.length + 1}`;
    const known = clients.results.findLast((result) => result.call.key === key && result.value !== null)?.value;
    // Maelstrom's store has no other writes than put and cas.
    const share = draw() % (get + cas + put + append + vput);
    const type: KvCall['type'] = share < get ? 'get' : share < get + cas ? 'cas' : 'put';
    const call = { type, key, value: type === 'get' ? '' : value, expected: type === 'cas' ? (known ?? '0') : null };
    act({ type: 'call', clerk: byId(client), call, via: { kind: 'any', count: 1, of: { kind: 'servers' } } });
    while (!clients.isIdle(client)) yield POLL;
  }
}
