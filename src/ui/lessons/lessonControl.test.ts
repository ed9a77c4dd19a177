import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { session } from '../app/pageSession.ts';
import { crash } from '../script/editor.fixture.ts';
import { createScriptHistory } from '../script/scriptHistory.ts';
import { read } from '../session/page.fixture.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { returnToScenario } from './lessonControl.ts';

// A job's book never comes.
vi.mock('../app/pageSession.ts', async () => {
  const { testSession } = await import('../session/page.fixture.ts');
  const { pageStore: store } = await import('../store/store.ts');
  return { session: testSession({ store, jobData: ({ setup }) => setup.job && new Promise(() => {}) }).session };
});

createScriptHistory(session);

const loadJob = () => void session.load(read('raft 1\njob wordcount input numbers 100\n'));
const moves = () => selectUserCommands(pageStore.getState()).length;

beforeEach(async () => {
  await session.load(read('raft 1\nnote One\nwait 500\nnote Two\n'), { screen: { kind: 'play' }, cursor: { step: 3 } });
  await session.perform(crash('n1'));
  await session.perform(crash('n2'));
});

it('goes back to the scenario by undoing every move', async () => {
  await returnToScenario();
  expect(moves()).toBe(0);
});

it('doesn’t wait in a loop for moves that a loading job keeps from being undone', async () => {
  const undo = vi.spyOn(session, 'undo').mockRejectedValue(new Error('This would go on forever.'));
  onTestFinished(() => undo.mockRestore());
  loadJob();
  await expect(returnToScenario()).resolves.toBeUndefined();
});

it('lets Undo neither change the run that a job replaces, nor drop the job', async () => {
  loadJob();
  await session.undo();
  expect([moves(), session.isLoading()]).toEqual([2, true]);
});
