import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { milestonesOf } from '../../../engine/timeline/milestones.ts';
import type { Event } from '../../../model/event.ts';
import type { Command, Selector } from '../../../model/scenario/command.ts';
import type { UserCommand } from '../../../model/scenario/scenario.ts';
import type { BranchInfo, Milestone } from '../../../model/timeline.ts';
import { milestoneText } from '../../../wording/events/milestoneText.ts';
import { SAMPLE_EVENTS, wordSampleFinding } from '../../../wording/events/sampleEvents.fixture.ts';
import { layoutTrackSegments, leaderPeriods } from '../../figures/leaderPeriods.ts';
import { rulerMarks, scrollToTime, timeScale, wholeRunWindow, zoomWindow } from '../../figures/timeWindow.ts';
import { pageStore } from '../../store/store.ts';
import { branchText, otherBranches } from './branches.ts';
import { layoutTrackMarks, pendingCommandMilestones } from './marks.ts';
import { selectTimelineEnd } from './useTimeWindow.ts';

beforeAll(wordSampleFinding);

const milestone = (over: Partial<Milestone>): Milestone => ({
  kind: 'commit',
  step: 1,
  at: 0,
  node: 'n1',
  term: 0,
  text: '',
  by: 'world',
  ...over,
});

const branch = (over: Partial<BranchInfo>): BranchInfo => ({
  id: 0,
  parent: null,
  forkStep: 0,
  forkTick: 0,
  headStep: 100,
  headTick: 1000,
  userCommands: [],
  ...over,
});

const id = (name: string): Selector => ({ kind: 'id', id: name });

/** A crash by hand at an instant. */
const hand = (tick: number): UserCommand => ({
  tick,
  after: 0,
  command: { type: 'crash', nodes: [{ kind: 'id', id: 'n1' }] },
});

describe('the window', () => {
  it('holds the playhead, however long nothing happens', () => {
    const state = { ...pageStore.getInitialState(), headTick: 1700, shownAt: 3700.5 };
    expect(selectTimelineEnd(state)).toBeGreaterThan(3700.5);
    expect(selectTimelineEnd({ ...state, shownAt: 0 })).toBe(wholeRunWindow(1700).to);
  });

  it('shows the whole run with room for what has not been run yet', () => {
    for (const head of [0, 900, 1000, 5000, 123_456]) {
      const window = wholeRunWindow(head);
      expect(window.from).toBe(0);
      expect(window.to).toBeGreaterThan(head);
    }
  });

  it('fits a short run', () => {
    const endFor = (headTick: number) => selectTimelineEnd({ ...pageStore.getInitialState(), headTick });
    expect([0, 1, 80, 740, 741].map(endFor).map(Math.round)).toEqual([1000, 23, 107, 800, 1000]);
  });

  it('has no mark left of its start', () => {
    const faults = (['crash', 'restart', 'fault'] as const).map((kind, step) => ({
      kind,
      step,
      at: 2,
      node: 'n1',
      term: 0,
      text: '',
      by: 'script' as const,
    }));
    expect(layoutTrackMarks(faults, { from: 0, to: 1000 }, 1000, 4).map(({ x, shift }) => x + shift)).toEqual([
      0, 0, 4,
    ]);
  });

  it('stands still while the run grows within it', () => {
    expect(wholeRunWindow(200)).toEqual(wholeRunWindow(900));
  });

  it('keeps the instant under the pointer in its place while zooming in', () => {
    const limit = { from: 0, to: 10_000 };
    const near = zoomWindow(limit, 4000, 0.5, limit);
    expect(near.to - near.from).toBe(5000);
    expect(timeScale(near, 1000)(4000)).toBeCloseTo(timeScale(limit, 1000)(4000));
  });

  it('never zooms out beyond the run or in beyond the width of a message', () => {
    const limit = { from: 0, to: 10_000 };
    expect(zoomWindow(limit, 9000, 8, limit)).toEqual(limit);
    const nearest = zoomWindow({ from: 0, to: 21 }, 10, 0.01, limit);
    expect(nearest.to - nearest.from).toBeCloseTo(20);
  });

  it('follows an instant that leaves it, and stays otherwise', () => {
    const window = { from: 1000, to: 2000 };
    expect(scrollToTime(window, 1500)).toBe(window);
    for (const tick of [1950, 3000, 500, 0]) {
      const moved = scrollToTime(window, tick);
      expect(moved.to - moved.from).toBe(1000);
      expect(tick).toBeGreaterThanOrEqual(moved.from);
      expect(tick).toBeLessThan(moved.to);
    }
  });

  it('marks round instants with as many decimals as they need', () => {
    expect(rulerMarks({ from: 0, to: 3000 }, 900).map((mark) => mark.text)).toEqual([
      '0.0',
      '0.5',
      '1.0',
      '1.5',
      '2.0',
      '2.5',
      '3.0',
    ]);
    expect(rulerMarks({ from: 2000, to: 2040 }, 400).map((mark) => mark.text)).toEqual(['2.00', '2.02', '2.04']);
    expect(rulerMarks({ from: 0, to: 60_000 }, 600).map((mark) => mark.text)).toEqual(['0', '20', '40', '60']);
  });

  it('keeps marks a label and a millisecond apart', async () => {
    const size = fc.integer({ min: 360, max: 6000 });
    await fc.assert(
      fc.property(fc.nat(100_000), fc.integer({ min: 20, max: 500_000 }), size, (from, span, width) => {
        const marks = rulerMarks({ from, to: from + span }, width, 110);
        expect(marks).not.toEqual([]);
        for (const [i, mark] of marks.slice(1).entries()) {
          expect(mark.x - marks[i]!.x).toBeGreaterThanOrEqual(110);
          expect(mark.tick).toBeGreaterThan(marks[i]!.tick);
          expect(Number(mark.text)).toBe(mark.tick / 1000);
        }
      }),
      { seed: 7 },
    );
  });
});

