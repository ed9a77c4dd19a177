// What people write in place of the language's own phrases, and the advice that they get.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { type Advice, adviceOn } from '../wording/scenario/advice.ts';
import { conditionExamples, scenarioReference } from '../wording/scenario/reference.ts';
import { parse } from './parse.ts';
import { replaced, spanOf } from './repairs.ts';

/** ` / ` separates lines. */
const textOf = (lines: string): string => `raft 1\n${lines.replaceAll(' / ', '\n')}`;

function adviceFor(text: string): Advice[] {
  const read = parse(text);
  return read.ok ? [] : adviceOn(text, read.errors);
}

const CASES = `
leader n1 ⇒ timeout n1; await leader n1
A is the leader ⇒ timeout n1; await leader n1
wait 500 / leader n1 ⇒ wait 500 / expect leader n1
wait for a new leader ⇒ await new leader
await new leader elected within 2s ⇒ await new leader within 2s
expect logs match ⇒ expect logs agree
let old = leader / expect old.role = follower ⇒ let old = leader / expect $old.role = follower
let old = leader / restart old ⇒ let old = leader / restart $old
old = leader ⇒ let old = leader
cut n1 n2 ⇒ cut n1 <> n2
cut n1 -> n2 ⇒ cut n1 > n2
cut n1 <-> n2 # both ⇒ cut n1 <> n2 # both
heal n1 <> n2 ⇒ mend n1 <> n2
repeat 4 call c1 put x 1 ⇒ repeat 4 { call c1 put x 1 }
repeat 4 times put x 1 # all ⇒ repeat 4 { call c1 put x 1 } # all
repeat 4 times { heal } ⇒ repeat 4 { heal }
await n1 steps down ⇒ await n1.role = follower
await n2.nextIndex[n1] = 2 ⇒ await n2.nextIndex for n1 = 2
expect leader.matchIndex[S3] >= 2 ⇒ expect leader.matchIndex for n3 >= 2
expect n4.votedFor = n4 or n5 ⇒ if not n4.votedFor = n4 { expect n4.votedFor = n5 }
nodes 3 / log n1 4 5 5 / log n2 4 6 6 6 / log n3 4 6 6 6 / heal ⇒ nodes 3 / logs 4 5 5 | 4 6 6 6 | 4 6 6 6 / heal
nodes 3 / n2.log = [1, 1] # old / n1.log = [1] / n3.log = [] ⇒ nodes 3 / logs 1 | 1 1 | - # old
heal all ⇒ heal
crash S1 ⇒ crash n1
+5 kill S1 and S2 ⇒ +5 crash n1, n2
repeat 2 { crash node 1; heal } ⇒ repeat 2 { crash n1; heal }
crash 2 followers ⇒ crash any 2 followers
crash a follower ⇒ crash any follower
n2 crashes ⇒ crash n2
start n2 ⇒ restart n2
pause n1 for 2s ⇒ pause n1; wait 2s; resume n1
partition A B | C D E ⇒ partition n1 n2 | n3 n4 n5
nodes 3 / partition {n1, n2} {n3} ⇒ nodes 3 / partition n1, n2 | n3
partition n1 from the rest ⇒ partition n1 | rest
drop AppendEntries from n1 to n2 ⇒ drop next AppendEntries n1 > n2
deliver RequestVote n1 > n3 ⇒ deliver next RequestVote n1 > n3
duplicate RequestVote from n1 to n3 ⇒ duplicate next RequestVote n1 > n3
await n3.snapshot > 0 ⇒ await n3.snapshotIndex > 0
transfer leadership to n2 ⇒ transfer n2
write x 1 ⇒ call c1 put x 1
call c2 get x ⇒ clients 2 / call c2 get x
nodes 3 clerks 2 / c3 get x ⇒ nodes 3 clients 3 / call c3 get x
nodes 3 / add learner n4 ⇒ spares 1 / nodes 3 / add n4 as learner
heal / clients 2 ⇒ clients 2 / heal
heal / prevote on ⇒ heal / switch prevote on
3 nodes ⇒ nodes 3
enable pre-vote ⇒ prevote on
election timeout 150-300 ⇒ election 150..300
election timeout 300 ⇒ election 300..600
election timeout 1s ⇒ election 1000..2000
await 200ms ⇒ wait 200ms
expect no leader n3 ⇒ expect not leader n3
expect no answered ⇒ expect not answered
expect unanswered ⇒ expect not answered
expect no violations ⇒ expect no violation
expect leader == n1 ⇒ expect leader = n1
expect leader = none ⇒ expect no leader
expect leader = n1 or leader = n2 ⇒ expect leader = n1, n2
expect n1 is not the leader ⇒ expect n1.role != leader
expect n1.state = follower ⇒ expect n1.role = follower
expect n1.commit = n2.commit ⇒ expect n1.commitIndex = n2.commitIndex
expect term = 2 ⇒ expect leader.term = 2
expect term of n2 > 1 ⇒ expect n2.term > 1
expect leaders = 1 ⇒ expect count of leaders = 1
expect n1.x = 1 ⇒ expect value x = 1 on n1
expect x != 1 on n2 ⇒ expect not value x=1 on n2
expect not committed x=1 ⇒ expect not committed x=1 on 1
expect answer c1 != 1 ⇒ expect not answer c1 = 1
nodes 3 / await committed x=1 on majority ⇒ nodes 3 / await committed x=1 on 2
logs 1|1|1|1|1|1|1 / await committed x=1 on majority ⇒ logs 1|1|1|1|1|1|1 / await committed x=1 on 4
lease reads on ⇒ lease-reads on
nodes 3  check quorum on ⇒ nodes 3  check-quorum on
read index on ⇒ read-index on
pre vote on ⇒ prevote on
await answer c1 ⇒ await answered c1
expect leader within 500 ⇒ await leader within 500
expect leader and answered ⇒ expect leader; expect answered
never leader n3 ⇒ always not leader n3
heal // at last ⇒ heal # at last
heal / by hand / @9 note Look / await leader ⇒ heal / await leader / by hand / @9 note Look
heal / by hand / @9 note Look / @9 await leader ⇒ heal / @9 await leader / by hand / @9 note Look
end / by hand / @9 note Look / kill n1 ⇒ crash n1 / end / by hand / @9 note Look
by hand / @9 heal / repeat 2 { / heal / } ⇒ repeat 2 { / heal / } / by hand / @9 heal`
  .trim()
  .split('\n')
  .map((row) => row.split(' ⇒ ') as [string, string]);

