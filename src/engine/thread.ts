// The engine's thread: the entry of the Web Worker. It gives the run a clock and a port. Two things are loaded only when a request
// needs them: the tools, and the sandbox for rules that the user has written.
import { ownRulesIn } from '../model/scriptParts.ts';
import type { Translation } from '../translations/catalogue.ts';
import { setTranslation } from '../translations/translate.ts';
import type { Numbered, Reply, Request } from '../wire/protocol.ts';
import { ownDecisions, setOwnDecisions } from './raft/ownRules.ts';
import { createRun, NOT_LOADED, needsTools } from './run.ts';
import type { Engine } from './tools.ts';

/** The side of the port that this file needs; the page's types know the worker's scope as a window. */
interface Port {
  onmessage: ((message: MessageEvent<Numbered<Request> & { readonly translation?: Translation }>) => void) | null;
  postMessage(reply: Numbered<Reply>): void;
}

const port = self as unknown as Port;
const clock = (): number => performance.now();
const run = createRun(clock);
let engine: Engine | null = null;

/** The page waits for the reply before it asks for anything else. */
port.onmessage = async ({ data: { id, body, translation } }) => {
  // Exports, and the scenarios that a search writes, are in the reader's language.
  if (translation) setTranslation(translation);
  // Neither the run nor the tools throw, so an error is code that couldn't be fetched.
  port.postMessage({ id, body: await answer(body).catch(() => NOT_LOADED) });
};

async function answer(request: Request): Promise<Reply> {
  if (ownDecisions() === null && hasOwnRules(request)) await startOwnRules();
  if (!needsTools(request)) return run.handle(request);
  engine ??= (await import('./tools.ts')).withTools(run, clock);
  return engine.handle(request);
}

async function startOwnRules(): Promise<void> {
  const [{ startRuleSandbox }, { createOwnDecisions }] = await Promise.all([
    import('../userCode/quickjs/startRules.ts'),
    import('./raft/ownDecisions.ts'),
  ]);
  setOwnDecisions(createOwnDecisions(await startRuleSandbox()));
}

/** Whether the request brings code that the user has written. The page asks its reader before it sends any. */
function hasOwnRules(request: Request): boolean {
  if (request.type === 'callRule') return true;
  if (request.type === 'perform') return request.command.type === 'rule';
  if ('scenario' in request) return ownRulesIn(request.scenario).length > 0;
  return (
    request.type === 'regrow' &&
    request.branches.some(({ userCommands }) => userCommands.some(({ command }) => command.type === 'rule'))
  );
}
