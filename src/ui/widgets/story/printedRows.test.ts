import { expect, it } from 'vitest';
import { LESSON_WAIT_KINDS } from '../../lessons/lesson.ts';
import { endRewind, rewindTo, rewindToStep, stateAtStop } from '../../lessons/rewind.ts';
import { read, testSession } from '../../session/page.fixture.ts';
import { printedRows } from './printedRows.ts';
import { selectHasOnlyActions } from './storyAtStop.ts';

const lesson = (seed: number) => `raft 1
nodes 5  clerks 2  seed ${seed}
await leader
call c1 put x 1
wait ${seed * 37}
call c1 put x 2
wait 300
call c1 put x 3
call c1 put x 4
wait 300
timeout any follower
wait 1000
call c1 get x
call c2 get x
wait 500
crash leader
wait ${seed * 90}
show servers, story
question Who leads? {
  hide verdicts
  choice Somebody
    correct
    because Four are up.
  choice Nobody
    because Four are up.
}
wait 1500
disconnect n1
wait 500
reveal
`;

it.each([1, 2, 3, 4, 5])('tells only the earlier actions until the answer, with seed %i', async (seed) => {
  const { session, state } = testSession();
  const texts = async () => (await printedRows(state())).map(({ text, remark }) => text + (remark ?? ''));
  await session.load(read(lesson(seed)));
  await session.jump(LESSON_WAIT_KINDS, true);
  const [question, asked] = [state().step, await texts()];
  expect(asked).toEqual([
    'c1 sent 4 writes.',
    expect.stringMatching(/^The scenario made n\d time out\.$/),
    'c1 sent “get x”.',
    'c2 sent “get x”.',
    expect.stringMatching(/^The scenario crashed the leader n\d\.$/),
  ]);

  await session.jump(LESSON_WAIT_KINDS, true);
  expect((await texts()).join(' ')).toMatch(/crashed.*asked here.*disconnected (the leader )?n1/);

  // A look at any moment keeps the answer, also if the slider is dragged from there.
  const answered = state().world;
  for (const step of [1, question - 1, question, question + 1]) {
    await rewindToStep(session, step);
    expect(state().step).toBe(step);
    expect(stateAtStop(state()).world).toBe(answered);
    expect(selectHasOnlyActions(state())).toBe(false);
  }
  await rewindTo(session, (answered?.now ?? 0) - 1);
  expect(stateAtStop(state()).world).toBe(answered);
  await endRewind(session);
  expect(state().step).toBe(answered?.step);

  // The page knows the later episodes now.
  await session.seek({ step: question });
  expect(await texts()).toEqual(asked);
});
