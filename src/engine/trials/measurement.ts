// Runs one dot of a measurement, with all checks. Only the current world is kept.
import type { StepIndex } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import {
  type Dot,
  type DotDetails,
  type DotTerm,
  MEASURE_LIMITS,
  measuresOf,
  type RunMoment,
  valueMeasured,
} from '../../model/measure/measurement.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import type { Director, ScriptFailure } from '../../model/scenario/director.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../model/world.ts';
import { linesWithoutEffect } from '../lines/linesWithoutEffect.ts';
import { missedFaults } from '../lines/missedFaults.ts';
import { runFaults } from '../lines/runFaults.ts';
import { createDirector } from '../world/director.ts';
import type { TrialOptions } from './trial.ts';
import { runWatchedTrial, type WatchedTrial } from './watchedTrial.ts';

/** Runs the scenario of a row with one seed. Without measures, the lines after a wait in vain still count, so it goes on. */
export function runDot(scenario: Scenario, seed: number, data?: JobData): Dot {
  const outlastsTimeout = measuresOf(scenario).length === 0;
  return runMeasured({ ...scenario, setup: { ...scenario.setup, seed } }, { until: null, data, outlastsTimeout }).dot;
}

interface MeasuredOptions extends Pick<TrialOptions, 'until' | 'data' | 'onEvents'> {
  readonly outlastsTimeout?: boolean;
}

/** Runs a scenario and collects its measures. It stops at the limit of steps, and when a line has waited in vain. */
export function runMeasured(
  scenario: Scenario,
  { until, data, onEvents, outlastsTimeout }: MeasuredOptions,
): { readonly dot: Dot; readonly trial: WatchedTrial } {
  const { script, setup } = scenario;
  const measured = new Map<string, { value: number; step: number }>();
  let director: Director = createDirector(script);
  let goesOn = true;
  let waitStart: RunMoment = { step: 0, at: 0 };
  const waitStarts = new Map<StepIndex, RunMoment>();
  const trial = runWatchedTrial(scenario, {
    until,
    data,
    hasTime: () => goesOn,
    onEvents(events, world, done, before) {
      onEvents?.(events, world, done, before);
      if (world.step >= MEASURE_LIMITS.steps) goesOn = false;
      if (world.director === director) return;
      const taken = valueMeasured(director, world);
      if (taken) measured.set(taken.name, { value: taken.value, step: world.step });
      if (world.director.failures !== director.failures) waitStarts.set(world.step, waitStart);
      if (director.awaitUntil === null && world.director.awaitUntil !== null)
        waitStart = { step: world.step, at: world.now };
      director = world.director;
      if (!outlastsTimeout && director.failures.some(isTimeout)) goesOn = false;
    },
  });
  const hasLinesLeft =
    director.lineAt >= trial.nextAt || trial.annotations.length < (scenario.annotations?.length ?? 0);
  const isStopped = director.frames.length > 0 || (!goesOn && hasLinesLeft);
  const unfinished = director.failures.some(isTimeout) ? 'timeout' : isStopped ? 'stopped' : null;
  if (unfinished) measured.clear();
  const faults = runFaults(trial, waitStarts);
  const missed = missedFaults(scenario, trial);
  const dot: Dot = {
    seed: setup.seed,
    values: Object.fromEntries(measuresOf(scenario).map(({ name }) => [name, measured.get(name)?.value ?? null])),
    measuredAt: Object.fromEntries([...measured].map(([name, { step }]) => [name, step])),
    unfinished,
    broken: sortBySeverity(trial.violations)[0]?.invariant ?? null,
    ok: trial.ok && (goesOn || !unfinished),
    ...(faults.length > 0 && { faults }),
    steps: trial.world.step,
    linesWithoutEffect: linesWithoutEffect(scenario, trial.commandsWithoutEffect),
    ...(missed.length > 0 && { missedFaults: missed }),
    ...(trial.vacuousChecks.length > 0 && { vacuousLines: trial.vacuousChecks.map(({ line }) => line) }),
    ...(trial.remarks.length > 0 && { remarkedLines: trial.remarks.map(({ line }) => line) }),
  };
  return { dot, trial };
}

function isTimeout({ problem }: ScriptFailure): boolean {
  return problem.code === 'await' || problem.code === 'agree';
}

/** Runs the scenario of a dot, and lists its terms and crashes in the order of time. */
export function dotDetails(scenario: Scenario, data?: JobData): DotDetails {
  const terms = new Map<string, DotTerm>();
  const crashes: DotDetails['crashes'][number][] = [];
  const down = new Set<string>();
  const watch = (world: World): void => {
    const at = world.now;
    for (const { id, group, health, raft } of serversOf(world)) {
      if (health !== 'down') down.delete(id);
      else if (!down.has(id)) {
        down.add(id);
        crashes.push({ id, at, step: world.step });
      }
      const { role, currentTerm: term } = raft;
      // A server that asks for pre-votes hasn't begun a term.
      if (role.kind !== 'leader' && (role.kind !== 'candidate' || role.asksFirst)) continue;
      const key = `${group} ${term}`;
      const known = terms.get(key) ?? { group, term, at, candidates: [], leader: null };
      const candidates = known.candidates.includes(id) ? known.candidates : [...known.candidates, id];
      terms.set(key, { ...known, candidates, leader: known.leader ?? (role.kind === 'leader' ? { id, at } : null) });
    }
  };
  const { dot, trial } = runMeasured(scenario, { until: null, data, onEvents: (_, world) => watch(world) });
  return { dot, terms: [...terms.values()], crashes, endedAt: trial.world.now };
}
