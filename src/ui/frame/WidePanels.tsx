// The panels of a wide page, which users can resize.

import { type ReactNode, useEffect } from 'react';
import { Group, Panel, Separator, useDefaultLayout, useGroupRef } from 'react-resizable-panels';
import { t } from '../../translations/translate.ts';
import { useIsGuest } from '../browser/guest.ts';
import { useMedia } from '../browser/useMedia.ts';
import { PictureText, Stage, ViewSlot } from '../lazy/LazyViews.tsx';
import { selectHasProblem } from '../store/problem.ts';
import { panelLayoutStorage } from '../store/saved/preferences.ts';
import { selectEnlargedPanel, selectScenario } from '../store/selectors.ts';
import { usePage } from '../store/store.ts';
import { useTabs } from '../store/useTabs.ts';
import { type ViewHeight, viewHeight } from '../store/viewHeight.ts';
import { Notices } from '../views/notices/Notices.tsx';
import { Pane, ToolRow, ViewPane } from './Panes.tsx';
import { SideColumn } from './SideColumn.tsx';

/** A recording with a problem has the side column first and wider, because its code matters most. */
export default function WidePanels() {
  const hasProblem = usePage(selectHasProblem);
  return <Panels key={`${hasProblem}`} hasProblem={hasProblem} />;
}

function Panels({ hasProblem }: { readonly hasProblem: boolean }) {
  const id = hasProblem ? 'raft-playground.problem' : 'raft-playground';
  const columns = useDefaultLayout({ id: `${id}.columns`, storage: panelLayoutStorage });
  const large = usePage(selectEnlargedPanel);
  const cluster = (
    <Panel id="left" minSize={hasProblem ? '30%' : '45%'}>
      <div className="panel">
        <ToolRow hasScenario />
        <PictureText scene={null} />
        <StageAndView id={`${id}.left`} hasProblem={hasProblem} />
      </div>
    </Panel>
  );
  const side = (
    <Panel id="right" defaultSize={hasProblem ? '56%' : '27%'} minSize="15rem">
      <div className="panel">
        <SideColumn foot={(large ?? 'side') === 'side' && <Notices />} />
      </div>
    </Panel>
  );
  return (
    <main className="page-main wide" data-large={large ?? undefined}>
      <Group orientation="horizontal" disabled={large !== null} {...columns}>
        {hasProblem ? side : cluster}
        <Separator aria-label={t`Resize the left and the right column`} />
        {hasProblem ? cluster : side}
      </Group>
    </main>
  );
}

/** The view's default share of the height, in percent. */
const VIEW_SHARES: Readonly<Record<ViewHeight, number>> = { usual: 38.5, manyLogs: 47, tall: 57 };
const MIN_SHARE_WITH_PROBLEM = 45;

/** Each height of view has its own split, which is saved when the user drags it. */
function StageAndView({ id, hasProblem }: { readonly id: string; readonly hasProblem: boolean }): ReactNode {
  const large = usePage(selectEnlargedPanel);
  const height = viewHeight(useTabs(false).open?.id, usePage(selectScenario).setup);
  const saved = useDefaultLayout({
    id: height === 'usual' ? id : `${id}.${height}`,
    storage: panelLayoutStorage,
    onlySaveAfterUserInteractions: true,
  });
  const defaultShare = Math.max(VIEW_SHARES[height], hasProblem ? MIN_SHARE_WITH_PROBLEM : 0);
  const share = saved.defaultLayout?.tabs ?? defaultShare;
  const group = useGroupRef();
  useEffect(() => void group.current?.setLayout({ stage: 100 - share, tabs: share }), [group, share]);
  // In a frame, a finger that moves up or down scrolls the surrounding page, and must not also drag the separator.
  const isGuest = useIsGuest();
  const isSwiped = useMedia('(pointer: coarse)') && isGuest;
  return (
    <Group orientation="vertical" disabled={large !== null || isSwiped} groupRef={group} {...saved}>
      <Panel id="stage" minSize="30%">
        <Pane id="stage" foot={large === 'stage' && <Notices />}>
          <ViewSlot name={t`The stage`} view={Stage} />
        </Pane>
      </Panel>
      <Separator aria-label={t`Resize the stage and the view below it`} />
      <Panel id="tabs" defaultSize={`${defaultShare}%`} minSize="2.2rem">
        <ViewPane phone={false} foot={large === 'view' && <Notices />} />
      </Panel>
    </Group>
  );
}
