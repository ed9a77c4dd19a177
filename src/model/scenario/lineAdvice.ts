// Why a check has failed, and whether waiting would help.
import type { LogIndex, NodeId, Tick } from '../base/ids.ts';
import type { ClientOp } from '../kv/kv.ts';
import type { LastingObstacle } from '../kv/requestObstacle.ts';

/** A check of a value has failed only because the server hasn't applied all committed entries yet. */
export interface ServerLag {
  readonly applied: LogIndex;
  readonly committed: LogIndex;
  /** The server can't catch up, because its leader lacks this committed entry. */
  readonly lost?: { readonly leader: NodeId; readonly index: LogIndex };
}

/** `wait`: the line passes as an `await` or, below `by hand`, at a later time. The others say what is in the way. */
export type LineAdvice =
  | { readonly code: 'wait' | 'paused' | 'cut' | 'no-leader' }
  | { readonly code: 'no-majority'; readonly leader: NodeId }
  /** `reachesOnly` is there if the client exchanges messages with only some of the servers. */
  | {
      readonly code: 'request';
      readonly op: ClientOp;
      readonly obstacle: LastingObstacle;
      readonly reachesOnly?: readonly NodeId[];
    }
  | { readonly code: 'fixed-timeout'; readonly timeout: Tick };
