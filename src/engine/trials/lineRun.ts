// Watches a trial, and records what each line of its scenario does. The verdict is the trial's own.

import type { NodeId, StepIndex, Tick } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { hasRest } from '../../model/scenario/commandTargets.ts';
import { isInHistory, nextStatement, type ScriptFailure, waitingLine } from '../../model/scenario/director.ts';
import type { PlacedNote } from '../../model/scenario/moment.ts';
import type { Scenario, ScriptAction, Statement } from '../../model/scenario/scenario.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { statementLines } from '../../model/scenario/walkScript.ts';
import type { World } from '../../model/world.ts';
import { solveLines } from '../../scenario/solveLines.ts';
import { userCommandLines } from '../../scenario/sourceText.ts';
import {
  type LineBreach,
  type LineHits,
  type LineOutcome,
  type LinesProgress,
  type LineVisit,
  MAX_VISITS,
} from '../../wire/lines.ts';
import type { LinesReply } from '../../wire/protocol.ts';
import { breachIn, runningLine } from '../lines/breaches.ts';
import { isNextCommand, type NextCommand } from '../lines/commandEffects.ts';
import { watchLateMessages } from '../lines/lateMessages.ts';
import { watchLineRemarks } from '../lines/lineRemarks.ts';
import { linesWithoutEffect } from '../lines/linesWithoutEffect.ts';
import { sendingKey } from '../lines/messageFates.ts';
import { missedFaults } from '../lines/missedFaults.ts';
import { lagOf } from '../lines/obstacles.ts';
import { isRepair } from '../lines/repairs.ts';
import { watchVacuousChecks } from '../lines/vacuousChecks.ts';
import { createVisitLog } from '../lines/visitLog.ts';
import type { RunPosition } from '../timeline/advance.ts';
import { runningLeader } from '../world/conditions.ts';
import { drawsAfter } from '../world/draws.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolveWrittenSides } from '../world/selectors.ts';
import { type ArrivalAdviser, createArrivalAdviser } from './arrivalAdvice.ts';
import { createAdviser } from './lineAdvice.ts';
import { startTrial, trialReply } from './trial.ts';

/** Continues the run for as long as `hasTime`, which is asked before each step. */
export type LineRun = (hasTime?: () => boolean) => LinesReply | LinesProgress;

