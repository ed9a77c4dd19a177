// All actions in one list, and what each key does.

import { countStops, isGoalOpen } from '../../model/scenario/director.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { selectIsGraded } from '../lessons/lessonHelp.ts';
import { selectArea, selectIsRunVisible } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import type { Action, ActionGroup, MenuSection } from './action.ts';
import { BLANK_ACTION } from './blankScreen.ts';
import { BREAKPOINT_ACTIONS } from './breakpointActions.ts';
import { isCharacterKey, isKeyOn } from './characterKeys.ts';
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
  BLANK_ACTION,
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

const isOffered = ({ areas, onlyIf }: Action, state: PageState): boolean =>
  (areas?.includes(selectArea(state)) ?? true) && (onlyIf?.(state) ?? true);

/** The actions that the page has in this state. */
export const offeredActions = (state: PageState): readonly Action[] =>
  ACTIONS.filter((action) => isOffered(action, state));

const isGeneral = ({ areas, onlyIf }: Action): boolean => !areas && !onlyIf;

/** The actions with a key, in the order in which they get it. */
const KEYED_ACTIONS = ACTIONS.filter(({ keys }) => keys).toSorted(
  (a, b) => Number(isGeneral(a)) - Number(isGeneral(b)),
);

/** A stray letter must not lead away from a question that counts. A goal is reached by acting. */
function takesCharacterKey(action: Action, state: PageState): boolean {
  if (action.group === 'page' || selectArea(state) !== 'learn' || countStops(state.scenario.script) === 0) return true;
  return !selectIsGraded(state) || (state.world !== null && isGoalOpen(state.world.director));
}

/** Returns the action that a key runs in this state. The keyboard, the help, the search and the menus all ask here. */
export function actionOfKey(key: string, state: PageState): Action | undefined {
  const action = KEYED_ACTIONS.find((keyed) => keyed.keys?.includes(key) && isOffered(keyed, state));
  if (!action || !isKeyOn(key, state) || (action.group !== 'page' && !selectIsRunVisible(state))) return undefined;
  return !isCharacterKey(key) || takesCharacterKey(action, state) ? action : undefined;
}

/** Returns the first of an action's keys that runs it in this state. */
export function shortcutOf({ id, keys }: Pick<Action, 'id' | 'keys'>, state: PageState): string | undefined {
  return keys?.find((key) => actionOfKey(key, state)?.id === id);
}
