// Ticks that an older release has stored follow today's check, without any action of the user.
import { afterEach, expect, it, vi } from 'vitest';
import { OTHER_SAFE_RULES } from '../../../homework/rules.fixture.ts';
import { readCheckedExercises } from '../../store/saved/exercises.ts';
import { STORAGE_KEYS } from '../../store/saved/storage.ts';
import { checkPassedRules, finishedRules, lostTicksStore } from './ticks.ts';

vi.mock('../../app/pageSession.ts', async () => {
  const { createUserRuleRunner } = await import('../../../engine/raft/userRuleRunner.ts');
  const { startRuleSandbox } = await import('../../../userCode/quickjs/startRules.ts');
  const { call } = createUserRuleRunner(await startRuleSandbox());
  return { backgroundEngine: { callRule: async (...request: Parameters<typeof call>) => call(...request) } };
});

afterEach(() => vi.unstubAllGlobals());

/** Opens Build on stored work, and returns the rules that have a tick once each passed one is checked. */
async function ticksFor(work: { code: object; passed: object; checked?: object }) {
  const stored = new Map([[STORAGE_KEYS.exercises.key, JSON.stringify({ version: 1, open: 'grantVote', ...work })]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  vi.stubGlobal('reportError', vi.fn());
  lostTicksStore.setState({}, true);
  checkPassedRules();
  const ticks = () => Object.keys(finishedRules(readCheckedExercises()));
  const judged = () => ticks().length + Object.keys(lostTicksStore.getState()).length;
  await vi.waitUntil(() => judged() === Object.keys(work.passed).length, { timeout: 60_000, interval: 5 });
  return ticks();
}

const grantVote = OTHER_SAFE_RULES[0]?.code;
const electionQuorum = 'return Math.floor(servers / 2) + 1;';

it('gives a safe rule from 1.2.8 its tick', async () => {
  expect(await ticksFor({ code: { grantVote }, passed: { grantVote } })).toEqual(['grantVote']);
});

it('keeps a tick when white space is typed around the code', async () => {
  const passed = { electionQuorum };
  expect(await ticksFor({ code: { electionQuorum: ` ${electionQuorum}\n` }, passed })).toEqual(['electionQuorum']);
});

it('gives back the tick that 2.0.0 has refused, after more work there', async () => {
  const code = { electionQuorum, grantVote };
  expect(await ticksFor({ code, passed: code, checked: { electionQuorum } })).toEqual(['electionQuorum', 'grantVote']);
});

it('takes the tick from a rule that 2.0.0 has checked, but the grader now fails', async () => {
  const code = { electionQuorum, applyOnce: 'return request <= last && last - request < 20;' };
  expect(await ticksFor({ code, passed: code, checked: code })).toEqual(['electionQuorum']);
  expect(readCheckedExercises().code).toEqual(code);
});
