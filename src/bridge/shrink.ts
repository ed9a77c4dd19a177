// Shrinks a failed run on virtual time to a few faults and requests that fail in the same way.
import type { Tick } from '../model/ids.ts';
import type { Setup } from '../model/setup.ts';
import type { Deed } from './cluster.ts';
import { type Plan, scenarioOf } from './plan.ts';
import { byId } from './selectors.ts';
import type { Trial } from './trial.ts';

/** A plan, and how its run went. */
export interface Failure {
  readonly plan: Plan;
  readonly trial: Trial;
}

export interface Shrinking {
  readonly run: (plan: Plan) => Promise<Trial>;
  /** How many runs to try at once. The result doesn't depend on it. */
  readonly jobs: number;
  /** Called with each smaller failure. */
  readonly onSmaller?: (failure: Failure) => void;
}

/** The most runs for one failure. A number, not a time, so that every machine gets the same result. */
const MOST_RUNS = 400;
/** A failure may come a little later when something before it is left out. In ms. */
const SLACK = 1500;

/** What has to stay the same; null: nothing went wrong. */
export function failureOf({ info, trouble }: Trial): string | null {
  if (info.firstWrong) return info.firstWrong.facts.code;
  return trouble?.code === 'misconduct' ? trouble.what.code : (trouble?.code ?? null);
}

/** Whether fewer faults and requests can show a failure better. A hang would take seconds of real time in each run. */
export const canShrink = (trial: Trial): boolean =>
  ![null, 'nothing-succeeded', 'unmet', 'trace-full', 'no-idle', 'no-init-ok', 'stdin-closed'].includes(
    failureOf(trial),
  );

/** Returns null if the faults and requests alone don't repeat the failure. */
export async function shrink(failure: Failure, { run, jobs, onSmaller }: Shrinking): Promise<Failure | null> {
  const wanted = failureOf(failure.trial);
  let best = failure;
  let runs = 0;

  /** Keeps the first of these that fails in the same way, and returns its place; -1: none does. */
  async function tryEach(plans: readonly Plan[]): Promise<number> {
    for (let from = 0; from < plans.length && runs + from < MOST_RUNS; from += jobs) {
      const trials = await Promise.all(plans.slice(from, Math.min(from + jobs, MOST_RUNS - runs)).map(run));
      const found = trials.findIndex((trial) => failureOf(trial) === wanted);
      if (found < 0) continue;
      runs += from + found + 1;
      best = { plan: plans[from + found] as Plan, trial: trials[found] as Trial };
      onSmaller?.(best);
      return from + found;
    }
    runs += plans.length;
    return -1;
  }

  const planOf = (
    deeds: readonly Deed[],
    end: Tick = endOf(best.trial),
    setup: Setup = best.plan.scenario.setup,
  ): Plan => ({
    ...failure.plan,
    messageFaults: [],
    scenario: scenarioOf(setup, deeds, end),
  });

  if ((await tryEach([planOf(neededOf(best.trial))])) < 0) return null;
  for (let before = Number.POSITIVE_INFINITY; neededOf(best.trial).length < before; ) {
    before = neededOf(best.trial).length;
    for (const isLeftOut of KINDS) await tryEach(fewer(neededOf(best.trial), isLeftOut).map((deeds) => planOf(deeds)));
    await tryEach(earlier(best.trial).map(({ deeds, end }) => planOf(deeds, end)));
    for (let size = Math.ceil(before / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let from = 0; from < neededOf(best.trial).length; ) {
        const deeds = neededOf(best.trial);
        const starts = Array.from({ length: Math.ceil((deeds.length - from) / size) }, (_, i) => from + i * size);
        const found = await tryEach(starts.map((start) => planOf(deeds.toSpliced(start, size))));
        from = starts[found] ?? Number.POSITIVE_INFINITY;
      }
    }
  }
  // The clients are renamed even if all runs are used up.
  runs = 0;
  const { deeds, clients } = withFirstClients(neededOf(best.trial));
  const setup = { ...best.plan.scenario.setup, clerks: Math.max(1, clients) };
  await tryEach([planOf(deeds, undefined, setup), planOf(neededOf(best.trial))]);
  return best;
}

const failedAt = ({ info, trouble, endedAt }: Trial): Tick =>
  info.firstWrong?.at ?? (trouble && 'at' in trouble ? trouble.at : endedAt);

const neededOf = (trial: Trial): Deed[] => trial.deeds.filter(({ at }) => at <= failedAt(trial));

const endOf = (trial: Trial): Tick => Math.min(trial.endedAt, failedAt(trial) + SLACK);

/** Most bugs need only one or two kinds of fault or request. */
const KINDS: readonly ((deed: Deed) => boolean)[] = [
  ({ command }) => 'message' in command,
  ({ command }) => command.type === 'call',
  ({ command }) => command.type !== 'call' && !('message' in command),
  ({ command }) => command.type === 'call' && command.call.type === 'get',
  ({ command }) => command.type === 'duplicate',
  ({ command }) => command.type === 'drop',
  ({ command }) => command.type === 'delay',
];

function fewer(deeds: readonly Deed[], isLeftOut: (deed: Deed) => boolean): Deed[][] {
  return deeds.some(isLeftOut) ? [deeds.filter((deed) => !isLeftOut(deed))] : [];
}

/** The run without its beginning: only its last seconds, after some time for the first election. */
function earlier(trial: Trial): { readonly deeds: Deed[]; readonly end: Tick }[] {
  const cuts = [2000, 4000, 8000].flatMap((kept) =>
    [1000, 1500, 2000, 4000].map((lead) => ({ from: failedAt(trial) - kept, lead })),
  );
  return cuts
    .filter(({ from, lead }) => from > lead)
    .map(({ from, lead }) => ({
      deeds: neededOf(trial).flatMap(({ at, command }) => (at < from ? [] : { at: at - from + lead, command })),
      end: endOf(trial) - from + lead,
    }));
}

/** The clients get the names c1, c2 and so on, in the order in which they appear. */
function withFirstClients(deeds: readonly Deed[]): { readonly deeds: Deed[]; readonly clients: number } {
  const names = new Map<string, string>();
  const renamed = deeds.map(({ at, command }): Deed => {
    if (command.type !== 'call' || command.clerk.kind !== 'id') return { at, command };
    const name = names.get(command.clerk.id) ?? `c${names.size + 1}`;
    names.set(command.clerk.id, name);
    return { at, command: { ...command, clerk: byId(name) } };
  });
  return { deeds: renamed, clients: names.size };
}
