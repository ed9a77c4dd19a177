// Who belongs to a Raft group, and in what part. A configuration entry in the log names all of them (dissertation ch. 4).

import type { LogIndex, NodeId } from './ids.ts';
import type { CommandRefusal } from './refusal.ts';

/** The servers of a Raft group. */
export interface Configuration {
  readonly voters: readonly NodeId[];
  /** During joint consensus (§6): the voters before the change. Every decision needs a majority of them as well. */
  readonly outgoing?: readonly NodeId[];
  /** They get the log, but have no vote yet. One that is in `outgoing` too still has its old vote. */
  readonly learners?: readonly NodeId[];
  /** Voters that never lead. One that is only in `outgoing` stays a witness until the change is complete. */
  readonly witnesses?: readonly NodeId[];
  /** They could lead before this change, and are learners or no members after it. */
  readonly leaving?: readonly NodeId[];
}

/** The configuration that a server uses, and the index of the entry that holds it (0: the one that the group started with). */
export interface Members extends Configuration {
  readonly index: LogIndex;
}

/** What a server is in a configuration. `outgoing`: it votes until the change is complete. */
export type Part = 'voter' | 'witness' | 'outgoing' | 'learner' | 'none';

export function partOf(members: Configuration, id: NodeId): Part {
  if (members.voters.includes(id)) return members.witnesses?.includes(id) ? 'witness' : 'voter';
  if (members.outgoing?.includes(id)) return 'outgoing';
  return members.learners?.includes(id) ? 'learner' : 'none';
}

/** A server may lead if it has a vote and isn't a witness. A voter that is being removed by joint consensus still may. */
export function mayLead({ voters, outgoing, witnesses }: Configuration, id: NodeId): boolean {
  return (voters.includes(id) || outgoing?.includes(id) === true) && !witnesses?.includes(id);
}

/** What a server knows of the members. */
interface MembersKnown {
  readonly members: Members;
  readonly commitIndex: LogIndex;
}

/**
 * A server may stand for election if it may lead. So may one that is losing its vote, until that change is committed: it may have the
 * only log that the others would vote for (dissertation §4.2.2). A witness isn't needed for that, as the other voters are a majority.
 */
export function mayStand({ members, commitIndex }: MembersKnown, id: NodeId): boolean {
  return mayLead(members, id) || (members.index > commitIndex && members.leaving?.includes(id) === true);
}

/** Why a server can't lead; null: it can. */
export function whyNotLead(members: Configuration, node: NodeId): CommandRefusal | null {
  if (mayLead(members, node)) return null;
  if (members.witnesses?.includes(node)) return { code: 'witness-cannot-lead', node };
  return { code: partOf(members, node) === 'learner' ? 'learner-cannot-lead' : 'outsider-cannot-lead', node };
}

/** The same for a server that wants to start an election. */
export function whyNotStand(known: MembersKnown, id: NodeId): CommandRefusal | null {
  return mayStand(known, id) ? null : whyNotLead(known.members, id);
}

/** All servers that get the log, the learners last. Those that were voters before the change stay in their places. */
export function everyone({ voters, outgoing, learners }: Configuration): readonly NodeId[] {
  if (outgoing === undefined && learners === undefined) return voters;
  return [...new Set([...(outgoing ?? []), ...voters, ...(learners ?? [])])];
}

/** All servers with a vote. */
export function everyVoter({ voters, outgoing }: Configuration): readonly NodeId[] {
  return outgoing === undefined ? voters : [...new Set([...outgoing, ...voters])];
}

/** Lists of voters that each need a majority: one, or two during joint consensus. */
export type VotingLists = readonly (readonly NodeId[])[];

export function votingLists({ voters, outgoing }: Configuration): VotingLists {
  return outgoing === undefined ? [voters] : [voters, outgoing];
}

/** What is to become of some servers. Those in `add` become voters, witnesses or learners, whatever they are now. */
export interface MemberChange {
  readonly add: readonly NodeId[];
  readonly as: 'voter' | 'witness' | 'learner';
  readonly remove: readonly NodeId[];
}

/** The configuration after a change. */
export function afterChange(now: Configuration, { add, as, remove }: MemberChange): Configuration {
  const without = (ids: readonly NodeId[] = []) => ids.filter((id) => !add.includes(id) && !remove.includes(id));
  const staying = now.voters.filter((id) => !remove.includes(id)); // in their places, whatever they become
  const learners = [...without(now.learners), ...(as === 'learner' ? add : [])];
  const witnesses = [...without(now.witnesses), ...(as === 'witness' ? add : [])];
  return {
    voters: as === 'learner' ? without(now.voters) : [...new Set([...staying, ...add])],
    ...(learners.length > 0 && { learners }),
    ...(witnesses.length > 0 && { witnesses }),
  };
}

/** The first half of a change by joint consensus: the voters of `now` keep their votes, and those that are witnesses stay so. */
export function enterJoint(now: Configuration, next: Configuration): Configuration {
  const outgoing = (now.witnesses ?? []).filter((id) => !next.voters.includes(id));
  const witnesses = [...(next.witnesses ?? []), ...outgoing];
  return { ...next, outgoing: now.voters, ...(witnesses.length > 0 && { witnesses }) };
}

/** The second half: only the new voters are left. */
export function leaveJoint({ voters, learners, witnesses = [] }: Configuration): Configuration {
  const staying = witnesses.filter((id) => voters.includes(id));
  return { voters, ...(learners && { learners }), ...(staying.length > 0 && { witnesses: staying }) };
}

/** A configuration that follows `now`, with those who are leaving. */
export function withLeaving(now: Configuration, next: Configuration): Configuration {
  const leaving = everyVoter(now).filter((id) => mayLead(now, id) && !everyVoter(next).includes(id));
  return leaving.length > 0 ? { ...next, leaving } : next;
}

/** How many servers have a vote in one of two configurations only. */
export function voterChanges(a: Configuration, b: Configuration): number {
  return (
    a.voters.filter((id) => !b.voters.includes(id)).length + b.voters.filter((id) => !a.voters.includes(id)).length
  );
}
