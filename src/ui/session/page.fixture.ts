// For tests: the engine in the same process, asked directly or by a session.

import type { Command } from '../../model/scenario/command.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { parse } from '../../scenario/parse.ts';
import type { EngineReply, EngineRequest, FrameReply, WithRequestId } from '../../wire/protocol.ts';
import { createRunHandler } from '../../worker/run.ts';
import { createEngineWithTools, type Engine } from '../../worker/tools.ts';
import { selectIsGoalSolved } from '../lessons/solvedGoal.ts';
import { createPageStore, type PageState } from '../store/store.ts';
import { createEngineConnection, type EngineWorker } from '../workers/remote.ts';
import { applyFrame } from './applyFrame.ts';
import { createSession, type SessionOptions } from './session.ts';

/** The scenario of a text without errors. */
export function read(text: string): Scenario {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

/** Copies the milestones, as postMessage would, because the engine keeps appending to its own list. */
function asSent(reply: EngineReply): EngineReply {
  return reply.type === 'frame' ? { ...reply, milestones: reply.milestones.slice() } : reply;
}

/** What the page knows of a run after each request. */
export function pageOf(scenario: Scenario, run: Engine = createEngineWithTools(createRunHandler())) {
  let state: PageState = { ...createPageStore().getState(), scenario };
  const ask = (request: EngineRequest): FrameReply => {
    const reply = asSent(run.handle(request));
    if (reply.type !== 'frame') throw new Error(JSON.stringify(reply));
    state = { ...state, ...applyFrame(state, reply) };
    return reply;
  };
  const perform = (command: Command) => ask({ type: 'perform', command, tick: state.shownAt });
  return { ask, perform, state: () => state };
}

/** A session whose worker is in this process. The test can delay its replies, and lose it. */
export function testSession(
  options: Partial<SessionOptions> = {},
  createEngine = (): Engine => createEngineWithTools(createRunHandler()),
) {
  const requests: EngineRequest[] = [];
  const waiting: (() => void)[] = [];
  let isHeld = false;
  let worker: EngineWorker | null = null;

  function start(): EngineWorker {
    const run = createEngine();
    const mine: EngineWorker = {
      postMessage(request: WithRequestId<EngineRequest>) {
        const { id, body } = structuredClone(request); // clones like postMessage, and fails on the same values
        requests.push(body);
        const reply = () => {
          const data = { id, body: asSent(run.handle(body)) };
          mine.onmessage?.call(mine as Worker, { data } as MessageEvent);
        };
        if (isHeld) waiting.push(reply);
        else setTimeout(reply);
      },
      terminate() {},
      onmessage: null,
      onerror: null,
      onmessageerror: null,
    };
    worker = mine;
    return mine;
  }

  const store = createPageStore();
  const session = createSession({
    store,
    remote: createEngineConnection({ start }),
    isGoalSolved: selectIsGoalSolved,
    ...options,
  });
  return {
    session,
    state: store.getState,
    /** All requests that the engine has got. */
    requests,
    /** From now on, the engine doesn't reply. */
    hold() {
      isHeld = true;
    },
    /** Lets the engine reply again, including to the held requests. */
    release() {
      isHeld = false;
      for (const reply of waiting.splice(0)) setTimeout(reply);
    },
    /** The worker dies. What it was asked is never answered. */
    lose() {
      worker?.onerror?.call(worker as Worker, { message: 'out of memory' } as ErrorEvent);
    },
  };
}
