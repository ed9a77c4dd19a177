// For tests: the moments at which a lesson stands still for its reader.
import type { Scenario } from '../model/scenario.ts';
import type { World } from '../model/world.ts';
import { CHECKED, simulate } from './timeline/source.ts';
import { advance, type Place } from './timeline/walk.ts';
import { runTrial } from './trial.ts';

export interface Halt {
  /** The line of the stop, or of the `reveal`. */
  readonly line: number;
  readonly text: string;
  readonly world: World;
}

/** Each stop and each answer, in a run whose goals are reached by their solutions. */
export function haltsOf(scenario: Scenario): readonly Halt[] {
  const { userCommands, world: last } = runTrial(scenario, { until: null });
  const halts: Halt[] = [];
  let place: Place = { world: simulate(scenario, CHECKED).start, done: 0 };
  while (place.world.step < last.step) {
    const next = advance(place, userCommands, CHECKED);
    for (const event of next.events) {
      if (event.type === 'StopReached' || event.type === 'AnswerShown')
        halts.push({ line: event.line, text: event.text, world: next.world });
    }
    place = next;
  }
  return halts;
}

/** Up to this share of its way, a message is drawn on its sender. */
const NEAR = 0.2;

/** The processes that have more than one message on them. */
export function piledSenders({ bus, now }: World): readonly string[] {
  const near = bus
    .filter(({ sentAt, deliverAt }) => now - sentAt < NEAR * (deliverAt - sentAt))
    .map(({ from }) => from);
  return [...new Set(near.filter((id, i) => near.indexOf(id) !== i))];
}
