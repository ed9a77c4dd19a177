// Runs a scenario's script on a user's cluster. unsupportedFeatures.ts has already rejected unsupported lines.
import { randomInRange } from '../../engine/base/rand.ts';
import { CONDITION_MET, conditionUnmet } from '../../engine/world/conditionResult.ts';
import { judgeCountedCheck } from '../../engine/world/countedChecks.ts';
import type { NodeId, Tick } from '../../model/base/ids.ts';
import { type Command, valueOfCall } from '../../model/scenario/command.ts';
import { readCountedCheck } from '../../model/scenario/countedCheck.ts';
import type { Condition, Statement } from '../../model/scenario/scenario.ts';
import { createClusterActor } from './actor.ts';
import type { ProgramCluster } from './cluster.ts';
import { injectClusterFaults } from './nemesis.ts';
import type { Coroutine } from './scheduler.ts';
import { idSelector, selectInCluster } from './selectors.ts';
import { runWorkload } from './workload.ts';

/** How often an `await` line checks its condition. */
const POLL_MS = 5;

/** Runs a script up to its `end` line. Without that line, random requests and faults continue until `limit`. */
export function* runScriptOnCluster(cluster: ProgramCluster, script: readonly Statement[], limit: Tick): Coroutine {
  const { scheduler, clients, trace } = cluster;
  const { observe, act, draw } = createClusterActor(cluster, 'script');
  /** The active `workload` line of each client and the active `nemesis` line, each with its end time. */
  const sources = new Map<NodeId | 'nemesis', { readonly until: Tick | null }>();
  const isOn = (key: string) =>
    sources.has(key) && scheduler.now() < (sources.get(key)?.until ?? Number.POSITIVE_INFINITY);
  let hasEnded = false;

  /** Starts a generator of requests or faults, and stops the previous generator with the same key. */
  function replace<S extends { readonly until: Tick | null }>(
    key: string,
    given: S | null,
    begin: (source: S, isActive: () => boolean) => Coroutine,
  ): void {
    sources.delete(key);
    if (!given) return;
    const source = { ...given };
    sources.set(key, source);
    scheduler.begin(begin(source, () => sources.get(key) === source && isOn(key)));
  }

  function perform(command: Command): void {
    if (command.type === 'nemesis')
      replace('nemesis', command.nemesis, (one, isActive) => injectClusterFaults(cluster, one, isActive));
    else if (command.type === 'workload') {
      for (const client of command.clerks.flatMap((one) => selectInCluster(observe(), one)))
        replace(client, command.load, (load, isActive) => runWorkload(cluster, client, load, isActive));
    } else if (command.type === 'call' && 'value' in command.call) {
      const call = { ...command.call, value: valueOfCall(command.call, cluster.commands.length + 1) };
      for (const client of selectInCluster(observe(), command.clerk))
        act({ ...command, clerk: idSelector(client), call });
    } else act(command);
  }

  function holds(condition: Condition): boolean {
    const view = observe();
    const { leader } = view;
    const counted = readCountedCheck(condition);
    if (counted) {
      const judge = (single: Condition) => (holds(single) ? CONDITION_MET : conditionUnmet({ code: 'no-answer-yet' }));
      return judgeCountedCheck(counted, (selector) => selectInCluster(view, selector), judge).holds;
    }
    switch (condition.kind) {
      case 'new leader':
        return leader !== null && leader !== view.oldLeader;
      case 'leader':
        return leader !== null && (condition.nodes?.some((one) => selectInCluster(view, one).includes(leader)) ?? true);
      case 'answered':
        return (condition.clerks?.flatMap((one) => selectInCluster(view, one)) ?? view.clients).every(clients.isIdle);
      case 'answer': {
        const results = selectInCluster(view, condition.clerk).map((id) => clients.lastResult(id));
        return (
          results.length > 0 &&
          results.every((result) => {
            const answer = result?.call.type !== 'get' && result?.error === null ? 'ok' : result?.value;
            return result?.hasSucceeded === true && answer === condition.value;
          })
        );
      }
      default:
        // Invariants and linearizability are always checked after the run.
        return true;
    }
  }

  function* runStatements(statements: readonly Statement[]): Coroutine {
    for (const { line, when, action } of statements) {
      if (hasEnded) return;
      // Yield even if the line has no time, so that a server started by the previous line runs first.
      yield when?.kind === 'at' ? Math.max(0, when.tick - scheduler.now()) : (when?.ticks ?? 0);
      if (action.do === 'command') perform(action.command);
      else if (action.do === 'note') trace.write('note', { text: action.text });
      else if (action.do === 'wait') yield randomInRange(draw(), action.ticks[0], action.ticks[1]);
      else if (action.do === 'repeat') for (let i = 0; i < action.times; i++) yield* runStatements(action.body);
      else if (action.do === 'end') hasEnded = true;
      else if (action.do === 'await' || action.do === 'expect') {
        const deadline = scheduler.now() + (action.do === 'await' ? action.within : 0);
        while (!holds(action.condition) && scheduler.now() < deadline) yield POLL_MS;
        if (!holds(action.condition)) cluster.fail({ code: 'unmet', line, at: scheduler.now() });
      }
    }
  }

  yield* runStatements(script);
  const isBusy = () =>
    ([...sources.keys()].some(isOn) && scheduler.now() < limit) ||
    (sources.size === 0 && !holds({ kind: 'answered', clerks: null }));
  if (!hasEnded) while (isBusy()) yield POLL_MS;
  sources.clear();
}
