// What the explanation of a failed test is made of, beside findings.
import type { ClueFacts } from './clueFacts.ts';
import type { CodePointer } from './codePlace.ts';
import type { LogIndex, NodeId, StepIndex, Tick } from './ids.ts';

/** Something that the recording shows of the time before the failure. cause: it's enough to explain it. symptom: it only says where. */
export interface Clue {
  readonly kind: 'cause' | 'symptom';
  readonly facts: ClueFacts;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  readonly code: readonly CodePointer[];
  /** Where it's seen best. */
  readonly step: StepIndex;
  readonly at: Tick;
}

/** What may keep a test from getting on. */
export type Suspect = 'deadlock' | 'election' | 'replication' | 'commit' | 'apply';
