// Searches for an order of one object's calls in which every reply is correct. This is Wing and Gong's algorithm with Lowe's
// cache of visited states ("Testing for linearizability", 2017).
import type { StoreOperation } from '../../model/kv/operation.ts';

/** The return step of an unanswered call. It is later than every real step. */
export const NEVER_RETURNED = 0x7fffffff;

/** One call in the linearizability search. An unanswered call may take effect at any time after it starts, or never. */
export interface HistoryCall {
  readonly operation: StoreOperation;
  /** The call's index in the whole history. */
  readonly offset: number;
  /** The steps of the call and of its return. If one call returns at the step where another starts, it comes first. */
  readonly called: number;
  readonly returned: number;
}

/** How an object behaves when calls run one at a time. Each distinct state has its own number. */
export interface SequentialModel {
  readonly init: number;
  /** Returns the state after the call with this index, or a negative number if the call's reply is impossible in `state`. */
  readonly step: (state: number, call: number) => number;
  readonly hints: ModelHints | null;
}

/** Facts about a model that let the search skip orders. Hints change the speed, never the result. */
export interface ModelHints {
  /** Returns the state that a call's reply shows, or a negative number if it shows none. */
  readonly seen: (call: number) => number;
  /** Whether a state can occur only once. Every call that saw the state must then come before the state changes. */
  readonly isOnce: (state: number) => boolean;
  /** Whether a call's reply shows that it changed nothing. The search can place that call as early as possible. */
  readonly isRead: (call: number) => boolean;
  /** Whether a call always leads to the same state, and no reply shows that state. */
  readonly isUnseen: (call: number) => boolean;
  /** Whether only the calls that saw a state depend on it. After those calls, the state can safely be overwritten. */
  readonly isSpent: (state: number) => boolean;
}

/** How many candidates the check may still examine. A count, unlike a time, gives the same result on every machine. */
export interface CandidateBudget {
  left: number;
}

/** The result of `linearize`. Calls are given as indexes into the searched list. */
export type Linearization =
  | { readonly found: true; readonly order: readonly number[] }
  /** `reached` is the latest return step before which all returned calls could be ordered. */
  | { readonly found: false | null; readonly longest: readonly number[]; readonly reached: number };

/**
 * Finds an order of the calls (given in call order) in which the model agrees with every reply. The candidates for the next call
 * are those that started before the earliest remaining return. Each combination of state and candidates is visited once. `found`
 * is null if the budget ran out.
 */
export function linearize(
  calls: readonly HistoryCall[],
  { init, step, hints }: SequentialModel,
  budget: CandidateBudget,
): Linearization {
  const end = calls.length;
  const called = new Int32Array(calls.map((c) => c.called));
  const returned = new Int32Array(calls.map((c) => c.returned));
  const starts = calls.map((_, i) => i);
  const ends = starts.toSorted((a, b) => (returned[a] as number) - (returned[b] as number));
  const left = { calls: linkedList(starts), returns: linkedList(ends) };
  const rank = new Int32Array(end);
  ends.forEach((call, offset) => {
    rank[call] = offset;
  });
  const readers = countReaders(end, hints);
  const visited = createVisitedSet();
  const node: number[] = [];
  const cursor: number[] = [];
  const chosen: number[] = [];
  const longest: number[] = [];
  let same = 0; // the length of the common prefix of `longest` and `chosen`
  let reached = 0;

  /** Visits the search node for this state and the remaining calls. Returns -1 if the node was visited before. */
  function enter(state: number): number {
    const first = left.returns.next[end] as number;
    const limit = first === end ? NEVER_RETURNED : (returned[first] as number);
    visited.begin(state);
    for (let i = left.calls.next[end] as number; i !== end && (called[i] as number) < limit;) {
      visited.insert(i, rank);
      i = left.calls.next[i] as number;
    }
    budget.left -= visited.count();
    return visited.commit();
  }

  /** Returns a candidate that is safe to take without trying the others, or -1. */
  function obvious(here: number): number {
    if (!hints) return -1;
    const state = visited.state(here);
    const isOver = readers.left(state) === 0 && hints.isSpent(state);
    for (let i = 0; i < visited.size(here); i++) {
      const call = visited.candidate(here, i);
      if (hints.isRead(call) ? step(state, call) === state : isOver && hints.isUnseen(call)) return call;
    }
    return -1;
  }

  /** Appends a call to the order. Returns false if the call can't come next or leads to a visited node. */
  function attempt(here: number, call: number): boolean {
    const state = visited.state(here);
    const next = step(state, call);
    if (next < 0 || (next !== state && readers.isMissed(state, call))) return false;
    take(left.calls, call);
    take(left.returns, call);
    readers.take(call);
    const fresh = enter(next);
    if (fresh < 0) {
      putBack(call);
      return false;
    }
    chosen.push(call);
    node[chosen.length] = fresh;
    cursor[chosen.length] = 0;
    return true;
  }

  function putBack(call: number): void {
    readers.putBack(call);
    restore(left.returns, call);
    restore(left.calls, call);
  }

  /** Tries the next candidates of the current search node. Returns false at a dead end. */
  function advance(): boolean {
    const depth = chosen.length;
    const here = node[depth] as number;
    const size = visited.size(here);
    const only = cursor[depth] === 0 ? obvious(here) : -1;
    if (only >= 0) {
      cursor[depth] = size;
      return attempt(here, only);
    }
    for (let i = cursor[depth] as number; i < size; i++) {
      cursor[depth] = i + 1;
      if (attempt(here, visited.candidate(here, i))) return true;
    }
    return false;
  }

  node[0] = enter(init);
  cursor[0] = 0;
  for (;;) {
    const first = left.returns.next[end] as number;
    if (first === end || returned[first] === NEVER_RETURNED) return { found: true, order: chosen };
    reached = Math.max(reached, returned[first] as number);
    if (budget.left < 0) return { found: null, longest, reached };
    if (advance()) continue;
    const depth = chosen.length;
    if (depth > longest.length) {
      for (let i = same; i < depth; i++) longest[i] = chosen[i] as number;
      same = depth;
    }
    const call = chosen.pop();
    if (call === undefined) return { found: false, longest, reached };
    same = Math.min(same, depth - 1);
    putBack(call);
  }
}

