// A lesson's pause button. It's there while the run plays, once it has paused the run, and while a move waits for its result.
import { type ReactNode, useState } from 'react';
import { session } from '../../app/pageSession.ts';
import type { LessonState } from '../../lessons/lesson.ts';
import { goForward } from '../../lessons/lessonControl.ts';
import { usePageAtStop } from '../../lessons/rewind.ts';
import { selectAwaitsResult } from '../../lessons/solvedGoal.ts';
import { selectPlaying } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { PauseButton } from './PauseButton.tsx';

export function LessonPause({ state }: { readonly state: LessonState }): ReactNode {
  const playing = usePage(selectPlaying);
  const awaitsResult = usePageAtStop(selectAwaitsResult);
  const [pausedIn, setPausedIn] = useState<LessonState | null>(null);
  const isPaused = !playing && pausedIn?.phase === state.phase && pausedIn.stop?.action === state.stop?.action;
  if (pausedIn && !isPaused) setPausedIn(null);
  function toggle(): void {
    // Only `goForward` knows at which caption a scenario has to wait next.
    if (!playing && state.phase === 'free') void goForward();
    else session.togglePlay();
    setPausedIn(playing ? state : null);
  }
  return (playing || isPaused || awaitsResult) && <PauseButton isPlaying={playing} onToggle={toggle} />;
}
