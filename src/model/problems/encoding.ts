// The reasons why a file's bytes can't be decoded reliably.

export type EncodingFault = 'other-encoding' | 'broken-utf16' | 'zero-bytes';

/** A decoding problem and its line number, from 1. */
export interface EncodingProblem {
  readonly line: number;
  readonly fault: EncodingFault;
}
