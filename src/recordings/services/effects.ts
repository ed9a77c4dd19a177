// Where the clients' writes have taken effect, and which value of a key was made of which.
import { requestOf } from './commands.ts';
import type { Data } from './data.ts';
import { addTo } from './lists.ts';
import type { Change, Look } from './looks.ts';
import { isWrite, type StoreRequest } from './requests.ts';
import type { Study } from './study.ts';
import { idOf } from './texts.ts';

/** A write has changed the value of its key on one server. */
export interface Effect {
  readonly write: StoreRequest;
  readonly look: Look;
  readonly change: Change;
}

const known = new WeakMap<Data, readonly Effect[]>();

/** In the order of their steps. Only of entries whose operation is certain. */
export function effectsOf({ looks }: Study, data: Data): readonly Effect[] {
  const effects =
    known.get(data) ??
    looks.all.flatMap((look) => {
      const write = requestOf(look.command);
      if (!write || !isWrite(write)) return [];
      const change = data.effectOf(look, write);
      return change ? [{ write, look, change }] : [];
    });
  known.set(data, effects);
  return effects;
}

/** Tells whether a value of a key is another one, or was made of it by writes. */
export function lineageOf(effects: readonly Effect[]): (key: string, value: unknown, ancestor: unknown) => boolean {
  const parents = new Map<string, string[]>();
  for (const { write, change } of effects) {
    const [child, parent] = [`${idOf(change.after)} ${write.op.key}`, `${idOf(change.before)} ${write.op.key}`];
    if (!parents.get(child)?.includes(parent)) addTo(parents, child, parent);
  }
  return (key, value, ancestor) => {
    const wanted = `${idOf(ancestor)} ${key}`;
    // A set is gone through while it grows.
    const reached = new Set([`${idOf(value)} ${key}`]);
    for (const one of reached) {
      if (one === wanted) return true;
      for (const parent of parents.get(one) ?? []) reached.add(parent);
    }
    return false;
  };
}
