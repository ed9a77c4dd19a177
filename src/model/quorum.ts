// Majorities: how many votes win an election, and how many copies commit an entry. Nothing else works this out.
// During joint consensus there are two lists of voters, and each needs its own majority.
import type { LogIndex, NodeId } from './ids.ts';
import type { VotingLists } from './members.ts';

/** How an election stands: decided, or open until more voters answer. */
export type VoteResult = 'won' | 'lost' | 'pending';

/** How many of `count` voters are a majority. */
export function majority(count: number): number {
  return (count >> 1) + 1;
}

/** How many voters have something. */
export function countOf(voters: readonly NodeId[], has: (id: NodeId) => boolean | undefined): number {
  let count = 0;
  for (const id of voters) if (has(id)) count++;
  return count;
}

/** Does a majority of every list have something? */
export function hasMajority(lists: VotingLists, has: (id: NodeId) => boolean): boolean {
  return lists.every((voters) => countOf(voters, has) >= majority(voters.length));
}

/** How an election stands after the answers so far. `needed`: the votes that win in each list, which a bug can change. */
export function voteResult(
  votes: Readonly<Record<NodeId, boolean>>,
  lists: VotingLists,
  needed: readonly number[] = lists.map((voters) => majority(voters.length)),
): VoteResult {
  let result: VoteResult = 'won';
  for (let i = 0; i < lists.length; i++) {
    const voters = lists[i] as readonly NodeId[];
    const enough = needed[i] ?? 0;
    let granted = 0;
    let open = 0;
    for (const id of voters) {
      const vote = votes[id];
      if (vote === undefined) open++;
      else if (vote) granted++;
    }
    if (granted + open < enough) return 'lost';
    if (granted < enough) result = 'pending';
  }
  return result;
}

/**
 * The highest index that a majority of every list has. `acked`: how far a voter has the log. `floor` is the least that is returned:
 * lower indexes aren't looked at.
 */
export function committedIndex(lists: VotingLists, acked: (id: NodeId) => LogIndex, floor: LogIndex = 0): LogIndex {
  let lowest = ofMajority((lists[0] ?? []).map(acked), floor);
  for (let i = 1; i < lists.length; i++) {
    const index = ofMajority((lists[i] as readonly NodeId[]).map(acked), floor);
    if (index < lowest) lowest = index;
  }
  return lowest;
}

function ofMajority(acked: readonly LogIndex[], floor: LogIndex): LogIndex {
  const needed = majority(acked.length);
  let best = floor;
  for (const index of acked) {
    if (index <= best) continue;
    let copies = 0;
    for (const other of acked) if (other >= index) copies++;
    if (copies >= needed) best = index;
  }
  return best;
}
