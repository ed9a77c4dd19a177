// Why a script statement or a user's rule failed.
import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { GroupId, NodeId, ShardId, Tick } from '../base/ids.ts';
import type { RuleFailure } from '../raft/userRule.ts';
import type { OldLeader } from '../scenario/oldLeader.ts';
import type { ConditionMismatch } from './mismatch.ts';

/** What keeps a check from ever passing in this cluster. */
export type SetupMistake = CodedUnion<{
  'snapshots-off': NoValues;
  /** No group owns the shard of a waiting request, because none has joined. */
  'no-group': { client: NodeId };
  /** All servers have this election timeout, so they split every vote. */
  'fixed-timeout': { timeout: Tick };
  /** The shard was given to `group`, which isn't one of the `groups` that have servers. */
  'empty-group': { shard: ShardId; group: GroupId; groups: readonly GroupId[] };
}>;

export interface FailedCheck<Mismatch = ConditionMismatch> {
  /** The condition's text in the scenario language. */
  readonly condition: string;
  readonly mismatch: Mismatch;
  readonly mistake?: SetupMistake;
  /** What the condition's `new leader` compares with. null: there has been no leader before. */
  readonly oldLeader?: OldLeader | null;
}

export type ScriptProblem = CodedUnion<{
  expect: FailedCheck;
  always: FailedCheck;
  await: FailedCheck<ConditionMismatch | null> & { within: Tick };
  /** `within` is null if the `agree` has no `retry`. */
  agree: { within: Tick | null; mismatch: ConditionMismatch };
  /** The number of right choices (`right`) of a question isn't one. */
  reveal: { right: number };
  /** The amount of a `let` line has no value. */
  let: NoValues;
  /** `goal` is the goal's text. */
  goal: { goal: string; mismatches: readonly ConditionMismatch[] };
  'own-rule': RuleFailure;
}>;
