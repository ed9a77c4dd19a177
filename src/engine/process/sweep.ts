// How clerks, movers and workers find a group's leader. They ask the server that they are told, or else the next in line. But servers can
// be wrong for ever: a deposed leader's followers, a learner that is cut off, a removed server. So whoever searches also asks every server
// once in a while, whatever the others say.
import type { GroupId, NodeId } from '../../model/ids.ts';
import type { Sweep } from '../../model/nodeBase.ts';
import { membersOf, type ProcessContext } from './context.ts';

/** The longest time, in ms, that a sweep allows for elections. */
const LONGEST_ELECTIONS = 4000;

/** Whom to ask after a refusal or a silence: the leader named, else the next server in line. */
export function successor(ctx: ProcessContext, group: GroupId, asked: NodeId, leaderId: NodeId | null): NodeId {
  if (leaderId && leaderId !== asked) return leaderId;
  const members = membersOf(ctx, group);
  return members[(members.indexOf(asked) + 1) % members.length] as NodeId;
}

/** Whom to ask now: the server that is `wanted`, unless the sweep is overdue and has left one out. */
export function dueServer({ now }: ProcessContext, sweep: Sweep | undefined, wanted: NodeId): NodeId {
  if (sweep === undefined || now < sweep.dueAt || sweep.unasked.includes(wanted)) return wanted;
  return sweep.unasked[0] ?? wanted;
}

/**
 * The sweep after a server has been asked. A new one begins when all have been. It leaves time to wait for each server in turn, and for
 * two elections, because until these are over it's normal that servers name a dead leader.
 */
export function afterAsking(ctx: ProcessContext, group: GroupId, sweep: Sweep | undefined, asked: NodeId): Sweep {
  const members = membersOf(ctx, group);
  if (sweep !== undefined && sweep.unasked.length > 0) {
    return { unasked: sweep.unasked.filter((id) => id !== asked), dueAt: sweep.dueAt };
  }
  const { retry, election } = ctx.setup;
  const dueAt = ctx.now + members.length * retry + Math.min(2 * election[1], LONGEST_ELECTIONS);
  return { unasked: members.filter((id) => id !== asked), dueAt };
}
