// The frame of the page: the top bar, and the area that is open. Which view stands where, and nothing else.
import { lazy, Suspense } from 'react';
import { t } from '../translations/translate.ts';
import { Learn } from './LazyScreens.tsx';
import { Slot, type View } from './LazyViews.tsx';
import { hasRun } from './store/areas.ts';
import { isEmbedded } from './store/embedded.ts';
import {
  selectArea,
  selectContextMenu,
  selectDialog,
  selectFault,
  selectIsAtDebugStart,
  selectIsPresenting,
  selectIsWritingLesson,
  selectLanguage,
} from './store/selectors.ts';
import { type DialogId, usePage } from './store/store.ts';
import { FaultPage } from './views/notices/FaultPage.tsx';
import { Notices } from './views/notices/Notices.tsx';
import { TopBar } from './views/topbar/TopBar.tsx';
import { Boundary } from './widgets/Boundary.tsx';
import { ONE_PANEL, useMedia } from './widgets/useMedia.ts';

/** Not for phones, because it needs a library for resizing panels. */
const WidePanels = lazy(() => import('./WidePanels.tsx'));
const PhonePanels = lazy(() => import('./PhonePanels.tsx'));
const Write = lazy(() => import('./views/write/Write.tsx'));
const Build = lazy(() => import('./views/build/Build.tsx'));
const TestArea = lazy(() => import('./TestArea.tsx'));
const Debug = lazy(() => import('./views/debug/Debug.tsx'));
const Presenting = lazy(() => import('./views/learn/Presenting.tsx'));
const Timeline = lazy(() => import('./views/timeline/Timeline.tsx'));
const Keys = lazy(() => import('./actions/Keys.tsx'));
const Spoken = lazy(() => import('./views/notices/Spoken.tsx'));

/** Only a frame in somebody else's page has it. */
const WholePage = lazy(() => import('./views/embed/WholePage.tsx'));

/** Each is loaded when it's first opened. */
const DIALOGS: Readonly<Record<DialogId, View>> = {
  settings: lazy(() => import('./views/settings/Settings.tsx')),
  bug: lazy(() => import('./views/settings/AddBug.tsx')),
  scenarios: lazy(() => import('./views/topbar/AllScenarios.tsx')),
  share: lazy(() => import('./views/share/Share.tsx')),
  help: lazy(() => import('./views/help/Help.tsx')),
  compare: lazy(() => import('./views/compare/Compare.tsx')),
  until: lazy(() => import('./views/until/Until.tsx')),
  job: lazy(() => import('./views/mapreduce/JobForm.tsx')),
  rule: lazy(() => import('./views/build/EditRule.tsx')),
  code: lazy(() => import('./views/build/AskForCode.tsx')),
  work: lazy(() => import('./views/work/SavedWork.tsx')),
  palette: lazy(() => import('./views/palette/Palette.tsx')),
};

/** In another language, everything is drawn anew, so that no view keeps words of the old one. The run is in the store, and stays. */
export function App() {
  return <Page key={usePage(selectLanguage)} />;
}

function Page() {
  const phone = useMedia(ONE_PANEL);
  const fault = usePage(selectFault);
  const isPresenting = usePage(selectIsPresenting);
  const area = usePage(selectArea);
  const isAtDebugStart = usePage(selectIsAtDebugStart);
  const isWhole = area === 'learn' || !hasRun(area) || isAtDebugStart;
  return (
    <Boundary name={t`The page`}>
      <div className={`page${phone ? ' phone' : ''}${isWhole ? ' whole' : ''}`}>
        {isPresenting || isEmbedded ? null : <TopBar phone={phone} />}
        {fault ? <FaultPage fault={fault} /> : <Area phone={phone} />}
        {/* Where there are panels, one of them has the notices. */}
        {(isWhole || fault) && <Notices />}
      </div>
      {isEmbedded && <Slot name={t`The link to the playground`} view={WholePage} />}
      {isPresenting && <Slot name={t`The presentation`} view={Presenting} />}
      <OpenDialog />
      <ContextMenu />
      <Slot name={t`The keyboard`} view={Keys} />
      <Slot name={t`The voice of the page`} view={Spoken} />
    </Boundary>
  );
}

function Area({ phone }: { readonly phone: boolean }) {
  const area = usePage(selectArea);
  const isAtDebugStart = usePage(selectIsAtDebugStart);
  const isWritingLesson = usePage(selectIsWritingLesson);
  if (isWritingLesson) return <Slot key="write" name={t`The lesson editor`} view={Write} />;
  if (area === 'learn') return <Slot name={t`The lesson`} view={Learn} />;
  if (isAtDebugStart) return <Slot name={t`The place for recordings`} view={Debug} />;
  if (area === 'test') return <Slot name={t`The tests`} view={TestArea} />;
  if (area === 'build') return <Slot name={t`The exercises`} view={Build} />;
  if (phone) {
    return (
      <Suspense fallback={null}>
        <PhonePanels timeline={<TimelineSlot />} />
      </Suspense>
    );
  }
  return (
    <>
      <Suspense fallback={<main className="page-main" />}>
        <WidePanels />
      </Suspense>
      <TimelineSlot />
    </>
  );
}

/** Reserves the space of the timeline while it's loading, so that nothing moves. */
function TimelineSlot() {
  return (
    <Boundary name={t`The timeline`}>
      <Suspense fallback={<div className="timeline-place" />}>
        <Timeline />
      </Suspense>
    </Boundary>
  );
}

function OpenDialog() {
  const dialog = usePage(selectDialog);
  return dialog ? <Slot key={dialog} name={t`The dialog "${dialog}"`} view={DIALOGS[dialog]} /> : null;
}

function ContextMenu() {
  return <Boundary name={t`The menu`}>{usePage(selectContextMenu)}</Boundary>;
}
