// What the figures of a run are drawn from. Their description reads the same values.
import type { GroupId, NodeId, Tick } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import { serversInGroup } from '../../../model/raft/group.ts';
import type { Milestone } from '../../../model/timeline.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../../model/world.ts';
import { areVerdictsHidden } from '../../figures/hiddenVerdicts.ts';
import type { LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { selectGroupInFocus, selectLessonGroup } from '../../store/groupInFocus.ts';
import { isHovered } from '../../store/hover.ts';
import { selectLessonFocus } from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';

export interface FigureSource {
  readonly world: World;
  readonly events: readonly Event[];
  /** They may go on past the moment shown. */
  readonly milestones: readonly Milestone[];
  readonly now: Tick;
  /** Each group of a sharded store has its own roles and terms, so the figures show one. Null if there's only one. */
  readonly group: GroupId | null;
  readonly servers: readonly ServerNode[];
  /** The servers and clients that a lesson's stop is about, or that the user has selected or points at. */
  readonly marked: readonly NodeId[];
  readonly hasTerms: boolean;
  /** A question is open or coming, so the figures give no reasons and no verdicts. */
  readonly isAsking: boolean;
}

export const serversShown = (world: World, group: GroupId | null): readonly ServerNode[] =>
  group === null ? serversOf(world) : serversInGroup(world, group);

/** `scene` is null in Play. */
export function figureSource(state: PageState, world: World, scene: LessonSceneSpec | null): FigureSource {
  const { events, milestones, selection } = state;
  const group = scene ? selectLessonGroup(state) : selectGroupInFocus(state);
  const servers = serversShown(world, group);
  const about = scene && selectLessonFocus(state);
  const named = about?.kind === 'nodes' ? servers.filter(({ id }) => about.sets.every((set) => set.includes(id))) : [];
  return {
    world,
    events,
    milestones,
    now: Math.max(world.now, Math.floor(state.shownAt)),
    group,
    servers,
    marked: [
      ...(named.length < servers.length ? named.map(({ id }) => id) : []),
      ...(about?.kind === 'nodes' ? about.sets.flat().filter((id) => nodeOf(world, id)?.kind === 'clerk') : []),
      ...servers.flatMap(({ id }) => (isHovered(state.hover, { kind: 'node', id }) ? id : [])),
      ...(selection?.kind === 'node' ? [selection.id] : []),
    ],
    hasTerms: !scene?.hides.includes('terms'),
    isAsking: scene !== null && areVerdictsHidden(world, events),
  };
}
