// The whole search: random runs until something goes wrong, and the shortest run that shows it.
import type { OwnRules } from '../../model/ownRule.ts';
import type { Setup } from '../../model/setup.ts';
import { NOTHING_SEEN, type Seen } from '../../model/sight.ts';
import type { World } from '../../model/world.ts';
import { rand } from '../base/rand.ts';
import { createWorld } from '../world/create.ts';
import { type Failure, failureTest } from './failure.ts';
import type { Occurrence } from './occurrence.ts';
import { randomRun } from './randomSearch.ts';
import { recoveryAfter } from './recover.ts';
import { renamed, shrink } from './shrink.ts';
import { stillSetup } from './stillWorld.ts';

/** The shortest run so far in which this goes wrong. */
export interface Finding {
  readonly failure: Failure;
  readonly start: World;
  readonly run: readonly Occurrence[];
  /** For `stuck`: the run up to the end of the faults. Then it goes on for as long as a cluster needs to recover. */
  readonly faults?: number;
}

/** What a search has done so far. */
export interface Progress {
  readonly runs: number;
  readonly steps: number;
  readonly findings: readonly Finding[];
  /** Runs in which something went wrong. */
  readonly failed: number;
  readonly seen: Seen;
}

/** Runs between two reports. */
const BATCH = 100;
/** Failed runs that are shrunk for each failure. Most of the rest would be longer. */
const MOST_SHRUNK = 40;

/**
 * The worlds that the runs of a setup begin with, in turn: with fast and with slow disks, and also with three servers, because a bug
 * is easier to understand in a small cluster.
 */
export function startsOf(setup: Setup, ownRules?: OwnRules): World[] {
  const sizes = setup.servers > 3 ? [setup.servers, 3] : [setup.servers];
  const clerks = Math.max(setup.clerks, 2);
  return sizes.flatMap((servers) =>
    [false, true].map((hasSlowDisks) => {
      const still = stillSetup({ ...setup, servers, clerks }, hasSlowDisks);
      const world = createWorld({ version: 1, title: '', setup: still, script: [], userCommands: [] });
      if (ownRules === undefined) return world;
      return { ...world, nodes: world.nodes.map((node) => (node.kind === 'server' ? { ...node, ownRules } : node)) };
    }),
  );
}

/** A part of the work of several machines: of the runs 0, 1, 2, ... every `count`-th, beginning with `index`. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** What to search, and which part of it. */
export interface Search {
  /** Each run begins with one of these worlds. */
  readonly starts: readonly World[];
  readonly seed: number;
  /** What is searched for. Null: anything that goes wrong. */
  readonly goal: ((world: World) => boolean) | null;
  readonly shard: Shard;
}

/** Searches for ever, and reports after every batch of runs. */
export function* findBugs({ starts, seed, goal, shard }: Search): Generator<Progress, never> {
  const findings = new Map<Failure, Finding>();
  const shrunk = new Map<Failure, number>();
  let steps = 0;
  let failed = 0;
  const seen = { ...NOTHING_SEEN };
  for (let runs = 1; ; runs++) {
    const run = shard.index + (runs - 1) * shard.count;
    const start = starts[rand(seed, 'start', run) % starts.length] as World;
    const result = randomRun(start, seed, run, goal);
    const { failure } = result;
    steps += result.steps;
    for (const sight of result.sights) seen[sight]++;
    if (failure !== null) {
      failed++;
      const count = shrunk.get(failure) ?? 0;
      shrunk.set(failure, count + 1);
      if (count < MOST_SHRUNK) {
        const occurrences: Occurrence[] = [];
        randomRun(start, seed, run, goal, (occurrence) => occurrences.push(occurrence));
        const fails = failureTest(start, failure, goal);
        const short = renamed(start, shrink(start, occurrences.slice(0, result.steps), fails), fails);
        const finding =
          failure === 'stuck'
            ? { failure, start, run: [...short, ...recoveryAfter(start, short)], faults: short.length }
            : { failure, start, run: short };
        if (finding.run.length < (findings.get(failure)?.run.length ?? Number.POSITIVE_INFINITY))
          findings.set(failure, finding);
      }
    }
    if (runs % BATCH === 0) yield { runs, steps, failed, seen: { ...seen }, findings: [...findings.values()] };
  }
}