describe('the term track', () => {
  const run = [
    milestone({ kind: 'candidate', node: 'n1', term: 1, at: 180 }),
    milestone({ kind: 'leader', node: 'n1', term: 1, at: 210 }),
    milestone({ kind: 'candidate', node: 'n5', term: 2, at: 300 }),
    milestone({ kind: 'crash', node: 'n2', at: 500 }),
    milestone({ kind: 'crash', node: 'n1', at: 600 }),
    milestone({ kind: 'candidate', node: 'n3', term: 3, at: 800 }),
    milestone({ kind: 'leader', node: 'n3', term: 3, at: 840 }),
  ];

  it('says who led when, and when nobody did', () => {
    expect(leaderPeriods(run).map(({ from, to, kind, term, leader }) => [from, to, kind, term, leader])).toEqual([
      [0, 180, 'none', 0, null],
      [180, 210, 'election', 1, 'n1'],
      [210, 600, 'reign', 1, 'n1'],
      [600, 800, 'election', 2, 'n5'],
      [800, 840, 'election', 3, 'n3'],
      [840, null, 'reign', 3, 'n3'],
    ]);
  });

  it('lets a leader go on that a failed candidate has not beaten', () => {
    expect(leaderPeriods(run.slice(0, 3)).at(-1)).toMatchObject({ from: 210, to: null, leader: 'n1' });
  });

  it('ends a leader’s time when it steps down, and when the next leader stood for election if that was before', () => {
    const [stood, won, down] = [run[5], run[6], milestone({ kind: 'stepdown', node: 'n1', at: 700 })];
    const ended = (...next: (Milestone | undefined)[]) =>
      leaderPeriods([...run.slice(0, 3), ...next.filter((m) => m !== undefined)])
        .slice(2)
        .map(({ from, to, kind }) => [from, to, kind]);
    expect(ended(down)).toEqual([
      [210, 700, 'reign'],
      [700, null, 'election'],
    ]);
    const after = [
      [800, 840, 'election'],
      [840, null, 'reign'],
    ];
    expect(ended(down, stood, won)).toEqual([[210, 700, 'reign'], [700, 800, 'election'], ...after]);
    expect(ended(stood, { ...down, at: 810 }, won)).toEqual([[210, 800, 'reign'], ...after]);
    expect(ended(stood, won, { ...down, at: 900 }), 'an old leader').toEqual([[210, 800, 'reign'], ...after]);
  });

  it('shows an election that nobody has won yet, by its first candidate of the latest term', () => {
    const stood = [1, 1, 2].map((term, i) =>
      milestone({ kind: 'candidate', node: `n${i + 1}`, term, at: 100 * (i + 1) }),
    );
    expect(leaderPeriods(stood).map(({ from, kind, term, leader }) => [from, kind, term, leader])).toEqual([
      [0, 'none', 0, null],
      [100, 'election', 1, 'n1'],
      [300, 'election', 2, 'n3'],
    ]);
  });

  it('names both leaders of one term, as two clusters by mistake have them, until one of them is gone', () => {
    const other = [
      milestone({ kind: 'leader', node: 'n3', term: 1, at: 400 }),
      milestone({ kind: 'crash', node: 'n1', at: 600 }),
    ];
    expect(leaderPeriods([...run.slice(0, 2), ...other]).map(({ from, leader }) => [from, leader])).toEqual([
      [0, null],
      [180, 'n1'],
      [210, 'n1'],
      [400, 'n1, n3'],
      [600, 'n3'],
    ]);
  });

  it('has no gaps and ends where the run has been run to', () => {
    const pieces = layoutTrackSegments(leaderPeriods(run), { from: 0, to: 2000 }, 1000, 1500);
    for (let i = 1; i < pieces.length; i++)
      expect(pieces[i]?.x).toBeCloseTo((pieces[i - 1]?.x ?? 0) + (pieces[i - 1]?.width ?? 0));
    expect((pieces.at(-1)?.x ?? 0) + (pieces.at(-1)?.width ?? 0)).toBe(750);
  });

  it('writes as much of a label as there is room for', () => {
    const label = (width: number) =>
      layoutTrackSegments(leaderPeriods(run), { from: 840, to: 1840 }, width, 1840).at(-1)?.label;
    expect([label(400), label(70), label(24), label(10)]).toEqual(['term 3 · n3', 'term 3', '3', '']);
  });

  it('writes a label where no line crosses it', () => {
    const last = (...lines: number[]) => {
      const piece = layoutTrackSegments(leaderPeriods(run), { from: 840, to: 1840 }, 400, 1840, lines).at(-1);
      return [piece?.label, piece?.labelX];
    };
    const [whole, start = 0] = last() as [string, number];
    expect(last(start - 10, start + 300)).toEqual([whole, start]);
    expect(last(start + 20)).toEqual([whole, start + 27]);
    expect(last(start + 20, start + 100)).toEqual([whole, start + 107]);
    // Every 60 px there is a line: only less fits between two of them.
    expect(last(...Array.from({ length: 9 }, (_, i) => i * 60))[0]).toBe('term 3');
  });
});

