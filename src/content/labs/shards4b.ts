// Lab 4B (5B since 2024): the sharded key/value store. Three groups of three servers, ten shards, and a shard controller that
// stays up. One clerk writes a key in each shard and foretells what it reads; what all clerks saw must be linearizable besides.
import { shardOf } from '../../model/shard.ts';
import { later, type Untranslated } from '../../translations/translate.ts';
import type { Lab } from './lab.ts';
import { checkLogs, lines, SHARDS, type ShardPlan, shardSetup } from './shardScenarios.ts';
import { CONCURRENT, UNRELIABLE_LOADS } from './shards4bLoads.ts';

const SUITE = 'Shards 4B (5B in 2024)';

/** A test; `script` stands between the choice of leaders and the last checks. */
function lab(
  id: string,
  name: string,
  plan: Omit<ShardPlan, 'groups'>,
  script: string,
  what: Untranslated,
  catches: Untranslated,
): Lab {
  const { maxraftstate } = plan;
  const text = `raft 1
title Shards 4B: ${name}
${shardSetup({ ...plan, groups: 3 })}

await leader
${script}
wait 1000
${checkLogs(maxraftstate)}
expect linearizable
expect no violation
end
`;
  return { id: `4B/${id}`, suite: SUITE, name, what, catches, text };
}

/** A call of the first clerk, and its answer awaited. */
function done(words: string): string {
  return `call c1 ${words}
await answered c1`;
}

/** Changes of the configuration, one after the other. */
function change(...changes: readonly string[]): string {
  return changes.map(done).join('\n');
}

/** The first clerk puts a value of its own under each of so many keys. */
function put(keys: number): string {
  return lines(keys, (key) => done(`put ${key} ${valueAt(key)}`));
}

function valueAt(key: number): string {
  return `v${key}`;
}

/** It finds in each key what it put there and the given letters, which it has appended since. */
function get(keys: number, letters = ''): string {
  return lines(keys, (key) => `${done(`get ${key}`)}\nexpect answer c1 = ${valueAt(key)}${letters}`);
}

/** The same, and then it appends one more letter to each. */
function getAppend(keys: number, letters: string, letter: string): string {
  return lines(
    keys,
    (key) => `${done(`get ${key}`)}\nexpect answer c1 = ${valueAt(key)}${letters}\n${done(`append ${key} ${letter}`)}`,
  );
}

const FOR_STATIC = `${change('join 100', 'join 101')}
${put(SHARDS)}
${get(SHARDS)}`;

/** Of ten calls, one for each shard, so many are answered while a group is down: the shards of the other. */
const HALF = `wait 2000
expect answers - $before = 5`;

/** Those whose key is in a shard of group 100 have been told what is there. */
const RIGHT_VALUES = lines(
  SHARDS,
  (key) => `if owner ${shardOf(`${key}`, SHARDS)} = 100 { expect answer c${key + 1} = ${valueAt(key)} }`,
);

const STATIC = `${FOR_STATIC}
crash group 101
let before = answers
${lines(SHARDS, (i) => `call c${i + 1} get ${i}`)}
${HALF}
${RIGHT_VALUES}

note The other group restarts and must still have its data.
restart group 101
await answered
${get(SHARDS)}`;

const REJECTION = `${FOR_STATIC}

note Ten clients think that group 100 owns every shard, and ask no other group.
let before = answers
${lines(SHARDS, (i) => `call c${i + 1} get ${i} via leader of 100`)}
${HALF}
expect open of clerks = 5
${RIGHT_VALUES}`;

const JOIN_LEAVE = `${change('join 100')}
${put(SHARDS)}
${change('join 101')}
${getAppend(SHARDS, '', 'a')}
${change('leave 100')}
${getAppend(SHARDS, 'a', 'b')}
wait 1000
expect settled
${checkLogs()}
crash group 100
${get(SHARDS, 'ab')}`;

const KEYS = 30;

const SNAPSHOT = `${change('join 100')}
${put(KEYS)}
${change('join 101', 'join 102', 'leave 100')}
${getAppend(KEYS, '', 'a')}
${change('leave 101', 'join 100')}
${getAppend(KEYS, 'a', 'b')}
wait 1000
${get(KEYS, 'ab')}
wait 1000
expect settled
expect snapshots > 0
${checkLogs(1000)}
crash group 100, group 101, group 102
restart group 100, group 101, group 102
${get(KEYS, 'ab')}`;

const MISS_CHANGE = `${change('join 100')}
${put(SHARDS)}
${change('join 101')}

note One server of each group crashes, misses what happens, and restarts.
crash n1, n4, n7
${change('join 102', 'leave 101', 'leave 100')}
${getAppend(SHARDS, '', 'a')}
${change('join 101')}
${getAppend(SHARDS, 'a', 'b')}
restart n1, n4, n7
${getAppend(SHARDS, 'ab', 'c')}
wait 2000

note Now another server of each group crashes, so the ones that missed the changes are needed. Then it restarts.
crash n2, n5, n8
${change('join 100', 'leave 102')}
${getAppend(SHARDS, 'abc', 'd')}
restart n2, n5, n8
${get(SHARDS, 'abcd')}`;

const UNRELIABLE_1 = `${change('join 100')}
${put(SHARDS)}
${change('join 101', 'join 102', 'leave 100')}
${getAppend(SHARDS, '', 'a')}
${getAppend(SHARDS, 'a', 'b')}
${change('join 100', 'leave 101')}
${get(SHARDS, 'ab')}
${get(SHARDS, 'ab')}`;

/** Bytes that each value of the test of deletion has. */
const LARGE = 1000;

function largeValue(key: number): string {
  return valueAt(key).padEnd(LARGE, 'x');
}

