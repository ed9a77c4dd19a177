// Jumping between milestones, and asking why.

import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { Event } from '../../model/event.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import { noMilestoneText } from '../../wording/problems/noMilestone.ts';
import { replayEvents } from './advance.ts';
import { jumpToNextMilestone, jumpToPreviousMilestone } from './jump.ts';
import {
  collectMilestones,
  hasAllMilestones,
  MAX_MILESTONES_PER_KIND,
  type Milestones,
  milestonesOf,
} from './milestones.ts';
import { simulatedSource } from './source.ts';
import { createTimeline, seek, type Timeline } from './timeline.ts';
import { UNCHECKED_STEPPER } from './uncheckedStepper.fixture.ts';
import { performUserCommand } from './userCommands.ts';
import { explain } from './why.ts';

/** One clerk that writes all the time. */
const busy = (gap: number): Scenario => ({
  version: 1,
  title: '',
  setup: { ...DEFAULT_SETUP, seed: 5 },
  script: [
    {
      line: 1,
      when: null,
      action: {
        do: 'command',
        command: {
          type: 'workload',
          clerks: [{ kind: 'clerks' }],
          load: { keys: 1, gap: [gap, gap], mix: { get: 0, put: 1, append: 0, cas: 0 }, until: null },
        },
      },
    },
  ],
  userCommands: [],
});

/** The slow twin: the steps of all milestones of a kind, from one replay of everything. */
function stepsOf(timeline: Timeline, kind: MilestoneKind): number[] {
  const { branch } = timeline;
  const [zero] = branch.checkpoints;
  if (!zero) return [];
  const all = milestonesOf(
    replayEvents(zero, branch.head.world.step, branch.userCommands, UNCHECKED_STEPPER),
    branch.head.world.processes,
  );
  return [...new Set(all.filter((m) => m.kind === kind).map((m) => m.step))];
}

const stepNow = (timeline: Timeline) => timeline.place.world.step;

describe('a jump', () => {
  it('runs on to the first leader', () => {
    const timeline = createTimeline(simulatedSource(busy(100), UNCHECKED_STEPPER));
    expect(jumpToNextMilestone(timeline, ['leader'], 10_000)).toBe(true);
    expect(timeline.window.events.at(-1)?.step).toBe(stepNow(timeline));
    expect(timeline.place.world.nodes.some((n) => n.kind === 'server' && n.raft.role.kind === 'leader')).toBe(true);
  });

  it('goes from commit to commit, there and back', () => {
    const timeline = createTimeline(simulatedSource(busy(50), UNCHECKED_STEPPER));
    seek(timeline, { tick: 3_000 });
    const commits = stepsOf(timeline, 'commit');
    expect(commits.length).toBeGreaterThan(10);
    seek(timeline, { step: 0 });
    for (const step of commits) {
      expect(jumpToNextMilestone(timeline, ['commit'], 0)).toBe(true);
      expect(stepNow(timeline)).toBe(step);
    }
    for (const step of commits.toReversed().slice(1)) {
      jumpToPreviousMilestone(timeline, ['commit']);
      expect(stepNow(timeline)).toBe(step);
    }
    expect(jumpToPreviousMilestone(timeline, ['commit'])).toBe(false);
    expect(stepNow(timeline)).toBe(commits[0]);
  });

  it('stays exact when most commits have been thinned out of the drawing', LONG, () => {
    const timeline = createTimeline(simulatedSource(busy(0), UNCHECKED_STEPPER));
    seek(timeline, { tick: 200_000 });
    const { milestones } = timeline.branch;
    expect(hasAllMilestones(milestones, ['commit'])).toBe(false);
    expect(milestones.list.filter((m) => m.kind === 'commit').length).toBeLessThanOrEqual(MAX_MILESTONES_PER_KIND);
    const commits = stepsOf(timeline, 'commit');
    const middle = commits.length >> 1;
    seek(timeline, { step: commits[middle] as number });
    jumpToNextMilestone(timeline, ['commit', 'violation'], 0);
    expect(stepNow(timeline)).toBe(commits[middle + 1]);
    jumpToPreviousMilestone(timeline, ['commit', 'violation']);
    jumpToPreviousMilestone(timeline, ['commit', 'violation']);
    expect(stepNow(timeline)).toBe(commits[middle - 1]);
  });

  it('that finds nothing leaves the cursor where it is', () => {
    const timeline = createTimeline(simulatedSource(busy(100), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_234 });
    const at = stepNow(timeline);
    expect(jumpToNextMilestone(timeline, ['violation'], 2_000)).toBe(false);
    expect(jumpToPreviousMilestone(timeline, ['violation'])).toBe(false);
    expect([stepNow(timeline), timeline.tick]).toEqual([at, 1_234]);
  });

  it('that finds nothing leaves no future behind: a command then begins none beside it', () => {
    const timeline = createTimeline(simulatedSource(busy(100), UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_234 });
    const { head, headTick, checkpoints, milestones } = timeline.branch;
    const drawn = [...milestones.list];
    for (let again = 0; again < 3; again++) expect(jumpToNextMilestone(timeline, ['violation'], 2_000)).toBe(false);
    expect(timeline.branch).toMatchObject({ headTick, checkpoints, milestones: { list: drawn } });
    expect(timeline.branch.head.world.step).toBe(head.world.step);
    expect(performUserCommand(timeline, { type: 'crash', nodes: [{ kind: 'leader' }] }, 1_234)).toBe(null);
    expect(timeline.branches).toHaveLength(1);
  });

  it('finds where a leader stepped down by itself', () => {
    const timeline = createTimeline(
      simulatedSource({ ...busy(100), setup: { ...DEFAULT_SETUP, checkQuorum: true } }, UNCHECKED_STEPPER),
    );
    expect(jumpToNextMilestone(timeline, ['leader'], 10_000)).toBe(true);
    const leader = timeline.branch.milestones.list.findLast(({ kind }) => kind === 'leader')?.node ?? null;
    performUserCommand(timeline, { type: 'disconnect', nodes: [{ kind: 'leader' }] }, timeline.tick);
    expect(jumpToNextMilestone(timeline, ['stepdown'], 10_000)).toBe(true);
    expect(timeline.branch.milestones.list).toContainEqual(expect.objectContaining({ kind: 'stepdown', node: leader }));
  });

  it('finds what was done by hand, and says that it was', () => {
    const timeline = createTimeline(simulatedSource(busy(100), UNCHECKED_STEPPER));
    seek(timeline, { tick: 700 });
    performUserCommand(timeline, { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] }, 700);
    const crashed = stepNow(timeline);
    seek(timeline, { tick: 2_000 });
    jumpToPreviousMilestone(timeline, ['crash']);
    expect(stepNow(timeline)).toBe(crashed);
    expect(timeline.branch.milestones.list).toContainEqual(
      expect.objectContaining({ kind: 'crash', node: 'n2', at: 700, by: 'hand' }),
    );
  });
});

