// Turns an episode's outcomes into lines. Outcomes that are alike share a line, which stands where the first of them happened.

import type { EventRef } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { countOutcomes, type Defeat, type Episode, isDefeat, type Outcome, type OutcomeOf } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { capitalGroupName } from '../shards/groupNames.ts';
import { isLateAnswer } from './arrange.ts';
import { likenessOf, outcomesText, topicOf, weightOf } from './outcomeTexts.ts';

export interface StoryLine {
  /** It stays the same while the line grows. */
  readonly key: string;
  readonly text: string;
  /** Its last outcome, from which on all of it is true. */
  readonly last: Outcome;
  /** The event of its first outcome. */
  readonly ref: EventRef;
  /** It stays when its episode shrinks. */
  readonly matters: boolean;
}

/** More lines of one kind become one, which counts them. */
const MAX_LINES_PER_KIND = 3;
/** The limit for answers if one is late, because no remark has its result. */
const MAX_LATE_ANSWER_LINES = 8;

export function storyLines(
  episode: Pick<Episode, 'outcomes' | 'tallies'>,
  { setup }: Pick<World, 'setup'>,
): StoryLine[] {
  const hasRepeatedRounds = countOutcomes(episode, 'failed') > 1 || 'campaigned' in episode.tallies;
  const outcomes = episode.outcomes.filter((outcome) => isTold(outcome, episode, hasRepeatedRounds));
  const keys = outcomes.map((outcome, i) => keyOf(outcome, outcomes.slice(0, i)));
  const lines = new Map<string, Outcome[]>();
  const keysOfKind = new Map<string, Set<string | undefined>>();
  for (const [i, { kind }] of outcomes.entries())
    keysOfKind.set(kind, (keysOfKind.get(kind) ?? new Set()).add(keys[i]));
  const hasLateAnswer = outcomes.some((outcome) => outcome.kind === 'answered' && isLateAnswer(outcome));
  for (const [i, outcome] of outcomes.entries()) {
    const limit = hasLateAnswer && outcome.kind === 'answered' ? MAX_LATE_ANSWER_LINES : MAX_LINES_PER_KIND;
    const isCounted = outcome.kind in episode.tallies || (keysOfKind.get(outcome.kind)?.size ?? 0) > limit;
    const key = (!isCounted && keys[i]) || outcome.kind;
    lines.set(key, [...(lines.get(key) ?? []), outcome]);
  }
  return [...(lines as Map<string, [Outcome, ...Outcome[]]>)]
    .map(([key, own]) => ({
      line: lineOf(key, own, episode, setup.shards > 0),
      place: placeOf(anchorOf(own), episode),
    }))
    .sort((a, b) => a.place - b.place)
    .map(({ line }) => line);
}

/** Returns the outcome at which a line stands. A count of late answers stands below all that they may have needed. */
function anchorOf(own: readonly [Outcome, ...Outcome[]]): Outcome {
  return own.findLast((outcome) => outcome.kind === 'answered' && isLateAnswer(outcome)) ?? own[0];
}

/** Whether an outcome gets a line. Later outcomes can make it needless. */
function isTold(
  outcome: Outcome,
  { outcomes, tallies }: Pick<Episode, 'outcomes' | 'tallies'>,
  hasRepeatedRounds: boolean,
): boolean {
  const isOwn = ({ nodes }: Pick<Outcome, 'nodes'>): boolean => nodes.some((id) => outcome.nodes.includes(id));
  if (outcome.kind === 'keptMajority')
    return !outcomes.some(
      ({ kind, group }) => (kind === 'steppedDown' || kind === 'elected') && group === outcome.group,
    );
  if (outcome.kind === 'waited' && outcome.obstacle.kind === 'leader-gone')
    return !outcomes.some((other) => 'entry' in other && isEqual(other.entry.op, outcome.op));
  if (outcome.kind === 'broken') return outcomes.find(({ kind }) => kind === 'broken')?.ref.step === outcome.ref.step;
  if (outcome.kind === 'entryLost') {
    const { index, op } = outcome.entry;
    const deletions = outcomes.filter((other) => other.kind === 'deleted').filter(isOwn);
    return !deletions.some(({ from, to, ops }) => from <= index && index <= to && ops.some((own) => isEqual(own, op)));
  }
  if (outcome.kind !== 'campaigned') return true;
  const results = outcomes.filter(
    (other) => other.kind !== 'campaigned' && 'round' in other && other.round === outcome.round,
  );
  // The action has said that the server timed out, so its result is enough.
  if (outcome.trigger === 'command' && results.some(isOwn)) return false;
  // After two failed elections, only a successful one gets a line for its beginning.
  return !hasRepeatedRounds || (!tallies.campaigned && results.some(({ kind }) => kind === 'elected'));
}