const READ_THREE = lines(3, (key) => `${done(`get ${key}`)}\nexpect answer c1 = ${largeValue(key)}`);

/** The labs' bound in bytes: three copies of 27 values, 2 for each of 3 that are written again, and 6,000 for the rest. */
const MOST_STORED = 3 * (27 * LARGE + 2 * 3 * LARGE + 6000);

const DELETE = `${change('join 100')}
${lines(KEYS, (key) => done(`put ${key} ${largeValue(key)}`))}
${READ_THREE}
${[1, 2]
  .map(
    () => `${change('join 101', 'leave 100', 'join 102')}
wait 3000
${READ_THREE}
${change('leave 101', 'join 100', 'leave 102')}
wait 3000
${READ_THREE}`,
  )
  .join('\n')}
${change('join 101', 'join 102')}
${lines(3, () => `wait 1000\n${READ_THREE}`)}
expect stored of group 100, group 101, group 102 <= ${MOST_STORED}
expect stored of group 100, group 101, group 102 >= ${3 * KEYS * LARGE}`;

/** What a group owned when it was noted is read, written and read again, in time. */
function serves(gid: number): string {
  const calls = (key: number) => `  call c1 get ${key}
  await answered c1 within 5000
  expect answer c1 = old
  call c1 put ${key} new
  await answered c1 within 5000
  call c1 get ${key}
  await answered c1 within 5000
  expect answer c1 = new`;
  return lines(SHARDS, (key) => `if $owner${key} = ${gid} {\n${calls(key)}\n}`);
}

const NOTE_OWNERS = lines(SHARDS, (key) => `let owner${key} = owner ${shardOf(`${key}`, SHARDS)}`);

const UNAFFECTED = `${change('join 100')}
${lines(SHARDS, (key) => done(`put ${key} first`))}
${change('join 101')}
wait 1000
${NOTE_OWNERS}
expect owned 101 = 5
${lines(SHARDS, (key) => `if $owner${key} = 101 { call c1 put ${key} old; await answered c1 }`)}

note Group 100 is down, so it can’t hand over its shards to group 101. Other requests must not have to wait for that.
crash group 100
${change('leave 100')}
wait 1000
await leader of 101.config >= 3
${serves(101)}`;

const PARTIAL = `${change('join 100, 101, 102')}
wait 1000
${lines(SHARDS, (key) => done(`put ${key} old`))}
${NOTE_OWNERS}
expect owned 102 >= 3

note Group 101 should get shards from two groups, and one of those is down. It must serve the shards of the other one.
crash group 100
${change('leave 100, 102')}
wait 1000
await leader of 101.config >= 2
${serves(102)}`;

/** The tests, in their order. */
export const SHARDS_4B: readonly Lab[] = [
  lab(
    'static-shards',
    'StaticShards',
    { clerks: 10 },
    STATIC,
    later`Two groups share the shards. While one of them is down, ten clients each read a key from a different shard: exactly five get an answer. When the group is back, all of them do.`,
    later`Groups that store every shard, keys in the wrong shard, data lost in a restart.`,
  ),
  lab(
    'rejection',
    'Rejection',
    { clerks: 10 },
    REJECTION,
    later`Ten clients think that one of two groups owns every shard. The group must answer for its own five shards and refuse the others.`,
    later`A group that trusts the configuration of its clients instead of its own.`,
  ),
  lab(
    'join-leave',
    'JoinLeave',
    { clerks: 1 },
    JOIN_LEAVE,
    later`A second group joins, then the first one leaves and is shut down. Each time, clients must find all their data.`,
    later`Shards that don’t move or move late, a group that still serves shards it has handed over.`,
  ),
  lab(
    'snapshot',
    'Snapshot',
    { clerks: 1, maxraftstate: 1000 },
    SNAPSHOT,
    later`Thirty keys move through three groups while servers compact their logs. Then all groups restart at the same time.`,
    later`A snapshot without the configuration, the shards, or the moves in progress.`,
  ),
  lab(
    'miss-change',
    'MissChange',
    { clerks: 1, maxraftstate: 1000 },
    MISS_CHANGE,
    later`One server of each group misses several configuration changes. Later another server is down, so the first one is needed for a majority.`,
    later`Configurations that are skipped, a server that can’t catch up with the changes it missed.`,
  ),
  ...CONCURRENT,
  lab(
    'unreliable-1',
    'Unreliable1',
    { clerks: 1, unreliable: true, maxraftstate: 100 },
    UNRELIABLE_1,
    later`Shards move while the network loses one message in ten. Every read must return the right value.`,
    later`Appends that run again at the new owner, moves that stop after a lost message.`,
  ),
  ...UNRELIABLE_LOADS,
  lab(
    'challenge-1-delete',
    'Challenge1Delete',
    { clerks: 1, maxraftstate: 1 },
    DELETE,
    later`Thirty values of 1000 bytes move through three groups, twice. At the end, all servers together may store less than 117000 bytes: three copies and a little more.`,
    later`Shards that are never deleted by their old owner, client records that keep old values.`,
  ),
  lab(
    'challenge-2-unaffected',
    'Challenge2Unaffected',
    { clerks: 1, unreliable: true, maxraftstate: 100 },
    UNAFFECTED,
    later`A group has to take over the shards of a group that’s down. Meanwhile, it must keep serving its own shards. (The original confuses a key’s number with its shard’s, so it checks fewer keys than intended.)`,
    later`A group that stops serving requests during a configuration change.`,
  ),
  lab(
    'challenge-2-partial',
    'Challenge2Partial',
    { clerks: 1, unreliable: true, maxraftstate: 100 },
    PARTIAL,
    later`A group has to take over the shards of two others, and one of those is down. It must serve each shard as soon as it has it.`,
    later`A group that serves no new shard until it has all of them.`,
  ),
];
