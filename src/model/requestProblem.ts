// Why the engine didn't carry out a request of the page.
import type { Coded, NoValues } from './coded.ts';
import type { Tick } from './ids.ts';
import type { Mismatch } from './mismatch.ts';
import type { FileProblem } from './recording.ts';
import type { CommandRefusal } from './refusal.ts';
import type { MilestoneKind } from './timeline.ts';

export type RequestProblem = Coded<{
  'no-scenario': NoValues;
  'not-a-recording': NoValues;
  'no-recording': NoValues;
  'no-file': NoValues;
  'no-goal': NoValues;
  'nothing-to-undo': NoValues;
  'nothing-to-redo': NoValues;
  'no-such-branch': NoValues;
  refused: { refusal: CommandRefusal };
  /** `horizon`: how far it looked ahead; null: to the end of a recording. `servers` and `shards` are the setup's. */
  'no-milestone': {
    kinds: readonly MilestoneKind[];
    forward: boolean;
    horizon: Tick | null;
    servers: number;
    shards: number;
  };
  'line-does-not-apply': { horizon: Tick };
  /** The condition didn't become true by `limit`. Without a `mismatch`, it was true all along. */
  'never-true': { limit: Tick; mismatch: Mismatch | null };
  'unreadable-file': { name: string; problem: FileProblem };
  /** Code that the request needs couldn't be fetched. */
  'not-loaded': NoValues;
  /** A bug in the engine. `error` is for programmers. */
  'engine-bug': { error: string };
}>;
