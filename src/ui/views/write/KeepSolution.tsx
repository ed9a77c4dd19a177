// After the author has won a puzzle in the preview, offers to write the moves into the lesson.
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { isEqual } from '../../../model/base/isEqual.ts';
import { actionCommands } from '../../../model/scenario/walkScript.ts';
import { withSolution } from '../../../scenario/solveLines.ts';
import { t } from '../../../translations/translate.ts';
import { winAt, winStore } from '../../lessons/puzzleWin.ts';
import { saveLessonDraft } from '../../store/saved/lessonDraft.ts';
import { selectUserCommands } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';

/** `text` must be the one that the preview shows. */
export function KeepSolution({ text }: { readonly text: string }): ReactNode {
  const stop = usePage(({ world }) => world?.director.stop);
  const solution = useStore(winStore, (win) => winAt(stop, win).review?.solution);
  const commands = usePage(selectUserCommands);
  if (!stop || !solution) return null;
  const played = commands.flatMap(({ tick, command }) => (tick > stop.at ? [command] : []));
  if ([played, solution].some((moves) => isEqual(moves, actionCommands(stop.action)))) return null;
  return (
    <Button className="solid write-solution" onClick={() => saveLessonDraft(withSolution(text, stop.line, solution))}>
      {t`Write my moves as the solution`}
    </Button>
  );
}
