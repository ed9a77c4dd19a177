// Runs a scenario's script on somebody's cluster. misfits.ts has refused the lines that this file doesn't know.
import { between } from '../engine/base/rand.ts';
import { type Command, valueAt } from '../model/command.ts';
import type { NodeId, Tick } from '../model/ids.ts';
import type { Condition, Statement } from '../model/scenario.ts';
import { actorOn } from './actor.ts';
import type { Activity } from './agenda.ts';
import type { Cluster } from './cluster.ts';
import { nemesis } from './nemesis.ts';
import { find } from './selectors.ts';
import { workload } from './workload.ts';

/** In ms, how often an `await` looks at its condition. */
const POLL = 5;

/** Ends at an `end` line. Without one, it ends with the script, or at `limit` if random requests or faults still go on. */
export function* direct(cluster: Cluster, script: readonly Statement[], limit: Tick): Activity {
  const { agenda, clients, trace } = cluster;
  const { look, act, draw } = actorOn(cluster, 'script');
  /** The `workload` line that each client follows, and the `nemesis` line in force, each with its end. */
  const sources = new Map<NodeId | 'nemesis', { readonly until: Tick | null }>();
  const isOn = (key: string) =>
    sources.has(key) && agenda.now() < (sources.get(key)?.until ?? Number.POSITIVE_INFINITY);
  let hasEnded = false;

  /** Lets a source of requests or faults take the place of an earlier one. */
  function replace<S extends { readonly until: Tick | null }>(
    key: string,
    given: S | null,
    begin: (source: S, goesOn: () => boolean) => Activity,
  ): void {
    sources.delete(key);
    if (!given) return;
    const source = { ...given };
    sources.set(key, source);
    agenda.begin(begin(source, () => sources.get(key) === source && isOn(key)));
  }

  function perform(command: Command): void {
    if (command.type === 'nemesis') replace('nemesis', command.nemesis, (one, goesOn) => nemesis(cluster, one, goesOn));
    else if (command.type === 'workload') {
      for (const client of command.clerks.flatMap((one) => find(look(), one)))
        replace(client, command.load, (load, goesOn) => workload(cluster, client, load, goesOn));
    } else if (command.type === 'call' && 'value' in command.call)
      act({ ...command, call: { ...command.call, value: valueAt(command.call.value, cluster.deeds.length + 1) } });
    else act(command);
  }

  function holds(condition: Condition): boolean {
    const sight = look();
    const { leader } = sight;
    switch (condition.kind) {
      case 'leader':
        return leader !== null && (condition.nodes?.some((one) => find(sight, one).includes(leader)) ?? true);
      case 'answered':
        return (condition.clerks?.flatMap((one) => find(sight, one)) ?? sight.clients).every(clients.isIdle);
      case 'answer': {
        const result = clients.lastResult(find(sight, condition.clerk)[0] ?? '');
        const answer = result?.call.type !== 'get' && result?.error === null ? 'ok' : result?.value;
        return result?.hasSucceeded === true && answer === condition.value;
      }
      default:
        // The rules and the history are judged after the run in any case.
        return true;
    }
  }

  function* follow(statements: readonly Statement[]): Activity {
    for (const { line, when, action } of statements) {
      if (hasEnded) return;
      // Even without a time, a server that the line before has started gets its turn first.
      yield when?.kind === 'at' ? Math.max(0, when.tick - agenda.now()) : (when?.ticks ?? 0);
      if (action.do === 'command') perform(action.command);
      else if (action.do === 'note') trace.write('note', { text: action.text });
      else if (action.do === 'wait') yield between(draw(), action.ticks[0], action.ticks[1]);
      else if (action.do === 'repeat') for (let i = 0; i < action.times; i++) yield* follow(action.body);
      else if (action.do === 'end') hasEnded = true;
      else if (action.do === 'await' || action.do === 'expect') {
        const deadline = agenda.now() + (action.do === 'await' ? action.within : 0);
        while (!holds(action.condition) && agenda.now() < deadline) yield POLL;
        if (!holds(action.condition)) cluster.fail({ code: 'unmet', line, at: agenda.now() });
      }
    }
  }

  yield* follow(script);
  const isBusy = () =>
    ([...sources.keys()].some(isOn) && agenda.now() < limit) ||
    (sources.size === 0 && !holds({ kind: 'answered', clerks: null }));
  if (!hasEnded) while (isBusy()) yield POLL;
  sources.clear();
}
