// Finds the commands that let the message of a `next` line arrive. A new command can change all that follows it, so
// advice is given only after the edited script has run without the warning, and without a new one.

import type { StepIndex } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { Envelope } from '../../model/network/message.ts';
import { scriptMessageKind } from '../../model/network/messageTraits.ts';
import type { Command } from '../../model/scenario/command.ts';
import { nextStatement } from '../../model/scenario/director.ts';
import type { ArrivalAdvice, MessageHit } from '../../model/scenario/messageHit.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { parse } from '../../scenario/parse.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { listFaults } from '../lines/faults.ts';
import { linesWithoutEffect } from '../lines/linesWithoutEffect.ts';
import { missedFaults } from '../lines/missedFaults.ts';
import { neededRepairs } from '../lines/repairs.ts';
import { continueWork, play, type Search, type Work } from './slicedWork.ts';
import type { TrialResult } from './trial.ts';

/** The limits of the work for one script. Lines beyond them get their warning without advice. */
const LIMITS = { lines: 5, places: 3, steps: 60_000 } as const;

export interface ArrivalAdviser {
  readonly byLine: ReadonlyMap<number, ArrivalAdvice>;
  /** Continues while `hasTime`, and returns true when `byLine` is complete. */
  run(hasTime?: () => boolean): boolean;
}

/** `trial` is the scenario's run to its end. */
export function createArrivalAdviser(scenario: Scenario, trial: TrialResult, data?: JobData): ArrivalAdviser {
  const byLine = new Map<number, ArrivalAdvice>();
  const search: Search = { scenario, data, stepsLeft: LIMITS.steps };

  function* adviseAll(): Work<void> {
    const missed = missedFaults(scenario, trial).filter(({ miss }) => miss === 'never-arrived');
    for (const { line } of missed.slice(0, LIMITS.lines)) {
      const advice = yield* adviseLine(search, trial, line);
      if (advice) byLine.set(line, advice);
    }
  }

  const work = adviseAll();
  return {
    byLine,
    run: (hasTime) => continueWork(work, hasTime),
  };
}

/** Tries the latest places first, so that the message stays as late as it can be while a check still follows. */
function* adviseLine(search: Search, trial: TrialResult, line: number): Work<ArrivalAdvice | null> {
  const hit = firstHit(trial, line);
  if (!hit || hit.fate.lost?.reason === 'dropped' || trial.world.step > search.stepsLeft) return null;
  const otherWarnings = warnedLines(search.scenario, trial).filter((warned) => warned !== line);
  const deadline = Math.min(hit.fate.lost?.step ?? trial.world.step, trial.lastCheck ?? Infinity);
  const places = [...(yield* findLineStarts(search, deadline))].filter(([above]) => above > line);
  for (const [above, world] of places.slice(-LIMITS.places).toReversed()) {
    for (const commands of candidateCommands(hit.envelope, world)) {
      const advice = { commands, above };
      if (yield* helps(search, advice, line, otherWarnings)) return advice;
    }
  }
  return null;
}

/** Returns the lines that began before the step `deadline`, each with the world in which it first began. */
function* findLineStarts(search: Search, deadline: StepIndex): Work<Map<number, World>> {
  const starts = new Map<number, World>();
  yield* play(search, search.scenario, {
    until: { step: deadline - 1 },
    onEvents(_, world) {
      const line = nextStatement(world.director, world.script)?.line;
      if (line !== undefined && !starts.has(line)) starts.set(line, world);
    },
  });
  return starts;
}

function candidateCommands({ from, to, message }: Envelope, world: World): Command[][] {
  const deliver: Command = {
    type: 'deliver',
    message: { next: scriptMessageKind(message), from: [{ kind: 'id', id: from }], to: [{ kind: 'id', id: to }] },
  };
  const faults = listFaults(world);
  // A message arrives even if its sender has stopped.
  const down = faults.down.filter((id) => id === to);
  const paused = faults.paused.filter((id) => id === to);
  const repairs = neededRepairs({ type: 'mend', nodes: [from, to] }, { ...faults, down, paused });
  return repairs.length === 0 ? [[deliver]] : [[...repairs, deliver], repairs, [deliver]];
}

/** Whether the edited script lets the line's message arrive, and has warnings only on the lines `otherWarnings`. */
function* helps(
  search: Search,
  { commands, above }: ArrivalAdvice,
  line: number,
  otherWarnings: readonly number[],
): Work<boolean> {
  const { source = '', setup } = search.scenario;
  const added = commands.map((command) => printCommand(command));
  const parsed = parse(
    source
      .split('\n')
      .toSpliced(above - 1, 0, ...added)
      .join('\n'),
  );
  if (!parsed.ok) return false;
  // The CLI may have chosen another seed than the text.
  const edited = { ...parsed.scenario, setup };
  const trial = yield* play(search, edited, { until: null });
  const hit = trial && firstHit(trial, line);
  if (!trial || !hit?.fate.arrived) return false;
  // Advice that undoes the delay would remove the test.
  if (hit.verb === 'delay' && hit.fate.arrived.at <= hit.envelope.deliverAt) return false;
  // `deliver next` takes the message that is due first, which may be another one.
  const delivery = firstHit(trial, above + added.length - 1);
  if (delivery && delivery.step !== hit.fate.arrived.step) return false;
  const allowed = otherWarnings.map((warned) => (warned < above ? warned : warned + added.length));
  return warnedLines(edited, trial).every((warned) => allowed.includes(warned));
}

/** Returns the first message that a line of the script has hit. Lines by hand have none here, and so get no advice. */
function firstHit({ nextCommands }: TrialResult, line: number): MessageHit | null {
  return nextCommands.find(({ origin, hit }) => hit && typeof origin !== 'number' && origin.line === line)?.hit ?? null;
}

function warnedLines(scenario: Scenario, trial: TrialResult): number[] {
  const missed = missedFaults(scenario, trial).map(({ line }) => line);
  return [...missed, ...linesWithoutEffect(scenario, trial.commandsWithoutEffect)];
}
