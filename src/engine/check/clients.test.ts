// What the checks remember of the clients' requests.
import { expect, it } from 'vitest';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';

it('how often a request was sent is still known when it has been answered', () => {
  const parsed = parse(`raft 1
nodes 3  clerks 2  seed 5  loss 20%
await leader
repeat 6 { call c1 put x *; call c2 get x; wait 300 }
await answered
end
`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const events: Event[] = [];
  const { world } = runTrial(parsed.scenario, { until: null, onEvents: (some) => events.push(...some) });
  const sent = events.flatMap((event) => {
    if (event.type !== 'MessageSent' || event.envelope.message.type !== 'ClerkRequest') return [];
    return [`${event.envelope.from} ${event.envelope.message.op.requestId}`];
  });
  const calls = toArray(world.operations).map(({ clerk, op }) => `${clerk} ${op.requestId}`);
  const tries = calls.map((call) => sent.filter((other) => other === call).length);
  expect(toArray(world.ghost.clients.tries)).toEqual(tries);
  expect(Math.max(...tries)).toBeGreaterThan(2);
});
