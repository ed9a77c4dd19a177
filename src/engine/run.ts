// The engine as one object: a request comes in, a reply goes out. It knows no thread, no clock and no promise, so that the
// page's thread, a test and a shell use the same one.

import type { Event } from '../model/event.ts';
import type { RequestProblem } from '../model/requestProblem.ts';
import type { Cursor } from '../model/scenario.ts';
import { type Milestone, milestoneBetween } from '../model/timeline.ts';
import type { World } from '../model/world.ts';
import { continueFrom } from '../recordings/replay/continueFrom.ts';
import { diff } from '../wire/delta.ts';
import type { FrameReply, Reply, Request } from '../wire/protocol.ts';
import { lineIn } from '../wording/figure2.ts';
import { stateFingerprint } from './base/stateFingerprint.ts';
import { ownDecisions } from './raft/ownRules.ts';
import { bookmark, branchInfo } from './timeline/branch.ts';
import { latest, WINDOW } from './timeline/eventWindow.ts';
import { jumpBack, jumpForward, jumpToEvent } from './timeline/jump.ts';
import { regrow } from './timeline/regrow.ts';
import { segmentAfter } from './timeline/segment.ts';
import { CHECKED, type Stepper, simulate } from './timeline/source.ts';
import { createTimeline, goTo, returnPoint, seek, type Timeline } from './timeline/timeline.ts';
import { runUntil } from './timeline/until.ts';
import { performByHand, redo, solve, switchTo, undo, whyRefused } from './timeline/userCommands.ts';
import { nextTick } from './timeline/walk.ts';
import { why } from './timeline/why.ts';
import { judge } from './world/conditions.ts';

/** The requests that tools.ts answers. Most visits make none of them, so the page loads that file with the first one. */
const TOOL_REQUESTS = ['read', 'open', 'excerpt', 'trial', 'judge', 'export', 'compare', 'search'] as const;

export type ToolRequest = Extract<Request, { readonly type: (typeof TOOL_REQUESTS)[number] }>;
export type RunRequest = Exclude<Request, ToolRequest>;

export const needsTools = (request: Request): request is ToolRequest =>
  TOOL_REQUESTS.some((type) => type === request.type);

/** Tells the wall time in ms. Without one, a millisecond is counted as 500 steps, and the same requests have the same replies. */
export type Clock = (() => number) | null;

/** A run that answers requests. */
export interface Run {
  /** Carries out a request. Never throws: what cannot be done is a `failed` reply, and the run is as it was. */
  readonly handle: (request: RunRequest) => Reply;
  /** A recording takes the place of the run that was shown. */
  readonly showRecording: (recording: Timeline) => FrameReply;
}

/** Wall time that a request without a budget of its own may take over new ground, in ms. */
const BUDGET = 250;

/** How many steps stand for a millisecond where there is no clock. */
const STEPS_PER_MS = 500;

/** The reply when code that a request needs couldn't be fetched. */
export const NOT_LOADED: Reply = failed({ code: 'not-loaded' });

/** What the page has been sent: the next frame says what changed since. */
interface Sent {
  world: World | null;
  epoch: number;
  events: number;
  milestones: readonly Milestone[] | null;
  count: number;
  revision: number;
}

const NOTHING_SENT: Sent = { world: null, epoch: -1, events: 0, milestones: null, count: 0, revision: -1 };

/** Says whether `ms` have not passed yet. It is asked every 64 steps. */
export function budgetOf(clock: Clock, ms: number): () => boolean {
  if (clock) {
    const end = clock() + ms;
    return () => clock() < end;
  }
  let asked = 0;
  return () => ++asked * 64 < ms * STEPS_PER_MS;
}

