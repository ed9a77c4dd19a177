// Builds the context menu for each kind of target: node, message, link, group or cluster.
import { nodeOf, type World } from '../../model/world.ts';
import { later, t } from '../../translations/translate.ts';
import { groupName } from '../../wording/shards/groupNames.ts';
import type { Selection } from '../store/store.ts';
import type { ActionOffer, MenuSection } from './action.ts';
import { CLUSTER_MENU } from './clusterActions.ts';
import { GROUP_MENU, shardMenu } from './groupActions.ts';
import { LINK_MENU, MESSAGE_MENU } from './networkActions.ts';
import { CLERK_MENU, JOB_NODE_MENU, SERVER_MENU } from './nodeActions.ts';
import { type GoalAction, goalEntries, goalRequests } from './requestActions.ts';

/** Something that has a menu: what can be selected, or the cluster as a whole. */
export type MenuTarget = Selection | { readonly kind: 'cluster' };

export function isSelection(target: MenuTarget): target is Selection {
  return target.kind !== 'cluster';
}

type Menu =
  | typeof SERVER_MENU
  | typeof CLERK_MENU
  | typeof JOB_NODE_MENU
  | typeof MESSAGE_MENU
  | typeof LINK_MENU
  | typeof GROUP_MENU
  | ReturnType<typeof shardMenu>
  | typeof CLUSTER_MENU;

export type TargetActionId = Menu[number]['actions'][number]['id'] | GoalAction<never>['id'];

/** An action as it's offered for one target at one moment. */
export interface OfferedAction extends Required<ActionOffer> {
  readonly id: TargetActionId;
  readonly keys: readonly string[];
}

export interface OfferedSection {
  readonly title: string;
  readonly isAdvanced: boolean;
  readonly actions: readonly OfferedAction[];
}

/** Returns the menu sections for a target at this moment. Operations and events have no actions. */
export function contextMenuFor(world: World, target: MenuTarget): readonly OfferedSection[] {
  switch (target.kind) {
    case 'node':
      return nodeMenu(world, target.id);
    case 'entry':
      return nodeMenu(world, target.node);
    case 'message':
      return offers(world, MESSAGE_MENU, target.id);
    case 'link':
      return offers(world, LINK_MENU, target);
    case 'group':
      return offers(world, GROUP_MENU, target.group);
    case 'shard':
      return offers(world, shardMenu(world), target.shard);
    case 'cluster':
      return offers(world, CLUSTER_MENU, world);
    case 'fold':
    case 'snapshot':
    case 'store':
    case 'operation':
    case 'event':
      return [];
  }
}

function nodeMenu(world: World, id: string): readonly OfferedSection[] {
  const node = nodeOf(world, id);
  if (!node) return [];
  switch (node.kind) {
    case 'server':
      return [
        ...offers(world, [{ title: later`Requests`, actions: goalEntries(world, node) }, ...SERVER_MENU], node),
        ...(world.setup.shards > 0 ? offers(world, GROUP_MENU, node.group) : []),
      ];
    case 'clerk': {
      const [{ title, actions }, ...others] = CLERK_MENU;
      return offers(world, [{ title, actions: [...goalRequests(world, node), ...actions] }, ...others], node);
    }
    default:
      return offers(world, JOB_NODE_MENU, node);
  }
}

function offers<T>(world: World, menu: readonly MenuSection<T>[], target: T): readonly OfferedSection[] {
  return menu
    .map(({ title, isAdvanced = false, actions }) => ({
      title: t(title),
      isAdvanced: typeof isAdvanced === 'function' ? isAdvanced(world) : isAdvanced,
      actions: actions.flatMap(({ id, keys = [], offer, ...action }) => {
        const offered = offer(target, world);
        if (!offered) return [];
        const { label = t(action.label) } = offered;
        return [{ fullLabel: label, ...offered, label, keys, id: id as TargetActionId }];
      }),
    }))
    .filter(({ actions }) => actions.length > 0);
}

export function findAction(menu: readonly OfferedSection[], id: TargetActionId): OfferedAction | undefined {
  for (const { actions } of menu) {
    const found = actions.find((action) => action.id === id);
    if (found) return found;
  }
  return undefined;
}

export function targetName(target: MenuTarget): string {
  switch (target.kind) {
    case 'node':
      return target.id;
    case 'message':
      return t`Message ${target.id.replace('>', ' → ').replace(/@.*/, '')}`;
    case 'entry':
      return t`${target.node}, entry ${target.index}`;
    case 'fold':
      return t`Entries ${target.first} to ${target.last}`;
    case 'snapshot':
      return t`Snapshot of ${target.node}`;
    case 'store':
      return t`Store of ${target.node}`;
    case 'link':
      return `${target.from} – ${target.to}`;
    case 'operation':
      return t`Operation`;
    case 'event':
      return t`Event`;
    case 'group':
      return groupName(target.group);
    case 'shard':
      return t`Shard ${target.shard}`;
    case 'cluster':
      return t`Cluster`;
  }
}
