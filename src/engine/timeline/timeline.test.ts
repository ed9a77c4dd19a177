// The timeline's promise: however the cursor came to a place, the world there is the one that a run from zero comes to.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG, propertySuites } from '../../../scripts/suites.ts';
import { NEVER } from '../../model/base/ids.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Cursor, Scenario, Statement } from '../../model/scenario/scenario.ts';
import { DEFAULT_SETUP, type Setup } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { worldFingerprint } from '../base/worldFingerprint.fixture.ts';
import { createWorld } from '../world/create.ts';
import { nextStepAt } from '../world/step.ts';
import { advanceRun, nextStepTick } from './advance.ts';
import { branchInfo } from './branch.ts';
import { restoreBranches } from './restoreBranches.ts';
import { simulatedSource } from './source.ts';
import { createTimeline, seek, type Timeline } from './timeline.ts';
import { UNCHECKED_STEPPER } from './uncheckedStepper.fixture.ts';
import { MAX_BRANCHES, performUserCommand, redo, switchBranch, undo } from './userCommands.ts';

const command = (c: Command): Statement => ({ line: 1, when: null, action: { do: 'command', command: c } });

/** Two clerks that never rest on a lossy network, with a fault now and then. */
const BUSY: readonly Statement[] = [
  command({
    type: 'workload',
    clerks: [{ kind: 'clerks' }],
    load: { keys: 3, gap: [5, 40], mix: { get: 1, put: 1, append: 1, cas: 0 }, until: null },
  }),
  command({
    type: 'nemesis',
    nemesis: { every: [300, 900], kinds: ['crash', 'restart', 'partition', 'heal'], until: null },
  }),
];

const scenario = (setup: Partial<Setup> = {}): Scenario => ({
  version: 1,
  title: '',
  setup: { ...DEFAULT_SETUP, clerks: 2, loss: 20, snapshot: 4000, ...setup },
  script: BUSY,
  userCommands: [],
});

/** The slow twin: the scenario with the branch's hands, run from zero to a step. */
function fromZero(base: Scenario, timeline: Timeline): World {
  const { userCommands } = timeline.branch;
  let place = { world: createWorld({ ...base, userCommands }), done: 0 };
  while (place.world.step < timeline.place.world.step) place = advanceRun(place, userCommands, UNCHECKED_STEPPER);
  return place.world;
}

const crash = (id: string): Command => ({ type: 'crash', nodes: [{ kind: 'id', id }] });
const restart = (id: string): Command => ({ type: 'restart', nodes: [{ kind: 'id', id }] });
const printOf = (timeline: Timeline) => worldFingerprint(timeline.place.world);

describe('seek', () => {
  it('comes to an exact world by its step, from wherever the cursor was', () => {
    const base = scenario();
    const timeline = createTimeline(simulatedSource(base, UNCHECKED_STEPPER));
    seek(timeline, { step: 12_000 });
    const targets = [11_999, 3_000, 3_001, 9_500, 0, 12_345, 1, 8_192, 8_191];
    const prints = new Map<number, string>();
    let place = { world: createWorld(base), done: 0 };
    for (const target of targets.toSorted((a, b) => a - b)) {
      while (place.world.step < target) place = advanceRun(place, [], UNCHECKED_STEPPER);
      prints.set(target, worldFingerprint(place.world));
    }
    for (const target of targets) {
      expect(seek(timeline, { step: target })).toBe(true);
      expect(timeline.place.world.step).toBe(target);
      expect(printOf(timeline)).toBe(prints.get(target));
    }
  });

  it('comes to an instant when everything due by then has happened', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    for (const tick of [2_000, 1_999, 500, 0, 700, 701, 4_000, 3_999]) {
      seek(timeline, { tick });
      expect(timeline.tick).toBe(tick);
      expect(timeline.place.world.now).toBeLessThanOrEqual(tick);
      expect(nextStepTick(timeline.place, timeline.branch.userCommands, UNCHECKED_STEPPER)).toBeGreaterThan(tick);
    }
  });

  it('is over when nothing is pending any more', () => {
    const timeline = createTimeline(
      simulatedSource({ ...scenario({ servers: 1, clerks: 0 }), script: [] }, UNCHECKED_STEPPER),
    );
    performUserCommand(timeline, crash('n1'), 10);
    expect(seek(timeline, { step: 1_000 })).toBe(true);
    expect(nextStepAt(timeline.place.world)).toBe(NEVER);
    expect(seek(timeline, { tick: 5_000 })).toBe(true);
    expect(timeline.tick).toBe(5_000);
  });

  it('stops where it may run no further, and goes on when asked again', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    let rounds = 0;
    while (!seek(timeline, { step: 1_000 }, () => false)) rounds++;
    expect(rounds).toBe(Math.floor(999 / 64));
    expect(timeline.place.world.step).toBe(1_000);
  });

  it('has the last events at hand, the same whether it came from before or from behind', () => {
    const there = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(there, { step: 5_000 });
    const back = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(back, { step: 9_000 });
    seek(back, { step: 5_000 });
    const last = (t: Timeline) => t.window.events.slice(-300);
    expect(last(there)).toHaveLength(300);
    expect(last(back)).toEqual(last(there));
    seek(back, { step: 5_050 });
    seek(there, { step: 5_050 });
    expect(last(back)).toEqual(last(there));
  });
});

