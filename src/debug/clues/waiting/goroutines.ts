// Finds deadlocks and blocked goroutines in the stack traces taken when the test failed.

import type { NodeId, Tick } from '../../../model/base/ids.ts';
import type { RecordedStep } from '../../importers/recording.ts';
import {
  type CodePointer,
  type Goroutine,
  type GoroutineDump,
  isLabCode,
  type SourceLocation,
} from '../../recording/sourceLocation.ts';
import type { StepTime } from '../../replay/groupHistory.ts';
import type { Clue } from '../clue.ts';
import { causeClue, STALL_MS, symptomClue } from '../createClue.ts';
import { groupLargestFirst } from '../statistics.ts';
import type { BlockedGoroutine } from './facts.ts';

/** Matches methods like `lock` and `unlock`: many programs wrap their mutex in methods that log. */
const isLockWrapper = ({ func }: SourceLocation) => /(^|\.)r?(un)?lock$/i.test(func);

/** Returns the goroutine's current source line, skipping lock wrappers. */
const placeOf = ({ frames }: Goroutine): SourceLocation | undefined =>
  frames.find((frame) => !isLockWrapper(frame)) ?? frames[0];

export const describeWaiter = (one: Goroutine): BlockedGoroutine => ({
  func: placeOf(one)?.func ?? '',
  waits: one.waits,
});

export function goroutinePointer(one: Goroutine, { step }: StepTime): CodePointer | null {
  const place = placeOf(one);
  return place && one.waits !== 'ended' ? { place, did: 'waits', field: null, node: one.node, step } : null;
}

/** Returns the last step at or before time `at`. */
export function stepAtTime(steps: readonly RecordedStep[], at: Tick): StepTime {
  const step = Math.max(1, steps.findLastIndex((one) => one.at <= at) + 1);
  return { step, at: steps[step - 1]?.at ?? 0 };
}

type Hold = Goroutine['holds'][number];

/** A goroutine and one lock that the goroutine holds. */
interface LockOwner {
  readonly holder: Goroutine;
  readonly hold: Hold;
}

/** Follows the lock holders to a cycle, or to a goroutine that waits for no lock. Empty if a holder is unknown. */
function rootOf(waiter: Goroutine, holders: ReadonlyMap<number, LockOwner>): LockOwner[] {
  const chain: LockOwner[] = [];
  for (let one = waiter; one.waits === 'lock';) {
    const link = holders.get(one.lock ?? -1);
    if (!link) return [];
    if (chain.includes(link)) return chain.slice(chain.indexOf(link)).sort((a, b) => a.hold.lock - b.hold.lock);
    chain.push(link);
    one = link.holder;
  }
  return chain.slice(-1);
}

/** Finds deadlocks, and locks held for a long time while others wait. The same bug on several servers counts once. */
export function lockClues(stacks: GoroutineDump, steps: readonly RecordedStep[]): Clue[] {
  const links = stacks.goroutines.flatMap((holder) => holder.holds.map((hold) => ({ holder, hold })));
  // If several readers hold a lock, the reader that has held the lock longest counts as the holder.
  const holders = new Map(
    links.sort((a, b) => (b.hold.since ?? 0) - (a.hold.since ?? 0)).map((one) => [one.hold.lock, one]),
  );
  const waiting = stacks.goroutines
    .map((waiter) => ({ waiter, root: rootOf(waiter, holders) }))
    .filter(({ root }) => root.length > 0);
  const clues = groupLargestFirst(waiting, ({ root }) => root[0]).flatMap((same) => {
    const { root } = same[0];
    const blocked = same.map(({ waiter }) => waiter).filter((one) => !root.some(({ holder }) => holder === one));
    return clueOf(stacks, steps, root, blocked) ?? [];
  });
  // A lock held during an RPC ranks last, because the RPC may be waiting for another server's deadlock.
  const isCall = ({ facts }: Clue) => Number(facts.code === 'lock-held' && facts.holder.waits === 'call');
  clues.sort((a, b) => isCall(a) - isCall(b) || a.step - b.step);
  return clues.filter((clue, i) => clues.findIndex(({ code }) => code[0]?.place === clue.code[0]?.place) === i);
}

