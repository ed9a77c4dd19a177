// The types of actions. Buttons, menus, the command palette, shortcuts and the help all use the same tables of actions.

import type { NodeId } from '../../model/base/ids.ts';
import type { Command, Selector } from '../../model/scenario/command.ts';
import type { World } from '../../model/world.ts';
import type { Untranslated } from '../../translations/translate.ts';
import { session as pageSession } from '../app/pageSession.ts';
import type { Session } from '../session/session.ts';
import type { AreaId } from '../store/areas.ts';
import { type PageState, pageStore } from '../store/store.ts';

export type ActionGroup = 'lesson' | 'time' | 'server' | 'message' | 'cluster' | 'clients' | 'page';

/** Something the user can do. */
export interface Action {
  readonly id: string;
  readonly group: ActionGroup;
  readonly label: Untranslated;
  /** Keyboard shortcuts in tinykeys notation. The page shows the first shortcut. */
  readonly keys?: readonly string[];
  /** The page areas in which the shortcuts work and the palette lists the action. Default: all areas. */
  readonly areas?: readonly AreaId[];
  /** Narrows `areas` to certain states. Either way, the action's keys go before those that work everywhere. */
  readonly onlyIf?: (state: PageState) => boolean;
  /** The command palette doesn't list the action. Its shortcuts and buttons still work. */
  readonly isHidden?: true;
  /** The action depends on what earlier keys did, so its key waits for the engine's answers to them. */
  readonly waitsForEngine?: true;
  /** Returns why the action is unavailable (shown after "Not available:"), or null if it can run. */
  readonly unavailable?: (state: PageState) => string | null;
  readonly run: (session: Session, state: PageState) => void;
}

/** Runs an action if it's available. Returns the reason if it isn't. */
export function runAction(action: Action): string | null {
  const state = pageStore.getState();
  const reason = action.unavailable?.(state) ?? null;
  if (reason === null) action.run(pageSession, state);
  return reason;
}

/** An action on a target such as a server, message or link. It is always one command, so it can be undone and shared. */
export interface TargetAction<Target> {
  readonly id: string;
  /** The text in menus and on buttons, without the target's name: `Crash`. */
  readonly label: Untranslated;
  /** Keyboard shortcuts. They apply to the selection, or to the whole cluster. */
  readonly keys?: readonly string[];
  /** Returns what the action would do to the target, or null if the action doesn't apply now. */
  readonly offer: (target: Target, world: World) => ActionOffer | null;
}

/** What an action does to one target at this moment. */
export interface ActionOffer {
  /** Replaces the action's general label with a more exact label for this target. */
  readonly label?: string;
  /** The label with the target's name, for the command palette: `Crash n3`. Default: `label`. */
  readonly fullLabel?: string;
  /** One sentence that describes the action's effect. */
  readonly about: string;
  readonly command: Command;
  /** Why the action is unavailable (shown after "Not available:"); null if it can run. */
  readonly unavailable: string | null;
}

/** A section of a context menu. Only screen readers get its title. */
export interface MenuSection<Target> {
  readonly title: Untranslated;
  /** Hides the section in lessons, and puts it under "More" in a server's menu: always, or when the function returns true. */
  readonly isAdvanced?: true | ((world: World) => boolean);
  readonly actions: readonly TargetAction<Target>[];
}

export function selectorForId(id: NodeId): Selector {
  return { kind: 'id', id };
}

/** Returns a command that restarts all crashed processes. The `down` selector misses clients and the coordinator. */
export function restartCrashedCommand({ nodes }: Pick<World, 'nodes'>): Command {
  const down = nodes.filter(({ health }) => health === 'down');
  const areServers = down.every(({ kind }) => kind === 'server');
  return { type: 'restart', nodes: areServers ? [{ kind: 'down' }] : down.map(({ id }) => selectorForId(id)) };
}

/** Resumes every paused process. `all` leaves out the clients. */
export function resumePausedCommand({ nodes }: Pick<World, 'nodes'>): Command {
  const hasClient = nodes.some(({ kind, health }) => kind === 'clerk' && health === 'paused');
  return { type: 'resume', nodes: hasClient ? [{ kind: 'all' }, { kind: 'clerks' }] : [{ kind: 'all' }] };
}