/** The scenario must come from the parser, which gives it its line numbers. `untilFault` ends the run at its first fault. */
export function startLineRun(scenario: Scenario, data?: JobData, untilFault = false): LineRun {
  const { script, annotations = [] } = scenario;
  const commandLines = userCommandLines(scenario);
  const solutions = puzzleSolutionLines(scenario);
  const log = createVisitLog([
    ...statementLines(script),
    ...commandLines,
    ...[...solutions.values()].flat(),
    ...annotations.map(({ line }) => line),
  ]);
  const lateMessages = watchLateMessages();
  const vacuity = watchVacuousChecks();
  const remarks = watchLineRemarks(scenario);
  const breaches = new Map<number, LineBreach>();
  /** The visits of `next` commands and repairs, by their steps. Only the end of the run tells what they did. */
  const openVisits = new Map<StepIndex, { readonly visit: LineVisit; readonly statement: Statement | undefined }>();
  const captions: PlacedNote[] = [];
  let lastLine = 0;
  const adviser = createAdviser();
  const trial = startTrial(scenario, {
    until: null,
    untilFault,
    data,
    onEvents: (events, world, done) => {
      endWait(world.now);
      const isByHand = done > before.done;
      const handLine = isByHand ? (commandLines[before.done] ?? nextSolveLine(before.world)) : undefined;
      noteBreach(events, world, handLine);
      if (handLine !== undefined) visit(handLine, world, commandOutcome(events, before.world), undefined, events);
      // Only a goal, or an `await` of a violation, can finish in a command's own step.
      const mayHaveRun = !isByHand || events.some(({ type }) => type === 'GoalReached' || type === 'AwaitEnded');
      if (mayHaveRun && world.director !== before.world.director) visitScript(world, events);
      const text = events.find((event) => event.type === 'NoteShown')?.text;
      if (text && captions.length < MAX_VISITS) captions.push({ step: world.step, tick: world.now, text });
      lateMessages.onStep(events, world);
      vacuity.onStep(events, before.world, world);
      remarks.onStep(events, before.world, world, done);
      before = { world, done };
    },
    onAnnotation: ({ line, tick, action }, world, failure) => {
      endWait(tick);
      if (failure) advise(failure, action, true);
      const outcome: LineOutcome = failure
        ? { kind: 'failed', problem: failure.problem, ...lagOf(action, failure, world) }
        : outcomeOf(action, world, world, []);
      log.add({ line, step: world.step, at: tick, outcome });
    },
  });
  let before: RunPosition = { world: trial.start, done: 0 };
  /** The director leaves a `wait` as soon as it begins, but for the reader it lasts until `at`. */
  let wait: { readonly statement: Statement; readonly at: Tick } | null = null;
  /** Null until the trial is over. */
  let arrivalAdviser: ArrivalAdviser | null = null;

  function advise(failure: ScriptFailure, action: ScriptAction | undefined, isByHand: boolean): void {
    adviser.add({ failure, action, isByHand, before, userCommands: () => trial.result().userCommands });
  }

  function nextSolveLine({ step, director: { stop } }: World): number {
    return (stop && solutions.get(stop.line)?.[step - stop.step]) ?? 0;
  }

  function endWait(now: Tick): void {
    if (wait === null || wait.at > now) return;
    log.add(
      { line: wait.statement.line, at: wait.at, step: before.world.step, outcome: { kind: 'done' } },
      wait.statement,
    );
    lastLine = wait.statement.line;
    wait = null;
  }

  function noteBreach(events: readonly Event[], world: World, handLine: number | undefined): void {
    const breach = breachIn(events);
    if (!breach) return;
    const during = handLine ?? wait?.statement.line ?? runningLine(before.world, world);
    const line = during ?? lastLine;
    if (!breaches.has(line)) breaches.set(line, { ...breach, isAfter: during === undefined });
  }

  /** Marks the `next` commands that met no message, and returns what the others met, by line. */
  function settleNextCommands(commands: readonly NextCommand[]): Map<number, LineHits> {
    const byLine = new Map<number, NextCommand[]>();
    for (const command of commands) {
      const given = openVisits.get(command.step);
      if (!given) continue;
      if (!command.hit) log.revise(given.visit, { kind: 'ignored', refusal: null }, given.statement);
      const tries = byLine.get(given.visit.line) ?? [];
      tries.push(command);
      byLine.set(given.visit.line, tries);
    }
    const hits = new Map<number, LineHits>();
    for (const [line, tries] of byLine) {
      const met = tries.flatMap(({ hit }) => hit ?? []);
      const total = new Set(met.map(({ envelope }) => sendingKey({ ...envelope, copy: 0 }))).size;
      if (met[0]) hits.set(line, { total, tries: tries.length, inVain: tries.length - met.length, first: met[0] });
    }
    return hits;
  }

  function visit(
    line: number,
    world: World,
    outcome: LineOutcome,
    statement?: Statement,
    events?: readonly Event[],
  ): void {
    const one = { line, step: world.step, at: world.now, outcome };
    log.add(one, statement);
    lastLine = line;
    if (
      events?.some(
        (event) => event.type === 'CommandPerformed' && (isNextCommand(event.command) || isRepair(event.command)),
      )
    )
      openVisits.set(world.step, { visit: one, statement });
    if (outcome.kind === 'done') lateMessages.onLine(line, before.world, world);
  }

  function visitScript(world: World, events: readonly Event[]): void {
    const { director } = world;
    const earlier = before.world.director;
    const failures = director.failures.slice(earlier.failures.length);
    const statement = director.frames === earlier.frames ? undefined : nextStatement(earlier, script);
    if (statement && !isOneLineLoop(statement) && failures.every(({ problem }) => problem.code === 'always')) {
      const { line, action } = statement;
      // The history that the parser has planned for a `logs` line counts as that one line.
      if (isInHistory(earlier, script)) {
        if (!isInHistory(director, script)) visit(script[0]?.line ?? 0, world, { kind: 'done' });
      } else if (action.do === 'wait') wait = { statement, at: director.lineAt };
      else if (action.do === 'note' && director.handStep !== null) visit(line, world, { kind: 'silenced' }, statement);
      else if (action.do !== 'always' || !failures.some((failure) => failure.line === line))
        visit(line, world, outcomeOf(action, before.world, world, events), statement, events);
    }
    for (const failure of failures)
      advise(failure, failure.problem.code === 'always' ? undefined : statement?.action, false);
    for (const failure of failures)
      visit(
        failure.line,
        world,
        failureOutcome(statement?.action, failure, world),
        failure.problem.code === 'always' ? undefined : statement,
      );
  }

  return (hasTime) => {
    if (!arrivalAdviser && trial.run(hasTime)) arrivalAdviser = createArrivalAdviser(scenario, trial.result(), data);
    if (!arrivalAdviser?.run(hasTime) || !adviser.run(hasTime)) {
      const { step, now, director } = before.world;
      return { type: 'linesProgress', step, at: now, line: wait?.statement.line ?? waitingLine(director, script, now) };
    }
    const result = trial.result();
    endWait(result.nextAt);
    const missed = result.failures.find(({ problem }) => problem.code === 'goal');
    if (missed) visit(missed.line, result.world, { kind: 'failed', problem: missed.problem });
    const hitsByLine = settleNextCommands(result.nextCommands);
    for (const { step, needed } of result.idleRepairs) {
      const given = openVisits.get(step);
      if (given) log.revise(given.visit, { kind: 'ignored', refusal: null, needed }, given.statement);
    }
    const misses = new Map(missedFaults(scenario, result).map(({ line, miss }) => [line, miss]));
    const withoutEffect = new Set(linesWithoutEffect(scenario, result.commandsWithoutEffect));
    const vacuousByLine = new Map(vacuity.results(result).map((check) => [check.line, check]));
    const remarkByLine = new Map(remarks.results().map(({ line, remark }) => [line, remark]));
    const results = log.results();
    const lines = results.lines.map((one) => {
      const late = lateMessages.byLine.get(one.line);
      const [hits, miss, breach] = [hitsByLine.get(one.line), misses.get(one.line), breaches.get(one.line)];
      const arrivalAdvice = arrivalAdviser?.byLine.get(one.line);
      const vacuous = vacuousByLine.get(one.line);
      const remark = remarkByLine.get(one.line);
      const effects = {
        ...(remark && { remark }),
        ...(vacuous && { vacuous }),
        ...(hits && { hits }),
        ...(miss && { miss }),
        ...(arrivalAdvice && { arrivalAdvice }),
        ...(breach && { breach }),
        ...(withoutEffect.has(one.line) && { hadNoEffect: true as const }),
      };
      const advice = adviser.byLine.get(one.line);
      return { ...one, ...effects, ...(late && { late }), ...(advice && { advice }) };
    });
    return { type: 'lineResults', ...results, lines, captions, trial: trialReply(result) };
  };
}

