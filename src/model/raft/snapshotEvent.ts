// The events of snapshots (§7).
import type { LogIndex, NodeId, Term } from '../base/ids.ts';
import type { RuleId } from './rule.ts';

export type SnapshotEventBody =
  | {
      readonly type: 'SnapshotTaken';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly lastIncludedIndex: LogIndex;
      readonly lastIncludedTerm: Term;
      /** The persisted bytes before and after the snapshot. Absent in a recording, whose program has its own encoding. */
      readonly before?: number;
      readonly after?: number;
    }
  | {
      readonly type: 'SnapshotInstalled';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly lastIncludedIndex: LogIndex;
      readonly lastIncludedTerm: Term /** The number of entries kept after the snapshot. */;
      readonly kept: number;
      /** The log before: its last index, and its term at lastIncludedIndex, if it had that entry. A recording lacks this. */
      readonly own?: { readonly lastIndex: LogIndex; readonly term: Term | null };
    }
  | {
      readonly type: 'SnapshotIgnored';
      readonly node: NodeId;
      readonly rule: RuleId;
      readonly leader: NodeId;
      readonly lastIncludedIndex: LogIndex;
      readonly commitIndex: LogIndex;
      readonly reason: 'old-term' | 'behind';
    };