describe('the marks', () => {
  it('tell what was done as something that happened, not in the language of scenarios', () => {
    const done: readonly (readonly [Command, string])[] = [
      [{ type: 'heal' }, 'the network is repaired'],
      [
        { type: 'partition', sides: [[{ kind: 'leader' }], [{ kind: 'rest' }]] },
        'the leader is cut off from the other servers',
      ],
      [{ type: 'cut', from: [id('n3')], to: [id('n4')], both: true }, 'n3 is cut off from n4'],
      [{ type: 'workload', clerks: [id('c1')], load: null }, 'the load from c1 stops'],
    ];
    for (const [command, words] of done) {
      const event: Event = { type: 'CommandPerformed', command, nodes: [], line: 0, at: 5, step: 1, n: 0, cause: null };
      expect(milestonesOf([event], []).map(milestoneText)).toEqual([words]);
    }
  });

  it('name the worst of the rules that are broken in one place, as the warning above the servers does', () => {
    const broken = (step: number, text: string) => milestone({ kind: 'violation', node: null, step, at: 404, text });
    const [mark, ...others] = layoutTrackMarks(
      [broken(10, 'I2'), broken(11, 'I1'), broken(11, 'I18')],
      { from: 0, to: 1000 },
      350,
    );
    expect(others).toEqual([]);
    expect(mark).toMatchObject({ text: 'Broken: Election Safety', step: 11, count: 3 });
  });

  it('names the client that sends a request', () => {
    const call = SAMPLE_EVENTS.filter(({ type }) => type === 'OperationCalled').slice(0, 1);
    expect(milestonesOf(call, []).map(milestoneText)).toEqual(['c1 sends put x 2']);
  });

  it('draws neighbours of one sort as one mark and counts them', () => {
    const commits = [100, 101, 102, 500].map((at, i) => milestone({ at, step: i }));
    const marks = layoutTrackMarks(commits, { from: 0, to: 1000 }, 1000);
    expect(marks.map(({ x, count }) => [x, count])).toEqual([
      [100, 3],
      [500, 1],
    ]);
  });

  it('sets signs of one instant side by side', () => {
    const run = [
      milestone({ kind: 'crash', at: 100 }),
      milestone({ kind: 'restart', at: 100 }),
      milestone({ at: 100 }),
    ];
    const drawn = layoutTrackMarks(run, { from: 0, to: 1000 }, 1000).map(({ sign, x, shift }) => [sign, x + shift]);
    expect(drawn).toEqual([
      ['crash', 100],
      ['restart', 109],
      ['write', 100],
    ]);
  });

  it('leaves out the candidates that won and what lies outside the window', () => {
    const run = [
      milestone({ kind: 'candidate', term: 1, at: 10 }),
      milestone({ kind: 'candidate', node: 'n2', term: 1, at: 20 }),
      milestone({ kind: 'leader', term: 1, at: 30 }),
      milestone({ kind: 'crash', at: 900 }),
    ];
    expect(layoutTrackMarks(run, { from: 0, to: 500 }, 500).map((mark) => mark.text)).toEqual([
      'n2 starts an election in term 1',
    ]);
  });
});

