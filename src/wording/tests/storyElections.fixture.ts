// For tests: judges the English of defeats by the messages of each election, and by the states of its voters.
import { toArray } from '../../model/base/list.ts';
import type { PreVote, RequestVote } from '../../model/raft/raft.ts';
import type { ServerNode } from '../../model/world.ts';
import {
  endOf,
  idsIn,
  isCandidate,
  isQuorum,
  leads,
  names,
  serverAt,
  type ToldStep,
  voterLists,
} from './storyFacts.fixture.ts';

/** One server's run in an election or a PreVote. */
export interface Candidacy {
  readonly server: ServerNode;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly start: number;
  /** The step in which it stopped being this candidate, or the number of steps. */
  readonly end: number;
  readonly ending: 'won' | 'crashed' | 'timed out' | 'became a follower' | null;
}

export function findCandidacies(steps: readonly ToldStep[]): Candidacy[] {
  const starts = steps.flatMap(({ events }) =>
    events.filter((event) => event.type === 'BecameCandidate' || event.type === 'PreVoteStarted'),
  );
  return starts.map(({ type, node: id, term, step: start }, i) => {
    const isPreVote = type === 'PreVoteStarted';
    const next = starts.slice(i + 1).find(({ node }) => node === id);
    function endingAt(step: number): Candidacy['ending'] {
      const server = serverAt(steps, step, id);
      if (
        steps[step]?.events.some((event) => event.type === 'NodeCrashed' && event.node === id) ||
        server.health === 'down'
      )
        return 'crashed';
      if (next?.step === step) return isPreVote && next.type !== type ? 'won' : 'timed out';
      return leads(server) ? 'won' : isCandidate(server, isPreVote) ? null : 'became a follower';
    }
    let end = start;
    while (end < steps.length && !endingAt(end)) end++;
    return {
      server: serverAt(steps, start, id),
      term,
      isPreVote,
      start,
      end,
      ending: end < steps.length ? endingAt(end) : null,
    };
  });
}

/** Returns what has become of a candidate's requests and their replies, up to step `now`. */
function traffic(steps: readonly ToldStep[], { server: { id }, term, isPreVote, start, end }: Candidacy, now: number) {
  const asked: { voter: ServerNode; request: RequestVote | PreVote }[] = [];
  const given = [id];
  const votes = [id];
  const answered: string[] = [];
  for (const event of steps.slice(start, Math.min(now, end) + 1).flatMap(({ events }) => events)) {
    if (!('envelope' in event)) continue;
    const { from, to, message } = event.envelope;
    if (message.type.startsWith('PreVote') !== isPreVote) continue;
    const isDelivered = event.type === 'MessageDelivered';
    if (isDelivered && from === id && 'candidateId' in message && message.term === term) {
      asked.push({ voter: serverAt(steps, event.step - 1, to), request: message });
      // A crash can come between a vote and its reply.
      const { votedFor, currentTerm } = serverAt(steps, event.step, to).raft;
      if (votedFor === id && currentTerm === term) given.push(to);
    }
    if (to !== id || !('voteGranted' in message) || message.electionTerm !== term) continue;
    if (message.voteGranted) given.push(from);
    if (isDelivered) answered.push(from);
    if (isDelivered && message.voteGranted) votes.push(from);
  }
  return { asked, given, votes, answered };
}

/** Judges a reason for a refusal by the voter's state when the request came. */
function isRefusalTrue(clause: string, { raft }: ServerNode, request: RequestVote | PreVote): boolean {
  const { log, currentTerm, votedFor, role } = raft;
  const lastTerm = toArray(log.entries).at(-1)?.term ?? log.baseTerm;
  if (clause.startsWith('its log was older'))
    return (lastTerm - request.lastLogTerm || endOf(log) - request.lastLogIndex) > 0;
  if (clause.includes('had voted for another'))
    return currentTerm === request.term && votedFor !== null && votedFor !== request.candidateId;
  if (clause.includes('still waited')) return role.kind === 'follower' && role.leaderId === null;
  if (clause.includes('knew of a later term')) return currentTerm > request.term - Number(request.type === 'PreVote');
  return (
    clause.includes('still had a leader') &&
    (role.kind === 'leader' || (role.kind === 'follower' && role.leaderId !== null))
  );
}