/** Counts, for each state, how many of the remaining calls saw that state. */
function countReaders(calls: number, hints: ModelHints | null) {
  const counts: number[] = [];
  const add = (call: number, change: number) => {
    const state = hints ? hints.seen(call) : -1;
    if (state >= 0) counts[state] = (counts[state] as number) + change;
  };
  for (let call = 0; call < calls; call++) {
    const state = hints ? hints.seen(call) : -1;
    while (counts.length <= state) counts.push(0);
    add(call, 1);
  }
  return {
    left: (state: number) => counts[state] ?? 0,
    take: (call: number) => add(call, -1),
    putBack: (call: number) => add(call, 1),
    /** Whether leaving this state would be too early, because another remaining call saw it and it never comes back. */
    isMissed(state: number, call: number): boolean {
      if (!hints) return false;
      const others = (counts[state] ?? 0) - (hints.seen(call) === state ? 1 : 0);
      return others > 0 && hints.isOnce(state);
    },
  };
}

/** A doubly linked list with removals that can be undone in reverse order. The last index is the sentinel. */
interface LinkedList {
  readonly next: Int32Array;
  readonly previous: Int32Array;
}

function linkedList(order: readonly number[]): LinkedList {
  const end = order.length;
  const next = new Int32Array(end + 1);
  const previous = new Int32Array(end + 1);
  let before = end;
  for (const i of order) {
    next[before] = i;
    previous[i] = before;
    before = i;
  }
  next[before] = end;
  previous[end] = before;
  return { next, previous };
}

function take({ next, previous }: LinkedList, i: number): void {
  next[previous[i] as number] = next[i] as number;
  previous[next[i] as number] = previous[i] as number;
}

function restore({ next, previous }: LinkedList, i: number): void {
  next[previous[i] as number] = i;
  previous[next[i] as number] = i;
}

/**
 * The set of visited search nodes. A node is a state plus its candidates, sorted by return, since real systems mostly follow that
 * order. Nodes are packed into one array as count, state, candidates, and found through a hash table.
 */
function createVisitedSet() {
  let pool = new Int32Array(1 << 12);
  let table = new Int32Array(1 << 10).fill(-1);
  let known = 0;
  let end = 0;
  let top = 0;

  function hashAt(offset: number): number {
    let h = pool[offset] as number;
    const last = offset + 1 + (pool[offset] as number);
    for (let i = offset + 1; i <= last; i++) {
      h = Math.imul(h ^ (pool[i] as number), 0x9e3779b1);
      h ^= h >>> 15;
    }
    return h;
  }

  function isSame(a: number, b: number): boolean {
    const length = (pool[a] as number) + 2;
    for (let i = 0; i < length; i++) if (pool[a + i] !== pool[b + i]) return false;
    return true;
  }

  function slotOf(offset: number): number {
    const mask = table.length - 1;
    let slot = hashAt(offset) & mask;
    while (table[slot] !== -1 && !isSame(table[slot] as number, offset)) slot = (slot + 1) & mask;
    return slot;
  }

  function growTable(): void {
    const old = table;
    table = new Int32Array(old.length * 2).fill(-1);
    for (const offset of old) if (offset !== -1) table[slotOf(offset)] = offset;
  }

  return {
    begin(state: number): void {
      top = end + 2;
      if (top >= pool.length) growPool();
      pool[end + 1] = state;
    },
    insert(call: number, rank: Int32Array): void {
      if (top >= pool.length) growPool();
      let i = top++;
      for (; i > end + 2 && (rank[pool[i - 1] as number] as number) > (rank[call] as number); i--) {
        pool[i] = pool[i - 1] as number;
      }
      pool[i] = call;
    },
    count: () => top - end - 2,
    /** Stores the node being built and returns its offset, or -1 if it was visited before. */
    commit(): number {
      pool[end] = top - end - 2;
      const slot = slotOf(end);
      if (table[slot] !== -1) return -1;
      table[slot] = end;
      const offset = end;
      end = top;
      if (++known * 2 > table.length) growTable();
      return offset;
    },
    size: (offset: number) => pool[offset] as number,
    state: (offset: number) => pool[offset + 1] as number,
    candidate: (offset: number, i: number) => pool[offset + 2 + i] as number,
  };

  function growPool(): void {
    const larger = new Int32Array(pool.length * 2);
    larger.set(pool);
    pool = larger;
  }
}
