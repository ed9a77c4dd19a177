// Runs a scenario from start to end (a trial). This doesn't affect the shown run.

import { NEVER, type StepIndex, type Tick } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event, EventOf } from '../../model/event.ts';
import type { Violation } from '../../model/ghost.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { isGoalOpen, type ScriptFailure } from '../../model/scenario/director.ts';
import type { Annotation, Cursor, Scenario, UserCommand } from '../../model/scenario/scenario.ts';
import { stopContents } from '../../model/scenario/stopContents.ts';
import { actionConditions, allActions } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { DEFAULT_AWAIT_MS, TRIAL_TAIL_MS } from '../../scenario/bounds.ts';
import type { TrialReply } from '../../wire/protocol.ts';
import { decideLinearizability } from '../history/linearizability.ts';
import { type CommandOrigin, type IdleRepair, type NextCommand, watchCommandEffects } from '../lines/commandEffects.ts';
import { advanceRun, isAnnotationDue, nextStepTick, type RunPosition, sortUserCommands } from '../timeline/advance.ts';
import { CHECKED_STEPPER, type Stepper, simulatedSource } from '../timeline/source.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { describeFailedCheck } from '../world/failedCheck.ts';
import { goalSolutionCommands, missedGoalFailure } from '../world/stops.ts';

export interface TrialResult {
  /** The final world. */
  readonly world: World;
  /** The time at which the final world's next step is due. */
  readonly nextAt: Tick;
  /** True if all expectations and invariants held. Violations that the script expects don't count. */
  readonly ok: boolean;
  readonly failures: readonly ScriptFailure[];
  readonly violations: readonly Violation[];
  /** The scenario's user commands, plus the commands that solved its goals. */
  readonly userCommands: readonly UserCommand[];
  /** The annotations that the run has reached. */
  readonly annotations: readonly Annotation[];
  readonly stops: TrialReply['stops'];
  /** The first event that failed the run or, among violations, the most serious one. */
  readonly fault: Event | null;
  /** The commands that ran, but were ignored or met no message in every round. They don't fail the run. */
  readonly commandsWithoutEffect: readonly CommandOrigin[];
  /** Why each command was refused, the first time that it was. */
  readonly refusals: ReadonlyMap<CommandOrigin, CommandRefusal>;
  readonly nextCommands: readonly NextCommand[];
  readonly idleRepairs: readonly IdleRepair[];
  /** The step of the latest check that a line has made. An `always` doesn't count. */
  readonly lastCheck: StepIndex | null;
}

export interface TrialOptions {
  /** Where to stop. Null means at the `end` line, or one second after the last line, but never within a `wait` or before an annotation. */
  readonly until: Cursor | null;
  /** The input of the scenario's MapReduce job. */
  readonly data?: JobData | undefined;
  /** Gets the events of each step, the world after it, the number of user commands so far, and the world before it. */
  readonly onEvents?: (events: readonly Event[], world: World, done: number, before: World) => void;
  /** `failure` is null for a note, and for an `expect` that holds. */
  readonly onAnnotation?: (annotation: Annotation, world: World, failure: ScriptFailure | null) => void;
  /** Default: `CHECKED_STEPPER`. */
  readonly stepper?: Stepper;
  /** Stops after the first step in which something fails. */
  readonly untilFault?: boolean;
  /** Asked before each step. The run stops when it returns false. */
  readonly hasTime?: (() => boolean) | undefined;
}

/** A trial that can be interrupted. */
export interface Trial {
  readonly start: World;
  /** Continues while `hasTime`, which is asked before each step. Returns true if the trial is over. */
  run(hasTime?: () => boolean): boolean;
  result(): TrialResult;
}

/** Runs a scenario with its user commands and all checks. A goal's solution is played if no user commands remain. */
export function runTrial(scenario: Scenario, options: TrialOptions): TrialResult {
  const trial = startTrial(scenario, options);
  trial.run(options.hasTime);
  return trial.result();
}