/** The body's visits stand for such a line. One for `repeat` itself would look like a round. */
function isOneLineLoop({ line, action }: Statement): boolean {
  return action.do === 'repeat' && action.times > 0 && action.body[0]?.line === line;
}

/** Returns the `solve` lines of each puzzle, by the line of its goal. Moves by hand take their place. */
function puzzleSolutionLines({ script, source = '', userCommands }: Scenario): Map<number, readonly number[]> {
  const puzzles = userCommands.length > 0 ? [] : script.filter(({ action }) => action.do === 'goal' && action.puzzle);
  return new Map(puzzles.map(({ line }) => [line, solveLines(source, line)]));
}

/** Returns the outcome of a statement that has finished without a failure. */
function outcomeOf(action: ScriptAction, before: World, world: World, events: readonly Event[]): LineOutcome {
  const after = world.director;
  switch (action.do) {
    case 'command':
      return commandOutcome(events, before);
    case 'expect':
    case 'await': {
      const leader = action.condition.kind === 'leader' && world.setup.shards === 0 && runningLeader(world, MAIN_GROUP);
      return { kind: 'passed', ...(leader && { nodes: [leader.id] }) };
    }
    case 'always':
    case 'agree':
    case 'goal':
      return { kind: 'passed' };
    case 'if':
    case 'choose':
      return { kind: after.frames.length > before.director.frames.length ? 'done' : 'skipped' };
    case 'let': {
      const stored = after.names[action.name] ?? [];
      return typeof stored === 'number' ? { kind: 'done', value: stored } : { kind: 'done', nodes: stored };
    }
    default:
      return { kind: 'done' };
  }
}

/** A partition concerns every process, so only those that its sides pick are listed, without the `rest`. */
function pickedBy({ command, nodes, at }: EventOf<'CommandPerformed'>, before: World): readonly NodeId[] {
  if (command.type !== 'partition') return nodes;
  const sides = resolveWrittenSides(selectorScopeOf(before, drawsAfter(before, at), command), command.sides);
  return command.sides.flatMap((side, i) => (hasRest(side) ? [] : (sides[i] ?? [])));
}

function commandOutcome(events: readonly Event[], before: World): LineOutcome {
  for (const event of events) {
    if (event.type === 'CommandPerformed') return { kind: 'done', nodes: pickedBy(event, before) };
    if (event.type === 'CommandIgnored')
      return { kind: 'ignored', refusal: event.refusal, ...(event.line === USER_LINE && { isByHand: true }) };
  }
  return { kind: 'done' };
}

function failureOutcome(action: ScriptAction | undefined, failure: ScriptFailure, world: World): LineOutcome {
  const kind = world.director.handStep === null ? 'failed' : 'spoiled';
  return { kind, problem: failure.problem, ...lagOf(action, failure, world) };
}
