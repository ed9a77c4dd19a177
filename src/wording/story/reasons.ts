// The sentences of a story that give a reason, or say what held after an action.

import { majority } from '../../model/raft/quorum.ts';
import type { Defeat, OutcomeOf, Shortfall, Standing } from '../../model/story.ts';
import { t } from '../../translations/translate.ts';
import { truncatedOpText } from '../text/op.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { type Subject, subjectOf } from './subject.ts';

/** Returns `2 of 3 needed votes`. */
export function voteCountText({ votes, needed, list }: Shortfall): string {
  if (list === null) return t`${votes} of ${needed} needed votes`;
  return list === 'new'
    ? t`${votes} of ${needed} needed votes from the new voters`
    : t`${votes} of ${needed} needed votes from the old voters`;
}

function missingVotesText({ why, voters: ids }: Shortfall['missing'][number]): string {
  const { who: voters, size } = subjectOf(ids);
  switch (why) {
    case 'log-behind':
      return plural(size, t`its log was older than that of ${voters}`, t`its log was older than those of ${voters}`);
    case 'already-voted':
      return t`${voters} had voted for another server`;
    case 'has-leader':
      return t`${voters} still had a leader`;
    case 'awaits-leader':
      return t`${voters} still waited to hear from a leader`;
    case 'old-term':
      return t`${voters} knew of a later term`;
    case 'own-rule':
      return t`${voters} refused, by a replaced rule`;
    case 'silent':
      return t`no answer came from ${voters}`;
  }
}

/** Returns a sentence that begins in lower case, to follow a colon. */
export function defeatText(defeat: Defeat): string {
  switch (defeat.reason) {
    case 'short': {
      const reasons = defeat.missing
        .map(missingVotesText)
        .reduce((first, second) => t`${first}, and ${second} [as reasons]`);
      return t`${reasons}. [as reasons]`;
    }
    case 'lost': {
      const { who: voters, size } = subjectOf(defeat.reached);
      return size === 0 ? t`it reached no other voter.` : t`it reached only ${voters}.`;
    }
    case 'split':
      return t`the vote was split.`;
    case 'unanswered':
      return t`too few of its votes arrived.`;
    case 'crashed':
      return t`it crashed during the vote.`;
    case 'timed-out':
      return t`it timed out again before it had enough votes.`;
    case 'yielded':
      return t`it became a follower before it had enough votes.`;
  }
}

/** "Uncommitted" is as of that moment. Another server's copy may still be committed later, as in Figure 8. */
export function deletionText(
  first: OutcomeOf<'deleted'>,
  { who }: Subject,
  all: readonly OutcomeOf<'deleted'>[],
): string {
  const { from, ops, committed, leader, isBySnapshot, copy } = first;
  const range = all.every(({ to }) => to === first.to) ? rangeText(first) : t`entries from ${from} on`;
  const names = andList([...new Set(ops.map((op) => truncatedOpText(op)))]);
  // A client's retries fill a leader's log that can't commit.
  const areCopies = ops.length === 1 && first.to > from && ops.every((op) => 'clientId' in op);
  const entries = areCopies ? t`${range} (copies of ${names})` : names ? t`${range} (${names})` : range;
  if (committed !== null) return t`${who} deleted ${entries}, although entry ${committed} was committed.`;
  if (first.isWithinCommitIndex)
    return leader === null || isBySnapshot
      ? t`${who} deleted ${entries}.`
      : t`${who} deleted ${entries}, because ${leader} had a different entry ${from}.`;
  const again =
    copy &&
    (copy.index < from
      ? t`“${truncatedOpText(copy.op)}” has an earlier copy, which is committed as entry ${copy.index}.`
      : t`“${truncatedOpText(copy.op)}” was sent again, and is committed as entry ${copy.index}.`);
  if (leader === null) return sentences(t`${who} deleted the uncommitted ${entries}.`, again);
  return sentences(
    isBySnapshot
      ? t`${who} deleted the uncommitted ${entries}, because ${leader}’s snapshot replaced that log.`
      : t`${who} deleted the uncommitted ${entries}, because ${leader} had a different entry ${from}.`,
    again,
  );
}

const rangeText = ({ from, to }: OutcomeOf<'deleted'>): string =>
  from === to ? t`entry ${from}` : to === from + 1 ? t`entries ${from} and ${to}` : t`entries ${from} to ${to}`;

export function memberText({ becomes, voters }: OutcomeOf<'member'>, { who, size }: Subject): string {
  const quorum = voters !== null && t`From then on, a majority was ${majority(voters)} of ${voters}.`;
  switch (becomes) {
    case 'voter':
    case 'outgoing':
      return sentences(plural(size, t`${who} became a voter.`, t`${who} became voters.`), quorum);
    case 'learner':
      return sentences(plural(size, t`${who} became a learner.`, t`${who} became learners.`), quorum);
    case 'witness':
      return sentences(plural(size, t`${who} became a witness.`, t`${who} became witnesses.`), quorum);
    case 'none':
      return sentences(
        plural(size, t`${who} was removed from the cluster.`, t`${who} were removed from the cluster.`),
        quorum,
      );
  }
}

export function standingText(standing: Standing): string {
  if (standing.of === 'nobody') return t`No server led.`;
  if (standing.of !== 'leader') {
    const { working, all } = standing;
    if (standing.of === 'workers') return t`${working} of ${all} workers ran.`;
    return standing.isControllerLed
      ? t`${working} of ${all} groups had a leader with a majority.`
      : t`${working} of ${all} groups had a leader with a majority, and the shard controller had none.`;
  }
  const { leader, extent } = standing;
  const { who: reached, size } = subjectOf(standing.reached);
  if (extent === 'paused') return t`Leader ${leader} could send nothing.`;
  if (extent === 'all') return t`Leader ${leader} could reach every voter.`;
  if (extent === 'majority') return t`Leader ${leader} could reach a majority, with ${reached}.`;
  if (standing.isOneWay)
    return size === 0
      ? t`Leader ${leader} could get no answer from another voter.`
      : t`Leader ${leader} could get answers only from ${reached}, and so had no majority.`;
  return size === 0
    ? t`Leader ${leader} could reach no other voter.`
    : t`Leader ${leader} could reach only ${reached}, and so no majority.`;
}