export function startTrial(scenario: Scenario, options: Omit<TrialOptions, 'hasTime'>): Trial {
  const { until, data, onEvents, onAnnotation, untilFault, stepper = CHECKED_STEPPER } = options;
  const lastTick = until !== null && 'tick' in until ? until.tick : NEVER;
  const annotations = scenario.annotations?.filter(({ tick }) => tick <= lastTick) ?? [];
  const expected = expectedViolations(scenario);
  /** The failures that the director doesn't know of. */
  const otherFailures: ScriptFailure[] = [];
  const stops: TrialReply['stops'][number][] = [];
  const effects = watchCommandEffects(scenario);
  let userCommands = sortUserCommands(scenario.userCommands);
  let fault: Event | null = null;
  let place: RunPosition = { world: simulatedSource(scenario, CHECKED_STEPPER, data).start, done: 0 };
  let annotationsDone = 0;
  let lastCheck: StepIndex | null = null;
  /** Up to when the script needs the run. Null until its last line has begun. */
  let scriptEnd: Tick | null = place.world.director.frames.length === 0 ? TRIAL_TAIL_MS : null;

  function fail(failure: ScriptFailure): void {
    otherFailures.push(failure);
    fault ??= failedEvent(failure);
  }

  function passAnnotations(): void {
    for (; annotationsDone < annotations.length; annotationsDone++) {
      const annotation = annotations[annotationsDone] as Annotation;
      if (!isAnnotationDue(annotation, place, userCommands, CHECKED_STEPPER)) return;
      const failure = annotationFailure(annotation, annotationsDone, place.world);
      if (failure) fail(failure);
      if (annotation.action.do === 'expect') lastCheck = place.world.step;
      onAnnotation?.(annotation, place.world, failure);
    }
  }

  function isFinished(): boolean {
    if (untilFault && fault) return true;
    if (until !== null) return isReached(place, userCommands, until);
    return annotationsDone === annotations.length && isOver(place, userCommands, scriptEnd);
  }

  function noteRightChoice({ line, text }: EventOf<'AnswerShown'>, { director: { stop } }: World): void {
    const last = stops.at(-1);
    if (!last || !stop || stop.right === null) return;
    stops[stops.length - 1] = {
      ...last,
      right: { questionLine: stop.line, revealLine: line, index: stop.right, text },
    };
  }

  /** Returns false if no more steps are due. */
  function takeStep(): boolean {
    const next = advanceRun(place, userCommands, stepper);
    const { world, events, done } = next;
    if (world === place.world) return false;
    onEvents?.(events, world, done, place.world);
    effects.onStep(events, place.world, place.done, world);
    for (const event of events) {
      if (isCheck(event)) lastCheck = event.step;
      if (isFault(event, expected)) fault = moreSerious(fault, event);
      if (event.type === 'RuleFailed') otherFailures.push(failureOfRule(event));
      if (event.type === 'StopReached') stops.push({ step: event.step, at: event.at, ...stopContents(world) });
      if (event.type === 'AnswerShown') noteRightChoice(event, world);
    }
    if (done === userCommands.length && events.some(isGoal))
      userCommands = [...userCommands, ...goalSolutionCommands(world)];
    if (scriptEnd === null && world.director.frames.length === 0) {
      // A last `wait` lasts until `lineAt`. A user command that stops a lesson stops its `wait` too.
      scriptEnd = Math.max(world.now + TRIAL_TAIL_MS, done > place.done ? 0 : world.director.lineAt);
    }
    place = next;
    return true;
  }

  function run(hasTime?: () => boolean): boolean {
    for (;;) {
      passAnnotations();
      if (isFinished()) return true;
      const missed = isStuck(place, userCommands) && missedGoalFailure(place.world);
      if (missed) fail(missed);
      else if (hasTime?.() === false) return false;
      if (missed || !takeStep()) return true;
    }
  }

  function result(): TrialResult {
    const { world } = place;
    const failures = [...world.director.failures, ...otherFailures];
    const { violations } = world.ghost;
    const ok =
      failures.length === 0 && violations.every((v) => expected.includes('any') || expected.includes(v.invariant));
    const nextAt = nextStepTick(place, userCommands, CHECKED_STEPPER);
    const reached = annotations.slice(0, annotationsDone);
    return {
      world,
      nextAt,
      ok,
      failures,
      violations,
      userCommands,
      annotations: reached,
      stops,
      fault,
      lastCheck,
      ...effects.results(world),
    };
  }

  return { start: place.world, run, result };
}

