// Handles the requests that most visits don't need: "why?", trials, exports, comparisons, bug searches and questions about drawn logs.

import { answerDrawing } from '../engine/drawing/answer.ts';
import { largestTasks } from '../engine/mapreduce/taskSizes.ts';
import { followKey } from '../engine/timeline/followKey.ts';
import { jumpToEvent } from '../engine/timeline/jump.ts';
import { findMessageEnd } from '../engine/timeline/messageEnd.ts';
import { loseMessage } from '../engine/timeline/whatIf.ts';
import { explain, originOf } from '../engine/timeline/why.ts';
import { firstRunDifference } from '../engine/trials/compare.ts';
import { momentFinder } from '../engine/trials/findMoment.ts';
import { flattenRun, flattenRunUntil } from '../engine/trials/flattenRun.ts';
import { type LineRun, startLineRun } from '../engine/trials/lineRun.ts';
import { dotDetails, runDot } from '../engine/trials/measurement.ts';
import { replayToStop } from '../engine/trials/replayToStop.ts';
import { reviewPuzzle } from '../engine/trials/reviewPuzzle.ts';
import { reportTrial } from '../engine/trials/trial.ts';
import { replayDrawing } from '../export/drawingScenario.ts';
import { exportRun } from '../export/exportRun.ts';
import { drawingProblem } from '../model/drawing/drawing.ts';
import type { EngineReply, EngineRequest } from '../wire/protocol.ts';
import type { WhyRequest } from '../wire/why.ts';
import { figure2LineOfEvent } from '../wording/rules/figure2.ts';
import { clipReply } from './clip.ts';
import {
  createTimeBudget,
  engineBugReply,
  failedReply,
  isToolRequest,
  type RunHandler,
  type ToolRequest,
  type WallClock,
} from './run.ts';
import { createSearcher } from './searchSlice.ts';

/** Handles every kind of request, and never throws. */
export interface Engine {
  readonly handle: (request: EngineRequest) => EngineReply;
}

export function createEngineWithTools(run: RunHandler, clock: WallClock = null): Engine {
  const searchSlice = createSearcher(clock);
  /** The unfinished run of the latest `lines` request. */
  let lineRun: LineRun | null = null;

  function carryOut(request: ToolRequest): EngineReply {
    switch (request.type) {
      case 'trial': {
        const { scenario, data, budgetMs } = request;
        return reportTrial(scenario, data, budgetMs === undefined ? undefined : createTimeBudget(clock, budgetMs));
      }
      case 'lines':
      case 'moreLines': {
        if (request.type === 'lines') lineRun = startLineRun(request.scenario, request.data);
        const reply = lineRun?.(createTimeBudget(clock, request.budgetMs)) ?? failedReply({ code: 'no-scenario' });
        if (reply.type === 'lineResults') lineRun = null;
        return reply;
      }
      case 'measure':
        return { type: 'measured', dots: request.seeds.map((seed) => runDot(request.scenario, seed, request.data)) };
      case 'dotDetails':
        return { type: 'dotDetails', details: dotDetails(request.scenario, request.data) };
      case 'findClip':
        return clipReply(request);
      case 'findMoment':
        return { type: 'foundMoment', result: momentFinder(request.scenario, request.data)(request.words) };
      case 'replayToStop': {
        const { scenario, stop, data, budgetMs } = request;
        return {
          type: 'replayedToStop',
          replay: replayToStop(scenario, stop, data, createTimeBudget(clock, budgetMs)),
        };
      }
      case 'reviewPuzzle':
        return { type: 'reviewedPuzzle', review: reviewPuzzle(request.scenario, request.stop, request.data) };
      case 'flatten': {
        const flatten = request.awaitsAnswers ? flattenRun : flattenRunUntil;
        return { type: 'flattened', run: flatten(request.scenario, request.shown, request.until, request.data) };
      }
      case 'export':
        return { type: 'exported', text: exportRun(request) };
      case 'compare':
        return { type: 'compared', difference: firstRunDifference(request) };
      case 'search':
        return searchSlice(request);
      case 'ask':
      case 'replay': {
        const { drawing } = request;
        const problem = drawingProblem(drawing);
        if (problem) return failedReply({ code: 'bad-drawing', problem });
        return request.type === 'ask'
          ? { type: 'answered', answers: answerDrawing(drawing) }
          : { type: 'replayed', replay: replayDrawing(drawing, request.goal) };
      }
      case 'followKey': {
        const timeline = run.timeline();
        return { type: 'keyTrail', trail: timeline && followKey(timeline, request.key) };
      }
      case 'messageEnd': {
        const timeline = run.timeline();
        if (!timeline) return failedReply({ code: 'no-scenario' });
        return { type: 'messageEnd', end: findMessageEnd(timeline, request.message, request.horizon) };
      }
      case 'jumpToLine': {
        const timeline = run.timeline();
        if (!timeline) return failedReply({ code: 'no-scenario' });
        const { line, horizon } = request;
        if (!jumpToEvent(timeline, (event) => figure2LineOfEvent(event)?.id === line, horizon))
          return failedReply({ code: 'line-does-not-apply', horizon });
        // The cursor is there already, so this only builds the frame.
        return run.handle({ type: 'seek', cursor: { step: timeline.place.world.step }, budgetMs: 0 });
      }
      case 'taskSizes':
        return { type: 'taskSizes', sizes: largestTasks(request.job, request.data) };
      case 'origin':
      case 'why':
      case 'whatIf':
        return answerWhy(request);
    }
  }

  function answerWhy(request: WhyRequest): EngineReply {
    const timeline = run.timeline();
    if (!timeline) return failedReply({ code: 'no-scenario' });
    if (request.type === 'origin') return { type: 'origin', event: originOf(timeline, request.subject) };
    if (request.type === 'why') return { type: 'why', explanation: explain(timeline, request.event) };
    return { type: 'whatIf', future: loseMessage(timeline, request.event, request.lost) };
  }

  return {
    handle(request) {
      if (!isToolRequest(request)) return run.handle(request);
      try {
        return carryOut(request);
      } catch (error) {
        return engineBugReply(error);
      }
    },
  };
}
