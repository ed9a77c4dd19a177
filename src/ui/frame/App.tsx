// The page layout: the top bar and the open screen. This file only places the views.

import type { ReactElement } from 'react';
import { t } from '../../translations/translate.ts';
import { takeBufferedKeys } from '../actions/pendingKeys.ts';
import { LiveRegion } from '../announcer/LiveRegion.tsx';
import { ScreenTitle } from '../announcer/pageTitle.ts';
import { ONE_PANEL_QUERY, useMedia } from '../browser/useMedia.ts';
import { DEBUG_PARTS } from '../debugParts.ts';
import { Learn } from '../lazy/LazyScreens.tsx';
import { StepPanel, type View, ViewSlot } from '../lazy/LazyViews.tsx';
import { Chart } from '../lazy/lazyChart.ts';
import { lazyView } from '../lazy/lazyView.ts';
import { lazyWithQuestions } from '../lazy/lazyWithQuestions.ts';
import { isEmbedded } from '../store/embedded.ts';
import {
  selectArea,
  selectContextMenu,
  selectDialog,
  selectFatalError,
  selectHasPanels,
  selectIsAskingWhy,
  selectIsLoaded,
  selectIsPresenting,
  selectLanguage,
  selectScreen,
  selectShowsLoadingJob,
} from '../store/selectors.ts';
import { type DialogId, usePage } from '../store/store.ts';
import { openDialog } from '../store/view.ts';
import { ErrorPage } from '../views/notices/ErrorPage.tsx';
import { Notices } from '../views/notices/Notices.tsx';
import { TopBar } from '../views/topbar/TopBar.tsx';
import { ErrorBoundary } from '../widgets/ErrorBoundary.tsx';
import { LoadingCover } from '../widgets/LoadingCover.tsx';
import { Overlay } from './Overlay.tsx';

/** Loaded only on wide screens, because it needs a library for resizing panels. */
const WidePanels = lazyView(() => import('./WidePanels.tsx'));
const PhonePanels = lazyView(() => import('./PhonePanels.tsx'));
const Write = lazyView(() => import('../views/write/LessonEditor.tsx'));
const BuildArea = lazyView(() => import('./BuildArea.tsx'));
const DrawnLogsScreen = lazyView(() => import('../views/draw/DrawnLogsScreen.tsx'));
const Answer = lazyView(() => import('../views/learn/AnswerPage.tsx'));
const Presenting = lazyView(() => import('../views/learn/PresentationMode.tsx'));
const Timeline = lazyView(() => import('../views/timeline/Timeline.tsx'));
const Why = lazyView(() => import('../views/why/Why.tsx'));
const Keys = lazyView(() => import('../actions/Keys.tsx'));
const Spoken = lazyView(() => import('../announcer/RunAnnouncer.tsx'));

/** The link to the full playground, shown only in an iframe. */
const WholePage = lazyView(() => import('../views/embed/FullPageLink.tsx'));

/** Each dialog is loaded when it is first opened. */
const DIALOGS: Readonly<Record<DialogId, View>> = {
  settings: lazyView(() => import('../views/settings/Settings.tsx')),
  bug: lazyView(() => import('../views/settings/AddBug.tsx')),
  scenarios: lazyView(() => import('../views/topbar/AllScenarios.tsx')),
  share: lazyView(() => import('../views/share/Share.tsx')),
  print: lazyView(() => import('../views/share/PrintDialog.tsx')),
  help: lazyView(() => import('../views/help/Help.tsx')),
  compare: lazyView(() => import('../views/compare/Compare.tsx')),
  until: lazyView(() => import('../views/until/BreakpointsDialog.tsx')),
  job: lazyView(() => import('../views/mapreduce/JobForm.tsx')),
  rule: lazyView(() => import('../views/build/EditRule.tsx')),
  code: lazyView(() => import('../views/build/AskForCode.tsx')),
  work: lazyView(() => import('../views/work/SavedWork.tsx')),
  handIn: lazyView(() => import('../views/homework/HandIn.tsx')),
  grade: lazyView(() => import('../views/homework/Grade.tsx')),
  palette: lazyWithQuestions(() => import('../views/palette/Palette.tsx')),
};

/** Remounts the page when the language changes, so that no view keeps old texts. The run stays in the store. */
export function App() {
  return <Page key={usePage(selectLanguage)} />;
}

