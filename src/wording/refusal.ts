// Why a command did nothing, in sentences.
import type { CommandRefusal } from '../model/refusal.ts';
import { byCode } from './coded.ts';
import { sentences } from './richText.ts';

export const refusalText = byCode<CommandRefusal>({
  nobody: () => 'There’s none now.',
  'no-leader': () => 'There’s no leader now.',
  'no-servers': () => 'There are no servers.',
  'no-such-server': () => 'There is no such server.',
  'no-such-client': () => 'There is no such client.',
  'no-server-matches': () => 'No server matches.',
  'no-link-matches': () => 'No link matches.',
  'no-such-group': ({ group }) => `There is no group ${group}.`,
  'no-such-message': ({ message }) => `The message ${message} is no longer in flight.`,
  'no-such-version': () => 'No “let” line has set this version.',
  'needs-labrpc': () => 'The scenario needs the setup line “network labrpc”.',
  'code-not-allowed': () => 'Code of your own hasn’t been allowed to run.',
  'groups-are-fixed': () => 'The groups of a sharded store always have the same servers.',
  'is-recording': () => 'This is a recording. Continue from here with our own Raft to try something.',
  'no-effect': () => 'It has no effect here.',

  'not-a-client': ({ node }) => `${node} is not a client.`,
  'not-a-server': ({ node }) => `${node} is not a server.`,
  'not-a-running-server': ({ node }) => `${node} is not a running server.`,
  crashed: ({ node }) => `${node} has crashed.`,
  'already-crashed': ({ node }) => `${node} has already crashed.`,
  paused: ({ node }) => `${node} is paused.`,
  'already-paused': ({ node }) => `${node} is already paused.`,
  'not-paused': ({ node }) => `${node} is not paused.`,
  'cannot-have-bug': ({ node }) => `${node} can’t have this bug.`,

  'no-disk': ({ node }) => `${node} has no disk.`,
  'disk-always-works': ({ node }) => `${node} has a disk that always works.`,
  'not-writing': ({ node }) => `${node} isn’t writing to its disk.`,
  'must-crash-to-wipe': ({ node }) => `${node} has to crash before its disk can be wiped.`,
  'must-crash-to-restore': ({ node }) => `${node} has to crash before its disk can be restored.`,
  'no-backup': ({ node }) => `${node} has no backup.`,
  'nothing-to-snapshot': ({ node }) => `${node} has applied nothing since its last snapshot.`,
  'nothing-to-recover': ({ node }) => `${node} has an empty log, so there’s nothing to recover from.`,

  'not-leader': ({ node }) => `${node} is not the leader.`,
  'sends-no-heartbeats': ({ node }) => `${node} isn’t the leader and sends no heartbeats.`,
  'handing-over': ({ node }) => `${node} is handing over to another server.`,
  'leader-starts-no-election': ({ node, hasCheckQuorum }) =>
    sentences(
      `${node} is the leader, and a leader starts no election.`,
      hasCheckQuorum && 'Its timer only checks that a majority still answers.',
      'To replace it, let a follower time out, or transfer.',
    ),
  'already-leader': ({ node }) => `${node} is already the leader.`,
  'outsider-cannot-lead': ({ node }) => `${node} isn’t a member, so it can’t lead.`,
  'learner-cannot-lead': ({ node }) => `${node} is a learner, so it can’t lead.`,
  'witness-cannot-lead': ({ node }) => `${node} is a witness, so it can’t lead.`,
  'no-leader-to-hand-over': () => 'There is no leader that could hand over.',
  'leader-disconnected': ({ node }) => `The leader, ${node}, is disconnected.`,

  'no-leader-to-change-members': () => 'There is no leader that could change the members.',
  'other-group': ({ node, other }) => `${node} can’t be in the same group as ${other}.`,
  'not-a-learner': ({ node }) => `${node} isn’t a learner.`,
  'has-no-vote': ({ node }) => `${node} has no vote.`,
  'must-commit-first': ({ node }) => `${node} must first commit an entry from its own term.`,
  'must-complete-change': ({ node }) => `${node} must first complete the last change of the members.`,
  'not-a-member': ({ node, member }) => `${node} can’t remove ${member}, which isn’t a member.`,
  'already-member': ({ node, member, as }) =>
    ({
      voter: `${node} already has ${member} as a voter.`,
      learner: `${node} already has ${member} as a learner.`,
      witness: `${node} already has ${member} as a witness.`,
    })[as],
  'not-caught-up'({ node, member, obstacle }) {
    if (obstacle === null)
      return `${node} doesn’t know yet that ${member} has all its entries. Let time run on a little.`;
    const remedy = {
      crashed: `${member} has crashed: restart it first.`,
      paused: `${member} is paused: resume it first.`,
      'cut-off': `${member} is cut off from ${node}: repair the network first.`,
    };
    return sentences(`${node} doesn’t know that ${member} has all its entries.`, remedy[obstacle]);
  },
  'last-voter': ({ node }) => `${node} can’t remove the last voter.`,
  'too-many-witnesses': ({ node }) => `${node} needs more voters than witnesses, as witnesses never lead.`,
});
