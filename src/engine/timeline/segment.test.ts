// Stretches: laid end to end they are the run, event by event, and say of every step what each process was and what was cut.
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { EventType } from '../../model/event.ts';
import { linkRule, type World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { type RunSegment, SEGMENT_BLOCK_STEPS } from '../../wire/segment.ts';
import { advanceRun, replayEvents } from './advance.ts';
import { DENSE_RANGE_STEPS, SPARSE_INTERVAL_STEPS } from './checkpoints.ts';
import { segmentAfter } from './segment.ts';
import { simulatedSource } from './source.ts';
import { createTimeline, seek, type Timeline } from './timeline.ts';
import { UNCHECKED_STEPPER } from './uncheckedStepper.fixture.ts';
import { performUserCommand } from './userCommands.ts';

const STORMY =
  'raft 1\nseed 5\nclerks 2\nworkload gap 5..40\nnemesis crash, restart, pause, cut, partition, heal every 300..900\n';
const KINDS: readonly EventType[] = ['MessageSent', 'MessageDelivered', 'MessageLost', 'BecameLeader', 'NodeCrashed'];

function runOf(text: string, steps: number): Timeline {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const timeline = createTimeline(simulatedSource(parsed.scenario, UNCHECKED_STEPPER));
  seek(timeline, { step: steps });
  return timeline;
}

/** All of a run in segments that follow one another. */
function allOf(timeline: Timeline): RunSegment[] {
  const segments: RunSegment[] = [];
  for (let step = 0; step < timeline.branch.head.world.step; step = segments.at(-1)?.to ?? 0) {
    segments.push(segmentAfter(timeline, { after: { step }, kinds: KINDS }));
  }
  return segments;
}

function worldsOf({ branch }: Timeline): World[] {
  let place = branch.checkpoints[0];
  const worlds: World[] = [];
  while (place && place.world.step < branch.head.world.step) {
    place = advanceRun(place, branch.userCommands, UNCHECKED_STEPPER);
    worlds.push(place.world);
  }
  return worlds;
}

describe('segments', () => {
  const timeline = runOf(STORMY, 5_000);
  const segments = allOf(timeline);
  const worlds = worldsOf(timeline);

  it('are the run when they are laid end to end', () => {
    const [zero] = timeline.branch.checkpoints;
    const all = zero ? replayEvents(zero, 5_000, [], UNCHECKED_STEPPER).filter(({ type }) => KINDS.includes(type)) : [];
    expect(segments.map(({ from, to }) => [from, to])).toEqual([
      [0, SEGMENT_BLOCK_STEPS],
      [SEGMENT_BLOCK_STEPS, 2 * SEGMENT_BLOCK_STEPS],
      [2 * SEGMENT_BLOCK_STEPS, 5_000],
    ]);
    expect(segments.flatMap(({ events }) => events)).toEqual(all);
    expect(all.length).toBeGreaterThan(1_000);
  });

  it('say what every process is at every step', () => {
    const now = new Map<string, string>();
    const changes = segments.flatMap(({ standings }) => standings);
    expect(new Set(changes.map(({ health }) => health))).toEqual(new Set(['up', 'down', 'paused']));
    let next = 0;
    for (const world of worlds) {
      for (; (changes[next]?.step ?? Number.POSITIVE_INFINITY) <= world.step; next++) {
        const { node, health, role, term } = changes[next] as (typeof changes)[number];
        now.set(node, `${health} ${role} ${term}`);
      }
      for (const node of world.nodes) {
        const isServer = node.kind === 'server';
        const is = `${node.health} ${isServer ? node.raft.role.kind : null} ${isServer ? node.raft.currentTerm : 0}`;
        if (now.get(node.id) !== is) expect.fail(`${node.id} at step ${world.step} is ${is}, not ${now.get(node.id)}`);
      }
    }
  });

  it('say what is cut at every step', () => {
    const changes = segments.flatMap(({ cuts }) => cuts);
    let cut: readonly string[] = [];
    let next = 0;
    let most = 0;
    for (const world of worlds) {
      for (; (changes[next]?.step ?? Number.POSITIVE_INFINITY) <= world.step; next++) cut = changes[next]?.links ?? [];
      const ids = world.nodes.map(({ id }) => id);
      const is = ids.flatMap((a) => ids.filter((b) => a !== b && linkRule(world, a, b).cut).map((b) => `${a}>${b}`));
      if (cut.join() !== is.join()) expect.fail(`At step ${world.step}, [${is}] are cut, not [${cut}]`);
      most = Math.max(most, is.length);
    }
    expect(most).toBeGreaterThan(0);
  });

  it('leave the cursor, and go on from the middle of a block', () => {
    const { place, tick } = timeline;
    const { from, to, fromTick, toTick } = segmentAfter(timeline, { after: { step: 3_000 }, kinds: [] });
    expect([from, to]).toEqual([3_000, 2 * SEGMENT_BLOCK_STEPS]);
    expect([fromTick, toTick]).toEqual([worlds[2_999]?.now, worlds[2 * SEGMENT_BLOCK_STEPS - 1]?.now]);
    expect([timeline.place, timeline.tick]).toEqual([place, tick]);
  });

  it('are found by an instant: the block in which it lies, or the one before', () => {
    for (const world of worlds.filter(({ step }) => step % 1_000 === 0)) {
      const { from, to, fromTick } = segmentAfter(timeline, { after: { tick: world.now }, kinds: [] });
      expect([from % SEGMENT_BLOCK_STEPS, fromTick <= world.now, to >= world.step - SEGMENT_BLOCK_STEPS]).toEqual([
        0,
        true,
        true,
      ]);
    }
  });

  it('are there of what is long past, where few worlds are kept', LONG, () => {
    const old = runOf(STORMY, DENSE_RANGE_STEPS + 3 * SEGMENT_BLOCK_STEPS);
    expect(SEGMENT_BLOCK_STEPS % SPARSE_INTERVAL_STEPS).toBe(0);
    expect(segmentAfter(old, { after: { step: SEGMENT_BLOCK_STEPS }, kinds: KINDS })).toEqual(
      segmentAfter(runOf(STORMY, 2 * SEGMENT_BLOCK_STEPS), { after: { step: SEGMENT_BLOCK_STEPS }, kinds: KINDS }),
    );
  });

  it('are of the branch that is shown, with what was done by hand on it', () => {
    const forked = runOf('raft 1\nseed 5\n', 400);
    seek(forked, { step: 200 });
    performUserCommand(forked, { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] }, forked.tick);
    const { branch, to, events } = segmentAfter(forked, { after: { step: 0 }, kinds: ['NodeCrashed'] });
    expect({ branch, to, events }).toMatchObject({ branch: 1, to: 201, events: [{ type: 'NodeCrashed', step: 201 }] });
  });

  it('after the head are empty', () => {
    expect(segmentAfter(timeline, { after: { step: 9_999_999 }, kinds: KINDS })).toMatchObject({
      from: 5_000,
      to: 5_000,
      events: [],
    });
  });
});
