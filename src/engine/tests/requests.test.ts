// Asking a chosen server first, giving up, and losing an answer.

import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../scripts/suites.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import { isMessageOfRequest, skipsOfRequest } from '../../model/kv/requestTrail.ts';
import { parse } from '../../scenario/parse.ts';
import { runTrial } from '../trials/trial.ts';
import { seededRandomInt } from './randomCommand.fixture.ts';

function run(text: string) {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const events: Event[] = [];
  const { world, failures, violations } = runTrial(parsed.scenario, {
    until: null,
    onEvents: (more) => events.push(...more),
  });
  expect([...failures, ...violations], text).toEqual([]);
  return { world, events };
}

const askedServers = (events: Event[]) =>
  events.flatMap((e) => (e.type === 'MessageSent' && e.envelope.message.type === 'ClerkRequest' ? e.envelope.to : []));
const skips = (events: Event[]) => events.flatMap((e) => (e.type === 'EntryApplied' && e.repeated ? e : []));

const CALM = 'nodes 3  clerks 2  latency 10\ntimeout n1; await leader n1; wait 100\n';
const SHARDED = 'nodes 3  clerks 2  shards 4  groups 2\ncall c1 join 100, 101; await answered; wait 600\n';

it('asks the chosen server first and follows its redirect, also for a queued request', () => {
  const { events } = run(`${CALM}call c1 put x 1 to n3; call c1 get x to n2; await answered; expect answer c1 = 1`);
  expect(askedServers(events)).toEqual(['n3', 'n1', 'n2', 'n1']);
});

it('goes on after giving up, and the request may still take effect', () => {
  const { world } = run(`${CALM}call c1 put x 1 via n1; call c1 get x via n2; call c1 get x
    give-up c1; wait 200; give-up c1; await answered; expect answer c1 = 1; expect linearizable`);
  expect(toArray(world.operations).map(({ result }) => result?.value)).toEqual([undefined, undefined, '1']);
});

it('skips an overtaken request as too old', () => {
  const { events } = run(`${CALM}call c1 put x 1 to n1; delay next message c1 > n1 200; give-up c1
    call c1 put y 2; wait 500; expect value x=none on n1; expect linearizable`);
  expect(skips(events).map(({ overtakenBy }) => overtakenBy)).toEqual([2, 2, 2]);
});

it.each([
  [CALM, 'to n2'],
  [SHARDED, ''],
])('loses the answer, not a redirect or a configuration (%#)', (start, to) => {
  const { events } = run(`${start}drop next answer servers > c2; call c2 append x a ${to}; call c2 get x
    await answered; expect answer c2 = a`);
  expect(skips(events).map(({ overtakenBy }) => overtakenBy)).toEqual([undefined, undefined, undefined]);
});

it('tells the messages of a request from heartbeats and from those of other requests', () => {
  const { world, events } = run(
    `${CALM}call c2 put x 1; await answered; wait 100; call c1 put x 1 to n2; await answered`,
  );
  const [, request] = toArray(world.operations);
  const marked = events.flatMap((e) =>
    e.type === 'MessageSent' && request && isMessageOfRequest(world, e.envelope, request.op)
      ? `${e.envelope.from}>${e.envelope.to}`
      : [],
  );
  expect(marked.join(' ')).toBe('c1>n2 n2>c1 c1>n1 n1>n2 n1>n3 n2>n1 n3>n1 n1>c1');
});

function checkRandomRun(seed: number) {
  const lines = Array.from({ length: 40 }, (_, i) => {
    const draw = seededRandomInt(`requests ${seed}`, i);
    const [clerk, key] = [`c${1 + draw('clerk', 2)}`, `k${draw('key', 2)}`];
    const request = [`get ${key}`, `append ${key} a${i}`, `put ${key} p${i}`][draw('op', 3)];
    const fault = [
      `give-up ${clerk}`,
      `delay next message ${clerk} > servers 400; give-up ${clerk}`,
      `drop next answer servers > ${clerk}`,
      'restart any server',
      'wait 100',
    ][draw('fault', 5)];
    return `call ${clerk} ${request} to ${draw('to', 2) ? 'any server' : 'leader'}; ${fault}; wait ${1 + draw('wait', 200)}`;
  });
  const { world, events } = run(`seed ${seed}  ${seed % 2 ? CALM : SHARDED}${lines.join('\n')}
    await answered within 60000; expect linearizable`);
  for (const { givenUpAt, result } of toArray(world.operations)) expect(result === null).toBe(givenUpAt !== undefined);
  const executed = new Set<string>();
  events.forEach((event, i) => {
    if (event.type === 'OperationCalled' && event.first)
      expect(askedServers(events.slice(i, i + 3))[0]).toBe(event.first);
    if (
      event.type !== 'EntryApplied' ||
      !('clientId' in event.entry.op) ||
      event.result?.refusal ||
      event.entry.op.type === 'query'
    )
      return;
    const { clientId, requestId } = event.entry.op;
    // The request that a skip names as having run has really run.
    if (event.repeated) expect(executed).toContain(`${clientId} ${event.overtakenBy ?? requestId}`);
    else executed.add(`${clientId} ${requestId}`);
  });
  for (const operation of toArray(world.operations)) {
    const { reason } = skipsOfRequest(world, operation) ?? {};
    expect(reason !== undefined).toBe(skips(events).some(({ entry }) => entry.op === operation.op));
    if (reason && reason !== 'unknown')
      expect(executed.has(`${operation.clerk} ${operation.op.requestId}`)).toBe(reason === 'repeated');
  }
  return skips(events).map(({ overtakenBy }) => (overtakenBy ? 'too old' : 'repeated'));
}

it('stays linearizable, and answers every request that isn’t given up', () => {
  expect([1, 2].flatMap(checkRandomRun)).not.toEqual([]);
});

it('does so on many seeds, with both kinds of skip', LONG, () => {
  const kinds = Array.from({ length: byBreadth({ sample: 12, full: 40 }) }, (_, i) => checkRandomRun(3 + i));
  expect(new Set(kinds.flat())).toEqual(new Set(['too old', 'repeated']));
});
