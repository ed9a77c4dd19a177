// A correction does what the typed words evidently mean. Otherwise there is none, and the message names the choices.
import fc from 'fast-check';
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
crash follower / wait 500 / restart follower ⇒ crash any follower / wait 500 / restart down
crash 2 followers / restart 2 followers ⇒ crash any 2 followers / restart down
crash server; reboot server ⇒ crash any server; restart down
crash a follower / restart down / kill follower / revive the follower ⇒ crash any follower / restart down / crash any follower / restart down
disconnect follower / reconnect follower ⇒ disconnect any follower / connect disconnected
pause follower / resume follower ⇒ pause any follower / resume servers
crash follower / wipe follower / restore follower ⇒ crash any follower / wipe down / restore down
demote follower / promote follower ⇒ demote any follower / promote learners
kill the leader / restart the leader ⇒ crash leader / restart down
crash leader / restart crashed leader ⇒ crash leader / restart down
crash n1 / restart crashed servers ⇒ crash n1 / restart down
crash follower n3 ⇒ crash n3
crash server s3 ⇒ crash n3
crash n3 / restart follower n3 ⇒ crash n3 / restart n3
remove server leader ⇒ remove leader
crash the leader server ⇒ crash leader
crash nodes n1 and n2 ⇒ crash n1, n2
kill all followers ⇒ crash followers
let f = follower n3 ⇒ let f = n3
expect value x=1 on nodes n1 and n2 ⇒ expect value x=1 on n1, n2
partition the leader ⇒ partition leader | rest
split leader # now ⇒ partition leader | rest # now
partition n1 | rest; wait 1s; split n1 ⇒ partition n1 | rest; wait 1s; partition n1 | rest
crash leader / restart c1 / restart the leader ⇒ crash leader / restart c1 / restart down
+1s\tsplit n1 ⇒ +1s\tpartition n1 | rest
put x "a # b"; kill follower n3 ⇒ call c1 put x "a # b"; crash n3
put url "http://example.org/a" ⇒ call c1 put url "http://example.org/a"
expect value x="a\tb" on nodes n1, n2 ⇒ expect value x="a\tb" on n1, n2
split followers | leader ⇒ partition leader | rest
split leader from followers ⇒ partition leader | rest
isolate n1, n2, n3 from the rest ⇒ partition n1, n2, n3 | rest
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
crash leader / crash any follower / restart c1 / wait 1s / expect new leader ⇒ crash leader / crash any follower / restart c1 / wait 1s / expect leader
crash n1 / restart n1 / pause leader / await leader changes within 1s ⇒ crash n1 / restart n1 / pause leader / await leader within 1s
cut n1 <> n2 / crash leader / heal / await new leader ⇒ cut n1 <> n2 / crash leader / heal / await leader
crash leader / wait 1s / crash follower / remove down / await new leader ⇒ crash leader / wait 1s / crash any follower / remove down / await leader
recover n4, n5 / add learner n1 ⇒ recover n4, n5 / add n1 as learner
add learner c1 ⇒ add c1 as learner
ad n4 as learner ⇒ add n4 as learner
add n4 as leaner ⇒ add n4 as learner
add n4, n5 as witnes ⇒ add n4, n5 as witness
remove n4 / add learner s4 ⇒ remove n4 / add n4 as learner
partition leader | rest / await new leader ⇒ partition leader | rest / let previous = leader; await leader != $previous`),
)('still corrects %s', (typed, meant) => expect(acceptAll(typed).lines).toBe(meant));

it.each(
  rowsOf(`
