// What a lesson points at on the stage, and which clients it leaves out.
import { isGoalOpen } from '../../../model/director.ts';
import type { NodeId } from '../../../model/ids.ts';
import type { Focus } from '../../../model/scenario.ts';
import { clerksOf, serversOf, type World } from '../../../model/world.ts';

export type About = Focus<readonly NodeId[], number>;

/** The processes that get a pointer. Sets have shapes around them, and a pointer at every server would say nothing. */
export function pointedAt(about: About | null, world: Pick<World, 'nodes'>): readonly NodeId[] {
  if (about?.kind === 'link') return [...new Set([...about.from, ...about.to])];
  if (about?.kind !== 'nodes') return [];
  // Groups have their own ground.
  if (new Set(serversOf(world).map(({ group }) => group)).size > 1) return about.sets.flat();
  const [first = [], ...others] = about.sets;
  const named = first.filter((id) => others.every((set) => set.includes(id)));
  const servers = serversOf(world).map(({ id }) => id);
  const isAll = servers.length > 1 && servers.every((id) => named.includes(id));
  return isAll ? named.filter((id) => !servers.includes(id)) : named;
}

/** The links that a lesson is about, as `n1>n2 n1>n3`. */
export function linksOf(about: About | null): string {
  return about?.kind === 'link' ? about.from.flatMap((from) => about.to.map((to) => `${from}>${to}`)).join(' ') : '';
}

/** The clients that a lesson shows: those that have done something, and those that its stop speaks of or its goal may need. */
export function clerksInLesson(world: Pick<World, 'nodes' | 'director'>): NodeId[] {
  const { stop } = world.director;
  const action = stop?.action;
  const clerks = clerksOf(world);
  const goal = action?.do === 'goal' && isGoalOpen(world.director) ? [action.hints, action.solution] : [];
  const said = JSON.stringify([action?.text, stop?.about, goal]);
  const shown = clerks.filter(
    ({ id, nextRequestId, load, health }) =>
      nextRequestId > 1 || load !== null || health !== 'up' || new RegExp(`\\b${id}\\b`).test(said),
  );
  return (shown.length === 0 && /\bclient/i.test(said) ? clerks.slice(0, 1) : shown).map(({ id }) => id);
}
