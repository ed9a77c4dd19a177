// The director runs the scenario's script. It is part of the world, so that a scenario can be stopped, rewound and forked
// anywhere inside itself. One statement is one occurrence.

import { printCondition } from '../../language/printCondition.ts';
import { blockOf, type Director, type Failure, nextStatement, type Stop, stopScript } from '../../model/director.ts';
import { NEVER, type Tick } from '../../model/ids.ts';
import type { Condition, Statement } from '../../model/scenario.ts';
import type { ScriptProblem } from '../../model/scriptProblem.ts';
import { serversOf } from '../../model/world.ts';
import { rand } from '../base/rand.ts';
import { blameStep, note, type Recorder, recorder } from '../base/recorder.ts';
import { draw } from '../process/context.ts';
import { AGREE_WITHIN, type Agree, ASK_AGAIN, isAgreed, PATIENCE, submit } from './agree.ts';
import { judge } from './conditions.ts';
import type { Draft, Transition } from './draft.ts';
import type { Judgement } from './judgement.ts';
import { measure, sceneOf } from './measure.ts';
import { performIn } from './perform.ts';
import { resolveAll } from './selectors.ts';
import { isReached, reveal, showStop } from './stops.ts';

/** The director before the first line. */
export function startDirector(script: readonly Statement[]): Director {
  const idle: Director = {
    frames: [{ offset: 0, rounds: 0, option: 0 }],
    wakeAt: 0,
    due: false,
    awaitUntil: null,
    lineAt: 0,
    caption: null,
    captionStep: 0,
    names: {},
    agreeing: null,
    standing: [],
    failures: [],
    ended: false,
    handStep: null,
    stop: null,
  };
  return settle(idle, script, 0);
}

/** What tells the next statement from every other one of the script, however the text is laid out. */
function placeInScript({ frames }: Director): string {
  return frames.map(({ option, offset }) => `${option}.${offset}`).join(' ');
}

/** Leaves blocks that have run out (or begins their next round), and finds when the next statement is due. */
function settle(director: Director, script: readonly Statement[], now: Tick): Director {
  let { frames } = director;
  while (frames.length > 0) {
    const block = blockOf(script, frames);
    const frame = frames.at(-1) as Director['frames'][number];
    if (frame.offset < block.length) break;
    if (frame.rounds > 0 && block.length > 0)
      frames = [...frames.slice(0, -1), { ...frame, offset: 0, rounds: frame.rounds - 1 }];
    else frames = onward(frames.slice(0, -1));
  }
  const statement = blockOf(script, frames)[frames.at(-1)?.offset ?? 0];
  if (frames.length === 0 || !statement) return { ...director, frames: [], wakeAt: NEVER, due: false };
  const { when } = statement;
  const at = when === null ? now : when.kind === 'at' ? when.tick : director.lineAt + when.ticks;
  return { ...director, frames, wakeAt: Math.max(now, at), due: true };
}

/** The frames with the innermost one moved to its next statement. */
function onward(frames: Director['frames']): Director['frames'] {
  const frame = frames.at(-1);
  return frame ? [...frames.slice(0, -1), { ...frame, offset: frame.offset + 1 }] : frames;
}

/** The director is due: it runs its statement, or gives up on an `await` that has taken too long. */
export function direct(draft: Draft): void {
  const statement = nextStatement(draft.world.director, draft.world.script);
  if (!statement) draft.world.director = { ...draft.world.director, wakeAt: NEVER };
  else if (statement.action.do === 'agree') agree(draft, statement.line, statement.action);
  else if (statement.action.do === 'await' && draft.world.director.awaitUntil !== null) {
    const { condition, within } = statement.action;
    blameElection(draft);
    const verdict = judge(draft.world, condition);
    fail(draft, statement.line, {
      code: 'await',
      condition: printCondition(condition),
      within,
      mismatch: verdict.holds ? null : verdict.mismatch,
    });
    giveUp(draft, statement.line);
  } else run(draft, statement);
}

/** What a line has waited for hasn't come. If that's the user's doing, the lines after it no longer fit the run, and the script ends. */
function giveUp(draft: Draft, line: number): void {
  if (draft.world.director.handStep === null) return goOn(draft, draft.now);
  note(draft, { type: 'ScenarioEnded', line, isEarly: true });
  draft.world.director = stopScript(draft.world.director);
}

/** The next statement, at an instant. */
function goOn(draft: Draft, at: Tick): void {
  draft.world.director = moved(draft.world.director, draft.world.script, at);
}

function moved(director: Director, script: readonly Statement[], at: Tick): Director {
  const past = { ...director, awaitUntil: null, agreeing: null, lineAt: at, frames: onward(director.frames) };
  return settle(past, script, at);
}

