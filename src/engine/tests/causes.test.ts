// What "Why?" rests on: a line that fails, a broken rule and a lost election are each put down to what led to them.
import { expect, it } from 'vitest';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import type { Event } from '../../model/event.ts';
import { parse } from '../../scenario/parse.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { toPlainText } from '../../wording/text/richText.ts';

function eventsOf(text: string): Event[] {
  const parsed = parse(`raft 1\nnodes 3  clerks 1  seed 5\n${text}\nend\n`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const events: Event[] = [];
  runHeadless(parsed.scenario, { until: null, onEvents: (more) => events.push(...more) });
  return events;
}

/** The kinds of the first causes of the last event of a kind, that event first. */
function chainOf(events: readonly Event[], type: Event['type'], most: number): Event[] {
  const chain: Event[] = [];
  let next = events.findLast((event) => event.type === type);
  while (next && chain.length < most) {
    chain.push(next);
    const { cause }: Event = next;
    next = cause ? events.find(({ step, n }) => step === cause.step && n === cause.n) : undefined;
  }
  return chain;
}
const types = (chain: readonly Event[]) => chain.map(({ type }) => type);

it('a line that waits for a leader in vain is put down to the elections that nobody won, and these to the slow disk', () => {
  const events = eventsOf('disk all 400\nawait leader within 3000');
  const chain = chainOf(events, 'ExpectationFailed', 8);
  expect(types(chain)).toContain('BecameCandidate');
  expect(chain.map((event) => toPlainText(describeEvent(event))).join('\n')).toMatch(/disk is too slow/);
});

it('a rule that a command breaks is put down to the command', () => {
  const events = eventsOf(
    'await leader\ncall c1 put x 1\nawait answered\nwait 200\ncrash n1\nwipe n1\ncrash n2\nwipe n2',
  );
  const broken = events.filter(({ type }) => type === 'InvariantViolated');
  expect(broken.length).toBeGreaterThan(0);
  const [, cause] = chainOf(events, 'InvariantViolated', 2);
  expect(cause).toMatchObject({ type: 'CommandPerformed', command: { type: 'wipe' } });
});

it('what a step ends or breaks for the script is put down to that step', () => {
  const events = eventsOf('await leader\nalways no leader');
  expect(types(chainOf(events, 'AwaitEnded', 2))).toEqual(['AwaitEnded', 'BecameLeader']);
  const later = eventsOf('always no leader\nwait 2000');
  expect(types(chainOf(later, 'ExpectationFailed', 2))).toEqual(['ExpectationFailed', 'BecameLeader']);
});

it('a client that was refused tries again because of that, not because it has waited for an answer', () => {
  const events = eventsOf('await leader\ncall c1 put x 1 via any follower\nwait 500');
  const [again] = events.filter((event) => event.type === 'TimerFired' && event.timer === 'retry');
  expect(again && toPlainText(describeEvent(again))).toMatch(
    /^c1 (?:tries again|ends a pause).*\. The last server refused\.$/,
  );
});
