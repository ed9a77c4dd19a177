// Chooses the replica group to show in full when a sharded store's groups don't all fit on the screen.
import type { GroupId } from '../../model/base/ids.ts';
import { nodeOf, serversOf } from '../../model/world.ts';
import { selectLessonFocus } from './selectors.ts';
import type { PageState } from './store.ts';

export const selectGroupInFocus = (state: PageState): GroupId | null => groupInFocus(state, null);

/** A question's group stays in the picture while its answer plays. */
export function selectLessonGroup(state: PageState): GroupId | null {
  const stop = state.world?.director.stop;
  return groupInFocus(state, selectLessonFocus(state) ?? (stop?.action.do === 'question' ? stop.about : null));
}

/** Prefers the group of the selected server, then of a server that the lesson mentions, then of a stopped server. */
function groupInFocus({ world, selection }: PageState, about: ReturnType<typeof selectLessonFocus>): GroupId | null {
  if (world === null || world.setup.shards === 0) return null;
  const owner = selection?.kind === 'node' ? selection.id : selection && 'node' in selection ? selection.node : null;
  const picked = owner === null ? undefined : nodeOf(world, owner);
  if (picked?.kind === 'server') return picked.group;
  const servers = serversOf(world);
  const named = about?.kind === 'nodes' ? about.sets.flat() : about && 'nodes' in about ? about.nodes : [];
  const first = servers.find(({ id }) => named.includes(id)) ?? servers.find(({ health }) => health !== 'up');
  return (first ?? servers[0])?.group ?? null;
}
