// Works out why a candidate has lost, from what its voters have decided.

import type { EventRef, NodeId } from '../../model/base/ids.ts';
import type { Ballot, Defeat, Refusal, Round } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';

interface Explained {
  readonly defeat: Defeat;
  readonly voters: readonly NodeId[];
  /** The last refusal or loss of that kind. */
  readonly cause: EventRef | undefined;
}

/** If as many voters give one of these reasons as another, the earlier one is told. */
const REFUSALS: readonly Refusal[] = ['log-behind', 'has-leader', 'already-voted', 'old-term', 'own-rule'];

export function defeatOf({ ballots, crashed, needed, term, isPreVote }: Round, id: NodeId, world: World): Explained {
  const own = ballots.filter(({ candidate }) => candidate === id);
  const having = (refusal: Refusal | null): Ballot[] => own.filter((one) => one.refusal === refusal);
  const explained = (defeat: Defeat, voters: readonly Ballot[] = [], causes = voters): Explained => ({
    defeat,
    voters: voters.map(({ voter }) => voter).sort(),
    cause: causes.at(-1)?.ref,
  });
  const reached = own.filter(({ refusal }) => refusal !== 'lost');
  const hadEnough = having(null).length + 1 >= needed;
  const [most = 'own-rule'] = REFUSALS.toSorted((a, b) => having(b).length - having(a).length);
  const isRefused = !hadEnough && having(most).length > 0;
  if (isRefused && reached.length + 1 >= needed) return explained(most, having(most));

  const server = nodeOf(world, id);
  if (server?.kind !== 'server' || crashed.includes(id)) return explained('crashed');
  const { role, currentTerm } = server.raft;
  if (role.kind !== 'candidate') return explained('yielded', [], having('old-term'));
  if (currentTerm + Number(isPreVote) !== term || Boolean(role.asksFirst) !== isPreVote) return explained('timed-out');
  return hadEnough ? explained('unanswered', [], having(null)) : explained('lost', reached, having('lost'));
}
