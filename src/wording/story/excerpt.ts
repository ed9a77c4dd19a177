// Cuts a range of steps out of a story, so that it can be told like a whole one.

import type { StepIndex } from '../../model/base/ids.ts';
import { listOf, toArray } from '../../model/base/list.ts';
import { type Episode, isDefeat, type Outcome } from '../../model/story.ts';
import type { StorySource } from './blocks.ts';

/** Returns the story from step `from` to before step `to`. */
export function excerpt(source: StorySource, from: StepIndex, to: StepIndex): StorySource {
  const { story, notes } = source;
  const all = [...toArray(source.episodes).filter(({ step }) => step < story.step), story];
  const overlapping = all.filter(({ step }, i) => step < to && (all[i + 1]?.step ?? Infinity) > from);
  const episodes = overlapping.map((episode) => clipEpisode(episode, from, to));
  return {
    ...source,
    story: { ...story, ...(episodes.at(-1) ?? clipEpisode(story, from, to)) },
    episodes: listOf(episodes.slice(0, -1)),
    notes: notes.filter(({ step }) => step >= from && step < to),
    lacksStart: from > 0,
  };
}

function clipEpisode(episode: Episode, from: StepIndex, to: StepIndex): Episode {
  const isInside = ({ ref }: Pick<Outcome, 'ref'>): boolean => ref.step >= from && ref.step < to;
  const actions = episode.actions.filter(isInside);
  // A tally can't be divided, so all outcomes of its kind stand with the last one.
  const placedBy = (outcome: Outcome): Outcome =>
    (episode.tallies[outcome.kind] && episode.outcomes.findLast(({ kind }) => kind === outcome.kind)) || outcome;
  const outcomes = episode.outcomes.filter((outcome) => isInside(placedBy(outcome)));
  // A request's steps tell how things stand now, which is after an excerpt that has an end.
  const hasSteps = to === Infinity && actions.some(({ op }) => op === episode.request?.op);
  return {
    ...episode,
    step: Math.max(episode.step, from),
    actions,
    outcomes: outcomes.map((outcome) => withHomeFrom(outcome, from)),
    standing: actions.at(-1) === episode.actions.at(-1) && actions.at(-1)?.op === null ? episode.standing : null,
    request: hasSteps ? episode.request : null,
  };
}

/** If an outcome's home is before the excerpt, a defeat moves to its start, and an answer stays at its own time. */
function withHomeFrom(outcome: Outcome, from: StepIndex): Outcome {
  const { home, ...withoutHome } = outcome;
  if (home === undefined || home >= from) return outcome;
  return isDefeat(outcome) ? { ...outcome, home: from } : withoutHome;
}
