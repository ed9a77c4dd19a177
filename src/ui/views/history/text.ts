// Describes linearizability verdicts in words, and what a call did.

import type { NodeId } from '../../../model/base/ids.ts';
import { at, type List, last, toArray } from '../../../model/base/list.ts';
import { isKvOp, type KvOp } from '../../../model/kv/kv.ts';
import { isUnanswered, type OpResult } from '../../../model/kv/kvState.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import { addsText, KV_OP_TRAITS, valueAfter } from '../../../model/kv/opTraits.ts';
import { type ServerNode, serversOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import type { LinearizabilityResult } from '../../../wire/protocol.ts';
import { conditionMismatchText } from '../../../wording/problems/mismatch.ts';
import { keyOrValueText } from '../../../wording/text/op.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { truncateStart } from '../../figures/callTexts.ts';

/** Describes the linearizability verdict in one sentence. Only answered calls are counted. */
export function linearizabilityText(
  judgement: LinearizabilityResult | null,
  operations: List<Operation>,
  isPlaying = false,
): string {
  if (operations.size === 0) return t`No requests yet.`;
  if (judgement === null) return t`Checking…`;
  switch (judgement.verdict) {
    case 'linearizable': {
      const answers = toArray(operations).filter(isAnswered).length;
      if (answers === 0) return t`No answers yet.`;
      if (isPlaying) return t`Linearizable so far. Answers checked: ${answers}.`;
      if (answers === 1) return t`Linearizable: the only answer so far could have come from a single store.`;
      return answers === 2
        ? t`Linearizable: both answers could have come from a single store.`
        : t`Linearizable: all ${answers} answers could have come from a single store.`;
    }
    case 'illegal': {
      const calls = judgement.piece.map((offset) => at(operations, offset)).filter(isAnswered);
      const [only] = calls;
      // An append returns the old value, which the page shows nowhere else.
      if (calls.length === 1 && only && addsText(only.op) && only.result?.value)
        return t`Not linearizable: the answer says that ${only.op.key} was ${truncateStart(keyOrValueText(only.result.value))} before, which can’t be.`;
      return calls.length === 1
        ? t`Not linearizable: a single store could never give this answer.`
        : t`Not linearizable: these ${calls.length} answers contradict each other.`;
    }
    case 'unknown':
      return sentences(
        t`Unknown.`,
        judgement.failure ??
          conditionMismatchText({ code: 'too-many-orders', key: judgement.key, budget: judgement.budget }),
      );
  }
}

const isAnswered = (operation: Operation | undefined) => operation?.result != null && !isUnanswered(operation.result);

/** Returns the valid order of calls that contains this call (the longest partial order if the history is illegal), or null. */
export function linearizationContaining(
  judgement: LinearizabilityResult | null,
  offset: number,
): readonly number[] | null {
  switch (judgement?.verdict) {
    case 'linearizable':
      return judgement.orders.find(({ order }) => order.includes(offset))?.order ?? null;
    case 'illegal':
      return judgement.longest.includes(offset) ? judgement.longest : null;
    default:
      return null;
  }
}

/** A key's value before and after a call; null means that the key doesn't exist. */
export interface ValueChange {
  readonly before: string | null;
  readonly after: string | null;
}

/** Replays the valid `order` and returns the key's value before and after the call `offset`; null if the call isn't in `order`. */
export function valueChangeOf(
  operations: World['operations'],
  order: readonly number[],
  offset: number,
): ValueChange | null {
  let value: string | null = null;
  let version = 0; // The key's version, for versioned puts.
  for (const one of order) {
    const operation = at(operations, one);
    if (!operation) return null;
    const before: string | null = value;
    const { op, result } = operation;
    if (isKvOp(op) && takesEffect(op, result, before, version)) {
      value = valueAfter(op, before);
      if (KV_OP_TRAITS[op.type].condition === 'version') version += 1;
    }
    if (one === offset) return { before, after: value };
  }
  return null;
}

function takesEffect(op: KvOp, result: OpResult | null, value: string | null, version: number): boolean {
  switch (KV_OP_TRAITS[op.type].condition) {
    case null:
      return true;
    case 'value':
      return result?.ok ?? value === op.expected;
    case 'version':
      return op.version === version;
  }
}

/** Formats a change as `x: old → new` or `x stays old`, with long values shortened. */
export function valueChangeText(key: string, { before, after }: ValueChange): string {
  const format = (value: string | null) => (value === null ? t`none [as value]` : truncateStart(keyOrValueText(value)));
  return before === after ? t`${key} stays ${format(after)}` : `${key}: ${format(before)} → ${format(after)}`;
}

/** A server and an index in its log. */
export interface EntryLocation {
  readonly node: NodeId;
  readonly index: number;
}

/** Finds the log entry of an operation, looking in the leader's log first. Returns null if no log has the entry. */
export function findEntryOfOperation(world: Pick<World, 'nodes'>, { op }: Operation): EntryLocation | null {
  const servers = serversOf(world).sort((a, b) => rank(b) - rank(a));
  for (const { id, raft } of servers) {
    const { entries } = raft.log;
    for (let i = entries.size - 1; i >= 0; i--) {
      const entry = at(entries, i);
      const held = entry?.op.type === 'value' && typeof entry.op.means === 'object' ? entry.op.means : entry?.op;
      if (entry && held && 'clientId' in held && held.requestId === op.requestId && held.clientId === op.clientId) {
        return { node: id, index: entry.index };
      }
    }
  }
  return null;
}

/** A sort key for servers: leaders first, then the highest last term, then the longest log. */
function rank({ raft, health }: ServerNode): number {
  const leads = raft.role.kind === 'leader' && health === 'up' ? 1_000_000_000 : 0;
  return leads + (last(raft.log.entries)?.term ?? raft.log.baseTerm) * 1_000_000 + raft.log.entries.size;
}
