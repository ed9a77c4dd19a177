// Decides what the picture marks of a step: the process that acts, and the message that has come or was lost.

import type { NodeId, StepIndex } from '../../../../model/base/ids.ts';
import type { Event } from '../../../../model/event.ts';
import { eventsOfStep, findActor } from '../../../../model/stepEvents.ts';
import type { World } from '../../../../model/world.ts';
import { isDrawnAtCut } from '../effects/effects.ts';

export interface MarkedPath {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The message was lost at a cut. The band of any other loss reaches its burst, at the receiver. */
  readonly endsEarly: boolean;
}

export interface StepMarks {
  readonly step: StepIndex;
  readonly actor: NodeId | null;
  readonly paths: readonly MarkedPath[];
}

/** Returns null for a step with neither, such as a caption's. `recent` may include the events of other steps. */
export function findStepMarks(recent: readonly Event[], world: World): StepMarks | null {
  const { step } = world;
  const events = eventsOfStep(recent, step);
  const actor = findActor(events);
  const paths = events
    .filter((event) => 'envelope' in event)
    // If a process acts, a loss only follows from that, and its band would look like an arrival.
    .filter(({ type }) => type === 'MessageDelivered' || type === 'MessageHeld' || (type === 'MessageLost' && !actor))
    .map((event) => ({
      from: event.envelope.from,
      to: event.envelope.to,
      endsEarly: event.type === 'MessageLost' && isDrawnAtCut(event, world),
    }))
    // One command can drop several messages of a link.
    .filter((path, i, all) => all.findIndex(({ from, to }) => from === path.from && to === path.to) === i);
  return actor === null && paths.length === 0 ? null : { step, actor, paths };
}
