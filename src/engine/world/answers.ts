// Reads a client's requests and answers from the history, and evaluates the condition `answer`.
import type { NodeId } from '../../model/base/ids.ts';
import { at } from '../../model/base/list.ts';
import { type ClientOp, isKvOp, type Op } from '../../model/kv/kv.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import type { Operation } from '../../model/kv/operation.ts';
import { KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import type { ConditionMismatch } from '../../model/problems/mismatch.ts';
import { type ClerkNode, nodeOf, type World } from '../../model/world.ts';
import { CONDITION_MET, type ConditionResult, conditionUnmet } from './conditionResult.ts';

export const NO_ANSWER: ConditionResult = conditionUnmet({ code: 'no-answer-yet' });

function findLastOperation({ operations }: World, matches: (operation: Operation) => boolean): Operation | undefined {
  for (let i = operations.size - 1; i >= 0; i--) {
    const operation = at(operations, i);
    if (operation && matches(operation)) return operation;
  }
  return undefined;
}

/** Returns a client's latest answered operation. */
export function lastAnswered(world: World, client: NodeId): Operation | undefined {
  return findLastOperation(world, ({ clerk, result }) => clerk === client && result !== null);
}

/** Returns the request that a client waits for. If the client moves shards, `pending.op` is only one step of it. */
export function currentRequest({ operations }: World, { pending }: ClerkNode): ClientOp | undefined {
  return pending ? at(operations, pending.operation)?.op : undefined;
}

/** Compares a client's last answer with a value. A mismatch names the client's latest request if that has no answer. */
export function judgeAnswer(world: World, client: NodeId, value: string | null): ConditionResult {
  const last = lastAnswer(world, client);
  if (last?.answer === value) return CONDITION_MET;
  const open = findOpenRequest(world, client);
  if (open) return conditionUnmet(open);
  return last ? conditionUnmet({ code: 'answer-was', answer: last.answer }) : NO_ANSWER;
}

function lastAnswer(world: World, client: NodeId): { readonly op: ClientOp; readonly answer: string | null } | null {
  const answered = lastAnswered(world, client);
  return answered?.result ? { op: answered.op, answer: answerOf(answered.op, answered.result) } : null;
}

/** Describes a client's latest request if that has no answer. Otherwise, it returns null. */
export function findOpenRequest(world: World, client: NodeId): ConditionMismatch | null {
  const latest = findLastOperation(world, ({ clerk }) => clerk === client);
  if (!latest || latest.result) return null;
  const node = nodeOf(world, client);
  const isWaiting = node?.kind === 'clerk' && node.pending !== null;
  return { code: 'request-open', node: client, op: latest.op, isWaiting, last: lastAnswer(world, client) };
}

/** Returns what `answer c1 = …` compares: the value that was returned, or else whether the request has taken effect. */
function answerOf(op: Op, { ok, value }: OpResult): string | null {
  const traits = isKvOp(op) ? KV_OP_TRAITS[op.type] : null;
  if (traits?.returnsValue && traits.condition === null) return value;
  if (ok) return 'ok';
  return traits?.condition === 'version' ? value : 'refused';
}
