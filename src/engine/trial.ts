// What runs beside the run that is shown: a scenario from beginning to end in one go, and the verdict about a history.
import { DEFAULT_WITHIN } from '../language/bounds.ts';
import { type Failure, isGoalOpen } from '../model/director.ts';
import type { Event } from '../model/event.ts';
import type { Violation } from '../model/ghost.ts';
import type { StepIndex, Tick } from '../model/ids.ts';
import { bySeverity } from '../model/invariants.ts';
import { toArray } from '../model/list.ts';
import type { JobData } from '../model/mapreduce.ts';
import { isStoreOperation, type Operation } from '../model/operation.ts';
import type { Cursor, Scenario, Statement, UserCommand } from '../model/scenario.ts';
import { actionsOf, conditionsOf } from '../model/scriptParts.ts';
import type { World } from '../model/world.ts';
import type { Judgement, TrialReply } from '../wire/protocol.ts';
import { judgeHistory } from './history/linearizability.ts';
import { CHECKED, simulate } from './timeline/source.ts';
import { advance, inOrder, nextTick, type Place } from './timeline/walk.ts';
import { missedGoal, solutionAt } from './world/stops.ts';

/** How long a run goes on after its script and its last hand command, in ms: time for what they began to show. */
export const AFTERGLOW: Tick = 1000;

/** What became of a run. */
export interface Trial {
  /** The last world. */
  readonly world: World;
  /** When its next step is due. */
  readonly nextAt: Tick;
  /** Every expectation and every invariant held, but for violations that the script itself asks for. */
  readonly ok: boolean;
  readonly failures: readonly Failure[];
  readonly violations: readonly Violation[];
  /** The scenario's commands by hand, with the solutions of its goals, which were played as if by hand. */
  readonly userCommands: readonly UserCommand[];
  /** The first event that makes the run a failure; where rules were broken, the most serious one. */
  readonly fault: Event | null;
}

/** How far to run, and who is told what happens on the way. */
export interface TrialOptions {
  /** null: to the `end` line, or until the script has been over for a second. */
  readonly until: Cursor | null;
  /** What the scenario's job needs beside the scenario. */
  readonly data?: JobData | undefined;
  readonly onEvents?: (events: readonly Event[]) => void;
  /** Stops after the first step in which something fails. */
  readonly untilFault?: boolean;
}

/** Runs a scenario with its user commands and all checks. Goals are reached by their solutions, unless user commands are there to do it. */
export function runTrial(scenario: Scenario, { until, data, onEvents, untilFault }: TrialOptions): Trial {
  let userCommands = inOrder(scenario.userCommands);
  let missed: Failure | null = null;
  const failedRules: Failure[] = [];
  const expected = expectedViolations(scenario.script);
  let fault: Event | null = null;
  let place: Place = { world: simulate(scenario, CHECKED, data).start, done: 0 };
  let overAt: Tick | null = null;
  for (;;) {
    const { director, now } = place.world;
    if (overAt === null && director.frames.length === 0) overAt = now;
    if (until === null ? isOver(place, userCommands, overAt) : isReached(place, userCommands, until)) break;
    if (isStuck(place, userCommands)) missed = missedGoal(place.world);
    if (missed) break;
    const next = advance(place, userCommands, CHECKED);
    if (next.world === place.world) break; // nothing will ever happen again
    onEvents?.(next.events);
    for (const event of next.events) {
      if (isFault(event, expected)) fault = graver(fault, event);
      if (event.type === 'RuleFailed') failedRules.push(failureOfRule(event));
    }
    if (next.done === userCommands.length && next.events.some(isGoal))
      userCommands = [...userCommands, ...solutionAt(next.world)];
    place = next;
    if (untilFault && fault) break;
  }
  const { world } = place;
  const failures = [...world.director.failures, ...failedRules, ...(missed ? [missed] : [])];
  const { violations } = world.ghost;
  const ok =
    failures.length === 0 && violations.every((v) => expected.includes('any') || expected.includes(v.invariant));
  const nextAt = nextTick(place, userCommands, CHECKED);
  return { world, nextAt, ok, failures, violations, userCommands, fault: fault ?? (missed && failedEvent(missed)) };
}

/** A trial to its end, as the page is told of it. */
export function reportTrial(scenario: Scenario, data?: JobData): TrialReply {
  const stops: TrialReply['stops'][number][] = [];
  const onEvents = (events: readonly Event[]) => {
    for (const { type, step, at } of events) if (type === 'StopReached') stops.push({ step, at });
  };
  const { world, ok, failures, violations, userCommands, fault } = runTrial(scenario, { until: null, data, onEvents });
  return {
    type: 'trialled',
    ok,
    ended: world.director.ended,
    failures,
    violations,
    fault: fault && { step: fault.step, at: fault.at },
    userCommands,
    stops,
    steps: world.step,
    endedAt: world.now,
    linearizable: judgeHistory(toArray(world.operations)).verdict,
  };
}

