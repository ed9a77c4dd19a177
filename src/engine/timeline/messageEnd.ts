// Finds the step in which a message arrives or is lost, without changing the timeline.
import { NEVER, type Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { nodeOf, type World } from '../../model/world.ts';
import type { MessageEnd, SentMessage } from '../../wire/messageEnd.ts';
import { advanceRun, nextStepTick, type RunPosition } from './advance.ts';
import { compareEvents, readPast } from './past.ts';
import type { Timeline } from './timeline.ts';

/** A search goes forward this far at most, because the user can't interrupt it. */
const MAX_SEARCH_STEPS = 100_000;

const isSame = (a: SentMessage, b: SentMessage): boolean => compareEvents(a.cause, b.cause) === 0 && a.copy === b.copy;

/** Returns where a message is, or null if it's gone. */
function locate(world: World, message: SentMessage): 'flying' | 'held' | null {
  if (world.bus.some((envelope) => isSame(envelope, message))) return 'flying';
  return nodeOf(world, message.to)?.inbox.some((envelope) => isSame(envelope, message)) ? 'held' : null;
}

/**
 * Returns the next arrival or loss of a message that is on its way at the cursor, or the last one of a message that
 * is gone. A message to a paused process arrives twice: in its inbox, and when the process handles it.
 */
export function findMessageEnd(timeline: Timeline, message: SentMessage, horizon: Tick): MessageEnd {
  const { branch, place, source, tick } = timeline;
  const past = readPast(branch, source);
  const limit = past.isRecorded ? NEVER : Math.max(tick, branch.headTick) + horizon;
  const isAbout = (event: Event): boolean => 'envelope' in event && isSame(event.envelope, message);

  function searchFrom({ world, done }: RunPosition): MessageEnd {
    let position: RunPosition = { world, done };
    for (let steps = 0; ; steps++) {
      const kind = locate(position.world, message);
      // This looks at worlds, because a crash empties an inbox without an event for each message.
      if (kind === null) return { kind: 'step', step: position.world.step };
      if (steps === MAX_SEARCH_STEPS) return { kind, until: position.world.now };
      if (nextStepTick(position, branch.userCommands, source) > limit) return { kind, until: limit };
      const next = advanceRun(position, branch.userCommands, source);
      if (next.world === position.world) return { kind: 'untold' }; // the recording has ended
      if (next.events.some((event) => event.type === 'MessageHeld' && isAbout(event)))
        return { kind: 'step', step: next.world.step };
      position = next;
    }
  }

  if (locate(place.world, message)) return searchFrom(place);
  const last = past.findLast({ step: place.world.step, n: Number.POSITIVE_INFINITY }, isAbout);
  if (last?.type === 'MessageHeld') return searchFrom(past.positionAt(last.step));
  const hasEnded = last?.type === 'MessageDelivered' || last?.type === 'MessageLost';
  return hasEnded ? { kind: 'step', step: last.step } : { kind: 'untold' };
}
