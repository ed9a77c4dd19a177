// The engine's thread: the entry of the Web Worker. It gives the run a clock, a port, and some code only
// when it's needed.
import { ownRulesIn } from '../model/ownRule.ts';
import { hasFastReads } from '../model/reads.ts';
import type { Setup } from '../model/setup.ts';
import type { Numbered, Reply, Request } from '../wire/protocol.ts';
import { ownDecisions, setOwnDecisions } from './raft/ownRules.ts';
import { createRun, type Extras, NOT_LOADED } from './run.ts';
import { CHECKED } from './timeline/source.ts';

/** Parts of the engine that few scenarios need. They aren't in this thread's first file (scripts/build/parts.ts). */
const PARTS = [
  { isFor: withSetup(({ job }) => job !== null), load: () => import('./parts/job.ts') },
  { isFor: withSetup(({ shards }) => shards > 0), load: () => import('./parts/shards.ts') },
  { isFor: withSetup(({ profile }) => profile === 'etcd'), load: () => import('./parts/etcd.ts') },
  { isFor: mayUseOptions, load: () => import('./parts/options.ts') },
  { isFor: withSetup(({ network }) => network !== 'plain'), load: () => import('./parts/labrpc.ts') },
  { isFor: (request: Request) => mayHave(request, 'nemesis'), load: () => import('./parts/nemesis.ts') },
];

/** The side of the port that this file needs; the page's types know the worker's scope as a window. */
interface Port {
  onmessage: ((message: MessageEvent<Numbered<Request>>) => void) | null;
  postMessage(reply: Numbered<Reply>): void;
}

const port = self as unknown as Port;
const extras: Extras = {};
const run = createRun(() => performance.now(), CHECKED, extras);

/** The page waits for the reply before it asks for anything else. */
port.onmessage = async ({ data: { id, body } }) => {
  const hasParts = await loadParts(body);
  await loadFor(body);
  port.postMessage({ id, body: hasParts ? run.handle(body) : NOT_LOADED });
};

function withSetup(isFor: (setup: Setup) => boolean): (request: Request) => boolean {
  return (request) => 'scenario' in request && isFor(request.scenario.setup);
}

/** Whether an option of `parts/options.ts` is on, or a command may switch one on. */
function mayUseOptions(request: Request): boolean {
  const isOn = (setup: Setup) => setup.prevote || setup.window > 1 || hasFastReads(setup) || setup.profile === 'etcd';
  return withSetup(isOn)(request) || mayHave(request, 'option');
}

/** Returns whether all parts that the request needs are there. */
async function loadParts(request: Request): Promise<boolean> {
  try {
    await Promise.all(PARTS.map((part) => part.isFor(request) && part.load()));
    return true;
  } catch {
    return false;
  }
}

async function loadFor(request: Request): Promise<void> {
  const { type } = request;
  try {
    if (ownDecisions() === null && hasOwnRules(request)) {
      const [{ startRuleSandbox }, { createOwnDecisions }] = await Promise.all([
        import('../sandbox/startRules.ts'),
        import('./raft/ownDecisions.ts'),
      ]);
      setOwnDecisions(createOwnDecisions(await startRuleSandbox()));
    }
    if (mayHave(request, 'bug')) await import('./raft/bugs.ts');
    if (asksForHistory(request)) await import('./history/linearizability.ts');
    if (type === 'jumpToLine') extras.lineIn ??= (await import('../describe/figure2.ts')).lineIn;
    if (type === 'read') extras.recordings ??= (await import('./recording/recordings.ts')).recordings;
    if (type === 'export') extras.exportRun ??= (await import('./exportRun.ts')).exportRun;
    if (type === 'compare') extras.firstDifference ??= (await import('./compare.ts')).firstDifference;
    if (type === 'search')
      extras.searchSlice ??= (await import('./search/searchSlice.ts')).createSearcher(() => performance.now());
    if (type === 'trial' || type === 'judge') extras.trials ??= await import('./trial.ts');
  } catch {
    // It couldn't be fetched. The run says so.
  }
}

/**
 * Whether a command of the scenario, or one given by hand, may have this type or field. A job's texts aren't looked at: they can be
 * long.
 */
function mayHave(request: Request, word: 'bug' | 'nemesis' | 'option'): boolean {
  const { scenario, command: given, branches, hands, undone } = request as Readonly<Record<string, unknown>>;
  return JSON.stringify([scenario, given, branches, hands, undone]).includes(`"${word}"`);
}

/** Whether a line of the scenario, or the condition that the run is searched for, is about what the clients saw. */
const asksForHistory = (request: Request): boolean =>
  ('scenario' in request || 'condition' in request) && JSON.stringify(request).includes('linearizable');

/** Whether the request brings code that the user has written. The page asks its reader before it sends any. */
function hasOwnRules(request: Request): boolean {
  if (request.type === 'callRule') return true;
  if (request.type === 'perform') return request.command.type === 'rule';
  if ('scenario' in request) return ownRulesIn(request.scenario).length > 0;
  return (
    request.type === 'regrow' &&
    request.branches.some(({ hands }) => hands.some(({ command }) => command.type === 'rule'))
  );
}