/** Whether the reason in a sentence is true of a candidacy at step `now`, and enough to explain its defeat. */
export function explainsDefeat(
  steps: readonly ToldStep[],
  candidacy: Candidacy,
  now: number,
  sentence: string,
): boolean {
  const { server, end, ending } = candidacy;
  const [, reason] = sentence.split(': ');
  if (!reason) return true;
  const { asked, given, votes, answered } = traffic(steps, candidacy, now);
  const [, got, needed, which] = / with (\d+) of (\d+) needed votes(?: from the (\w+))?/.exec(sentence) ?? [];
  if (got) {
    const list = voterLists(server)[which === 'old' ? 1 : 0] ?? [];
    const others = list.filter((id) => !votes.includes(id));
    const blamed = reason.split(', and ').map((clause) => {
      const fitting = others.filter((id) =>
        clause.startsWith('no answer came')
          ? !answered.includes(id)
          : asked.some(({ voter, request }) => voter.id === id && isRefusalTrue(clause, voter, request)),
      );
      const size = idsIn(clause).length + Number(/(\d+) others/.exec(clause)?.[1] ?? 0);
      return { size, isTrue: size <= fitting.length && idsIn(clause).every((id) => fitting.includes(id)) };
    });
    return (
      Boolean(which) === Boolean(server.raft.members.outgoing) &&
      Number(got) === list.length - others.length &&
      Number(needed) === Math.floor(list.length / 2) + 1 &&
      blamed.every(({ isTrue }) => isTrue) &&
      blamed.reduce((left, { size }) => left - size, list.length) < Number(needed)
    );
  }
  const reached = asked.map(({ voter }) => voter.id);
  if (reason.startsWith('it reached')) return names(reason, reached) && !isQuorum(server, [server.id, ...reached]);
  if (reason.startsWith('too few of its votes')) return isQuorum(server, given) && !isQuorum(server, votes);
  // Time is no reason if too many voters were paused.
  const during = steps.slice(candidacy.start, end + 1).flatMap(({ events }) => events);
  const held = during
    .filter((event) => event.type === 'MessageHeld' && event.step < end)
    .flatMap((event) => ('envelope' in event ? event.envelope : []))
    .filter(
      ({ from, message }) => from === server.id && message.type === 'RequestVote' && message.term === candidacy.term,
    )
    .map(({ to }) => to);
  const awake = voterLists(server)
    .flat()
    .filter((id) => reached.includes(id) || !held.includes(id));
  if (ending !== 'crashed' && !isQuorum(server, awake)) return false;
  return end <= now && reason.startsWith(`it ${ending} `);
}

/** Whether each of the rivals would have won with the votes of all. */
export function isSplit(steps: readonly ToldStep[], rivals: readonly Candidacy[], now: number): boolean {
  const votes = rivals.flatMap((rival) => traffic(steps, rival, now).votes);
  return rivals.length > 1 && rivals.every(({ server }) => isQuorum(server, votes));
}

/** One defeat that a line tells or counts, as the candidacies that it can mean. */
export interface ToldDefeat {
  readonly fitting: readonly Candidacy[];
  /** A count for several servers takes a split vote as one election, so it may stand for this further defeat. */
  readonly isOptional: boolean;
}

/** Returns the items that are left over when as many as possible get a partner of their own (bipartite matching). */
function findUnmatched<A, B>(items: readonly A[], partners: (item: A) => readonly B[]): A[] {
  const owners = new Map<B, A>();
  const match = (item: A, tried: Set<B>): boolean =>
    partners(item).some((partner) => {
      if (tried.has(partner)) return false;
      const owner = owners.get(partner);
      if (owner && !match(owner, tried.add(partner))) return false;
      owners.set(partner, item);
      return true;
    });
  return items.filter((item) => !match(item, new Set()));
}

/** No defeat is told twice, and each is told if its term has ended without a winner by step `now`. */
export function defeatProblems(told: readonly ToldDefeat[], candidacies: readonly Candidacy[], now: number): string[] {
  const real = candidacies.filter(({ isPreVote }) => !isPreVote);
  const due = real.filter(({ server, term }) =>
    real
      .filter((rival) => rival.term === term && rival.server.group === server.group)
      .every(({ end, ending }) => end <= now && ending !== 'won'),
  );
  const extra = findUnmatched(
    told.filter(({ isOptional }) => !isOptional),
    ({ fitting }) => fitting,
  );
  const missing = findUnmatched(due, (candidacy) => told.filter(({ fitting }) => fitting.includes(candidacy)));
  return [
    ...extra.map(({ fitting }) => `too many defeats of ${fitting[0]?.server.id}`),
    ...missing.map(({ server, term }) => `missing “${server.id} lost ${term}”`),
  ];
}
