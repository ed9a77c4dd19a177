// Why the bytes of a file can't be read as text with certainty.

export type EncodingFault = 'other-encoding' | 'mixed' | 'broken-utf16' | 'zero-bytes';

/** `line` is 1-based. */
export interface EncodingProblem {
  readonly line: number;
  readonly fault: EncodingFault;
}
