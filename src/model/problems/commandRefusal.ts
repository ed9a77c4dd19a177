// Why a command had no effect. `node` is the process that couldn't execute it.
import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { GroupId, MessageId, NodeId } from '../base/ids.ts';

interface AtNode {
  node: NodeId;
}

export type CommandRefusal = CodedUnion<{
  // The command selects no process, or doesn't fit this run.
  nobody: NoValues;
  'no-leader': NoValues;
  'no-servers': NoValues;
  'no-such-server': NoValues;
  'no-such-client': NoValues;
  'no-server-matches': NoValues;
  'no-link-matches': NoValues;
  'no-such-group': { group: GroupId };
  'no-such-message': { message: MessageId };
  'no-such-version': NoValues;
  'needs-labrpc': NoValues;
  'code-not-allowed': NoValues;
  'groups-are-fixed': NoValues;
  'is-recording': NoValues;
  'not-offered': NoValues;
  'no-effect': NoValues;
  'below-end': NoValues;
  // The process has the wrong kind or state.
  'not-a-client': AtNode;
  'not-waiting': AtNode;
  'not-a-controller': AtNode;
  'not-a-server': AtNode;
  'not-a-running-server': AtNode;
  crashed: AtNode;
  'already-crashed': AtNode;
  paused: AtNode;
  'already-paused': AtNode;
  'not-paused': AtNode;
  'cannot-have-bug': AtNode;
  // Disks.
  'no-disk': AtNode;
  'disk-always-works': AtNode;
  'not-writing': AtNode;
  'not-applying': AtNode;
  'must-crash-to-wipe': AtNode;
  'must-crash-to-restore': AtNode;
  'no-backup': AtNode;
  'nothing-to-snapshot': AtNode;
  'nothing-to-recover': AtNode;
  // Leadership.
  'not-leader': AtNode;
  'sends-no-heartbeats': AtNode;
  'handing-over': AtNode;
  'leader-starts-no-election': AtNode & { hasCheckQuorum: boolean };
  'already-leader': AtNode;
  'outsider-cannot-lead': AtNode;
  'learner-cannot-lead': AtNode;
  'witness-cannot-lead': AtNode;
  'no-leader-to-hand-over': NoValues;
  'leader-disconnected': AtNode;
  // Membership changes. In codes with a `member` field, `node` is the leader.
  'no-leader-to-change-members': NoValues;
  'other-group': AtNode & { other: NodeId };
  'not-a-learner': AtNode;
  'has-no-vote': AtNode;
  /** `hasNoEntry`: its log has no entry of its term that it could commit. */
  'must-commit-first': AtNode & { hasNoEntry?: true };
  'must-apply-earlier-terms': AtNode;
  /** `wouldCampaign`: it's no leader, and was to start an election. */
  'must-apply-change': AtNode & { wouldCampaign?: true };
  'must-complete-change': AtNode;
  'not-a-member': AtNode & { member: NodeId };
  'already-member': AtNode & { member: NodeId; as: 'voter' | 'learner' | 'witness' };
  /** `obstacle` is the reason why the member can't catch up; null if it only needs time. */
  'not-caught-up': AtNode & { member: NodeId; obstacle: 'crashed' | 'paused' | 'cut-off' | null };
  'last-voter': AtNode;
  'too-many-witnesses': AtNode;
}>;
