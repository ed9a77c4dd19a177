// A still picture in the search: a cluster, its logs or a figure, drawn by the views of a lesson.
import { type ReactNode, useEffect, useState } from 'react';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { LogBoard, RunFigures, Stage } from '../../lazy/LazyViews.tsx';
import type { LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { createPageStore, type PageState, StoreContext } from '../../store/store.ts';
import { ErrorBoundary } from '../../widgets/ErrorBoundary.tsx';

/** The worker isn't asked for the results that the reader only passes on the way. */
const DELAY_MS = 60;

export interface Still {
  readonly state: Partial<PageState> & { readonly world: World };
  readonly scene: LessonSceneSpec;
  /** There's room for one view. This decides if the scene has both. */
  readonly prefersLogs: boolean;
  readonly caption: ReactNode;
}

/** A string from `load` is an error message. Mount it again for another picture. */
export function StillPicture(props: { readonly load: () => Promise<Still | string> }): ReactNode {
  const [{ load }] = useState(props);
  const [store] = useState(createPageStore);
  const [still, setStill] = useState<Still | string>('');
  useEffect(() => {
    const timer = setTimeout(async () => {
      const loaded = await load();
      if (typeof loaded !== 'string') store.setState(loaded.state);
      setStill(loaded);
    }, DELAY_MS);
    return () => clearTimeout(timer);
  }, [load, store]);
  if (typeof still === 'string') return <p className="moment-picture empty">{still}</p>;
  const { state, scene, prefersLogs, caption } = still;
  return (
    <figure className="moment">
      <div className="moment-picture" inert aria-hidden>
        <StoreContext value={store}>
          <ErrorBoundary name={t`The cluster`}>
            {scene.shown === 'neither' && scene.figures ? (
              <RunFigures world={state.world} figures={scene.figures} scene={scene} />
            ) : scene.shown === 'logs' || (scene.shown === 'both' && prefersLogs) ? (
              <LogBoard world={state.world} scene={{ ...scene, shown: 'logs' }} />
            ) : (
              <Stage mode="lesson" hides={scene.hides} />
            )}
          </ErrorBoundary>
        </StoreContext>
      </div>
      <figcaption>{caption}</figcaption>
    </figure>
  );
}
