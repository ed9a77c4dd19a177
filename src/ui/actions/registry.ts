// All actions in one list, and what each key does.

import { later, t, type Untranslated } from '../../translations/translate.ts';
import type { AreaId } from '../store/areas.ts';
import type { PageState } from '../store/store.ts';
import type { Action, ActionGroup, MenuSection } from './action.ts';
import { BREAKPOINT_ACTIONS } from './breakpointActions.ts';
import { enabledKeys } from './characterKeys.ts';
import { CLIENT_ACTIONS } from './clientActions.ts';
import { CLUSTER_ACTIONS, CLUSTER_MENU } from './clusterActions.ts';
import { LESSON_ACTIONS } from './lessonActions.ts';
import { ADD_SERVER_ACTIONS, FORCE_RECOVERY_ACTION } from './memberActions.ts';
import { MESSAGE_MENU } from './networkActions.ts';
import { SERVER_MENU } from './nodeActions.ts';
import { PAGE_ACTIONS } from './pageActions.ts';
import { SCENARIO_ACTIONS } from './scenarioActions.ts';
import { contextMenuFor, findAction, type MenuTarget, type TargetActionId } from './targets.ts';
import { TIME_ACTIONS } from './timeActions.ts';

const selected = ({ selection }: PageState) => selection;
const cluster = (): MenuTarget => ({ kind: 'cluster' });

/** The headings under which the palette and the help show actions. */
export const ACTION_GROUP_TITLES: Readonly<Record<ActionGroup, Untranslated>> = {
  lesson: later`Lesson [as group of actions]`,
  time: later`Time`,
  server: later`Selected server`,
  message: later`Selected message`,
  cluster: later`Cluster`,
  clients: later`Clients`,
  page: later`Page`,
};

/** All actions, in the order in which the command palette and the help list them. */
export const ACTIONS: readonly Action[] = [
  ...LESSON_ACTIONS,
  ...TIME_ACTIONS,
  ...BREAKPOINT_ACTIONS,
  ...withKeys('server', SERVER_MENU, selected),
  ...withKeys('message', MESSAGE_MENU, selected),
  ...withKeys('cluster', CLUSTER_MENU, cluster),
  ...CLUSTER_ACTIONS,
  ...ADD_SERVER_ACTIONS,
  FORCE_RECOVERY_ACTION,
  ...CLIENT_ACTIONS,
  ...SCENARIO_ACTIONS,
  ...PAGE_ACTIONS,
];

/** Turns the menu items that have shortcuts into keyboard actions. They are hidden, because the palette lists the menu. */
function withKeys(
  group: ActionGroup,
  menu: readonly MenuSection<never>[],
  targetOf: (state: PageState) => MenuTarget | null,
): readonly Action[] {
  const rows = menu.flatMap(({ actions }) => actions).filter(({ keys }) => keys);
  return rows.map(({ id, label, keys = [] }) => {
    const find = (state: PageState) => {
      const target = targetOf(state);
      return state.world && target && findAction(contextMenuFor(state.world, target), id as TargetActionId);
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
export function actionsInArea(area: AreaId, actions = ACTIONS): readonly Action[] {
  return actions.filter(({ areas }) => areas?.includes(area) ?? true);
}

/** Maps each shortcut to its action in a page area. */
export function keyBindings(area: AreaId, actions = ACTIONS): ReadonlyMap<string, Action> {
  const ownLast = actionsInArea(area, actions).toSorted((a, b) => Number(Boolean(a.areas)) - Number(Boolean(b.areas)));
  return new Map(ownLast.flatMap((action) => (action.keys ?? []).map((key) => [key, action])));
}

/** Returns an action's first shortcut that is turned on, and that no other action overrides in this page area. */
export function shortcutOf(
  { id, keys }: Pick<Action, 'id' | 'keys'>,
  area: AreaId,
  hasCharacterKeys: boolean,
  actions = ACTIONS,
): string | undefined {
  const bindings = keyBindings(area, actions);
  return enabledKeys({ keys }, { hasCharacterKeys }).find((key) => bindings.get(key)?.id === id);
}
