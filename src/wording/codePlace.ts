// The lines of a recorded program, and what they did.
import type { CodeDeed, CodePlace, CodePointer } from '../model/codePlace.ts';

/** `raft/raft.go:12`, which editors and terminals take for a link. */
export const fileAndLine = ({ file, line }: CodePlace): string => `${file}:${line}`;

export const placeText = (place: CodePlace): string => `${fileAndLine(place)}${place.func && ` in ${place.func}`}`;

const DEEDS: Readonly<Record<CodeDeed, (field: string | null) => string>> = {
  set: (field) => `set ${field || 'its state'}`,
  replied: (field) => (field ? `set ${field} in its reply` : 'replied'),
  sent: () => 'sent the request',
  applied: () => 'sent it on applyCh',
  saved: () => 'saved its state',
  proposed: () => 'returned from Start',
  waits: () => 'waits here',
  locked: () => 'took the lock',
  failed: () => 'failed here',
  called: () => 'made this call',
};

export const deedText = ({ did, field, node }: CodePointer): string => `${node ?? 'a goroutine'} ${DEEDS[did](field)}`;

export const movedText = (line: number): string =>
  `The file has changed since the recording. This is now line ${line}.`;

export const CHANGED_LINE = 'This line has changed since the recording.';
