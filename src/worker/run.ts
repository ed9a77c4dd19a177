// The engine's request handler. It is synchronous and has no clock of its own, so the worker, tests and the shell share it.

import { stateFingerprint } from '../engine/base/stateFingerprint.ts';
import { linearizabilityReport } from '../engine/history/report.ts';
import { userRuleRunner } from '../engine/raft/ownRules.ts';
import { nextStepTick } from '../engine/timeline/advance.ts';
import { addAnnotation, removeAnnotation } from '../engine/timeline/annotations.ts';
import { branchInfo, saveBranchHead } from '../engine/timeline/branch.ts';
import { EVENT_WINDOW_SIZE, latestEvents } from '../engine/timeline/eventWindow.ts';
import { jumpToNextMilestone, jumpToPreviousMilestone } from '../engine/timeline/jump.ts';
import { nextClusterEvent, replayLastStep } from '../engine/timeline/neighbours.ts';
import { placeNotes } from '../engine/timeline/notes.ts';
import { restoreBranches } from '../engine/timeline/restoreBranches.ts';
import { runToStop, seekStop } from '../engine/timeline/seekStop.ts';
import { segmentAfter } from '../engine/timeline/segment.ts';
import { MARKING_STEPPER, type Stepper, simulatedSource } from '../engine/timeline/source.ts';
import {
  createTimeline,
  saveCursor,
  seek,
  seekOnBranch,
  seekOpening,
  type Timeline,
} from '../engine/timeline/timeline.ts';
import { runBackToBreakpoint, runToBreakpoint } from '../engine/timeline/until.ts';
import {
  performUserCommand,
  redo,
  refusalAtCursor,
  setLinesByHand,
  solveGoal,
  switchBranch,
  undo,
} from '../engine/timeline/userCommands.ts';
import { evaluateCondition } from '../engine/world/conditions.ts';
import type { Tick } from '../model/base/ids.ts';
import type { Event } from '../model/event.ts';
import type { RequestProblem } from '../model/problems/requestProblem.ts';
import type { Trigger } from '../model/scenario/breakpoint.ts';
import type { Cursor, UserCommand } from '../model/scenario/scenario.ts';
import type { RunStory } from '../model/story.ts';
import { type Milestone, milestoneBetween } from '../model/timeline.ts';
import type { World } from '../model/world.ts';
import { diff } from '../wire/delta.ts';
import type { EngineReply, EngineRequest, FrameReply, LoadCursor } from '../wire/protocol.ts';
import { shownWorld } from './shownWorld.ts';

/** The requests that tools.ts handles. Most visits need none of them, so that file is loaded on first use. */
const TOOL_REQUESTS = [
  'trial',
  'lines',
  'moreLines',
  'measure',
  'dotDetails',
  'findMoment',
  'findClip',
  'replayToStop',
  'reviewPuzzle',
  'flatten',
  'export',
  'compare',
  'search',
  'ask',
  'replay',
  'origin',
  'why',
  'whatIf',
  'followKey',
  'messageEnd',
  'jumpToLine',
  'taskSizes',
] as const;

export type ToolRequest = Extract<EngineRequest, { readonly type: (typeof TOOL_REQUESTS)[number] }>;
export type RunRequest = Exclude<EngineRequest, ToolRequest>;

export const isToolRequest = (request: EngineRequest): request is ToolRequest =>
  TOOL_REQUESTS.some((type) => type === request.type);

/** Returns the real time in ms. If null, 500 steps count as 1 ms, which makes replies deterministic. */
export type WallClock = (() => number) | null;

/** Holds the run that the page shows, and handles requests about it. */
export interface RunHandler {
  /** Handles a request. Never throws: an impossible request gets a `failed` reply and leaves the run unchanged. */
  readonly handle: (request: RunRequest) => EngineReply;
  /** Returns the shown run, or null if none is loaded. */
  readonly timeline: () => Timeline | null;
  /** Returns the open recording. It is kept while the simulator continues from one of its moments. */
  readonly recording: () => Timeline | null;
  /** Replaces the shown run with a recording, or with its simulated continuation. */
  readonly showRecording: (recording: Timeline, continuation?: Timeline) => FrameReply;
}

