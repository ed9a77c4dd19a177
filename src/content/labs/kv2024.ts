// Lab 2 of 2024: a key/value store on one server, without replication. Requests that are repeated run once, and to remember
// them costs little memory: what the server remembers is looked at as the snapshot that it takes.

import { later, type Untranslated } from '../../translations/translate.ts';
import { generic, kvSetup, type Plan, unreliableOneKey } from './kvScenarios.ts';
import type { Lab } from './lab.ts';

const SUITE = 'Key/value 2024';
const LAB = '2 (2024)';

/** A test that is the generic scenario, with rounds of one second. */
function kv(id: string, name: string, plan: Omit<Plan, 'servers'>, what: Untranslated, catches: Untranslated): Lab {
  return {
    id: `2024/${id}`,
    suite: SUITE,
    name,
    what,
    catches,
    text: generic(LAB, { round: 1000, servers: 1, ...plan }),
  };
}

/** Bytes that a value of the memory tests has here: the most that a line may hold. The labs take 10 MiB. */
const LARGE = 1000;
const VALUE = 'v'.repeat(LARGE);

/** A test that looks at the server's memory. `script` stands between the choice of the leader and the last checks. */
function memory(
  id: string,
  name: string,
  clients: number,
  script: string,
  what: Untranslated,
  catches: Untranslated,
): Lab {
  const text = `raft 1
title Lab ${LAB}: memory, ${name}
${kvSetup({ clients, servers: 1 })}

await leader
${script}
expect linearizable
expect no violation
end
`;
  return { id: `2024/${id}`, suite: SUITE, name, what, catches, text };
}

/** What the server remembers now. Its log is empty once it has taken a snapshot. */
const REMEMBERED = 'snapshotSize of n1 + state of n1';

/** As many clients as there can be; the labs have 100,000. */
const MANY = 20;

/** Lines in which each of the many clients calls the same. */
function each(call: string): string {
  return Array.from({ length: MANY }, (_, i) => `call c${i + 1} ${call}`).join('\n');
}

/** The tests, in their order. */
export const KV_2024: readonly Lab[] = [
  kv(
    'basic',
    'Basic',
    { title: 'one client', clients: 1 },
    later`One client appends to its own key. Each append must return the value before it.`,
    later`An append that returns the new value.`,
  ),
  kv(
    'concurrent',
    'Concurrent',
    { title: 'many clients', clients: 5 },
    later`Five clients work at the same time, each with its own key.`,
    later`A reply sent to the wrong client.`,
  ),
  kv(
    'unreliable',
    'Unreliable',
    { title: 'unreliable net, many clients', clients: 5, unreliable: true },
    later`Five clients use a network that loses messages. A repeated append must get the same answer as the first time.`,
    later`Appends that run twice, repeated appends that return the current value.`,
  ),
  {
    id: '2024/unreliable-one-key',
    suite: SUITE,
    name: 'UnreliableOneKey',
    what: later`Five clients each append ten times to the same key, and the network loses messages. The value returned by an append must not already contain it.`,
    catches: later`Appends that are lost or run twice, appends of one client in the wrong order.`,
    text: unreliableOneKey(LAB, 1),
  },
  memory(
    'mem-get',
    'MemGet',
    2,
    `call c1 put x ${VALUE}
await answered
call c1 get x
call c2 get x
await answered
call c2 put x ""
await answered
snapshot n1
expect ${REMEMBERED} < ${LARGE}`,
    later`Two clients read a large value, which is then replaced. The server must not keep the old value as a stored answer. (Here 1,000 bytes stand for 10 MiB.)`,
    later`Stored answers to reads.`,
  ),
  memory(
    'mem-put',
    'MemPut',
    2,
    `call c1 put x ${VALUE}
await answered
call c2 put x ""
await answered
snapshot n1
expect ${REMEMBERED} < ${LARGE}`,
    later`A large value is replaced with an empty one. The server must not keep any of the old value. (Here 1,000 bytes stand for 10 MiB.)`,
    later`Stored answers to writes that include the value.`,
  ),
  memory(
    'mem-append',
    'MemAppend',
    2,
    `call c1 append x ${VALUE}
await answered
call c2 append x ${VALUE}
await answered
snapshot n1
expect ${REMEMBERED} <= ${3 * LARGE + 100}`,
    later`A client appends two large values. Besides the current value, the server may store only one old one. (Here 1,000 bytes stand for 10 MiB, plus 100 bytes for names and numbers.)`,
    later`More than one stored old value.`,
  ),
  memory(
    'mem-put-many-clients',
    'MemPutManyClients',
    MANY,
    `call c1 get x
await answered
snapshot n1
let before = ${REMEMBERED}
${each(`put x ${VALUE}`)}
await answered
snapshot n1
expect ${REMEMBERED} - $before <= ${MANY * 200}`,
    later`Twenty clients each write 1,000 bytes to one key. The server may use at most 200 bytes per client. (The original has 100,000 clients.)`,
    later`Memory per client that grows with what the client has written.`,
  ),
  memory(
    'mem-get-many-clients',
    'MemGetManyClients',
    MANY,
    `call c1 put x ${VALUE}
await answered
snapshot n1
let before = ${REMEMBERED}
${each('get x')}
await answered
snapshot n1
expect ${REMEMBERED} - $before < ${MANY * 10}`,
    later`Twenty clients each read once. The server may use less than ten bytes for a client that has only read. (The original has 100,000 clients.)`,
    later`Stored records of reads.`,
  ),
  memory(
    'mem-many-appends',
    'MemManyAppends',
    1,
    `repeat 100 {
  call c1 append x ${'v'.repeat(96)}*
  await answered
}
snapshot n1
expect ${REMEMBERED} < 30000
expect appends once`,
    later`One client appends 100 bytes, 100 times. The server may store less than three times the final value. (The original appends 1,000 bytes, 1,000 times.)`,
    later`Old answers that are never deleted.`,
  ),
];