describe('branches', () => {
  it('fork when a command is given in the past, and leave the old future as it was', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 3_000 });
    const old = printOf(timeline);
    seek(timeline, { tick: 1_000 });
    expect(performUserCommand(timeline, crash('n1'), 1_000)).toBe(null);
    expect(timeline.branches).toHaveLength(2);
    seek(timeline, { tick: 3_000 });
    expect(printOf(timeline)).not.toBe(old);
    switchBranch(timeline, 0, { tick: 3_000 });
    expect(printOf(timeline)).toBe(old);
  });

  it('go on when a command is given at their end', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    performUserCommand(timeline, crash('n1'), 1_000);
    performUserCommand(timeline, crash('n2'), 1_000);
    seek(timeline, { tick: 1_500 });
    performUserCommand(timeline, restart('n1'), 1_500);
    expect(timeline.branches).toHaveLength(1);
    expect(timeline.branch.userCommands.map((h) => h.tick)).toEqual([1_000, 1_000, 1_500]);
  });

  it('do not come from a command that makes no sense', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    seek(timeline, { tick: 500 });
    const was = printOf(timeline);
    expect(performUserCommand(timeline, { type: 'resume', nodes: [{ kind: 'id', id: 'n1' }] }, 500)).toEqual({
      code: 'not-paused',
      node: 'n1',
    });
    expect(timeline.branches).toHaveLength(1);
    expect(printOf(timeline)).toBe(was);
  });

  it('are dropped when there are too many, and what grew from a dropped one keeps a parent', LONG, () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    for (let i = 0; i < 2 * MAX_BRANCHES; i++) {
      const newest = timeline.branches.at(-1)?.id ?? 0;
      switchBranch(timeline, i % 3 === 0 ? newest : 0, { tick: 500 + i });
      seek(timeline, { tick: 400 + i });
      performUserCommand(timeline, { type: 'heal' }, 400 + i);
      seek(timeline, { tick: 500 + i });
    }
    expect(timeline.branches).toHaveLength(MAX_BRANCHES);
    const ids = timeline.branches.map((b) => b.id);
    expect(ids).toContain(timeline.branch.id);
    for (const b of timeline.branches) if (b.parent !== null) expect(ids).toContain(b.parent);
  });
});

describe('undo and redo', () => {
  it('go back to the world before the command, and to the one after it', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    const before = printOf(timeline);
    performUserCommand(timeline, crash('n1'), 1_000);
    const after = printOf(timeline);
    seek(timeline, { tick: 1_200 });
    expect(undo(timeline)).toBe(true);
    expect([printOf(timeline), timeline.tick]).toEqual([before, 1_000]);
    expect(timeline.undone).toHaveLength(1);
    expect(redo(timeline)).toBe(true);
    expect(printOf(timeline)).toBe(after);
    expect(undo(timeline)).toBe(true);
    expect(timeline.branches).toHaveLength(2);
    expect(undo(timeline)).toBe(false);
  });

  it('go back to the future that a command in the past had replaced, with the later commands of that', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    performUserCommand(timeline, crash('n1'), 1_000);
    seek(timeline, { tick: 1_500 });
    const { branch } = timeline;
    seek(timeline, { tick: 400 });
    performUserCommand(timeline, crash('n3'), 400);
    expect(undo(timeline)).toBe(true);
    expect([timeline.branch, timeline.tick, timeline.branches.length]).toEqual([branch, 400, 2]);
    expect(redo(timeline)).toBe(true);
    expect(timeline.branch.userCommands).toHaveLength(1);
  });

  it('do not bring back a command that was taken back before another one was given in its place', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    const before = printOf(timeline);
    for (const id of ['n1', 'n2', 'n3']) {
      performUserCommand(timeline, crash(id), 1_000);
      undo(timeline);
      expect([printOf(timeline), timeline.branch.userCommands]).toEqual([before, []]);
    }
  });

  it('lead through several commands and back', () => {
    const timeline = createTimeline(simulatedSource(scenario(), UNCHECKED_STEPPER));
    const prints: string[] = [];
    for (const [tick, id] of [
      [300, 'n1'],
      [600, 'n2'],
      [900, 'n3'],
    ] as const) {
      seek(timeline, { tick });
      prints.push(printOf(timeline));
      performUserCommand(timeline, crash(id), tick);
    }
    for (const print of prints.toReversed()) {
      undo(timeline);
      expect(printOf(timeline)).toBe(print);
    }
    for (const id of ['n1', 'n2', 'n3']) {
      redo(timeline);
      expect(timeline.place.world.nodes.find((n) => n.id === id)?.health).toBe('down');
    }
    expect(timeline.undone).toHaveLength(0);
  });
});

