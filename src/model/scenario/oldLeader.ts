// The leader that `old leader` means, and with which `new leader` compares.
import type { GroupId, NodeId, Term } from '../base/ids.ts';

/** A server that led when a command hit it, or that was its group's first leader. */
export interface OldLeader {
  readonly id: NodeId;
  readonly group: GroupId;
  /** The highest term of the group's leaders at that moment. */
  readonly term: Term;
  /** The line of the command that hit it, as in `CommandPerformed`. null: it's the group's first leader. */
  readonly hitLine: number | null;
}
