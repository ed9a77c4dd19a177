// Adds outcomes to a story, and keeps their number bounded.
import type { EventRef, NodeId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { groupOfProcess } from '../../model/scenario/processes.ts';
import { appendOutcome, type Outcome, type OutcomeBody, type Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';

/** One step of a run. */
export interface Step {
  readonly before: World;
  readonly world: World;
  readonly events: readonly Event[];
}

/** How many outcomes of a kind an episode keeps: more than a cluster has servers. */
const MAX_OUTCOMES_PER_KIND = 32;

export const refOf = ({ step, n }: EventRef): EventRef => ({ step, n });

/** Makes the outcome of an event. It belongs to the group of its first process. */
export function outcomeAt(world: World, event: EventRef, nodes: readonly NodeId[], body: OutcomeBody): Outcome {
  return { group: groupOfProcess(world.processes, nodes[0] ?? ''), ...body, ref: refOf(event), nodes };
}

export function withOutcomes(story: Story, ...added: readonly Outcome[]): Story {
  return added.reduce(withOutcome, story);
}

function withOutcome(story: Story, added: Outcome): Story {
  const outcomes = appendOutcome(story.outcomes, added);
  // There are no more answers than requests, and each tells what has become of its action.
  if (added.kind === 'answered' || added.kind === 'retried') return { ...story, outcomes };
  const { home, ...withoutHome } = added;
  const ofKind = outcomes.filter((outcome) => outcome.kind === added.kind && 'home' in outcome === 'home' in added);
  // Defeats whose reasons keep changing stay in their own episode, where a tally can count them.
  if (home !== undefined && ofKind.length > MAX_OUTCOMES_PER_KIND) return withOutcome(story, withoutHome);
  const [oldest, ...others] = ofKind;
  if (!oldest || others.length < MAX_OUTCOMES_PER_KIND) return { ...story, outcomes };
  const { ref = oldest.ref, count = 0, nodes = [] } = story.tallies[added.kind] ?? {};
  const tally = { ref, count: count + 1, nodes: [...new Set([...nodes, ...oldest.nodes])] };
  return {
    ...story,
    outcomes: outcomes.filter((outcome) => outcome !== oldest),
    tallies: { ...story.tallies, [added.kind]: tally },
  };
}
