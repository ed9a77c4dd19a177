// Actions that add and remove cluster members. The menu asks the engine whether the leader would accept each change.

import type { GroupId, NodeId } from '../../model/base/ids.ts';
import { hasRunningMajority, leaderOf, membersInUse } from '../../model/raft/group.ts';
import { memberKindOf } from '../../model/raft/members.ts';
import type { Command } from '../../model/scenario/command.ts';
import { countStops } from '../../model/scenario/director.ts';
import { serverIds } from '../../model/scenario/processes.ts';
import { MAIN_GROUP, SETUP_OPTIONS } from '../../model/scenario/setup.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { andList, plural } from '../../wording/text/richText.ts';
import { notify } from '../session/notices.ts';
import { selectIsRecording } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { type Action, type ActionOffer, selectorForId, type TargetAction } from './action.ts';

export const MEMBERSHIP_ACTIONS = [
  {
    id: 'add-server',
    label: later`Add to the cluster`,
    offer: (server, world) =>
      offer(server, world, ['none'], {
        fullLabel: t`Add ${server.id} to the cluster`,
        about: t`It gets a vote at once, and ${leaderOf(world, server.group)?.id ?? t`the leader`} sends it the log.`,
        command: { type: 'add', nodes: [selectorForId(server.id)], as: 'voter' },
      }),
  },
  {
    id: 'add-learner',
    label: later`Add as a learner`,
    offer: (server, world) =>
      offer(server, world, ['none'], {
        fullLabel: t`Add ${server.id} as a learner`,
        about: t`It gets the log, but no vote yet.`,
        command: { type: 'add', nodes: [selectorForId(server.id)], as: 'learner' },
      }),
  },
  {
    id: 'add-witness',
    label: later`Add as a witness`,
    offer: (server, world) =>
      offer(server, world, ['none'], {
        fullLabel: t`Add ${server.id} as a witness`,
        about: t`It votes and stores the log, but never leads.`,
        command: { type: 'add', nodes: [selectorForId(server.id)], as: 'witness' },
      }),
  },
  {
    id: 'promote-server',
    label: later`Give it a vote`,
    offer: (server, world) =>
      offer(server, world, ['learner'], {
        fullLabel: t`Give ${server.id} a vote`,
        about: t`A learner becomes a full member.`,
        command: { type: 'promote', nodes: [selectorForId(server.id)] },
      }),
  },
  {
    id: 'demote-server',
    label: later`Make it a learner`,
    offer: (server, world) =>
      offer(server, world, ['voter', 'witness'], {
        fullLabel: t`Demote ${server.id} to a learner`,
        about: t`It still gets the log, but has no vote.`,
        command: { type: 'demote', nodes: [selectorForId(server.id)] },
      }),
  },
  {
    id: 'remove-server',
    label: later`Remove from the cluster`,
    offer: (server, world) =>
      offer(server, world, ['voter', 'witness', 'learner'], {
        fullLabel: t`Remove ${server.id} from the cluster`,
        ...removal(server, world),
      }),
  },
  {
    id: 'recover-cluster',
    label: later`Recover by force`,
    offer: (server, world) =>
      whyNoRecovery(world) === null && survivors(world).some(({ id }) => id === server.id) ? recovery(world) : null,
  },
] as const satisfies readonly TargetAction<ServerNode>[];

/** In a lesson, the script decides what becomes of a removed server. */
function removal({ id }: ServerNode, { script }: World): { readonly about: string; readonly command: Command } {
  const command = { type: 'remove', nodes: [selectorForId(id)] } as const;
  if (countStops(script) > 0) return { about: t`It keeps running, but the others go on without it.`, command };
  return {
    about: t`Once that is committed, it’s stopped, so that it starts no elections.`,
    command: { ...command, thenStop: true },
  };
}

/** The running members that have a log. */
function survivors(world: World): ServerNode[] {
  const members = membersInUse(world, MAIN_GROUP);
  return serversOf(world).filter(
    ({ id, health, raft: { log } }) =>
      health === 'up' && memberKindOf(members, id) !== 'none' && log.base + log.entries.size > 0,
  );
}

/** Returns why forced recovery is unavailable, or null. The page offers it only after the majority is lost. */
function whyNoRecovery(world: World): string | null {
  if (world.setup.shards > 0) return t(FIXED_GROUPS);
  if (serversOf(world).length === 0) return t`there are no servers`;
  if (hasRunningMajority(world, MAIN_GROUP)) return t`a majority is still running`;
  return survivors(world).length === 0 ? t`no running member has a log to recover from` : null;
}

const FIXED_GROUPS = later`the groups of a sharded store always have the same servers`;

