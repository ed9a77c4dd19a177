// Gives each stop of a lesson the parts that its picture is asked to draw.
import type { StopAction } from './scenario.ts';
import { HIDDEN_FEATURES, type ShownPart } from './shownPart.ts';

/** What the stops above the first `show` line draw. */
const WHOLE_CLUSTER: readonly ShownPart[] = ['servers', 'logs', ...HIDDEN_FEATURES];

/** A stop without a `show` line keeps the parts of the stop before it. */
export function partsOfStops(stops: readonly StopAction[]): readonly (readonly ShownPart[])[] {
  let parts = WHOLE_CLUSTER;
  return stops.map((stop) => {
    parts = stop.show ?? parts;
    return [...parts, ...partsToActOn(stop)];
  });
}

/** What the reader has to click to reach a goal. */
function partsToActOn(stop: StopAction): readonly ShownPart[] {
  if (stop.do !== 'goal') return [];
  const hasCall = stop.solution.some(({ command }) => command.type === 'call');
  return ['servers', ...(hasCall ? ['clients' as const] : []), ...(stop.puzzle ? ['messages' as const] : [])];
}
