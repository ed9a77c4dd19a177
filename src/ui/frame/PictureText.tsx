// A picture's description, for screen readers. It isn't a live region: readers come to it when they want to know the state.
import { memo, type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { t } from '../../translations/translate.ts';
import { pictureSource } from '../figures/pictureSource.ts';
import { lazyView } from '../lazy/lazyView.ts';
import type { LessonSceneSpec } from '../lessons/sceneSpec.ts';
import { selectIsWorkloadPlaying } from '../store/freePlay.ts';
import { usePageStore } from '../store/store.ts';
import { describePicture } from './describePicture.ts';

const FiguresText = lazyView(() => import('../views/runFigures/FiguresText.tsx'));

export interface PictureTextProps {
  /** Null in Play. */
  readonly scene: LessonSceneSpec | null;
  /** One of several pictures is in a region of its own, so its text is no landmark. */
  readonly isNested?: boolean;
}

/** The text follows the picture after this long, so that neither playback nor a dragged slider rewrites it in every frame. */
const PLAYING_DELAY_MS = 1000;
const PAUSED_DELAY_MS = 150;
/** A workload changes nearly every paragraph each time. */
const BUSY_DELAY_MS = 5000;

export default function PictureText({ scene, isNested }: PictureTextProps): ReactNode {
  const store = usePageStore();
  function describe() {
    const state = store.getState();
    return {
      paragraphs: state.world ? describePicture(pictureSource(state, state.world, scene)) : [],
      figures: scene?.figures && <FiguresText state={state} scene={scene} />,
    };
  }
  const [{ paragraphs, figures }, setDescription] = useState(describe);
  const update = useEffectEvent(() => setDescription(describe()));
  // An answer's scene can change while its store stays as it is.
  const sceneKey = `${scene?.shown} ${scene?.hides} ${scene?.columns} ${scene?.figures}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `update` reads the scene
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    function schedule(): void {
      clearTimeout(timer);
      const state = store.getState();
      const delayMs = selectIsWorkloadPlaying(state)
        ? BUSY_DELAY_MS
        : state.playing
          ? PLAYING_DELAY_MS
          : PAUSED_DELAY_MS;
      timer = setTimeout(() => {
        timer = undefined;
        update();
      }, delayMs);
    }
    schedule();
    const unsubscribe = store.subscribe((state, before) => {
      if (timer === undefined || state.playing !== before.playing) schedule();
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [store, sceneKey]);
  return (
    <section className="unseen picture-text" role={isNested ? 'group' : undefined} aria-label={t`The picture in words`}>
      <Paragraphs texts={paragraphs} />
      {figures}
    </section>
  );
}

/** A paragraph keeps its element when its text changes, so that a screen reader keeps its place. */
export const Paragraphs = memo(function Paragraphs({ texts }: { readonly texts: readonly string[] }): ReactNode {
  return [...texts.entries()].map(([i, text]) => <p key={i}>{withQuotedData(text)}</p>);
});

/** What stands in quotes is a key, a value or a job's input, which a browser mustn't translate. */
function withQuotedData(text: string): ReactNode {
  return [...text.split(/(“.*”|"(?:[^"\\]|\\.)*")/s).entries()].map(([i, part]) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code key={i} translate="no">
        {part}
      </code>
    ),
  );
}
