// Limits and defaults of the scenario language. Those of the setup are in model/scenario/setup.ts.

import type { Tick } from '../model/base/ids.ts';
import type { Nemesis, Workload } from '../model/scenario/command.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';

/** Pairs are inclusive ranges: [min, max]. */
export const SYNTAX_LIMITS = {
  /** Maximum number of lines in a scenario. */
  lines: 10_000,
  /** Maximum size of a scenario file. A character takes up to three bytes. */
  fileBytes: 3 * SCENARIO_LIMITS.text,
  /** Maximum nesting depth of blocks. */
  depth: 8,
  /** Maximum number of errors reported at once. */
  errors: 30,
  /** Clock speed, in thousandths of normal speed. */
  rate: [1, 10_000],
  /** A log index. */
  index: [1, 1_000_000_000],
  /** The version argument of `vput`. */
  version: [0, 1_000_000_000],
  /** The number of a shard configuration. */
  config: [0, 1_000_000],
  gid: [0, 1_000_000],
  /** Maximum number of words in a lesson's text. `choices` is per question. `solve` is the longest delay in a solution, in ms. */
  words: 25,
  /** A choice's `because` may have two sentences. */
  reasonWords: 50,
  choices: [2, 6],
  solve: 10_000,
  /** The number of keys in a workload. `share` is the weight of one operation type. */
  keys: [1, 1_000],
  share: [0, 1_000],
} as const;

/** The timeout of an `await` without `within`. */
export const DEFAULT_AWAIT_MS: Tick = 10_000;

/** How long a run without `end` continues after its script and its last user command, so that their effects can show. */
export const TRIAL_TAIL_MS: Tick = 1000;

/** The settings of a `workload` command without arguments. */
export const DEFAULT_WORKLOAD: Workload = {
  keys: 3,
  gap: [50, 150],
  mix: { get: 2, put: 1, append: 1, cas: 0 },
  until: null,
};

/** The settings of a `nemesis` (random faults) command without arguments. */
export const DEFAULT_NEMESIS: Nemesis = {
  every: [500, 1_500],
  kinds: ['crash', 'restart', 'partition', 'heal', 'pause', 'cut'],
  until: null,
};