restart follower ⇒ “restart down”
crash leader / crash any follower / restart follower ⇒ “restart down”
nemesis / crash any follower / restart follower ⇒ “restart down”
cut leader <> any follower / mend leader <> follower ⇒ “heal” + “let s = any follower”
cut leader <> rest / wait 1s / heal leader ⇒ “heal”
disk any follower 500 / disk follower 0 ⇒ “let s = any follower”
link leader <> n1 latency 200 / link leader <> follower latency 10 ⇒ “let s = any follower”
disconnect any follower / disconnect follower ⇒ “any 2 followers”
crash leader / crash n1 / restart n1 / restart the leader ⇒ “restart down”
cut leader <> rest / wait 2s / mend the leader <> rest ⇒ “heal”
cut leader <> rest / +2s note Later / mend the leader <> rest ⇒ “heal”
cut leader <> rest / @3s stop Look / mend the leader <> rest ⇒ “heal”
sleep 2; wiat 5 ⇒ “wait 2s”
duplicate heartbeats from n1 to n2 ⇒ “link n1 > n2 duplicate 100%”
cut n1 <> n2, n3 / mend n1 <> n2 / mend n1 <> n3 / cut leader <> rest / wait 2s / heal leader ⇒ “heal”
add server ⇒ “spares 1” + “add n6”
add 2 servers ⇒ “spares 1”
kill leader n1 ⇒ “leader” and “n1” are two selectors
partition leader | rest / wait 1s / await new leader ⇒ “let old = leader” + “await leader != $old”
crash leader / restart down / expect no new leader ⇒ “expect not leader != $old” here
crash leader / restart down / await new leader within 2s ⇒ “await leader != $old within 2s” here
crash leader / by hand / @1s restart down / @2s expect new leader ⇒ “expect leader != $old” here
partition leader | rest / wait 1s / await new leader within 2s ⇒ “await leader != $old within 2s” here
partition leader | rest / wait 1s / await new leader in 20s ⇒ “await leader != $old within 20s” here
partition leader | rest / wait 1s / awiat answered within 3s; await new leader ⇒ “await leader != $old” here
add learner n4, n6 ⇒ “spares 1”
transfer n3 / +500 await new leader ⇒ “let old = leader”
pause leader / wait 10 / resume n2 / expect new leader ⇒ “let old = leader”
disconnect leader / heal / await leader changes within 1s ⇒ “let old = leader”
crash leader / wait 1s / partition leader | rest / await new leader ⇒ “let old = leader”
nemesis crash, restart / crash leader / wait 5s / await new leader ⇒ “let old = leader”
add learner s4 ⇒ n4 is a member + “add n4 as learner” + “spares 1” + “add n6 as learner”
add witness s4 ⇒ n4 is a member + “add n6 as witness”
remove n2 / add learner s4 ⇒ n4 is a member
add node 4 as learner ⇒ “spares 1”
partition n1 and n2 ⇒ “partition n1, n2 | rest” + “cut n1 <> n2”
partition n1 from n3 ⇒ “cut n1 <> n3”
partition s1,s2 s3,s4,s5 ⇒ “partition n1, n2 | rest”
partition {n1, n2} {n3} ⇒ “partition n1, n2 | n3 | rest”
link n1, n2 <> others loss 10% ⇒ “rest” would include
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
cut n4 <> n5 / isolate n1, n2 from the rest ⇒ “rest” would include
leave n3 ⇒ “remove n3”`),
)('offers nothing for %s, and names the choices', (typed, choices) => {
  const { lines, message } = acceptAll(typed);
  expect(lines).toBe(typed);
  for (const choice of choices.split(' + ')) expect(message).toContain(choice);
});

it('suggests no other word that would leave servers on no side', () => {
  const text = `${START}isolate leader`;
  const read = parse(text);
  expect(read.ok || adviceOn(text, read.errors)[0]?.message).toMatch(/Did you mean "disconnect"\?$/);
});

it.each(['n4', 'n7'])('advises no spare for %s of a sharded store, which has none', (id) =>
  expect(acceptAll(`add learner ${id}`, 'raft 1\nshards 4\n').message).toMatch(
    new RegExp(`To change its role, write “add ${id} as learner”.$`),
  ),
);

it.each([1, 2, 3])('advises a spare that no earlier line adds, with %i in the setup', (spares) => {
  const { message } = acceptAll('add n6 / wait 1s / add learner n4', `raft 1\nspares ${spares}\nawait leader\n`);
  expect(message).toContain('write “add n7 as learner”, which needs “spares 2” or more in the setup.');
});

it('the advised line adds a server that is no member yet, and parses with the advised setup', () => {
  const scripts = fc.record({
    nodes: fc.integer({ min: 1, max: 7 }),
    added: fc.shuffledSubarray([1, 2, 3, 4]),
    role: fc.constantFrom('learner', 'witness'),
  });
  const isUnused = fc.property(scripts, ({ nodes, added, role }) => {
    const ids = added.map((number) => `n${nodes + number}`);
    const start = `raft 1\nnodes ${nodes}  spares ${Math.max(0, ...added)}\n`;
    const { message = '' } = acceptAll([...ids.map((id) => `add ${id}`), `add ${role} n1`].join(' / '), start);
    const [, line, id, setupLine] = /new server, write “(add (n\d+) .*?)”.*“(spares \d+)”/.exec(message) ?? [];
    expect(Number(id?.slice(1))).toBeGreaterThan(nodes);
    expect(ids).not.toContain(id);
    expect(parse(`raft 1\nnodes ${nodes}  ${setupLine}\n${line}`).ok).toBe(true);
  });
  fc.assert(isUnused, { seed: 1, numRuns: 40 });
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
  it(`a corrected repair ends its fault, or its line gets a warning (${runs.numRuns} scripts)`, suite, () => {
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
    fc.assert(isSafe, runs);
    expect(repaired).toBeGreaterThan(runs.numRuns / 2);
  });

const leaderFault = fc.constantFrom('crash leader', 'pause leader', 'disconnect leader', 'partition leader | rest');
const laterLine = fc.constantFrom(
  ...'wait 10,wait 600,await leader,restart down,resume servers,connect disconnected,heal,crash any follower'.split(
    ',',
  ),
);

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
  it(`a corrected wait for a new leader never ends at the old one (${runs.numRuns} scripts)`, suite, () => {
    let compared = 0;
    const lines = fc.array(laterLine, { maxLength: 3 });
    const isNew = fc.property(fc.nat(999), leaderFault, lines, (seed, fault, later) => {
      const start = `raft 1\nseed ${seed}\nawait leader\n`;
      const corrected = acceptAll([fault, ...later, 'await new leader'].join(' / '), start);
      if (!corrected.read.ok) return;
      const script = corrected.lines.replaceAll(' / ', '\n');
      const passes = (check: string) => {
        const read = parse(`${start}let old = leader\n${script}\n${check}\nend`);
        return read.ok && runHeadless(read.scenario, { until: null }).ok;
      };
      // A wait that fails misleads nobody.
      if (!passes('')) return;
      compared++;
      expect(passes('expect leader != $old'), corrected.lines).toBe(true);
    });
    fc.assert(isNew, runs);
    expect(compared).toBeGreaterThan(runs.numRuns / 4);
  });

it('corrects the statements of one line as it does those of several', () => {
  const statement = fc.constantFrom(
    ...'partition n1 | rest,split n1,partition the leader,partition leader | rest,wait 1s,+5 kill all followers'.split(
      ',',
    ),
    ...'crash follower,restart follower,restart down,crash follower n3,crash n3,isolate n1 from the rest'.split(','),
  );
  let compared = 0;
  const isSame = fc.property(fc.array(statement, { minLength: 2, maxLength: 4 }), (statements) => {
    const apart = acceptAll(statements.join(' / '));
    if (!apart.read.ok) return;
    compared++;
    expect(acceptAll(statements.join('; ')).lines).toBe(apart.lines.replaceAll(' / ', '; '));
  });
  fc.assert(isSame, { seed: 1, numRuns: 80 });
  expect(compared).toBeGreaterThan(40);
});
