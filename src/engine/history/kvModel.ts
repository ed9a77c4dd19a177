// One key of the key/value store, called by one client after another: what every answer must be.
import type { KvOp } from '../../model/kv.ts';
import type { OpResult } from '../../model/kvState.ts';
import { createValues, type Value, type Values } from './kvValues.ts';
import { type Call, type Hints, type Model, OPEN } from './linearize.ts';
import { versionedModel } from './versionedModel.ts';

const REFUSED = -1;

/**
 * The model of one key under the given calls, beginning with a value; undefined: with any. Answers of gets, appends and cas
 * tell the value that was there, unless they lack it; a put tells nothing. A call without an answer does what its op does, but only where somebody
 * can have noticed: where nobody has, it is as if it had not taken effect. A key that versioned puts write has a model of its
 * own.
 */
export function kvModel(calls: readonly Call[], start: Value, withHints = true): Model {
  if (calls.some((call) => call.operation.op.type === 'vput')) return versionedModel(calls, start);
  const ops = calls.map((call) => call.operation.op);
  const answers = calls.map((call) => (call.returned === OPEN ? null : call.operation.result));
  const values = createValues();
  const { UNKNOWN, UNSEEN } = values;
  /** Answered calls that depend on the value, and don't tell it. */
  const blind = ops.map((op, i) => op.type !== 'get' && answers[i]?.lacks === 'value');
  const isAnyBlind = blind.includes(true);
  // A cas that was refused may have found a value that nobody else has seen.
  const isUnseenFelt = ops.some((op, i) => op.type === 'cas' && blind[i]);
  const seen = ops.map((op, i) => {
    const answer = answers[i] ?? null;
    return answer === null || op.type === 'put' || blind[i] ? -1 : values.place(answer.value);
  });
  // Looked up once, though the search tries a call many times.
  const written = ops.map(({ type, value }) => (type === 'get' || type === 'append' ? -1 : values.place(value)));
  const isNoticed = noticed(ops, seen, values);
  const appended = new Map<number, number>();

  /** The state of a new value: all that nobody can tell of are one. */
  function become(state: number): number {
    return isNoticed(state) ? state : UNSEEN;
  }

  function append(state: number, call: number, text: string): number {
    if (state === UNKNOWN || state === UNSEEN) return state;
    const way = state * calls.length + call;
    let next = appended.get(way);
    if (next === undefined) {
      next = become(values.place((values.at(state) ?? '') + text));
      appended.set(way, next);
    }
    return next;
  }

  /** The state with its value known, if the answer may be given in it; otherwise negative. */
  function told(state: number, call: number): number {
    const value = seen[call] as number;
    return state === UNKNOWN || state === value ? value : REFUSED;
  }

  function answered(state: number, call: number, op: KvOp, result: OpResult): number {
    if (op.type === 'put') return become(written[call] as number);
    if (blind[call] && op.type === 'append') return append(state, call, op.value);
    if (blind[call]) return values.at(state) === op.expected ? REFUSED : state;
    const from = told(state, call);
    if (from < 0) return REFUSED;
    if (op.type === 'append') return append(from, call, op.value);
    if (op.type === 'get') return result.ok === (result.value !== null) ? from : REFUSED;
    if (result.ok !== (result.value === op.expected)) return REFUSED;
    return result.ok ? become(written[call] as number) : from;
  }

  /** While any value may be there, that of an unanswered call may be as well, and the call can wait. */
  function unanswered(state: number, call: number, op: KvOp): number {
    if (state === UNKNOWN) return REFUSED;
    if (op.type === 'append') return append(state, call, op.value);
    if (op.type === 'cas' && (state === UNSEEN || values.at(state) !== op.expected)) return REFUSED;
    return become(written[call] as number);
  }

  function step(state: number, call: number): number {
    const op = ops[call] as KvOp;
    const answer = answers[call];
    if (answer) return answered(state, call, op, answer);
    const next = unanswered(state, call, op);
    return next === UNSEEN && !isUnseenFelt ? REFUSED : next;
  }

  function hints(): Hints {
    const once = start === undefined ? null : standingOnce(ops, [values.place(start), ...written], values);
    const open = ops.map((_, call) => call).filter((call) => answers[call] === null && ops[call]?.type !== 'put');
    return {
      seen: (call) => seen[call] as number,
      isOnce: (state) => once?.(state) ?? false,
      isRead: (call) => ops[call]?.type === 'get' || (ops[call]?.type === 'cas' && answers[call]?.ok === false),
      isUnseen: (call) => ops[call]?.type === 'put' && answers[call] !== null && step(UNSEEN, call) === UNSEEN,
      isSpent: (state) => state !== UNKNOWN && !isAnyBlind && open.every((call) => step(state, call) < 0),
    };
  }

  return { init: start === undefined ? UNKNOWN : values.place(start), step, hints: withHints ? hints() : null };
}

/** Tells whether at most one call can lead to a value, so that once gone it does not come back. `written`: the first value, and each call's or -1. */
function standingOnce(ops: readonly KvOp[], written: readonly number[], values: Values): (state: number) => boolean {
  const writes = new Map<number, number>();
  for (const state of written) writes.set(state, (writes.get(state) ?? 0) + 1);
  const appended = new Map<string, number>();
  const lengths = new Set<number>();
  for (const { type, value } of ops) {
    if (type !== 'append') continue;
    appended.set(value, (appended.get(value) ?? 0) + 1);
    lengths.add(value.length);
  }
  return (state) => {
    const value = values.at(state) ?? null;
    let sources = writes.get(state) ?? 0;
    if (value !== null) for (const length of lengths) sources += appended.get(value.slice(-length)) ?? 0;
    return sources <= 1;
  };
}

/** Tells whether an answer (or a cas that compares) speaks of a value, or of one that appends can have made of it. */
function noticed(ops: readonly KvOp[], seen: readonly number[], values: Values): (state: number) => boolean {
  const known = new Map<number, boolean>();
  for (const place of seen) if (place >= 0) known.set(place, true);
  for (const op of ops) if (op.type === 'cas') known.set(values.place(op.expected), true);
  if (!ops.some((op) => op.type === 'append')) return (state) => known.has(state);
  const texts = [...known.keys()].map((state) => values.at(state) ?? '').sort();
  return (state) => {
    let answer = known.get(state);
    if (answer === undefined) {
      const value = values.at(state) ?? '';
      answer = firstFrom(texts, value)?.startsWith(value) ?? false;
      known.set(state, answer);
    }
    return answer;
  };
}

/** The first of sorted texts that is not before a text: where those that begin with it would be. */
function firstFrom(texts: readonly string[], text: string): string | undefined {
  let [low, high] = [0, texts.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((texts[middle] as string) < text) low = middle + 1;
    else high = middle;
  }
  return texts[low];
}
