// Questions about clients, retries and duplicates.
import { later } from '../../translations/translate.ts';
import { THREE_NODE_SETUP } from '../bugs/clusters.ts';
import type { Topic } from './question.ts';
import { runLedByN1 } from './smallRuns.ts';

const ASKS_A_FOLLOWER = {
  text: `nodes 3  latency 10  election 3000..4000  heartbeat 200  noop off
  timeout n3
  @100 call c1 put x 1
  wait 400`,
};

export const CLIENTS: Topic = {
  title: later`Clients`,
  questions: [
    {
      id: 'find-the-leader',
      question: later`How does a client find the leader?`,
      answer: later`A client asks any server. One that doesn’t lead refuses, and names the leader if it knows it. If no answer comes, the client tries another server, and it remembers the one that worked.`,
      section: 'dissertation §6.2',
      clip: {
        run: ASKS_A_FOLLOWER,
        from: 100,
        stops: [
          {
            at: 115,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages to c1',
            line: later`c1 has asked n1, a follower. The answer of n1 names the leader, n3.`,
            facts: ['n1.leader = n3', 'messages of c1 = 1', 'open = 1'],
          },
          {
            at: { when: 'messages of c1 = 2', plus: 5 },
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of c1',
            line: later`n1 has refused and named n3. So c1 sends its request there.`,
            facts: ['leader n3', 'messages of c1 = 2', 'messages to c1 = 1'],
          },
        ],
      },
      related: [{ scenario: 'write-to-follower' }, { scenario: 'leader-crash' }, { scenario: 'after-a-crash' }],
    },
    {
      id: 'write-to-follower',
      question: later`What happens if a client sends a write to a follower?`,
      answer: later`Only the leader adds a client’s command to the log. A follower either refuses and names the leader, as in the paper, or passes the request on to it, as etcd does.`,
      section: 'dissertation §6.2',
      clip: {
        run: ASKS_A_FOLLOWER,
        from: 100,
        stops: [
          {
            at: 115,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages to c1',
            line: later`c1 has sent its write to n1, a follower. n1 refuses, and its answer names the leader, n3.`,
            facts: ['n1.leader = n3', 'n1.lastIndex = 0', 'open = 1'],
          },
        ],
      },
      related: [{ scenario: 'write-to-follower' }, { scenario: 'leader-crash' }],
    },
    {
      id: 'requests-during-election',
      question: later`What happens to requests while there is no leader?`,
      answer: later`Without a leader, no write is committed, so requests are refused or time out. Clients try again until there’s a new leader. But a write that timed out may still take effect, so it must be safe to repeat.`,
      section: 'paper §8',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  retry 100`,
          `@100 crash n1; call c1 put x 1
          @300 timeout n2
          await answered`,
        ),
        from: 90,
        stops: [
          {
            at: 305,
            show: ['servers', 'clients', 'terms'],
            line: later`n1 has crashed, and n2 is only a candidate. So c1 has to wait and try again.`,
            facts: ['no leader', 'open = 1', 'n2.role = candidate'],
          },
          {
            at: 'answered',
            show: ['servers', 'clients', 'terms'],
            line: later`c1 had to try several times. Its write succeeded only after n2 was elected.`,
            facts: ['leader n2', 'answer c1 = ok', 'messages of c1 > 2'],
          },
        ],
      },
      related: [{ scenario: 'leader-crash' }],
    },
    {
      id: 'request-timed-out',
      question: later`Did a write that timed out succeed or fail?`,
      answer: later`The client can’t know: the write may be lost, committed, or committed later. Sending it again is safe only if the application recognises repeats. etcd doesn’t, so make the write conditional there.`,
      section: 'dissertation §6.3',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  noop off`,
          `@100 cut n1 > c1; cut c2 > n1
          call c1 put x 1 via n1; call c2 put y 2 via n1
          wait 200`,
        ),
        from: 100,
        stops: [
          {
            at: 390,
            show: ['servers', 'clients', 'logs', 'terms'],
            line: later`Neither client has heard back. The write of c1 is committed, but that of c2 never arrived.`,
            facts: ['open = 2', 'value x=1 on servers', 'n1.lastIndex = 1'],
          },
        ],
      },
      related: [{ scenario: 'exactly-once' }, { scenario: 'ask-again' }],
    },
    {
      id: 'exactly-once',
      question: later`How do I keep a retried request from being executed twice?`,
      answer: later`Raft alone can execute a retried request twice. To prevent that, let each client number its requests. Let the state machine keep each client’s latest number and answer, and skip repeats.`,
      section: 'dissertation §6.3',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `@100 cut n1 > c1; call c1 append x a
          @200 heal
          await answered`,
        ),
        from: 100,
        stops: [
          {
            at: 195,
            show: ['servers', 'clients', 'terms', 'messages'],
            line: later`c1 has appended a to x, but the answer got lost. So it will ask again.`,
            facts: ['open = 1', 'value x=a on servers'],
          },
          {
            at: { when: 'applied 2 on 3', plus: 40 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`The repeat is entry 2. Every server knows its number and skips it, so x is a, not aa.`,
            facts: ['applied 2 on 3', 'calls = 1', 'value x=a on servers'],
          },
        ],
      },
      related: [
        { scenario: 'ask-again' },
        { scenario: 'puzzle-no-dedup' },
        { exercise: 'applyOnce' },
        { bug: 'no-dedup' },
        { scenario: 'exactly-once' },
      ],
    },
    {
      id: 'leader-dies-before-answer',
      question: later`What if the leader crashes after a commit, but before it answers?`,
      answer: later`The entry stays committed, and the client asks the next leader. If the state machine keeps a table of executed requests, that leader has it too, and gives the saved answer. Otherwise the request runs twice.`,
      section: 'paper §8',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `@100 cut n1 > c1; call c1 append x a
          @200 crash n1; heal
          @300 timeout n2
          await answered`,
        ),
        from: 100,
        stops: [
          {
            at: 210,
            show: ['logs', 'servers', 'clients', 'terms'],
            line: later`n1 has committed the append and crashed. c1 has heard nothing.`,
            facts: ['n1.role = down', 'open = 1', 'value x=a on n2, n3'],
          },
          {
            at: { when: 'answered', plus: 70 },
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 2 of n2, n3',
            line: later`c1 has tried again at n2, which skips the repeat in entry 2. x is still a.`,
            facts: ['leader n2', 'answered', 'n2.lastApplied = 2', 'value x=a on n2, n3'],
          },
        ],
      },
      related: [{ scenario: 'exactly-once' }, { scenario: 'ask-again' }],
    },
    {
      id: 'repeated-put',
      question: later`Does a put need deduplication, although it’s idempotent?`,
      answer: later`Another client may write between the two tries, and then the repeated put brings back an old value. So puts need deduplication too. Reads, and puts that check a version, do no harm when repeated.`,
      section: 'dissertation §6.3',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  noop off  bug puts-repeat`,
          `@100 cut n1 > c1; call c1 put x 1
          @200 heal; call c2 put x 2
          await answered`,
        ),
        from: 100,
        stops: [
          {
            at: 350,
            show: ['servers', 'clients', 'logs', 'terms'],
            line: later`c1 has set x to 1, but wasn’t told. Then c2 has set x to 2.`,
            facts: ['open of c1 = 1', 'value x=2 on servers'],
          },
          {
            at: { when: 'applied 3 on 3', plus: 40 },
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 3 of servers',
            line: later`Entry 3 is a retry of entry 1. It has overwritten x = 2 with the old value.`,
            facts: ['calls = 2', 'violation I32', 'value x=1 on servers'],
          },
        ],
      },
      related: [{ exercise: 'applyOnce' }, { failure: 'not-linearizable' }, { bug: 'puts-repeat' }],
    },
    {
      id: 'one-number-per-client',
      question: later`Is it enough to remember each client’s latest request?`,
      answer: later`The latest is enough if a client sends one request at a time, and servers skip every number up to it, not only the same one. With several requests at once, the session must keep all answers that the client may still lack.`,
      section: 'dissertation §6.3',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  retry 50  noop off  bug only-last-known`,
          `@100 link c1 > n1 latency 250; call c1 append x a
          @110 link c1 > n1 latency 10; call c1 append x b
          await applied 3 on 3`,
        ),
        from: 100,
        stops: [
          {
            at: { when: 'applied 3 on 3', plus: 40 },
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'entry 3 of servers',
            line: later`Entry 3 is a late copy of entry 1. Its number isn’t the latest, so it ran again: x is aba.`,
            facts: ['calls = 2', 'violation I32', 'value x=aba on servers'],
          },
        ],
      },
      related: [{ exercise: 'applyOnce' }, { failure: 'wrong-value' }, { bug: 'only-last-known' }],
    },
    {
      id: 'sessions-in-snapshots',
      question: later`Must client sessions be in the snapshot?`,
      answer: later`The table of executed requests is part of the state machine, so a snapshot must contain it. Otherwise a server that loads the snapshot executes a repeated request again, and its data differs from the others’.`,
      section: 'dissertation §5.1',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off  bug sessions-not-saved`,
          `@100 cut n1 > c1; call c1 append x a
          @200 heal; snapshot n2
          @250 restart n2
          await answered`,
        ),
        from: 190,
        stops: [
          {
            at: 260,
            show: ['logs', 'terms'],
            about: 'log of n2',
            line: later`n2 has restarted from a snapshot without sessions.`,
            facts: ['n2.snapshotIndex = 1', 'violation I23'],
          },
          {
            at: { when: 'applied 2 on 3', plus: 40 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`Entry 2 is a retry. Only n2 has executed it again: it has aa, and the others have a.`,
            facts: ['calls = 1', 'value x=aa on n2', 'value x=a on n1, n3'],
          },
        ],
      },
      related: [{ failure: 'wrong-value' }, { scenario: 'puzzle-sessions-not-saved' }, { bug: 'sessions-not-saved' }],
    },
    {
      id: 'session-expiry',
      question: later`When can servers forget a client’s session?`,
      answer: later`All servers must drop a session at the same place in the log, for example by timestamps that the leader puts in entries. A later request of that client gets an error, because it might be a repetition.`,
      section: 'dissertation §6.3',
      related: [{ scenario: 'exactly-once' }],
    },
    {
      id: 'entry-at-my-index',
      question: later`How does a server know that a client’s own command was committed?`,
      answer: later`The server waits until it applies that index, and checks that the entry still has the term in which it was appended. A later leader may have put another entry there, and then the client has to try again.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  noop off  bug answer-by-index`,
          `@100 partition n1, c1 | n2, n3, c2; call c1 put x 1; timeout n2
          @150 call c2 put x 2 via n2
          @300 heal`,
        ),
        from: 100,
        stops: [
          {
            at: 290,
            show: ['logs', 'terms'],
            about: 'entry 1 of servers',
            line: later`n1 waits for x = 1 at index 1. But a newer leader has committed x = 2 there.`,
            facts: ['n1.lastIndex = 1', 'n1.commitIndex = 0', 'value x=2 on n2'],
          },
          {
            at: { when: 'answered', plus: 70 },
            show: ['logs', 'servers', 'clients', 'terms'],
            about: 'c1',
            line: later`n1 checked only the index, and told c1 “ok”. But its write is in no log.`,
            facts: ['answer c1 = ok', 'servers.lastIndex = 1', 'value x=2 on servers'],
          },
        ],
      },
      related: [{ failure: 'not-linearizable' }, { failure: 'wrong-value' }, { bug: 'answer-by-index' }],
    },
    {
      id: 'what-is-linearizable',
      question: later`What does linearizable mean?`,
      answer: later`Each request seems to take effect once, at one instant between its call and its answer. So a read sees every write that finished before it began. Raft gives this if servers skip repeats, and reads use the log or ReadIndex.`,
      section: 'dissertation §6.3',
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  clients 2  read-index on`,
          `call c1 put x 1
          @150 cut n1 > n3; call c1 put x 2
          @220 call c2 get x`,
        ),
        from: 150,
        stops: [
          {
            at: 200,
            show: ['servers', 'clients', 'terms'],
            line: later`The write of c1 has finished, although n3 still has x = 1.`,
            facts: ['answered c1', 'value x=2 on n1', 'value x=1 on n3'],
          },
          {
            at: 'answer c2 = 2',
            show: ['history', 'servers', 'terms'],
            about: 'c1, c2',
            line: later`c2 began its read after the write of c1 had finished. So it gets 2, never the old value of n3.`,
            facts: ['answer c2 = 2', 'value x=1 on n3', 'linearizable'],
          },
        ],
      },
      related: [{ scenario: 'stale-read' }, { failure: 'not-linearizable' }, { scenario: 'safe-reads' }],
    },
    {
      id: 'command-fails',
      question: later`What if a committed command fails when it’s applied?`,
      answer: later`A committed entry is never rolled back. If the command is invalid, every server gets the same error, and that is the client’s answer. If only one server can’t apply it, for example for lack of memory, that server must stop, not skip it.`,
      clip: {
        run: runLedByN1(
          `${THREE_NODE_SETUP}  noop off`,
          `call c1 put x 1
          @150 call c1 cas x 5 6`,
        ),
        from: 150,
        stops: [
          {
            at: { when: 'applied 2 on 3', plus: 40 },
            show: ['logs', 'terms'],
            about: 'entry 2 of servers',
            line: later`Entry 2 sets x to 6 only if it’s 5. It has failed on every server, and stays committed.`,
            facts: ['applied 2 on 3', 'value x=1 on servers', 'calls = 2'],
          },
        ],
      },
      related: [{ scenario: 'failed-command' }, { scenario: 'failed-write' }],
    },
    {
      id: 'deterministic-commands',
      question: later`Can a command use the time or a random number?`,
      answer: later`Every server must get the same result from the same entry, or their data drifts apart. So the leader picks the time or the random number first, and puts that value into the entry.`,
      section: 'dissertation §6.3',
      related: [{ scenario: 'failed-command' }],
    },
    {
      id: 'side-effects',
      question: later`Can applying an entry send an email or call another service?`,
      answer: later`Every server applies each entry, and may do so again after a restart, so the action would happen many times. Let the leader do it and log that it’s done. A crash can still repeat it, so the receiver has to recognise repetitions.`,
      related: [{ scenario: 'exactly-once' }],
    },
    {
      id: 'job-on-the-leader',
      question: later`How do I run a job only on the leader?`,
      answer: later`Start it when the server is elected, and stop it when it steps down. But a replaced leader may not know yet, so two jobs can overlap. Send their writes through the log, or attach the term and let the receiver refuse older ones.`,
      clip: {
        run: runLedByN1(
          'nodes 3  clients 0  latency 10',
          `@100 partition n1 | n2, n3
          await leader n2, n3`,
        ),
        from: 90,
        stops: [
          {
            at: { when: 'count of leaders = 2', plus: 70 },
            show: ['servers', 'terms'],
            about: 'leaders',
            line: later`n1 thinks that it still leads, so two servers would run the job. Only the terms tell them apart.`,
            facts: ['count of leaders = 2', 'n1.role = leader', 'leader.currentTerm = 2'],
          },
        ],
      },
      related: [{ scenario: 'split-brain' }],
    },
  ],
};