describe('thinning', () => {
  it('keeps every second, then every fourth, and all that was done by hand', () => {
    const milestones: Milestones = { list: [], thinning: {} };
    const crash = (step: number, line: number): Event[] => [
      {
        type: 'CommandPerformed',
        command: { type: 'crash', nodes: [] },
        nodes: [],
        line,
        at: step,
        step,
        n: 0,
        cause: null,
      },
      { type: 'NodeCrashed', node: 'n1', lostEntries: 0, at: step, step, n: 1, cause: null },
    ];
    for (let step = 1; step <= 3 * MAX_MILESTONES_PER_KIND; step++)
      collectMilestones(milestones, crash(step, step % 100 === 0 ? 0 : -1), []);
    const generated = milestones.list.filter((m) => m.by === 'nemesis').map((m) => m.step);
    expect(milestones.list.filter((m) => m.by === 'hand')).toHaveLength((3 * MAX_MILESTONES_PER_KIND) / 100);
    expect(generated.length).toBeLessThanOrEqual(MAX_MILESTONES_PER_KIND);
    expect(generated.slice(0, 3)).toEqual([1, 5, 9]);
    expect(generated).toEqual(generated.toSorted((a, b) => a - b));
  });
});

describe('why', () => {
  it('leads from an answer back to the call, through steps long gone', () => {
    const timeline = createTimeline(simulatedSource({ ...busy(100), script: [] }, UNCHECKED_STEPPER));
    seek(timeline, { tick: 1_000 });
    performUserCommand(
      timeline,
      {
        type: 'call',
        clerk: { kind: 'id', id: 'c1' },
        call: { type: 'put', key: 'x', value: '1', expected: null },
        via: null,
      },
      1_000,
    );
    seek(timeline, { tick: 2_000 });
    const returned = timeline.window.events.find((e) => e.type === 'OperationReturned') as Event;
    const known = explain(timeline, returned);
    expect(known?.causes.at(0)?.event.type).toBe('OperationCalled');
    expect(known?.causes.at(-1)?.event).toEqual(returned);
    seek(timeline, { tick: 60_000 });
    expect(timeline.window.events).not.toContainEqual(returned);
    expect(explain(timeline, { step: returned.step, n: returned.n })).toEqual(known);
  });

  it('has no answer for an event that there is not', () => {
    const timeline = createTimeline(simulatedSource(busy(100), UNCHECKED_STEPPER));
    seek(timeline, { tick: 100 });
    expect(explain(timeline, { step: 1_000_000, n: 0 })).toBeNull();
    expect(explain(timeline, { step: 1, n: 999 })).toBeNull();
  });
});

it('a missing jump target is reported once, in the words of the page', () => {
  expect(noMilestoneText(['candidate', 'leader'], true, 60_000, DEFAULT_SETUP)).toBe('No election in the next 60 s.');
  expect(noMilestoneText(['crash', 'restart', 'fault', 'commit'], false, 60_000, DEFAULT_SETUP)).toBe(
    'No newly committed entry or fault before this moment.',
  );
});

it('a missing jump target in a job is reported in the words of a job', () => {
  expect(
    noMilestoneText(['leader', 'commit', 'result', 'crash', 'fault', 'end'], true, 60_000, { servers: 0, shards: 0 }),
  ).toBe('No completed task, fault or end of the script in the next 60 s.');
  expect(noMilestoneText(['candidate'], true, 60_000, { servers: 0, shards: 0 })).toBe('No election in the next 60 s.');
});

it('of many kinds the first ones stand for all', () => {
  expect(
    noMilestoneText(['end', 'snapshot', 'note', 'fault', 'commit', 'leader', 'violation'], true, 60_000, DEFAULT_SETUP),
  ).toBe('No election, newly committed entry, fault or caption in the next 60 s.');
});
