// Questions about sharded stores.
import { later } from '../../translations/translate.ts';
import type { Clip, Topic } from './question.ts';

/** The script begins at 500 ms. Group 100 has shard 0 with k0 = a, and group 101 has shard 1. */
const shardedRun = (setup: string, script: string): Clip['run'] => ({
  text: `nodes 3  groups 2  shards 2  latency 10  ${setup}
    timeout n1, n4, s1
    @30 call c1 join 100, 101; call c1 put k0 a
    @500 expect answered
    ${script}
    wait 300`,
});

export const SHARDS: Topic = {
  title: later`Shards`,
  questions: [
    {
      id: 'multi-raft',
      question: later`What is multi-Raft, and why shard the data?`,
      answer: later`In one Raft group, every server stores all data and one leader handles all writes. So large systems split the keys into shards and give them to several groups, each with its own log and leader.`,
      section: 'dissertation §2.2',
      clip: {
        run: shardedRun('clients 2', `call c1 put k0 b; call c2 put k1 c`),
        from: 500,
        stops: [
          {
            at: 750,
            show: ['servers', 'clients', 'terms'],
            about: 'group 100 | group 101',
            line: later`Group 100 stores k0, and group 101 stores k1. Each has its own leader, so both can write at once.`,
            facts: ['value k0=b on group 100', 'value k1=c on group 101', 'count of leaders = 3'],
          },
        ],
      },
      related: [{ scenario: 'join-and-leave' }, { scenario: 'shards' }],
    },
    {
      id: 'shard-controller',
      question: later`What does the shard controller do?`,
      answer: later`The shard controller keeps a numbered list of configurations, which say which group owns each shard. It’s a Raft group itself, so it survives the crash of a minority of its servers.`,
      clip: {
        run: shardedRun(
          'clients 1',
          `crash s3; call c1 move 0 to 101
          await shard 0 at 101`,
        ),
        from: 490,
        stops: [
          {
            at: { when: 'shard 0 at 101', plus: 200 },
            show: ['servers', 'terms'],
            about: 'group 0',
            line: later`The controller has made configuration 2, although one of its servers is down. It gives both shards to group 101.`,
            facts: ['config = 2', 'owned 101 = 2', 's3.role = down'],
          },
        ],
      },
      related: [{ scenario: 'shards' }],
    },
    {
      id: 'rebalancing-shards',
      question: later`How are shards rebalanced when a group joins or leaves?`,
      answer: later`The controller evens out the groups and moves as few shards as it can. Each of its servers must compute the same result, so the code must be deterministic: sort the groups, and don’t rely on the order of a map.`,
      clip: {
        run: {
          text: `nodes 3  groups 2  shards 4  latency 10
          timeout n1, n4, s1
          @30 call c1 join 100
          @400 call c1 join 101
          wait 600`,
        },
        from: 350,
        stops: [
          {
            at: 390,
            show: ['servers', 'terms'],
            about: 'group 100',
            line: later`Group 100 has all four shards. Next, group 101 joins.`,
            facts: ['owned 100 = 4', 'settled'],
          },
          {
            at: 900,
            show: ['servers', 'terms'],
            about: 'group 100 | group 101',
            line: later`Two shards have moved to the new group 101. The other two have stayed where they were.`,
            facts: ['balanced 100, 101', 'moved = 2', 'settled'],
          },
        ],
      },
      related: [{ scenario: 'join-and-leave' }, { bug: 'deal-anew' }, { failure: 'wrong-configuration' }],
    },
    {
      id: 'moving-a-shard',
      question: later`How does a shard move to another group without losing writes?`,
      answer: later`The old group freezes the shard with an entry in its log, and sends it. The new group serves it only after committing the data in its own log. In between, nobody serves that shard, and its clients retry.`,
      clip: {
        run: shardedRun(
          'clients 2',
          `call c2 move 0 to 101
          await n1.config = 2; call c1 append k0 b
          await answered`,
        ),
        from: 500,
        stops: [
          {
            at: { when: 'n1.config = 2', plus: 5 },
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'group 100 | group 101',
            line: later`Group 100 has frozen shard 0 with k0 = a, and sends it. c1 wants to append b, and has to wait.`,
            facts: ['open of c1 = 1', 'value k0=a on n1', 'value k0=none on group 101'],
          },
          {
            at: { when: 'answered', plus: 100 },
            show: ['servers', 'clients', 'terms'],
            about: 'group 101',
            line: later`Group 101 has shard 0 now, with k0 = ab: the old data, and the b that had to wait.`,
            facts: ['shard 0 at 101', 'value k0=ab on group 101', 'answered'],
          },
        ],
      },
      related: [{ scenario: 'moving-a-shard' }, { bug: 'served-empty' }, { bug: 'publish-first' }],
    },
    {
      id: 'wrong-group',
      question: later`How does a client find the group that has its key?`,
      answer: later`The client keeps a copy of the configuration, and fetches a new one when a group refuses. A group must check that it owns the shard when it applies the request, because the shard may have moved since the request arrived.`,
      clip: {
        run: shardedRun(
          'clients 2',
          `call c2 move 0 to 101
          @1000 call c1 get k0
          await answered`,
        ),
        from: 990,
        stops: [
          {
            at: 1005,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of c1',
            line: later`k0 has moved to group 101. c1 doesn’t know that, and asks group 100.`,
            facts: ['shard 0 at 101', 'open of c1 = 1'],
          },
          {
            at: 1120,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of c1',
            line: later`Group 100 has refused. So c1 asks the controller for the new configuration.`,
            facts: ['open of c1 = 1', 'value k0=none on group 100'],
          },
          {
            at: 1165,
            show: ['servers', 'clients', 'terms', 'messages'],
            about: 'messages of c1',
            line: later`Configuration 2 gives the shard to group 101. So c1 now asks there for k0.`,
            facts: ['open of c1 = 1', 'value k0=a on group 101'],
          },
        ],
      },
      related: [{ scenario: 'old-configuration' }, { bug: 'serve-anything' }, { bug: 'owner-on-arrival' }],
    },
    {
      id: 'sessions-move-with-shard',
      question: later`How are duplicate requests detected after a shard has moved?`,
      answer: later`The record of which requests were carried out moves with the shard. So the new group recognises a retry of a request that the old group had already applied.`,
      clip: {
        run: shardedRun(
          'clients 2',
          `cut n1 > c1; call c1 append k0 b
          @600 heal; call c2 move 0 to 101
          await answered`,
        ),
        from: 500,
        stops: [
          {
            at: 595,
            show: ['servers', 'clients', 'terms'],
            about: 'c1, group 100',
            line: later`Group 100 has appended b to k0, but c1 wasn’t told. Next, the shard moves.`,
            facts: ['value k0=ab on n1', 'open of c1 = 1'],
          },
          {
            at: { when: 'answered', plus: 100 },
            show: ['servers', 'clients', 'terms'],
            about: 'c1, group 101',
            line: later`c1 has repeated its append at group 101, which recognised it. k0 is ab, not abb.`,
            facts: ['shard 0 at 101', 'value k0=ab on group 101', 'appends once'],
          },
        ],
      },
      related: [{ bug: 'sessions-stay' }, { scenario: 'shard-comes-back' }],
    },
    {
      id: 'deleting-a-moved-shard',
      question: later`When may the old group delete a shard that has moved?`,
      answer: later`The old group may delete its copy only after the new group has committed the shard and confirmed that. If it deletes earlier, one lost message or crash loses the data. If it never deletes, its snapshots stay too large.`,
      clip: {
        run: shardedRun(
          'bug delete-on-send',
          `cut group 100 > group 101; call c1 move 0 to 101
          await violation; +50 heal`,
        ),
        from: 480,
        stops: [
          {
            at: 495,
            show: ['servers', 'terms'],
            about: 'group 100',
            line: later`Group 100 has shard 0, with k0 = a. Next, it hands that shard to group 101.`,
            facts: ['value k0=a on group 100'],
          },
          {
            at: { when: 'violation', plus: 200 },
            show: ['servers', 'terms'],
            about: 'group 101',
            line: later`Group 100 deleted shard 0 at once, and the copy got lost on its way. Now no group has k0.`,
            facts: ['violation I35', 'value k0=none on servers'],
          },
        ],
      },
      related: [
        { bug: 'delete-on-send' },
        { bug: 'confirm-early' },
        { bug: 'keep-moved' },
        { failure: 'snapshot-too-large' },
        { scenario: 'deleted-on-send' },
      ],
    },
    {
      id: 'configurations-in-order',
      question: later`Must a group go through the shard configurations one by one?`,
      answer: later`Where groups move the shards themselves, each configuration tells a group what to send and what to wait for. So it finishes one before it starts the next: if it skipped one, another group could wait for a shard for ever.`,
      clip: {
        run: shardedRun(
          'bug skip-configs',
          `cut group 100 <> group 0
          call c1 move 0 to 101; call c1 move 0 to 100
          @900 heal
          await n1.config = 3`,
        ),
        from: 500,
        stops: [
          {
            at: { when: 'n1.config = 3', plus: 250 },
            show: ['servers', 'terms'],
            about: 'group 101',
            line: later`Group 100 has skipped configuration 2. Group 101 is stuck there, and waits for shard 0.`,
            facts: ['violation I36', 'n4.config = 2', 'shard 0 at 100'],
          },
        ],
      },
      related: [{ scenario: 'shards-exchanged' }, { bug: 'skip-configs' }],
    },
    {
      id: 'one-group-down',
      question: later`Do the other shards keep working while one moves or its group is down?`,
      answer: later`Each group works by itself, so only requests for the shards that are moving or down have to wait. A group should keep serving the shards that stay, and serve each new one as soon as it has committed it.`,
      clip: {
        run: shardedRun('clients 2', `crash group 100; call c1 put k0 b; call c2 put k1 c`),
        from: 490,
        stops: [
          {
            at: 750,
            show: ['servers', 'clients', 'terms'],
            about: 'c1, c2',
            line: later`Group 100 is down, so c1 waits for k0. Group 101 works, and c2 has written k1 there.`,
            facts: ['count of down = 3', 'open of c1 = 1', 'answer c2 = ok', 'value k1=c on group 101'],
          },
        ],
      },
      related: [{ bug: 'stand-still' }, { scenario: 'shards' }, { scenario: 'group-dies' }],
    },
    {
      id: 'late-shard-message',
      question: later`What if a message that moves a shard comes late or twice?`,
      answer: later`Each such message carries its configuration’s number. A group installs a shard only once for that number and refuses older ones, or old data would overwrite new writes. A repeated freeze must return the data again.`,
      clip: {
        run: shardedRun(
          'bug stale-shard',
          `cut n4 > n1; call c1 move 0 to 101
          await shard 0 at 101; cut n1 > n4; call c1 put k0 b
          await value k0=b on group 101; +50 heal
          await value k0=a on group 101`,
        ),
        from: 'shard 0 at 101',
        stops: [
          {
            at: 'value k0=b on group 101',
            show: ['servers', 'clients', 'terms'],
            about: 'group 101',
            line: later`Shard 0 has moved to group 101, and c1 has changed k0 from a to b there.`,
            facts: ['shard 0 at 101', 'value k0=b on group 101'],
          },
          {
            at: { when: 'value k0=a on group 101', plus: 100 },
            show: ['servers', 'clients', 'terms'],
            about: 'c1, group 101',
            line: later`Group 101 has installed the shard a second time. c1 had written b, but k0 is a again.`,
            facts: ['answer c1 = ok', 'value k0=a on group 101'],
          },
        ],
      },
      related: [{ bug: 'installed-twice' }, { bug: 'no-fence' }, { bug: 'frozen-once' }, { bug: 'stale-shard' }],
    },
    {
      id: 'crash-during-shard-move',
      question: later`What if the controller crashes in the middle of moving shards?`,
      answer: later`Whoever moves the shards first stores the next configuration, and only one can succeed in that. It publishes the configuration when all shards have moved. After a crash, another finds the stored one and repeats the steps.`,
      clip: {
        run: shardedRun(
          'clients 2  handover client',
          `let i = n1.commitIndex; call c1 move 0 to 101
          await n1.commitIndex > $i; crash c1
          @800 call c2 recover; await answered c2`,
        ),
        from: 500,
        stops: [
          {
            at: 790,
            show: ['servers', 'clients', 'terms'],
            about: 'c1, group 100',
            line: later`Here, c1 moves the shards. It has stored configuration 2, frozen shard 0, and crashed.`,
            facts: ['config = 1', 'value k0=none on group 101'],
          },
          {
            at: { when: 'config = 2', plus: 200 },
            show: ['servers', 'clients', 'terms'],
            about: 'c2, group 101',
            line: later`c1 crashed halfway. c2 has found configuration 2, and finished moving shard 0 to group 101.`,
            facts: ['config = 2', 'shard 0 at 101', 'answered c2'],
          },
        ],
      },
      related: [{ scenario: 'carrier-dies' }, { bug: 'no-announcement' }, { bug: 'publish-first' }],
    },
    {
      id: 'cross-shard-transactions',
      question: later`How does a transaction work across two Raft groups?`,
      answer: later`Raft orders commands only within one group. A transaction across groups needs a protocol above it, such as two-phase commit, in which each participant is a Raft group.`,
      section: 'dissertation §2.2',
      related: [{ scenario: 'shards' }],
    },
  ],
};
