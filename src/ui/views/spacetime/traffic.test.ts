// Stretches of a run as the thread would send them, joined in every order: the same messages, each once.
import { describe, expect, it } from 'vitest';
import type { Event } from '../../../model/event.ts';
import type { Envelope } from '../../../model/network/message.ts';
import { type ProcessStateChange, type RunSegment, SEGMENT_BLOCK_STEPS } from '../../../wire/segment.ts';
import { HEARTBEAT } from '../../tests/sampleWorld.fixture.ts';
import { addSegment, type DiagramHistory, flightsBetween, trimHistory } from './traffic.ts';

/** A message is sent at every tenth step, a step is a ms, and one takes 25 ms: that of 50 is lost, that of 60 held and read at 95. */
function eventsOf(from: number, to: number): Event[] {
  const events: Event[] = [];
  for (let step = from + 1; step <= to; step++) {
    const at = { at: step, step, n: 0, cause: null };
    if (step % 10 === 0) events.push({ type: 'MessageSent', envelope: envelope(step), ...at });
    const sent = step - 25;
    if (sent === 50) events.push({ type: 'MessageLost', reason: 'cut', envelope: envelope(sent), ...at });
    else if (sent === 60) events.push({ type: 'MessageHeld', envelope: envelope(sent), ...at });
    else if (sent > 0 && sent % 10 === 0) events.push({ type: 'MessageDelivered', envelope: envelope(sent), ...at });
    if (step === 95) events.push({ type: 'MessageDelivered', envelope: envelope(60), ...at, n: 1 });
    if (step % 1000 === 0) events.push({ type: 'NodeCrashed', node: 'n2', lostEntries: 0, ...at });
  }
  return events;
}

function envelope(sentAt: number): Envelope {
  const cause = { step: sentAt, n: 0 };
  return {
    from: 'n1',
    to: 'n2',
    sentAt,
    n: 1,
    copy: 0,
    deliverAt: sentAt + 25,
    seq: sentAt,
    message: HEARTBEAT,
    cause,
  };
}

const standing = (step: number, term: number): ProcessStateChange => ({
  node: 'n1',
  step,
  at: step,
  health: 'up',
  role: 'leader',
  term,
});

function stretch(from: number, to: number, branch = 0): RunSegment {
  const changes = [500, 1500, 2500, 3500, 4500].filter((step) => step > from && step <= to);
  return {
    branch,
    from,
    to,
    fromTick: from,
    toTick: to,
    standings: [
      standing(from, Math.floor((from + 500) / 1000)),
      ...changes.map((step) => standing(step, (step + 500) / 1000)),
    ],
    cuts: [
      { step: from, at: from, links: from >= 2500 ? ['n1>n2'] : [] },
      ...(from < 2500 && to >= 2500 ? [{ step: 2500, at: 2500, links: ['n1>n2'] }] : []),
    ],
    events: eventsOf(from, to),
  };
}

const END = 3 * SEGMENT_BLOCK_STEPS + 100;
const BLOCKS = [
  [0, SEGMENT_BLOCK_STEPS],
  [SEGMENT_BLOCK_STEPS, 2 * SEGMENT_BLOCK_STEPS],
  [2 * SEGMENT_BLOCK_STEPS, 3 * SEGMENT_BLOCK_STEPS],
  [3 * SEGMENT_BLOCK_STEPS, END],
] as const;
const join = (...blocks: readonly (readonly [number, number])[]) =>
  blocks.reduce<DiagramHistory | null>(
    (known, [from, to]) => addSegment(known, stretch(from, to)),
    null,
  ) as DiagramHistory;

/** All at once, as a thread that had no blocks would tell it. */
const WHOLE = {
  ...join([0, END]),
  seams: [0, SEGMENT_BLOCK_STEPS, 2 * SEGMENT_BLOCK_STEPS, 3 * SEGMENT_BLOCK_STEPS].map((step) => ({ step, at: step })),
};