/** The real time that a request may spend on new steps, unless it has its own budget. */
const DEFAULT_BUDGET_MS = 250;

/** The number of steps that count as 1 ms when there is no clock. */
const STEPS_PER_MS = 500;

/** The reply when code that a request needs could not be downloaded. */
export const NOT_LOADED_REPLY: EngineReply = failedReply({ code: 'not-loaded' });

/** What was last sent to the page. The next frame contains only the changes. */
interface Sent {
  world: World | null;
  epoch: number;
  events: number;
  milestones: readonly Milestone[] | null;
  count: number;
  story: RunStory | null;
  revision: number;
}

const NOTHING_SENT: Sent = { world: null, epoch: -1, events: 0, milestones: null, count: 0, story: null, revision: -1 };

/** Returns a function that is true until `ms` have passed. Callers check it every 64 steps. */
export function createTimeBudget(clock: WallClock, ms: number): () => boolean {
  if (clock) {
    const end = clock() + ms;
    return () => clock() < end;
  }
  let asked = 0;
  return () => ++asked * 64 < ms * STEPS_PER_MS;
}

/** Creates a handler with no scenario loaded. `clock` limits how long a request may take. */
export function createRunHandler(clock: WallClock = null, stepper: Stepper = MARKING_STEPPER): RunHandler {
  let timeline: Timeline | null = null;
  let recording: Timeline | null = null;
  /** Moves the cursor back to where the last search for a condition began. */
  let goBack: (() => void) | null = null;
  let sent: Sent = { ...NOTHING_SENT };

  const budget = (ms: number) => createTimeBudget(clock, ms);

  function carryOut(request: RunRequest): EngineReply {
    if (request.type === 'load') {
      const fresh = createTimeline(simulatedSource(request.scenario, stepper, request.data));
      const reached = seekFirst(fresh, request.cursor, budget(request.budgetMs ?? DEFAULT_BUDGET_MS));
      recording = null;
      return show(fresh, reached);
    }
    if (request.type === 'callRule') {
      const results = userRuleRunner()?.call(request.rule, request.code, request.calls);
      return results ? { type: 'called', results } : NOT_LOADED_REPLY;
    }
    if (request.type === 'judge') return { type: 'judged', judgement: linearizabilityReport(request.operations) };
    if (request.type === 'debug' || request.type === 'goals' || request.type === 'moreGoals') return NOT_LOADED_REPLY;
    if (!timeline) return failedReply({ code: 'no-scenario' });
    switch (request.type) {
      case 'seek': {
        const near = isNear(timeline, request.cursor);
        const from = timeline.place.world.step;
        const rollBack = request.stops && saveBranchHead(timeline.branch);
        const { cursor, triggers = [] } = request;
        const more = budget(request.budgetMs);
        const search =
          triggers.length > 0 && 'tick' in cursor ? runToBreakpoint(timeline, triggers, cursor.tick, more) : 'never';
        const reached = search === 'never' && seek(timeline, cursor, more);
        const { list } = timeline.branch.milestones;
        const to = timeline.place.world.step;
        const stop = request.stops && milestoneBetween(list, request.stops, from, to);
        if (stop && stop.step < to) {
          rollBack?.(); // discard the steps after the stop, which the user has not seen
          seekOnBranch(timeline, timeline.branch, { step: stop.step });
        } else if (stop) seek(timeline, { step: stop.step });
        if (typeof search === 'number' && timeline.place.world.step === to)
          return { ...frame(timeline, false, true), hit: search };
        return frame(timeline, reached && !stop, near && (reached || Boolean(stop)));
      }
      case 'seekStop': {
        const reached = (request.goesOn ? runToStop : seekStop)(timeline, request.stop, budget(request.budgetMs));
        return frame(timeline, reached, reached);
      }
      case 'perform': {
        const refusal = performUserCommand(timeline, request.command, request.tick, request.press);
        return refusal === null ? frame(timeline, true, true) : failedReply({ code: 'refused', refusal });
      }
      case 'annotate':
        if (request.replaced) removeAnnotation(timeline, request.replaced);
        if (request.action) addAnnotation(timeline, request.action, request.tick);
        return frame(timeline, true, true);
      case 'solve':
        return solveGoal(timeline) ? frame(timeline, true, true) : failedReply({ code: 'no-goal' });
      case 'undo':
        return undo(timeline) ? frame(timeline, true, true) : failedReply({ code: 'nothing-to-undo' });
      case 'redo':
        return redo(timeline) ? frame(timeline, true, true) : failedReply({ code: 'nothing-to-redo' });
      case 'setLinesByHand':
        return frame(
          timeline,
          setLinesByHand(timeline, request.lines, request.cursor, budget(DEFAULT_BUDGET_MS)),
          true,
        );
      case 'switch': {
        const reached = switchBranch(timeline, request.branch, request.cursor, budget(DEFAULT_BUDGET_MS));
        if (reached === undefined) return failedReply({ code: 'no-such-branch' });
        timeline.undone = [...(request.undone ?? [])];
        return frame(timeline, reached, true);
      }
      case 'regrow': {
        const reached = restoreBranches(timeline, request.branches, budget(request.budgetMs));
        return frame(timeline, reached, false);
      }
      case 'jump': {
        const { kinds, forward } = request;
        const found = forward
          ? jumpToNextMilestone(timeline, kinds, request.horizon)
          : jumpToPreviousMilestone(timeline, kinds);
        if (found) return frame(timeline, found === true, found === true);
        const { servers, shards } = timeline.place.world.setup;
        const horizon = timeline === recording ? null : request.horizon;
        return failedReply({ code: 'no-milestone', kinds, forward, horizon, servers, shards });
      }
      case 'until': {
        if (!request.goesOn) goBack = saveCursor(timeline);
        const { triggers, limit, goesOn } = request;
        const more = budget(request.budgetMs);
        const search =
          limit === null
            ? runBackToBreakpoint(timeline, triggers, goesOn, more)
            : runToBreakpoint(timeline, triggers, limit, more);
        if (search === 'further') return frame(timeline, false, false);
        if (search !== 'never') return { ...frame(timeline, true, true), hit: search };
        const problem = whyNeverHit(timeline.place.world, triggers, limit);
        goBack?.();
        return failedReply(problem);
      }
      case 'holds': {
        const { world } = timeline.place;
        const verdict = evaluateCondition(world, request.condition);
        return { type: 'judgedHere', mismatch: verdict.holds ? null : verdict.mismatch, step: world.step };
      }
      case 'accepts': {
        const refusal = refusalAtCursor(timeline, request.command, request.tick);
        return { type: 'triedHere', refusal, step: timeline.place.world.step };
      }
      case 'before': {
        const { before, after } = replayLastStep(timeline);
        const performed = performedCommands(timeline);
        return { type: 'before', delta: diff(shownWorld(after, performed), shownWorld(before, performed)) };
      }
      case 'notes':
        return { type: 'notes', notes: placeNotes(timeline, request.shownAt) };
      case 'segment':
        return { type: 'segment', segment: segmentAfter(timeline, request) };
    }
  }

  /** Replaces the shown run. */
  function show(run: Timeline, reached: boolean): FrameReply {
    timeline = run;
    sent = { ...NOTHING_SENT };
    return frame(run, reached, true);
  }

  /** Builds the frame for the cursor's position, with only the changes since the last frame. */
  function frame(timeline: Timeline, reached: boolean, withFingerprint: boolean): FrameReply {
    const { branch, place, source, tick, window, revision } = timeline;
    const world = shownWorld(place.world, performedCommands(timeline));
    const lastEpisode = (place.world.step < branch.head.world.step && branch.head.story) || null;
    const story: RunStory = { story: place.story ?? null, episodes: branch.episodes, lastEpisode };
    const fresh = window.total - sent.events;
    const freshEvents = window.epoch !== sent.epoch || fresh > EVENT_WINDOW_SIZE;
    const { list } = branch.milestones;
    const freshMilestones = list !== sent.milestones;
    const reply: FrameReply = {
      type: 'frame',
      delta: sent.world === null ? { kind: 'set', value: world } : diff(sent.world, world),
      tick,
      step: world.step,
      nextAt: nextStepTick(place, branch.userCommands, source),
      nextEvent: lookAhead(timeline),
      reached,
      fingerprint: withFingerprint ? stateFingerprint(place.world) : null,
      events: latestEvents(window, freshEvents ? EVENT_WINDOW_SIZE : fresh),
      freshEvents,
      milestones: freshMilestones ? list : list.slice(sent.count),
      freshMilestones,
      story: diff(sent.story, story),
      branches: revision === sent.revision ? null : timeline.branches.map(branchInfo),
      branch: branch.id,
      headStep: branch.head.world.step,
      headTick: branch.headTick,
      canUndo: branch.userCommands.length > 0,
      undone: revision === sent.revision ? null : timeline.undone.slice(),
    };
    sent = { world, epoch: window.epoch, events: window.total, milestones: list, count: list.length, story, revision };
    return reply;
  }

  return {
    handle(request) {
      try {
        return carryOut(request);
      } catch (error) {
        return engineBugReply(error);
      }
    },
    timeline: () => timeline,
    recording: () => recording,
    showRecording(opened, continuation) {
      recording = opened;
      return show(continuation ?? opened, true);
    },
  };
}

