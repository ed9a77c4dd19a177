import { expect, it } from 'vitest';
import { logOf, serverWith } from '../server.fixture.ts';
import { awaitsReplay } from './awaitsReplay.ts';

it.each([
  ['it has restarted with a write to x', 2, 0, { type: 'put', key: 'x' }, true],
  ['it has never restarted', 1, 0, { type: 'put', key: 'x' }, false],
  ['it has applied an entry since', 2, 1, { type: 'put', key: 'x' }, false],
  ['its log only reads x', 2, 0, { type: 'get', key: 'x' }, false],
  ['its log writes another key', 2, 0, { type: 'put', key: 'y' }, false],
])('knows whether a server has yet to rebuild x if %s', (_, incarnation, lastApplied, op, expected) => {
  const machine = { kind: 'kv', data: {}, sessions: {} } as const;
  expect(awaitsReplay(serverWith('n1', { lastApplied, log: logOf([1], op) }, { incarnation, machine }), 'x')).toBe(
    expected,
  );
});