function clueOf(
  stacks: GoroutineDump,
  steps: readonly RecordedStep[],
  root: readonly LockOwner[],
  others: Goroutine[],
): Clue | null {
  const { holder, hold } = root[0] as LockOwner;
  const { node, waits } = holder;
  const isCycle = waits === 'lock';
  const span = hold.since === null ? null : stacks.at - hold.since;
  const isLong = span === null ? stacks.why === 'deadline' && waits !== 'running' : span >= STALL_MS / 2;
  if (!isCycle && waits !== 'ended' && !isLong) return null;
  const since = Math.max(...root.map((link) => (isCycle ? link.holder.since : null) ?? link.hold.since ?? stacks.at));
  const mark = stepAtTime(steps, since);
  const locked = ({ holder: { node: owner }, hold: { place } }: LockOwner): CodePointer | null =>
    place && {
      place: (isLockWrapper(place) && place.from) || place,
      did: 'locked',
      field: null,
      node: owner,
      step: mark.step,
    };
  // Ranks first the goroutine that should receive from the lock holder, then the longest waiting goroutine.
  const isReceiver = ({ frames, holds }: Goroutine) =>
    holds.length > 0 || frames.some(({ func }) => /appl|snap/i.test(func));
  others.sort((a, b) => Number(isReceiver(b)) - Number(isReceiver(a)) || (a.since ?? 0) - (b.since ?? 0));
  const blocked = [...new Set(others.map((one) => describeWaiter(one).func))].filter((func) => func !== '');
  const nodes = node === null ? [] : [node];
  if (isCycle) {
    const cycle = root.map((link) => describeWaiter(link.holder).func);
    const code = root.flatMap((link) => [goroutinePointer(link.holder, mark), locked(link)]);
    return causeClue({ code: 'lock-cycle', node, cycle, blocked }, mark, nodes, code);
  }
  const taken = callerOfWrapper(holder, hold, mark) ?? locked({ holder, hold });
  const facts = {
    code: 'lock-held',
    node,
    holder: describeWaiter(holder),
    takenIn: taken?.place.func ?? '',
    span,
    blocked,
  } as const;
  const own =
    waits === 'send' || waits === 'call'
      ? [goroutinePointer(holder, mark), taken]
      : [taken, goroutinePointer(holder, mark)];
  return causeClue(facts, mark, nodes, [...own, others[0] && goroutinePointer(others[0], mark)]);
}

/** Guesses the caller of a lock wrapper when none is recorded: the holder's only stack frame in the wrapper's file. */
function callerOfWrapper({ frames, node }: Goroutine, { place }: Hold, { step }: StepTime): CodePointer | null {
  if (!place || !isLockWrapper(place) || place.from) return null;
  const [caller, other] = frames.filter(({ file }) => file === place.file);
  return caller && !other ? { place: caller, did: 'called', field: null, node, step } : null;
}

/** Finds a test goroutine that has long been blocked inside the user's code, not on a lock or an RPC. */
export function findBlockedTestCall(stacks: GoroutineDump | undefined, steps: readonly RecordedStep[]): Clue[] {
  const [first] = (stacks?.goroutines ?? [])
    .filter(({ waits, since, frames }) => {
      const isCalled = frames.some(isLabCode) && !frames.slice(0, 1).every(isLabCode);
      return (
        isCalled &&
        /send|receive|select|cond|group/.test(waits) &&
        since !== null &&
        (stacks?.at ?? 0) - since >= STALL_MS
      );
    })
    .sort((a, b) => (a.since ?? 0) - (b.since ?? 0));
  if (!stacks || !first) return [];
  const mark = stepAtTime(steps, first.since ?? 0);
  const facts = { code: 'test-waits', waiter: describeWaiter(first), span: stacks.at - (first.since ?? 0) } as const;
  // Only a blocked send counts as a cause. A receive may have a good reason to wait.
  const make = first.waits === 'send' ? causeClue : symptomClue;
  return [make(facts, mark, first.node === null ? [] : [first.node], [goroutinePointer(first, mark)])];
}

/** Returns the goroutine that handles `request` on a server. Of several, returns the longest waiting. */
export function handlerGoroutine(
  stacks: GoroutineDump | undefined,
  node: NodeId,
  request: string,
): Goroutine | undefined {
  const method = `.${request.split('.').at(-1)}`;
  return stacks?.goroutines
    .filter((one) => one.node === node && one.frames.at(-1)?.func.endsWith(method))
    .sort((a, b) => (a.since ?? 0) - (b.since ?? 0))[0];
}

/** Refines a "not-applied" clue: if Raft is blocked delivering the entry, names the service loop that doesn't receive. */
export function blameBlockedApplyLoop(clue: Clue, stacks: GoroutineDump | undefined): Clue {
  const { facts, code } = clue;
  if (facts.code !== 'not-applied' || !stacks) return clue;
  const own = stacks.goroutines.filter(({ node }) => node === facts.node);
  const sent = code.find(({ did }) => did === 'applied')?.place;
  const isSender = ({ waits, frames: [frame], since }: Goroutine) =>
    (waits === 'send' || waits === 'select') &&
    stacks.at - (since ?? 0) >= STALL_MS / 2 &&
    (sent ? frame?.func === sent.func : waits === 'send' && /appl|commit/i.test(frame?.func ?? ''));
  const sender = own.find(isSender);
  if (!sender) return clue;
  const isOutsideRaft = (frame?: SourceLocation) => frame !== undefined && frame.file !== sender.frames.at(-1)?.file;
  const loop = own.find(
    ({ frames }) => isOutsideRaft(frames.at(-1)) && frames.some(({ func }) => /appl|reader/i.test(func)),
  );
  const { node, applied, span } = facts;
  const began = loop?.frames.at(-1)?.func ?? '';
  const found = {
    code: 'apply-blocked',
    node,
    index: applied + 1,
    span,
    loop: loop ? { ...describeWaiter(loop), began } : null,
  } as const;
  const waiting = loop && goroutinePointer(loop, clue);
  const [, caller] = loop?.frames.filter((frame) => !isLockWrapper(frame)) ?? [];
  const lines = [
    waiting,
    waiting && caller && ({ ...waiting, place: caller, did: 'called' } as const),
    goroutinePointer(sender, clue),
  ];
  return causeClue(found, clue, [node], lines, applied + 1);
}
