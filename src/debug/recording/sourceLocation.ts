// Locations in the source code of a recorded program. A trace has locations, but never the source text.
import type { NodeId, StepIndex, Tick } from '../../model/base/ids.ts';

export interface SourceLocation {
  /** The path relative to the lab's src folder: `raft/raft.go`. It comes from the trace, so don't trust it. */
  readonly file: string;
  readonly line: number;
  /** The function's name, such as `Raft.AppendEntries`. Empty if unknown. */
  readonly func: string;
  /** The hash of the line's text (docs/debug/trace.md), used to detect that the file has changed. */
  readonly hash: string | null;
  /** The caller's location, if the function is a small helper. */
  readonly from: SourceLocation | null;
}

export const withCallers = (location: SourceLocation | null): SourceLocation[] =>
  location ? [location, ...withCallers(location.from)] : [];

const LAB_FOLDER = /(^|\/)(tester1?|labrpc|labgob|kvtest1?|porcupine|models1?|shardcfg)\//;
const LAB_FILE = /(^|\/)(config|test|kvtest|raft1\/server|raft1\/proxy|rsm\/server)\.go$|_test\.go$/;

/** Returns whether MIT supplies a line with the labs. A student can't fix anything there. */
export const isLabCode = ({ file, func }: SourceLocation): boolean =>
  LAB_FOLDER.test(file) || LAB_FILE.test(file) || /^(rfsrv|rsmSrv)\./.test(func);

/** Returns the student's line that called a line in one of MIT's files. Any other line stays. */
export const ownLocationOf = (location: SourceLocation): SourceLocation =>
  withCallers(location).find((one) => !isLabCode(one)) ?? location;

export type LocationsByField = Readonly<Record<string, SourceLocation>>;

/** What a line of the recorded program did. */
export type CodeAction =
  'set' | 'replied' | 'sent' | 'applied' | 'saved' | 'proposed' | 'waits' | 'locked' | 'failed' | 'called';

/** A source line that is related to a finding. */
export interface CodePointer {
  readonly place: SourceLocation;
  readonly did: CodeAction;
  /** The field that the line set. A field of the Raft paper has the paper's name. */
  readonly field: string | null;
  /** For nextIndex and matchIndex: the follower whose element the line set. */
  readonly peer?: NodeId;
  readonly node: NodeId | null;
  readonly step: StepIndex;
}

/** What a goroutine can wait for. `call`: an RPC reply. `ended`: the goroutine has exited, but still holds a lock. */
export const GOROUTINE_STATES = [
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

/** One or more goroutines with the same stack. Locks are identified by numbers. */
export interface Goroutine {
  /** The server or client that the goroutine belongs to. */
  readonly node: NodeId | null;
  readonly count: number;
  readonly waits: (typeof GOROUTINE_STATES)[number];
  readonly since: Tick | null;
  readonly lock: number | null;
  readonly holds: readonly {
    readonly lock: number;
    readonly place: SourceLocation | null;
    readonly since: Tick | null;
  }[];
  /** The stack frames, innermost first. */
  readonly frames: readonly SourceLocation[];
}

/** The stacks of all goroutines, taken when the recorder stopped a hanging test (`deadline`) or the test failed (`failure`). */
export interface GoroutineDump {
  readonly why: 'deadline' | 'failure';
  /** The last step before the dump. */
  readonly step: StepIndex;
  readonly at: Tick;
  readonly goroutines: readonly Goroutine[];
}
