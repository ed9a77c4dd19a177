// Shrinks a failed run by delta debugging (Zeller and Hildebrandt, 2002): removes parts, large ones first, while the rest still
// fails.
import type { NodeId } from '../../model/base/ids.ts';
import type { World } from '../../model/world.ts';
import type { FailureTest } from './failure.ts';
import { applyAction, type SearchAction, targetIndexOf } from './searchAction.ts';

/** Replays a run up to its failure, skipping impossible actions. Returns the actions done, or null if it doesn't fail. */
export function replayUntilFailure(
  start: World,
  run: readonly SearchAction[],
  fails: FailureTest,
): readonly SearchAction[] | null {
  const done: SearchAction[] = [];
  let world = start;
  for (const action of run) {
    const index = targetIndexOf(world, action);
    if (index < 0) continue;
    const before = world;
    world = applyAction(before, action.kind, index);
    done.push(action);
    if (fails(world, before, false)) return done;
  }
  return fails(world, world, true) ? done : null;
}

/** Returns a minimal failing run: removing any single action would make it pass. */
export function shrinkActions(start: World, run: readonly SearchAction[], fails: FailureTest): readonly SearchAction[] {
  let best = replayUntilFailure(start, run, fails) ?? run;
  for (let size = best.length >> 1; size > 0;) {
    const { length } = best;
    for (let end = best.length; end > 0; end = Math.min(end - size, best.length)) {
      best = replayUntilFailure(start, without(best, Math.max(0, end - size), end), fails) ?? best;
    }
    // Repeat with single actions until nothing changes, since one removal can make other actions unnecessary.
    if (size > 1) size >>= 1;
    else if (best.length === length) break;
  }
  // Turn each duplicate into a plain delivery if the run still fails.
  for (let i = best.length - 1; i >= 0; i--) {
    const one = best[i];
    if (one?.kind === 'duplicate')
      best = replayUntilFailure(start, best.with(i, { ...one, kind: 'deliver' }), fails) ?? best;
  }
  return best;
}

/** Renames the servers in order of appearance, starting with n1, if the run still fails in the same way. */
export function renumberServers(
  start: World,
  run: readonly SearchAction[],
  fails: FailureTest,
): readonly SearchAction[] {
  const ids = start.nodes.flatMap(({ kind, id }) => (kind === 'server' ? [id] : []));
  const seen = [...new Set([...run.flatMap(({ from, node }) => [from, node]), ...ids])].filter((id) =>
    ids.includes(id as NodeId),
  );
  const nameOf = (id: NodeId) => ids[seen.indexOf(id)] ?? id;
  const other = run.map((o) => ({ ...o, node: nameOf(o.node), from: o.from && nameOf(o.from) }));
  return replayUntilFailure(start, other, fails)?.length === run.length ? other : run;
}

/** Removes a range of actions. Removing a `drop` keeps its message in flight, so later message indexes are adjusted. */
function without(run: readonly SearchAction[], from: number, to: number): SearchAction[] {
  const lost = run.slice(from, to).filter(({ kind }) => kind === 'drop');
  const rest = run.slice(to).map((later) => {
    const ahead = lost.filter(
      (o) => o.message === later.message && o.from === later.from && o.node === later.node && o.which <= later.which,
    );
    return ahead.length === 0 ? later : { ...later, which: later.which + ahead.length };
  });
  return [...run.slice(0, from), ...rest];
}
