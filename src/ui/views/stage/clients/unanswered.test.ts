import { expect, it } from 'vitest';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { append, emptyList } from '../../../../model/base/list.ts';
import type { Operation } from '../../../../model/kv/operation.ts';
import { type ClerkNode, clerksOf } from '../../../../model/world.ts';
import { isStaleRead } from '../../../figures/staleRead.ts';
import { read } from '../../../session/page.fixture.ts';
import { linearizabilityText } from '../../history/text.ts';
import { clerkCardContent, lastOperations } from './ClerkCard.tsx';

const op = { type: 'get', key: 'x', value: '', expected: null, clientId: 'c1', requestId: 1 };
const ended = (lacks: string, error: string) =>
  ({
    clerk: 'c1',
    op,
    calledAt: 0,
    returnedAt: 5,
    server: null,
    result: { ok: false, value: null, lacks, error },
  }) as Operation;

it.each([
  ['answer', '11', 'error 11'],
  ['outcome', 'timeout', 'timeout'],
])('a recorded request without an %s is shown as no success and no value', (lacks, error, status) => {
  const clerk = { health: 'up', pending: null, queue: [] } as unknown as ClerkNode;
  expect(clerkCardContent(clerk, ended(lacks, error))).toMatchObject({ state: 'idle', status: [status] });
  const judgement = { verdict: 'linearizable' } as Parameters<typeof linearizabilityText>[0];
  expect(linearizabilityText(judgement, append(emptyList<Operation>(), ended(lacks, error)))).toBe('No answers yet.');
});

it.each([
  [{}, 'stale', 'stale: 1'],
  [{ clerk: 'c9' }, 'answered', 'got 1'],
  [{ server: 'n9' }, 'answered', 'got 1'],
  [{ calledStep: 1e6 }, 'answered', 'got 1'],
])('the card of a stale read, changed by %j, is %s', (change, state, status) => {
  const script =
    'timeout n1\nawait leader n1\ncall c1 put x 1 via n1\nawait answered\npartition n1, c1 | rest\ntimeout n2';
  const reads = 'await leader n2\ncall c2 put x 2 via n2\nawait answered\ncall c1 get x via n1\nawait answered\nend\n';
  const { world } = runTrial(read(`raft 1\nnodes 3  clerks 2\nbug local-read\n${script}\n${reads}`), { until: null });
  const last = { ...lastOperations(world.operations, ['c1']).c1, ...change } as Operation;
  const content = clerkCardContent(clerksOf(world)[0] as ClerkNode, last, isStaleRead(last, world.ghost.violations));
  expect([content.state, content.status[0]]).toEqual([state, status]);
});
