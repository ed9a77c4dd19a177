// Tells from an operation's result whether the state machine has turned it down.
import type { Op } from './kv.ts';
import type { OpResult } from './kvState.ts';

/** A condition didn't hold, or the group didn't serve the shard. A read of a missing key has succeeded. */
export function hasFailed({ type }: Pick<Op, 'type'>, result: OpResult | null): boolean {
  return result !== null && !result.ok && (type !== 'get' || result.refusal !== undefined);
}
