// The views that several areas have, each loaded when it's first shown.

import type { ComponentType, ReactNode } from 'react';
import { t } from '../../translations/translate.ts';
import type { PictureTextProps } from '../frame/PictureText.tsx';
import { ErrorBoundary } from '../widgets/ErrorBoundary.tsx';
import { lazyView } from './lazyView.ts';

export type View = ComponentType<object>;

export const Stage = lazyView(() => import('../views/stage/Stage.tsx'));
export const Inspector = lazyView(() => import('../views/inspector/Inspector.tsx'));
export const StepPanel = lazyView(() => import('../views/inspector/step/StepPanel.tsx'));
export const Events = lazyView(() => import('../views/events/Events.tsx'));

export const Logs = lazyView(() => import('../views/logs/Logs.tsx'));

export const LogBoard = lazyView(() => import('../views/logs/board/LogBoard.tsx'));

export const WordTable = lazyView(() => import('../views/mapreduce/WordTable.tsx'));
export const ClientLine = lazyView(() => import('../views/stage/clients/ClientLine.tsx'));

export const RunFigures = lazyView(() => import('../views/runFigures/RunFigures.tsx'));

export const Figure2 = lazyView(() => import('../widgets/figure2/Figure2.tsx'));

export const ScenarioMenu = lazyView(() => import('../views/topbar/ScenarioMenu.tsx'));

export const LessonMenu = lazyView(() => import('../views/learn/LessonMenu.tsx'));

/** The description waits for the files of the first picture. If its download fails, no error covers that picture. */
const LazyPictureText = lazyView<PictureTextProps>(async () => {
  await globalThis.firstVisit?.loaded;
  const missing = (): ReactNode => <p className="unseen">{t`Reload the page to get the picture in words.`}</p>;
  return import('../frame/PictureText.tsx').catch(() => ({ default: missing }));
});

/** Put it beside the picture, and outside of anything that is inert. */
export function PictureText(props: PictureTextProps): ReactNode {
  return (
    <ErrorBoundary name={t`The picture in words`}>
      <LazyPictureText {...props} />
    </ErrorBoundary>
  );
}

/** Renders a lazy view inside an error boundary, so that its failure doesn't break the page. */
export function ViewSlot({ name, view: LazyView }: { readonly name: string; readonly view: View | undefined }) {
  return <ErrorBoundary name={name}>{LazyView && <LazyView />}</ErrorBoundary>;
}
