// Questions about how logs come to differ, and how a leader repairs them.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { CONFLICT, SHORT_LOG, WINNER, withoutHints } from './smallRuns.ts';

export const REPAIRS: Topic = {
  title: later`Repairing logs`,
  questions: [
    {
      id: 'consistency-check',
      question: later`What are prevLogIndex and prevLogTerm for?`,
      answer: later`They name the entry just before the new ones. A follower accepts the message only if it has an entry with that index and that term, so every success proves that its log matches the leader’s up to there.`,
      section: 'paper §5.3',
      clip: {
        run: withoutHints(CONFLICT),
        from: 350,
        stops: [
          {
            at: 364,
            show: ['logs', 'terms', 'messages'],
            about: 'entry 3 of n1, n3',
            line: later`n3 sends prevLogIndex 3 and prevLogTerm 2. Entry 3 of n1 is from term 1, so n1 refuses.`,
            facts: ['n3.nextIndex for n1 = 4', 'n1.lastIndex = 3', 'n1.commitIndex = 1', 'n1.leader = n3'],
          },
        ],
      },
      related: [{ scenario: 'log-repair' }, { exercise: 'acceptAppend' }, { bug: 'only-index-compared' }],
    },
    {
      id: 'log-matching',
      question: later`What is the Log Matching Property?`,
      answer: later`If two logs have an entry with the same index and term, they are equal up to that entry. A leader creates only one entry per index in its term, and followers accept entries only if the one before matches.`,
      section: 'paper §5.3',
      clip: {
        run: CONFLICT,
        from: 145,
        stops: [
          {
            at: 325,
            show: ['logs', 'terms'],
            about: 'entry 3 of n2, n3',
            line: later`Entry 3 has the same term on n2 and n3, so all before it is equal too. On n1, it has another term.`,
            facts: ['committed e on 2', 'servers.lastIndex = 3', 'n1.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'log-repair' }, { bug: 'only-index-compared' }, { tool: 'drawn-logs' }],
    },
    {
      id: 'log-repair',
      question: later`What happens when a follower’s log conflicts with the leader’s?`,
      answer: later`The leader goes back in its log to the last entry that both have, and sends everything after it. The follower deletes its conflicting entries and takes the leader’s. The deleted ones were never committed.`,
      section: 'paper §5.3',
      clip: {
        run: withoutHints(CONFLICT),
        from: 350,
        stops: [
          {
            at: 364,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 has b and c where the leader n3 has d and e. So it refuses the message.`,
            facts: ['leader n3', 'n1.lastIndex = 3', 'n1.commitIndex = 1'],
          },
          {
            at: 396,
            show: ['logs', 'terms', 'messages'],
            line: later`n3 goes back to entry 1, which both have, and sends n1 everything after it.`,
            facts: ['n3.nextIndex for n1 = 2'],
          },
          {
            at: 404,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 has deleted its two conflicting entries, and taken d and e from the message of n3.`,
            facts: ['committed e on 3'],
          },
        ],
      },
      related: [
        { scenario: 'log-repair' },
        { scenario: 'figure-7' },
        { exercise: 'findConflict' },
        { bug: 'conflicts-stay' },
      ],
    },
    {
      id: 'figure-7',
      question: later`How can a follower have more entries than its leader?`,
      answer: later`Earlier leaders can append entries and crash before a majority has them, so a server without them can still be elected. The extra entries aren’t committed, and they stay until a new entry conflicts with them.`,
      section: 'paper §5.3',
      clip: {
        run: WINNER,
        from: 145,
        stops: [
          {
            at: 175,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1',
            line: later`The leader n1 has appended b, which gets to nobody else.`,
            facts: ['leader n1', 'count of servers with entry 2 = 1'],
          },
          {
            at: 280,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1',
            line: later`n2 was elected without b. Now the follower n1 has one entry more than its leader.`,
            facts: ['n1.leader = n2', 'n1.lastIndex = 2', 'n2.lastIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'figure-7' }, { tool: 'drawn-logs' }, { scenario: 'newest-log' }],
    },
    {
      id: 'leader-append-only',
      question: later`Does a leader ever overwrite entries in its own log?`,
      answer: later`A leader never overwrites or takes back its own entries, even if they reach no majority: it keeps sending them. They can be replaced only after it has become a follower.`,
      section: 'paper §5.3',
      clip: {
        run: CONFLICT,
        from: 145,
        stops: [
          {
            at: 325,
            show: ['logs', 'terms'],
            about: 'log of n1',
            line: later`n1 can’t commit b and c. But it keeps them as long as it thinks that it leads.`,
            facts: ['n1.role = leader', 'n1.lastIndex = 3', 'n1.commitIndex = 1'],
          },
          {
            at: 384,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1',
            line: later`Only as a follower does n1 delete its two entries, for those that n3 sends.`,
            facts: ['n1.role = follower', 'committed e on 3'],
          },
        ],
      },
      related: [{ scenario: 'log-repair' }, { scenario: 'two-sides' }],
    },
    {
      id: 'check-heartbeats',
      question: later`Does a heartbeat need the consistency check, too?`,
      answer: later`In the paper, a heartbeat is checked like any AppendEntries, because a success tells the leader that the logs match up to prevLogIndex. Without the check, the leader counts copies that don’t exist.`,
      section: 'paper §5.3',
      clip: {
        run: withoutHints(SHORT_LOG),
        from: 300,
        stops: [
          {
            at: 314,
            show: ['logs', 'terms', 'messages'],
            line: later`The heartbeat of n2 has prevLogIndex 3. n3 refuses: a success would claim that it has b and c.`,
            facts: ['n3.leader = n2', 'n3.lastIndex = 1', 'n2.nextIndex for n3 = 4'],
          },
        ],
      },
      related: [{ bug: 'heartbeat-unchecked' }, { exercise: 'acceptAppend' }],
    },
    {
      id: 'when-to-truncate',
      question: later`When may a follower truncate its log?`,
      answer: later`A follower deletes entries only from the first real conflict on: the same index with a different term. If it cuts its log after every AppendEntries, a late message can delete entries that it has already confirmed.`,
      section: 'paper Figure 2',
      clip: {
        run: withoutHints(CONFLICT),
        from: 388,
        stops: [
          {
            at: 396,
            show: ['logs', 'terms', 'messages'],
            line: later`n3 sends entries of term 2 for index 2 and 3. n1 has entries of term 1 there: a real conflict.`,
            facts: ['n3.nextIndex for n1 = 2', 'n1.lastIndex = 3', 'n1.commitIndex = 1'],
          },
          {
            at: 404,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 deletes only from index 2 on, where its terms differed from those of n3. Entry 1 stays.`,
            facts: ['committed e on 3', 'n1.lastIndex = 3'],
          },
        ],
      },
      related: [
        { bug: 'truncate-always' },
        { scenario: 'puzzle-truncate-always' },
        { exercise: 'findConflict' },
        { bug: 'conflicts-stay' },
        { scenario: 'figure-7' },
      ],
    },
    {
      id: 'fast-backup',
      question: later`How can a leader find the matching entry faster?`,
      answer: later`Going back by one costs a round trip per entry. So a follower can add a hint to its refusal: the conflicting term and its first index, or the length of its log. The leader then skips a whole term or gap.`,
      section: 'paper §5.3',
      clip: {
        run: SHORT_LOG,
        from: 300,
        stops: [
          {
            at: 316,
            show: ['logs', 'terms', 'messages'],
            line: later`n3 refuses the message of n2, with a hint: the length of its log is 1.`,
            facts: ['n3.lastIndex = 1', 'n2.nextIndex for n3 = 4'],
          },
          {
            at: 325,
            show: ['logs', 'terms', 'messages'],
            line: later`With the hint of n3, n2 moves nextIndex from 4 to 2 in one step, and sends all that is missing.`,
            facts: ['n2.nextIndex for n3 = 2'],
          },
        ],
      },
      related: [{ bug: 'one-step-back' }, { exercise: 'backUpNext' }, { scenario: 'log-repair' }],
    },
  ],
};
