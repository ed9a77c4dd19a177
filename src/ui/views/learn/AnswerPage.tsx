// Loads the open answer, and plays its clip.

import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Answer, AnswerClip } from '../../../faq/answer.ts';
import { watchClipKeys } from '../../answers/clipKeys.ts';
import { clipPlayer, clipStore, playbackStore } from '../../answers/clipPlayer.ts';
import { useAnswer } from '../../answers/loadAnswer.ts';
import { endOf } from '../../answers/schedule.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import { prefersReducedMotion } from '../../browser/useMedia.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { hasEarlierHistoryEntry } from '../../store/saved/storage.ts';
import { selectHover, selectOpenSheet } from '../../store/selectors.ts';
import { pageStore, StoreContext, usePage } from '../../store/store.ts';
import { AnswerScreen } from './AnswerScreen.tsx';

export default function AnswerPage(): ReactNode {
  const sheet = usePage(selectOpenSheet);
  const answer = useAnswer(sheet?.kind === 'answer' ? sheet.question : undefined);
  return answer && <OpenAnswer key={answer.id} answer={answer} />;
}

function OpenAnswer({ answer }: { readonly answer: Answer }): ReactNode {
  const { clip } = answer;
  const problem = useClip(clip);
  const playback = useStore(playbackStore, (state) => (state?.clip === clip ? state : null));
  // A name in the line lights up its part of the picture.
  useEffect(() => pageStore.subscribe(selectHover, (hover) => clipStore.setState({ hover })), []);
  useEffect(focusAnswer, []);
  const frame = playback && {
    scene: playback.scene,
    stop: playback.segment.stop,
    isAtStop: playback.segment.isAtStop,
    isPlaying: playback.isPlaying,
    share: playback.position / endOf(playback.schedule),
  };
  return (
    <StoreContext value={clipStore}>
      <AnswerScreen
        {...{ answer, frame, problem }}
        onDrag={clipPlayer.drag}
        onStop={clipPlayer.showStop}
        onToggle={clipPlayer.toggle}
        onBack={hasEarlierHistoryEntry() && !isEmbedded ? () => history.back() : null}
        onTry={isEmbedded ? null : () => playback && void tryInPlay(playback.clip)}
      />
    </StoreContext>
  );
}

async function tryInPlay({ scenario }: AnswerClip): Promise<void> {
  const shown = clipStore.getState();
  await (await import('../../app/openAnswer.ts')).openClipInPlay(scenario, shown);
}

/** Returns an error message if the engine fails. */
function useClip(clip: AnswerClip | null): string | null {
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    if (clip === null) return;
    let isOpen = true;
    const stopKeys = watchClipKeys();
    void backgroundEngine.findClip(clip).then((found) => {
      if (typeof found === 'string') setProblem(found);
      else if (isOpen) clipPlayer.open(clip, found, !prefersReducedMotion());
    });
    return () => {
      isOpen = false;
      stopKeys();
      clipPlayer.close();
    };
  }, [clip]);
  return problem;
}

const focus = (selector: string): void =>
  moveFocus(document.querySelector<HTMLElement>(selector), { preventScroll: true });

/** A screen reader reads the answer. After Back, the focus returns to the search, where the reader came from. */
function focusAnswer(): () => void {
  if (!isEmbedded) focus('.answer .lesson');
  const focusSearch = (): void => focus('.topbar-search');
  addEventListener('popstate', focusSearch);
  return () => removeEventListener('popstate', focusSearch);
}
