// Questions about broken networks, pauses and wrong clocks.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { OLD_LEADER, PARTITION, RETURNING_FOLLOWER, scriptedRun } from './smallRuns.ts';

export const PARTITIONS: Topic = {
  title: later`Partitions and clocks`,
  questions: [
    {
      id: 'split-brain',
      question: later`How does Raft prevent split brain?`,
      answer: later`Two servers can believe that they lead at the same time, in different terms. But only the newer one can commit new entries, because a commit needs a majority, and a majority has left the old term.`,
      section: 'paper §5.1',
      clip: {
        run: PARTITION,
        from: 195,
        stops: [
          {
            at: 285,
            show: ['servers', 'terms'],
            line: later`n5 has won term 2, while n1 thinks that it still leads.`,
            facts: ['leader n5', 'n1.role = leader'],
          },
          {
            at: 440,
            show: ['servers', 'logs', 'terms'],
            line: later`Only n5 has a majority, and has committed x = 3. On the side of n1, x = 2 still waits.`,
            facts: ['count of leaders = 2', 'committed x=3 on 3', 'n1.lastIndex = 2', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [
        { scenario: 'split-brain' },
        { scenario: 'two-sides' },
        { scenario: 'leader-in-minority' },
        { scenario: 'stale-read' },
      ],
    },
    {
      id: 'network-partition',
      question: later`What happens in a network partition?`,
      answer: later`A side with a majority goes on, and elects a new leader if it needs one. Any other side can neither elect a leader nor commit. If no side has a majority, the whole cluster waits.`,
      section: 'paper §2',
      clip: {
        run: PARTITION,
        from: 195,
        stops: [
          {
            at: 440,
            show: ['servers', 'terms'],
            line: later`The side with three has elected n5, and gone on to x = 3. The side with two can’t commit.`,
            facts: ['leader n5', 'value x=3 on n3, n4, n5', 'n1.commitIndex < n1.lastIndex'],
          },
        ],
      },
      related: [{ scenario: 'two-sides' }, { scenario: 'split-brain' }, { scenario: 'odd-number' }],
    },
    {
      id: 'leader-in-minority',
      question: later`What happens to writes that reach a leader in the minority?`,
      answer: later`The leader appends them to its log but can’t commit them, so their clients get no success. If the majority elects a new leader, its entries replace them when the network heals. If not, they can still be committed.`,
      section: 'paper §5.3',
      clip: {
        run: PARTITION,
        from: 195,
        stops: [
          {
            at: 440,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`n1 has appended x = 2, but 2 of 5 can’t commit it.`,
            facts: ['n2.lastIndex = 2', 'n1.commitIndex = 1', 'open of c1 = 1'],
          },
          {
            at: { when: 'value x=3 on servers', plus: 3 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`The network has healed. On n1 and n2, the new leader’s x = 3 has replaced the waiting entry.`,
            facts: ['value x=3 on servers', 'servers.lastIndex = 2'],
          },
        ],
      },
      related: [{ scenario: 'leader-in-minority' }, { scenario: 'two-sides' }, { scenario: 'stale-read' }],
    },
    {
      id: 'partition-heals',
      question: later`What happens when a partition heals?`,
      answer: later`Every message carries a term, so the old leader sees a higher one and becomes a follower. Logs aren’t merged: its entries that conflict with the new leader’s are replaced, and those were never committed.`,
      section: 'paper §5.1',
      clip: {
        run: PARTITION,
        from: 420,
        stops: [
          {
            at: 445,
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`Each side has its own entry 2. Only x = 3 is committed.`,
            facts: ['servers.lastIndex = 2', 'committed x=3 on 3', 'n1.commitIndex = 1'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`The network heals. n1 sees term 2, and steps down.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 2'],
          },
          {
            at: { when: 'value x=3 on servers', plus: 3 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`n1 follows n5 now. Nothing was merged: x = 3 has replaced the minority’s entry.`,
            facts: ['n1.leader = n5', 'value x=3 on servers', 'servers.lastIndex = 2'],
          },
        ],
      },
      related: [
        { scenario: 'split-brain' },
        { scenario: 'two-sides' },
        { exercise: 'adoptTerm' },
        { bug: 'leader-stays' },
      ],
    },
    {
      id: 'old-leader-messages',
      question: later`Can a deposed leader still overwrite the followers’ logs?`,
      answer: later`A server refuses every request from a term lower than its own. The old leader can still write to servers that haven’t heard of the new term, but they are a minority, so it can’t commit a new entry.`,
      section: 'paper §5.1',
      clip: {
        run: OLD_LEADER,
        from: 100,
        stops: [
          {
            at: 113,
            show: ['logs', 'terms', 'messages'],
            line: later`n1 thinks that it still leads, and sends b in term 1. n3 is in term 2, so it refuses.`,
            facts: ['n1.role = leader', 'n3.currentTerm = 2', 'count of servers with entry 1 = 1'],
          },
        ],
      },
      related: [{ scenario: 'candidate-hears-leader' }, { bug: 'old-leader-accepted' }],
    },
    {
      id: 'old-leader-new-term',
      question: later`Why does my old leader send AppendEntries with the new term?`,
      answer: later`It probably checks its role, releases its lock, and reads currentTerm after it has stepped down. Followers accept that message, so it can overwrite committed entries. Check the role and build the whole message without releasing the lock.`,
      related: [{ tool: 'record' }],
    },
    {
      id: 'check-quorum',
      question: later`Should a leader step down when nobody answers its heartbeats?`,
      answer: later`Basic Raft lets such a leader stay, which is safe because it can’t commit. With CheckQuorum, it steps down after an election timeout without answers from a majority, so that its clients look for another leader.`,
      section: 'dissertation §6.2',
      clip: {
        run: {
          text: `nodes 3  latency 10  check-quorum on  noop off
            timeout n1
            @50 crash n2, n3
            wait 1000`,
        },
        from: 45,
        stops: [
          {
            at: 125,
            show: ['servers', 'terms', 'timers', 'messages'],
            line: later`n1 still sends heartbeats, but nobody answers.`,
            facts: ['leader n1', 'count of down = 2'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            line: later`With CheckQuorum, n1 steps down: for an election timeout, it has heard only itself.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 1'],
          },
        ],
      },
      related: [{ scenario: 'leader-without-majority' }, { bug: 'leads-alone' }, { scenario: 'deaf-leader' }],
    },
    {
      id: 'returns-with-high-term',
      question: later`What happens when a cut-off follower returns with a high term?`,
      answer: later`Its higher term makes the leader step down, so there’s a needless election. It can’t win if it lacks committed entries, and it catches up from the winner. PreVote prevents this disruption.`,
      section: 'dissertation §9.6',
      clip: {
        run: RETURNING_FOLLOWER,
        from: 45,
        stops: [
          {
            at: { when: 'n3.currentTerm = 4', plus: 20 },
            show: ['servers', 'terms'],
            line: later`n3 is cut off. Its failed elections have taken it to term 4.`,
            facts: ['n3.currentTerm = 4', 'leader n1'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n3 is back, and its term 4 makes the healthy leader n1 step down. Now nobody leads.`,
            facts: ['no leader', 'n1.currentTerm = 4'],
          },
        ],
      },
      related: [{ scenario: 'high-term' }, { scenario: 'deaf-server' }],
    },
    {
      id: 'deaf-leader',
      question: later`What if the leader can send but not receive?`,
      answer: later`The cluster is stuck: the leader can’t commit without replies, and its heartbeats keep the others from starting an election. With CheckQuorum, it steps down, and the others elect a new leader.`,
      section: 'dissertation §6.2',
      clip: {
        run: {
          text: `nodes 3  latency 10  retry 2000  noop off
            timeout n1
            @50 cut n2, n3 > n1; call c1 put x 1 via n1
            wait 1000`,
        },
        from: 45,
        stops: [
          {
            at: 425,
            show: ['servers', 'clients', 'terms', 'timers', 'messages'],
            line: later`The heartbeats of n1 keep the followers quiet. No reply gets back, so n1 knows of only one copy, and c1 waits.`,
            facts: ['elections = 1', 'followers.lastIndex = 1', 'n1.matchIndex for followers = 0', 'open of c1 = 1'],
          },
        ],
      },
      related: [{ scenario: 'deaf-leader' }, { scenario: 'leader-without-majority' }],
    },
    {
      id: 'partial-partition',
      question: later`What if one follower can’t hear the leader, but can reach the others?`,
      answer: later`It times out, and its higher term deposes a working leader, which can happen again and again. No committed entry is lost. With PreVote, servers that still hear the leader don’t support it, so the leader stays.`,
      section: 'dissertation §9.6',
      clip: {
        run: {
          text: `nodes 3  latency 10  noop off
            timeout n1
            @50 cut n1 <> n3
            wait 1500`,
        },
        from: 45,
        stops: [
          {
            at: { when: 'n3.role = candidate', plus: 5 },
            show: ['servers', 'terms', 'messages'],
            line: later`Only the link between n1 and n3 is cut. n3 times out, and asks n2 for its vote.`,
            facts: ['leader n1', 'n3.currentTerm = 2'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`Term 2 has spread through n2, and deposes n1.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 2'],
          },
          {
            at: { when: 'n3.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`Then n1 couldn’t hear n3, and has deposed it in turn. One bad link has led to term 3.`,
            facts: ['leader n1', 'servers.currentTerm = 3'],
          },
        ],
      },
      related: [{ scenario: 'deaf-server' }, { scenario: 'high-term' }, { scenario: 'as-in-etcd' }],
    },
    {
      id: 'lost-messages',
      question: later`What if messages are lost, duplicated or reordered?`,
      answer: later`Raft stays correct and only gets slower. Servers send again what isn’t answered, a repeated request does no harm, and terms and the consistency check take care of late ones.`,
      section: 'paper §5.5',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 start n1 a
          @56 drop next AppendEntries n1 > n3`),
        from: 50,
        stops: [
          {
            at: 62,
            show: ['logs', 'terms', 'messages'],
            line: later`The message from n1 to n3 is lost.`,
            facts: ['n2.lastIndex = 1', 'n3.lastIndex = 0'],
          },
          {
            at: { when: 'n3.lastIndex = 1', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            line: later`n1 has sent the lost entry again. n3 has the same log as the others, only later.`,
            facts: ['committed a on 3'],
          },
        ],
      },
      related: [{ scenario: 'lossy-network' }, { scenario: 'storm' }, { bug: 'truncate-always' }],
    },
    {
      id: 'paused-leader',
      question: later`What if the leader freezes in a long pause and then goes on?`,
      answer: later`If the pause is longer than the election timeout, the others elect a new leader. The old one wakes up thinking that it leads, but can’t commit anything new, and steps down at the first message with a higher term.`,
      section: 'paper §5.1',
      clip: {
        run: scriptedRun(`nodes 3
          timeout n1
          @50 pause n1
          @100 timeout n2
          @190 resume n1`),
        from: 45,
        stops: [
          {
            at: 125,
            show: ['servers', 'terms'],
            line: later`While n1 is paused, the others elect n2.`,
            facts: ['leader n2', 'n1.currentTerm = 1'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n1 wakes up, sees term 2 and steps down. n2 stays the leader.`,
            facts: ['n1.role = follower', 'n1.currentTerm = 2', 'leader n2'],
          },
        ],
      },
      related: [{ scenario: 'terms' }, { scenario: 'stale-read' }],
    },
    {
      id: 'clocks',
      question: later`Does Raft need synchronised clocks?`,
      answer: later`Raft orders events by terms and indexes, and uses clocks only for timeouts. A wrong clock can cost time and a leader, but never a committed entry. Only extensions such as lease reads rely on clocks to be correct.`,
      section: 'paper §5.6',
      clip: {
        run: {
          text: `nodes 3  latency 10  noop off
            timeout n1
            @30 call c1 put x 1 via n1
            @100 clock n1 10%
            wait 1000`,
        },
        from: 95,
        stops: [
          {
            at: 220,
            show: ['servers', 'terms', 'timers', 'messages'],
            line: later`The clock of n1 is ten times too slow, so its heartbeats are late.`,
            facts: ['leader n1', 'value x=1 on servers'],
          },
          {
            at: { when: 'leader n2, n3', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            line: later`Its slow clock has cost n1 the leadership. But every server still has x = 1.`,
            facts: ['n1.role = follower', 'leader.currentTerm = 2', 'value x=1 on servers'],
          },
        ],
      },
      related: [{ scenario: 'slow-clock' }, { scenario: 'leases' }, { scenario: 'slow-lease' }],
    },
  ],
};
