// The views of the page, each loaded when it's first shown, and the table of the tabs' views.
import { type ComponentType, lazy, Suspense } from 'react';
import { selectContinuedFrom, selectMissing, selectScenario, selectTab } from './store/selectors.ts';
import { usePage } from './store/store.ts';
import { type TabId, tabsOn } from './store/tabs.ts';
import { openTab } from './store/view.ts';
import { Boundary } from './widgets/Boundary.tsx';
import { Tabs } from './widgets/Tabs.tsx';

export type View = ComponentType<object>;

export const Stage = lazy(() => import('./views/stage/Stage.tsx'));
export const Inspector = lazy(() => import('./views/inspector/Inspector.tsx'));
export const Events = lazy(() => import('./views/events/Events.tsx'));

export const Logs = lazy(() => import('./views/logs/Logs.tsx'));

export const LogBoard = lazy(() => import('./views/logs/LogBoard.tsx'));

export const Figure2 = lazy(() => import('./views/figure2/Figure2.tsx'));

/** The menu of scenarios, for `LazyMenu`. */
export const loadScenarioMenu = () => import('./views/topbar/ScenarioMenu.tsx');
export const ScenarioMenu = lazy(loadScenarioMenu);

const RulesState = lazy(() => import('./views/checks/RulesState.tsx'));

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
  figure2: Figure2,
  checks: lazy(() => import('./views/checks/Checks.tsx')),
  scenario: lazy(() => import('./views/editor/Scenario.tsx')),
};

/** On a phone, they include the panels of the right column. */
export function BottomTabs({ phone = false }: { readonly phone?: boolean }) {
  const { setup } = usePage(selectScenario);
  const isContinued = usePage(selectContinuedFrom) !== null;
  const untold = usePage(selectMissing);
  const tabs = tabsOn(phone, { ...setup, isContinued, untold });
  const wanted = usePage(selectTab);
  const open = tabs.find((tab) => tab.id === wanted) ?? tabs[0];
  if (!open) return null;
  return (
    <Tabs
      name="Views of the run"
      tabs={tabs}
      open={open.id}
      onOpen={openTab}
      end={<Slot name="The state of the rules" view={RulesState} />}
    >
      <Slot key={open.id} name={`The tab "${open.label}"`} view={VIEWS[open.id]} />
    </Tabs>
  );
}

/** If the view fails, the rest of the page still works. */
export function Slot({ name, view: View }: { readonly name: string; readonly view: View }) {
  return (
    <Boundary name={name}>
      <Suspense fallback={null}>
        <View />
      </Suspense>
    </Boundary>
  );
}
