// Whole stories of small runs. Each was once told wrongly, or without its reason.
import { expect, it } from 'vitest';
import { actionsBlock, currentBlock, stageBlock } from '../story/blocks.ts';
import { blockTexts, sourceAt, sourceOf, timelineAt, wholeStory } from './toldStory.fixture.ts';

const LED = 'nodes 5 clerks 2 snapshot 350 seed 1001\ntimeout n1\nawait applied 1 on 5\nby hand';
/** Leaves out the first election. */
const told = (script: string, tick: number): string[] => wholeStory(sourceAt(`${LED}\n${script}`, tick)).slice(2);

const SPLIT = '@200 partition n1, n2, c1 | n3, n4, n5, c2';

it('puts a deletion above the catching up and the retry, and says why it happened', () => {
  expect(
    told(`${SPLIT}\n@210 call c1 put seat alice\n@700 call c2 put seat bob\n@886 heal`, 1600),
  ).toMatchInlineSnapshot(`
    [
      "You cut c1, n1 and n2 off from the other servers.",
      "c1 sent “put seat alice”. [answered below]",
      "- n1 couldn’t commit “put seat alice”: it could reach only n2.",
      "- n4 won term 3, with the votes of n3 and n5.",
      "c2 sent “put seat bob”. [ok]",
      "You repaired the network.",
      "- n1 heard of term 3 from n4, and stepped down.",
      "- n1 and n2 deleted the uncommitted entries 2 and 3 (copies of put seat alice), because n4 had a different entry 2.",
      "- n1 and n2 caught up with n4’s log.",
      "- c1 sent “put seat alice” again, and n4 answered: ok.",
    ]
  `);
});

it('keeps the retry of a deleted write in a long story, also when that has shrunk', () => {
  const script = `${SPLIT}\n@600 call c1 put x 2\n@800 call c2 put x 3\n@1000 crash leader\n@1500 heal\n@1500 restart down\n@3000 pause n2`;
  expect(told(script, 3010)).toMatchInlineSnapshot(`
    [
      "You cut c1, n1 and n2 off from the other servers.",
      "- n4 won term 3, with the votes of n3 and n5.",
      "c1 sent “put x 2”. [answered below]",
      "- n1 couldn’t commit “put x 2”: it could reach only n2.",
      "c2 sent “put x 3”. [ok]",
      "You crashed the leader n4.",
      "- n3 lost 2 elections: it reached only n5.",
      "- n5 lost term 5: it reached only n3.",
      "You repaired the network.",
      "You restarted n4.",
      "- n1 heard of term 5 from n5, and stepped down.",
      "- n5 won term 6, with the votes of n2 and n4.",
      "- n1 and n2 deleted the uncommitted entries 2 to 4 (copies of put x 2), because n5 had a different entry 2.",
      "- c1 sent “put x 2” again, and n5 answered: ok.",
      "You paused n2.",
      "- n5 kept a majority: 4 of 5 voters.",
    ]
  `);
});

it('lets nobody catch up who has missed only the old leader’s entries, and keeps the fault named', () => {
  const script = `${SPLIT}\n@300 call c1 put x 1`;
  const block = stageBlock(sourceAt(`${LED}\n${script}`, 900));
  expect(
    blockTexts({ ...block, rows: block.rows.filter(({ key }) => block.major.includes(key)) }),
  ).toMatchInlineSnapshot(`
    [
      "You cut c1, n1 and n2 off from the other servers.",
      "c1 sent “put x 1”.",
      "- n4 won term 3, with the votes of n3 and n5.",
      "… Copy to a majority. Only n1 and n2 have the entry.",
    ]
  `);
  expect(told(script, 900).join()).not.toContain('caught up');
});

