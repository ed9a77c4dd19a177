// The possible causes of each way in which a lab test fails. Most are those that a recording can show.
import type { TestFailureKind } from '../../model/problems/testFailure.ts';
import { later, type Untranslated } from '../../translations/translate.ts';
import type { ClueFacts } from '../clues/clueFacts.ts';
import type { FindingFacts } from '../findings/findingFacts.ts';

/** A possible cause of a failure: a finding's code, a clue's code, or a plain title if the clue's own title needs values. */
export type FailureCause =
  { readonly finding: FindingFacts['code'] } | { readonly clue: ClueFacts['code'] } | { readonly title: Untranslated };

const findings = (...codes: FindingFacts['code'][]): FailureCause[] => codes.map((finding) => ({ finding }));
const clues = (...codes: ClueFacts['code'][]): FailureCause[] => codes.map((clue) => ({ clue }));
const titles = (...texts: Untranslated[]): FailureCause[] => texts.map((title) => ({ title }));

const LOCKS = titles(
  later`A lock is held during an RPC`,
  later`A lock is held while sending on a channel`,
  later`A lock is never released`,
);
const DELAYS = titles(
  later`New entries wait for the next heartbeat`,
  later`The leader commits late`,
  later`Committed entries are applied late`,
  later`Most time is spent in the client’s retries`,
);
const LEADERS = findings('voted-twice', 'vote-not-saved', 'old-votes-counted', 'leader-without-majority');
const ANSWERS = findings(
  'request-applied-twice',
  'answered-before-applied',
  'snapshot-loses-sessions',
  'write-dropped',
);
const ORDER = findings('applied-behind-snapshot', 'old-snapshot-applied', 'applier-behind-snapshot');
const TRAFFIC = titles(later`The same requests are sent again and again, without a pause`);
const STATE = titles(later`The service keeps old replies, or data that it no longer needs`);

export const FAILURE_CAUSES: Readonly<Record<Exclude<TestFailureKind, 'unknown'>, readonly FailureCause[]>> = {
  'no-agreement': [
    ...clues('backs-up-slowly', 'waits-for-lost-rpc', 'timer-not-reset', 'split-votes', 'not-committed', 'not-applied'),
    ...LOCKS,
  ],
  'no-leader': [
    ...clues('no-election', 'split-votes', 'votes-asked-in-turn', 'votes-refused', 'votes-too-late'),
    ...LOCKS,
  ],
  'terms-change': clues('heartbeats-too-rare', 'timer-not-reset', 'leader-gives-up', 'first-heartbeat-late'),
  'not-completed': [...clues('not-woken', 'apply-blocked', 'no-entry-of-own-term', 'calls-again'), ...LOCKS],
  'not-stopped': [...clues('test-waits', 'apply-blocked'), ...LOCKS],
  hang: [...LOCKS, ...clues('apply-blocked', 'not-woken', 'test-waits')],
  'two-leaders': LEADERS,
  'leader-in-minority': findings('leader-without-majority', 'old-votes-counted', 'no-step-down'),
  'done-in-minority': findings(
    'committed-without-majority',
    'match-too-high',
    'old-reply-counted',
    'answered-before-applied',
  ),
  'commands-differ': findings(
    'old-term-committed',
    'vote-for-older-log',
    'accepted-without-match',
    'deleted-without-conflict',
    'commit-past-request',
    'entries-not-saved',
  ),
  'out-of-order': [
    ...findings('applied-out-of-order', 'applied-again', 'commit-went-back'),
    ...ORDER,
    ...clues('own-entry'),
  ],
  'wrong-index': [...clues('own-entry'), ...findings('start-index-wrong', 'start-index-taken')],
  'bad-snapshot': findings('snapshot-erased', 'log-misfits-snapshot', 'not-restored', 'old-snapshot-installed'),
  'not-linearizable': [
    ...titles(later`A read is answered from memory, without asking a majority`),
    ...ANSWERS,
    ...findings('shard-served-by-wrong-group', 'shard-lost-write'),
  ],
  'wrong-value': [...ANSWERS, ...findings('snapshot-loses-data', 'replicas-differ')],
  'wrong-configuration': [
    ...titles(later`A join or leave moves more shards than it has to, or leaves them unbalanced`),
    ...findings('wrong-config-answered', 'old-config-answered', 'replicas-differ', 'config-skipped'),
    ...clues('change-not-stored'),
  ],
  'too-slow': DELAYS,
  'too-long': [...clues('timer-not-reset', 'heartbeats-too-rare'), ...DELAYS],
  'rpcs-to-elect': TRAFFIC,
  'rpcs-when-idle': [...titles(later`The leader sends more than ten heartbeats a second to each follower`), ...TRAFFIC],
  'rpcs-to-agree': TRAFFIC,
  'too-many-bytes': [...clues('entries-sent-again'), ...TRAFFIC],
  'log-too-large': clues('no-snapshot', 'log-not-cut', 'cut-log-not-saved'),
  'snapshot-too-large': STATE,
  'too-much-memory': STATE,
  panic: findings('next-past-log', 'applier-behind-snapshot'),
  'data-race': titles(
    later`A field is read or written without the lock`,
    later`A request shares its entries with the log, in place of a copy`,
  ),
};
