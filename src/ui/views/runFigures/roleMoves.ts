// Reads from a run's events how each server came to its role: the arrows of Figure 4 that were taken.
import type { NodeId, StepIndex } from '../../../model/base/ids.ts';
import type { Event, StepDownReason } from '../../../model/event.ts';
import type { ServerNode } from '../../../model/world.ts';

export type RoleName = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** Where a server stands in the picture. */
export type Place = RoleName | 'down';

/** `own-count`: the server has won by a wrong rule, so it may have no majority. */
export type MoveCause =
  StepDownReason | 'crash' | 'start' | 'timeout' | 'timeout-again' | 'pre-votes' | 'votes' | 'own-count' | 'transfer';

export interface RoleMove {
  readonly node: NodeId;
  readonly step: StepIndex;
  /** Null if the events don't go back far enough to tell. */
  readonly from: Place | null;
  readonly to: Place;
  readonly cause: MoveCause;
}

export function placeOf({ health, raft: { role } }: ServerNode): Place {
  if (health === 'down') return 'down';
  return role.kind === 'candidate' && role.asksFirst ? 'pre-candidate' : role.kind;
}

/** After a jump, the page has fewer events than after playing. Reading no more than these gives both the same picture. */
const MAX_EVENTS_READ = 1000;

/** Returns the latest move of each server that has moved lately, oldest first. */
export function latestMoves(servers: readonly ServerNode[], events: readonly Event[]): readonly RoleMove[] {
  const byId = new Map(servers.map((server) => [server.id, server]));
  const recent = events.slice(-MAX_EVENTS_READ);
  const isWholeRun = events.length < MAX_EVENTS_READ && (events[0]?.step ?? 0) <= 1;
  const places = new Map<NodeId, Place>(isWholeRun ? servers.map(({ id }) => [id, 'follower']) : []);
  const moves = new Map<NodeId, RoleMove>();
  for (const event of recent) {
    if (event.type === 'ClusterRecovered') for (const id of event.voters) places.delete(id);
    const server = 'node' in event && event.node !== null ? byId.get(event.node) : undefined;
    if (!server) continue;
    const move = moveIn(event, places.get(server.id) ?? null, server);
    const place = move?.to ?? PLACE_SHOWN_BY[event.type];
    if (place) places.set(server.id, place);
    if (!move) continue;
    moves.delete(server.id);
    moves.set(server.id, { ...move, node: server.id, step: event.step });
  }
  return [...moves.values()].filter(({ node, to }) => to === placeOf(byId.get(node) as ServerNode));
}

/** Only a server in this place has such an event. */
const PLACE_SHOWN_BY: Partial<Record<Event['type'], Place>> = {
  AppendAccepted: 'follower',
  PreVoteCounted: 'pre-candidate',
  VoteCounted: 'candidate',
};

function moveIn(event: Event, from: Place | null, server: ServerNode): Omit<RoleMove, 'node' | 'step'> | null {
  const timeout = from === 'follower' ? 'timeout' : 'timeout-again';
  switch (event.type) {
    case 'NodeCrashed':
      return { from, to: 'down', cause: 'crash' };
    case 'NodeRestarted':
      return { from: 'down', to: 'follower', cause: 'start' };
    case 'PreVoteStarted':
      return { from, to: 'pre-candidate', cause: timeout };
    case 'BecameCandidate':
      if (event.rule === 'mayHandOver') return { from, to: 'candidate', cause: 'transfer' };
      return { from, to: 'candidate', cause: from === 'pre-candidate' ? 'pre-votes' : timeout };
    case 'BecameLeader':
      return { from: 'candidate', to: 'leader', cause: event.wrong || server.bugs.length > 0 ? 'own-count' : 'votes' };
    case 'BecameFollower':
      return { from: event.was === 'leader' ? 'leader' : from, to: 'follower', cause: event.reason };
    default:
      return null;
  }
}
