// All actions in one list, and what each key does.

import { later, t, type Untranslated } from '../../translations/translate.ts';
import type { AreaId } from '../store/areas.ts';
import type { PageState } from '../store/store.ts';
import type { Action, ActionGroup, MenuSection } from './action.ts';
import { CLIENT_ACTIONS } from './clientActions.ts';
import { CLUSTER_ACTIONS, CLUSTER_MENU } from './clusterActions.ts';
import { LESSON_ACTIONS } from './lessonActions.ts';
import { ADD_ACTIONS, RECOVER_ACTION } from './memberActions.ts';
import { MESSAGE_MENU } from './networkActions.ts';
import { SERVER_MENU } from './nodeActions.ts';
import { PAGE_ACTIONS } from './pageActions.ts';
import { findAction, menuFor, type Target, type TargetActionId } from './targets.ts';
import { TIME_ACTIONS } from './timeActions.ts';

const selected = ({ selection }: PageState) => selection;
const cluster = (): Target => ({ kind: 'cluster' });

/** The headings under which the palette and the help show actions. */
export const GROUP_TITLES: Readonly<Record<ActionGroup, Untranslated>> = {
  lesson: later`Lesson [as group of actions]`,
  time: later`Time`,
  server: later`Selected server`,
  message: later`Selected message`,
  cluster: later`Cluster`,
  clients: later`Clients`,
  page: later`Page`,
};

/** In the order of the palette and the help. */
export const ACTIONS: readonly Action[] = [
  ...LESSON_ACTIONS,
  ...TIME_ACTIONS,
  ...withKeys('server', SERVER_MENU, selected),
  ...withKeys('message', MESSAGE_MENU, selected),
  ...withKeys('cluster', CLUSTER_MENU, cluster),
  ...CLUSTER_ACTIONS,
  ...ADD_ACTIONS,
  RECOVER_ACTION,
  ...CLIENT_ACTIONS,
  ...PAGE_ACTIONS,
];

/** The actions of a menu that have keys. The palette has the whole menu instead. */
function withKeys(
  group: ActionGroup,
  menu: readonly MenuSection<never>[],
  targetOf: (state: PageState) => Target | null,
): readonly Action[] {
  const rows = menu.flatMap(({ actions }) => actions).filter(({ keys }) => keys);
  return rows.map(({ id, label, keys = [] }) => {
    const find = (state: PageState) => {
      const target = targetOf(state);
      return state.world && target && findAction(menuFor(state.world, target), id as TargetActionId);
    };
    return {
      id,
      group,
      label,
      keys,
      isHidden: true,
      unavailable: (state) => {
        const found = find(state);
        return found ? found.unavailable : t`nothing is selected that this can be done to`;
      },
      run: (session, state) => {
        const found = find(state);
        if (found) void session.perform(found.command);
      },
    };
  });
}

/** The actions of an area, and those that work everywhere. */
export function actionsIn(area: AreaId, actions = ACTIONS): readonly Action[] {
  return actions.filter(({ areas }) => areas?.includes(area) ?? true);
}

/** What each key does in an area. */
export function keyBindings(area: AreaId, actions = ACTIONS): ReadonlyMap<string, Action> {
  const ownLast = actionsIn(area, actions).toSorted((a, b) => Number(Boolean(a.areas)) - Number(Boolean(b.areas)));
  return new Map(ownLast.flatMap((action) => (action.keys ?? []).map((key) => [key, action])));
}

/** The key to show for an action in an area, in tinykeys' notation: its first that doesn't do something else there. */
export function keyOf({ id, keys }: Pick<Action, 'id' | 'keys'>, area: AreaId, actions = ACTIONS): string | undefined {
  const bindings = keyBindings(area, actions);
  return keys?.find((key) => bindings.get(key)?.id === id);
}