describe('stretches', () => {
  it('joined from left to right are the whole', () => {
    expect(join(...BLOCKS)).toEqual(WHOLE);
  });

  it('joined from right to left are the whole', () => {
    expect(join(...BLOCKS.toReversed())).toEqual(WHOLE);
  });

  it('joined from the middle on are the whole', () => {
    const [a, b, c, d] = BLOCKS;
    expect(join(b, c, a, d)).toEqual(WHOLE);
  });

  it('go on at a head that has moved on, little by little', () => {
    const pieces = Array.from({ length: 40 }, (_, i) => [i * 60, (i + 1) * 60] as const);
    const { flights, standings, seams } = join(...pieces);
    const all = join([0, 2400]);
    expect({ flights, standings, seams }).toEqual({ flights: all.flights, standings: all.standings, seams: all.seams });
  });

  it('begin anew where they do not touch, and on another branch', () => {
    expect(addSegment(join(BLOCKS[0]), stretch(2 * SEGMENT_BLOCK_STEPS, 3 * SEGMENT_BLOCK_STEPS))).toEqual(
      join(BLOCKS[2]),
    );
    expect(addSegment(join(BLOCKS[0]), stretch(SEGMENT_BLOCK_STEPS, 2 * SEGMENT_BLOCK_STEPS, 1)).from).toBe(
      SEGMENT_BLOCK_STEPS,
    );
  });
});

describe('a flight', () => {
  const { flights } = join(...BLOCKS);
  const of = (sentAt: number) => flights.find((flight) => flight.sentAt === sentAt);

  it('ends where its message ends', () => {
    expect(of(30)).toMatchObject({ id: 'n1>n2@30', sentStep: 30, endAt: 55, fate: 'arrived' });
    expect(of(50)).toMatchObject({ endAt: 75, fate: 'cut' });
  });

  it('to a paused process ends where it waits', () => {
    expect(of(60)).toMatchObject({ endAt: 85, fate: 'arrived' });
    expect(join([0, 90]).flights.find(({ sentAt }) => sentAt === 60)).toMatchObject({ endAt: 85, fate: 'held' });
  });

  it('that nobody has seen end is under way', () => {
    expect(flights.at(-1)).toMatchObject({ sentAt: END - (END % 10), endAt: null, fate: 'under-way' });
  });

  it('is known by its end alone', () => {
    const [first] = join(BLOCKS[1]).flights;
    expect(first).toMatchObject({ sentAt: 2030, sentStep: 2030, endAt: 2055, fate: 'arrived' });
  });
});

describe('what is too much', () => {
  it('is left out block by block, and can be fetched again', () => {
    const whole = join(...BLOCKS);
    const [a, b, c, d] = BLOCKS;
    const some = trimHistory(whole, SEGMENT_BLOCK_STEPS + 10, 2 * SEGMENT_BLOCK_STEPS - 10);
    expect([some.from, some.to]).toEqual([b[0], b[1]]);
    expect(some.standings[0]).toEqual(standing(SEGMENT_BLOCK_STEPS, 2));
    expect(some.cuts).toEqual(stretch(...b).cuts);
    expect(some.markedEvents).toEqual(join(b).markedEvents);
    expect(
      [a, d].reduce((known, block) => addSegment(known, stretch(...block)), addSegment(some, stretch(...c))),
    ).toEqual(WHOLE);
  });

  it('is nothing when all of it is looked at', () => {
    const whole = join(...BLOCKS);
    expect(trimHistory(whole, 0, END)).toBe(whole);
  });
});

describe('the flights between two instants', () => {
  const traffic = join(...BLOCKS);
  it('are all that have some part there', () => {
    for (const [from, to] of [
      [0, 100],
      [1000, 1001],
      [3000, 5000],
      [END, END + 50],
    ] as const) {
      const [first, end] = flightsBetween(traffic, from, to);
      const seen = traffic.flights.slice(first, end);
      const expected = traffic.flights.filter(({ sentAt, endAt, dueAt }) => sentAt <= to && (endAt ?? dueAt) >= from);
      expect(seen).toEqual(expected);
    }
  });
});
