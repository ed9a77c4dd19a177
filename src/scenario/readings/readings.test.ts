// A correction does what the typed words evidently mean. Otherwise there is none, and the message names the choices.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { serversOf } from '../../model/world.ts';
import { adviceOn } from '../../wording/scenario/advice.ts';
import { syntaxErrorText } from '../../wording/scenario/errors.ts';
import { parse, parseCommand, setupsOf } from '../parse.ts';

const START = 'raft 1\nawait leader\n';

/** Accepts corrections as long as there are any. ` / ` separates lines. */
function acceptAll(lines: string, start = START) {
  let text = start + lines.replaceAll(' / ', '\n');
  for (;;) {
    const read = parse(text);
    const advice = read.ok ? [] : adviceOn(text, read.errors);
    const correction = advice.find((item) => item.correction)?.correction;
    if (!correction)
      return { read, lines: text.slice(start.length).replaceAll('\n', ' / '), message: advice[0]?.message };
    text = correction.text;
  }
}

const rowsOf = (table: string) =>
  table
    .trim()
    .split('\n')
    .map((row) => row.split(' ⇒ ') as [string, string]);

it.each(
  rowsOf(`
restart crashed leader ⇒ restart old leader
restart the former leader ⇒ restart old leader
restart the leader ⇒ restart leader
restart crashed servers ⇒ restart down servers
crash server s3 ⇒ crash server n3
crash nodes n1 and n2 ⇒ crash servers n1, n2
kill all followers ⇒ crash all followers
crash leader and a follower ⇒ crash leader, any follower
partition leader and one follower from the rest ⇒ partition leader, any 1 follower | rest
start old leader ⇒ restart old leader
expect members = 5 ⇒ expect count of voters = 5
expect all followers.term = 1 ⇒ expect followers.term = 1
delay s1 s3 500ms ⇒ link n1 <> n3 latency 500ms
drop 30% of messages ⇒ link all loss 30%
drop leader 30% ⇒ link leader <> all loss 30%
expect s4 is learner ⇒ expect n4.role = learner
kill 2 nodes ⇒ crash any 2 up
disconnect a server ⇒ disconnect any connected
stop the leader ⇒ crash leader
stop a follower ⇒ crash any follower
stop two followers ⇒ crash any 2 followers
stop node 3 ⇒ crash n3
stop n1 and n2 ⇒ crash n1, n2
stop workload ⇒ workload off
stop nemesis ⇒ nemesis off
start all servers ⇒ restart down
expect x = 1 on 3 servers ⇒ expect value x = 1 on any 3 servers
expect answer c1 != null ⇒ expect not answer c1 = none
expect members = n1, n2, n3 ⇒ expect voters = n1, n2, n3
let old = leader / expect leader != old ⇒ let old = leader / expect leader != $old
let old = leader / restart old ⇒ let old = leader / restart $old
split leader # now ⇒ partition leader # now
+1s\tsplit n1 ⇒ +1s\tpartition n1
partition s1, s2 | s3, s4 ⇒ partition n1, n2 | n3, n4
partition leader c1 | others ⇒ partition leader c1 | rest
partition (n1 n2) (n3) (n4 n5) ⇒ partition n1 n2 | n3 | n4 n5
isolate all ⇒ disconnect all
delay n1, n2 <> n3 100 ⇒ link n1, n2 <> n3 latency 100
link n1, n2 <> others loss 10% ⇒ link n1, n2 <> rest loss 10%
crash leader for 1s ⇒ crash leader; wait 1s; restart old leader
pause any follower for 1s ⇒ let chosen = any follower; pause $chosen; wait 1s; resume $chosen
put x "a # b"; kill follower n3 ⇒ call c1 put x "a # b"; crash follower n3
put url "http://example.org/a" ⇒ call c1 put url "http://example.org/a"
expect value x="a\tb" on nodes n1, n2 ⇒ expect value x="a\tb" on servers n1, n2
split leader from followers ⇒ partition leader | followers
isolate n1, n2, n3 from the rest ⇒ cut n1, n2, n3 <> rest
elect s1 ⇒ timeout n1; await leader n1
election 1000 ⇒ change election 1000..2000
set election 1s ⇒ change election 1000..2000`),
)('corrects %s to what it means', (typed, meant) => expect(acceptAll(typed).lines).toBe(meant));

