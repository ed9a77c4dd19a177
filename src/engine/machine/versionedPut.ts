// The versioned put of MIT's 6.5840 (2025). It needs no session: a key's version never goes back, not even when the key is deleted,
// so a request that has written fails the version check ever after.
import { ownValue, withKey } from '../../model/base/ownKeys.ts';
import type { KvOp } from '../../model/kv/kv.ts';
import type { KvState, OpResult, PastVputs } from '../../model/kv/kvState.ts';

const NO_PAST_VPUTS: PastVputs = { written: {}, tooEarly: [] };

/** Writes the value if the key has the requested version, and increments the version. */
export function applyVersionedPut(state: KvState, op: KvOp): { state: KvState; result: OpResult } {
  const { key, value, version = 0, clientId, requestId } = op;
  const { written, tooEarly } = state.pastVputs ?? NO_PAST_VPUTS;
  const current = ownValue(state.versions, key) ?? 0;
  if (version < current) {
    const refusal = { ok: false, value: 'version' };
    return { state, result: written[clientId] === requestId ? { ...refusal, isCopy: true } : refusal };
  }
  const refused = tooEarly.find((one) => one.op.clientId === clientId && one.op.requestId === requestId);
  if (version > current) {
    const result = { ok: false, value: current === 0 && !Object.hasOwn(state.data, key) ? 'nokey' : 'version' };
    if (refused) return { state, result };
    return {
      state: {
        ...state,
        pastVputs: { written, tooEarly: [...tooEarly, { op: { clientId, requestId, key, version }, result }] },
      },
      result,
    };
  }
  if (refused) return { state, result: { ...refused.result, isCopy: true } };
  const pastVputs = {
    written: withKey(written, clientId, Math.max(requestId, written[clientId] ?? 0)),
    tooEarly: tooEarly.filter((one) => one.op.key !== key || one.op.version !== version),
  };
  const data = withKey(state.data, key, value);
  return {
    state: { ...state, data, versions: withKey(state.versions, key, version + 1), pastVputs },
    result: { ok: true, value: null },
  };
}
