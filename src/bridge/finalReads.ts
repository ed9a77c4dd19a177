// The end of every run: all faults end, and a client reads each key. That shows a write that was lost, and a cluster that stays stuck.
import type { KvCall } from '../model/command.ts';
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
  const written = deeds.flatMap(({ command }) =>
    command.type === 'call' && 'key' in command.call ? command.call.key : [],
  );
  const client = `c${setup.clerks + 1}`;
  const ids = [...servers.keys()];
  let tries = 0;
  for (const key of new Set(written.length > 0 ? written : ['0'])) {
    const call: KvCall = { type: 'get', key, value: '', expected: null };
    const deadline = agenda.now() + RECOVERY * 1000;
    for (;;) {
      clients.call(client, call, ids[tries % ids.length] as string);
      while (!clients.isIdle(client)) yield WAIT.poll;
      if (clients.lastResult(client)?.hasSucceeded) break;
      if (agenda.now() > deadline) return fail({ code: 'no-recovery', seconds: RECOVERY });
      tries++;
      yield WAIT.retry;
    }
  }
}
