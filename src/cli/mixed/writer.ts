// Writes a scenario while it runs, so that each line can fit the cluster as it is then. The finished text gives the same run.
import { checkedStep } from '../../engine/check/checkedStep.ts';
import { parse } from '../../language/parse.ts';
import { printSetup } from '../../language/setupLines.ts';
import type { Tick } from '../../model/ids.ts';
import { bySeverity } from '../../model/invariants.ts';
import type { Scenario, Statement } from '../../model/scenario.ts';
import { DEFAULT_SETUP, type Setup } from '../../model/setup.ts';
import type { World } from '../../model/world.ts';
import '../../engine/history/linearizability.ts';
import '../../engine/raft/bugs.ts';
import { createWorld } from '../../engine/world/create.ts';

/** A scenario that is being written. After a failure, it takes no more lines. */
export interface Writer {
  /** The world in which the next line will run. */
  readonly world: () => World;
  /** Adds lines and runs them. */
  readonly write: (...lines: string[]) => void;
  /** The same for lines that check something. `claim` says what, and names the failure. */
  readonly check: (claim: string, ...lines: string[]) => void;
  /** Adds a `wait` that ends as soon as the test is true, or after `limit` ms. */
  readonly waitFor: (test: (world: World) => boolean, limit: Tick) => void;
  /** The rule that was broken, or the claim that was false. Null: none so far. */
  readonly failure: () => string | null;
  readonly text: () => string;
}

const END: Statement = { line: 0, when: null, action: { do: 'end' } };

/** Reads a text that a program has written. */
export function scenarioOf(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok)
    throw new Error(`The text of a random run can’t be read: ${JSON.stringify(parsed.errors)}\n\n${text}`);
  return parsed.scenario;
}

/** The last world before the script's `end`, or the first one that passes the test. */
function runUntil(start: World, test: (world: World) => boolean): World {
  let world = start;
  while (!test(world)) {
    const next = checkedStep(world).world;
    if (next.director.ended) break;
    world = next;
  }
  return world;
}

const hasFailed = ({ ghost, director }: World): boolean => ghost.violations.length + director.failures.length > 0;

export function createWriter(title: string, setup: Setup): Writer {
  const head = ['raft 1', `title ${title}`, ...printSetup(setup)].join('\n');
  // Only what the lines refer to: the whole setup takes longer to read than they take to run.
  const { servers, spares, clerks, network } = setup;
  const shortHead = ['raft 1', ...printSetup({ ...DEFAULT_SETUP, servers: servers + spares, clerks, network })].join(
    '\n',
  );
  const written: string[] = [];
  let world = createWorld({ ...scenarioOf(head), script: [END] });
  let failure: string | null = null;

  /** The script always waits at its `end`, so the new lines take that place. */
  const withLines = (lines: readonly string[]): World => {
    const { script } = scenarioOf([shortHead, ...lines].join('\n'));
    return { ...world, script: [...world.script.slice(0, -1), ...script, END] };
  };
  const add = (lines: readonly string[], claim: string | null): void => {
    if (failure !== null || lines.length === 0) return;
    written.push(...(claim === null ? [] : [`# ${claim}`]), ...lines);
    world = runUntil(withLines(lines), hasFailed);
    if (hasFailed(world)) failure = bySeverity(world.ghost.violations)[0]?.invariant ?? claim;
  };
  return {
    world: () => world,
    write: (...lines) => add(lines, null),
    check: (claim, ...lines) => add(lines, claim),
    waitFor(test, limit) {
      if (failure !== null || test(world)) return;
      const { now } = runUntil(withLines([`wait ${limit}`]), test);
      // One more, because other things may be due in the same millisecond.
      add([`wait ${Math.min(limit, now - world.now + 1)}`], null);
    },
    failure: () => failure,
    text: () => [head, ...written, 'end', ''].join('\n'),
  };
}
