import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { lessonTasks, stopsOf } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { serversOf } from '../../model/world.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { countDone, watchFirstTries } from './firstTries.ts';
import { leadsOnWithoutPause } from './goalPause.ts';
import { draggableSpan } from './rewind.ts';
import { selectIsGoalSolved } from './solvedGoal.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

/** n1 leads, and n4 and n5 are down. */
async function afterMoves(goal: string, moves: string, next = 'stop Next.') {
  const page = testSession();
  const opening = 'raft 1\ntimeout n1\nawait leader n1\ncrash n4, n5';
  const text = `${opening}\ngoal Do it. {\nreach now > 200\n${goal}\n}\nwait 50\n${next}\nend`;
  await page.session.load(read(text), { isPreview: true, screen: { kind: 'editor' } });
  watchFirstTries(page.session.store, { replayToStop: vi.fn(), trial: vi.fn() });
  await page.session.seekStop(1);
  for (const command of read(`raft 1\n${moves}`).script.flatMap(({ action }) => actionCommands(action)))
    await page.session.perform(command);
  return page;
}

it.each([
  ['solve crash leader', 'crash n1', true],
  ['solve crash leader', 'crash n2', false],
  ['solve crash leader', 'crash n1\ncrash n2', false],
  ['solve crash any follower', 'crash n1', false],
  ['solve timeout any follower', 'timeout n3', true],
  ['solve restart any down', 'restart n5', true],
  ['solve restart down', 'restart n5', false],
  ['solve crash n2\nsolve crash n3', 'crash n2\ncrash n3', false],
  ['button Send\nsolve call c1 put x 2', 'call c1 put x 8', false],
  ['reach violation\nsolve crash n1', 'crash n1', false],
])('at a goal with %j, the moves %j bring the next text: %s', async (goal, moves, isSolved) => {
  const { state } = await afterMoves(goal, moves);
  expect(selectIsGoalSolved(state())).toBe(isSolved);
});

it.each([
  ['restart down\nstop Next.', false],
  ['repeat 2 {\nclock n2 25%\n}\nstop Next.', false],
  ['show logs\nstop Next.', false],
  ['about log of n2\nstop The log is the same.', false],
  ['call c1 put x 1\ncrash n2\nstop Next.', false],
  ['call c1 put x 1\nshow logs\nstop Next.', true],
  ['show servers\nstop Next.\ncrash n2', true],
])('before %j, the solving move brings the next text: %s', async (next, isSolved) => {
  const { state } = await afterMoves('solve crash n1', 'crash n1', next);
  expect(selectIsGoalSolved(state())).toBe(isSolved);
});

it('a goal before a question keeps its verdict', async () => {
  const { state } = await afterMoves(
    'solve crash n1',
    'crash n1',
    'question So? {\nchoice A\ncorrect\nchoice B\n}\nreveal',
  );
  expect(selectIsGoalSolved(state())).toBe(false);
});

it('a goal that stays open after its solution returns to the reader', async () => {
  const { session, state } = await afterMoves('reach leader n2\nsolve crash n1', 'crash n1');
  expect(selectIsGoalSolved(state())).toBe(true);
  await session.skipSolvedGoal();
  expect(selectIsGoalSolved(state())).toBe(false);
});

it('skipping twice ends at the next stop, keeps the mark, and leaves the whole motion to the slider', async () => {
  const { session, state } = await afterMoves('solve crash n2', 'crash n2', 'stop Next.\nstop Last.');
  const { step } = state();
  await Promise.all([session.skipSolvedGoal(), session.skipSolvedGoal()]);
  expect(state().world?.director.stop?.number).toBe(2);
  expect(countDone(state(), 'goal').done).toBe(1);
  expect(draggableSpan(state())?.from.step).toBe(step);
});

it(
  'in the course, each move that brings the next text leads to its stop, and keeps the lesson true',
  LONG,
  async () => {
    for (const { id: lesson, text } of LESSONS) {
      const scenario = read(text);
      for (const { stop } of lessonTasks(scenario.script).filter((task) =>
        leadsOnWithoutPause(scenario.script, task.stop),
      )) {
        const { session, state } = testSession();
        await session.load(scenario);
        await session.seekStop(stop);
        const { world, step } = state();
        const [asked] = stopsOf(scenario.script)
          .slice(stop - 1, stop)
          .flatMap(actionCommands);
        if (!world || !asked) throw new Error(`${lesson} has no solution at stop ${stop}.`);
        const singles =
          'nodes' in asked
            ? serversOf(world).map(({ id }) => ({ ...asked, nodes: [{ kind: 'id' as const, id }] }))
            : [];
        for (const move of [asked, ...singles]) {
          await session.seek({ step });
          await session.perform(move);
          if (move !== asked && !selectIsGoalSolved(state())) continue;
          await session.skipSolvedGoal();
          const { director } = state().world ?? world;
          expect
            .soft([director.stop?.number, director.failures], `${lesson}: ${JSON.stringify(move)}`)
            .toEqual([stop + 1, []]);
        }
      }
    }
  },
);
