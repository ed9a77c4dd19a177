// A vacuous check is an `await` or `expect` that passed, but judged something other than what its author would think.
import type { CodedUnion, NoValues } from '../base/coded.ts';
import type { GroupId, NodeId, Tick } from '../base/ids.ts';
import type { ClientOp } from '../kv/kv.ts';
import type { ScriptAction } from './scenario.ts';

export type CheckAction = Extract<ScriptAction, { readonly do: 'await' | 'expect' }>;

/** A server in the role of leader. `name` is a variable that holds just this server, if `isNamed`, or else a free one. */
export interface JudgedLeader {
  readonly node: NodeId;
  readonly name: string;
  readonly isNamed: boolean;
}

/** What a vacuous check has judged. `--json` gives the codes. */
export type Vacuity = CodedUnion<{
  /** It ran at `at`, in the millisecond of the command on `commandLine`. */
  'too-early': { commandLine: number; at: Tick; falseAt: Tick };
  'earlier-answer': { judged: ClientOp; open: ClientOp };
  'change-not-begun': { open: ClientOp };
  'earlier-election': { commandLine: number };
  /** `new leader` was true before the fault on `commandLine`, which hasn't hit the leader. */
  'true-before-fault': { commandLine: number };
  /** `not new leader` holds because nobody leads. */
  'no-leader': NoValues;
  'in-no-log': { open: ClientOp };
  /** `group` is null without shards. */
  'leader-without-majority': JudgedLeader & { group: GroupId | null };
  'still-leader': JudgedLeader;
  /** The check is about the old or the new leader, although there is no old one. */
  'no-old-leader': NoValues;
  /**
   * `isWaiting`: the client has a request whose answer would count. `hasWorkload`: a workload sends such requests.
   * `isOverdue`: such a request has had no answer for several seconds.
   */
  'no-answers': { client: NodeId; isWaiting: boolean; hasWorkload: boolean; isOverdue: boolean };
}>;

export interface VacuousCheck {
  readonly line: number;
  readonly action: CheckAction;
  readonly vacuity: Vacuity;
}
