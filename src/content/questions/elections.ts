// Questions about terms and votes.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { OLD_LEADER, RETURNING_FOLLOWER, scriptedRun, TWO_CANDIDATES, WINNER } from './smallRuns.ts';

export const ELECTIONS: Topic = {
  title: later`Elections`,
  questions: [
    {
      id: 'how-elections-work',
      question: later`How is a leader elected?`,
      answer: later`A server that hears from no leader for an election timeout raises its term, votes for itself and asks the others for their votes. With the votes of a majority, it becomes the leader.`,
      section: 'paper §5.2',
      clip: {
        run: {
          text: `nodes 3  seed 3  latency 15  noop off
            wait 800`,
        },
        from: 60,
        stops: [
          {
            at: { when: 'elections = 1', plus: 8 },
            show: ['servers', 'terms', 'timers', 'messages'],
            about: 'messages of servers',
            line: later`One server’s timer has run out. It starts term 1 as a candidate, and asks for votes.`,
            facts: ['elections = 1', 'no leader'],
          },
          {
            at: { when: 'leader', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            about: 'leader',
            line: later`The first server to time out got a majority, counting itself. It now leads term 1.`,
            facts: ['leader.currentTerm = 1', 'elections = 1'],
          },
        ],
        isHealthy: true,
      },
      related: [{ scenario: 'choose-a-leader' }, { scenario: 'first-election' }, { exercise: 'grantVote' }],
    },
    {
      id: 'what-is-a-term',
      question: later`What is a term?`,
      answer: later`A term is a numbered period that begins with an election and has at most one leader. It lasts until the next election, and every message carries it, so servers can recognise an old leader or an old message.`,
      section: 'paper §5.1',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @80 crash n1
          @100 timeout n2, n3
          @160 timeout n2`),
        from: 0,
        stops: [
          {
            at: 60,
            show: ['timeline', 'servers', 'terms'],
            line: later`The first election begins term 1, and n1 leads it.`,
            facts: ['leader n1', 'servers.currentTerm = 1'],
          },
          {
            at: 220,
            show: ['timeline', 'servers', 'terms'],
            line: later`n1 crashed. Nobody won the election of term 2, so term 3 began, and n2 leads it.`,
            facts: ['n1.role = down', 'leader n2', 'up.currentTerm = 3'],
          },
        ],
      },
      related: [{ scenario: 'terms' }, { exercise: 'adoptTerm' }],
    },
    {
      id: 'higher-term',
      question: later`What does a server do when a message has a higher or lower term?`,
      answer: later`A server that sees a higher term, in a request or a reply, adopts it and becomes a follower, even if it then refuses the request. With a lower term, a reply is ignored, and a request gets a refusal that has the server’s own term.`,
      section: 'paper §5.1',
      clip: {
        run: OLD_LEADER,
        from: 95,
        stops: [
          {
            at: 113,
            show: ['logs', 'terms', 'messages'],
            line: later`A lower term: n1 sends b in term 1. n2 is in term 2, and refuses.`,
            facts: ['n1.currentTerm = 1', 'n2.currentTerm = 2', 'n2.lastIndex = 0'],
          },
          {
            at: 123,
            show: ['servers', 'terms', 'messages'],
            line: later`A higher term: n1 sees term 2 in the refusal, adopts it and becomes a follower.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 2'],
          },
        ],
      },
      related: [
        { scenario: 'terms' },
        { exercise: 'adoptTerm' },
        { bug: 'leader-stays' },
        { bug: 'old-leader-accepted' },
      ],
    },
    {
      id: 'when-to-vote',
      question: later`When does a server grant its vote?`,
      answer: later`A server grants its vote if the candidate’s term isn’t behind its own, it has voted for nobody else in that term, and the candidate’s log is at least as up to date. The first such candidate gets it.`,
      section: 'paper §5.2',
      clip: {
        run: TWO_CANDIDATES,
        from: 0,
        stops: [
          {
            at: 12,
            show: ['servers', 'terms', 'messages'],
            about: 'n3',
            line: later`n1 asks first, and neither its term nor its log is behind. So n3 votes for it.`,
            facts: ['n3.votedFor = n1'],
          },
          {
            at: 18,
            show: ['servers', 'terms', 'messages'],
            about: 'n3',
            line: later`n2 comes second in the same term. n3 refuses, because it has already chosen n1.`,
            facts: ['n2.role = candidate', 'n3.votedFor = n1', 'terms agree'],
          },
        ],
      },
      related: [{ scenario: 'terms' }, { exercise: 'grantVote' }, { scenario: 'newest-log' }, { bug: 'vote-twice' }],
    },
    {
      id: 'two-leaders-in-a-term',
      question: later`Can two leaders be elected in the same term?`,
      answer: later`A term has at most one leader, because each server has one vote per term, and any two majorities have a server in common. Two leaders in one term mean a bug, or a disk that lost a vote.`,
      section: 'paper §5.2',
      clip: {
        run: TWO_CANDIDATES,
        from: 0,
        stops: [
          {
            at: 8,
            show: ['servers', 'terms', 'messages'],
            about: 'n1, n3 | n2, n3',
            line: later`n1 and n2 are candidates in term 1. Both need the vote of n3.`,
            facts: ['n1.role = candidate', 'n2.role = candidate'],
          },
          {
            at: 26,
            show: ['servers', 'terms'],
            line: later`n3 can choose only one in term 1. So n1 is elected, and n2 can’t get a majority.`,
            facts: ['leader n1', 'n2.role = candidate', 'n3.votedFor = n1'],
          },
        ],
      },
      related: [
        { scenario: 'terms' },
        { scenario: 'two-winners' },
        { scenario: 'two-leaders' },
        { bug: 'vote-twice' },
        { bug: 'half-quorum' },
      ],
    },
    {
      id: 'wait-for-all-votes',
      question: later`Does a candidate have to wait for every vote?`,
      answer: later`A candidate leads as soon as a majority of the cluster has voted for it, counting its own vote. It asks all servers in parallel and doesn’t wait for the rest, which may be down.`,
      section: 'paper §5.2',
      clip: {
        run: scriptedRun(`nodes 5
          crash n4, n5
          timeout n1`),
        from: 0,
        stops: [
          {
            at: 22,
            show: ['servers', 'terms'],
            about: 'n1',
            line: later`n1 is elected by 3 of 5, counting itself. It doesn’t wait for n4 and n5.`,
            facts: ['leader n1', 'count of down = 2'],
          },
        ],
      },
      related: [{ scenario: 'leader-crash' }, { scenario: 'choose-a-leader' }, { exercise: 'countVote' }],
    },
    {
      id: 'candidate-hears-leader',
      question: later`What does a candidate do when it gets AppendEntries?`,
      answer: later`If the sender’s term is at least as high as its own, the candidate accepts it as the leader and becomes a follower. If the term is lower, it refuses and stays a candidate.`,
      section: 'paper §5.2',
      clip: {
        run: scriptedRun(`nodes 3
          partition n1, n3 | n2
          timeout n1, n2
          @110 heal`),
        from: 90,
        stops: [
          {
            at: 126,
            show: ['servers', 'terms', 'messages'],
            about: 'messages to n2',
            line: later`n2 is still a candidate in term 1. The winner n1 sends it AppendEntries.`,
            facts: ['leader n1', 'n2.role = candidate'],
          },
          {
            at: 135,
            show: ['servers', 'terms', 'messages'],
            about: 'n2',
            line: later`The AppendEntries of n1 has the same term. So the candidate n2 accepts it, and is a follower now.`,
            facts: ['n2.role = follower', 'n2.votedFor = n2', 'n2.leader = n1'],
          },
        ],
      },
      related: [{ scenario: 'candidate-hears-leader' }],
    },
    {
      id: 'term-after-lost-election',
      question: later`Does a candidate’s term go back after a lost election?`,
      answer: later`A term never goes back. The loser keeps it, because it has voted in that term, and would otherwise forget its vote. PreVote avoids raising the term when a majority would refuse.`,
      section: 'paper §5.1',
      clip: {
        run: RETURNING_FOLLOWER,
        from: 45,
        stops: [
          {
            at: { when: 'n3.currentTerm = 2', plus: 20 },
            show: ['servers', 'terms'],
            line: later`n3 is cut off, so it can’t win its election in term 2.`,
            facts: ['n3.role = candidate', 'n3.currentTerm = 2'],
          },
          {
            at: { when: 'n3.currentTerm = 4', plus: 20 },
            show: ['servers', 'terms'],
            line: later`n3 has lost twice, and never went back to term 1. It now tries term 4.`,
            facts: ['n3.currentTerm = 4', 'n1.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'high-term' }, { exercise: 'adoptTerm' }],
    },
    {
      id: 'reset-voted-for',
      question: later`When may votedFor be reset?`,
      answer: later`A server clears votedFor only when it moves to a higher term. If it clears it within a term, even after the election is over, it can vote twice in that term.`,
      section: 'paper Figure 2',
      clip: {
        run: scriptedRun(`nodes 3
          bug on vote-cleared on n2
          cut n1 <> n3
          link n3 > n2 latency 110
          timeout n1, n3`),
        from: 0,
        stops: [
          {
            at: 33,
            show: ['servers', 'terms', 'messages'],
            about: 'n2',
            line: later`n2 has voted for n1, and heard that it leads. A request from n3 is still on its way.`,
            facts: ['n2.leader = n1', 'n2.votedFor = n1', 'n3.role = candidate'],
          },
          {
            at: 122,
            show: ['servers', 'terms'],
            line: later`n2 has wrongly cleared votedFor, and voted again. Now n1 and n3 both lead term 1.`,
            facts: ['n2.votedFor = n3', 'count of leaders = 2', 'leaders.currentTerm = 1'],
          },
        ],
      },
      related: [{ bug: 'vote-cleared' }, { exercise: 'adoptTerm' }, { scenario: 'candidate-hears-leader' }],
    },
    {
      id: 'late-votes',
      question: later`Does a vote that arrives late still count?`,
      answer: later`A vote counts only in the term in which it was given, and only while the server is still a candidate. The voter may have chosen somebody else in a later term, so counting an old vote can make two leaders.`,
      section: 'paper §5.2',
      clip: {
        run: scriptedRun(`nodes 3
          bug on stale-votes on n2
          cut n2 > n1
          link n3 > n2 latency 100
          timeout n2
          @20 timeout n2, n3`),
        from: 0,
        stops: [
          {
            at: 60,
            show: ['servers', 'terms', 'messages'],
            about: 'messages to n2',
            line: later`A vote for n2 from term 1 is still on its way. Meanwhile, n3 has won term 2.`,
            facts: ['leader n3', 'n2.role = candidate', 'n2.currentTerm = 2'],
          },
          {
            at: 112,
            show: ['servers', 'terms', 'messages'],
            line: later`n2 has wrongly counted a vote from term 1. Now n2 and n3 both lead term 2.`,
            facts: ['count of leaders = 2', 'leaders.currentTerm = 2'],
          },
        ],
      },
      related: [{ bug: 'stale-votes' }, { scenario: 'puzzle-stale-votes' }, { exercise: 'countVote' }],
    },
    {
      id: 'up-to-date-log',
      question: later`Which of two logs is more up to date?`,
      answer: later`The log whose last entry has the higher term is more up to date, however short it is. The length counts only if those terms are equal, and commitIndex isn’t compared at all.`,
      section: 'paper §5.4.1',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @45 partition n1 | n2, n3; start n1 a; start n1 b; start n1 c; timeout n2
          @80 start n2 d
          @200 restart n1; timeout n1
          @220 heal; timeout n1`),
        from: 220,
        stops: [
          {
            at: 234,
            show: ['logs', 'terms', 'messages'],
            line: later`The log of n1 is longer, but ends in term 1. That of n2 ends in term 2, so n2 refuses its vote.`,
            facts: ['n1.lastIndex > n2.lastIndex', 'n1.role = candidate', 'n2.votedFor = none', 'terms agree'],
          },
        ],
      },
      related: [
        { scenario: 'newest-log' },
        { bug: 'longer-log-wins' },
        { bug: 'only-terms-compared' },
        { exercise: 'grantVote' },
      ],
    },
    {
      id: 'who-can-win',
      question: later`Which servers can become the leader?`,
      answer: later`A server can win if its log is at least as up to date as the logs of a majority, counting its own. It needn’t have the newest log of all, and a high currentTerm doesn’t make up for an old log.`,
      section: 'paper §5.4.1',
      clip: {
        run: WINNER,
        from: 178,
        stops: [
          {
            at: 202,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n2',
            line: later`n1 has a newer log and refuses its vote. But n2 is as up to date as n3, and wins with 2 of 3.`,
            facts: ['leader n2', 'n1.lastIndex > n2.lastIndex', 'n1.votedFor = none'],
          },
        ],
      },
      related: [{ scenario: 'newest-log' }, { scenario: 'majorities-overlap' }, { tool: 'drawn-logs' }],
    },
    {
      id: 'preferred-leader',
      question: later`Can I choose which server leads?`,
      answer: later`Basic Raft has no preference, but a leader can hand over to a chosen server: it brings that server’s log up to date, then tells it to start an election. Priorities can be built on that.`,
      section: 'dissertation §3.10',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @100 transfer n3`),
        from: 95,
        stops: [
          {
            at: 105,
            show: ['servers', 'terms', 'messages'],
            line: later`n1 asks n3, the chosen server, to take over.`,
            facts: ['leader n1', 'n3.role = follower'],
          },
          {
            at: { when: 'leader n3', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n1 has handed over: n3 started an election at once, and leads term 2.`,
            facts: ['leader n3', 'n3.currentTerm = 2', 'n1.role = follower'],
          },
        ],
      },
      related: [{ scenario: 'far-leader' }, { bug: 'hands-over-early' }, { scenario: 'planned-maintenance' }],
    },
    {
      id: 'term-overflow',
      question: later`What happens when the term number overflows?`,
      answer: later`Raft has no rule for an overflow, and assumes that terms and indexes only grow. With 64 bits, an election every 10 ms would take billions of years to get there.`,
      related: [{ scenario: 'terms' }],
    },
    {
      id: 'when-leader-steps-down',
      question: later`When does a leader stop being the leader?`,
      answer: later`A leader has no time limit: it leads until it crashes or sees a higher term, for example because its heartbeats were late and a follower started an election. Extensions also make it step down when it hears from no majority, hands over, or is removed.`,
      section: 'paper §5.1',
      clip: {
        run: OLD_LEADER,
        from: 45,
        stops: [
          {
            at: 95,
            show: ['servers', 'terms'],
            line: later`n1 is cut off and hasn’t heard of term 2, so it thinks that it still leads.`,
            facts: ['n1.role = leader', 'leader n2'],
          },
          {
            at: 123,
            show: ['roles', 'terms'],
            line: later`n1 sees term 2, which is higher than its own. Only now does it step down.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'terms' }, { scenario: 'planned-maintenance' }],
    },
  ],
};
