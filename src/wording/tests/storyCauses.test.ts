// A story gives the reason that decided, and its order and its marks suggest no other.
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { stageCaption } from '../captions/stageCaption.ts';
import { sourceAt, wholeStory } from './toldStory.fixture.ts';

const told = (script: string, tick: number, setup = 'seed 1001'): string[] =>
  wholeStory(
    sourceAt(`nodes 5 clerks 2 snapshot 350 ${setup}\ntimeout n1\nawait applied 1 on 5\nby hand\n${script}`, tick),
  ).slice(2);

const INHERITED = '@300 crash n3 n4 n5\n@400 call c1 put x 1\n@1400 crash n1\n@1500 restart n3 n4';

it('puts a retry’s answer below its commit', () => {
  expect(told(INHERITED, 3500).slice(-3)).toMatchInlineSnapshot(`
    [
      "- n2 committed n1’s entry 2 (put x 1).",
      "- 3 copies of c1’s request were skipped.",
      "- c1 sent “put x 1” again, and n2 answered: ok.",
    ]
  `);
});

it('replaces a failed attempt with the lasting obstacle', () => {
  expect(told(INHERITED, 3500, 'seed 1008').slice(2, 5)).toMatchInlineSnapshot(`
    [
      "c1 sent “put x 1”. [answered below]",
      "- n1 couldn’t commit “put x 1”: it could reach only n2.",
      "You crashed the leader n1.",
    ]
  `);
});

it('has no "Meanwhile" for a defeat that the action has caused, but keeps it for a win that was due', () => {
  expect(told('@300 crash n1\n@380 crash n2\n@440 crash n3', 1500).slice(4)).toMatchInlineSnapshot(`
    [
      "You crashed n3.",
      "- n5 lost 4 elections: it reached only n4.",
      "- n4 lost 3 elections: it reached only n5.",
    ]
  `);
  expect(told('@300 crash n1\n@380 crash n2\n@1400 restart n1', 1400).join()).toMatch(/Meanwhile: n\d won/);
});

it('blames paused voters, and the time only if their answers were on the way', () => {
  expect(told('@200 pause n1\n@200 pause n2\n@200 pause n3', 1200)).toMatchInlineSnapshot(`
    [
      "You paused n1, n2 and n3.",
      "- n4 lost 3 elections with 2 of 3 needed votes: no answer came from n1, n2 and n3.",
    ]
  `);
  expect(wholeStory(sourceAt('nodes 3 latency 900', 850)).join()).toContain('timed out again');
});

it('leaves the defeats of a server that disturbs the others in the order of time', () => {
  expect(told('@300 cut rest > n3\n@1200 call c1 put x 1', 2000)).toMatchInlineSnapshot(`
    [
      "You cut the link from the rest to n3.",
      "- n1 heard of term 2 from n3, and stepped down.",
      "- n3 lost 2 elections: too few of its votes arrived.",
      "- n4 won term 4, with the votes of n2 and n5.",
      "c1 sent “put x 1”.",
      "- Meanwhile: n4 heard of term 5 from n3, and stepped down.",
      "- n3 lost term 5 with 1 of 3 needed votes: its log was older than those of n1, n2, n4 and n5.",
      "- n1 timed out, and ran for leader in term 6.",
      "- n4 timed out, and ran for leader in term 7.",
      "- n1 won term 6, with the votes of n2 and n5.",
      "- n1 heard of term 7 from n4, and stepped down.",
      "- n4 won term 7, with the votes of n2 and n5.",
      "- n2 and n5 caught up with n4’s log.",
      "- n1 deleted the uncommitted entry 3 (no-op), because n4 had a different entry 3.",
      "- n1 caught up with n4’s log.",
      "- n4 committed its entry 3 (put x 1) from term 4.",
      "- c1 sent “put x 1” again, and n4 answered: ok.",
      "- Entry 5, a copy of c1’s request, was skipped.",
      "- n3 lost term 7 with 1 of 3 needed votes: its log was older than that of n1, and n2, n4 and n5 had voted for another server.",
    ]
  `);
});

