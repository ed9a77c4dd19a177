import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { randomShardScenario } from '../../cli/randomRuns/shardScenario.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { isKvOp } from '../../model/kv/kv.ts';
import { nodeOf } from '../../model/world.ts';
import { read } from '../session/page.fixture.ts';
import { appliedState } from './appliedState.ts';

/** Compares the state of each write with the server's own event. Returns what has occurred, such as `cas failed`. */
function checkRun(text: string): string[] {
  const seen = new Set<string>();
  runTrial(read(text), {
    until: null,
    onEvents(events, world) {
      for (const { node, entry, repeated, result } of events.filter((event) => event.type === 'EntryApplied')) {
        const server = nodeOf(world, node);
        if (server?.kind !== 'server' || !isKvOp(entry.op) || entry.op.type === 'get') continue;
        const state = appliedState(server, entry, world.ghost, true);
        expect(state).toBe(repeated ? 'skipped' : result?.ok ? 'applied' : 'failed');
        seen.add(`${entry.op.type} ${state}`);
      }
    },
  });
  return [...seen];
}

it('knows what each write did, in runs with losses, crashes and snapshots', () => {
  const seen = [1, 2, 3].flatMap((seed) =>
    checkRun(`raft 1; nodes 3  clerks 2  seed ${seed}  loss 15%  snapshot 300  retry 100
      call c2 vput v 1 0; call c2 vput v 2 0; call c2 cas lock none a; call c2 cas lock none b
      workload c1 keys 2 gap 1..40 put 1 append 1 cas 1; nemesis crash, restart every 400..900; wait 5000; end`),
  );
  expect(seen).toEqual(expect.arrayContaining(['cas applied', 'cas failed', 'vput failed', 'append skipped']));
});

it('knows which writes reached the wrong group', LONG, () => {
  expect([1, 2, 3, 4, 5, 6].flatMap((seed) => checkRun(randomShardScenario(seed)))).toContain('append failed');
});
