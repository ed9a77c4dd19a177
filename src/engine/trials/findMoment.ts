// Finds a moment of a run by the words of a stop or a caption. This doesn't affect the shown run.

import type { Event, EventOf } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { MomentResult } from '../../model/scenario/foundMoment.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { runTrial } from './trial.ts';

type MomentEvent = EventOf<'StopReached' | 'NoteShown' | 'InvariantViolated'>;

const isStopNoteOrViolation = (event: Event): event is MomentEvent =>
  event.type === 'StopReached' || event.type === 'NoteShown' || event.type === 'InvariantViolated';

/**
 * Runs a scenario once, and returns a function that finds its moments. `words` must be in exactly one stop or caption. Without
 * them, the moment is the first broken invariant, or else the end.
 */
export function momentFinder(scenario: Scenario, data?: JobData): (words: string | undefined) => MomentResult {
  const momentEvents: MomentEvent[] = [];
  const worlds = new Map<MomentEvent | undefined, World>();
  const onEvents = (events: readonly Event[], world: World) => {
    for (const event of events.filter(isStopNoteOrViolation)) {
      momentEvents.push(event);
      worlds.set(event, world);
    }
  };
  const whole = runTrial(scenario, { until: null, data, onEvents });
  const stops: readonly MomentEvent[] = momentEvents.filter(({ type }) => type === 'StopReached');
  // A line in a loop counts once, at its first round.
  const said = momentEvents
    .filter((event) => event.type !== 'InvariantViolated')
    .filter(({ line }, i, all) => all.findIndex((other) => other.line === line) === i);

  function momentAt(event: MomentEvent | undefined): MomentResult {
    const world = worlds.get(event) ?? whole.world;
    const userCommands = whole.userCommands.filter(
      ({ tick, after }) => tick < world.now || (tick === world.now && after < world.after),
    );
    const stop = event && stops.includes(event) ? stops.indexOf(event) + 1 : null;
    return { ok: true, moment: { world, stop, userCommands } };
  }

  return (words) => {
    if (words === undefined) return momentAt(momentEvents.find(({ type }) => type === 'InvariantViolated'));
    const matching = said.filter(({ text }) => text.includes(words));
    if (matching.length === 1) return momentAt(matching[0]);
    return { ok: false, matching: matching.map(({ text }) => text), texts: said.map(({ text }) => text) };
  };
}