const performedCommands = ({ branch, place }: Timeline): readonly UserCommand[] =>
  branch.userCommands.slice(0, place.done);

/** Moves a new timeline's cursor to where the run is first shown. Returns false if `more` has interrupted that. */
function seekFirst(timeline: Timeline, cursor: LoadCursor, more: () => boolean): boolean {
  if (cursor !== 'opening' && !('stop' in cursor)) return seek(timeline, cursor, more);
  seekOpening(timeline);
  return cursor === 'opening' || runToStop(timeline, cursor.stop, more);
}

/** Explains a search that has ended in `world`. For a single condition, it says what was found instead. */
function whyNeverHit(world: World, [trigger, other]: readonly Trigger[], limit: Tick | null): RequestProblem {
  if (limit === null || other || trigger?.kind !== 'condition') return { code: 'never-hit', limit };
  const verdict = evaluateCondition(world, trigger.condition);
  return { code: 'never-true', limit, mismatch: verdict.holds ? null : verdict.mismatch };
}

/** A bug of the engine in a later step must not hide this one. It's reported when the run gets there. */
function lookAhead(timeline: Timeline): Event | null {
  try {
    return nextClusterEvent(timeline);
  } catch {
    return null;
  }
}

/** Returns the reply for a bug in the engine. The page shows the error and can reload the scenario. */
export function engineBugReply(error: unknown): EngineReply {
  return failedReply({ code: 'engine-bug', error: error instanceof Error ? error.message : String(error) });
}

/** Whether a cursor is at most one step from the shown step. The page shows fingerprints only while single-stepping. */
function isNear({ branch, place, source }: Timeline, cursor: Cursor): boolean {
  if ('step' in cursor) return Math.abs(cursor.step - place.world.step) <= 1;
  return cursor.tick >= place.world.now && cursor.tick < nextStepTick(place, branch.userCommands, source);
}

export function failedReply(problem: RequestProblem): EngineReply {
  return { type: 'failed', problem };
}