describe('other futures', () => {
  const root = branch({ id: 0, headTick: 3000 });
  const first = branch({ id: 1, parent: 0, forkStep: 50, forkTick: 1000, headTick: 2000, userCommands: [hand(1000)] });
  const second = branch({
    id: 2,
    parent: 1,
    forkStep: 80,
    forkTick: 1500,
    headTick: 2500,
    userCommands: [hand(1000), hand(1500)],
  });

  it('differ from the future that is shown from the first fork between the two', () => {
    const placesFrom = (all: readonly BranchInfo[], current: number) =>
      otherBranches(all, current).map(({ id, from }) => [id, from]);
    const all = [root, first, second];
    expect(placesFrom(all, 0)).toEqual([
      [1, 1000],
      [2, 1000],
    ]);
    expect(placesFrom(all, 2)).toEqual([
      [0, 1000],
      [1, 1500],
    ]);
    // The shown future left its parent before that parent had left the first one.
    const early = branch({ id: 2, parent: 1, forkStep: 20, forkTick: 400, userCommands: [hand(400)] });
    expect(placesFrom([root, first, early], 2)).toEqual([
      [0, 400],
      [1, 400],
    ]);
  });

  it('leaves out what has nothing of its own, as undo leaves it behind', () => {
    const userCommands = [hand(100), hand(200), hand(300)];
    const done = branch({ id: 0, headTick: 300, userCommands });
    const undone = [2, 1, 0].map((count, i) =>
      branch({
        id: i + 1,
        parent: i,
        forkStep: count,
        forkTick: (count + 1) * 100,
        headTick: (count + 1) * 100,
        userCommands: userCommands.slice(0, count),
      }),
    );
    expect(otherBranches([done, ...undone], 0)).toEqual([]);
    expect(otherBranches([done, ...undone], 3).map(({ id, commands }) => [id, commands])).toEqual([[0, userCommands]]);
    const gone = undone.map((one) => (one.id === 2 ? { ...one, headTick: 900 } : one));
    expect(otherBranches([done, ...gone], 0).map(({ id, from, commands }) => [id, from, commands])).toEqual([
      [2, 200, userCommands.slice(0, 1)],
    ]);
  });

  it('are called by what was done on them, and only the run in which nothing was done is the original', () => {
    const [one, two] = [hand(100), hand(200)];
    const all = [
      branch({ id: 0, headTick: 900 }),
      branch({ id: 1, parent: 0, forkStep: 1, forkTick: 100, headTick: 800, userCommands: [one, two] }),
      branch({ id: 2, parent: 1, forkStep: 2, forkTick: 200, headTick: 900, userCommands: [one] }),
    ];
    const names = (current: number) => otherBranches(all, current).map(branchText);
    expect(names(0)).toEqual(['Crash n1 → Crash n1', 'Crash n1']);
    expect(names(1)).toEqual(['original run', 'Crash n1']);
    expect(names(2)).toEqual(['original run', 'Crash n1']);
    expect(branchText({ commands: [one, two, one, two] })).toBe('Crash n1 → Crash n1, and 2 more');
  });

  it('shows one of two that are the same', () => {
    const twins = [root, first, { ...first, id: 2 }];
    expect(otherBranches(twins, 0).map(({ id }) => id)).toEqual([1]);
    expect(otherBranches(twins, 2).map(({ id }) => id)).toEqual([0]);
  });
});

describe('commands that are still to come', () => {
  it('are marked at their time, and a click on one leads to that time, not to a step', () => {
    const userCommands = [100, 700].map((tick): UserCommand => ({ tick, after: 0, command: { type: 'heal' } }));
    const marks = layoutTrackMarks(pendingCommandMilestones(userCommands, 1), { from: 0, to: 1000 }, 1000);
    expect(marks).toMatchObject([{ at: 700, text: 'the network is repaired (to come)' }]);
    expect(marks[0]?.step).toBeLessThan(0);
  });
});
