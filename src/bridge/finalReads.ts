// The end of every run: all faults end, and a client reads each key. That shows a write that was lost, and a cluster that stays stuck.
import type { Activity } from './agenda.ts';
import type { Cluster } from './cluster.ts';

/** In seconds, how long the cluster may take for an answer. Maelstrom's demos need 2 to 4 for each election. */
const RECOVERY = 30;
/** In ms: how often the client looks whether it has its answer, and its pause after a failure. */
const WAIT = { poll: 5, retry: 100 };

export function* finalReads({ agenda, trace, servers, network, clients, deeds, setup, fail }: Cluster): Activity {
  trace.write('note', { text: 'All faults end. The final reads begin.' });
  network.repair();
  for (const server of servers.values()) {
    server.pause(false);
    if (!server.isUp()) server.boot();
    yield 0;
  }
  const calls = deeds.flatMap(({ command }) => (command.type === 'call' && 'key' in command.call ? command.call : []));
  const client = `c${setup.clerks + 1}`;
  const ids = [...servers.keys()];
  let tries = 0;

  /** Asks one server after the other, until the store answers. */
  function* insist(type: 'get' | 'put', key: string): Generator<number, boolean> {
    for (const deadline = agenda.now() + RECOVERY * 1000; agenda.now() <= deadline; tries++) {
      const value = type === 'put' ? `${deeds.length + 1 + tries}` : '';
      clients.call(client, { type, key, value, expected: null }, ids[tries % ids.length] as string);
      while (!clients.isIdle(client)) yield WAIT.poll;
      if (clients.lastResult(client)?.hasSucceeded) return true;
      yield WAIT.retry;
    }
    fail({ code: 'no-recovery', request: type === 'put' ? 'write' : 'read', seconds: RECOVERY });
    return false;
  }

  // A store that refuses every write would pass all reads with “no such key”.
  const write = calls.find(({ type }) => type === 'put');
  const hasWritten = clients.results.some(({ call, hasSucceeded }) => call.type === 'put' && hasSucceeded);
  if (write && !hasWritten && !(yield* insist('put', write.key))) return;
  for (const key of new Set(calls.length > 0 ? calls.map(({ key }) => key) : ['0']))
    if (!(yield* insist('get', key))) return;
}
