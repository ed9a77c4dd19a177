// What a clerk has asked for and what it was answered: the history that is judged for linearizability.
import type { NodeId, StepIndex, Tick } from './ids.ts';
import { type ClientOp, isKvOp, type KvOp } from './kv.ts';
import type { OpResult } from './kvState.ts';

/** A clerk's call as the client saw it: what the linearizability checker judges. Instants in virtual ms. */
export interface Operation {
  readonly clerk: NodeId;
  readonly op: ClientOp;
  readonly calledAt: Tick;
  /** Step of the call; `returnedStep` of the answer. Total order within a tick. */
  readonly calledStep: StepIndex;
  readonly returnedAt: Tick | null;
  readonly returnedStep: StepIndex | null;
  readonly result: OpResult | null;
  readonly server: NodeId | null;
}

/** A call to the key/value store, which the linearizability check looks at. Calls to the shard controller aren't. */
export interface StoreOperation extends Operation {
  readonly op: KvOp;
}

/** Is this a call of the store? */
export function isStoreOperation(operation: Operation): operation is StoreOperation {
  return isKvOp(operation.op);
}