function Page() {
  const phone = useMedia(ONE_PANEL_QUERY);
  const fault = usePage(selectFatalError);
  const isPresenting = usePage(selectIsPresenting);
  const area = usePage(selectArea);
  const isAskingWhy = usePage(selectIsAskingWhy);
  const isLoaded = usePage(selectIsLoaded);
  const isLoadingJob = usePage(selectShowsLoadingJob);
  const isWhole = !usePage(selectHasPanels);
  const fullPageLink = isEmbedded && (
    <Overlay name={t`The link to the playground`}>
      <WholePage />
    </Overlay>
  );
  return (
    <ErrorBoundary name={t`The page`}>
      <LiveRegion />
      {isLoadingJob && <LoadingCover text={t`Loading the job…`} />}
      <div className={`page${phone ? ' phone' : ''}${isWhole ? ' whole' : ''}`}>
        {isPresenting || isEmbedded ? null : <TopBar phone={phone} />}
        {!isWhole && fullPageLink && <div className="embed-bar">{fullPageLink}</div>}
        {fault ? <ErrorPage fault={fault} /> : <OpenScreen phone={phone} />}
        {isAskingWhy && !fault && (
          <ErrorBoundary name={t`The picture of the causes`}>
            <Why
              stepPanel={area !== 'learn' && <ViewSlot name={t`The step`} view={StepPanel} />}
              foot={!isWhole && <Notices />}
            />
          </ErrorBoundary>
        )}
        {/* Layouts with panels show the notices inside a panel instead. */}
        {(isWhole || fault) && <Notices />}
      </div>
      {isWhole && fullPageLink}
      {isPresenting && (
        <Overlay name={t`The presentation`}>
          <Presenting />
        </Overlay>
      )}
      <ScreenTitle />
      <OpenDialog />
      <ContextMenu />
      <Overlay name={t`The keyboard`}>
        <Keys />
      </Overlay>
      {isLoaded && (
        <Overlay name={t`The screen reader announcements`}>
          <Spoken />
        </Overlay>
      )}
    </ErrorBoundary>
  );
}

function OpenScreen({ phone }: { readonly phone: boolean }): ReactElement {
  const screen = usePage(selectScreen);
  const shown = screen.kind === 'presentation' && screen.of.kind === 'sheet' ? screen.of : screen;
  switch (shown.kind) {
    case 'lesson':
    case 'presentation':
      return <ViewSlot name={t`The lesson`} view={Learn} />;
    case 'editor':
      return <ViewSlot key="write" name={t`The lesson editor`} view={Write} />;
    case 'sheet':
      if (shown.sheet.kind === 'answer')
        return <ViewSlot key="answer" name={t`The answer [as to a question]`} view={Answer} />;
      if (shown.sheet.kind === 'chart') return <ViewSlot key="chart" name={t`The chart`} view={Chart} />;
      return <ViewSlot key="sheet" name={t`The drawn logs`} view={DrawnLogsScreen} />;
    case 'clusterLogs':
      return <ViewSlot name={t`The cluster’s logs`} view={DEBUG_PARTS.ClusterLogs} />;
    case 'debugStart':
      return <ViewSlot name={t`The Debug start screen`} view={DEBUG_PARTS.Start} />;
    case 'test':
    case 'build':
      return <ViewSlot name={t`The exercises`} view={BuildArea} />;
    case 'play':
    case 'recording':
      return <Panels phone={phone} />;
  }
}

function Panels({ phone }: { readonly phone: boolean }): ReactElement {
  // The downloads of the panels would delay the first run.
  if (!usePage(selectIsLoaded)) return <div className="page-main" />;
  if (phone) {
    return <PhonePanels timeline={<TimelineSlot />} />;
  }
  return (
    <>
      <WidePanels fallback={<main className="page-main" />} />
      <TimelineSlot />
    </>
  );
}

/** Reserves the space of the timeline while it's loading, so that nothing moves. */
function TimelineSlot() {
  return (
    <ErrorBoundary name={t`The timeline`}>
      <Timeline fallback={<div className="timeline-place" />} />
    </ErrorBoundary>
  );
}

function OpenDialog() {
  const dialog = usePage(selectDialog);
  if (!dialog) return null;
  const Dialog = DIALOGS[dialog];
  return (
    <Overlay key={dialog} name={t`The dialog "${dialog}"`} onFailure={closeFailedDialog}>
      <Dialog />
    </Overlay>
  );
}

/** Gives the keyboard back to the page. The search box collects keys while it loads. */
function closeFailedDialog(): void {
  takeBufferedKeys();
  openDialog(null);
}

function ContextMenu() {
  return <Overlay name={t`The menu`}>{usePage(selectContextMenu)}</Overlay>;
}
