// The arrival of a delayed or duplicated message is listed, and says what its receiver made of it.
import { expect, it } from 'vitest';
import { builtInScenario } from '../../../content/builtInScenario.ts';
import { runTrial } from '../../../engine/trials/trial.ts';
import type { Event } from '../../../model/event.ts';
import { stepText } from '../../announcer/stepText.ts';
import { DEFAULT_TOPICS, isListed } from './topics.ts';

/** What is said of each step with a listed arrival. ` / ` separates lines. */
function arrivals(lines: string, nodes = 3, setup = ''): string[] {
  const text = `raft 1 / ${setup} / nodes ${nodes} / timeout n1 / await applied 1 on 3 / ${lines}`.replaceAll(
    ' / ',
    '\n',
  );
  const events: Event[] = [];
  runTrial(builtInScenario(text), { until: null, onEvents: (more) => events.push(...more) });
  return events
    .filter((event) => event.type === 'MessageDelivered' && isListed(event, DEFAULT_TOPICS))
    .map(({ step }) => stepText(events, step).replace(/\s/g, ' '));
}

const LATE_REPLY =
  'call c1 put x 1 / await n2.lastIndex = 2 / delay next AppendEntriesReply n2 > n1 200ms / await n1.matchIndex for n2 = 2 / call c1 put x 2';

it('a late reply leaves matchIndex as it is', () => {
  expect(arrivals(LATE_REPLY)).toEqual([
    'Delivered n2→n1: a confirmation of everything up to entry 2 (sent in term 1), 200 ms late. n1’s matchIndex for n2 stays at 3.',
  ]);
});

it('a copy is listed with the decision about it, which is said once', () => {
  const [text = '', ...others] = arrivals('duplicate next AppendEntries n1 > n2 / call c1 put x 1');
  expect(others).toEqual([]);
  expect(text).toMatch(/^Delivered a copy of n1→n2: entry 2 .*\. n2 .*already/);
  expect(text.match(/already/g)).toHaveLength(1);
});

it('a reply that comes without a decision names its sender once', () => {
  const lines = 'delay next AppendEntries n1 > n3 1s / call c1 put x 1 / wait 2s';
  expect(arrivals(lines, 3, 'profile etcd')).toEqual([expect.stringContaining('late. n3 sends n1 a confirmation of')]);
});

it('a copy of a vote is said not to count', () => {
  const lines = 'partition n2, n3 | rest / duplicate next RequestVoteReply n3 > n2 / timeout n2 / wait 100';
  expect(arrivals(lines, 5)).toEqual([expect.stringMatching(/n2 has counted the reply of n3 before/)]);
});

it('a delay is still known after a pause of the receiver, and counts only as far as it has passed', () => {
  const delayed = 'wait 40 / heartbeat n1 / delay next heartbeat n1 > n2 50';
  expect(arrivals(`${delayed} / pause n2 / wait 100 / resume n2`)).toEqual([expect.stringContaining('50 ms late')]);
  expect(arrivals(`${delayed} / deliver next heartbeat n1 > n2`)).toEqual([]);
});
