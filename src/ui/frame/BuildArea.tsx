// The area Build: the exercises, the labs' tests, and the search for bugs.
import type { ReactNode } from 'react';
import { later, t } from '../../translations/translate.ts';
import { openArea, openTests } from '../app/areas.ts';
import { ViewSlot } from '../lazy/LazyViews.tsx';
import { lazyView } from '../lazy/lazyView.ts';
import { TEST_TABS } from '../store/areas.ts';
import { type PageState, usePage } from '../store/store.ts';
import { Tabs } from '../widgets/Tabs.tsx';

const TABS = [{ id: 'exercises', label: later`Exercises` }, ...TEST_TABS] as const;
type BuildTabId = (typeof TABS)[number]['id'];

const VIEWS = {
  exercises: { name: later`The exercises`, view: lazyView(() => import('../views/build/Build.tsx')) },
  labs: { name: later`The lab tests`, view: lazyView(() => import('../views/labs/Labs.tsx')) },
  search: { name: later`The search for bugs`, view: lazyView(() => import('../views/search/BugSearch.tsx')) },
};

const selectBuildTab = ({ screen, testTab }: PageState): BuildTabId => (screen.kind === 'test' ? testTab : 'exercises');

const openBuildTab = (tab: BuildTabId): void => void (tab === 'exercises' ? openArea('build') : openTests(tab));

export default function BuildArea(): ReactNode {
  const open = usePage(selectBuildTab);
  return (
    <main className="page-main build-area">
      <Tabs name={t`Build [as area]`} tabs={TABS} open={open} onOpen={openBuildTab}>
        <ViewSlot key={open} name={t(VIEWS[open].name)} view={VIEWS[open].view} />
      </Tabs>
    </main>
  );
}
