// Says what a lesson about a run shows, from what its author had selected.
import type { GroupId } from '../../model/base/ids.ts';
import { handoverOf } from '../../model/kv/handover.ts';
import { NO_OWNER } from '../../model/kv/shard.ts';
import type { LessonFocus } from '../../model/scenario/scenario.ts';
import { nodeOf, type World } from '../../model/world.ts';
import type { Selection } from '../store/store.ts';

export interface RunFocus {
  readonly about: LessonFocus | null;
  /** A lesson draws the logs of one group. With several groups, they help only if the author has chosen one. */
  readonly showsLogs: boolean;
}

/** In a single cluster, a selected server isn't marked, because that could hint at the answer. */
export function runFocus(world: World, selection: Selection | null): RunFocus {
  const id = selection?.kind === 'node' ? selection.id : selection && 'node' in selection ? selection.node : null;
  if (world.setup.job)
    return { about: id === null ? null : { kind: 'nodes', sets: [[{ kind: 'id', id }]] }, showsLogs: false };
  if (world.setup.shards === 0) return { about: null, showsLogs: true };
  if (selection?.kind === 'shard') {
    const move = handoverOf(world, selection.shard);
    // The number of no owner is also that of the controller.
    const groups = [move?.from, move?.to].filter((group) => group !== NO_OWNER);
    return { about: aboutGroups(world, groups), showsLogs: false };
  }
  const node = id === null ? undefined : nodeOf(world, id);
  const group = selection?.kind === 'group' ? selection.group : node?.kind === 'server' ? node.group : null;
  const about = aboutGroups(world, [group]);
  return { about, showsLogs: about !== null };
}

function aboutGroups({ nodes }: World, groups: readonly (GroupId | null | undefined)[]): LessonFocus | null {
  const known = groups.filter((group): group is GroupId =>
    nodes.some((node) => node.kind === 'server' && node.group === group),
  );
  if (known.length === 0) return null;
  return { kind: 'nodes', sets: [known.map((group) => ({ kind: 'of', group, of: { kind: 'servers' } }))] };
}
