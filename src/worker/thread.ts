// The entry point of the engine's Web Worker. The tools, the code for recordings and the sandbox for users' rules are loaded on first use.

import { setUserRuleRunner, userRuleRunner } from '../engine/raft/ownRules.ts';
import { userRulesIn } from '../model/scenario/walkScript.ts';
import type { Translation } from '../translations/catalogue.ts';
import { setTranslation } from '../translations/translate.ts';
import type { EngineReply, EngineRequest, WithRequestId } from '../wire/protocol.ts';
import type { GoalsHandler } from './goals.ts';
import { createRunHandler, isToolRequest, NOT_LOADED_REPLY } from './run.ts';
import type { Engine } from './tools.ts';

/** The part of the worker's global scope that this file uses. The project's types declare `self` as a window. */
interface Port {
  onmessage:
    | ((message: MessageEvent<WithRequestId<EngineRequest> & { readonly translation?: Translation }>) => void)
    | null;
  postMessage(reply: WithRequestId<EngineReply>): void;
}

const port = self as unknown as Port;
const clock = (): number => performance.now();
const run = createRunHandler(clock);
let engine: Engine | null = null;
let handleGoals: GoalsHandler | undefined;
let handleDebug: ((request: object) => EngineReply) | undefined;

/** The page waits for each reply before it sends the next request. */
port.onmessage = async ({ data: { id, body, translation } }) => {
  // Exports, and the scenarios that a search writes, are in the reader's language.
  if (translation) setTranslation(translation);
  // The handlers never throw, so an error means that code could not be downloaded.
  port.postMessage({ id, body: await answer(body).catch(() => NOT_LOADED_REPLY) });
};

async function answer(request: EngineRequest): Promise<EngineReply> {
  if (userRuleRunner() === null && hasOwnRules(request)) await startOwnRules();
  if (request.type === 'debug') {
    handleDebug ??= (await import('../debug/worker/requests.ts')).createDebugHandler(run, clock);
    return handleDebug(request.request);
  }
  if (request.type === 'goals' || request.type === 'moreGoals') {
    handleGoals ??= (await import('./goals.ts')).createGoalsHandler(clock);
    return handleGoals(request);
  }
  if (!isToolRequest(request)) return run.handle(request);
  if (request.type === 'findClip') return (await import('./clip.ts')).clipReply(request);
  engine ??= (await import('./tools.ts')).createEngineWithTools(run, clock);
  return engine.handle(request);
}

async function startOwnRules(): Promise<void> {
  const [{ startRuleSandbox }, { createUserRuleRunner }] = await Promise.all([
    import('../userCode/quickjs/startRules.ts'),
    import('../engine/raft/userRuleRunner.ts'),
  ]);
  setUserRuleRunner(createUserRuleRunner(await startRuleSandbox()));
}

/** Whether the request contains a user's code. The page asks for consent before it sends such code. */
function hasOwnRules(request: EngineRequest): boolean {
  if (request.type === 'callRule') return true;
  if (request.type === 'perform') return request.command.type === 'rule';
  if ('scenario' in request) return userRulesIn(request.scenario).length > 0;
  return (
    request.type === 'regrow' &&
    request.branches.some(({ userCommands }) => userCommands.some(({ command }) => command.type === 'rule'))
  );
}
