// Messages that say why a command was refused.
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { t } from '../../translations/translate.ts';
import { clause } from '../text/clause.ts';
import { sentences } from '../text/richText.ts';
import { formatterByCode } from '../text/textsByCode.ts';

export const commandRefusalText = formatterByCode<CommandRefusal>({
  nobody: () => t`There’s none now.`,
  'below-end': () => t`This line is below “end”, so it never runs. Move “end” below it.`,
  'no-leader': () => t`There’s no leader now.`,
  'no-servers': () => t`There are no servers.`,
  'no-such-server': () => t`There is no such server.`,
  'no-such-client': () => t`There is no such client.`,
  'no-server-matches': () => t`No server matches.`,
  'no-link-matches': () => t`No link matches.`,
  'no-such-group': ({ group }) => t`There is no group ${group}.`,
  'no-such-message': ({ message }) => t`The message ${message} is no longer in flight.`,
  'no-such-version': () => t`No “let” line has set this version.`,
  'needs-labrpc': () => t`The scenario needs the setup line “network labrpc”.`,
  'code-not-allowed': () => t`Code of your own hasn’t been allowed to run.`,
  'groups-are-fixed': () => t`The groups of a sharded store always have the same servers.`,
  'is-recording': () => t`This is a recording. Continue from here with our own Raft to try something.`,
  'not-offered': () => t`The puzzle doesn’t offer this move now.`,
  'no-effect': () => t`It has no effect here.`,

  'not-waiting': ({ node }) => t`${node} isn’t waiting for an answer.`,
  'not-a-controller': ({ node }) => t`${node} isn’t a server of the shard controller.`,
  'not-a-client': ({ node }) => t`${node} is not a client.`,
  'not-a-server': ({ node }) => t`${node} is not a server.`,
  'not-a-running-server': ({ node }) => t`${node} is not a running server.`,
  crashed: ({ node }) => t`${node} has crashed.`,
  'already-crashed': ({ node }) => t`${node} has already crashed.`,
  paused: ({ node }) => t`${node} is paused.`,
  'already-paused': ({ node }) => t`${node} is already paused.`,
  'not-paused': ({ node }) => t`${node} is not paused.`,
  'cannot-have-bug': ({ node }) => t`${node} can’t have this bug.`,

  'no-disk': ({ node }) => t`${node} has no disk.`,
  'disk-always-works': ({ node }) => t`${node} has a disk that always works.`,
  'not-applying': ({ node }) => t`${node} isn’t applying an entry.`,
  'not-writing': ({ node }) => t`${node} isn’t writing to its disk.`,
  'must-crash-to-wipe': ({ node }) => t`${node} has to crash before its disk can be wiped.`,
  'must-crash-to-restore': ({ node }) => t`${node} has to crash before its disk can be restored.`,
  'no-backup': ({ node }) => t`${node} has no backup.`,
  'nothing-to-snapshot': ({ node }) => t`${node} has applied nothing since its last snapshot.`,
  'nothing-to-recover': ({ node }) => t`${node} has an empty log, so there’s nothing to recover from.`,

  'not-leader': ({ node }) => t`${node} is not the leader.`,
  'sends-no-heartbeats': ({ node }) => t`${node} isn’t the leader and sends no heartbeats.`,
  'handing-over': ({ node }) => t`${node} is handing over to another server.`,
  'leader-starts-no-election': ({ node, hasCheckQuorum }) =>
    sentences(
      t`${node} is the leader, and a leader starts no election.`,
      hasCheckQuorum && t`Its timer only checks that a majority still answers.`,
      t`To replace it, transfer its leadership.`,
    ),
  'already-leader': ({ node }) => t`${node} is already the leader.`,
  'outsider-cannot-lead': ({ node }) => t`${node} isn’t a member, so it can’t lead.`,
  'learner-cannot-lead': ({ node }) => t`${node} is a learner, so it can’t lead.`,
  'witness-cannot-lead': ({ node }) => t`${node} is a witness, so it can’t lead.`,
  'no-leader-to-hand-over': () => t`There is no leader that could hand over.`,
  'leader-disconnected': ({ node }) => t`${node} is disconnected, so it doesn’t count as the leader.`,

  'no-leader-to-change-members': () => t`There is no leader that could change the members.`,
  'other-group': ({ node, other }) => t`${node} can’t be in the same group as ${other}.`,
  'not-a-learner': ({ node }) => t`${node} isn’t a learner.`,
  'has-no-vote': ({ node }) => t`${node} has no vote.`,
  'must-commit-first': ({ node }) => t`${node} must first commit an entry from its own term.`,
  'must-apply-earlier-terms': ({ node }) => t`${node} must first apply the entries from earlier terms.`,
  'must-apply-change': ({ node }) => t`${node} must first apply the last change of the members.`,
  'must-complete-change': ({ node }) => t`${node} must first complete the last change of the members.`,
  'not-a-member': ({ node, member }) => t`${node} can’t remove ${member}, which isn’t a member.`,
  'already-member': ({ node, member, as }) =>
    ({
      voter: t`${node} already has ${member} as a voter.`,
      learner: t`${node} already has ${member} as a learner.`,
      witness: t`${node} already has ${member} as a witness.`,
    })[as],
  'not-caught-up'({ node, member, obstacle }) {
    if (obstacle === null)
      return t`${node} doesn’t know yet that ${member} has all its entries. Let time run on a little.`;
    const remedy = {
      crashed: t`${member} has crashed: restart it first.`,
      paused: t`${member} is paused: resume it first.`,
      'cut-off': t`${member} is cut off from ${node}: repair the network first.`,
    };
    return sentences(t`${node} doesn’t know that ${member} has all its entries.`, remedy[obstacle]);
  },
  'last-voter': ({ node }) => t`${node} can’t remove the last voter.`,
  'too-many-witnesses': ({ node }) => t`${node} needs more voters than witnesses, as witnesses never lead.`,
});

/** Says why a command is unavailable, as a clause for the page. */
export const commandRefusalClause = (refusal: CommandRefusal): string => clause(commandRefusalText(refusal));