/** `world` is the last one before the annotation, so its clock may be behind. */
function annotationFailure({ tick, line, action }: Annotation, index: number, world: World): ScriptFailure | null {
  if (action.do !== 'expect') return null;
  const verdict = evaluateCondition({ ...world, now: tick }, action.condition);
  if (verdict.holds) return null;
  const problem = { code: 'expect', ...describeFailedCheck(world, action.condition, verdict.mismatch) } as const;
  return { place: `by hand ${index}`, line, problem, step: world.step, at: tick };
}

/** Runs a scenario to its end, and returns the reply for the page. */
export function reportTrial(scenario: Scenario, data?: JobData, hasTime?: () => boolean): TrialReply {
  return trialReply(runTrial(scenario, { until: null, data, hasTime }));
}

export function trialReply({ world, ok, failures, violations, userCommands, stops, fault }: TrialResult): TrialReply {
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
    linearizable: decideLinearizability(toArray(world.operations)).verdict,
  };
}

function isOver({ world, done }: RunPosition, userCommands: readonly UserCommand[], scriptEnd: Tick | null): boolean {
  if (world.director.ended) return true;
  if (scriptEnd === null || done < userCommands.length) return false;
  return (
    nextStepTick({ world, done }, userCommands, CHECKED_STEPPER) >
    Math.max(scriptEnd, (userCommands.at(-1)?.tick ?? 0) + TRIAL_TAIL_MS)
  );
}

/** Whether a goal is still open long after both its start and the last user command. */
function isStuck({ world, done }: RunPosition, userCommands: readonly UserCommand[]): boolean {
  const { director } = world;
  if (!isGoalOpen(director) || done < userCommands.length) return false;
  const since = Math.max(director.stop?.at ?? 0, userCommands.at(-1)?.tick ?? 0);
  return nextStepTick({ world, done }, userCommands, CHECKED_STEPPER) > since + DEFAULT_AWAIT_MS;
}

/** Wraps a failure in an ExpectationFailed event, for reporting. */
function failedEvent({ line, problem, step, at }: ScriptFailure): Event {
  return { type: 'ExpectationFailed', line, problem, step, at, n: 0, cause: null };
}

/** Converts an error in a user's rule into a failure. The failure has no script line. */
function failureOfRule({ ownRule, fault, step, at }: Extract<Event, { type: 'RuleFailed' }>): ScriptFailure {
  return { place: '', line: 0, problem: { code: 'own-rule', ownRule, fault }, step, at };
}

function isCheck({ type }: Event): boolean {
  return (
    type === 'AwaitEnded' ||
    type === 'ExpectationHeld' ||
    type === 'ExpectationFailed' ||
    type === 'ExpectationOutdated' ||
    type === 'GoalReached' ||
    type === 'AnswerShown'
  );
}

function isGoal(event: Event): boolean {
  return event.type === 'StopReached' && event.stop === 'goal';
}

function isReached(place: RunPosition, userCommands: readonly UserCommand[], until: Cursor): boolean {
  return 'step' in until
    ? place.world.step >= until.step
    : nextStepTick(place, userCommands, CHECKED_STEPPER) > until.tick;
}

/**
 * Returns the invariants that the script expects to be broken, or 'any'. Expecting harm or a non-linearizable history implies 'any',
 * because that requires a broken invariant.
 */
function expectedViolations({ script, annotations = [] }: Scenario): string[] {
  const wanted = [...allActions(script), ...annotations.map(({ action }) => action)]
    .filter((action) => ['await', 'expect', 'goal'].includes(action.do))
    .flatMap(actionConditions);
  const named = wanted.flatMap((one) => (one.kind === 'violation' ? [one.invariant ?? 'any'] : []));
  return named.length === 0 && wanted.some(({ kind }) => kind === 'not linearizable' || kind === 'harm')
    ? ['any']
    : named;
}

/** Returns the fault to report: the first one, unless the second is a more serious violation. */
function moreSerious(first: Event | null, then: Event): Event {
  if (first?.type !== 'InvariantViolated' || then.type !== 'InvariantViolated') return first ?? then;
  const [worst] = sortBySeverity([first.violation, then.violation]);
  return worst === first.violation ? first : then;
}

function isFault(event: Event, expected: readonly string[]): boolean {
  const { type } = event;
  if (type === 'ExpectationFailed' || type === 'ExpectationOutdated' || type === 'RuleFailed') return true;
  if (type !== 'InvariantViolated') return false;
  return !expected.includes('any') && !expected.includes(event.violation.invariant);
}
