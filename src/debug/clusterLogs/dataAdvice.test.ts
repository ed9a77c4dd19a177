import { expect, it } from 'vitest';
import { t } from '../../translations/translate.ts';
import { DATA_PROBLEMS, PROBLEM_TEXTS } from './clusterTroubles.ts';
import { analyzeLogLines } from './logs.fixture.ts';
import { MEMBER_PROBLEMS } from './report.ts';
import { statusSummary } from './statusTexts.ts';

const ID = 'aaaa1111aaaa1111';
const PANIC = [
  `${ID} [term: 0] received a MsgHeartbeat message with higher term from bbbb2222bbbb2222 [term: 2]`,
  `${ID} became follower at term 2`,
  'tocommit(10) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?',
];
const at = (second: number, text: string) => `Jan 02 13:43:${second} host-a etcd[559]: ${text}`;
const summary = (lines: string[]) => statusSummary(analyzeLogLines([lines])[0]!);

it('keeps the panic of an excerpt whose times don’t show its order', () => {
  for (const lines of [PANIC, PANIC.map((text) => at(44, text))]) {
    expect(summary(lines).reason).toContain(`${ID} has lost entries`);
    expect(summary(lines.toReversed())).toEqual(summary(lines));
  }
});

it('keeps the panic if an older file of the member is given too', () => {
  const older = [at(10, `raft.node: ${ID} elected leader bbbb2222bbbb2222 at term 1`)];
  const [cluster] = analyzeLogLines([older, PANIC.map((text) => at(44, text)).toReversed()]);
  expect(statusSummary(cluster!).reason).toContain('lost entries');
});

it('forgets a panic once the member has followed a leader at a later time', () => {
  expect(summary([at(10, PANIC[2]!), at(44, PANIC[0]!), at(44, PANIC[1]!)]).reason).not.toContain('lost entries');
});

it('forgets other problems once a leader’s message has come, without times', () => {
  for (const problem of ['cannot commit tx (write db: no space left on device)', 'request cluster ID mismatch']) {
    const problems = (lines: string[]) => analyzeLogLines([lines])[0]!.status.problems;
    expect(problems([PANIC[0]!, PANIC[1]!, problem])).toHaveLength(1);
    expect(problems([problem, PANIC[0]!, PANIC[1]!])).toEqual([]);
  }
});

it('asks to confirm the member before any advice that touches its data', () => {
  const touchesData = /aside|remove the member|Replace the member/;
  const risky = MEMBER_PROBLEMS.filter((problem) => touchesData.test(t(PROBLEM_TEXTS[problem][1])));
  expect(new Set(risky)).toEqual(new Set(DATA_PROBLEMS));
  expect(summary(PANIC).next).toMatch(/^First confirm that it’s the right member.*remove the member/);
});

it('forgets a panic before a new start, but not one after it, without times', () => {
  const start = `newRaft ${ID} [peers: [], term: 0, commit: 0, applied: 0]`;
  expect(summary([PANIC[2]!, start, PANIC[0]!, PANIC[1]!]).reason).not.toContain('lost entries');
  expect(summary([start, ...PANIC].toReversed()).reason).toContain('lost entries');
});
