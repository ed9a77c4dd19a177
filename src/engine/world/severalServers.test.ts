// Conditions and amounts that name several servers or clients.
import { expect, it } from 'vitest';
import { scenarioFailures } from '../tests/scenarioFailures.fixture.ts';

// n1 leads. n2, n3 and n4 have committed 3 entries. n5, the last follower, has committed 1 and has forgotten the leader.
const LAGGING = `clerks 2
timeout n1
await applied 1 on 5
disconnect n5
call c1 put x 1
await answered
call c2 get x
await answered
await applied 3 on 4
timeout n5
let one = 1
let two = 2
let near = n2, n3
let both = n1, n2
`;

const failuresOf = (line: string) => scenarioFailures(`${LAGGING}${line}`).join();

it.each([
  'followers.commitIndex >= 1',
  'followers.commitIndex >= $one',
  'followers.lastIndex <= leader.lastIndex',
  'followers.role != leader',
  'all.commitIndex >= 1',
  'servers.voters = servers',
  '$near.leader = n1',
  '$near.commitIndex + 1 = 4',
  '3 = $near.commitIndex',
  'leader.matchIndex for followers >= 1',
  'leader.matchIndex for $near + 1 = 4',
  'applied $near.commitIndex on exactly 4',
])('%s holds', (condition) => expect(failuresOf(`expect ${condition}`)).toBe(''));

it.each([
  ['followers.commitIndex >= 2', 'n5.commitIndex is 1'],
  ['followers.commitIndex >= $two', 'n5.commitIndex is 1'],
  ['followers.commitIndex != 1', 'n5.commitIndex is 1'],
  ['$near.commitIndex < $two', 'n2.commitIndex is 3'],
  ['n5.commitIndex >= $two', 'it is 1, not at least 2'],
  ['followers.role = follower', 'n5.role is candidate'],
  ['followers.leader = n1', 'n5.leader is none'],
  ['leader.matchIndex for followers >= 2', 'n1.matchIndex for n5 is 1'],
  ['$both.matchIndex for n3 >= 0', 'only a leader has'],
  ['$both.matchIndex for n3 + 1 >= 0', 'only a leader has'],
  ['followers.commitIndex + 1 >= 0', 'differ in commitIndex (3 and 1)'],
  ['2 times followers.commitIndex >= 0', 'differ in commitIndex (3 and 1)'],
  ['9 > followers.commitIndex', 'differ in commitIndex (3 and 1)'],
  ['applied followers.commitIndex on 1', 'differ in commitIndex (3 and 1)'],
  ['down.commitIndex >= 0', 'no such server now'],
  ['down.commitIndex >= $one', 'one side has no value'],
  ['answer clerks = ok', 'was 1'],
])('%s is false: %s', (condition, reason) => expect(failuresOf(`expect ${condition}`)).toContain(reason));

it('names an amount only if the servers agree', () => {
  expect(failuresOf('let i = $near.commitIndex\nexpect $i = 3')).toBe('');
  expect(failuresOf('let i = followers.commitIndex')).toContain('this amount has no value now');
});

it('waits for the last server and the last client', () => {
  expect(failuresOf('connect n5\nawait servers.commitIndex >= 3\nexpect n5.commitIndex >= 3')).toBe('');
  expect(failuresOf('call c2 put x 2\nawait answer clerks = ok\nexpect answered')).toBe('');
});

const WITH_SPARE = 'nodes 3  spares 1\ntimeout n1\ncall c1 put x 1\nawait value x=1 on servers\n';

it.each([
  'await servers.commitIndex >= 2',
  'expect followers.commitIndex = leader.commitIndex',
  'expect servers.leader = n1',
  'expect leader.matchIndex for followers = 2',
  'let i = followers.lastIndex\nexpect $i = 2',
  'crash n3\nremove n3\nawait servers.commitIndex >= 3',
])('leaves out a server that isn’t a member: %s', (lines) => expect(scenarioFailures(WITH_SPARE + lines)).toEqual([]));

it.each([
  'expect n4.commitIndex >= 2',
  'let two = n3, n4\nexpect $two.commitIndex >= 2',
  'disconnect n4\nadd n4\nwait 100\nexpect servers.commitIndex >= 2',
])('counts a spare that is named, or has been added: %s', (lines) => {
  expect(scenarioFailures(WITH_SPARE + lines).join()).toContain('n4.commitIndex is 0');
});
