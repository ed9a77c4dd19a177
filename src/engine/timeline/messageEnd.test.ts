// The two ends of a message, held against the events of random runs.
import { expect, it } from 'vitest';
import { byBreadth, LONG } from '../../../scripts/suites.ts';
import type { Event } from '../../model/event.ts';
import { type Envelope, messageId } from '../../model/network/message.ts';
import { parse } from '../../scenario/parse.ts';
import { randomCommand, seededRandomInt } from '../tests/randomCommand.fixture.ts';
import { replayEvents } from './advance.ts';
import { findMessageEnd } from './messageEnd.ts';
import { simulatedSource } from './source.ts';
import { createTimeline, seek } from './timeline.ts';
import { performUserCommand } from './userCommands.ts';

function timelineOf(text: string) {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed));
  return createTimeline(simulatedSource(parsed.scenario));
}

const SETUPS = ['duplicate 20%  loss 10%', 'disk 5..60', 'network labrpc', 'latency 1..3  duplicate 10%'];
const SCRIPT = 'timeout n1\n@100 pause n2\n@200 resume n2\npause n3\n@350 crash n3\n@400 restart n3';

/** A run with random commands, some of which are given in the past, and so fork a branch. */
function randomTimeline(seed: number) {
  const timeline = timelineOf(`nodes 3  seed ${seed}  ${SETUPS[seed % SETUPS.length]}\n${SCRIPT}`);
  for (let turn = 1; turn <= 20; turn++) {
    const draw = seededRandomInt(`ends ${seed}`, turn);
    seek(timeline, { step: turn * 8 + draw('step', 12) });
    const { world } = timeline.place;
    const envelope = world.bus.at(-1);
    const type = (['delay', 'duplicate', 'deliver', 'drop'] as const)[draw('kind', 8)];
    const command = type && envelope && { type, message: messageId(envelope), by: 30 };
    performUserCommand(timeline, command ?? randomCommand(world, draw), timeline.tick);
  }
  return timeline;
}

/** Reads from the events alone where a message arrives or is lost. `events` begin with its sending or copying. */
function endsInEvents(events: readonly Event[], sent: Envelope) {
  const ends: Event[] = [];
  let isHeld = false;
  for (const event of events) {
    if (event.type === 'NodeResumed' && event.node === sent.to) isHeld = false;
    if (event.type === 'NodeCrashed' && event.node === sent.to && isHeld) return [...ends, event];
    if (!('envelope' in event) || event.envelope.message !== sent.message) continue;
    if (messageId(event.envelope) !== messageId(sent)) continue;
    if (event.type === 'MessageDelivered' || event.type === 'MessageLost') return [...ends, event];
    isHeld = event.type === 'MessageHeld';
    if (isHeld) ends.push(event);
  }
  return [];
}

function checkSeeds(first: number, last: number) {
  const seen = new Set<string>();
  for (let seed = first; seed <= last; seed++) {
    const timeline = randomTimeline(seed);
    const { branch, source } = timeline;
    const events = replayEvents({ world: source.start, done: 0 }, 220, branch.userCommands, source);
    const checks = [];
    for (const [index, sent] of events.entries()) {
      if (sent.type !== 'MessageSent' && sent.type !== 'MessageDuplicated') continue;
      const { envelope } = sent;
      const label = `seed ${seed}, ${messageId(envelope)}`;
      const sending = events.find(({ step, n }) => step === envelope.cause.step && n === envelope.cause.n);
      expect(sending?.type === 'MessageSent' && sending.envelope.message, label).toBe(envelope.message);
      const ends = endsInEvents(events.slice(index), envelope);
      if (ends.length === 0) continue;
      // Most messages simply arrive, so a sample of those is enough.
      if (ends[0]?.type === 'MessageDelivered' && index % 5 > 0) continue;
      for (const { step } of [sent, ...ends]) {
        const end = ends.find((later) => later.step > step) ?? ends.at(-1);
        checks.push({ step, envelope, label, end });
      }
      for (const { type } of [sent, ...ends]) seen.add(type);
    }
    for (const { step, envelope, label, end } of checks.sort((a, b) => a.step - b.step)) {
      seek(timeline, { step });
      expect(findMessageEnd(timeline, envelope, 60_000), label).toEqual({ kind: 'step', step: end?.step });
    }
    if (branch.id > 0) seen.add('branch');
    if (events.some(({ type }) => type === 'MessageDelayed')) seen.add('delay');
  }
  expect([...seen].sort().join(' ')).toBe(
    'MessageDelivered MessageDuplicated MessageHeld MessageLost MessageSent NodeCrashed branch delay',
  );
}

it('finds both ends of the messages of random runs', () => checkSeeds(1, 4));

it('finds both ends of the messages of many more runs', LONG, () =>
  checkSeeds(5, byBreadth({ sample: 20, full: 100 })),
);

it.each([
  ['flying', 'delay n1>n2@0 5000'],
  ['held', 'pause n2\n@5000 resume n2'],
])('gives up on a %s message at the horizon, and leaves the run as it is', (kind, lines) => {
  const timeline = timelineOf(`nodes 3  latency 10\ntimeout n1\n${lines}`);
  seek(timeline, { tick: 5 });
  const envelope = timeline.place.world.bus.find(({ to }) => to === 'n2') as Envelope;
  seek(timeline, { tick: 50 });
  const { place } = timeline;
  expect(findMessageEnd(timeline, envelope, 1000)).toEqual({ kind, until: 1050 });
  expect(findMessageEnd(timeline, envelope, 5000).kind).toBe('step');
  expect(timeline.place).toBe(place);
  expect(timeline.branch.head).toBe(place);
});
