// The key events of the bugs' own scenarios: their facts, their wrong decisions and what happened in between.
import { expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import type { Event } from '../../model/event.ts';
import { eventProcess } from '../../model/eventTraits.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import { explainedBug } from './bugRun.fixture.ts';
import { compareEvents } from './past.ts';

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

const FACTS: readonly (readonly [BugId, string, string])[] = [
  ['commit-past-sent', 'I6', '160 n2 EntryApplied, 260 n3 EntryApplied'],
  ['early-change', 'I29', '20 n1 BecameLeader, 20 n1 EntryProposed'],
  ['overlapping-changes', 'I26', '70 n1 EntryProposed, 70 n1 EntryProposed'],
  ['stale-install', 'I10', '350 n3 CommitAdvanced, 420 n3 SnapshotInstalled'],
  ['stale-install', 'I24', '350 n3 CommitAdvanced, 420 n3 SnapshotInstalled'],
  ['commit-past-sent', 'I7', '120 n1 CommitAdvanced, 260 n3 CommitAdvanced'],
  ['commit-old-term', 'I13', '20 n1 EntryProposed, 60 n1 CommitAdvanced'],
  ['heartbeat-unchecked', 'I22', '30 n3 MessageLost, 110 n3 MessageSent'],
  ['ignore-fsync-error', 'I22', '30 n2 WriteFailed, 30 n2 MessageSent'],
  ['ack-before-fsync', 'I22', '10 n2 WriteStarted, 10 n2 MessageSent'],
  ['stale-votes', 'I20', '20 n3 BecameCandidate, 110 n2 VoteCounted'],
  ['stale-votes', 'I19', '20 n2 BecameCandidate, 110 n2 BecameLeader'],
  ['stale-votes', 'I1', '40 n3 BecameLeader, 110 n2 BecameLeader'],
  ['log-before-term', 'I11', '30 n3 WriteStarted, 30 n3 NodeRestarted'],
  ['only-last-known', 'I32', '120 n1 EntryApplied, 190 n1 EntryApplied'],
  ['serve-anything', 'I32', '491 n1 EntryApplied, 811 n2 EntryApplied'],
  ['good-tail-lost', 'I24', '130 n3 AppendAccepted, 230 n3 SnapshotInstalled'],
  ['old-tail-stays', 'I11', '20 n3 EntryProposed, 150 n3 SnapshotInstalled'],
  ['longer-log-wins', 'I5', '60 n2 CommitAdvanced, 80 n1 BecameLeader'],
  ['old-leader-accepted', 'I10', '100 n3 CommitAdvanced, 120 n3 EntriesTruncated'],
  ['direct-change', 'I27', '40 n1 CommitAdvanced, 70 n1 EntryProposed'],
  ['stale-acks', 'I14', '160 n2 AppendAccepted, 630 n1 MatchAdvanced'],
  ['truncate-always', 'I14', '100 n1 MatchAdvanced, 110 n2 EntriesTruncated'],
  ['match-goes-back', 'I16', '110 n1 MatchAdvanced, 130 n1 MessageDelivered'],
  ['half-commits', 'I12', '20 n1 EntryProposed, 40 n1 CommitAdvanced'],
  ['log-not-durable', 'I12', '60 n1 CommitAdvanced, 80 n1 NodeRestarted'],
  ['confirm-early', 'I35', '2985 n5 EntryApplied, 3037 n1 EntryApplied'],
  ['no-announcement', 'I34', '378 n2 EntryApplied, 378 n3 EntryApplied'],
  ['snapshot-forgotten', 'I23', '80 n2 EntryApplied, 80 n2 NodeRestarted'],
  ['no-dedup', 'I25', '350 n1 EntryProposed, 370 n1 EntryApplied'],
  ['read-too-early', 'I31', '140 c2 OperationReturned, 205 n2 MessageSent'],
  ['term-not-durable', 'I9', '0 n1 BecameCandidate, 20 n1 NodeRestarted'],
  ['vote-not-durable', 'I2', '10 n2 VoteGranted, 50 n2 VoteGranted'],
  ['vote-twice', 'I2', '0 n2 BecameCandidate, 10 n2 VoteGranted'],
  ['early-reduce', 'M1', '10 m1 TaskAssigned, 624 m1 TaskAssigned'],
  ['no-empty-file', 'M1', '545 w2 TaskEnded, 620 m1 TaskAssigned'],
  ['count-twice', 'M3', '11092 m1 ResultAccepted, 11650 m1 ResultAccepted'],
  ['hasty-reissue', 'M4', '10 m1 TaskAssigned, 624 m1 TaskAssigned'],
  ['crowd-worker', 'M5', '10 m1 TaskAssigned, 600 m1 TaskAssigned'],
];

for (const [cases, suite] of bySuite(FACTS, (_, i) => i % 5 === 0))
  it.each(cases)('%s breaks %s with two facts: %s', suite, (bug, invariant, expected) => {
    const { causes, keyEvents } = explainedBug(bug, BOOKS, invariant).explanation;
    const facts = causes.filter(({ event }) => keyEvents?.facts.some((fact) => compareEvents(fact, event) === 0));
    expect(facts.map(({ event }) => `${event.at} ${eventProcess(event)} ${event.type}`).join(', ')).toBe(expected);
  });

/** The steps of the key events. `!` marks one with a wrong decision. */
function stepsOf(events: readonly Event[]): string {
  const steps = new Set(events.filter(({ type, wrong }) => type !== 'MessageSent' || wrong).map(({ step }) => step));
  return [...steps].map((step) => (events.some((e) => e.step === step && e.wrong) ? `${step}!` : step)).join(' ');
}

it.each<readonly [BugId, string, string]>([
  ['vote-not-durable', 'a restart that caused no event', '3 5 8 11! 17'],
  ['no-log-check', 'only the vote that was counted', '7 11 13 18 23! 25'],
  ['longer-log-wins', 'a partition, its end, a restart and an election', '7 19 27 28 29 31 35! 39'],
  ['lease-from-answer', 'the last of four wrong leases', '125 128 163 176! 187 189 190 193'],
  ['only-last-known', 'no turning point', '28 30 46 50!'],
  ['leader-unseated', 'what followed the wrong decisions', '19! 20! 25 32'],
  ['waits-for-anyone', 'the first and the last wrong decision', '27! 177 179! 181'],
])('the key events of %s have %s', (bug, _, expected) => {
  expect(stepsOf(explainedBug(bug, BOOKS).explanation.causes.map(({ event }) => event))).toBe(expected);
});

it.each<BugId>(['vote-not-durable', 'longer-log-wins'])(
  'among the key events of %s, each cause is earlier than its effect',
  (bug) => {
    const { causes } = explainedBug(bug, BOOKS).explanation;
    const orders = causes.flatMap(({ event, after }) => after.map((cause) => Math.sign(compareEvents(cause, event))));
    expect(new Set(orders)).toEqual(new Set([-1]));
  },
);
