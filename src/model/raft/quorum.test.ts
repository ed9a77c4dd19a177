import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { committedIndex, hasMajority, majority, voteResult } from './quorum.ts';

const FOUR = [['n1', 'n2', 'n3', 'n4']];
const JOINT = [
  ['n1', 'n2', 'n3'],
  ['n3', 'n4', 'n5'],
];

/** The committed index where the voters of both halves have the log up to `known` (servers that aren't in it: nothing). */
const committed = (lists: readonly (readonly number[])[], known: Record<number, number>) =>
  committedIndex(
    lists.map((ids) => ids.map(String)),
    (id) => known[Number(id)] ?? 0,
  );

describe('an election', () => {
  it.each([
    [{ n1: true, n2: true }, 'pending'],
    [{ n1: true, n2: true, n3: true }, 'won'],
    [{ n1: true, n2: false }, 'pending'],
    [{ n1: true, n2: false, n3: false }, 'lost'],
    [{ n1: true, n2: true, n9: true }, 'pending'],
  ] as const)('after %j is %s', (votes, result) => {
    expect(voteResult(votes, FOUR)).toBe(result);
  });

  it.each([
    [{ n1: true, n2: true }, 'pending'],
    [{ n1: true, n2: true, n4: true }, 'pending'],
    [{ n1: true, n2: true, n4: true, n5: true }, 'won'],
    [{ n1: true, n3: true, n4: true }, 'won'],
    [{ n1: true, n2: true, n4: false, n5: false }, 'lost'],
  ] as const)('during joint consensus, after %j, is %s', (votes, result) => {
    expect(voteResult(votes, JOINT)).toBe(result);
  });

  it('is won with as many votes as the candidate thinks it needs', () => {
    expect(voteResult({ n1: true, n2: true }, FOUR, [2])).toBe('won');
  });
});

describe('a majority', () => {
  it('is one of each list', () => {
    expect(hasMajority(JOINT, (id) => ['n1', 'n2', 'n4'].includes(id))).toBe(false);
    expect(hasMajority(JOINT, (id) => ['n1', 'n3', 'n4'].includes(id))).toBe(true);
  });
});

describe('the committed index', () => {
  it('is the highest one that a majority has', async () => {
    const index = fc.integer({ min: 0, max: 9 });
    await fc.assert(
      fc.property(fc.array(index, { minLength: 1, maxLength: 7 }), (acked) => {
        const sorted = [...acked].sort((a, b) => b - a);
        const known = Object.fromEntries(acked.map((value, i) => [i, value]));
        expect(committed([acked.map((_, i) => i)], known)).toBe(sorted[majority(acked.length) - 1]);
      }),
    );
  });

  // What etcd’s tables of quorums say about the same cases. 0: this server hasn’t confirmed anything.
  it.each([
    [[12, 5, 0], 5],
    [[12, 5, 6], 6],
    [[12, 5, 4], 5],
    [[100, 101, 103], 101],
    [[101, 104, 103, 103, 0], 103],
    [[101, 102, 103, 103, 0], 102],
  ])('of servers that have %j is %i', (acked, index) => {
    const known = Object.fromEntries(acked.map((value, i) => [i, value]));
    expect(committed([acked.map((_, i) => i)], known)).toBe(index);
  });

  it.each([
    [[1, 2, 3], [4, 5, 6], [0, 99, 90, 97, 95, 0], 90],
    [[1, 2, 3], [4, 5, 6], [92, 99, 90, 97, 95, 0], 92],
    [[1, 2, 3], [1, 4, 5], [100, 100, 99, 99, 98], 99],
    [[1, 2], [3, 4], [50, 48, 49, 47], 47],
    [[1], [2], [13, 100], 13],
  ])('during joint consensus of %j and %j, which have %j, is %i', (voters, outgoing, acked, index) => {
    const known = Object.fromEntries(acked.map((value, i) => [i + 1, value]));
    expect(committed([voters, outgoing], known)).toBe(index);
  });
});