it.each(CASES)('corrects %s', (wrong, right) => {
  expect(adviceFor(textOf(wrong))[0]?.correction?.text).toBe(textOf(right));
});

it.each([
  'expect new',
  'step down',
  'lead',
  'await commit',
  'expect votes = 2',
  'expect value x!=1 on n1, n2',
  'crash n6',
  'never leader and answered',
  'nodes 3 / heal / nodes 5',
  'nodes 3  spares 1 / add n4 / await committed x=1 on majority',
  'vary nodes 3 | nodes 5 / await committed x=1 on majority',
])('guesses no other meaning for %s', (lines) => {
  expect(adviceFor(textOf(lines))).toMatchObject([
    { correction: null, message: expect.not.stringContaining('Did you mean') },
  ]);
});

it.each([
  ['await n3.log = n1.log', 'logs agree'],
  ['await n1 rejects AppendEntries', 'Only a breakpoint can wait for an event'],
  ['await leader steps down', 'Only a breakpoint can wait for an event'],
  ['await n4.votedFor = n4 or n5', 'can’t have “or”'],
  ['committed x=1 on n1', 'value x=1 on n1'],
  ['expect committed x=1 on n1', 'value x=1 on n1'],
  ['log n1 1 / log n3 1', 'one line of the setup'],
])('explains %s, which no line can say', (lines, hint) => {
  expect(adviceFor(textOf(lines))[0]).toMatchObject({ correction: null, message: expect.stringContaining(hint) });
});

it.each([
  ['await RequestVoteReply from n3 to n1', ['mend n3 > n1', 'deliver next RequestVoteReply n3 > n1']],
  ['heal; await next heartbeat leader > n2', ['mend leader > n2', 'deliver next heartbeat leader > n2']],
  ['await appendentries', ['mend n2 > n1', 'deliver next AppendEntries n2 > n1']],
  ['drop all AppendEntries n3 > n1', ['drop next AppendEntries n3 > n1', 'cut n3 > n1', 'link n3 > n1 loss 50%']],
])('names the lines that come nearest to %s', (line, forms) => {
  const message = adviceFor(textOf(line))[0]?.message ?? '';
  expect(message.match(/(?<=“)[^”]+/g), message).toEqual(forms);
  expect(adviceFor(textOf(forms.join(' / ')))).toEqual([]);
});

it('takes a majority of the servers that the run has, however the setup gives them', async () => {
  const ways = [
    (size: number) => `nodes ${size}`,
    (size: number) => `logs ${Array(size).fill(1).join('|')}`,
    (size: number) => `title "With nodes 20" / seed 4  nodes ${size}  clients 2`,
    (size: number) => `# add nodes 20 / nodes ${size} / note Now add nothing`,
  ];
  const isMajority = fc.property(fc.integer({ min: 2, max: 7 }), fc.constantFrom(...ways), (size, way) => {
    const label = adviceFor(textOf(`${way(size)} / await committed x=1 on majority`))[0]?.correction?.label;
    expect([1, 2]).toContain(2 * Number(label?.split(' ').at(-1)) - size);
  });
  await fc.assert(isMajority, { seed: 1, numRuns: 30 });
});

it('gives only advice that parses', LONG, async () => {
  const lines = [
    ...CASES.flat().filter((line) => !/ \/ |[{}]/.test(line)),
    ...(scenarioReference()[0]?.lines ?? []).filter((line) => !line.includes('\n')),
    ...conditionExamples().map((condition) => `expect ${condition}`),
  ].map((line) => line.replace(/ +#.*/, '').split(' '));
  const spoiled = fc
    .tuple(fc.constantFrom(...lines), fc.nat(), fc.constantFrom(...lines.flat()), fc.nat(3))
    .map(([words, place, other, way]) => {
      const at = place % words.length;
      const word = words[at] ?? '';
      return words.with(at, ['', other, `${word} ${other}`, word.slice(0, -1)][way] ?? '').join(' ');
    });
  const above = fc.constantFrom('nodes 5', 'let old = leader', 'heal / by hand / @5 note Look', 'by hand / @5 heal');
  let checked = 0;
  const parses = fc.property(above, spoiled, (start, line) => {
    const text = `${textOf(start)}\n${line}`;
    for (const { error, message, correction } of adviceFor(text)) {
      const words = /Did you mean (.*)\?/.exec(message)?.[1]?.match(/"[^"]+"/g) ?? [];
      const advised = words.map((word) => replaced(text, spanOf(text, error), word.slice(1, -1)));
      if (correction) advised.push(correction.text + (correction.label.endsWith('…') ? 'leader' : ''));
      for (const one of advised) expect(parse(one), one).toMatchObject({ ok: true });
      checked += advised.length;
    }
  });
  await fc.assert(parses, { seed: 1, numRuns: 1500 });
  expect(checked).toBeGreaterThan(200);
});
