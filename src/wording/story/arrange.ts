// Moves what the engine has recorded in the order of time to where it's told. An outcome with a `home` goes to that
// episode, and a `next` command leaves its place once it has hit a message.
//
// A plain answer goes to its request, a failed attempt to the action under which it failed, and a cut-off server's defeats
// to its fault, if they disturb nobody. An answer isn't plain if its request was queued or stuck at a later fault or
// repair, or was queued behind an answer with its own line (engine/story/heldRequests.ts).

import type { StepIndex } from '../../model/base/ids.ts';
import { type Action, appendOutcome, type Episode, type Outcome } from '../../model/story.ts';

/** Returns the episodes as they are told. An outcome whose home isn't among them is left out. */
export function arrangeEpisodes(episodes: readonly Episode[]): Episode[] {
  const moved = new Map<StepIndex, Outcome[]>();
  const fulfilled = new Set<StepIndex>();
  for (const { actions, outcomes } of episodes) {
    for (const { order } of actions) if (order) fulfilled.add(order.ref.step);
    for (const outcome of outcomes)
      if (outcome.home !== undefined) moved.set(outcome.home, appendOutcome(moved.get(outcome.home) ?? [], outcome));
  }
  const isTold = ({ ref, order }: Action): boolean => order !== undefined || !fulfilled.has(ref.step);
  return episodes.map((episode) => {
    if (!moved.has(episode.step) && episode.outcomes.every(stays) && episode.actions.every(isTold)) return episode;
    const actions = episode.actions.filter(isTold);
    const outcomes = [...episode.outcomes.filter(stays), ...(moved.get(episode.step) ?? [])];
    return { ...episode, actions, outcomes, standing: actions.length > 0 ? episode.standing : null };
  });
}

/** Arranges an episode that is shown without the earlier ones. It keeps the answers to their requests. */
export function arrangeAlone(episode: Episode): Episode {
  const [arranged = episode] = arrangeEpisodes([episode]);
  return { ...arranged, outcomes: episode.outcomes.filter((outcome) => stays(outcome) || outcome.kind === 'answered') };
}

const stays = ({ home }: Outcome): boolean => home === undefined;

/** Whether the outcome is an answer that has its own line, because it can't be told beside its request. */
export const isLateAnswer = (outcome: Outcome): boolean =>
  'isEarlier' in outcome && (outcome.isEarlier || outcome.wasHeld) && stays(outcome);
