// Moments at which a server's belief, the likely reason or the likely future differs from the truth.
import { expect, it } from 'vitest';
import type { Cursor } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { pageOf, read } from '../../ui/session/page.fixture.ts';
import { pageTexts } from './pageTexts.fixture.ts';

function textsAt([setup, ...byHand]: readonly string[], at: number | Cursor): string {
  const scenario = read(['raft 1', setup, 'by hand', ...byHand].join('\n'));
  const { ask, state } = pageOf(scenario);
  ask({ type: 'load', scenario, cursor: typeof at === 'number' ? { step: at } : at });
  const { world, events, nextEvent } = state();
  return pageTexts({ world: world as World, events, nextEvents: nextEvent ? [nextEvent] : [] }).join('\n');
}

const HEALED = ['nodes 3  seed 1', '@1000 partition n1 | n2 | n3', '@3000 heal'];
const CRASHED = ['nodes 5  seed 1', '@1000 crash leader', '@1010 call c1 put x 1'];
const NO_ELECTION = ['nodes 5  seed 1  prevote on', '@1000 pause leader', '@1010 partition n1, n2 | n3, n4 | n5'];
const ONE_VOTER = ['nodes 1  seed 1  spares 1', '@1000 add n2 as learner'];
const SPLIT = 'partition leader, any follower | rest';

it.each<[name: string, run: string[], step: number, says: string, neverSays: RegExp]>([
  [
    'a partition isn’t blamed on the timeouts',
    HEALED,
    260,
    '8 elections in a row have had no winner',
    /timeouts|has voted/,
  ],
  ['a new leader isn’t judged', HEALED, 274, 'headline: n3 leads term', /elections/],
  [
    'a client whose answers are lost still reaches its server',
    ['nodes 4  seed 50', '@670 cut leader > c1', '@1970 call c1 get x'],
    264,
    'Answers from n1 don’t get through to c1.',
    /can’t reach/,
  ],
  [
    'a follower only thinks that a crashed server leads',
    CRASHED,
    155,
    'follower, thinks that n2 leads',
    /the leader is|follower of/,
  ],
  [
    'an entry stays committed when all servers forget that',
    ['nodes 3  seed 1  noop off', '@1000 call c1 put x 1', '@1500 restart servers'],
    159,
    'leader: term 2, Can’t commit',
    /not committed/i,
  ],
  [
    'the reason for a refusal isn’t guessed',
    ['nodes 3  seed 36  prevote on  check-quorum on', '@630 cut n3 <> n1', '@1130 call c1 get x', '@2130 pause n1'],
    210,
    'n2 refused.',
    /newer/,
  ],
  [
    'a voter has only heard from a crashed leader',
    ['nodes 5  seed 1  prevote on', '@1000 crash leader', '@1010 timeout any follower'],
    190,
    'Wouldn’t vote for n3, heard from a leader',
    /has a leader/,
  ],
  [
    'an old leader’s count isn’t the state of the entry',
    ['nodes 5  seed 10', `@700 ${SPLIT}`, '@760 pause n2', '@890 heal', `@1120 ${SPLIT}`],
    182,
    'n1 Can’t commit entry 2, confirmed by 2 of 5',
    /waits|stored on/,
  ],
  ['a paused leader promises no election', NO_ELECTION, 180, 'It sends no heartbeats now.', /will/],
  ['a failed PreVote promises no election', NO_ELECTION, 186, 'can’t get a majority for an election', /will/],
  [
    'the shortest timer may be restarted',
    ['nodes 5  seed 8  disk 5..20', '@1510 partition n4, n2 | rest', '@2140 crash leader'],
    371,
    'n2 is closest to its timeout: 42 ms left.',
    /time out first/,
  ],
  [
    'an old leader’s lost change of the members isn’t a fact',
    ['nodes 5  seed 1', `@1000 ${SPLIT}`, '@1800 crash leader', '@1810 remove n3', '@1820 restart down'],
    344,
    'server: n3 candidate',
    /not a member|So far only/,
  ],
  [
    'etcd’s hint isn’t read as the paper’s',
    ['nodes 3  seed 1  profile etcd', '@3000 crash any follower', '@3010 call c1 put x 1', '@3600 restart down'],
    151,
    'hint: no match from entry 2',
    /starts at entry|hint: term/,
  ],
  [
    'a disconnected leader exists, although it doesn’t count',
    ['nodes 3  seed 1', '@1000 disconnect leader', '@1010 crash leader'],
    87,
    'n2 is disconnected, so it doesn’t count as the leader.',
    /no leader now/,
  ],
  ['a redirect doesn’t say who leads', CRASHED, 155, 'from c1, and redirects it to n2.', /event: .*leads/],
  ['a learner is a server, too', ONE_VOTER, 22, 'It’s the only voter', /only server/],
  ['a leader without followers sends nothing', ONE_VOTER, 1, 'next: n1’s heartbeat is due', /sends heartbeats/],
])('%s', (_, run, step, says, neverSays) => {
  const texts = textsAt(run, step);
  expect(texts).toContain(says);
  expect(texts).not.toMatch(neverSays);
});

