// The parts of Play and Debug that both a wide page and a phone have: the row of tools, and the panels that can be made large.
import { ChevronDown, Maximize2, Minimize2 } from 'lucide-react';
import { lazy, type ReactNode } from 'react';
import { inEnglish, t } from '../translations/translate.ts';
import { ENLARGE } from './actions/pageActions.ts';
import { Events, Figure2, Inspector, Logs, Slot, type View } from './LazyViews.tsx';
import { selectArea, selectLarge } from './store/selectors.ts';
import { type PanelId, usePage } from './store/store.ts';
import type { TabId } from './store/tabs.ts';
import { useTabs } from './store/useTabs.ts';
import { enlarge } from './store/view.ts';
import { ScenarioButton } from './views/topbar/TopBar.tsx';
import { LazyMenu } from './widgets/LazyMenu.tsx';
import './theme/panes.css';

const Tools = lazy(() => import('./views/tools/Tools.tsx'));
const RulesState = lazy(() => import('./views/checks/RulesState.tsx'));
const loadViewMenu = () => import('./views/topbar/ViewMenu.tsx');
const ViewMenu = lazy(loadViewMenu);

const VIEWS: Readonly<Record<TabId, View>> = {
  findings: lazy(() => import('./views/debug/Findings.tsx')),
  logs: Logs,
  inspector: Inspector,
  events: Events,
  spacetime: lazy(() => import('./views/spacetime/Spacetime.tsx')),
  clients: lazy(() => import('./views/clients/Clients.tsx')),
  shards: lazy(() => import('./views/shards/Shards.tsx')),
  mapreduce: lazy(() => import('./views/mapreduce/MapReduce.tsx')),
  history: lazy(() => import('./views/history/History.tsx')),
  overview: lazy(() => import('./views/inspector/Overview.tsx')),
  figure2: Figure2,
  checks: lazy(() => import('./views/checks/Checks.tsx')),
  scenario: lazy(() => import('./views/editor/Scenario.tsx')),
};

/** `hasScenario`: the menu of scenarios stands here, not in the top bar. */
export function ToolRow({ hasScenario = false }: { readonly hasScenario?: boolean }) {
  const area = usePage(selectArea);
  return (
    <div className="tool-row">
      {hasScenario && area === 'play' && <ScenarioButton />}
      <Slot name={t`The tools`} view={Tools} />
    </div>
  );
}

/** `foot` takes its room from the panel, so that it covers nothing. */
export function Pane(props: { readonly id: PanelId; readonly foot?: ReactNode; readonly children: ReactNode }) {
  const { id, foot, children } = props;
  const isLarge = usePage(selectLarge) === id;
  const label = isLarge ? t`Show all panels` : t(ENLARGE[id].label);
  return (
    <div className={isLarge ? 'pane large' : 'pane'} data-pane={id}>
      <div className="pane-body">{children}</div>
      <button
        type="button"
        className="button bare small icon pane-size"
        aria-label={label}
        title={label}
        onClick={() => enlarge(isLarge ? null : id)}
      >
        {isLarge ? <Minimize2 aria-hidden /> : <Maximize2 aria-hidden />}
      </button>
      {foot}
    </div>
  );
}

/** One view of the run, and the menu of the others. On a phone, they include those of the side column. */
export function ViewPane({ phone, foot }: { readonly phone: boolean; readonly foot: ReactNode }) {
  const { open } = useTabs(phone);
  if (!open) return null;
  const look = (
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
          <LazyMenu menu={ViewMenu} load={loadViewMenu} className="button bare title-button" look={look} />
          <Slot name={t`The state of the rules`} view={RulesState} />
        </div>
        {/* A new element for each view, so that none begins where the last one was scrolled to. */}
        <div key={open.id} className="tab-panel" data-view={inEnglish(() => t(open.label))}>
          <Slot name={t`The view "${t(open.label)}"`} view={VIEWS[open.id]} />
        </div>
      </section>
    </Pane>
  );
}