it.each(
  rowsOf(`
crash follower / crash follower / timeout follower ⇒ crash any follower / crash any follower / timeout any follower
kill leader / revive leader ⇒ crash leader / restart leader
restart the leader ⇒ restart leader
note Then crash a follower / restart the leader ⇒ note Then crash a follower / restart leader
isolate n1 from the rest ⇒ cut n1 <> rest
partition leader; kill n1 ⇒ partition leader; crash n1
let l = leader / crash leader / restart $l / restart the leader ⇒ let l = leader / crash leader / restart $l / restart leader
+1s cut leader <> n3 / mend leader <-> n3 ⇒ +1s cut leader <> n3 / mend leader <> n3
cut leader <> n3 / note Now / mend leader <-> n3 ⇒ cut leader <> n3 / note Now / mend leader <> n3
disconnect c1 / call c1 put role follower / disconnect follower ⇒ disconnect c1 / call c1 put role follower / disconnect any follower
drop heartbeat leader > any follower ⇒ drop next heartbeat leader > any follower
wiat 50 ⇒ wait 50
put leader n1 ⇒ call c1 put leader n1
delete x ⇒ call c1 delete x
sleep 500 / wait 2 // short ⇒ wait 500 / wait 2 # short
ad n4 as learner ⇒ add n4 as learner
add n4 as leaner ⇒ add n4 as learner
add n4, n5 as witnes ⇒ add n4, n5 as witness`),
)('still corrects %s', (typed, meant) => expect(acceptAll(typed).lines).toBe(meant));

it.each(
  rowsOf(`
restart follower ⇒ “restart down” + “restart n1” + “restart any follower”
crash any 2 followers / restart 2 followers ⇒ “restart down” + “restart any 2 followers”
disconnect any follower / reconnect follower ⇒ “connect disconnected”
pause any follower / resume follower ⇒ “resume servers”
cut leader <> any follower / mend leader <> follower ⇒ “heal” + “let s = any follower”
heal n3 ⇒ “heal” + “mend n3 <> rest” + “connect n3”
heal n1, n2 ⇒ “heal” + “mend n1, n2 <> rest” + “connect n1, n2”
crash n1 for 5 ⇒ “crash n1 for 5s” + “crash n1 for 5ms”
expect count = 3 on n2 ⇒ “expect value count=3 on n2”
partition n1, n2, n3 | n3, n4, n5 ⇒ n3 can be on only one side + "cut n1, n2 <> n4, n5"
partition n1, n2 | n2, rest ⇒ "cut n1 <> n3, n4, n5"
expect leader in majority ⇒ "expect leader n1, n2, n3"
expect leader majority ⇒ "expect leader n1, n2, n3"
await leader.term > any follower.term ⇒ "await leader.currentTerm > n1.currentTerm"
crash n1 n3 followers ⇒ “n3” and “followers” are two selectors
stop dropping ⇒ "heal" + "link all loss 0%"
stop both followers ⇒ "crash followers"
stop another follower ⇒ "crash any follower"
crash majority followers ⇒ “majority” and “followers” are two selectors
sleep 2; wiat 5 ⇒ “wait 2s”
duplicate heartbeats from n1 to n2 ⇒ “link n1 > n2 duplicate 100%”
add server ⇒ “spares 1” + “add n6”
add 2 servers ⇒ “spares 1”
kill leader n1 ⇒ “leader” and “n1” are two selectors
add learner s4 ⇒ “add n4 as learner” + “spares 1” + “add n6 as learner”
add witness s4 ⇒ “add n6 as witness”
add server as learner ⇒ “add n6 as learner”
let f = any follower / add learner $f ⇒ “add n6 as learner” + “add $f as learner”
add node 4 as learner ⇒ “spares 1”
partition n1 and n2 ⇒ “partition n1, n2 | rest” + “cut n1 <> n2”
partition n1 from n3 ⇒ “cut n1 <> n3”
partition s1,s2 s3,s4,s5 ⇒ “partition n1, n2 | rest”
partition c1 from followers ⇒ “cut c1 <> followers”
partition leader from minority ⇒ “cut leader <> minority”
drop heartbeats from leader to followers ⇒ “cut leader > followers”
drop heartbeats from n2 to n1 ⇒ “cut n2 > n1”
drop AppendEntries n1 > n2, n3 ⇒ “cut n1 > n2, n3”
delay heartbeat from leader to followers 100 ⇒ “link leader > followers latency 100”
call c1 get x from n3 ⇒ “to n3” + “via n3”
delete n3 ⇒ “remove n3” + "call c1 delete
sleep 2 ⇒ “wait 2s” + “wait 2ms”
isolate n4 and n5 ⇒ “partition n4, n5 | rest” + “disconnect n4, n5”
retry c1 ⇒ retries by itself
join n6 ⇒ “add n6”
join s4 as learner ⇒ “add n4”
read x from node 3 ⇒ “via n3”
leave n3 ⇒ “remove n3”`),
)('offers nothing for %s, and names the choices', (typed, choices) => {
  const { lines, message } = acceptAll(typed);
  expect(lines).toBe(typed);
  for (const choice of choices.split(' + ')) expect(message).toContain(choice);
});

it.each(['n4', 'n7'])('advises no spare for %s of a sharded store, which has none', (id) =>
  expect(acceptAll(`add learner ${id}`, 'raft 1\nshards 4\n').message).toMatch(
    new RegExp(`To change the role of a member, write “add ${id} as learner”.$`),
  ),
);

