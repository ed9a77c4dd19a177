// The key/value state machine with client sessions: a retried request runs once and gets its first result (dissertation §6.3).

import type { CopyOf } from '../../model/base/copyOf.ts';
import type { NodeId } from '../../model/base/ids.ts';
import { ownValue, withKey } from '../../model/base/ownKeys.ts';
import type { KvOp } from '../../model/kv/kv.ts';
import type { ClientSession, KvState, OpResult } from '../../model/kv/kvState.ts';
import { KV_OP_TRAITS, valueAfter } from '../../model/kv/opTraits.ts';
import type { MachineRules } from './machineRules.ts';
import { applyVersionedPut } from './versionedPut.ts';

/** The machine before its first op. One object, so that all servers start from the very same state. */
export const EMPTY_KV: KvState = { kind: 'kv', data: {}, sessions: {} };

/** The default duplicate check: a request was applied if its number isn't above the client's last applied one. */
const DEFAULT_DEDUP: Pick<MachineRules, 'applyOnce'> = { applyOnce: (last, request) => request <= last };

/** Applies a write to the data, without looking at sessions. */
function execute(data: KvState['data'], op: KvOp): { data: KvState['data']; result: OpResult } {
  const { condition, returnsValue } = KV_OP_TRAITS[op.type];
  const old = ownValue(data, op.key) ?? null;
  const result = { ok: condition !== 'value' || old === op.expected, value: returnsValue ? old : null };
  if (!result.ok) return { data, result };
  const value = valueAfter(op, old);
  if (value !== null) return { data: withKey(data, op.key, value), result };
  if (old === null) return { data, result: { ...result, wasMissing: true } };
  const { [op.key]: _deleted, ...rest } = data;
  return { data: rest, result };
}

interface Applied {
  readonly state: KvState;
  readonly result: OpResult;
  readonly repeated: boolean;
}

export function applyKv(state: KvState, op: KvOp, rules: Pick<MachineRules, 'applyOnce'> = DEFAULT_DEDUP): Applied {
  switch (op.type) {
    case 'get':
      return { state, result: readKv(state, op.key), repeated: false };
    case 'vput':
      return { ...applyVersionedPut(state, op), repeated: false };
    case 'put':
    case 'append':
    case 'cas':
    case 'delete':
      return applyInSession(state, op, rules);
  }
}

/**
 * A duplicate write changes nothing and returns the session's last result. For an older request that result is wrong, but its
 * clerk no longer waits for it.
 */
function applyInSession(state: KvState, op: KvOp, rules: Pick<MachineRules, 'applyOnce'>): Applied {
  const session = Object.hasOwn(state.sessions, op.clientId) ? state.sessions[op.clientId] : undefined;
  if (session && rules.applyOnce(session.requestId, op.requestId, op.type))
    return { state, result: session.result, repeated: true };
  const { data, result } = execute(state.data, op);
  const sessions: Record<NodeId, ClientSession> = { ...state.sessions };
  sessions[op.clientId] = { requestId: op.requestId, result };
  return { state: withSessions(state, data, sessions), result, repeated: false };
}

/** Copies the state with new data and sessions. Without vputs, it avoids a spread, which is several times slower. */
function withSessions(
  state: KvState,
  data: KvState['data'],
  sessions: KvState['sessions'],
): CopyOf<KvState, 'versions' | 'pastVputs'> {
  const { kind, versions, pastVputs } = state;
  return versions === undefined && pastVputs === undefined ? { kind, data, sessions } : { ...state, data, sessions };
}

/** Reads a key directly from the state, without a log entry. */
export function readKv(state: KvState, key: string): OpResult {
  const value = ownValue(state.data, key) ?? null;
  return { ok: value !== null, value };
}
