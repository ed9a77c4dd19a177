// Questions about election timeouts, and the rules that avoid needless elections.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { SHORT_TIMEOUT, scriptedRun } from './smallRuns.ts';

export const TIMEOUTS: Topic = {
  title: later`Timeouts and needless elections`,
  questions: [
    {
      id: 'split-vote',
      question: later`What happens if no candidate gets a majority?`,
      answer: later`The term ends without a leader, which is called a split vote. Each server waits for a random timeout, and the first to finish starts an election in the next term.`,
      section: 'paper §5.2',
      clip: {
        run: scriptedRun(`nodes 4
          link n1 <> n3 latency 20
          link n2 <> n4 latency 20
          timeout n1, n2
          @100 timeout n3`),
        from: 0,
        stops: [
          {
            at: 45,
            show: ['servers', 'terms', 'messages'],
            about: 'n1, n4 | n2, n3',
            line: later`n1 and n2 have two votes each, and need three. Nobody leads term 1.`,
            facts: ['no leader', 'n4.votedFor = n1', 'n3.votedFor = n2'],
          },
          {
            at: 122,
            show: ['servers', 'terms'],
            about: 'n3',
            line: later`Term 1 ended in a tie. n3 was the first to try again, and has won term 2.`,
            facts: ['leader n3', 'n3.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'split-vote' }, { scenario: 'split-votes' }],
    },
    {
      id: 'random-timeouts',
      question: later`Why are election timeouts random?`,
      answer: later`With equal timeouts, servers could start their elections together and split the votes again and again. With a new random timeout for each election, one is usually first, and wins before the others start.`,
      section: 'paper §5.2',
      chart: 'measure-randomness',
      related: [{ scenario: 'split-votes' }, { scenario: 'split-vote' }],
    },
    {
      id: 'choose-timeouts',
      question: later`How long should the election timeout and the heartbeat interval be?`,
      answer: later`Make the election timeout at least ten round trips with their disk writes, and several heartbeats long. A longer one delays the next leader after a crash. The paper recommends 150 to 300 ms (§9.3).`,
      section: 'paper §5.6',
      chart: 'measure-timeout',
      related: [{ scenario: 'timeout-too-short' }, { scenario: 'failover-time' }, { scenario: 'slow-clock' }],
    },
    {
      id: 'timeout-too-short',
      question: later`What goes wrong if the election timeout is too short?`,
      answer: later`Servers give up before the votes or heartbeats arrive, so they start one election after another and no leader lasts. Clients have to wait, but no committed entry is at risk.`,
      section: 'paper §5.6',
      clip: {
        run: SHORT_TIMEOUT,
        from: 0,
        stops: [
          {
            at: 600,
            show: ['servers', 'terms', 'timers', 'messages'],
            about: 'servers',
            line: later`Each timer runs out before a vote can come back. The terms keep rising, and nobody leads.`,
            facts: ['no leader', 'servers.currentTerm > 5'],
          },
        ],
      },
      related: [{ scenario: 'timeout-too-short' }, { scenario: 'slow-clock' }],
    },
    {
      id: 'timer-reset',
      question: later`When should a server reset its election timer?`,
      answer: later`A server resets its timer when it gets AppendEntries or a part of a snapshot from the current leader, grants a vote, or starts an election. If refused candidates reset it too, one with an old log can keep the others from ever running.`,
      section: 'paper Figure 2',
      clip: {
        run: {
          text: `nodes 3  latency 10  noop off
            bug waits-for-anyone
            timeout n1
            @45 cut n1 > n3; start n1 a
            @100 crash n1; heal; clock n3 300%
            wait 1000`,
        },
        from: 95,
        stops: [
          {
            at: { when: 'n2.currentTerm = 2', plus: 2 },
            show: ['servers', 'logs', 'terms', 'timers', 'messages'],
            line: later`n2 refuses n3, whose log is older. But it wrongly resets its timer.`,
            facts: ['n2.votedFor = none', 'n3.lastIndex < n2.lastIndex'],
          },
          {
            at: { when: 'n2.currentTerm = 7', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            line: later`Only n2 could win, but it wrongly resets its timer for n3 each time. Term 7 still has no leader.`,
            facts: ['no leader', 'n2.role = follower', 'elections = 7'],
          },
        ],
      },
      related: [{ bug: 'waits-for-anyone' }, { scenario: 'choose-a-leader' }],
    },
    {
      id: 'prevote',
      question: later`What is PreVote for?`,
      answer: later`With PreVote, a server raises its term only if a majority would vote for it, and servers that still hear a leader say no. So one that was cut off doesn’t depose a healthy leader when it returns.`,
      section: 'dissertation §9.6',
      clip: {
        run: {
          text: `nodes 3  latency 10  prevote on  noop off
            timeout n1
            @100 partition n1, n2 | n3
            @705 heal; timeout n3
            wait 300`,
        },
        from: 95,
        stops: [
          {
            at: 690,
            show: ['servers', 'terms'],
            line: later`n3 is cut off. Nobody says yes to its PreVote, so it stays in term 1.`,
            facts: ['n3.currentTerm = 1', 'requests of n3 >= 2'],
          },
          {
            at: 718,
            show: ['servers', 'terms'],
            line: later`n3 is back, and the others say no to its PreVote. All stay in term 1, and n1 still leads.`,
            facts: ['servers.currentTerm = 1', 'leader n1', 'requests of n3 >= 4'],
          },
        ],
      },
      related: [
        { scenario: 'high-term' },
        { scenario: 'deaf-server' },
        { scenario: 'as-in-etcd' },
        { bug: 'leader-unseated' },
      ],
    },
    {
      id: 'leader-stickiness',
      question: later`Why do followers ignore vote requests while they hear from a leader?`,
      answer: later`This extra rule keeps a removed server from deposing a leader that works; against a returning member, you need PreVote too. Followers vote again after the shortest election timeout without a leader, or if the leader hands over.`,
      section: 'dissertation §4.2.3',
      clip: {
        run: {
          text: `nodes 3  latency 10  check-quorum on  noop off
            timeout n1
            @85 timeout n3
            wait 300`,
        },
        from: 70,
        stops: [
          {
            at: 98,
            show: ['servers', 'terms', 'messages'],
            line: later`n3 asks for votes in term 2. n2 has just heard from n1, so it ignores n3 and stays in term 1.`,
            facts: ['n3.currentTerm = 2', 'n2.currentTerm = 1', 'leader n1'],
          },
        ],
      },
      related: [{ scenario: 'as-in-etcd' }, { bug: 'leader-unseated' }, { scenario: 'removed-server' }],
    },
  ],
};
