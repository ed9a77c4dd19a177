// A puzzle is a goal that declares its moves. While it's open, no message arrives and no timer fires without a move.

import type { NodeId, Tick } from '../base/ids.ts';
import type { Command } from './command.ts';

/** The virtual time from one move to the next. A message is named by the time of its sending, so each move needs its own. */
export const MOVE_MS: Tick = 1;

export const MESSAGE_MOVES = ['deliver', 'drop', 'duplicate'] as const;
export const SERVER_MOVES = ['timeout', 'heartbeat', 'crash', 'restart', 'snapshot', 'sync'] as const;
export type ServerMoveType = (typeof SERVER_MOVES)[number];

/** An `allow` line. Every puzzle allows `deliver` and `drop`. */
export type AllowedMove =
  | { readonly type: (typeof MESSAGE_MOVES)[number] }
  /** Without `servers`, every server can make the move. For `timeout`, it can also name clients. */
  | { readonly type: ServerMoveType; readonly servers: readonly NodeId[] | null }
  /** If the request names no server, the reader sends it to any server that takes itself for the leader. */
  | Extract<Command, { readonly type: 'call' }>;
