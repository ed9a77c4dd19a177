// Questions about members that aren’t ordinary voters.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

const SLOW_LEARNER = runLedByN1(
  `${THREE_NODE_SETUP}  spares 1`,
  `@100 crash n3; link n1 <> n4 latency 150; add n4 as learner
  call c1 put x 1
  await n1.matchIndex for n4 = 3
  +100 promote n4; await voters = n1, n2, n3, n4`,
);

export const LEARNERS: Topic = {
  title: later`Learners and witnesses`,
  questions: [
    {
      id: 'what-is-a-learner',
      question: later`What is a learner, and why should a new server start as one?`,
      answer: later`A learner gets the log, but has no vote and doesn’t count for a majority. A new voter with an empty log can hold up commits, so a server should catch up as a learner and get its vote afterwards.`,
      section: 'dissertation §4.2.1',
      clip: {
        run: SLOW_LEARNER,
        from: 90,
        stops: [
          {
            at: 230,
            show: ['logs', 'servers', 'terms'],
            about: 'n4',
            line: later`The learner n4 has nothing yet, and doesn’t count. So n1 and n2 were enough to commit x = 1.`,
            facts: ['learners = n4', 'n4.lastIndex = 0', 'value x=1 on n1, n2', 'n3.role = down'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }, { scenario: 'empty-server' }],
    },
    {
      id: 'learner-caught-up',
      question: later`When has a learner caught up enough to get a vote?`,
      answer: later`It should be so close that commits needn’t wait long for it. The dissertation sends the log in rounds, each with all that the leader has then. The last of about ten rounds must take less than an election timeout.`,
      section: 'dissertation §4.2.1',
      clip: {
        run: SLOW_LEARNER,
        from: 90,
        stops: [
          {
            at: 230,
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'n4',
            line: later`The log of n4 is empty. As a voter, it would hold up every commit while n3 is down.`,
            facts: ['learners = n4', 'n4.lastIndex = 0', 'n3.role = down'],
          },
          {
            at: { when: 'n1.matchIndex for n4 = 3', plus: 50 },
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'n4',
            line: later`The learner n4 has as many entries as the leader. Now it can be promoted.`,
            facts: ['learners = n4', 'n4.lastIndex = n1.lastIndex'],
          },
        ],
      },
      related: [{ scenario: 'empty-server' }],
    },
    {
      id: 'learner-elections',
      question: later`Can a learner start an election?`,
      answer: later`A server that knows that it’s a learner starts no election, even without a leader. If yours does, it may have missed the entry that took its vote, or its timer doesn’t check the list of members.`,
      clip: {
        run: runLedByN1(
          'nodes 3  spares 1  latency 10',
          `@100 add n4 as learner
          @250 crash n1, n2
          await n3.currentTerm = 4`,
        ),
        from: 240,
        stops: [
          {
            at: { when: 'n3.currentTerm = 4', plus: 30 },
            show: ['servers', 'terms'],
            line: later`There’s no leader. The voter n3 has started three elections, and the learner n4 none.`,
            facts: ['no leader', 'n3.currentTerm = 4', 'n4.role = learner', 'n4.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }],
    },
    {
      id: 'what-is-a-witness',
      question: later`What is a witness?`,
      answer: later`A witness votes and counts for a majority, but has no state machine, so it’s cheap and serves no clients. Designs differ in how much of the log it stores. Here, it stores the log and never leads.`,
      section: 'dissertation §11.7.2',
      clip: {
        run: runLedByN1(
          'nodes 2  spares 1  latency 10  election 3000..4000',
          `@100 add n3 as witness
          @250 crash n1
          @300 timeout n2`,
        ),
        from: 240,
        stops: [
          {
            at: 'leader n2',
            show: ['servers', 'terms'],
            about: 'n2, n3',
            line: later`n1 has crashed. Together with the witness n3, n2 has a majority, and is elected.`,
            facts: ['n3.role = witness', 'n3.votedFor = n2', 'n1.role = down'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }, { scenario: 'witness-has-newest-log' }],
    },
    {
      id: 'witness-has-newest-log',
      question: later`Can a leader be elected if only the witness has the newest log?`,
      answer: later`The witness refuses to vote for an older log, and here it can’t lead. Nothing is lost, but the cluster waits for a server that has those entries, unless the witness has a way to pass them on.`,
      clip: {
        run: { scenario: 'witness-has-newest-log' },
        from: 'calls = 1',
        stops: [
          {
            at: { when: 'n3.currentTerm = 2', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'log of n2, n3',
            line: later`n2 lacks entry 3, so the witness n3 refuses to vote for it. Nobody leads.`,
            facts: ['no leader', 'n3.role = witness', 'n2.lastIndex < n3.lastIndex', 'n3.votedFor = none'],
          },
        ],
      },
      related: [{ scenario: 'newest-log' }],
    },
  ],
};
