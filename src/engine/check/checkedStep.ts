// Runs a step or command and then checks the invariants. Higher layers use only these functions to advance a world.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import type { Event, EventType } from '../../model/event.ts';
import type { Ghost, Violation } from '../../model/ghost.ts';
import type { Command } from '../../model/scenario/command.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { MOVE_MS } from '../../model/scenario/puzzle.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import type { World } from '../../model/world.ts';
import { createRecorder, recordCause, setCauseToStep } from '../base/eventRecorder.ts';
import { resumeScriptIfReady } from '../world/director.ts';
import type { Transition } from '../world/draft.ts';
import { noteFirstLeaders } from '../world/leaderHits.ts';
import { performCommand } from '../world/perform.ts';
import { withPuzzleProgress } from '../world/puzzleProgress.ts';
import { step } from '../world/step.ts';
import { checkInvariants } from './check.ts';

/** Like `step`, but also checks the invariants and adds an InvariantViolated event for each new violation. */
export function checkedStep(world: World): Transition {
  return withChecks(world, step(world));
}

/** Like `perform`, but also checks the invariants and adds an InvariantViolated event for each new violation. */
export function checkedPerform(world: World, command: Command, tick: Tick, line: number): Transition {
  const done = withChecks(world, performCommand(world, command, tick, line));
  // Check the goal now. A user's command can reach it with no step to follow, such as crashing the only server.
  const judged = noteFirstLeaders(world, isGoalOpen(done.world.director) ? resumeScriptIfReady(done) : done);
  return isGoalOpen(world.director) ? withPuzzleProgress(judged, tryMove) : judged;
}

function tryMove(world: World, command: Command): World {
  return withChecks(world, performCommand(world, command, world.now + MOVE_MS, USER_LINE)).world;
}

function withChecks(before: World, done: Transition): Transition {
  const { world, events } = done;
  if (world === before) return done; // no step was due
  const ghost = checkInvariants(before, world, events);
  if (ghost === world.ghost) return done;
  // No other code has seen this world yet, so it is safe to set the ghost without a copy.
  (world as { ghost: Ghost }).ghost = ghost;
  const known = before.ghost.violations.length;
  if (ghost.violations.length === known) return done;
  const rec = createRecorder(world.now, world.step, events);
  for (const violation of ghost.violations.slice(known)) {
    const cause = causeOf(violation, events);
    if (cause) rec.cause = { step: cause.step, n: cause.n };
    else setCauseToStep(rec);
    recordCause(rec, { type: 'InvariantViolated', violation });
  }
  const checked = { world, events: rec.events };
  // The script may be waiting for this violation.
  return world.director.awaitUntil === null ? checked : resumeScriptIfReady(checked);
}

/** The event type that breaks each of these invariants. The other invariants are broken by a Raft decision. */
const BROKEN_BY: Partial<Record<string, EventType>> = {
  I6: 'EntryApplied',
  I22: 'MessageSent',
  I25: 'EntryApplied',
  I31: 'MessageSent',
  I32: 'EntryApplied',
  I34: 'EntryApplied',
  I35: 'EntryApplied',
  I36: 'EntryApplied',
};

/** Returns the nodes that caused an event, or the targets of a command. */
function actors(event: Event): readonly NodeId[] {
  if (event.type === 'CommandPerformed') return event.nodes;
  if (event.type === 'MessageSent') return [event.envelope.from];
  return 'node' in event && event.node !== null ? [event.node] : [];
}

/** Returns the event that caused a violation: preferably the last decision of a server that the violation names. */
function causeOf({ invariant, nodes }: Violation, events: readonly Event[]): Event | undefined {
  const isTheirs = (event: Event) => actors(event).some((id) => nodes.includes(id));
  const type = BROKEN_BY[invariant];
  return (
    events.find((event) => event.type === 'ClusterRecovered') ??
    events.findLast((event) => (type ? event.type === type : 'rule' in event) && isTheirs(event)) ??
    events.findLast((event) => event.type !== 'MessageSent' && isTheirs(event))
  );
}
