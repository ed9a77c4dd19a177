// Which findings can have caused which failure. A broken rule is always a bug, but not always the one that the test has met.
import type { Suspect } from '../../model/clue.ts';
import type { FindingFacts } from '../../model/findingFacts.ts';
import type { NodeId, Tick } from '../../model/ids.ts';
import type { Finding } from '../../model/recording.ts';
import type { RecordedStep } from '../import/recording.ts';

/**
 * What a finding can lead to. A stage: the group gets stuck there. leaders: two of them, or one in a minority. logs: committed entries
 * get lost or changed. order: the service gets entries in the wrong order. index: Start names the wrong one. answers: clients get wrong
 * ones. service: it stands still. restart: the rest takes a restart of that server. shows: it's the failure itself, seen earlier.
 */
export type Effect = Suspect | 'leaders' | 'logs' | 'order' | 'index' | 'answers' | 'service' | 'restart' | 'shows';

const EFFECTS: Readonly<Partial<Record<FindingFacts['code'], readonly Effect[]>>> = {
  'two-leaders': ['leaders', 'logs'],
  'leader-without-majority': ['leaders', 'logs'],
  'voted-twice': ['leaders', 'logs'],
  'term-forgotten': ['leaders', 'logs'],
  'vote-not-saved': ['leaders', 'logs', 'restart'],
  'entries-not-saved': ['logs', 'restart'],
  'two-commands-applied': ['shows', 'logs'],
  'two-commands-committed': ['shows', 'logs'],
  'applied-out-of-order': ['order', 'logs'],
  'not-linearizable': ['shows', 'answers'],
  'won-without-leading': [],
  'refused-again-and-again': [],
  'never-answered': [],
  // ---- the services
  'answers-contradict': ['shows', 'answers'],
  'replicas-differ': ['answers'],
  'request-applied-twice': ['answers'],
  'answered-before-applied': ['answers'],
  'write-dropped': ['answers'],
  'snapshot-loses-data': ['answers'],
  'snapshot-loses-sessions': ['answers'],
  'shard-served-by-wrong-group': ['answers'],
  'shard-lost-write': ['answers'],
  'config-skipped': ['answers'],
  'move-never-ends': ['service'],
  'refused-put-took-effect': ['answers'],
};

/** Most rules of Raft are there to keep the logs the same. */
const effectsOf = ({ kind, facts }: Finding): readonly Effect[] =>
  EFFECTS[facts.code] ?? (kind === 'rule' ? ['logs'] : []);

export const canCause = (finding: Finding, effect: Effect): boolean => effectsOf(finding).includes(effect);

/** The broken rules that can have had an effect, in the order of time. Those that only show it are left out. */
export function rulesFor(findings: readonly Finding[], effect: Effect, steps: readonly RecordedStep[]): Finding[] {
  const isRestarted = ({ nodes: [node], step }: Finding) =>
    steps.findLastIndex((told) => told.kind === 'boot' && told.node === node) >= step;
  return findings.filter(
    (first) =>
      first.kind === 'rule' &&
      canCause(first, effect) &&
      !canCause(first, 'shows') &&
      (!canCause(first, 'restart') || [first, ...first.later].some(isRestarted)),
  );
}

/** The findings that can hold up a stage, each where it first happens to one of `nodes` from `from` on. */
export function stallsOf(
  findings: readonly Finding[],
  stage: Suspect,
  nodes: readonly NodeId[],
  from: Tick,
): Finding[] {
  return findings.flatMap((first) => {
    if (!canCause(first, stage)) return [];
    const places = [first, ...first.later].filter((one) => one.nodes.some((id) => nodes.includes(id)));
    // Only the first places of a finding are kept.
    const place =
      places.find(({ at }) => at >= from) ?? (first.times > first.later.length + 1 ? places.at(-1) : undefined);
    return place ? { ...place, times: first.times } : [];
  });
}
