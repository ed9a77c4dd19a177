// Decides what a lesson highlights on the stage, and which clients the lesson shows.

import type { NodeId } from '../../../model/base/ids.ts';
import { isGoalOpen, namedProcesses, stopsOf } from '../../../model/scenario/director.ts';
import type { LessonFocus, StopAction } from '../../../model/scenario/scenario.ts';
import { actionCommands, selectorsOf } from '../../../model/scenario/walkScript.ts';
import { clerksOf, serversOf, type World } from '../../../model/world.ts';
import { isClientless, mentionsClient } from '../../lessons/guessedScenes.ts';

export type StageFocus = LessonFocus<readonly NodeId[], number>;

/** Returns the processes to highlight. With several sets, only their common members are. If all servers are named, none is. */
export function highlightedProcesses(about: StageFocus | null, world: Pick<World, 'nodes'>): readonly NodeId[] {
  if (about?.kind === 'link') return [...new Set([...about.from, ...about.to])];
  if (about?.kind !== 'nodes') return [];
  // With several groups, all named processes are highlighted, because each group has its own panel.
  if (new Set(serversOf(world).map(({ group }) => group)).size > 1) return about.sets.flat();
  const [first = [], ...others] = about.sets;
  const named = first.filter((id) => others.every((set) => set.includes(id)));
  const servers = serversOf(world).map(({ id }) => id);
  const isAll = servers.length > 1 && servers.every((id) => named.includes(id));
  return isAll ? named.filter((id) => !servers.includes(id)) : named;
}

/** Returns the links that a lesson highlights, as `n1>n2 n1>n3`. */
export function highlightedLinks(about: StageFocus | null): string {
  return about?.kind === 'link' ? about.from.flatMap((from) => about.to.map((to) => `${from}>${to}`)).join(' ') : '';
}

/** Returns the text and hints of a lesson's stop. */
const stopText = (action: StopAction): string => [action.text, ...(action.do === 'goal' ? action.hints : [])].join(' ');

function processesIn(about: StageFocus | null): readonly NodeId[] {
  if (about === null) return [];
  if (about.kind === 'nodes') return about.sets.flat();
  return 'from' in about ? [about.from, about.to].flatMap((ids) => ids ?? []) : [];
}

/** Returns the processes that the current stop highlights, and those that its goal's solution uses. */
function namedBy({ director }: Pick<World, 'director'>): readonly NodeId[] {
  const { stop } = director;
  if (!stop) return [];
  const selectors = isGoalOpen(director) ? actionCommands(stop.action).flatMap(selectorsOf) : [];
  return [...processesIn(stop.about), ...selectors.flatMap((selector) => namedProcesses(selector, director) ?? [])];
}

/** Returns the clients to draw if a lesson shows clients: the active ones and those that the stop names, or else the first. */
export function clerksInLesson(world: Pick<World, 'nodes' | 'director' | 'script'>): NodeId[] {
  const clerks = clerksOf(world);
  const named = namedBy(world);
  const action = world.director.stop?.action;
  const text = action ? stopText(action) : '';
  // The stop of an answer isn't part of the script.
  const isGuess = !action?.show && !stopsOf(world.script).some(({ show }) => show);
  const showsUsed = !isGuess || !isClientless(world.script);
  const shown = clerks.filter(
    ({ id, nextRequestId, load, health }) =>
      (showsUsed && (nextRequestId > 1 || load !== null || health !== 'up')) ||
      named.includes(id) ||
      new RegExp(`\\b${id}\\b`).test(text),
  );
  const isAskedFor = (stop: StopAction): boolean =>
    mentionsClient(stop) || (isGoalOpen(world.director) && actionCommands(stop).some(({ type }) => type === 'call'));
  const needsOne = !isGuess || (action !== undefined && isAskedFor(action));
  return (shown.length === 0 && needsOne ? clerks.slice(0, 1) : shown).map(({ id }) => id);
}
