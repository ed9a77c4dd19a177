import { afterEach, expect, it, vi } from 'vitest';
import { read, testSession } from '../session/page.fixture.ts';
import { runToLessonStop } from './runToStop.ts';

afterEach(() => void vi.unstubAllGlobals());

it('leaves a run alone that is opened on the way', async () => {
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const lesson = `raft 1\n${'wait 100\nstop Look.\n'.repeat(6)}`;
  const { session, state } = testSession();
  await session.load(read(lesson));
  await Promise.all([runToLessonStop(session, 6), session.load(read(lesson))]);
  expect(state().step).toBe(0);
  await runToLessonStop(session, 6);
  expect(state().world?.director.stop?.number).toBe(6);
});