type Move =
  | { readonly do: 'seek'; readonly cursor: Cursor }
  | { readonly do: 'perform'; readonly command: Command; readonly late: number }
  | { readonly do: 'undo' | 'redo' }
  | { readonly do: 'switch'; readonly nth: number; readonly cursor: Cursor };

const cursors: fc.Arbitrary<Cursor> = fc.oneof(fc.record({ step: fc.nat(3_000) }), fc.record({ tick: fc.nat(1_500) }));
const servers = fc.integer({ min: 1, max: 5 }).map((i) => `n${i}`);
const moves: fc.Arbitrary<Move> = fc.oneof(
  { weight: 3, arbitrary: fc.record({ do: fc.constant('seek' as const), cursor: cursors }) },
  {
    weight: 4,
    arbitrary: fc.record({
      do: fc.constant('perform' as const),
      command: fc.oneof(servers.map(crash), servers.map(restart), fc.constant<Command>({ type: 'heal' })),
      late: fc.nat(20),
    }),
  },
  { weight: 2, arbitrary: fc.record({ do: fc.constantFrom('undo' as const, 'redo' as const) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('switch' as const), nth: fc.nat(9), cursor: cursors }) },
);

function make(timeline: Timeline, move: Move): void {
  switch (move.do) {
    case 'seek':
      seek(timeline, move.cursor);
      return;
    case 'perform':
      performUserCommand(timeline, move.command, timeline.tick + move.late);
      return;
    case 'undo':
      undo(timeline);
      return;
    case 'redo':
      redo(timeline);
      return;
    case 'switch': {
      const { branches } = timeline;
      switchBranch(timeline, branches[move.nth % branches.length]?.id ?? 0, move.cursor);
    }
  }
}

describe('whatever a reader does', () => {
  for (const [part, suite] of propertySuites({ seed: 7, numRuns: 50 }))
    it('leaves the world that the scenario with the user commands of the branch comes to', suite, async () => {
      await fc.assert(
        fc.property(fc.nat(1_000), fc.array(moves, { maxLength: 12 }), (seed, todo) => {
          const base = scenario({ seed, disk: [0, 10] });
          const timeline = createTimeline(simulatedSource(base, UNCHECKED_STEPPER));
          for (const move of todo) {
            make(timeline, move);
            expect(timeline.tick).toBeGreaterThanOrEqual(timeline.place.world.now);
            expect(printOf(timeline)).toBe(worldFingerprint(fromZero(base, timeline)));
          }
        }),
        part,
      );
    });

  for (const [part, suite] of propertySuites({ seed: 8, numRuns: 50 }))
    it('is found again by a link: the same hands, loaded, sought to the same cursor', suite, async () => {
      await fc.assert(
        fc.property(fc.nat(1_000), fc.array(moves, { minLength: 4, maxLength: 12 }), (seed, todo) => {
          const base = scenario({ seed });
          const timeline = createTimeline(simulatedSource(base, UNCHECKED_STEPPER));
          for (const move of todo) make(timeline, move);
          const loaded = createTimeline(
            simulatedSource({ ...base, userCommands: timeline.branch.userCommands }, UNCHECKED_STEPPER),
          );
          seek(loaded, { step: timeline.place.world.step });
          expect(printOf(loaded)).toBe(printOf(timeline));
        }),
        part,
      );
    });

  for (const [part, suite] of propertySuites({ seed: 9, numRuns: 25 }))
    it(
      'is grown again when its thread is lost: the same futures, as far, with the same worlds, in however many pieces',
      suite,
      async () => {
        await fc.assert(
          fc.property(
            fc.nat(1_000),
            fc.array(moves, { minLength: 4, maxLength: 12 }),
            fc.integer({ min: 1, max: 40 }),
            (seed, todo, patience) => {
              const base = scenario({ seed });
              const timeline = createTimeline(simulatedSource(base, UNCHECKED_STEPPER));
              for (const move of todo) make(timeline, move);
              // As the page has them: copies.
              const known = structuredClone(timeline.branches.map(branchInfo));
              const root = known.find(({ id }) => id === 0);
              const again = createTimeline(
                simulatedSource({ ...base, userCommands: root?.userCommands ?? [] }, UNCHECKED_STEPPER),
              );
              let asked = 0;
              while (!restoreBranches(again, known, () => ++asked % patience !== 0));
              expect(again.branches.map(branchInfo)).toEqual(known);
              for (const { id, forkStep, headStep } of known) {
                for (const step of [headStep, forkStep]) {
                  switchBranch(again, id, { step });
                  switchBranch(timeline, id, { step });
                  expect(printOf(again)).toBe(printOf(timeline));
                }
              }
              switchBranch(again, timeline.branch.id, { step: 0 });
              const { length } = again.branches;
              if (undo(again)) expect(undo(timeline)).toBe(true);
              expect(again.branches.length - length).toBe(timeline.branches.length - length);
            },
          ),
          part,
        );
      },
    );
});