/** The verdict about a history, with operations by their offsets; of an illegal one the verdict at the first moment at which it is. */
export function judge(operations: readonly Operation[]): Judgement {
  const whole = judgeHistory(operations);
  if (whole.verdict !== 'illegal') return whole;
  const at = firstIllegal(operations, whole.key);
  const until = upTo(operations, at);
  const first = judgeHistory(until);
  const [verdict, known] = first.verdict === 'illegal' ? [first, until] : [whole, operations];
  const offsets = (some: readonly Operation[]) => some.map((o) => known.indexOf(o)).filter((offset) => offset >= 0);
  return { verdict: 'illegal', key: verdict.key, at, longest: offsets(verdict.longest), piece: offsets(verdict.piece) };
}

/** The step of the return with which one key's calls became illegal: what is illegal once stays so, so it is found by halves. */
function firstIllegal(operations: readonly Operation[], key: string): StepIndex {
  const calls = operations.filter((operation) => isStoreOperation(operation) && operation.op.key === key);
  const returns = calls.flatMap(({ returnedStep }) => (returnedStep === null ? [] : [returnedStep]));
  returns.sort((a, b) => a - b);
  let low = 0;
  let high = returns.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (judgeHistory(upTo(calls, returns[middle] ?? 0)).verdict === 'illegal') high = middle;
    else low = middle + 1;
  }
  return returns[high] ?? 0;
}

/** The history as it was at a step; it has the same offsets, for operations are in the order of their calls. */
function upTo(operations: readonly Operation[], step: StepIndex): Operation[] {
  return operations
    .filter(({ calledStep }) => calledStep <= step)
    .map((operation) =>
      operation.returnedStep === null || operation.returnedStep <= step
        ? operation
        : { ...operation, returnedAt: null, returnedStep: null, result: null, server: null },
    );
}

function isOver({ world, done }: Place, userCommands: readonly UserCommand[], overAt: Tick | null): boolean {
  if (world.director.ended) return true;
  if (overAt === null || done < userCommands.length) return false;
  return (
    nextTick({ world, done }, userCommands, CHECKED) > Math.max(overAt, userCommands.at(-1)?.tick ?? 0) + AFTERGLOW
  );
}

/** Whether a goal is still open long after the last command that could have reached it. */
function isStuck({ world, done }: Place, userCommands: readonly UserCommand[]): boolean {
  const { director } = world;
  if (!isGoalOpen(director) || done < userCommands.length) return false;
  const since = Math.max(director.stop?.at ?? 0, userCommands.at(-1)?.tick ?? 0);
  return nextTick({ world, done }, userCommands, CHECKED) > since + DEFAULT_WITHIN;
}

/** A failure as an event of its step, for those who tell of it. */
function failedEvent({ line, problem, step, at }: Failure): Event {
  return { type: 'ExpectationFailed', line, problem, step, at, n: 0, cause: null };
}

/** Code of the user's that couldn't decide. It stands on no line of the script. */
function failureOfRule({ ownRule, fault, step, at }: Extract<Event, { type: 'RuleFailed' }>): Failure {
  return { place: '', line: 0, problem: { code: 'own-rule', ownRule, fault }, step, at };
}

function isGoal(event: Event): boolean {
  return event.type === 'StopReached' && event.stop === 'goal';
}

function isReached(place: Place, userCommands: readonly UserCommand[], until: Cursor): boolean {
  return 'step' in until ? place.world.step >= until.step : nextTick(place, userCommands, CHECKED) > until.tick;
}

/**
 * The invariants that the script itself awaits, expects or wants to be broken; 'any' when it does not say which. Answers can't
 * contradict each other unless a rule is broken, so a script that wants them to has asked for that too.
 */
function expectedViolations(script: readonly Statement[]): string[] {
  const wanted = actionsOf(script)
    .filter((action) => ['await', 'expect', 'goal'].includes(action.do))
    .flatMap(conditionsOf);
  const named = wanted.flatMap((one) => (one.kind === 'violation' ? [one.invariant ?? 'any'] : []));
  return named.length === 0 && wanted.some(({ kind }) => kind === 'not linearizable') ? ['any'] : named;
}

/** Which of two faults, in their order, to tell of: the first, unless a more serious rule was broken after it. */
function graver(first: Event | null, then: Event): Event {
  if (first?.type !== 'InvariantViolated' || then.type !== 'InvariantViolated') return first ?? then;
  const [worst] = bySeverity([first.violation, then.violation]);
  return worst === first.violation ? first : then;
}

function isFault(event: Event, expected: readonly string[]): boolean {
  if (/^(ExpectationFailed|ExpectationOutdated|RuleFailed)$/.test(event.type)) return true;
  if (event.type !== 'InvariantViolated') return false;
  return !expected.includes('any') && !expected.includes(event.violation.invariant);
}
