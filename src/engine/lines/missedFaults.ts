// Finds the `next` lines that hit a message, and still may not have made the situation that their author wanted.
import type { StepIndex } from '../../model/base/ids.ts';
import { type Miss, type MissedFault, measuresOf } from '../../model/measure/measurement.ts';
import type { MessageHit } from '../../model/scenario/messageHit.ts';
import type { Annotation, Scenario } from '../../model/scenario/scenario.ts';
import { allActions } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import type { NextCommand } from './commandEffects.ts';
import { createLineFinder } from './linesWithoutEffect.ts';

interface Played {
  readonly world: World;
  readonly nextCommands: readonly NextCommand[];
  readonly lastCheck: StepIndex | null;
  /** The annotations that the run has reached. */
  readonly annotations: readonly Annotation[];
}

/** A line counts only if it missed with every message that it hit. It gets the reason of the first. */
export function missedFaults(scenario: Scenario, trial: Played): MissedFault[] {
  const byLine = new Map<number, Miss | null>();
  const findLine = createLineFinder(scenario);
  const lastCheck = lastCheckOf(scenario, trial);
  const lastBreach = trial.world.ghost.violations.at(-1)?.step ?? -1;
  for (const { origin, hit } of trial.nextCommands) {
    if (!hit) continue;
    const line = findLine(origin);
    if (line === undefined) continue;
    const miss = missOf(hit, lastCheck, lastBreach);
    if (miss === null || !byLine.has(line)) byLine.set(line, miss);
  }
  return [...byLine].flatMap(([line, miss]) => (miss ? { line, miss } : [])).sort((a, b) => a.line - b.line);
}

/** Infinity if no fault can be too late: the script checks nothing, watches the run to its end, or was stopped early. */
function lastCheckOf(scenario: Scenario, trial: Played): StepIndex {
  const { script, annotations = [] } = scenario;
  const { frames, ended } = trial.world.director;
  const isComplete = (ended || frames.length === 0) && trial.annotations.length === annotations.length;
  const watches = measuresOf(scenario).length > 0 || allActions(script).some((action) => action.do === 'always');
  return isComplete && !watches ? (trial.lastCheck ?? Infinity) : Infinity;
}

function missOf({ verb, step, fate }: MessageHit, lastCheck: StepIndex, lastBreach: StepIndex): Miss | null {
  if (verb !== 'drop' && !fate.arrived) return lastBreach >= step && verb === 'delay' ? null : 'never-arrived';
  if (fate.barrier) return 'lost-anyway';
  const endStep = fate.arrived?.step ?? step;
  // The guarantees are checked in every step, so a fault before a breach may be its cause.
  if (verb === 'deliver' || lastBreach >= (verb === 'delay' ? step : endStep)) return null;
  // A stale message that arrives before a check has been tested.
  if (verb === 'delay' && fate.resend && endStep > lastCheck) return 'overtaken';
  // A delay acts from the hit on, but a copy only when it arrives.
  return (verb === 'duplicate' ? endStep : step) > lastCheck ? 'after-checks' : null;
}
