// Who waits at a server for an entry to be applied: clerks, and workers of a job. They are told what became of it.
import type { EventRef, NodeId } from '../../model/ids.ts';
import type { OpResult } from '../../model/kvState.ts';
import { type Entry, referral } from '../../model/raft.ts';
import type { ServerNode } from '../../model/world.ts';
import { latest, record } from '../base/recorder.ts';
import type { RaftOutput } from '../raft/output.ts';
import { type ProcessContext, send } from './context.ts';
import { answerFor, turnAway } from './replicatedCoordinator.ts';

/** What has been applied: the entry, what the machine answered, and the event. */
export interface Applied {
  readonly entry: Entry;
  readonly result: OpResult | null;
  readonly cause: EventRef;
}

/** Tells those that wait what became of their entry: those of one that was applied or, as the server leads no more, all. */
export function tellWaiters(node: ServerNode, ctx: ProcessContext, out: RaftOutput, applied: Applied | null): void {
  node.waiters = node.waiters.filter((waiter) => {
    const { index, clerk, requestId } = waiter;
    if (applied && index !== applied.entry.index) return true;
    const word = out.rules.answerWaiter(waiter, applied?.entry ?? null);
    if (word === 'done' && applied) {
      const { result, cause } = applied;
      if (node.taskTimers) {
        const answer = answerFor(node, ctx, waiter, result?.job);
        if (answer) send(ctx, clerk, answer, latest(ctx));
      } else if (result?.ok === false && node.machine.kind === 'shardController') {
        send(ctx, clerk, { type: 'ClerkReply', requestId, result, leaderId: node.id, isUnchanged: true }, cause);
      } else send(ctx, clerk, { type: 'ClerkReply', requestId, result, leaderId: node.id }, cause);
    } else if (word === 'refused') {
      if (node.taskTimers) turnAway(node, ctx, clerk, requestId);
      else refuse(node, ctx, clerk, requestId);
    }
    return word === 'wait';
  });
}

/** A server that does not lead turns a clerk away, and names whom it believes to lead. */
export function refuse(node: ServerNode, ctx: ProcessContext, clerk: NodeId, requestId: number): void {
  const known = referral(node.raft.role);
  record(ctx, { type: 'RequestRefused', node: node.id, clerk, requestId, ...known });
  const cause = latest(ctx);
  send(ctx, clerk, { type: 'ClerkReply', requestId, result: null, leaderId: known.leaderId }, cause);
}