const SHARDED = 'shards 4  groups 3  clerks 2\ncall c2 join 100\nawait answered\ncall c1 put drink tea\nawait answered';

it('says that a read waits for a moving shard, and later that it did', () => {
  const script = `${SHARDED}\n@2000 cut group 100 <> group 101\ncall c2 join 101\n@3000 call c1 get drink\n@4000 heal`;
  const waiting = sourceAt(script, 3990);
  expect(wholeStory(waiting).at(-1)).toContain('The request waits for shard 3, which hasn’t finished moving.');
  expect(stageCaption({ world: waiting.world, milestones: [], at: 3990, isPaused: true }).stuck).toContain(
    'Configuration 2 takes shards 2 and 3 from group 100.',
  );
  expect(wholeStory(sourceAt(script, 5000))).toContain(
    '- “get drink” waited for shard 3, which hadn’t finished moving.',
  );
});

it.each([
  ['group 101', '- 2 of 3 groups had a leader with a majority.'],
  ['group 0', '- 3 of 3 groups had a leader with a majority, and the shard controller had none.'],
])('counts the groups without the controller, after a crash of %s', (group, line) => {
  expect(wholeStory(sourceAt(`${SHARDED}\n@2000 crash ${group}`, 2001)).at(-1)).toBe(line);
});

it('has no "Meanwhile" for defeats that slow links have caused', () => {
  const script =
    'nodes 3 latency 10\ntimeout n1\nawait applied 1 on 3\nby hand\n@300 crash n1\n@380 link all latency 900';
  expect(wholeStory(sourceAt(script, 1200))).toContainEqual(expect.stringMatching(/^- n3 lost 3 elections/));
});

it('doesn’t pass "Meanwhile" on to the election that a remedy has rescued', () => {
  const story = wholeStory(sourceAt(findPresetOrLesson('timeout-too-short')!.text.replace('raft 1', ''), 2000));
  expect(story).toContain('- n2 timed out, and ran for leader in term 21.');
});

it('tells a failed attempt above the repair that came before its timeout', () => {
  const script = '@300 call c2 put x 1\n@600 partition n1 n2 c1 | n3 n4 n5 c2\n@1100 call c2 put x 2\n@1200 heal';
  const story = told(script, 1800);
  expect(story.slice(story.indexOf('You repaired the network.') - 2).slice(0, 2)).toEqual([
    'c2 sent “put x 2”. [answered below]',
    '- “put x 2” went to n1, which c2 couldn’t reach.',
  ]);
});

it('counts the answers of a partly answered group', () => {
  const script = '@300 partition n1 n2 c1 | rest\n@900 call c1 put x 1\n@900 call c2 put y 2\n@2000 crash n2';
  expect(told(script, 2100)).toContain('c1 and c2 sent 2 writes. [1 of 2 answered]');
});

it('replaces a shard’s short move with the lasting reason', LONG, () => {
  const script = `shards 4 groups 3 clerks 2\ncall c2 join 100\nawait answered\ncall c1 put drink tea\nawait answered
by hand\n@1900 cut c1 <> group 101\n@2000 call c2 join 101\n@2150 call c1 get drink\n@4000 heal`;
  const waits = wholeStory(sourceAt(script, 5000)).filter((line) => line.includes('drink” waited'));
  expect(waits).toEqual(['- “get drink” waited, because c1 was cut off from n10.']);
});

it('doesn’t say that a committed write couldn’t be committed, when only its copy is stuck', () => {
  const script = `nodes 3\nawait leader\ncall c1 put x 1\nawait answered\ndrop next answer servers > c1\ncall c1 put x 2
wait 120\ncrash followers`;
  const story = wholeStory(sourceAt(script, 3000));
  expect(story).toContain('- “put x 2” was committed.');
  expect(story.join()).not.toContain('couldn’t commit');
});