it('says that a candidate’s log was too old', () => {
  expect(
    told('@200 crash n3\n@300 call c1 put seat alice\n@600 restart n3\n@601 timeout n3', 1400),
  ).toMatchInlineSnapshot(`
    [
      "You crashed n3.",
      "- n1 kept a majority: 4 of 5 voters.",
      "c1 sent “put seat alice”. [ok]",
      "You restarted n3.",
      "You made n3 time out.",
      "- n1 heard of term 2 from n3, and stepped down.",
      "- n3 lost term 2 with 1 of 3 needed votes: its log was older than those of n1, n2, n4 and n5.",
      "- n5 timed out, and ran for leader in term 3.",
      "- n5 won term 3, with the votes of n1 and n2.",
      "- n3 caught up with n5’s log.",
    ]
  `);
});

it('names the server that has deposed a leader, and leads from a lost election to a refusal', () => {
  const script = '@200 disconnect n3\n@300 call c1 put seat alice\n@1200 connect n3';
  expect(told(script, 2000)).toMatchInlineSnapshot(`
    [
      "You disconnected n3.",
      "- n3 lost 4 elections: it reached no other voter.",
      "c1 sent “put seat alice”. [ok]",
      "You reconnected n3.",
      "- n1 heard of term 5 from n3, and stepped down.",
      "- n4 lost term 2: it became a follower before it had enough votes.",
      "- n1 and n2 timed out, and ran for leader in term 7.",
      "- n3 lost term 6 with 1 of 3 needed votes: its log was older than those of n1, n2, n4 and n5.",
      "- n2 won term 7, with the votes of n4 and n5.",
      "- n3 caught up with n2’s log.",
    ]
  `);
  const timeline = timelineAt(`${LED}\n${script}`, 2000);
  const { why } = currentBlock(sourceOf(timeline)).rows.find(({ text }) => text.includes('older')) ?? {};
  expect(timeline.window.events.find(({ step, n }) => step === why?.step && n === why.n)?.type).toBe('VoteRefused');
});

it('says what holds after an action that has no consequence', () => {
  expect(told('@300 cut n2 > n4', 900)).toEqual([
    'You cut the link from n2 to n4.',
    '- Leader n1 could reach every voter.',
  ]);
  expect(wholeStory(sourceAt('clerks 0  noop off\ntimeout n1\n@200 crash n1\n@900 restart n1', 1200)).at(-1)).toMatch(
    /^- n1 came back, and followed n\d in term 2\.$/,
  );
});

it('gives the new majority after a server was added', () => {
  expect(wholeStory(sourceAt('nodes 5  spares 1\ntimeout n1\n@200 add n6', 900))).toContain(
    '- n6 became a voter. From then on, a majority was 4 of 6.',
  );
});

it('counts eleven quick writes as one series, and tells their snapshot', () => {
  const writes = Array.from({ length: 11 }, (_, i) => `@${200 + 15 * i} call c${1 + (i % 2)} put x ${i}`);
  expect(told(writes.join('\n'), 1200)).toMatchInlineSnapshot(`
    [
      "c1 and c2 sent 11 writes.",
      "- c1 and c2 got 11 answers.",
      "- n1 and n3 replaced the entries up to 9 with a snapshot.",
      "- n2, n4 and n5 replaced the entries up to 10 with a snapshot.",
    ]
  `);
});

it('keeps an election above the actions that came after it, as in Figure 8', () => {
  const script =
    'clerks 0  noop off  latency 5\ntimeout n1\nawait leader\npartition n1, n2 | rest\nstart n1 a\nwait 10\ncrash n1\ntimeout n5\nawait leader n5\ndisconnect n5\nstart n5 b';
  expect(wholeStory(sourceAt(script, 60))).toMatchInlineSnapshot(`
    [
      "The scenario made n1 time out.",
      "- n1 won term 1, with the votes of n2 and n3.",
      "The scenario cut n1 and n2 off from the other servers.",
      "The scenario proposed “a” to n1.",
      "The scenario crashed the leader n1.",
      "The scenario made n5 time out.",
      "- n5 won term 2, with the votes of n3 and n4.",
      "- n1 couldn’t commit “a”: it had crashed.",
      "The scenario disconnected the leader n5.",
      "The scenario proposed “b” to n5.",
      "✓ Append “b” to n5’s log",
      "… Copy to a majority. Only n5 has the entry.",
    ]
  `);
});

