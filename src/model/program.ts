// What can go wrong when the shell runs somebody's program as a cluster, besides a broken rule. src/wording/program.ts has the words.
import type { Coded, NoValues } from './coded.ts';
import type { NodeId, Tick } from './ids.ts';

/** How a process has ended. `error`: the system's reason why it never began, such as ENOENT. */
export interface Ending {
  readonly status: number | null;
  readonly signal: string | null;
  readonly error: string | null;
}

/** What one server's process did wrong. */
export type Misconduct = Coded<{
  ended: Ending;
  'no-init-ok': { seconds: number };
  'no-idle': { seconds: number };
  silent: { seconds: number; requests: number };
  'stdin-closed': NoValues;
  'not-a-message': { line: string };
  'unknown-receiver': { receiver: string };
  'long-line': { megabytes: number };
  flood: { messages: number; type: string };
}>;

/** Why a run has failed, whatever its trace shows. */
export type Trouble = Coded<{
  /** `stderr`: its last lines there. */
  misconduct: { node: NodeId; at: Tick; what: Misconduct; stderr: readonly string[]; hasStarted: boolean };
  'trace-full': { megabytes: number; at: Tick };
  /** `commonest`: the error that most operations got; null: most got no answer. */
  'nothing-succeeded': { operations: number; commonest: string | null };
  'no-recovery': { request: 'read' | 'write'; seconds: number };
  /** A line of the scenario waited for something in vain, or expected it. */
  unmet: { line: number; at: Tick };
}>;

/** A part of a scenario that can't apply to another program. `line` 0: in the setup. */
export interface Misfit {
  readonly line: number;
  readonly code:
    | 'option'
    | 'line'
    | 'command'
    | 'request'
    | 'condition'
    | 'selector'
    | 'fault'
    | 'client-link'
    | 'by-hand';
  /** The word of the scenario that it's about. */
  readonly word: string;
}
