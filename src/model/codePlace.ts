// Places in the source of a recorded program. A trace names them, and never has their text.
import type { NodeId, StepIndex, Tick } from './ids.ts';

export interface CodePlace {
  /** Relative to the lab's src folder: `raft/raft.go`. It's the file's word, and may lead anywhere. */
  readonly file: string;
  readonly line: number;
  /** `Raft.AppendEntries`. Empty: not told. */
  readonly func: string;
  /** Of the line's text (docs/trace.md), to notice that the file has changed since. */
  readonly hash: string | null;
  /** Where the function was called, if it's a small helper. */
  readonly from: CodePlace | null;
}

export type PlacesByField = Readonly<Record<string, CodePlace>>;

/** What a line of the program did. */
export type CodeDeed =
  | 'set'
  | 'replied'
  | 'sent'
  | 'applied'
  | 'saved'
  | 'proposed'
  | 'waits'
  | 'locked'
  | 'failed'
  | 'called';

/** A line of the program that has to do with a finding. */
export interface CodePointer {
  readonly place: CodePlace;
  readonly did: CodeDeed;
  /** The field that it set, by its name in the paper if it has one. */
  readonly field: string | null;
  readonly node: NodeId | null;
  readonly step: StepIndex;
}

/** What a goroutine waits for. call: the reply to an RPC. ended: nothing, but it has left a lock locked. */
export const WAITS = [
  'lock',
  'send',
  'receive',
  'select',
  'cond',
  'group',
  'sleep',
  'call',
  'running',
  'ended',
] as const;

/** Goroutines with the same stack. Locks are known by numbers. */
export interface Goroutine {
  /** The server or client that it belongs to. */
  readonly node: NodeId | null;
  readonly count: number;
  readonly waits: (typeof WAITS)[number];
  readonly since: Tick | null;
  readonly lock: number | null;
  readonly holds: readonly { readonly lock: number; readonly place: CodePlace | null; readonly since: Tick | null }[];
  /** The innermost first. */
  readonly frames: readonly CodePlace[];
}

/** The goroutines of a program at one moment. deadline: the recorder has ended a hang. failure: the test has just failed. */
export interface Stacks {
  readonly why: 'deadline' | 'failure';
  /** The last step before that moment. */
  readonly step: StepIndex;
  readonly at: Tick;
  readonly goroutines: readonly Goroutine[];
}
