import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import type { Cue } from '../../model/scenario/clip.ts';
import { serversOf } from '../../model/world.ts';
import { withoutStops } from '../../scenario/withoutStops.ts';
import { findClip } from './findClip.ts';
import { runTrial } from './trial.ts';

const SCENARIO = builtInScenario(`raft 1
@10 crash n1
@20 restart n1
@30 note Once more.
@40 crash n1
@50 end`);

it.each<[Cue, number]>([
  [33, 33],
  ['n1.role = down', 40],
  ['n1.role = follower', 25],
  [{ when: 'n1.role = down', plus: 3 }, 43],
  [{ caption: 'more' }, 30],
])('finds %j at %i ms, in a clip that opens at 25 ms', (cue, at) => {
  expect(findClip(SCENARIO, { from: 25, stops: [{ at: cue }] }).stops).toMatchObject([{ at }]);
});

it.each<Cue>([24, 51, 'n2.role = down', { caption: 'less' }])('refuses %j, which names no moment', (at) => {
  expect(() => findClip(SCENARIO, { from: 25, stops: [{ at }] })).toThrow('no moment from 25 ms to the end at 50 ms');
});

it('marks what `about` selects at the stop, and has each world from the cause to the result', () => {
  const { stops, worlds } = findClip(SCENARIO, { from: 25, stops: [{ at: 45, about: 'down' }] });
  expect(stops[0]?.about).toEqual({ kind: 'nodes', sets: [['n1']] });
  expect(worlds.map(({ now }) => now)).toEqual([20, 30, 40]);
});

it('marks the wrong decision of a bug', () => {
  const scenario = builtInScenario('raft 1\nnodes 3\nbug vote-twice on n3\ntimeout n1, n2\n@100 end');
  const { events } = findClip(scenario, { from: 0, stops: [{ at: 'violation' }] });
  expect(events.flatMap(({ wrong }) => wrong?.node ?? [])).toEqual(['n3']);
});

it('can borrow the run of every lesson, which ends the same without its stops', LONG, async () => {
  for (const { id, text } of LESSONS) {
    const lesson = builtInScenario(text);
    const data = await loadJobBook(lesson.setup);
    const [original, borrowed] = [lesson, withoutStops(lesson)].map((scenario) => {
      const { ok, world } = runTrial(scenario, { until: null, data });
      return [ok, world.now, ...serversOf(world).map(({ raft }) => `${raft.role.kind} ${raft.commitIndex}`)].join();
    });
    // Only a puzzle can make a client time out. In the borrowed run, it reaches the goal by its own timeout.
    if (/solve timeout c\d/.test(text)) expect.soft(borrowed, id).toMatch(/^true,/);
    else expect.soft(borrowed, id).toBe(original);
  }
});
