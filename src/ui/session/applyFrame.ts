// Applies a frame (the engine's reply with the new world) to the page state.
import type { Event } from '../../model/event.ts';
import type { RunStory } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { applyDelta } from '../../wire/delta.ts';
import type { FrameReply } from '../../wire/protocol.ts';
import { selectHeadTick } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';

/** How many events the page keeps. The engine keeps them all. */
const MAX_KEPT_EVENTS = 4000;

/** Returns the state update for a frame. `shownAt` is the virtual time to draw, by default the frame's time. */
export function applyFrame(state: PageState, frame: FrameReply, shownAt: number = frame.tick): Partial<PageState> {
  const { story, episodes, lastEpisode } = state;
  const world = applyDelta(state.world, frame.delta) as World;
  return {
    world,
    before: world === state.world ? state.before : worldBefore(state, frame),
    hasArrived: frame.reached,
    step: frame.step,
    nextAt: frame.nextAt,
    nextEvent: frame.nextEvent,
    shownAt,
    headStep: frame.headStep,
    headTick: isHeadUnchanged(state, frame) ? Math.max(frame.headTick, selectHeadTick(state)) : frame.headTick,
    fingerprint: frame.fingerprint ?? (frame.step === state.step ? state.fingerprint : null),
    events: frame.freshEvents ? frame.events : append(state.events, frame.events),
    milestones: frame.freshMilestones
      ? frame.milestones
      : frame.milestones.length === 0
        ? state.milestones
        : [...state.milestones, ...frame.milestones],
    ...(applyDelta({ story, episodes, lastEpisode }, frame.story) as RunStory),
    branches: frame.branches ?? state.branches,
    branch: frame.branch,
    canUndo: frame.canUndo,
    undone: frame.undone ?? state.undone,
  };
}

/** Whether the branch has no new steps. Idle time that the user has watched after the last step then stays in the timeline. */
function isHeadUnchanged({ world, branch, headStep }: PageState, frame: FrameReply): boolean {
  return world !== null && frame.branch === branch && frame.headStep === headStep;
}

/** Returns the world to compare with for highlighting changes; null after a rewind or a branch switch. */
function worldBefore({ world, before, step, branch, hasArrived }: PageState, frame: FrameReply): World | null {
  if (frame.step <= step || frame.branch !== branch) return null;
  // During a long seek, compare with the world before the seek, not with an intermediate frame.
  return hasArrived ? world : before;
}

function append(events: readonly Event[], more: readonly Event[]): readonly Event[] {
  if (more.length === 0) return events;
  const all = [...events, ...more];
  return all.length > MAX_KEPT_EVENTS * 1.25 ? all.slice(-MAX_KEPT_EVENTS) : all;
}
