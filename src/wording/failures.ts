// What a test's message means, and the words around the explanation of its failure.
import type { Suspect } from '../model/clue.ts';
import type { Failure } from '../model/failure.ts';
import { type Explanation, isClue, type Reason, type RecordingInfo } from '../model/recording.ts';
import { clueDetail, clueTitle } from './clues/clues.ts';
import { findingDetail, findingTitle } from './findings.ts';
import { count, sentences } from './richText.ts';

export const FAILURE_TEXTS: Readonly<Record<Failure, string | null>> = {
  'no-agreement': 'The test gave a leader a command, and too few servers applied it in time.',
  'no-leader': 'The test asked for some seconds, and no connected server said that it leads.',
  'terms-change': 'The term changed or differed, although the test had left the servers alone.',
  'not-completed': 'A client’s operation didn’t return in time, although enough servers were running.',
  'not-stopped': 'A call of Submit didn’t return when its server was shut down.',
  hang: null,
  'two-leaders': 'Two servers said that they lead the same term.',
  'leader-in-minority': 'A server said that it leads, although it can’t reach a majority.',
  'done-in-minority': 'A command was completed, although no majority could have it.',
  'commands-differ': 'Two servers applied different commands at one index.',
  'out-of-order': 'A server skipped an index when it applied entries, or applied one again.',
  'wrong-index': 'A command wasn’t at the index that the test expected, or that Start had named.',
  'bad-snapshot': 'A snapshot on applyCh was empty, or didn’t fit its index.',
  'not-linearizable': 'No order of the clients’ operations explains all the answers that they got.',
  'wrong-value': 'A client got an answer that doesn’t fit what was written before.',
  'wrong-configuration': 'A configuration of the shards wasn’t what the joins, leaves and moves ask for.',
  'too-slow': 'The operations succeeded, but each took too long.',
  'too-long': 'The test came to its end, but after its time limit.',
  'rpcs-to-elect': 'The first election took more RPCs than the test allows, or none.',
  'rpcs-when-idle': 'The servers sent too many RPCs in a second without commands.',
  'rpcs-to-agree': 'The servers sent too many RPCs for a few commands.',
  'too-many-bytes': 'The servers sent more bytes than it takes to give each follower each command once.',
  'log-too-large': 'A server’s saved log was larger than snapshots should let it become.',
  'snapshot-too-large': 'A snapshot was larger than the data that it has to hold.',
  'too-much-memory': 'The server kept more in memory than its data needs.',
  panic: 'Go stopped the program because of an error in it.',
  'data-race': 'Two goroutines used the same variable without a lock, and one of them wrote it.',
  unknown: null,
};

const SUSPECT_TEXTS: Readonly<Record<Suspect, string>> = {
  deadlock: 'Nobody waits long for a lock.',
  election: 'There is a leader, and it stays.',
  replication: 'The followers have its entries.',
  commit: 'What a majority has is committed.',
  apply: 'What is committed is applied.',
};

export function reasonTitle(reason: Reason): string {
  return isClue(reason) ? clueTitle(reason.facts) : findingTitle(reason.facts.code);
}

export function reasonDetail(reason: Reason): string {
  return isClue(reason) ? clueDetail(reason.facts) : findingDetail(reason);
}

/** Says that the cause isn't known, and what to do then. */
export function cantTellText({ signs }: Explanation, { firstWrong }: Pick<RecordingInfo, 'firstWrong'>): string {
  if (signs.length > 0) return 'We can’t tell the cause, only where it shows.';
  return firstWrong
    ? 'We can’t tell whether a broken rule is the cause. Fix the first one, and run the test again.'
    : 'We can’t tell why from this recording.';
}

/** What isn't the cause; '': nothing can be ruled out. */
export function ruledOutText(
  { ruledOut }: Explanation,
  { checked, firstWrong }: Pick<RecordingInfo, 'checked' | 'firstWrong'>,
): string {
  const rules =
    !firstWrong && checked.length > 0 && `The run keeps the ${count(checked.length, 'rule')} that could be checked.`;
  return sentences(...ruledOut.map((suspect) => SUSPECT_TEXTS[suspect]), rules);
}
