// Where one key of a MapReduce job is at one moment, from the input to the output.

/** The records of one key in some files. */
export interface KeyRecords {
  readonly count: number;
  /** The first few values. */
  readonly values: readonly string[];
  /** Whether all values are equal, as in a word count. */
  readonly isUniform: boolean;
}

/** The key in a map task's input. */
export interface KeyInInput {
  /** How many records of the key the map function emits for this input. */
  readonly count: number;
  /** Only for grep: how many lines match, whichever of them is the key. */
  readonly matches?: number;
  /** An excerpt of the input, as the texts between the occurrences of the key, or of grep's pattern. Without any, it's the beginning. */
  readonly excerpt: readonly string[];
}

export interface KeyTrail {
  /** Empty if no key was asked for, and the job has none. */
  readonly key: string;
  /** The most frequent keys near the beginning of the input. */
  readonly frequent: readonly string[];
  /** If the map function never emits the key, the most similar keys that it does emit. */
  readonly nearest: readonly string[];
  /** The reduce task that the key belongs to. */
  readonly reduce: number;
  /** By map task. */
  readonly inputs: readonly KeyInInput[];
  /** Each map task's file for `reduce`, complete or not; null if it doesn't exist. */
  readonly parts: readonly (KeyRecords | null)[];
  /** What a worker has read for `reduce`; null until then. The files may have changed since. */
  readonly shuffled: KeyRecords | null;
  readonly output: KeyRecords | null;
}
