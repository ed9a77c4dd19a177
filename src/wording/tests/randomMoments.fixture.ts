// For tests: consecutive moments of a seeded run with faults and without bugs.
import { runMixedPlan } from '../../cli/randomRuns/mixed/mixedRun.ts';
import { randomMixedPlan } from '../../cli/randomRuns/mixed/plan.ts';
import { randomShardScenario } from '../../cli/randomRuns/shardScenario.ts';
import { randomCommand, seededRandomInt } from '../../engine/tests/randomCommand.fixture.ts';
import { simulatedSource } from '../../engine/timeline/source.ts';
import { NEVER } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { World } from '../../model/world.ts';
import { read } from '../../ui/session/page.fixture.ts';
import type { Moment } from './pageTexts.fixture.ts';

interface RandomRun {
  readonly text: string;
  /** The moments begin at a random step below this one, because a step costs less than its texts. */
  readonly maxStart: number;
  /** A user gives a random command once in this many steps, on average. */
  readonly commandEvery?: number;
}

/** Of ten seeds, one has shards, one a job, three a user who clicks around, and five a cluster of the soak test. */
export function randomRun(seed: number): RandomRun {
  const draw = seededRandomInt('setup', seed);
  const oneOf = (...options: string[]) => options[draw(options.join(), options.length)];
  const kind = seed % 10;
  if (kind >= 5) return { text: runMixedPlan(randomMixedPlan(seed)).text, maxStart: 150 };
  if (kind === 0) return { text: randomShardScenario(seed), maxStart: 1500, commandEvery: 150 };
  const options =
    kind === 1
      ? [
          'job wordcount  input numbers 60  splits 4  reduces 2  speed 1  task-timeout 500',
          `coordinator ${oneOf('pull', 'push', 'replicated')}  backups ${oneOf('on', 'off')}`,
        ]
      : [
          `nodes ${3 + draw('nodes', 3)}`,
          ...['prevote on', 'check-quorum on', 'disk 5..60', 'apply 20..200', 'noop off', 'snapshot 100'].map(
            (option) => oneOf(option, '', ''),
          ),
        ];
  const script = kind === 1 ? '' : oneOf('', 'nemesis partition, cut, heal every 300..2000');
  const text = ['raft 1', options.join('  '), `seed ${seed}  loss ${oneOf('0%', '0%', '15%')}`, script].join('\n');
  return { text, maxStart: 1, commandEvery: 15 };
}

/** Enough for the ring and the logs, which show the last few round trips. */
const RECENT_EVENTS = 100;
const MOMENTS = 300;

export function* randomMoments(seed: number): Generator<Moment> {
  const { text, maxStart, commandEvery } = randomRun(seed);
  const run = simulatedSource(read(text));
  let world: World = run.start;
  let events: readonly Event[] = [];
  const start = seededRandomInt('setup', seed)('start', maxStart);
  for (let n = 0; n < start + MOMENTS && run.nextAt(world) !== NEVER; n++) {
    const draw = seededRandomInt(`user ${seed}`, n);
    const isUsersTurn = commandEvery !== undefined && draw('when', commandEvery) === 0;
    const next = isUsersTurn ? run.perform(world, randomCommand(world, draw), world.now, 0) : run.step(world);
    if (n >= start) yield { world, events, nextEvents: next.events };
    world = next.world;
    events = [...events, ...next.events].slice(-RECENT_EVENTS);
  }
}
