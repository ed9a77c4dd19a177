import { expect, it } from 'vitest';
import { advanceRun } from '../../../engine/timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../../../engine/timeline/source.ts';
import type { Event } from '../../../model/event.ts';
import { serversOf } from '../../../model/world.ts';
import { read } from '../../session/page.fixture.ts';
import { shownDecision } from './visiblePart.ts';

/** Returns the card's receiver and the count's holders, some time after n1 has appended an entry. */
function drawn(wait: number, about: string, named: string[] = []) {
  const start = 'raft 1\nnodes 3  latency 10  heartbeat 100  noop off\ntimeout n1\n@50 start n1 a';
  const scenario = read(`${start}\nwait ${wait}\n${about && `about ${about}`}\nstop So.`);
  let place = { world: simulatedSource(scenario, CHECKED_STEPPER).start, done: 0 };
  const events: Event[] = [];
  while (!place.world.director.stop) {
    const next = advanceRun(place, [], CHECKED_STEPPER);
    events.push(...next.events);
    place = next;
  }
  const { world } = place;
  const focus = { servers: serversOf(world), named, selection: null, isRecording: false, onlyIndex: undefined };
  const decision = shownDecision(world, events, { ...focus, about: world.director.stop?.about });
  return { card: decision?.exchange?.request.to, count: decision?.tally?.holders };
}

it('draws a card only for the servers that a stop is about, or that its text names', () => {
  for (const about of ['', 'n1', 'log of n2', 'c1']) expect(drawn(5, about).card, about).toBe('n2');
  expect(drawn(5, 'log of n3').card).toBeUndefined();
  expect(drawn(5, 'log of n3', ['n1', 'n2']).card).toBe('n2');
});

it('draws a commit’s count unless it’s of another entry, or lacks a named server that has confirmed since', () => {
  for (const about of ['', 'entry 1 of servers']) expect(drawn(25, about).count, about).toEqual(['n1', 'n2']);
  expect(drawn(25, 'entry 2 of n1').count).toBeUndefined();
  expect(drawn(25, 'entry 1 of servers', ['n2', 'n3']).count).toBeUndefined();
});
