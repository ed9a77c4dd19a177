// The director runs a scenario's script, one statement per step. Its state is part of the world, so a run can be paused, rewound
// and forked in the middle of a script.

import { NEVER, type Tick } from '../../model/base/ids.ts';
import type { ScriptProblem } from '../../model/problems/scriptProblem.ts';
import {
  currentBlock,
  type Director,
  isAsWritten,
  type LessonStop,
  nextStatement,
  type ScriptFailure,
  stopScript,
} from '../../model/scenario/director.ts';
import type { Condition, Statement } from '../../model/scenario/scenario.ts';
import { serversOf, type World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { createRecorder, type EventRecorder, recordCause, setCauseToStep } from '../base/eventRecorder.ts';
import { rand } from '../base/rand.ts';
import { randomDuration } from '../process/context.ts';
import {
  AGREE_APPLY_TIMEOUT_MS,
  AGREE_RETRY_MS,
  AGREE_TOTAL_TIMEOUT_MS,
  type AgreeAction,
  isAgreed,
  submitAgreeValue,
} from './agree.ts';
import type { ConditionResult } from './conditionResult.ts';
import { evaluateCondition } from './conditions.ts';
import type { Transition, WorldDraft } from './draft.ts';
import { drawsOfStep } from './draws.ts';
import { describeFailedCheck } from './failedCheck.ts';
import { evaluateAmount, selectorScopeOf } from './measure.ts';
import { performInDraft } from './perform.ts';
import { resolveSelection } from './selectors.ts';
import { enterStop, isGoalReached, revealAnswer } from './stops.ts';

/** Returns the director's state before the first line. */
export function createDirector(script: readonly Statement[]): Director {
  const idle: Director = {
    frames: [{ offset: 0, rounds: 0, option: 0 }],
    wakeAt: 0,
    due: false,
    awaitUntil: null,
    lineAt: 0,
    caption: null,
    captionStep: 0,
    names: {},
    oldLeaders: [],
    firstDraws: null,
    agreeing: null,
    standing: [],
    failures: [],
    ended: false,
    handStep: null,
    stop: null,
  };
  return { ...idle, ...scheduleNext(idle.frames, 0, script, 0) };
}

/** Returns a unique id for the next statement that doesn't depend on line numbers. */
function placeInScript({ frames }: Director): string {
  return frames.map(({ option, offset }) => `${option}.${offset}`).join(' ');
}

/** Leaves or repeats finished blocks, and computes when the next statement is due. */
function scheduleNext(
  from: Director['frames'],
  lineAt: Tick,
  script: readonly Statement[],
  now: Tick,
): Pick<Director, 'frames' | 'wakeAt' | 'due'> {
  let frames = from;
  while (frames.length > 0) {
    const block = currentBlock(script, frames);
    const frame = frames.at(-1) as Director['frames'][number];
    if (frame.offset < block.length) break;
    if (frame.rounds > 0 && block.length > 0)
      frames = [...frames.slice(0, -1), { ...frame, offset: 0, rounds: frame.rounds - 1 }];
    else frames = nextFrames(frames.slice(0, -1));
  }
  const statement = currentBlock(script, frames)[frames.at(-1)?.offset ?? 0];
  if (frames.length === 0 || !statement) return { frames: [], wakeAt: NEVER, due: false };
  const { when } = statement;
  const at = when === null ? now : when.kind === 'at' ? when.tick : lineAt + when.ticks;
  return { frames, wakeAt: Math.max(now, at), due: true };
}

/** Returns the frames with the innermost frame moved to its next statement. */
function nextFrames(frames: Director['frames']): Director['frames'] {
  const frame = frames.at(-1);
  return frame
    ? [...frames.slice(0, -1), { offset: frame.offset + 1, rounds: frame.rounds, option: frame.option }]
    : frames;
}

/** Runs the script's next statement, or fails an `await` that has timed out. */
export function runNextStatement(draft: WorldDraft): void {
  const statement = nextStatement(draft.world.director, draft.world.script);
  if (!statement) draft.world.director = { ...draft.world.director, wakeAt: NEVER };
  else if (statement.action.do === 'agree') agree(draft, statement.line, statement.action);
  else if (statement.action.do === 'await' && draft.world.director.awaitUntil !== null) {
    const { condition, within } = statement.action;
    blameElection(draft);
    const verdict = evaluateCondition(draft.world, condition);
    const failed = describeFailedCheck(draft.world, condition, verdict.holds ? null : verdict.mismatch);
    fail(draft, statement.line, { code: 'await', within, ...failed });
    giveUp(draft, statement.line);
  } else run(draft, statement);
}

/** Continues after a timeout. If the user has changed the run, ends the script instead, since later lines no longer fit. */
function giveUp(draft: WorldDraft, line: number): void {
  if (draft.world.director.handStep === null) return proceed(draft, draft.now);
  recordCause(draft, { type: 'ScenarioEnded', line, isEarly: true });
  draft.world.director = stopScript(draft.world.director);
}

/** Moves the director to the next statement at time `at`. */
function proceed(draft: WorldDraft, at: Tick): void {
  draft.world.director = moved(draft.world, at);
}

/** Short runs spend much of their time here, and a literal is several times faster than a spread. */
function moved(world: World, at: Tick): Director {
  const { director, script } = world;
  const { frames, wakeAt, due } = scheduleNext(nextFrames(director.frames), at, script, at);
  const { caption, captionStep, names, oldLeaders, firstDraws, standing, failures, ended, handStep, stop } = director;
  return {
    frames,
    wakeAt,
    due,
    awaitUntil: null,
    lineAt: at,
    caption,
    captionStep,
    names,
    oldLeaders,
    firstDraws,
    agreeing: null,
    standing,
    failures,
    ended,
    handStep,
    stop,
  };
}

/** Enters a nested block of statements. */
function enter(draft: WorldDraft, rounds: number, option: number): void {
  const { director, script } = draft.world;
  const frames = [...director.frames, { offset: 0, rounds, option }];
  draft.world.director = { ...director, ...scheduleNext(frames, director.lineAt, script, draft.now) };
}

function run(draft: WorldDraft, { line, action }: Statement): void {
  const { now } = draft;
  switch (action.do) {
    case 'command':
      performInDraft(draft, action.command, line);
      return proceed(draft, now);
    case 'note':
      if (isAsWritten(draft.world.director)) {
        recordCause(draft, { type: 'NoteShown', text: action.text, line });
        draft.world.director = { ...draft.world.director, captionStep: draft.step };
      }
      draft.world.director = { ...draft.world.director, caption: action.text === '' ? null : action.text };
      return proceed(draft, now);
    case 'stop':
    case 'question':
      enterStop(draft, line, action);
      return proceed(draft, now);
    case 'goal':
      enterStop(draft, line, action);
      // A goal has no timeout, because the reader may take any amount of time.
      draft.world.director = { ...draft.world.director, awaitUntil: NEVER, wakeAt: NEVER };
      return;
    case 'reveal': {
      const problem = revealAnswer(draft, line);
      if (problem) fail(draft, line, problem);
      return proceed(draft, now);
    }
    case 'wait': {
      const [shortest, longest] = action.ticks;
      if (shortest === longest) return proceed(draft, now + shortest);
      return proceed(
        draft,
        now + randomDuration(draft, 'wait', 'script', action.ticks, drawsOfStep(draft).ordinal('wait')),
      );
    }
    case 'expect':
      check(draft, line, action.condition);
      return proceed(draft, now);
    case 'always':
      draft.world.director = addAlways(draft.world.director, line, action.condition);
      return proceed(draft, now);
    case 'let': {
      const kept = action.nodes
        ? resolveSelection(selectorScopeOf(draft.world, drawsOfStep(draft)), action.nodes)
        : evaluateAmount(draft.world, action.amount ?? []);
      if (kept === null) fail(draft, line, { code: 'let' });
      else
        draft.world.director = {
          ...draft.world.director,
          names: { ...draft.world.director.names, [action.name]: kept },
        };
      return proceed(draft, now);
    }
    case 'await':
      if (evaluateCondition(draft.world, action.condition).holds) {
        recordCause(draft, { type: 'AwaitEnded', line, text: printCondition(action.condition) });
        return proceed(draft, now);
      }
      draft.world.director = { ...draft.world.director, awaitUntil: now + action.within, wakeAt: now + action.within };
      return;
    case 'repeat':
      if (action.times <= 0 || action.body.length === 0) return proceed(draft, now);
      return enter(draft, action.times - 1, 0);
    case 'logs':
      return enter(draft, 0, 0);
    case 'if':
      return evaluateCondition(draft.world, action.condition).holds ? enter(draft, 0, 0) : proceed(draft, now);
    case 'choose': {
      const roll = rand(draft.setup.seed, 'choose', now, drawsOfStep(draft).ordinal('choose')) % 100;
      const option = optionFor(action.options, roll);
      if (option < 0 || action.options[option]?.body.length === 0) return proceed(draft, now);
      return enter(draft, 0, option);
    }
    case 'end':
      recordCause(draft, { type: 'ScenarioEnded', line });
      draft.world.director = { ...stopScript(draft.world.director), ended: true };
  }
}

/** Returns the option for a `roll` from 0 to 99, or -1 if the roll is beyond the sum of the weights. */
function optionFor(options: readonly { readonly weight: number }[], roll: number): number {
  let reached = 0;
  return options.findIndex(({ weight }) => {
    reached += weight;
    return roll < reached;
  });
}

/** Runs an `agree` line: the first try, or a retry because there was no leader or the servers were too slow. */
function agree(draft: WorldDraft, line: number, action: AgreeAction): void {
  const { now } = draft;
  const agreeing = draft.world.director.agreeing ?? { beganAt: now, asked: -1, index: 0, term: 0 };
  if (agreeing.index > 0 && !action.retry) {
    const mismatch = {
      code: 'not-applied-in-time',
      index: agreeing.index,
      servers: action.servers,
      within: AGREE_APPLY_TIMEOUT_MS,
    } as const;
    fail(draft, line, { code: 'agree', within: null, mismatch });
    return giveUp(draft, line);
  }
  if (now - agreeing.beganAt >= AGREE_TOTAL_TIMEOUT_MS) {
    blameElection(draft);
    const mismatch = { code: agreeing.index > 0 ? 'not-applied' : 'no-connected-leader' } as const;
    fail(draft, line, { code: 'agree', within: AGREE_TOTAL_TIMEOUT_MS, mismatch });
    return giveUp(draft, line);
  }
  const next = submitAgreeValue(draft, action, agreeing);
  const until = now + (next.index > 0 ? AGREE_APPLY_TIMEOUT_MS : AGREE_RETRY_MS);
  draft.world.director = {
    ...draft.world.director,
    agreeing: next,
    awaitUntil: next.index > 0 ? until : null,
    wakeAt: until,
  };
}

function check(draft: WorldDraft, line: number, condition: Condition): void {
  const verdict = evaluateCondition(draft.world, condition);
  if (verdict.holds) recordCause(draft, { type: 'ExpectationHeld', line, text: printCondition(condition) });
  else {
    if (condition.kind === 'leader' || condition.kind === 'new leader') blameElection(draft);
    fail(draft, line, { code: 'expect', ...describeFailedCheck(draft.world, condition, verdict.mismatch) });
  }
}

/** If there is no leader, records the latest unfinished election as the cause of the failure. */
function blameElection(draft: WorldDraft): void {
  const running = serversOf(draft.world).filter(({ health }) => health === 'up');
  if (running.some(({ raft }) => raft.role.kind === 'leader')) return;
  const candidates = running.filter(({ raft }) => raft.role.kind === 'candidate');
  const [latest] = candidates.sort((a, b) => b.raft.currentTerm - a.raft.currentTerm);
  draft.cause = latest?.electionTimer?.cause ?? null;
}

function fail(draft: WorldDraft, line: number, problem: ScriptProblem): void {
  const { director } = draft.world;
  recordFailure(draft, director, line, problem);
  const failure = { place: placeInScript(director), line, problem, ...momentOf(draft) };
  draft.world.director = { ...director, failures: [...director.failures, failure] };
}

/** Records a failed expectation. After a user command it is only marked as outdated, since the run has changed. */
function recordFailure(rec: EventRecorder, { handStep }: Director, line: number, problem: ScriptProblem): void {
  if (handStep === null) recordCause(rec, { type: 'ExpectationFailed', line, problem });
  else recordCause(rec, { type: 'ExpectationOutdated', line, problem });
}

function momentOf({ step, now }: EventRecorder): Pick<ScriptFailure, 'step' | 'at'> {
  return { step, at: now };
}

/** Registers an `always` condition, unless this statement is already registered or has failed. */
function addAlways(director: Director, line: number, condition: Condition): Director {
  const place = placeInScript(director);
  if ([...director.standing, ...director.failures].some((known) => known.place === place)) return director;
  return { ...director, standing: [...director.standing, { place, line, condition }] };
}

/** Checks the `always` conditions after a step. Each failure is reported once. */
export function checkAlwaysConditions({ world, events }: Transition): Transition {
  const { director } = world;
  const verdicts = director.standing.map(({ condition }) => evaluateCondition(world, condition));
  if (verdicts.every(({ holds }) => holds)) return { world, events };
  const rec = createRecorder(world.now, world.step, events);
  const failures = director.standing.flatMap(({ place, line, condition }, i) => {
    const verdict = verdicts[i] as ConditionResult;
    if (verdict.holds) return [];
    const problem = { code: 'always', ...describeFailedCheck(world, condition, verdict.mismatch) } as const;
    return [{ place, line, problem, ...momentOf(rec) }];
  });
  setCauseToStep(rec);
  for (const { line, problem } of failures) recordFailure(rec, director, line, problem);
  const standing = director.standing.filter((_, i) => verdicts[i]?.holds);
  return {
    world: { ...world, director: { ...director, standing, failures: [...director.failures, ...failures] } },
    events: rec.events,
  };
}

/** Continues the script after the reader has reached a goal. */
function passGoal({ world, events }: Transition): Transition {
  const { director } = world;
  const stop = director.stop as LessonStop; // the open goal is always the latest stop
  const rec = createRecorder(world.now, world.step, events);
  setCauseToStep(rec);
  recordCause(rec, { type: 'GoalReached', text: stop.action.text, line: stop.line });
  const next = moved(world, world.now);
  return { world: { ...world, director: { ...next, stop: { ...stop, isReached: true } } }, events: rec.events };
}

/** Continues the script if a step has fulfilled its `await`, `agree` or goal. */
export function resumeScriptIfReady({ world, events }: Transition): Transition {
  const statement = nextStatement(world.director, world.script);
  const { action } = statement ?? {};
  const { agreeing } = world.director;
  if (action?.do === 'goal') return isGoalReached(world, action) ? passGoal({ world, events }) : { world, events };
  const agreed = action?.do === 'agree' && agreeing !== null && isAgreed(world, action, agreeing);
  if (!agreed && !(action?.do === 'await' && evaluateCondition(world, action.condition).holds))
    return { world, events };
  const rec = createRecorder(world.now, world.step, events);
  setCauseToStep(rec);
  const text = action.do === 'await' ? printCondition(action.condition) : `agree ${action.value}`;
  recordCause(rec, { type: 'AwaitEnded', line: statement?.line ?? 0, text });
  const director = moved(world, world.now);
  const keep = action.do === 'agree' && agreeing && action.as !== null;
  const names = keep ? { ...director.names, [action.as as string]: agreeing.index } : director.names;
  return { world: { ...world, director: { ...director, names } }, events: rec.events };
}
