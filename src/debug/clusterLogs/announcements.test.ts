// Consul's “New leader elected” comes by gossip, so it may be about an earlier election. Times are in seconds.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { electionsTitle } from './electionTexts.ts';
import { analyzeLogLines } from './logs.fixture.ts';
import { clusterWith, election } from './report.fixture.ts';

const line = (s: number, text: string) =>
  `${new Date(Date.UTC(2030, 0, 1) + s * 1000).toISOString()} [INFO]  agent.server.raft: ${text}`;
const address = (n: number) => `192.0.2.${n}:8300`;
const SERVERS = [1, 2, 3];

const labels = (s: number) =>
  SERVERS.map((n) => line(s, `Adding LAN server: server="s${n} (Addr: tcp/${address(n)}) (DC: dc1)"`));
const announces = (s: number, n: number) => line(s, `New leader elected: payload=s${n}`);
const becomesFollower = (s: number, n: number) =>
  line(s, `entering follower state: follower="Node at ${address(n)} [Follower]" leader-address= leader-id=`);
const starts = (s: number, n: number) => {
  const servers = SERVERS.map((id) => `{Suffrage:Voter ID:id${id} Address:${address(id)}}`).join(' ');
  return [line(s, `initial configuration: index=1 servers="[${servers}]"`), becomesFollower(s, n), ...labels(s)];
};
const stands = (s: number, n: number, term: number) => [
  line(s, 'heartbeat timeout reached, starting election: last-leader='),
  line(s, `entering candidate state: node="Node at ${address(n)} [Candidate]" term=${term}`),
];
const wins = (s: number, n: number, term: number) => [
  ...stands(s, n, term),
  line(s, `election won: term=${term} tally=2`),
  line(s, `entering leader state: leader="Node at ${address(n)} [Leader]"`),
  announces(s, n),
];

function summary(files: string[][]) {
  return analyzeLogLines(files).map(({ elections, status }) => ({
    elections: elections.map(({ term, leader, previous, time }) => ({ term, leader, previous, time })),
    leader: status.leader,
    term: status.term,
  }));
}

it('old announcements in a returning member’s log change no election, winner or leader', async () => {
  const winners = fc.array(fc.constantFrom(1, 3), { minLength: 1, maxLength: 4 });
  const replayed = fc.array(fc.tuple(fc.constantFrom(...SERVERS), fc.constantFrom(0, 0.001, 2)), {
    minLength: 1,
    maxLength: 4,
  });
  const earlierLife = fc.constantFrom([], starts(0, 2), [...starts(0, 2), ...stands(5, 2, 2)]);
  const isHarmless = fc.property(winners, replayed, earlierLife, (order, old, before) => {
    const others = [1, 3].map((n) => [
      ...starts(0, n),
      ...order.flatMap((winner, i) => {
        const s = 60 * (i + 1);
        const restart = order[i - 1] === n ? starts(s - 10, n) : [];
        return [...restart, ...(winner === n ? wins(s, n, i + 2) : [announces(s + 0.1, winner)])];
      }),
    ]);
    const returning = [...before, ...starts(600, 2)];
    const announcements = old.toSorted(([, a], [, b]) => a - b).map(([n, delay]) => announces(600.1 + delay, n));
    const without = summary([...others, [...returning, ...labels(610)]]);
    expect(without[0]?.leader).toBe(address(order.at(-1)!));
    expect(summary([...others, [...returning, ...announcements, ...labels(610)]])).toEqual(without);
  });
  await fc.assert(isHarmless, { seed: 1, numRuns: 100 });
});

it('takes the winner only from the first announcement after a member’s own candidacy', () => {
  const lost = [...starts(0, 2), ...stands(5, 2, 2), becomesFollower(6, 2)];
  expect(summary([[...lost, announces(6.1, 3), announces(60, 1)]])).toMatchObject([
    { elections: [{ leader: address(3) }] },
  ]);
});

it('doesn’t name an announced leader at the end if another was announced later', () => {
  const lost = [...starts(0, 2), ...stands(5, 2, 2), becomesFollower(6, 2), announces(6.1, 3)];
  const statusAfter = (n: number) => analyzeLogLines([[...lost, announces(900, n)]])[0]?.status;
  expect(statusAfter(3)).toMatchObject({ leadership: 'leader', leader: address(3) });
  expect(statusAfter(1)).toMatchObject({ leadership: 'leader', leader: null });
});

it('doesn’t say that there was no election if a leader was announced', () => {
  const announced = [announces(0, 1), announces(180, 3)];
  for (const lines of [announced, [...starts(0, 2), ...announced]])
    expect(analyzeLogLines([lines]).map(electionsTitle)).toEqual([
      'Announcements of a leader, but no whole election in these logs of hashicorp/raft',
    ]);
  expect(analyzeLogLines([starts(0, 2)]).map(electionsTitle)).toEqual(['No election in these logs of hashicorp/raft']);
});

it.each([
  [['a', null, 'b'], 'At least 2 elections'],
  [[null, null], 'At least 1 election'],
  [['a', null], '2 elections'],
  [[null], '1 election'],
])('counts the entries with the winners %j as “%s”', (leaders, words) => {
  const elections = leaders.map((leader) => election({ leader }));
  expect(electionsTitle(clusterWith({}, { elections })).replace(/\s/g, ' ')).toBe(`${words} in these logs of etcd`);
});
