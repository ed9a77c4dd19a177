// Says that a jump found nothing to go to.
import type { Tick } from '../model/ids.ts';
import type { Setup } from '../model/setup.ts';
import type { MilestoneKind } from '../model/timeline.ts';

const WORDS: Readonly<Record<MilestoneKind, string>> = {
  candidate: 'election',
  leader: 'election',
  stepdown: 'election',
  commit: 'newly committed entry', // followers commit it later
  crash: 'fault',
  restart: 'fault',
  fault: 'fault',
  late: 'fault',
  note: 'caption',
  stop: 'stop',
  question: 'stop',
  answer: 'stop',
  goal: 'stop',
  reached: 'stop',
  call: 'call',
  return: 'answer to a client',
  snapshot: 'snapshot',
  violation: 'broken rule',
  failure: 'failed expectation',
  end: 'end of the script',
  result: 'completed task',
};

/** In a MapReduce job without Raft, nobody is elected. */
const JOB_WORDS: Partial<Record<MilestoneKind, string>> = {
  result: WORDS.result,
  fault: WORDS.fault,
  violation: WORDS.violation,
  end: WORDS.end,
};

/** The shard controller commits questions all the time. Those are no milestones. */
const SHARD_WORDS = { ...WORDS, commit: 'entry committed by a group' };

/** A longer list isn't read, so only its first words are shown. */
const MOST = 4;

/** `horizon`: how far it looked ahead, in ms; null: to the end of a recording. */
export function noMilestoneText(
  kinds: readonly MilestoneKind[],
  forward: boolean,
  horizon: Tick | null,
  { servers, shards }: Pick<Setup, 'servers' | 'shards'>,
): string {
  const isKnown = servers === 0 && kinds.some((kind) => kind in JOB_WORDS);
  const words = isKnown ? JOB_WORDS : shards > 0 ? SHARD_WORDS : WORDS;
  const wanted = new Set(kinds.map((kind) => words[kind]));
  const told = [...new Set(Object.values(words))].filter((word) => wanted.has(word)).slice(0, MOST);
  const last = told.pop();
  const list = told.length === 0 ? last : `${told.join(', ')} or ${last}`;
  if (!forward) return `No ${list} before this moment.`;
  return horizon === null ? `No ${list} before the recording ends.` : `No ${list} in the next ${horizon / 1000} s.`;
}
