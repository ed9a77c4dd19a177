// Each obstacle is true. It's judged by the English of its past tense, and by the servers, logs and probes of random runs.
import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { createTimeline, seek } from '../../engine/timeline/timeline.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { ClientOp } from '../../model/kv/kv.ts';
import { isLasting, type Obstacle, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { type ClerkNode, clerksOf, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import { waitedText } from '../story/obstacleText.ts';
import { randomMoments } from './randomMoments.fixture.ts';
import { leads } from './storyFacts.fixture.ts';
import { carries } from './storyProbe.fixture.ts';
import { isWaitTrue } from './storyReasons.fixture.ts';
import { faultyRun } from './storyRuns.fixture.ts';

function isTrue(world: World, clerk: ClerkNode, op: ClientOp, obstacle: Obstacle): boolean {
  const { pending } = clerk;
  const health = (id: string) => nodeOf(world, id)?.health;
  if (!isLasting(obstacle)) {
    const { why, server } = obstacle;
    if (server !== pending?.server) return false;
    if (why === 'down' || why === 'paused') return health(server) === why;
    if (why === 'request-cut') return !carries(world, clerk.id, server);
    if (why === 'answer-cut') return !carries(world, server, clerk.id);
    return why === 'follower' ? !leads(nodeOf(world, server) as ServerNode) : pending.backingOff === why;
  }
  if (obstacle.attempt && !isTrue(world, clerk, op, obstacle.attempt)) return false;
  const holds = (id: string) =>
    toArray((nodeOf(world, id) as ServerNode).raft.log.entries).some((entry) => isEqual(entry.op, op));
  const holders = 'holders' in obstacle ? (obstacle.holders ?? []) : [];
  return holders.every(holds) && isWaitTrue(world, op, waitedText(op, obstacle));
}

const USUAL = ['no-leader', 'attempt'];

for (const [first, last, kinds] of [
  [2, 7, USUAL],
  [
    8,
    150,
    [
      ...USUAL,
      'minority',
      'leader-gone',
      'leader-paused',
      'cut-off',
      'only-for',
      'queued',
      'unconfirmed',
      'moving-shard',
    ],
  ],
] as const)
  it(`each obstacle is true (seeds ${first} to ${last})`, { ...longUnless(first === 2), timeout: 120_000 }, () => {
    const seen = new Set<string>();
    for (let seed = first; seed <= last; seed++)
      for (const { world } of [...randomMoments(seed), ...(first === 2 || seed > 60 ? [] : faultyRun(seed, 400).steps)])
        for (const clerk of clerksOf(world))
          for (const { op } of [clerk.pending ?? [], clerk.queue.slice(0, 1)].flat()) {
            const obstacle = requestObstacle(world, op, null);
            if (!obstacle) continue;
            seen.add(obstacle.kind);
            if (!isTrue(world, clerk, op, obstacle))
              expect.fail(`seed ${seed}, step ${world.step}: ${JSON.stringify(obstacle)}`);
          }
    expect(kinds.filter((kind) => !seen.has(kind))).toEqual([]);
  });

const PUT = 'call c1 put x 1';
const START = 'start n1 a';

it.each([
  [`crash n3, n4, n5; ${PUT}`, 'n1 couldn’t commit “put x 1”: it could reach only n2.'],
  [`crash n2, n3, n4, n5; ${PUT}`, 'n1 couldn’t commit “put x 1”: it could reach no other voter.'],
  [`crash n1; ${PUT}`, '“put x 1” waited, because no server led.'],
  [`pause n1; ${PUT}`, '“put x 1” waited, because leader n1 was paused.'],
  [`cut c1 > n1; ${PUT}`, '“put x 1” waited, because c1 was cut off from n1.'],
  [`cut n1 > c1; ${PUT}`, '“put x 1” waited, because n1’s answers couldn’t reach c1.'],
  [`${PUT} via n2`, '“put x 1” waited, because it was only for n2, and another server led.'],
  [`${PUT}; pause c1`, '“put x 1” waited, because c1 was paused.'],
  // A client that crashes or gives up forgets its request, so the random runs can't ask about it.
  [`${PUT}; crash c1`, '“put x 1” got no answer, because c1 had crashed.'],
  [`${PUT}; give-up c1`, '“put x 1” got no answer, because c1 had stopped waiting.'],
  [`${START}; crash n1`, 'n1 couldn’t commit “a”: it had crashed.'],
  [`${START}; crash n1; wait 30; timeout n2`, '“a” waited for n2 to commit an entry of its own term.'],
  [
    'disconnect n1; timeout n2; wait 50; start n2 b; wait 50; start n1 a',
    'Another entry was committed at index 1 in place of “a”.',
  ],
])('after “%s”, it tells: %s', (script, expected) => {
  const setup = 'raft 1\nnodes 5  clerks 1  noop off  latency 10  election 5000..6000';
  const timeline = createTimeline(simulatedSource(read(`${setup}\ntimeout n1\nwait 100\n${script}`)));
  seek(timeline, { tick: 400 });
  const { world } = timeline.place;
  const proposal = timeline.window.events.findLast((event) => event.type === 'EntryProposed');
  const [call] = toArray(world.operations);
  const { op } = call ?? proposal!.entry;
  const entry = call ? null : { ...proposal!.entry, leader: proposal!.node };
  expect(waitedText(op, requestObstacle(world, op, entry)!)).toBe(expected);
});
