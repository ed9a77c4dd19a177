// Questions about membership changes.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

export const MEMBERS: Topic = {
  title: later`Adding and removing servers`,
  questions: [
    {
      id: 'add-a-server',
      question: later`How do I add a server to a running cluster?`,
      answer: later`The leader appends an entry with the new list of members, and sends the new server its log or snapshot. The change is complete when a majority of the new list commits it. Add one server at a time, best as a learner first.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1(`${THREE_NODE_SETUP}  spares 1`, `@100 add n4`),
        from: 90,
        stops: [
          {
            at: { when: 'n4.commitIndex = 2', plus: 60 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`Entry 2 is the new list, with n4. It’s committed, and n4 has got the whole log.`,
            facts: ['voters = n1, n2, n3, n4', 'applied 2 on 4'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }, { scenario: 'empty-server' }, { scenario: 'change-too-early' }],
    },
    {
      id: 'remove-a-server',
      question: later`How do I remove a server from the cluster?`,
      answer: later`The leader appends a list of members without that server. Switch the server off once that entry is committed. A server that is only switched off stays a member, and the majority doesn’t get smaller.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1('nodes 4  latency 10  election 3000..4000', `@100 remove n4`),
        from: 90,
        stops: [
          {
            at: 220,
            show: ['logs', 'servers', 'terms'],
            about: 'entry 2 of n1, n2, n3',
            line: later`Entry 2 is the list without n4. It’s committed, so n4 can be switched off.`,
            facts: ['voters = n1, n2, n3', 'n1.commitIndex = 2'],
          },
        ],
      },
      related: [{ scenario: 'removed-leader' }, { scenario: 'replace-servers' }, { scenario: 'removed-server' }],
    },
    {
      id: 'one-server-at-a-time',
      question: later`Why may only one server be added or removed at a time?`,
      answer: later`Servers switch to a new list at different moments. If the lists differ by one server, any old and new majority overlap. With more, each could elect its own leader, so that takes joint consensus.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 2  bug direct-change`,
          `@100 partition n1, n4, n5 | n2, n3; add n4, n5
          @250 restart n1; timeout n1, n2`,
        ),
        from: 90,
        stops: [
          {
            at: 240,
            show: ['servers', 'terms'],
            about: 'n4, n5',
            line: later`n1 has added n4 and n5 at once. n2 and n3 still use the old list of three.`,
            facts: ['n1.voters = n1, n2, n3, n4, n5', 'n2.voters = n1, n2, n3'],
          },
          {
            at: { when: 'count of leaders = 2', plus: 70 },
            show: ['servers', 'terms'],
            line: later`Two leaders in term 2: n1 has 3 of the new 5 servers, and n2 has 2 of the old 3.`,
            facts: ['count of leaders = 2', 'leaders.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'change-too-early' }, { bug: 'direct-change' }],
    },
    {
      id: 'what-is-joint-consensus',
      question: later`What is joint consensus?`,
      answer: later`It’s a step between two lists of members, in which every election and commit needs a majority of the old list and a majority of the new. So any number of servers can be replaced safely at once.`,
      section: 'paper §6',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 2`,
          `@100 partition n1, n4, n5 | n2, n3; replace n2, n3 by n4, n5`,
        ),
        from: 90,
        stops: [
          {
            at: 250,
            show: ['servers', 'terms', 'messages'],
            about: 'n1, n2, n3 | n1, n4, n5',
            line: later`n4 and n5 are to replace n2 and n3. n1 reaches all of the new list, but only 1 of the old 3, so it can’t commit.`,
            facts: ['joint', 'n4.lastIndex = 2', 'n5.lastIndex = 2', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'joint-consensus' }, { bug: 'joint-union' }, { scenario: 'replace-servers' }],
    },
    {
      id: 'crash-in-joint-consensus',
      question: later`What if the leader crashes in the middle of joint consensus?`,
      answer: later`A new leader that has the joint entry needs both majorities. It commits that entry together with one of its own term, and only then appends the new list. If a server without the joint entry wins, the change is dropped.`,
      section: 'paper §6',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 1`,
          `@100 replace n1 by n4
          @115 crash n1
          @200 timeout n2
          await voters = n2, n3, n4`,
        ),
        from: 90,
        stops: [
          {
            at: 190,
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2, n3',
            line: later`Entry 2 is the joint entry. n1 has crashed before it was committed.`,
            facts: ['n1.role = down', 'n2.lastIndex = 2', 'n2.commitIndex = 1'],
          },
          {
            at: { when: 'leader n2', plus: 2 },
            show: ['servers', 'terms'],
            line: later`n2 has the joint entry. So it needed a majority of the old list, and one of the new.`,
            facts: ['joint', 'leader n2', 'n2.commitIndex = 1'],
          },
          {
            at: 'n2.lastIndex = 4',
            show: ['logs', 'servers', 'terms'],
            about: 'log of n2',
            line: later`With both majorities, n2 commits its own entry 3, and so the joint entry 2.`,
            facts: ['leader n2', 'n2.commitIndex = 3', 'n2.lastIndex = 4'],
          },
        ],
      },
      related: [{ scenario: 'replace-servers' }, { bug: 'leave-joint-early' }, { scenario: 'joint-consensus' }],
    },
    {
      id: 'when-change-takes-effect',
      question: later`When does a new list of members take effect?`,
      answer: later`A server uses the latest list in its log, committed or not. So once that entry is committed, a majority is known to use it. etcd differs: it switches when it applies the entry.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 1`,
          `@100 partition n1, n2 | n3, n4
          @150 add n4`,
        ),
        from: 100,
        stops: [
          {
            at: 140,
            show: ['servers', 'terms'],
            line: later`n1 and n2 are a majority of the three members. Next, n1 adds n4.`,
            facts: ['voters = n1, n2, n3'],
          },
          {
            at: 260,
            show: ['logs', 'servers', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`Entry 2 adds n4, and isn’t committed. But it counts already: n1 and n2 are only 2 of 4.`,
            facts: ['n1.voters = n1, n2, n3, n4', 'n2.lastIndex = 2', 'n1.commitIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }, { scenario: 'change-undone' }, { bug: 'campaign-before-apply' }],
    },
    {
      id: 'change-undone',
      question: later`Can a membership change be undone by the next leader?`,
      answer: later`Until it’s committed, a change can be overwritten like any other entry. A server that loses the entry goes back to the list before it, and the change has to be requested again.`,
      section: 'dissertation §4.1',
      clip: {
        run: { scenario: 'change-undone' },
        from: { caption: 'n1 is cut off', plus: 90 },
        stops: [
          {
            at: { caption: 'n2 was elected by', plus: 60 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1',
            line: later`Entry 2 of n1 adds n4. But the new leader has another entry there.`,
            facts: ['n1.voters = n1, n2, n3, n4', 'n1.commitIndex = 1', 'leader n2'],
          },
          {
            at: { when: 'n1.voters = n1, n2, n3', plus: 3 },
            show: ['logs', 'terms', 'messages'],
            about: 'log of n1, n2',
            line: later`n1 accepts entry 2 of n2, and deletes its own, which had added n4. So n4 is no member.`,
            facts: ['n1.voters = n1, n2, n3', 'leader n2'],
          },
        ],
      },
      related: [{ scenario: 'change-too-early' }],
    },
    {
      id: 'overlapping-changes',
      question: later`Can two membership changes run at the same time?`,
      answer: later`A leader starts a change only when the previous one is committed, and after it has committed an entry of its own term. Otherwise two lists whose majorities don’t overlap could be in use together.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 2  bug overlapping-changes`,
          `@100 partition n1, n4, n5 | n2, n3; add n4; add n5`,
        ),
        from: 90,
        stops: [
          {
            at: 250,
            show: ['servers', 'terms'],
            about: 'n4, n5',
            line: later`n1 added n4 and then, without waiting, n5. Now each side is a majority of its own list.`,
            facts: ['violation I26', 'n1.voters = n1, n2, n3, n4, n5', 'n2.voters = n1, n2, n3'],
          },
        ],
      },
      related: [{ scenario: 'change-too-early' }, { bug: 'leave-joint-early' }, { bug: 'overlapping-changes' }],
    },
    {
      id: 'single-server-change-bug',
      question: later`What was the bug in single-server membership changes?`,
      answer: later`Two leaders of different terms could each start a change from the same list, with majorities that don’t overlap, and lose a committed entry. The fix, from 2015: a leader first commits an entry of its own term.`,
      clip: {
        run: { scenario: 'change-too-early' },
        from: 'leader n1',
        stops: [
          {
            at: { caption: 'n2 is the new leader', plus: 80 },
            show: ['logs', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`n1 has removed n2, and n2 has removed n1. n2 and n3 have committed x = 1.`,
            facts: ['n1.voters = n1, n3, n4', 'n2.voters = n2, n3, n4', 'value x=1 on n2'],
          },
          {
            at: 'answer c1 = none',
            show: ['servers', 'terms'],
            about: 'n1, n2',
            line: later`Each side is a majority of its own list. So n1 was elected without the committed x = 1.`,
            facts: ['leader n1', 'value x=none on n1', 'value x=1 on n2', 'violation I30'],
          },
        ],
      },
      related: [{ bug: 'early-change' }],
    },
    {
      id: 'remove-the-leader',
      question: later`What happens when the leader itself is removed from the cluster?`,
      answer: later`It leads until the change is committed, without counting itself, and then steps down. The others elect a leader after an election timeout. Handing over the leadership first avoids that wait.`,
      section: 'dissertation §4.2.2',
      clip: {
        run: runLedByN1(
          'nodes 3  latency 10',
          `@100 remove n1
          await leader n2, n3`,
        ),
        from: 90,
        stops: [
          {
            at: 105,
            show: ['logs', 'servers', 'terms'],
            about: 'entry 2 of n1',
            line: later`Entry 2 is the list without n1. n1 leads until that is committed.`,
            facts: ['leader n1', 'n1.voters = n2, n3', 'n1.commitIndex = 1'],
          },
          {
            at: { when: 'leader n2, n3', plus: 80 },
            show: ['logs', 'servers', 'terms'],
            about: 'n1',
            line: later`n1 has committed its removal, entry 2, and stepped down. The other two have elected a leader.`,
            facts: ['n1.role = follower', 'n1.commitIndex = 2', 'voters = n2, n3'],
          },
        ],
      },
      related: [{ scenario: 'removed-leader' }, { scenario: 'replace-servers' }, { bug: 'removed-leader-counts' }],
    },
    {
      id: 'removed-server-disrupts',
      question: later`How can a server that was removed still disrupt the cluster?`,
      answer: later`It gets no more heartbeats, so it starts elections, and its higher term makes the leader step down. To prevent that, servers ignore vote requests while they hear from a leader, which is part of CheckQuorum here.`,
      section: 'dissertation §4.2.3',
      clip: {
        run: { scenario: 'removed-server' },
        from: 'voters = n1, n2, n3',
        stops: [
          {
            at: { when: 'n4.role = candidate', plus: 6 },
            show: ['servers', 'terms', 'timers', 'messages'],
            about: 'messages of n4',
            line: later`n4 thinks that it’s still a member. It gets no heartbeats, so it asks for votes.`,
            facts: ['n1.voters = n1, n2, n3', 'n4.voters = n1, n2, n3, n4'],
          },
          {
            at: { when: 'n1.role = follower', plus: 2 },
            show: ['servers', 'terms', 'timers'],
            line: later`The removed n4 has begun term 2. That has made n1 step down, and nobody leads.`,
            facts: ['no leader', 'n1.currentTerm = 2', 'n4.role = candidate'],
          },
        ],
      },
      related: [{ bug: 'leader-unseated' }],
    },
    {
      id: 'replace-dead-server',
      question: later`How do I replace a server that has failed for good?`,
      answer: later`First remove the dead server. Then add a new one as a learner, and promote it when it has caught up. If the old server still works, add before you remove.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  spares 1`,
          `@100 crash n3; remove n3
          @200 add n4 as learner`,
        ),
        from: 90,
        stops: [
          {
            at: 190,
            show: ['logs', 'servers', 'terms'],
            about: 'entry 2 of n1, n2',
            line: later`First, entry 2 removes the dead n3.`,
            facts: ['n3.role = down', 'voters = n1, n2'],
          },
          {
            at: 350,
            show: ['logs', 'servers', 'terms'],
            about: 'entry 3 of n1, n2, n4',
            line: later`Entry 2 has removed n3. Then entry 3 has added the learner n4, which can now be promoted.`,
            facts: ['voters = n1, n2', 'learners = n4', 'n4.commitIndex = 3'],
          },
        ],
      },
      related: [{ scenario: 'empty-server' }, { scenario: 'replace-servers' }],
    },
    {
      id: 'reuse-server-id',
      question: later`Can a new server use the id of a removed one?`,
      answer: later`Give it a new id, as etcd requires. An id stands for a disk with its votes and entries. A server with an old list of members, or a late message, could confuse the new server with the old one.`,
      related: [{ scenario: 'two-clusters' }],
    },
    {
      id: 'dead-servers-still-count',
      question: later`Does the majority get smaller when servers are down?`,
      answer: later`A majority is counted from all voters in the list, running or not, because a silent server may only be cut off. Only a membership change makes the list shorter, and that needs a majority too.`,
      section: 'dissertation §4.4',
      clip: {
        run: runLedByN1(
          'nodes 5  latency 10  election 3000..4000',
          `@100 crash n1, n4, n5
          @150 timeout n2`,
        ),
        from: 90,
        stops: [
          {
            at: 175,
            show: ['servers', 'terms'],
            about: 'n2, n3',
            line: later`Both running servers have chosen n2. But that’s 2 of 5, so it isn’t elected.`,
            facts: ['count of up = 2', 'up.votedFor = n2', 'no leader'],
          },
        ],
      },
      related: [{ scenario: 'quorum-lost' }, { scenario: 'add-a-server' }],
    },
    {
      id: 'bootstrap',
      question: later`How does a new cluster get its first list of members?`,
      answer: later`The operator gives the first servers the same list, or starts one server alone and adds the others. Later servers must start without a list and get it from the leader, or they can form a second cluster.`,
      section: 'dissertation §4.4',
      clip: {
        run: runLedByN1(
          'nodes 1  spares 2  latency 10  election 3000..4000',
          `@100 add n2
          @250 add n3`,
        ),
        from: 50,
        stops: [
          {
            at: 90,
            show: ['servers', 'terms'],
            about: 'n1',
            line: later`n1 starts as the only member, and elects itself. n2 and n3 wait to be added.`,
            facts: ['voters = n1', 'leader n1'],
          },
          {
            at: 420,
            show: ['logs', 'terms'],
            about: 'log of servers',
            line: later`n1 began alone. Entry 2 has added n2, and entry 3 has added n3.`,
            facts: ['servers.voters = n1, n2, n3', 'applied 3 on 3'],
          },
        ],
      },
      related: [{ scenario: 'add-a-server' }, { scenario: 'two-clusters' }],
    },
    {
      id: 'change-members-offline',
      question: later`Why not stop all servers and edit the list of members?`,
      answer: later`That can work, but the cluster is down meanwhile, and mistakes are easy. Servers that keep the old list can form a second cluster. And if a majority of the new list lacks a committed entry, it can be lost.`,
      section: 'paper §6',
      related: [{ scenario: 'two-clusters' }],
    },
    {
      id: 'messages-from-non-members',
      question: later`Should a server accept messages from one that isn’t in its list?`,
      answer: later`A server handles requests without looking at its list, which may be out of date. Otherwise a new server could never get the log, and a vote that an election needs could be refused. hashicorp/raft differs, and refuses its vote.`,
      section: 'dissertation §4.1',
      clip: {
        run: runLedByN1(
          'nodes 2  spares 1  latency 10  election 3000..4000',
          `@100 cut n1 > n2; add n3
          @250 crash n1; heal
          @300 timeout n3`,
        ),
        from: 90,
        stops: [
          {
            at: 313,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n2, n3',
            line: later`n2 has missed entry 2, which added n3. It votes for n3 all the same, and n3 needs that vote.`,
            facts: ['n2.voters = n1, n2', 'n2.votedFor = n3', 'n1.role = down'],
          },
        ],
      },
      related: [{ scenario: 'removed-server' }, { scenario: 'add-a-server' }],
    },
  ],
};
