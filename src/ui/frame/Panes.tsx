// The parts of Play and Debug that both a wide page and a phone have: the row of tools, and the panels that can be made large.

import { ArrowLeft, ChartScatter, ChevronDown, Maximize2, Minimize2 } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { hasChart } from '../../model/measure/measurement.ts';
import { inEnglish, t } from '../../translations/translate.ts';
import { runAction } from '../actions/action.ts';
import { DRAW_LOGS_ACTION, ENLARGE_ACTIONS, showChartOfRun } from '../actions/pageActions.ts';
import { DEBUG_PARTS } from '../debugParts.ts';
import { Events, Figure2, Inspector, Logs, StepPanel, type View, ViewSlot } from '../lazy/LazyViews.tsx';
import { lazyView } from '../lazy/lazyView.ts';
import { selectAnsweredQuestion, selectArea, selectEnlargedPanel, selectScenario } from '../store/selectors.ts';
import { selectShared } from '../store/shared.ts';
import { type PageState, type PanelId, usePage } from '../store/store.ts';
import type { TabId } from '../store/tabs.ts';
import { useTabs } from '../store/useTabs.ts';
import { enlargePanel } from '../store/view.ts';
import { ScenarioButton } from '../views/topbar/TopBar.tsx';
import { Button } from '../widgets/Button.tsx';
import { LazyMenu } from '../widgets/LazyMenu.tsx';
import { TourButtons, useIsTourOnStage } from '../widgets/story/Notes.tsx';
import '../theme/panes.css';

const Tools = lazyView(() => import('../views/tools/ClusterToolbar.tsx'));
const RulesState = lazyView(() => import('../views/checks/RulesState.tsx'));
const ViewMenu = lazyView(() => import('../views/topbar/ViewMenu.tsx'));

export const VIEWS: Readonly<Record<TabId, View | undefined>> = {
  findings: DEBUG_PARTS.Findings,
  logs: Logs,
  inspector: Inspector,
  story: lazyView(() => import('../widgets/story/PlayStory.tsx')),
  events: Events,
  messages: lazyView(() => import('../views/messages/MessagesTab.tsx')),
  prints: DEBUG_PARTS.Prints,
  spacetime: lazyView(() => import('../views/spacetime/Spacetime.tsx')),
  roles: lazyView(() => import('../views/runFigures/RolesTab.tsx')),
  clients: lazyView(() => import('../views/clients/Clients.tsx')),
  mapreduce: lazyView(() => import('../views/mapreduce/MapReduce.tsx')),
  history: lazyView(() => import('../views/history/HistoryTab.tsx')),
  step: StepPanel,
  overview: lazyView(() => import('../views/inspector/Overview.tsx')),
  figure2: Figure2,
  checks: lazyView(() => import('../views/checks/Checks.tsx')),
  scenario: lazyView(() => import('../views/editor/ScenarioTab.tsx')),
};

const selectIsFromDrawing = ({ screen }: PageState) =>
  screen.kind === 'play' && screen.from !== undefined && screen.from.kind !== 'chart' && screen.from.kind !== 'answer';

/** The toolbar row. With `hasScenario`, it also holds the scenario menu, and the buttons of a shared run. */
export function ToolRow({
  hasScenario = false,
  children,
}: {
  readonly hasScenario?: boolean;
  readonly children?: ReactNode;
}) {
  const area = usePage(selectArea);
  const isFromDrawing = usePage(selectIsFromDrawing);
  const question = usePage(selectAnsweredQuestion);
  const scenario = usePage(selectScenario);
  const shared = usePage(selectShared);
  const isTourOnStage = useIsTourOnStage();
  const isMeasurement = useMemo(() => hasChart(scenario), [scenario]);
  return (
    <div className="tool-row">
      {isFromDrawing && (
        <Button
          className="back-to-sheet"
          aria-label={t`Back to the drawing`}
          title={t`Back to the drawing`}
          onClick={() => runAction(DRAW_LOGS_ACTION)}
        >
          <ArrowLeft aria-hidden /> <span>{t`Drawing`}</span>
        </Button>
      )}
      {question !== undefined && (
        <Button
          className="back-to-sheet"
          aria-label={t`Back to the answer`}
          title={t`Back to the answer`}
          onClick={() => void import('../app/openTarget.ts').then(({ openTarget }) => openTarget({ question }))}
        >
          <ArrowLeft aria-hidden /> <span>{t`The answer [as to a question]`}</span>
        </Button>
      )}
      {area === 'play' && isMeasurement && (
        <Button
          className="back-to-sheet"
          aria-label={t`Show the chart`}
          title={t`Show the chart`}
          onClick={showChartOfRun}
        >
          <ChartScatter aria-hidden /> <span>{t`Chart`}</span>
        </Button>
      )}
      {hasScenario && area === 'play' && <ScenarioButton />}
      {hasScenario && shared && !isTourOnStage && <TourButtons shared={shared} />}
      <ViewSlot name={t`The tools`} view={Tools} />
      {children}
    </div>
  );
}

interface PaneProps {
  readonly id: PanelId;
  readonly foot?: ReactNode;
  /** The tab above which the step's card is shown. With `:has()` in its place, every new entry would restyle a pane. */
  readonly stepAbove?: TabId | undefined;
  readonly children: ReactNode;
}

/** A panel with a maximize button. `foot` is placed below the content, so that it covers nothing. */
export function Pane({ id, foot, stepAbove, children }: PaneProps) {
  const isLarge = usePage(selectEnlargedPanel) === id;
  const label = isLarge ? t`Show all panels` : t(ENLARGE_ACTIONS[id].label);
  return (
    <div className={isLarge ? 'pane large' : 'pane'} data-pane={id} data-step-above={stepAbove}>
      <div className="pane-body">{children}</div>
      <Button
        className="bare small icon pane-size"
        aria-label={label}
        title={label}
        onClick={() => enlargePanel(isLarge ? null : id)}
      >
        {isLarge ? <Minimize2 aria-hidden /> : <Maximize2 aria-hidden />}
      </Button>
      {foot}
    </div>
  );
}

/** Shows a recording's findings in a panel of their own, with one problem and its code at the top. */
export function ProblemPanel() {
  return (
    <div className="tab-panel problem-panel" data-view={inEnglish(() => t`Findings`)}>
      <ViewSlot name={t`The view "${t`Findings`}"`} view={VIEWS.findings} />
    </div>
  );
}

/** Shows the open view and the menu of views. On a phone, the menu includes the side column's views. */
export function ViewPane({ phone, foot }: { readonly phone: boolean; readonly foot: ReactNode }) {
  const { open } = useTabs(phone);
  if (!open) return null;
  const buttonContent = (
    <>
      <span className="unseen">{t`View:`} </span>
      {t(open.label)}
      <ChevronDown aria-hidden />
    </>
  );
  return (
    <Pane id="view" foot={foot}>
      <section className="panel" aria-label={t`Views of the run`}>
        <div className="view-row">
          <LazyMenu menu={ViewMenu} className="button bare title-button" content={buttonContent} />
          <ViewSlot name={t`The state of the guarantees`} view={RulesState} />
        </div>
        {/* The key remounts the panel for each view, which resets its scroll position. */}
        <div key={open.id} className="tab-panel" data-view={inEnglish(() => t(open.label))}>
          <ViewSlot name={t`The view "${t(open.label)}"`} view={VIEWS[open.id]} />
        </div>
      </section>
    </Pane>
  );
}
