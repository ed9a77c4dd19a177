import { describe, expect, it } from 'vitest';
import { EMPTY_GHOST, type Violation } from '../../../model/ghost.ts';
import { DEFAULT_JOB } from '../../../model/jobs/mapreduce.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { violationOf } from '../../../model/violation.fixture.ts';
import { INVARIANTS, invariantsForSetup } from '../../../wording/rules/invariants.ts';
import { worldOf } from '../../tests/sampleWorld.fixture.ts';
import { checksSummary, invariantVerdicts } from './Checks.tsx';

const alarm = (invariant: string, step: number): Violation =>
  violationOf({ invariant, key: String(step), step, at: step });
const world = (step: number, violations: Violation[]) => worldOf([], { step, ghost: { ...EMPTY_GHOST, violations } });

const { setup } = world(0, []);
const raft = INVARIANTS.filter(({ id }) => id.startsWith('I') && !['I34', 'I35', 'I36'].includes(id));

describe('the verdicts on the invariants', () => {
  it('put the broken ones first, the most serious before those that broke earlier', () => {
    const rows = invariantVerdicts([alarm('I1', 30), alarm('I6', 40), alarm('I6', 60)], setup);
    expect(rows).toHaveLength(raft.length);
    expect(rows.slice(0, 3).map(({ invariant, first, count }) => [invariant.id, first?.step, count])).toEqual([
      ['I6', 40, 2],
      ['I1', 30, 1],
      ['I2', undefined, 0],
    ]);
  });
  it('keep the order of the catalogue while all hold', () => {
    expect(invariantVerdicts([], setup).map(({ invariant }) => invariant)).toEqual(raft);
  });
  it('are about what there is: servers, shards, a job', () => {
    const job = DEFAULT_JOB;
    const ids = (over: Partial<Setup>) => invariantsForSetup({ ...setup, ...over }).map(({ id }) => id);
    expect(ids({ shards: 10 })).toEqual(INVARIANTS.map(({ id }) => id).filter((id) => id.startsWith('I')));
    expect(ids({ servers: 0, job })).toEqual(['M1', 'M2', 'M3', 'M4', 'M5']);
    expect(ids({ job })).toEqual([...raft.map(({ id }) => id), 'M1', 'M2', 'M3', 'M4', 'M5']);
  });
  it('are summed up in a sentence that counts invariants and not alarms', () => {
    expect(checksSummary(world(0, []))).toBe(`${raft.length} guarantees will be checked after every step.`);
    expect(checksSummary(world(1, []))).toBe(`All ${raft.length} guarantees hold, checked after the first step.`);
    expect(checksSummary(world(9, [alarm('I6', 4), alarm('I6', 5)]))).toBe(
      `1 of ${raft.length} guarantees is broken, checked after each of 9 steps.`,
    );
    expect(checksSummary(world(9, [alarm('I13', 4), alarm('I5', 5)]))).toBe(
      `2 of ${raft.length} guarantees are broken, checked after each of 9 steps. The most serious one is Leader Completeness.`,
    );
  });
});