/** A new run, with no scenario loaded. `clock` limits how long a request works. */
export function createRun(clock: Clock = null, stepper: Stepper = CHECKED): Run {
  let timeline: Timeline | null = null;
  /** The recording that is open, also while our own Raft goes on from it. */
  let recording: Timeline | null = null;
  /** To where the last search for a condition began. */
  let goBack: (() => void) | null = null;
  let sent: Sent = { ...NOTHING_SENT };

  const budget = (ms: number) => budgetOf(clock, ms);

  function carryOut(request: RunRequest): Reply {
    if (request.type === 'load') {
      const fresh = createTimeline(simulate(request.scenario, stepper, request.data));
      const reached = seek(fresh, request.cursor, budget(BUDGET));
      recording = null;
      return show(fresh, reached);
    }
    if (request.type === 'callRule') {
      const results = ownDecisions()?.call(request.rule, request.code, request.calls);
      return results ? { type: 'called', results } : NOT_LOADED;
    }
    if (!timeline) return failed({ code: 'no-scenario' });
    switch (request.type) {
      case 'continue':
        if (timeline !== recording) return failed({ code: 'not-a-recording' });
        return show(createTimeline(continueFrom(timeline.place.world, request.userCommands)), true);
      case 'return':
        return recording ? show(recording, true) : failed({ code: 'no-recording' });
      case 'seek': {
        const near = isNear(timeline, request.cursor);
        const from = timeline.place.world.step;
        const takeBack = request.stops && bookmark(timeline.branch);
        const reached = seek(timeline, request.cursor, budget(request.budgetMs));
        const { list } = timeline.branch.milestones;
        const to = timeline.place.world.step;
        const stop = request.stops && milestoneBetween(list, request.stops, from, to);
        if (stop && stop.step < to) {
          takeBack?.(); // what was run beyond the stop: nobody has seen it
          goTo(timeline, timeline.branch, { step: stop.step });
        } else if (stop) seek(timeline, { step: stop.step });
        return frame(timeline, reached && !stop, near && (reached || Boolean(stop)));
      }
      case 'perform': {
        const refusal = performByHand(timeline, request.command, request.tick);
        return refusal === null ? frame(timeline, true, true) : failed({ code: 'refused', refusal });
      }
      case 'solve':
        return solve(timeline) ? frame(timeline, true, true) : failed({ code: 'no-goal' });
      case 'undo':
        return undo(timeline) ? frame(timeline, true, true) : failed({ code: 'nothing-to-undo' });
      case 'redo':
        return redo(timeline) ? frame(timeline, true, true) : failed({ code: 'nothing-to-redo' });
      case 'switch': {
        const reached = switchTo(timeline, request.branch, request.cursor, budget(BUDGET));
        if (reached === undefined) return failed({ code: 'no-such-branch' });
        timeline.undone = [...(request.undone ?? [])];
        return frame(timeline, reached, true);
      }
      case 'regrow': {
        const reached = regrow(timeline, request.branches, budget(request.budgetMs));
        return frame(timeline, reached, false);
      }
      case 'jump': {
        const { kinds, forward } = request;
        if (forward ? jumpForward(timeline, kinds, request.horizon) : jumpBack(timeline, kinds))
          return frame(timeline, true, true);
        const { servers, shards } = timeline.place.world.setup;
        const horizon = timeline === recording ? null : request.horizon;
        return failed({ code: 'no-milestone', kinds, forward, horizon, servers, shards });
      }
      case 'jumpToLine': {
        const isWanted = (event: Event) => lineIn(event)?.id === request.line;
        if (jumpToEvent(timeline, isWanted, request.horizon)) return frame(timeline, true, true);
        return failed({ code: 'line-does-not-apply', horizon: request.horizon });
      }
      case 'until': {
        if (!request.goesOn) goBack = returnPoint(timeline);
        const search = runUntil(timeline, request.condition, request.limit, budget(request.budgetMs));
        if (search.kind === 'never') {
          goBack?.();
          return failed({
            code: 'never-true',
            limit: request.limit,
            mismatch: search.now.holds ? null : search.now.mismatch,
          });
        }
        return frame(timeline, search.kind === 'found', search.kind === 'found');
      }
      case 'holds': {
        const { world } = timeline.place;
        const verdict = judge(world, request.condition);
        return { type: 'judgedHere', mismatch: verdict.holds ? null : verdict.mismatch, step: world.step };
      }
      case 'accepts': {
        const refusal = whyRefused(timeline, request.command, request.tick);
        return { type: 'triedHere', refusal, step: timeline.place.world.step };
      }
      case 'segment':
        return { type: 'segment', segment: segmentAfter(timeline, request) };
      case 'why':
        return { type: 'chain', events: why(timeline, request.event) };
    }
  }

  /** Another run takes the place of the one that was shown. */
  function show(run: Timeline, reached: boolean): FrameReply {
    timeline = run;
    sent = { ...NOTHING_SENT };
    return frame(run, reached, true);
  }

  /** What the page needs in order to show the cursor's place, given what it has. */
  function frame(timeline: Timeline, reached: boolean, withFingerprint: boolean): FrameReply {
    const { branch, place, source, tick, window, revision } = timeline;
    const { world } = place;
    const fresh = window.total - sent.events;
    const freshEvents = window.epoch !== sent.epoch || fresh > WINDOW;
    const { list } = branch.milestones;
    const freshMilestones = list !== sent.milestones;
    const reply: FrameReply = {
      type: 'frame',
      delta: sent.world === null ? { kind: 'set', value: world } : diff(sent.world, world),
      tick,
      step: world.step,
      nextAt: nextTick(place, branch.userCommands, source),
      reached,
      fingerprint: withFingerprint ? stateFingerprint(world) : null,
      events: latest(window, freshEvents ? WINDOW : fresh),
      freshEvents,
      milestones: freshMilestones ? list : list.slice(sent.count),
      freshMilestones,
      branches: revision === sent.revision ? null : timeline.branches.map(branchInfo),
      branch: branch.id,
      headStep: branch.head.world.step,
      headTick: branch.headTick,
      canUndo: branch.userCommands.length > 0,
      undone: revision === sent.revision ? null : timeline.undone.slice(),
    };
    sent = { world, epoch: window.epoch, events: window.total, milestones: list, count: list.length, revision };
    return reply;
  }

  return {
    handle(request) {
      try {
        return carryOut(request);
      } catch (error) {
        return mistake(error);
      }
    },
    showRecording(opened) {
      recording = opened;
      return show(opened, true);
    },
  };
}

/** The reply for a bug in the engine. The page shows what went wrong and can load the scenario again. */
export function mistake(error: unknown): Reply {
  return failed({ code: 'engine-bug', error: error instanceof Error ? error.message : String(error) });
}

/** Whether a cursor is in the step shown or one beside it: the page shows the fingerprint of what is looked at step by step. */
function isNear({ branch, place, source }: Timeline, cursor: Cursor): boolean {
  if ('step' in cursor) return Math.abs(cursor.step - place.world.step) <= 1;
  return cursor.tick >= place.world.now && cursor.tick < nextTick(place, branch.userCommands, source);
}

export function failed(problem: RequestProblem): Reply {
  return { type: 'failed', problem };
}
