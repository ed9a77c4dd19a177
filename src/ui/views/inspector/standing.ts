// The state of a process in a few words: `leader since 1.820 s`, `candidate, 2 of 3 votes`, `crashed at 2.100 s`.
import { type Part, votingLists } from '../../../model/members.ts';
import type { Milestone } from '../../../model/timeline.ts';
import type { ClerkNode, ServerNode } from '../../../model/world.ts';
import { count } from '../../../wording/amounts.ts';
import { PART_WORDS } from '../../../wording/partWords.ts';
import { secondsText } from '../../../wording/timeText.ts';

/** `milestones` of its group say since when. Those after `step` are in the future and ignored. `part`: what it is in its group. */
export function serverStanding(
  server: ServerNode,
  milestones: readonly Milestone[],
  step: number,
  part: Part = 'voter',
): string {
  const { id, health, raft } = server;
  if (health === 'down') {
    const since = lastOf(milestones, step, (m) => m.kind === 'crash' && m.node === id);
    return since ? `crashed at ${secondsText(since.at)} s` : 'crashed';
  }
  const paused = health === 'paused' ? 'paused, ' : '';
  const { role } = raft;
  const word = role.kind === 'leader' ? undefined : PART_WORDS[part];
  // A removed server never hears from a leader, so there's no need to say so.
  if (word && role.kind === 'follower' && role.leaderId === null) return paused + word;
  return `${paused}${word ? `${word}, ` : ''}${roleText(server, milestones, step)}`;
}

function roleText({ id, raft }: ServerNode, milestones: readonly Milestone[], step: number): string {
  const { role, currentTerm, members } = raft;
  switch (role.kind) {
    case 'leader': {
      const since = lastOf(milestones, step, (m) => m.kind === 'leader' && m.node === id && m.term === currentTerm);
      // It doesn't know yet that another server has been elected.
      const later = milestones.find((m) => m.kind === 'leader' && m.term > currentTerm && m.step <= step);
      if (since && later) return `leader since ${secondsText(since.at)} s, replaced at ${secondsText(later.at)} s`;
      const next = role.transferTo === undefined ? '' : `, handing over to ${role.transferTo}`;
      return `${since ? `leader since ${secondsText(since.at)} s` : 'leader'}${next}`;
    }
    case 'candidate': {
      const [votes, ofOld] = votingLists(members).map((voters) => voters.filter((voter) => role.votes[voter]).length);
      if (role.asksFirst) return `pre-candidate, asks first: has ${votes} of the ${role.needed} votes it needs`;
      if (role.neededOfOld === undefined) return `candidate, has ${votes} of the ${role.needed} votes it needs`;
      return `candidate, has ${votes} of the ${role.needed} votes it needs (old voters: ${ofOld} of ${role.neededOfOld})`;
    }
    case 'follower':
      return role.leaderId ? `follower of ${role.leaderId}` : 'follower without a leader';
  }
}

function lastOf(milestones: readonly Milestone[], step: number, fits: (m: Milestone) => boolean): Milestone | null {
  for (let i = milestones.length - 1; i >= 0; i--) {
    const m = milestones[i];
    if (m && m.step <= step && fits(m)) return m;
  }
  return null;
}

export function clerkStanding({ health, pending, queue, load }: ClerkNode): string {
  if (health === 'down') return 'crashed';
  const paused = health === 'paused' ? 'paused, ' : '';
  const waiting = queue.length > 0 ? `, ${count(queue.length, 'more request')} queued` : '';
  if (pending) {
    const next = pending.backingOff === 'wrong-group' ? 'the shard controller' : pending.server;
    const now = pending.backingOff ? `asks ${next} next` : `waiting for ${next || 'its answer'}`;
    return `${paused}${now}${waiting}`;
  }
  return `${paused}${load ? 'idle until its next request' : 'idle'}`;
}