/** Runs a block: its first statement is due as its `when` says. */
function enter(draft: Draft, rounds: number, option: number): void {
  const frames = [...draft.world.director.frames, { offset: 0, rounds, option }];
  draft.world.director = settle({ ...draft.world.director, frames }, draft.world.script, draft.now);
}

function run(draft: Draft, { line, action }: Statement): void {
  const { now } = draft;
  switch (action.do) {
    case 'command':
      performIn(draft, action.command, line);
      return goOn(draft, now);
    case 'note':
      // It's about the run as written, not about what the user has made of it.
      if (draft.world.director.handStep === null) {
        note(draft, { type: 'NoteShown', text: action.text, line });
        draft.world.director = { ...draft.world.director, captionStep: draft.step };
      }
      draft.world.director = { ...draft.world.director, caption: action.text === '' ? null : action.text };
      return goOn(draft, now);
    case 'stop':
    case 'question':
      showStop(draft, line, action);
      return goOn(draft, now);
    case 'goal':
      showStop(draft, line, action);
      // Nobody knows how long the reader takes.
      draft.world.director = { ...draft.world.director, awaitUntil: NEVER, wakeAt: NEVER };
      return;
    case 'reveal': {
      const problem = reveal(draft, line);
      if (problem) fail(draft, line, problem);
      return goOn(draft, now);
    }
    case 'wait':
      return goOn(draft, now + draw(draft, 'wait', 'script', action.ticks, draft.before.after));
    case 'expect':
      check(draft, line, action.condition);
      return goOn(draft, now);
    case 'always':
      draft.world.director = stand(draft.world.director, line, action.condition);
      return goOn(draft, now);
    case 'let': {
      const kept = action.nodes
        ? resolveAll(sceneOf(draft.world, `${now}.${draft.before.after}`), action.nodes)
        : measure(draft.world, action.amount ?? []);
      if (kept === null) fail(draft, line, { code: 'let' });
      else
        draft.world.director = {
          ...draft.world.director,
          names: { ...draft.world.director.names, [action.name]: kept },
        };
      return goOn(draft, now);
    }
    case 'await':
      if (judge(draft.world, action.condition).holds) {
        note(draft, { type: 'AwaitEnded', line, text: printCondition(action.condition) });
        return goOn(draft, now);
      }
      draft.world.director = { ...draft.world.director, awaitUntil: now + action.within, wakeAt: now + action.within };
      return;
    case 'repeat':
      if (action.times <= 0 || action.body.length === 0) return goOn(draft, now);
      return enter(draft, action.times - 1, 0);
    case 'if':
      return judge(draft.world, action.condition).holds ? enter(draft, 0, 0) : goOn(draft, now);
    case 'choose': {
      const lot = rand(draft.setup.seed, 'choose', now, draft.before.after) % 100;
      const option = optionFor(action.options, lot);
      if (option < 0 || action.options[option]?.body.length === 0) return goOn(draft, now);
      return enter(draft, 0, option);
    }
    case 'end':
      note(draft, { type: 'ScenarioEnded', line });
      draft.world.director = { ...stopScript(draft.world.director), ended: true };
  }
}

/** The option that a lot from 0 to 99 falls to, or -1: the weights stand one after the other, and the rest is nobody's. */
function optionFor(options: readonly { readonly weight: number }[], lot: number): number {
  let reached = 0;
  return options.findIndex(({ weight }) => {
    reached += weight;
    return lot < reached;
  });
}

/** An `agree` line is due: for the first time, because nobody led, or because the servers took too long. */
function agree(draft: Draft, line: number, action: Agree): void {
  const { now } = draft;
  const agreeing = draft.world.director.agreeing ?? { beganAt: now, asked: -1, index: 0, term: 0 };
  if (agreeing.index > 0 && !action.retry) {
    const mismatch = {
      code: 'not-applied-in-time',
      index: agreeing.index,
      servers: action.servers,
      within: PATIENCE,
    } as const;
    fail(draft, line, { code: 'agree', within: null, mismatch });
    return giveUp(draft, line);
  }
  if (now - agreeing.beganAt >= AGREE_WITHIN) {
    blameElection(draft);
    const mismatch = { code: agreeing.index > 0 ? 'not-applied' : 'no-connected-leader' } as const;
    fail(draft, line, { code: 'agree', within: AGREE_WITHIN, mismatch });
    return giveUp(draft, line);
  }
  const next = submit(draft, action, agreeing);
  const until = now + (next.index > 0 ? PATIENCE : ASK_AGAIN);
  draft.world.director = {
    ...draft.world.director,
    agreeing: next,
    awaitUntil: next.index > 0 ? until : null,
    wakeAt: until,
  };
}

