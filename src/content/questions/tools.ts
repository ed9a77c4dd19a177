// Questions about MIT’s labs, and what the playground can do for its users.
import { later } from '../../translations/translate.ts';
import type { Topic } from './question.ts';
import { scriptedRun } from './smallRuns.ts';

export const TOOLS: Topic = {
  title: later`Labs, teaching and tools`,
  questions: [
    {
      id: 'debug-my-lab',
      question: later`How do I debug my Raft for MIT’s labs?`,
      answer: later`Run “raft-playground record” in the folder of the lab’s tests, without changing your code. It stops at the first broken rule or failed test, and opens the page there, with the likely cause if it finds one.`,
      related: [{ tool: 'record' }, { tool: 'lab-tests' }],
    },
    {
      id: 'figure-8-unreliable-fails',
      question: later`Why does my TestFigure8Unreliable fail?`,
      answer: later`Once the network heals, this test gives long, conflicting logs ten seconds to agree. Common causes are backing up one entry at a time, acting on outdated replies, and restarting the election timer at the wrong moments.`,
      related: [{ failure: 'no-agreement' }, { bug: 'one-step-back' }, { bug: 'stale-acks' }, { tool: 'record' }],
    },
    {
      id: 'test-backup-fails',
      question: later`Why does my TestBackup fail or take so long?`,
      answer: later`This test leaves followers with about 50 wrong entries. A leader that goes back one entry per heartbeat needs seconds for that. Retry at once after a refusal, and skip a whole term at a time.`,
      section: 'paper §5.3',
      clip: {
        run: scriptedRun(`nodes 3
          bug one-step-back
          timeout n3
          @30 start n3 a
          @60 disconnect n3; repeat 6 { start n3 x }; timeout n1
          @100 repeat 6 { start n1 y }
          @200 connect n3; timeout n2`),
        from: 'leader n2',
        stops: [
          {
            at: 235,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n3',
            line: later`n3 has six wrong entries from term 1. So it refuses the message of n2.`,
            facts: ['n3.lastIndex = 7', 'n2.nextIndex for n3 = 8', 'n2.matchIndex for n3 = 0'],
          },
          {
            at: 255,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n3',
            line: later`A round trip later, n2 has gone back by only one entry. n3 refuses again.`,
            facts: ['n3.lastIndex = 7', 'n2.nextIndex for n3 = 7'],
          },
          {
            at: 295,
            show: ['logs', 'terms', 'messages'],
            about: 'log of n3',
            line: later`After four refusals, n3 still has its wrong entries. If n2 skipped them by their term, one refusal would do.`,
            facts: ['leader n2', 'n2.nextIndex for n3 = 5', 'n2.matchIndex for n3 = 0'],
          },
        ],
      },
      related: [{ failure: 'no-agreement' }, { failure: 'too-long' }, { exercise: 'backUpNext' }, { tool: 'record' }],
    },
    {
      id: 'failed-to-reach-agreement',
      question: later`What does “failed to reach agreement” mean?`,
      answer: later`The test gave a leader a command, and too few servers applied it in time. Find the first stage that is stuck: election, replication, commit, or sending on applyCh. “raft-playground record” looks for it.`,
      related: [{ failure: 'no-agreement' }, { tool: 'record' }],
    },
    {
      id: 'election-test-fails',
      question: later`Why does my Raft fail the election tests?`,
      answer: later`If there’s no stable leader, check that timeouts are drawn afresh, votes are requested in parallel, and a winner sends heartbeats at once. If there are two in a term, check that servers vote once per term and ignore old replies.`,
      section: 'paper §5.2',
      related: [
        { failure: 'no-leader' },
        { failure: 'two-leaders' },
        { failure: 'terms-change' },
        { failure: 'leader-in-minority' },
        { tool: 'record' },
      ],
    },
    {
      id: 'apply-out-of-order',
      question: later`What causes “apply out of order”?`,
      answer: later`A server sent an entry on applyCh that doesn’t follow the one before. Let a single goroutine send both entries and snapshots, move lastApplied up with each snapshot, also after a restart, and ignore snapshots that are behind it.`,
      related: [{ failure: 'out-of-order' }, { failure: 'bad-snapshot' }, { bug: 'stale-install' }, { tool: 'record' }],
    },
    {
      id: 'apply-error',
      question: later`Why does the tester say that servers committed different values?`,
      answer: later`Two servers applied different commands at one index. Check the log comparison in votes, that followers delete entries only on a conflict, that leaders count copies only for their own term, and that state is saved before each reply.`,
      section: 'paper §5.4',
      related: [
        { failure: 'commands-differ' },
        { failure: 'done-in-minority' },
        { failure: 'wrong-index' },
        { scenario: 'figure-8-broken' },
        { tool: 'record' },
      ],
    },
    {
      id: 'lab-deadlock',
      question: later`Why does my lab test hang or deadlock?`,
      answer: later`A common cause is a lock that is held during an RPC or while sending on applyCh, or one that an early return never releases. Copy what you need, unlock, send, and check the term and role again after you lock.`,
      related: [{ failure: 'hang' }, { failure: 'data-race' }, { failure: 'not-stopped' }, { tool: 'record' }],
    },
    {
      id: 'flaky-lab-test',
      question: later`How do I reproduce a test that fails only sometimes?`,
      answer: later`“raft-playground record” runs the lab’s tests on virtual time with one seed after the other, and prints the command that repeats a failed run. --keep-going counts all failures, and after an edit --recheck says whether they are gone.`,
      related: [{ tool: 'record' }],
    },
    {
      id: 'too-many-rpcs',
      question: later`Why does the tester say “too many RPCs”?`,
      answer: later`Usually heartbeats are too frequent, a loop retries without a pause, or entries are sent again although the follower has them. Send at most ten heartbeats a second, and only the entries from nextIndex on.`,
      related: [
        { failure: 'rpcs-when-idle' },
        { failure: 'too-many-bytes' },
        { failure: 'rpcs-to-agree' },
        { failure: 'rpcs-to-elect' },
        { tool: 'record' },
      ],
    },
    {
      id: 'kv-lab-too-slow',
      question: later`Why does my key/value lab say “Operations completed too slowly”?`,
      answer: later`The test wants at least three operations per heartbeat interval of 100 ms. Send new entries as soon as Start is called, wake the applier at each commit, and let the client remember the leader.`,
      related: [{ failure: 'too-slow' }, { failure: 'not-completed' }, { tool: 'record' }],
    },
    {
      id: 'kv-lab-not-linearizable',
      question: later`Why does my key/value lab say “history is not linearizable”?`,
      answer: later`Common causes are a read answered from memory, a retry that is applied twice, a reply for another command at the same index, and a snapshot without the clients’ request numbers.`,
      section: 'paper §8',
      clip: {
        run: { bug: 'no-dedup' },
        from: 'open of c1 = 1',
        stops: [
          {
            at: 'violation',
            show: ['servers', 'clients', 'logs', 'terms', 'messages'],
            about: 'entry 3 of n1',
            line: later`c1 appended 1 once, got no reply, and tried again. n1 has applied both copies, so x = 11.`,
            facts: ['calls of c1 = 1', 'value x=11 on n1', 'n1.lastApplied = 3'],
          },
        ],
      },
      related: [
        { failure: 'not-linearizable' },
        { failure: 'wrong-value' },
        { scenario: 'stale-read' },
        { tool: 'record' },
        { scenario: 'puzzle-local-read' },
      ],
    },
    {
      id: 'lab-snapshot-errors',
      question: later`Why does my lab panic or say “logs were not trimmed” once I add snapshots?`,
      answer: later`After a snapshot, an entry’s index is no longer its place in the slice: convert it in one function, and handle indexes before the snapshot. Every server must take snapshots, cut its log, and save the shorter log.`,
      related: [
        { failure: 'panic' },
        { failure: 'log-too-large' },
        { failure: 'snapshot-too-large' },
        { failure: 'too-much-memory' },
        { tool: 'record' },
      ],
    },
    {
      id: 'learn-raft',
      question: later`What is the best way to learn Raft?`,
      answer: later`Start with the lessons: they show one idea at a time in a running cluster, and each chapter ends with a test. Then read section 5 of the paper, and write Raft’s rules yourself in the exercises.`,
      related: [{ tool: 'lessons' }, { tool: 'exercises' }, { tool: 'play' }],
    },
    {
      id: 'implement-raft',
      question: later`How do I implement Raft myself?`,
      answer: later`Follow Figure 2 of the paper to the letter: elections first, then replication and commits, and snapshots last. The exercises let you write one rule at a time, and “raft-playground new” gives you a starter in Go, JavaScript or Python.`,
      related: [{ tool: 'exercises' }, { tool: 'any-language' }],
    },
    {
      id: 'test-my-raft',
      question: later`How do I test a Raft that I wrote in another language?`,
      answer: later`“raft-playground run” starts your program as a cluster, sends it requests while the network fails, and checks the run. Your program reads and writes lines of JSON, as for Maelstrom’s lin-kv workload.`,
      related: [{ tool: 'any-language' }, { tool: 'record' }],
    },
    {
      id: 'common-mistakes',
      question: later`Which mistakes do Raft implementations often make?`,
      answer: later`Typical mistakes are acting on outdated replies, truncating the log without a conflict, committing an earlier term’s entry by counting, and replying before saving. You can switch on each in the playground, and search for a run that goes wrong.`,
      related: [
        { tool: 'find-bugs' },
        { bug: 'stale-acks' },
        { bug: 'truncate-always' },
        { bug: 'commit-old-term' },
        { bug: 'ack-before-fsync' },
        { scenario: 'puzzle-warm-up' },
      ],
    },
    {
      id: 'exam-logs',
      question: later`How do I check an exam question that shows the servers’ logs?`,
      answer: later`Type or paste the terms of each log into Draw logs. It says whether Raft can get there, who can win the next election, and what can become of each entry, with a replay for everything that can happen.`,
      related: [{ tool: 'drawn-logs' }, { scenario: 'figure-7' }],
    },
    {
      id: 'try-a-what-if',
      question: later`How can I try out a failure of my own?`,
      answer: later`In Play, you crash servers, split the network and drop single messages, and can rewind at any time. Or write the steps as a scenario. Share gives you a link to exactly that moment.`,
      related: [{ tool: 'play' }, { tool: 'write-scenario' }],
    },
    {
      id: 'set-homework',
      question: later`How do I set homework on Raft?`,
      answer: later`Give your students a link to a lesson, or name a chapter’s test or some exercises. At the end, each student chooses Hand in and sends you one small file. Nobody needs an account.`,
      related: [{ tool: 'homework' }, { tool: 'grade' }, { tool: 'write-lesson' }],
    },
    {
      id: 'grade-homework',
      question: later`How do I grade my students’ homework?`,
      answer: later`Drop the folder of handed-in files on the page, or run “raft-playground grade”. It replays each student’s work and gives you a table, also as CSV. Use it for practice, not for exams: a determined student can read the answers.`,
      related: [{ tool: 'grade' }, { tool: 'homework' }],
    },
    {
      id: 'write-a-lesson',
      question: later`How do I write a lesson of my own?`,
      answer: later`Choose Write a lesson in the menu, and edit the text beside a live preview: commands, stops, questions and goals. For a single question about your own run, choose Ask what happens next in Share.`,
      related: [{ tool: 'write-lesson' }, { tool: 'homework' }],
    },
    {
      id: 'present-raft',
      question: later`How do I show Raft in a lecture or on slides?`,
      answer: later`Presentation mode (Shift+F) shows any lesson or run large enough for a lecture hall. Share saves a moment as a picture, the last moments as a video, or a lesson as one HTML file that needs no network.`,
      related: [{ tool: 'present' }, { tool: 'embed' }],
    },
    {
      id: 'embed-a-run',
      question: later`How do I put a Raft animation into my own page?`,
      answer: later`Share copies the code of an iframe for the lesson or moment that you see. Or write ?embed before the # of any link to one. Your page can control the frame with messages.`,
      related: [{ tool: 'embed' }],
    },
  ],
};
