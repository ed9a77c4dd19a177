import { describe, expect, it } from 'vitest';
import { listOf } from '../../../model/base/list.ts';
import { EMPTY_GHOST } from '../../../model/ghost.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import { clerk, put, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { callRows, callStats } from './RequestTable.tsx';
import { DEFAULT_WORKLOAD_DRAFT, parseWorkloadDraft } from './WorkloadForm.tsx';

const operation = (requestId: number, rest: Partial<Operation> = {}): Operation => ({
  clerk: 'c1',
  op: put('x', String(requestId), requestId),
  calledAt: 100 * requestId,
  calledStep: requestId,
  returnedAt: null,
  returnedStep: null,
  result: null,
  server: null,
  ...rest,
});
const answered = (took: number) => ({
  returnedAt: 100 + took,
  returnedStep: 9,
  result: { ok: true, value: null },
  server: 'n2',
});

describe('the history of calls', () => {
  const pending = {
    op: put('x', '3', 3),
    operation: 2,
    server: 'n1',
    group: 1,
    via: null,
    attempts: 4,
    askedHere: 4,
    sweeps: {},
    mayHaveRun: true,
    reconfiguration: null,
    backingOff: null,
  };
  const operations = listOf([operation(1, answered(40)), operation(2), operation(3)]);
  const { clients, ...others } = EMPTY_GHOST;
  const world = worldOf([clerk('c1', { pending, queue: [{ op: put('x', '4', 4), via: null }] })], {
    operations,
    ghost: { ...others, clients: { ...clients, tries: listOf([3, 1, 1]) } },
  });

  it('is newest first and tells answered, waiting, queued and lost calls apart', () => {
    expect(callRows(world, 10).map(({ state, text, took, tries }) => [state, text, took, tries])).toEqual([
      ['queued', 'queued: c1 is busy', null, null],
      ['waiting', 'asks n1', null, 4],
      ['lost', 'c1 crashed', null, null],
      ['answered', 'ok, by n2', 40, 3],
    ]);
  });
  it('shows no more calls than is asked for, the newest of them, and above them what waits its turn', () => {
    expect(callRows(world, 2).map((row) => row.offset)).toEqual([null, 2, 1]);
  });
  it('has its figures from the calls that were answered', () => {
    const three = worldOf([], {
      operations: listOf([
        operation(1, answered(10)),
        operation(1, answered(30)),
        operation(1, answered(20)),
        operation(4),
      ]),
    });
    expect(callStats(three)).toEqual({ calls: 4, answered: 3, median: 20 });
    expect(callStats(worldOf())).toEqual({ calls: 0, answered: 0, median: null });
  });
});

describe('the form of a load', () => {
  it('is the default load at first', () => {
    expect(parseWorkloadDraft(DEFAULT_WORKLOAD_DRAFT)).toEqual({
      keys: 3,
      gap: [50, 150],
      mix: { get: 2, put: 1, append: 1, cas: 0 },
      until: null,
    });
  });
  it('says what is wrong', () => {
    expect(parseWorkloadDraft({ ...DEFAULT_WORKLOAD_DRAFT, keys: '0' })).toContain('from 1 to 1000');
    expect(parseWorkloadDraft({ ...DEFAULT_WORKLOAD_DRAFT, gapMin: '1.5' })).toBe('Pause: enter whole milliseconds.');
    expect(parseWorkloadDraft({ ...DEFAULT_WORKLOAD_DRAFT, gapMin: '200' })).toBe(
      'Pause: the first number must not be larger than the second.',
    );
    expect(parseWorkloadDraft({ ...DEFAULT_WORKLOAD_DRAFT, put: 'many' })).toContain('Shares');
    expect(parseWorkloadDraft({ ...DEFAULT_WORKLOAD_DRAFT, get: '0', put: '0', append: '0' })).toContain(
      'at least one',
    );
  });
});
