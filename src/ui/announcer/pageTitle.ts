// The document's title names what is open.
import { useEffect } from 'react';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { listedArea, TEST_TABS } from '../store/areas.ts';
import { selectArea, selectIsRunVisible, selectIsSheetOpen } from '../store/selectors.ts';
import { type PageState, usePage } from '../store/store.ts';
import { useAnnouncement } from './announce.ts';

/** Null while the run loads, and for the screens that name themselves with `usePageTitle`. */
function selectScreenName(state: PageState): string | null {
  const { screen, scenario, world } = state;
  if (selectIsSheetOpen(state) || screen.kind === 'build') return null;
  if (screen.kind === 'editor') return t`The lesson editor`;
  if (screen.kind === 'clusterLogs') return t`The cluster’s logs`;
  const tab = screen.kind === 'test' ? TEST_TABS.find(({ id }) => id === state.testTab) : undefined;
  const area = t((tab ?? listedArea(selectArea(state))).label);
  return selectIsRunVisible(state) ? world && (scenarioText(scenario.title) || area) : area;
}

/** Screen readers don't notice a new title, so it's announced, too. */
export function usePageTitle(name: string | null, isAnnounced = true): void {
  useEffect(() => {
    if (name) document.title = `${name} · ${t`Raft Playground`}`;
  }, [name]);
  useAnnouncement(isAnnounced && name);
}

/** A run's title is announced with its first text, by `nextNews`. */
export function ScreenTitle(): null {
  usePageTitle(usePage(selectScreenName), !usePage(selectIsRunVisible));
  return null;
}
