// The picture beside a lesson's text: the servers, their logs, and figures of the whole run. A small word count also shows its words.
import { X } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { serversOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import {
  ClientLine,
  Figure2,
  LogBoard,
  PictureText,
  RunFigures,
  Stage,
  ViewSlot,
  WordTable,
} from '../../lazy/LazyViews.tsx';
import { isPlainPicture } from '../../lessons/plainPicture.ts';
import { hasServers, type LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { ringGivesWay } from '../../lessons/smallScene.ts';
import { useLessonScene } from '../../lessons/useLessonScene.ts';
import { selectLessonGroup } from '../../store/groupInFocus.ts';
import { selectTab } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openTab } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { ErrorBoundary } from '../../widgets/ErrorBoundary.tsx';
import { WithStageNotes } from '../../widgets/StageNotes.tsx';
import { useIsCramped, useIsSmall } from './useIsCramped.ts';
import './learn.css';
import './cramped.css';

export function LessonScene({ world }: { readonly world: World }) {
  const scene = useLessonScene(world);
  const isCramped = useIsCramped();
  const hasRules = usePage(selectTab) === 'figure2';
  const lacksRing = useIsSmall() && !isCramped && ringGivesWay(scene, world);
  return (
    <>
      <PictureText scene={scene} />
      <ScenePicture world={world} scene={lacksRing ? { ...scene, shown: 'logs' } : scene} isCramped={isCramped} />
      {lacksRing && !hasRules && !scene.hides.includes('clients') && (
        <ErrorBoundary name={t`The cluster`}>
          <ClientLine world={world} />
        </ErrorBoundary>
      )}
    </>
  );
}

interface PictureProps {
  readonly world: World;
  readonly scene: LessonSceneSpec;
  /** The picture may grow and scroll. A saved or printed one can't. */
  readonly isCramped?: boolean;
  /** Nothing in the picture can be acted on, but its logs still scroll. */
  readonly isInert?: boolean;
}

export function ScenePicture({ world, scene, isCramped = false, isInert = false }: PictureProps): ReactNode {
  const hasRules = usePage(selectTab) === 'figure2';
  const inFocus = usePage(selectLessonGroup);
  const rows = serversOf(world).filter(({ group }) => group === (inFocus ?? group)).length;
  const StageFrame = isCramped ? WithStageNotes : Fragment;
  const isAlone = scene.shown === 'logs';
  const logs = (
    <div
      className={isAlone ? 'learn-logs alone' : 'learn-logs'}
      data-plain={isPlainPicture(world) || undefined}
      style={{ '--servers': rows }}
    >
      <ErrorBoundary name={t`The logs`}>
        <LogBoard isInert={isInert} world={world} scene={scene} isCramped={isCramped} />
      </ErrorBoundary>
    </div>
  );
  const main = hasServers(scene) ? (
    <ErrorBoundary name={t`The cluster`}>
      <StageFrame>
        <Stage mode="lesson" hides={scene.hides} isInert={isInert} />
      </StageFrame>
    </ErrorBoundary>
  ) : (
    isAlone && logs
  );
  return (
    <>
      {scene.figures ? (
        <div className="learn-figures">
          {main}
          <ErrorBoundary name={t`The cluster`}>
            <RunFigures world={world} figures={scene.figures} scene={scene} />
          </ErrorBoundary>
        </div>
      ) : (
        main
      )}
      {scene.shown === 'both' && !hasRules && logs}
      {world.setup.job && scene.shown === 'servers' && !hasRules && (
        <div className="learn-words" inert={isInert}>
          <ErrorBoundary name={t`The words, from input to output`}>
            <WordTable world={world} />
          </ErrorBoundary>
        </div>
      )}
      {hasRules && <Rules />}
    </>
  );
}

function Rules() {
  return (
    <div className="learn-rules">
      <h3>
        {t`The rules: Figure 2 of the Raft paper`}
        <Button className="bare small icon" aria-label={t`Close`} onClick={() => openTab('logs')}>
          <X aria-hidden />
        </Button>
      </h3>
      <ViewSlot name={t`Figure 2`} view={Figure2} />
    </div>
  );
}
