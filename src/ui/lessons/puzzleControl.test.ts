import { expect, it, vi } from 'vitest';
import { PUZZLES_CHAPTER } from '../../content/lessons/puzzles.ts';
import type { Command } from '../../model/scenario/command.ts';
import { session } from '../app/pageSession.ts';
import { read } from '../session/page.fixture.ts';
import { NO_LESSON_HELP, pageStore } from '../store/store.ts';
import { selectLessonHelp } from './lessonHelp.ts';
import { forwardInPuzzle, makeMove, undoLosingMove } from './puzzleControl.ts';

vi.mock('../app/pageSession.ts', async () => {
  const { testSession } = await import('../session/page.fixture.ts');
  const { pageStore: store } = await import('../store/store.ts');
  return { session: testSession({ store }).session };
});
vi.mock('../browser/useMedia.ts', async (original) => ({ ...(await original()), prefersReducedMotion: () => true }));

async function openFigure8(): Promise<void> {
  pageStore.setState({ lessonHelp: NO_LESSON_HELP });
  await session.load(read(PUZZLES_CHAPTER.lessons.at(-1)?.text ?? ''));
  await session.jump(['goal'], true);
}

function shown(): { hints: number; moves: number } {
  const state = pageStore.getState();
  return { hints: selectLessonHelp(state).hints, moves: state.step - (state.world?.director.stop?.step ?? 0) };
}

const deliver = (from: string, to: string): Command => ({
  type: 'deliver',
  message: { next: 'message', from: [{ kind: 'id', id: from }], to: [{ kind: 'id', id: to }] },
});

it('gives each hint on Forward, and then the solution’s first move', async () => {
  await openFigure8();
  for (const hints of [1, 2, 3, 4]) {
    await forwardInPuzzle();
    expect(shown()).toEqual({ hints, moves: hints === 4 ? 1 : 0 });
  }
});

it('doesn’t give up for a press during the losing move, and goes back to before that move', async () => {
  await openFigure8();
  await makeMove(deliver('n1', 'n2'));
  await Promise.all([makeMove(deliver('n1', 'n3')), forwardInPuzzle(), makeMove(deliver('n2', 'n1'))]);
  expect(shown()).toEqual({ hints: 0, moves: 3 });
  await undoLosingMove();
  expect(shown()).toEqual({ hints: 0, moves: 1 });
});