it('keeps a line in its place when its oldest outcomes are only counted', () => {
  const rows = (tick: number) => wholeStory(sourceAt('nodes 3\ncrash n2, n3\n@1000 crash n2', tick)).slice(1);
  const wanted = [
    expect.stringMatching(/^- n1 lost \d+ elections/),
    '- The scenario then tried “Crash n2”, which had no effect.',
  ];
  expect([rows(1500), rows(15_000)]).toEqual([wanted, wanted]);
});

it('lets a single voter run before it wins', () => {
  expect(
    wholeStory(sourceAt('nodes 1\nawait leader\nwait 300; crash n1\nwait 100; restart n1', 1700)).slice(-2),
  ).toEqual(['- n1 timed out, and ran for leader in term 2.', '- n1 won term 2 with its own vote.']);
});

it.each(['crash', 'restart'])('doesn’t blame the voters after a candidate’s %s', (fault) => {
  expect(wholeStory(sourceAt(`nodes 3\ntimeout n1\n@200 timeout n2\n@205 ${fault} n2`, 230))).toContain(
    '- n2 lost term 2: it crashed during the vote.',
  );
});

it('calls a vote split if the candidates together had just enough votes', () => {
  const script = 'nodes 4  latency 5\ncrash n4\ncut n1 > n3\ncut n2 > n3\ntimeout n1, n2, n3';
  expect(wholeStory(sourceAt(script, 100)).at(-1)).toBe('- The vote in term 1 was split between n1, n2 and n3.');
});

it('doesn’t say that a request was sent again if it was only redirected', () => {
  expect(told('@200 call c1 put x 1 to n2\n@200 crash n5', 600)).toMatchInlineSnapshot(`
    [
      "c1 sent “put x 1” to n2.",
      "You crashed n5.",
      "- n1 kept a majority: 4 of 5 voters.",
      "- c1 got its answer to “put x 1”: ok.",
    ]
  `);
});

it('says that servers had missed no entry only if none of them had', () => {
  const after = (first: string) => told(`${first}\n@400 crash n4\n@450 restart n4, n5`, 451).at(-1);
  expect(after('@390 crash n5')).toBe('- n4 and n5 had missed no entry.');
  expect(after('@200 crash n5\n@260 call c1 put x 1')).not.toContain('missed');
});

it('says who has answered a stale read, and that it broke a guarantee', () => {
  const script = `bug local-read\n${LED}\n${SPLIT}\n@900 call c2 put x 2\n@1500 call c1 get x via n1\n@1501 note Now`;
  expect(blockTexts(currentBlock(sourceAt(script, 1600)))).toMatchInlineSnapshot(`
    [
      "c1 sent “get x” to n1.",
      "> Now",
      "- The guarantee “No Stale Reads” was broken.",
      "- c1 got its answer to “get x” from n1, without an entry: x doesn’t exist.",
    ]
  `);
});

it('doesn’t call a follower’s reply a heartbeat', () => {
  expect(told('@300 drop next AppendEntriesReply n2 > n1', 400)[0]).toBe('You dropped n2’s AppendEntriesReply to n1.');
});

it('says that a write has survived if only its retry is deleted', () => {
  const script = `nodes 5 latency 10
    timeout n1; await applied 1 on 5; call c1 put x 1; await n3.lastIndex = 2
    partition n1, n2, c1 | rest; await n1.lastIndex = 3; await applied 3 on 3; heal`;
  expect(wholeStory(sourceAt(script, 2000)).join('\n')).toMatch(
    /deleted the uncommitted entry 3 .* “put x 1” has an earlier copy, which is committed as entry 2\./,
  );
});

