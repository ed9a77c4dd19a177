// Harm that a reader can see in the cluster. An invariant usually breaks earlier, and often nothing follows from that.
import type { NodeId, Term } from '../base/ids.ts';
import type { Entry } from '../raft/raft.ts';

export const HARM_KINDS = ['two-leaders', 'lost-write', 'lost-commit', 'stale-read', 'double-append'] as const;
export type HarmKind = (typeof HARM_KINDS)[number];

export type Harm =
  | { readonly kind: 'two-leaders'; readonly leaders: readonly NodeId[]; readonly term: Term }
  /** `replacedOn` leads, and takes another entry at the same index for committed. If it's null, no log has the entry. */
  | {
      readonly kind: 'lost-write' | 'lost-commit';
      readonly entry: Entry;
      readonly replacedOn: NodeId | null;
      /** `replacedOn` has counted no majority for the other entry. Its commitIndex may be from before its log was cut. */
      readonly isOnlyBelieved: boolean;
    }
  | {
      readonly kind: 'stale-read';
      readonly clerk: NodeId;
      readonly requestId: number;
      readonly key: string;
      readonly value: string | null;
    }
  | { readonly kind: 'double-append'; readonly node: NodeId; readonly key: string; readonly value: string };