function recovery(world: World): ActionOffer {
  const ids = survivors(world).map(({ id }) => id);
  return {
    fullLabel: t`Recover the cluster by force from ${andList(ids)}`,
    about: plural(
      ids.length,
      t`${andList(ids)} becomes the only member. Committed writes can be lost.`,
      t`${andList(ids)} become the only members. Committed writes can be lost.`,
    ),
    command: { type: 'recover', nodes: ids.map(selectorForId) },
    unavailable: null,
  };
}

/** The command palette's entry for forced recovery. It needs no selected server. */
export const FORCE_RECOVERY_ACTION: Action = {
  id: 'any-recover-cluster',
  group: 'cluster',
  label: later`Recover the cluster by force`,
  unavailable: ({ recording, world }) => {
    if (recording) return t`a recording can’t be changed`;
    return world ? whyNoRecovery(world) : t`there are no servers`;
  },
  run: (session, { world }) => {
    if (world) void session.perform(recovery(world).command);
  },
};

/** Returns the offer, or null if the server's membership role isn't one of `parts`. */
function offer(
  { id, group }: ServerNode,
  world: World,
  parts: readonly ReturnType<typeof memberKindOf>[],
  action: { readonly fullLabel: string; readonly about: string; readonly command: Command },
): ActionOffer | null {
  if (!parts.includes(memberKindOf(membersInUse(world, group), id))) return null;
  return { ...action, unavailable: whyNoChange(world, group) };
}

function whyNoChange(world: World, group: GroupId): string | null {
  return leaderOf(world, group)?.health === 'up' ? null : t`there’s no leader that could change the members`;
}

/** If there is no spare server to add, the run gets one first. */
export const ADD_SERVER_ACTION: Action = addServerAction('add-server', later`Add a server to the cluster`);

/** Palette entries that need no selection. */
export const ADD_SERVER_ACTIONS: readonly Action[] = [
  ADD_SERVER_ACTION,
  addServerAction('add-learner', later`Add a server as a learner`),
];

/** Returns why the run can't get another spare server, or null. */
function whyNoSpare({ scenario: { setup, script }, continuedFrom }: PageState): string | null {
  const [, most] = SETUP_OPTIONS.spares.bounds;
  if (continuedFrom) return t`a run that continues a recording has only the recorded servers`;
  if (countStops(script) > 0) return t`this lesson has no spare server`;
  if (script[0]?.action.do === 'logs') return t`a run that begins with drawn logs has only the drawn servers`;
  return setup.spares >= most ? t`a run can get at most ${most} more servers` : null;
}

/** Returns a server that the setup has, but the world shown doesn't, as after a rewind or a refused `add`. */
function findHiddenSpare({ scenario: { setup }, world }: PageState): NodeId | undefined {
  return world && setup.hiddenSpares > 0 ? serverIds(setup).find((id) => !nodeOf(world, id)) : undefined;
}

function addServerAction(id: 'add-server' | 'add-learner', label: Untranslated): Action {
  const firstOffer = ({ world }: PageState): ActionOffer | undefined => {
    const action = MEMBERSHIP_ACTIONS.find((one) => one.id === id);
    const servers = world ? serversOf(world) : [];
    const upFirst = servers.toSorted((a, b) => Number(b.health === 'up') - Number(a.health === 'up'));
    return upFirst.flatMap((server) => (world && action?.offer(server, world)) ?? [])[0];
  };
  return {
    id: `any-${id}`,
    group: 'cluster',
    label,
    unavailable: (state) => {
      if (selectIsRecording(state)) return t`a recording can’t be changed`;
      const { shards, servers } = state.scenario.setup;
      if (shards > 0) return t(FIXED_GROUPS);
      if (servers === 0) return t`there are no servers`;
      const offer = firstOffer(state);
      if (offer) return offer.unavailable;
      const noSpare = findHiddenSpare(state) ? null : whyNoSpare(state);
      return noSpare ?? (state.world && whyNoChange(state.world, MAIN_GROUP));
    },
    run: async (session, state) => {
      const offer = firstOffer(state);
      if (offer) return session.perform(offer.command);
      const press = session.newPress();
      if (!findHiddenSpare(state)) await (await import('./addSpare.ts')).addSpare(session, press);
      const spare = findHiddenSpare(session.store.getState());
      const as = id === 'add-learner' ? 'learner' : 'voter';
      if (spare) return session.perform({ type: 'add', nodes: [selectorForId(spare)], as }, press);
      notify(session.store, {
        tone: 'info',
        title: t`No server was added`,
        detail: t`One more server would have changed what has already happened in this run. Choose “Set up the cluster”, and start a new run with spare servers.`,
        action: null,
      });
    },
  };
}