it.each([
  ['installed', 'crash n3; start n1 a; await applied 2 on 2; snapshot n1; wait 100; restart n3'],
  ['deleted', 'disconnect n1; start n1 a; wait 50; crash n1; heal; await leader; restart n1'],
])('says that a server came back before what it %s', (verb, script) => {
  const story = wholeStory(sourceAt(`nodes 3\ntimeout n1; await applied 1 on 3; ${script}`, 2000));
  expect(story.join('\n')).toMatch(new RegExp(`came back.*\n.* ${verb} `));
});

const THREE = 'nodes 3\ntimeout n1\nawait applied 1 on 3';
const toldOfThree = (script: string, tick: number) => wholeStory(sourceAt(`${THREE}\n${script}`, tick)).slice(2);

it('says who has committed the entry of a fallen leader, and tells a retry before its copy', () => {
  expect(told('@300 call c1 put x 1\n@335 crash n1\n@1500 restart n1', 1500).slice(0, 6)).toEqual([
    'c1 sent “put x 1”.',
    'You crashed the leader n1.',
    '- n4 won term 2, with the votes of n2 and n5.',
    '- n4 committed n1’s entry 2 (put x 1).',
    '- c1 sent “put x 1” again, and n4 answered: ok.',
    '- Entry 4, a copy of c1’s request, was skipped.',
  ]);
});

it('says that the entry of a fallen leader was lost, and not that the request missed it', () => {
  const story = toldOfThree('cut n1 > n2, n3; call c1 put x 1; await n1.lastIndex = 2; crash n1; wait 900', 1200);
  expect(story).toContain('- n1’s entry 2 (put x 1) was lost: a later leader’s log was committed without it.');
  expect(story.join()).not.toContain('went to n1');
  expect(told('@300 call c1 put x 1\n@305 crash n1', 1500)).toContain('- “put x 1” went to n1, which had crashed.');
});

it('doesn’t say that a removed server has crashed', () => {
  const story = told('@200 call c1 put a 1\n@400 remove n1 then stop\n@900 call c1 get a', 2500);
  expect(story).toContain('- “get a” went to n1, which had been removed.');
  expect(story.join()).not.toContain('crashed');
});

it('gives no voter a veto', () => {
  const script = '@200 crash n3, n4\n@300 call c1 put x 1\n@600 crash n1, n2\n@600 restart n3, n4\n@600 timeout n3';
  expect(told(script, 700).at(-1)).toBe(
    '- n3 lost term 2 with 2 of 3 needed votes: its log was older than that of n5, and no answer came from n1 and n2.',
  );
});

it('names the list of voters that fell short', () => {
  const script = `nodes 3 spares 2 latency 10 election 2000..3000
    timeout n1; @300 crash n4, n5; @310 replace n2, n3 by n4, n5; @500 timeout n2`;
  expect(wholeStory(sourceAt(script, 900)).at(-1)).toBe(
    '- n2 lost term 2 with 1 of 2 needed votes from the new voters: no answer came from n4 and n5.',
  );
});

it('counts the candidate’s own vote among those that were given', () => {
  expect(wholeStory(sourceAt('nodes 3\ncrash n3; cut n2 > n1; timeout n1', 100)).at(-1)).toBe(
    '- n1 lost term 1: too few of its votes arrived.',
  );
});

it('tells why a server that was made to run has lost to a quicker one', () => {
  const script = 'nodes 3 latency 30\nlink n2 <> n3 latency 5; timeout n1; wait 10; timeout n2';
  expect(wholeStory(sourceAt(script, 140)).at(-1)).toBe(
    '- n1 lost term 1 with 1 of 2 needed votes: n2 and n3 had voted for another server.',
  );
});

it('counts an isolated server’s defeats under its fault, so that the writes beside it share a row', () => {
  const writes = [1, 2, 3, 4, 5, 6].map((i) => `@${100 + i * 200} call c1 put x ${i}`);
  expect(told(`@200 disconnect n3\n${writes.join('\n')}\n@1600 pause n2`, 1600).slice(0, 3)).toEqual([
    'You disconnected n3.',
    '- n3 lost 6 elections: it reached no other voter.',
    'c1 sent 6 writes. [all answered]',
  ]);
});