export const isOfElection = ({ kind }: Outcome): boolean =>
  ['campaigned', 'failed', 'failedPreVote', 'elected', 'steppedDown'].includes(kind);

/**
 * Returns the step by which a line is ordered. It stays when the line's oldest outcomes are only counted. A deposed leader may join
 * the lines of its followers' repair, so it steps down above them: a leader never deletes its entries.
 */
function placeOf(first: Outcome, { outcomes, tallies }: Pick<Episode, 'outcomes' | 'tallies'>): number {
  // The step of a defeat that counts on keeps changing, and its line must stand still.
  if (first.home !== undefined && isDefeat(first)) return Number.MAX_SAFE_INTEGER;
  if (first.kind === 'retried') return placeOfRetry(first, outcomes);
  const earlier = first.kind === 'steppedDown' ? outcomes.slice(0, outcomes.indexOf(first)) : [];
  const repair = earlier
    .slice(earlier.findLastIndex(isOfElection) + 1)
    .find(({ kind, group }) => group === first.group && ['deleted', 'installed', 'caughtUp'].includes(kind));
  return tallies[first.kind]?.ref.step ?? (repair ? repair.ref.step - 0.5 : first.ref.step);
}

/**
 * A retry is told with its answer, and stands above the skipped copy that it has caused. It passes no other news on its
 * way there, such as the commit that the answer had to wait for.
 */
function placeOfRetry({ op, ref }: OutcomeOf<'answered' | 'retried'>, outcomes: readonly Outcome[]): number {
  const earlier = outcomes.filter((other) => other.ref.step < ref.step);
  const copy = earlier.find((other) => other.kind === 'skipped' && isEqual(other.op, op));
  if (!copy) return ref.step;
  const isNews = ({ kind, home }: Outcome): boolean =>
    weightOf(kind) === 'major' && home === undefined && kind !== 'skipped' && kind !== 'retried';
  const passesNews = earlier.some((other) => other.ref.step >= copy.ref.step && isNews(other));
  return passesNews ? ref.step : copy.ref.step - 0.5;
}

/** A server catches up after its deletion, so it joins no line that stands above that. */
function keyOf(outcome: Outcome, earlier: readonly Outcome[]): string {
  const { kind, group, nodes } = outcome;
  const key = `${kind} ${group} ${likenessOf(outcome)}`;
  if (kind !== 'caughtUp') return key;
  const deletions = earlier.filter((other) => other.kind === 'deleted');
  const own = deletions.findLast((other) => isEqual(other.nodes, nodes));
  if (!own) return key;
  const line = earlier.findIndex((other) => other.kind === 'deleted' && likenessOf(other) === likenessOf(own));
  const isAbove = earlier.slice(0, line).some((other) => other.kind === kind);
  return isAbove ? `${key} ${likenessOf(own)}` : key;
}

function lineOf(
  key: string,
  own: readonly [Outcome, ...Outcome[]],
  { outcomes, tallies }: Pick<Episode, 'outcomes' | 'tallies'>,
  isSharded: boolean,
): StoryLine {
  const [first] = own;
  const { kind, group } = first;
  const tally = tallies[kind];
  // A defeat that counts on keeps its place in the list.
  const byTime = own.toSorted((a, b) => a.ref.step - b.ref.step);
  const text = outcomesText(byTime, tally);
  const isOfOneGroup = isSharded && group !== null && own.every((outcome) => outcome.group === group);
  const namesGroup = isOfOneGroup && !tally && topicOf(kind) === 'raft';
  return {
    key,
    text: namesGroup ? t`${capitalGroupName(group)}: ${text}` : text,
    last: byTime.at(-1) ?? first,
    ref: tally?.ref ?? first.ref,
    matters: (weightOf(kind) === 'major' || own.some(isLateAnswer)) && !isRoutineDefeat(own, outcomes),
  };
}

/** Candidates that only got in each other's way are no news once their group has a leader. */
function isRoutineDefeat(own: readonly Outcome[], all: readonly Outcome[]): boolean {
  const isRoutine = (outcome: Outcome): boolean =>
    outcome.kind === 'failed' &&
    !outcome.isForced &&
    isByRival(outcome.defeat) &&
    all.some((won) => won.kind === 'elected' && won.group === outcome.group && won.term >= outcome.term);
  return own.every(isRoutine);
}

const isByRival = (defeat: Defeat): boolean =>
  defeat.reason === 'short'
    ? defeat.missing[0]?.why === 'already-voted'
    : ['split', 'yielded', 'timed-out'].includes(defeat.reason);