it.each([
  ['nodes 7', 'Write “spares 1” in the setup, and “add n8” here.'],
  ['nodes 3  spares 2', 'the first spare is n4. To add it, write “add n4”.'],
])('advises the first spare of the setup “%s”', (setup, advice) =>
  expect(acceptAll('add server', `raft 1\n${setup}\n`).message).toContain(advice),
);

it('adds a spare that a line names', () => {
  expect(acceptAll('add server s6', 'raft 1\n').lines).toBe('spares 1 / add n6');
});

it('says to crash the servers that “stop” names, in words that parse', () => {
  const text = `${START}stop a follower`;
  const read = parse(text);
  expect(read.ok || adviceOn(text, read.errors)[0]?.message).toContain('"crash any follower" or "pause any follower"');
  expect(parse(`${START}stop The leader\nstop "the leader"\nstop the leader is gone\nstop new`).ok).toBe(true);
});

it('says where a new server’s role belongs', () => {
  const text = 'raft 1\nspares 1\nawait leader\nadd learner n6';
  const read = parse(text);
  expect(read.ok || adviceOn(text, read.errors)[0]).toMatchObject({
    message: 'Name the server first, and then its role.',
    correction: { label: 'add n6 as learner' },
  });
});

it('names “nodes” for a version that could be a number of servers', () => {
  expect(acceptAll('raft 5', '').message).toContain('"nodes 5"');
  expect(acceptAll('raft 500', '').message).not.toContain('nodes');
});

it('advises no random server for a restart in the search box', () => {
  const read = parseCommand('restart follower', setupsOf(START)[0]!);
  expect(read.ok || syntaxErrorText(read.error)).toMatch(/^Which follower\? Write “restart down”/);
});

const pair = fc.constantFrom(
  ['crash', 'restart'],
  ['kill', 'revive'],
  ['pause', 'resume'],
  ['freeze', 'unpause'],
  ['disconnect', 'connect'],
  ['unplug', 'reconnect'],
);
const target = fc.constantFrom(
  ...'follower|a follower|server|2 followers|leader|the leader|the leader server|node 3|follower n4|server S1|nodes n1 and n5'.split(
    '|',
  ),
);

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
  it(`a corrected repair ends its fault, or its line gets a warning (${runs.numRuns} scripts)`, suite, async () => {
    let repaired = 0;
    const isSafe = fc.property(fc.nat(999), pair, target, (seed, [fault, repair], who) => {
      const start = `raft 1\nseed ${seed}\nawait leader\n`;
      const { read, lines } = acceptAll(`${fault} ${who} / wait 600 / ${repair} ${who} / end`, start);
      if (!read.ok) return;
      const { world, remarks, linesWithoutEffect } = runHeadless(read.scenario, { until: null });
      const isWhole = world.unplugged.length === 0 && serversOf(world).every(({ health }) => health === 'up');
      expect(isWhole || remarks.length + linesWithoutEffect.length > 0, lines).toBe(true);
      repaired += Number(isWhole);
    });
    await fc.assert(isSafe, runs);
    expect(repaired).toBeGreaterThan(runs.numRuns / 5);
  });

it('corrects a line in the same way, whatever the script above it has done', async () => {
  const above = fc.constantFrom(
    ...'crash leader|crash any follower|restart down|cut n1 <> n2|heal|wait 1s|remove n4|call c1 put color red'.split(
      '|',
    ),
  );
  const typed = fc.constantFrom(
    ...'restart follower|restart the leader|disconnect follower|await another leader|add learner s4'.split('|'),
    ...'isolate n1, n2 from the rest|expect color = red|await committed x=1 on majority|heal leader'.split('|'),
  );
  const isSame = fc.property(fc.array(above, { minLength: 1, maxLength: 4 }), typed, (lines, line) => {
    const alone = acceptAll(line);
    const below = acceptAll(line, `${START}${lines.join('\n')}\n`);
    expect([below.lines, below.message]).toEqual([alone.lines, alone.message]);
  });
  await fc.assert(isSame, { seed: 1, numRuns: 60 });
});

it('corrects the statements of one line as it does those of several', async () => {
  const statement = fc.constantFrom(
    ...'partition n1 | rest,split n1,partition the leader,partition leader | rest,wait 1s,+5 kill all followers'.split(
      ',',
    ),
    ...'crash follower,restart the leader,restart down,crash follower n3,crash n3,isolate n1 from the rest'.split(','),
  );
  let compared = 0;
  const isSame = fc.property(fc.array(statement, { minLength: 2, maxLength: 4 }), (statements) => {
    const apart = acceptAll(statements.join(' / '));
    if (!apart.read.ok) return;
    compared++;
    expect(acceptAll(statements.join('; ')).lines).toBe(apart.lines.replaceAll(' / ', '; '));
  });
  await fc.assert(isSame, { seed: 1, numRuns: 80 });
  expect(compared).toBeGreaterThan(40);
});
