// Advice that depends on the rest of the cluster.
import { expect, it } from 'vitest';
import { analyzeLogLines } from './logs.fixture.ts';
import { statusSummary } from './statusTexts.ts';

const summaryOf = (...files: string[][]) => statusSummary(analyzeLogLines(files)[0]!);

it('doesn’t say that only a newer log can win, when two older ones are a majority', () => {
  const [a, ...others] = ['a', 'b', 'c'].map((letter) => letter.repeat(16));
  const lines = [
    `${a} became candidate at term 5`,
    ...others.map((id) => `${a} [logterm: 4, index: 20] sent MsgVote request to ${id} at term 5`),
    ...others.map(
      (id) => `${a} [logterm: 4, index: 20, vote: ${a}] rejected MsgVote from ${id} [logterm: 4, index: 19] at term 5`,
    ),
  ];
  expect(summaryOf(lines.map((line, i) => `2026-03-02 08:00:00.00${i} I | raft: ${line}`))).toMatchObject({
    reason: expect.stringContaining('its log is behind'),
    next: expect.stringContaining('needs the votes of a majority whose logs aren’t ahead of its own'),
  });
});

const at = (second: number, text: string) => `2026-03-02T08:00:${second}.000Z ${text}`;
const NOT_INITIALISED = at(20, '[INFO]  core: security barrier not initialized');
const JOINS_SEALED = [
  at(20, '[ERROR] core: failed to retry join raft cluster: retry=2s err="failed to get raft challenge"'),
  '  | * Vault is sealed',
];
const LEADS = at(19, '[INFO]  storage.raft: entering leader state: leader="Node at 192.0.2.1:8201 [Leader]"');

it('doesn’t advise initialising a Vault that is loading the leader’s snapshot', () => {
  const summary = summaryOf([
    at(10, '[WARN]  storage.raft: failed to get previous log: previous-index=900 last-index=1 error="log not found"'),
    NOT_INITIALISED,
    at(21, '[INFO]  storage.raft: copied to local snapshot: bytes=5000'),
  ]);
  expect(summary).toMatchObject({ state: 'There is a leader at the end of these logs.', next: '' });
});

it.each([
  [[NOT_INITIALISED], ''],
  [JOINS_SEALED, 'Unseal each Vault.'],
])('advises initialising a Vault only if no log shows a leader (%#)', (lines, advice) => {
  expect(summaryOf(lines).next).toContain('Initialise and unseal one Vault first.');
  expect(summaryOf([LEADS], lines).next.replace(/\..*/, '.')).toBe(advice);
});
