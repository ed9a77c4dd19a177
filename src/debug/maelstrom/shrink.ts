// Shrinks a failed run on virtual time to a few faults and requests that cause the same failure.
import type { Tick } from '../../model/base/ids.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { TimedCommand } from './cluster.ts';
import { type RunPlan, scenarioFromCommands } from './runPlan.ts';
import { idSelector } from './selectors.ts';
import type { ProgramTrial } from './trial.ts';

/** A plan and the result of its failed run. */
export interface FailedProgramRun {
  readonly plan: RunPlan;
  readonly trial: ProgramTrial;
}

export interface ProgramShrinkOptions {
  readonly run: (plan: RunPlan) => Promise<ProgramTrial>;
  /** How many runs to try in parallel. The result doesn't depend on this number. */
  readonly jobs: number;
  /** Called each time a smaller failing run is found. */
  readonly onSmaller?: (failure: FailedProgramRun) => void;
}

/** The limit for one failure. It counts runs, not time, so that every machine gets the same result. */
const MAX_SHRINK_RUNS = 400;
/** Extra run time, because a failure can come a little later once an earlier command is removed. */
const SLACK_MS = 1500;

/** Returns the code of a trial's failure, or null if it passed. Shrinking must keep this code. */
export function failureCodeOf({ info, trouble }: ProgramTrial): string | null {
  if (info.firstWrong) return info.firstWrong.facts.code;
  return trouble?.code === 'misconduct' ? trouble.what.code : (trouble?.code ?? null);
}

/** Whether shrinking can make this failure clearer. Hangs are excluded: each run would take seconds of real time. */
export const canShrink = (trial: ProgramTrial): boolean =>
  ![null, 'nothing-succeeded', 'unmet', 'trace-full', 'no-idle', 'no-init-ok', 'stdin-closed'].includes(
    failureCodeOf(trial),
  );

/** Returns the smallest failing run found, or null if replaying the faults and requests doesn't repeat the failure. */
export async function shrinkProgramRun(
  failure: FailedProgramRun,
  { run, jobs, onSmaller }: ProgramShrinkOptions,
): Promise<FailedProgramRun | null> {
  const wanted = failureCodeOf(failure.trial);
  let best = failure;
  let runs = 0;

  /** Keeps the first plan that fails in the same way, and returns its index, or -1. */
  async function tryEach(plans: readonly RunPlan[]): Promise<number> {
    for (let from = 0; from < plans.length && runs + from < MAX_SHRINK_RUNS; from += jobs) {
      const trials = await Promise.all(plans.slice(from, Math.min(from + jobs, MAX_SHRINK_RUNS - runs)).map(run));
      const found = trials.findIndex((trial) => failureCodeOf(trial) === wanted);
      if (found < 0) continue;
      runs += from + found + 1;
      best = { plan: plans[from + found] as RunPlan, trial: trials[found] as ProgramTrial };
      onSmaller?.(best);
      return from + found;
    }
    runs += plans.length;
    return -1;
  }

  const planOf = (
    commands: readonly TimedCommand[],
    end: Tick = endOf(best.trial),
    setup: Setup = best.plan.scenario.setup,
  ): RunPlan => ({
    ...failure.plan,
    messageFaults: [],
    scenario: scenarioFromCommands(setup, commands, end),
  });

  if ((await tryEach([planOf(commandsBeforeFailure(best.trial))])) < 0) return null;
  for (let before = Number.POSITIVE_INFINITY; commandsBeforeFailure(best.trial).length < before;) {
    before = commandsBeforeFailure(best.trial).length;
    for (const isLeftOut of COMMAND_GROUPS)
      await tryEach(without(commandsBeforeFailure(best.trial), isLeftOut).map((commands) => planOf(commands)));
    await tryEach(tailVariants(best.trial).map(({ commands, end }) => planOf(commands, end)));
    for (let size = Math.ceil(before / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let from = 0; from < commandsBeforeFailure(best.trial).length;) {
        const commands = commandsBeforeFailure(best.trial);
        const starts = Array.from({ length: Math.ceil((commands.length - from) / size) }, (_, i) => from + i * size);
        const found = await tryEach(starts.map((start) => planOf(commands.toSpliced(start, size))));
        from = starts[found] ?? Number.POSITIVE_INFINITY;
      }
    }
  }
  // Reset the count, so that the clients are renumbered even if the run limit was reached.
  runs = 0;
  const { commands, clients } = renumberClients(commandsBeforeFailure(best.trial));
  const setup = { ...best.plan.scenario.setup, clerks: Math.max(1, clients) };
  await tryEach([planOf(commands, undefined, setup), planOf(commandsBeforeFailure(best.trial))]);
  return best;
}

const failedAt = ({ info, trouble, endedAt }: ProgramTrial): Tick =>
  info.firstWrong?.at ?? (trouble && 'at' in trouble ? trouble.at : endedAt);

const commandsBeforeFailure = (trial: ProgramTrial): TimedCommand[] =>
  trial.commands.filter(({ at }) => at <= failedAt(trial));

const endOf = (trial: ProgramTrial): Tick => Math.min(trial.endedAt, failedAt(trial) + SLACK_MS);

/** Groups of commands to remove all at once. Most bugs need only one or two kinds of fault or request. */
const COMMAND_GROUPS: readonly ((timed: TimedCommand) => boolean)[] = [
  ({ command }) => 'message' in command,
  ({ command }) => command.type === 'call',
  ({ command }) => command.type !== 'call' && !('message' in command),
  ({ command }) => command.type === 'call' && command.call.type === 'get',
  ({ command }) => command.type === 'duplicate',
  ({ command }) => command.type === 'drop',
  ({ command }) => command.type === 'delay',
];

function without(commands: readonly TimedCommand[], isLeftOut: (timed: TimedCommand) => boolean): TimedCommand[][] {
  return commands.some(isLeftOut) ? [commands.filter((timed) => !isLeftOut(timed))] : [];
}

/** Returns variants of the run that keep only its last seconds, after a delay for the first election. */
function tailVariants(trial: ProgramTrial): { readonly commands: TimedCommand[]; readonly end: Tick }[] {
  const cuts = [2000, 4000, 8000].flatMap((kept) =>
    [1000, 1500, 2000, 4000].map((lead) => ({ from: failedAt(trial) - kept, lead })),
  );
  return cuts
    .filter(({ from, lead }) => from > lead)
    .map(({ from, lead }) => ({
      commands: commandsBeforeFailure(trial).flatMap(({ at, command }) =>
        at < from ? [] : { at: at - from + lead, command },
      ),
      end: endOf(trial) - from + lead,
    }));
}

/** Renames the clients to c1, c2, ... in order of appearance. */
function renumberClients(commands: readonly TimedCommand[]): {
  readonly commands: TimedCommand[];
  readonly clients: number;
} {
  const names = new Map<string, string>();
  const renamed = commands.map(({ at, command }): TimedCommand => {
    if (command.type !== 'call' || command.clerk.kind !== 'id') return { at, command };
    const name = names.get(command.clerk.id) ?? `c${names.size + 1}`;
    names.set(command.clerk.id, name);
    return { at, command: { ...command, clerk: idSelector(name) } };
  });
  return { commands: renamed, clients: names.size };
}