function check(draft: Draft, line: number, condition: Condition): void {
  const verdict = judge(draft.world, condition);
  if (verdict.holds) note(draft, { type: 'ExpectationHeld', line, text: printCondition(condition) });
  else {
    if (condition.kind === 'leader') blameElection(draft);
    fail(draft, line, { code: 'expect', condition: printCondition(condition), mismatch: verdict.mismatch });
  }
}

/** While there is no leader, nothing that a line waits for comes true: that is put down to the latest election, still open. */
function blameElection(draft: Draft): void {
  const running = serversOf(draft.world).filter(({ health }) => health === 'up');
  if (running.some(({ raft }) => raft.role.kind === 'leader')) return;
  const candidates = running.filter(({ raft }) => raft.role.kind === 'candidate');
  const [latest] = candidates.sort((a, b) => b.raft.currentTerm - a.raft.currentTerm);
  draft.cause = latest?.electionTimer?.cause ?? null;
}

function fail(draft: Draft, line: number, problem: ScriptProblem): void {
  const { director } = draft.world;
  tellFailure(draft, director, line, problem);
  const failure = { place: placeInScript(director), line, problem, ...momentOf(draft) };
  draft.world.director = { ...director, failures: [...director.failures, failure] };
}

/** What the user has changed need not be as the script expects. */
function tellFailure(rec: Recorder, { handStep }: Director, line: number, problem: ScriptProblem): void {
  if (handStep === null) note(rec, { type: 'ExpectationFailed', line, problem });
  else note(rec, { type: 'ExpectationOutdated', line, problem });
}

function momentOf({ step, now }: Recorder): Pick<Failure, 'step' | 'at'> {
  return { step, at: now };
}

/** From now on a condition must hold. A statement that runs again changes nothing, nor does one that has failed. */
function stand(director: Director, line: number, condition: Condition): Director {
  const place = placeInScript(director);
  if ([...director.standing, ...director.failures].some((known) => known.place === place)) return director;
  return { ...director, standing: [...director.standing, { place, line, condition }] };
}

/** After every step: what must always hold is looked at. A condition that does not is told once. */
export function watch({ world, events }: Transition): Transition {
  const { director } = world;
  const verdicts = director.standing.map(({ condition }) => judge(world, condition));
  if (verdicts.every(({ holds }) => holds)) return { world, events };
  const rec = recorder(world.now, world.step, events);
  const failures = director.standing.flatMap(({ place, line, condition }, i) => {
    const verdict = verdicts[i] as Judgement;
    if (verdict.holds) return [];
    const problem = { code: 'always', condition: printCondition(condition), mismatch: verdict.mismatch } as const;
    return [{ place, line, problem, ...momentOf(rec) }];
  });
  blameStep(rec);
  for (const { line, problem } of failures) tellFailure(rec, director, line, problem);
  const standing = director.standing.filter((_, i) => verdicts[i]?.holds);
  return {
    world: { ...world, director: { ...director, standing, failures: [...director.failures, ...failures] } },
    events: rec.events,
  };
}

/** The reader has reached the goal: the script goes on. */
function passGoal({ world, events }: Transition): Transition {
  const { director } = world;
  const stop = director.stop as Stop; // the goal: it's the last one that the script has come to
  const rec = recorder(world.now, world.step, events);
  blameStep(rec);
  note(rec, { type: 'GoalReached', text: stop.action.text, line: stop.line });
  const next = moved(director, world.script, world.now);
  return { world: { ...world, director: { ...next, stop: { ...stop, isReached: true } } }, events: rec.events };
}

/** After every step: if what the script waits for has come true, the script goes on at this instant. */
export function attend({ world, events }: Transition): Transition {
  const statement = nextStatement(world.director, world.script);
  const { action } = statement ?? {};
  const { agreeing } = world.director;
  if (action?.do === 'goal') return isReached(world, action) ? passGoal({ world, events }) : { world, events };
  const agreed = action?.do === 'agree' && agreeing !== null && isAgreed(world, action, agreeing);
  if (!agreed && !(action?.do === 'await' && judge(world, action.condition).holds)) return { world, events };
  const rec = recorder(world.now, world.step, events);
  blameStep(rec);
  const text = action.do === 'await' ? printCondition(action.condition) : `agree ${action.value}`;
  note(rec, { type: 'AwaitEnded', line: statement?.line ?? 0, text });
  const director = moved(world.director, world.script, world.now);
  const keep = action.do === 'agree' && agreeing && action.as !== null;
  const names = keep ? { ...director.names, [action.as as string]: agreeing.index } : director.names;
  return { world: { ...world, director: { ...director, names } }, events: rec.events };
}