it('marks an election that was due before the action above it, but not one that the action made possible', () => {
  expect(told('@300 crash n1\n@380 cut n2 <> n3', 700)[3]).toMatch(/^- Meanwhile: n5 timed out/);
  expect(told('@300 crash n1, n2, n3\n@380 restart n2', 900).join()).not.toContain('Meanwhile');
});

it('tells an answer once', () => {
  const answers = (story: string[]) => story.filter((row) => /\bok\b/.test(row));
  for (const tick of [600, 1300]) {
    expect(answers(told('@300 call c1 put x 1\n@355 crash n4\n@700 restart n4', tick))).toEqual([
      'c1 sent “put x 1”. [ok]',
    ]);
    expect(answers(toldOfThree('@200 crash n3; call c1 put x 1; @900 restart n3', tick))).toHaveLength(1);
  }
});

it('moves a `next` fault below the request that it has hit, also in a question’s list', () => {
  const script = `${THREE}\n@200 drop next answer n1 > c1\n@400 call c1 put x 2`;
  const actions = (tick: number) =>
    actionsBlock(sourceAt(script, tick))
      .actions.map(({ text }) => text)
      .slice(1);
  expect(actions(401)).toEqual([expect.stringContaining('chose to drop'), 'c1 sent “put x 2”.']);
  expect(actions(600)).toEqual(['c1 sent “put x 2”.', 'The scenario dropped n1’s answer to c1.']);
  expect(wholeStory(sourceAt(script, 600)).slice(2, 4)).toEqual(actions(600));
});

it.each([
  ['disconnect n3', 'mend n1 <> n3'],
  ['crash n3', 'heal'],
  ['cut n1 > n2', 'connect n2'],
  ['cut n1 > n2', 'cut n1 > n2'],
  ['disconnect n3', 'disconnect n3'],
])('says that after “%s”, “%s” had no effect', (first, second) => {
  const story = toldOfThree(`@200 ${first}; @260 ${second}`, 260);
  expect(story.filter((row) => row.startsWith('The scenario'))).toHaveLength(1);
  expect(story.at(-1)).toMatch(/had no effect\.$/);
});

it('doesn’t reassure after a failure', () => {
  expect(told('@300 cut n1 <> n2', 800).join()).not.toContain('kept a majority');
  expect(told('@300 crash n3\n@400 transfer n3', 1000).at(-1)).toBe('- n1 gave up handing the lead to n3.');
  expect(toldOfThree('@300 cut n2, n3 > n1', 310).at(-1)).toBe('- Leader n1 could get no answer from another voter.');
});

it('claims nothing about logs that only holds with Raft’s guarantees', () => {
  expect(wholeStory(sourceAt(`bug no-log-check\n${LED}\n@300 cut n1 <> n2`, 1300)).join()).not.toContain('uncommitted');
  const wiped = `call c1 put x 1; await committed x=1 on 3; crash servers; wipe n2 n3; restart n2 n3; await leader
    call c1 put y 2; await answered; restart n1`;
  expect(toldOfThree(wiped, 3000).join()).toMatch(/restarted n1(?!.*missed no entry)/);
});

it('names only the clients that had been sending random requests', () => {
  expect(told('@200 workload c1\n@400 workload off', 400)).toContain('c1 stopped sending random requests.');
});

it('calls no vote split if no request has arrived', () => {
  expect(wholeStory(sourceAt('nodes 3 loss 100%\ntimeout n1, n2', 100)).slice(1)).toEqual([
    '- n1 lost term 1: it reached no other voter.',
    '- n2 lost term 1: it reached no other voter.',
  ]);
});

it('names the request whose steps stand below another action', () => {
  expect(told('@300 call c1 put x 1\n@310 crash n5', 311)).toContain('… “put x 1”: Reach the leader');
});