it('a restarted voter only assumes that there is a leader', () => {
  const run = [
    'nodes 3  lease-reads on  latency 10',
    '@0 timeout n1',
    '@95 crash n1',
    '@96 restart n3',
    '@97 timeout n2',
  ];
  const texts = Array.from({ length: 35 }, (_, step) => textsAt(run, step)).join('\n');
  expect(texts).toContain('n3 Ignores n2, assumes a leader');
  expect(texts).not.toContain('heard from');
});

it('an entry that survives an interrupted write isn’t lost', () => {
  const run = [
    'nodes 3  latency 10\nbug log-before-term\ndisk n3 1000\ndrop next RequestVote n1 > n3\ntimeout n1',
    '@35 restart n3',
  ];
  const texts = Array.from({ length: 15 }, (_, step) => textsAt(run, step)).join('\n');
  expect(texts).toContain('its log up to entry 1 from disk');
  expect(texts.match(/n3 crashes\..*/)?.[0]).toContain('its whole log is on disk');
});

it.each([
  [
    'loses what it has confirmed',
    '',
    ['@50 disk n3 lying', '@60 start n1 a', '@90 disk n3 1000', '@91 start n1 b'],
    'reported 1 log entry',
    1,
  ],
  [
    'loses no entry that an interrupted write has saved',
    'bug log-before-term',
    ['@50 disk n3 lying', '@60 start n1 a', '@90 disk n3 1000', '@91 start n1 b'],
    'its whole log is on disk',
    3,
  ],
  ['loses no vote with a snapshot', '', ['@50 disk n3 lying', '@140 snapshot n3'], 'its whole log is on disk', 1],
  [
    'loses an entry that has replaced another',
    '',
    ['@45 timeout n3', '@60 cut n3 > n1, n2', '@70 disk n3 lying', '@80 timeout n2'],
    'reported 1 log entry',
    2,
  ],
])('a lying disk %s', (_, bug, commands, says, lastIndex) => {
  const run = [`nodes 3  latency 10\n${bug}\ntimeout n1`, ...commands, '@153 restart n3'];
  const texts = textsAt(run, { tick: 153 });
  expect(texts).toContain(`its log up to entry ${lastIndex} from disk`);
  expect(texts.match(/n3 crashes\..*/)?.[0]).toContain(says);
});

it('a crash and a restart mention the snapshot', () => {
  const run = [
    'nodes 3  latency 10\ntimeout n1',
    '@200 snapshot n3',
    '@210 start n1 a',
    '@211 start n1 b',
    '@300 restart n3',
  ];
  const texts = textsAt(run, { tick: 300 });
  expect(texts).toContain('its snapshot up to entry 1 and the rest of its log are on disk');
  expect(texts).toContain('its snapshot up to entry 1 from disk. It also has entries 2 to 3, and applies them once');
});
