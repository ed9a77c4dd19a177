// Why a command did nothing. `node` is the process that couldn't carry it out.
import type { Coded, NoValues } from './coded.ts';
import type { GroupId, MessageId, NodeId } from './ids.ts';

interface Of {
  node: NodeId;
}

export type CommandRefusal = Coded<{
  // The command means nobody, or doesn't fit this run.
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
  'no-effect': NoValues;
  // The process is of another kind, or in another state.
  'not-a-client': Of;
  'not-a-server': Of;
  'not-a-running-server': Of;
  crashed: Of;
  'already-crashed': Of;
  paused: Of;
  'already-paused': Of;
  'not-paused': Of;
  'cannot-have-bug': Of;
  // Disks.
  'no-disk': Of;
  'disk-always-works': Of;
  'not-writing': Of;
  'must-crash-to-wipe': Of;
  'must-crash-to-restore': Of;
  'no-backup': Of;
  'nothing-to-snapshot': Of;
  'nothing-to-recover': Of;
  // Leadership.
  'not-leader': Of;
  'sends-no-heartbeats': Of;
  'handing-over': Of;
  'leader-starts-no-election': Of & { hasCheckQuorum: boolean };
  'already-leader': Of;
  'outsider-cannot-lead': Of;
  'learner-cannot-lead': Of;
  'witness-cannot-lead': Of;
  'no-leader-to-hand-over': NoValues;
  'leader-disconnected': Of;
  // Changes of the members. With `member`, `node` is the leader.
  'no-leader-to-change-members': NoValues;
  'other-group': Of & { other: NodeId };
  'not-a-learner': Of;
  'has-no-vote': Of;
  'must-commit-first': Of;
  'must-complete-change': Of;
  'not-a-member': Of & { member: NodeId };
  'already-member': Of & { member: NodeId; as: 'voter' | 'learner' | 'witness' };
  /** `obstacle`: why waiting won't help. */
  'not-caught-up': Of & { member: NodeId; obstacle: 'crashed' | 'paused' | 'cut-off' | null };
  'last-voter': Of;
  'too-many-witnesses': Of;
}>;
