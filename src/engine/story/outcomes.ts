// Adds outcomes to a story, and keeps their number bounded.
import type { EventRef, NodeId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import type { Outcome, OutcomeBody, Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';

/** One step of a run. */
export interface Step {
  readonly before: World;
  readonly world: World;
  readonly events: readonly Event[];
}

/** More than a cluster has servers, so that the same outcome on all of them is kept whole. */
const MAX_OUTCOMES_PER_KIND = 32;

export const refOf = ({ step, n }: EventRef): EventRef => ({ step, n });

/** The outcome belongs to the group of its first process. */
export function outcomeAt(world: World, event: EventRef, nodes: readonly NodeId[], body: OutcomeBody): Outcome {
  return { group: groupOfProcess(world.processes, nodes[0] ?? ''), ...body, ref: refOf(event), nodes };
}

export function withOutcomes(story: Story, ...added: readonly Outcome[]): Story {
  return added.reduce(withOutcome, story);
}

function withOutcome(story: Story, added: Outcome): Story {
  const outcomes = [...story.outcomes, added];
  // There are no more answers than requests, and each tells what has become of its action.
  if (added.kind === 'answered' || added.kind === 'retried') return { ...story, outcomes };
  const [oldest, ...others] = outcomes.filter(({ kind }) => kind === added.kind);
  if (!oldest || others.length < MAX_OUTCOMES_PER_KIND) return { ...story, outcomes };
  const { ref = oldest.ref, count = 0, nodes = [] } = story.tallies[added.kind] ?? {};
  const tally = { ref, count: count + 1, nodes: [...new Set([...nodes, ...oldest.nodes])] };
  return {
    ...story,
    outcomes: outcomes.filter((one) => one !== oldest),
    tallies: { ...story.tallies, [added.kind]: tally },
  };
}
