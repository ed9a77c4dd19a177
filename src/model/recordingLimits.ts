// How large a recording may be. docs/trace.md lists the same numbers.

export const RECORDING_LIMITS = {
  /** Characters in a file, after unpacking: a gzip file may hold a thousand times its size. */
  text: 2 ** 30,
  /** Characters in one line. A JSON array may be a whole file in one line. */
  line: 2 ** 28,
  /** Runs in one file. */
  runs: 10_000,
  /** Servers in one group. */
  servers: 50,
  /** Servers in all groups of a run. The sharded lab since 2025 makes new groups all the time. */
  groupedServers: 1000,
  /** Lists and objects inside one another. */
  nesting: 200,
  /** Entries in one list. */
  entries: 5_000_000,
  /** By how many entries a range may exceed all that have been described before it. */
  undescribed: 10_000,
} as const;

export type RecordingLimit = keyof typeof RECORDING_LIMITS;
