// The requests in the menus of a client and of a server.

import type { KvOpType } from '../../model/kv/kv.ts';
import { unusedValue } from '../../model/kv/unusedValue.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { ClerkNode, Node, ServerNode, World } from '../../model/world.ts';
import { DEFAULT_WORKLOAD } from '../../scenario/bounds.ts';
import { later, t, verbatim } from '../../translations/translate.ts';
import { capitalize } from '../../wording/text/richText.ts';
import { type ActionOffer, selectorForId, type TargetAction } from './action.ts';
import { freeClerk } from './clientActions.ts';
import { goalCalls, goalEntryValues, requestText } from './goalRequests.ts';
import { entryCommand, isPlainRaft, nextEntryValue } from './plainEntry.ts';

export const REQUESTS = [
  {
    id: 'put',
    label: later`Put x`,
    offer: (clerk, world) =>
      hasGoalCall(world, clerk, 'put')
        ? null
        : {
            label: t`Put x ${unusedValue(world, clerk)}`,
            fullLabel: t`Send put x ${unusedValue(world, clerk)} from ${clerk.id}`,
            about: t`Sends a request to set x to this value.`,
            command: put(world, clerk, null),
            unavailable: isDown(clerk),
          },
  },
  {
    id: 'get',
    label: later`Get x`,
    offer: (clerk, world) =>
      hasGoalCall(world, clerk, 'get')
        ? null
        : {
            fullLabel: t`Send get x from ${clerk.id}`,
            about: t`Sends a request for the value of x.`,
            command: {
              type: 'call',
              clerk: selectorForId(clerk.id),
              call: { type: 'get', key: 'x', value: '', expected: null },
              via: null,
            },
            unavailable: isDown(clerk),
          },
  },
  {
    id: 'give-up',
    label: later`Give up`,
    offer: ({ id, pending }) => ({
      fullLabel: t`Give up the request of ${id}`,
      about: t`It stops waiting. The request may still take effect.`,
      command: { type: 'give-up', nodes: [selectorForId(id)] },
      unavailable: pending ? null : t`${id} isn’t waiting for an answer`,
    }),
  },
  {
    id: 'load-start',
    label: later`Start load`,
    offer: (clerk) =>
      clerk.load
        ? null
        : {
            fullLabel: t`Start a load from ${clerk.id}`,
            about: t`It sends one random request after another.`,
            command: { type: 'workload', clerks: [selectorForId(clerk.id)], load: DEFAULT_WORKLOAD },
            unavailable: isDown(clerk),
          },
  },
  {
    id: 'load-stop',
    label: later`Stop load`,
    offer: (clerk) =>
      clerk.load
        ? {
            fullLabel: t`Stop the load from ${clerk.id}`,
            about: t`It stops sending random requests.`,
            command: { type: 'workload', clerks: [selectorForId(clerk.id)], load: null },
            unavailable: isDown(clerk),
          }
        : null,
  },
] as const satisfies readonly TargetAction<ClerkNode>[];

const hasGoalCall = (world: World, { id }: ClerkNode, type: KvOpType): boolean =>
  goalCalls(world, id).some(({ call }) => call.type === type);

/** An item for one of the open goal's `solve` lines. */
export type GoalAction<Target> = TargetAction<Target> & { readonly id: `goal-${number}` };

/** Returns the requests of the open goal. They take the place of the client's default request of the same operation. */
export function goalRequests(world: World, { id }: ClerkNode): readonly GoalAction<ClerkNode>[] {
  return goalCalls(world, id).map((command, index) => ({
    id: `goal-${index}`,
    label: later`Requests`,
    offer: (clerk) => {
      const request = requestText(command, world);
      return {
        label: capitalize(request),
        fullLabel: t`Send ${request} from ${clerk.id}`,
        about: t`Sends this request to the cluster.`,
        command,
        unavailable: isDown(clerk),
      };
    },
  }));
}

/** Returns the entries of the open goal. In a cluster without clients, they take the place of the default entry. */
export function goalEntries(world: World, { id }: ServerNode): readonly GoalAction<ServerNode>[] {
  return goalEntryValues(world, id).map((value, index) => ({
    id: `goal-${index}`,
    label: later`Requests`,
    offer: (server) => entryOffer(server, value),
  }));
}

export const isDown = ({ id, health }: Node): string | null => (health === 'down' ? t`${id} is down` : null);

/** Builds a put command. If `first` is set, the client asks that server first. */
function put(world: World, clerk: ClerkNode | undefined, first: ServerNode | null): Command {
  return {
    type: 'call',
    clerk: selectorForId(clerk?.id ?? 'c1'),
    call: { type: 'put', key: 'x', value: unusedValue(world, clerk), expected: null },
    via: null,
    ...(first && { first: selectorForId(first.id) }),
  };
}

/** Only a server that thinks that it leads takes an entry. */
function entryOffer(server: ServerNode, value: string): ActionOffer | null {
  const { id, health, raft } = server;
  if (health === 'down' || raft.role.kind !== 'leader') return null;
  return {
    label: t`Write “${value}” here`,
    fullLabel: t`Write “${value}” to ${id}`,
    about: t`Appends one entry to its log.`,
    command: entryCommand(server, value),
    unavailable: health === 'paused' ? t`${id} is paused` : null,
  };
}

export const REQUEST_HERE = [
  {
    id: 'send',
    label: later`Send put x here`,
    offer: (server, world) => {
      if (isPlainRaft(world.setup))
        return goalEntryValues(world, server.id).length > 0 ? null : entryOffer(server, nextEntryValue(world));
      const clerk = freeClerk(world);
      const text = verbatim`put x ${unusedValue(world, clerk)}`;
      return {
        label: t`Send ${text} here`,
        fullLabel: t`Send ${text} to ${server.id}`,
        about: t`A client asks this server first, and then follows its redirect.`,
        command: put(world, clerk, server),
        unavailable: clerk ? null : t`no client is running`,
      };
    },
  },
] as const satisfies readonly TargetAction<ServerNode>[];
