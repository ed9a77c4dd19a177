// The first lesson explains while it shows: each event plays under the sentence that tells it, in a picture that draws it.
import { expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { TEN_MINUTES_LESSON } from '../../content/lessons/firstLesson.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { stopsOf } from '../../model/scenario/director.ts';
import { serversOf, type World } from '../../model/world.ts';
import { read } from '../session/page.fixture.ts';
import { lessonScenes } from './scene.ts';

const SCENARIO = read(TEN_MINUTES_LESSON.text);
const STOPS = stopsOf(SCENARIO.script);
const SCENES = lessonScenes(SCENARIO.script);

/** Returns the run's worlds, if the reader watches the first screen for this long. At the other tasks, the cluster waits. */
function worldsAfter(delay: number) {
  const script = SCENARIO.script.map((statement) => {
    const { action } = statement;
    if (action !== STOPS[0] || action.do !== 'goal') return statement;
    return {
      ...statement,
      action: { ...action, solution: action.solution.map((step) => ({ ...step, after: delay })) },
    };
  });
  const worlds: World[] = [];
  runTrial({ ...SCENARIO, script }, { until: null, onEvents: (_, world) => void worlds.push(world) });
  return worlds.filter(({ director }) => director.stop);
}

/** Returns the index of the stop whose text is shown during playback: an open question, or else the coming stop. */
const shownStop = ({ director: { stop } }: World) =>
  (stop?.number ?? 0) - Number(stop?.action.do === 'question' && stop.right === null);

type Raft = ReturnType<typeof serversOf>[number]['raft'];
const leads = ({ role }: Raft) => role.kind === 'leader';
const hasEntry = (index: number) => (raft: Raft) => raft.log.entries.size >= index;
const hasApplied = (index: number) => (raft: Raft) => raft.lastApplied >= index;
const hasSnapshot = ({ log }: Raft) => log.base > 0;

/** In order: a sentence's words, and how many running servers come into which state under it. */
const TOLD: readonly (readonly [words: string, count: number, state: (raft: Raft) => boolean])[] = [
  ['They stop', 0, leads],
  ['elect a new leader', 1, leads],
  ['adds it to a list', 1, hasEntry(2)],
  ['copies this new entry', 4, hasEntry(2)],
  ['apply the entry', 2, hasApplied(2)],
  ['apply the entry', 4, hasApplied(2)],
  ['sends the missing entry', 5, hasEntry(2)],
  ['rebuilds its data', 5, hasApplied(2)],
  ['asks for votes', 1, ({ role }) => role.kind === 'candidate'],
  ['three votes', 2, leads],
  ['sends x = 3', 2, hasEntry(3)],
  ['store x = 4', 3, hasApplied(3)],
  ['steps down', 1, leads],
  ['replaces the uncommitted', 5, hasApplied(3)],
  ['with a snapshot', 4, hasSnapshot],
  ['sends its snapshot', 5, hasSnapshot],
];

const DELAYS = Array.from({ length: 100 }, (_, i) => 7 * i);

for (const [delays, suite] of bySuite(DELAYS, (_, i) => i < 3))
  it(`plays each event under its own sentence, after ${delays.length} different first clicks`, suite, () => {
    for (const delay of delays) {
      let worlds = worldsAfter(delay);
      for (const [words, count, state] of TOLD) {
        const index = worlds.findIndex(
          (world) => serversOf(world).filter(({ health, raft }) => health === 'up' && state(raft)).length === count,
        );
        const world = worlds[index];
        expect(world && STOPS[shownStop(world)]?.text, `after ${delay} ms`).toContain(words);
        worlds = worlds.slice(index);
      }
    }
  });

it('keeps the ring and the logs together from the first log until the closing words', () => {
  const first = STOPS.findIndex(({ text }) => /\blog\b/.test(text));
  expect(new Set(SCENES.slice(first, -1).map(({ shown }) => shown))).toEqual(new Set(['both']));
});

it.each([
  ['heartbeat', 'messages'],
  ['timer', 'timers'],
  ['term', 'terms'],
] as const)('draws a %s wherever a sentence speaks of one', (word, part) => {
  const scenes = SCENES.filter((_, i) => STOPS[i]?.text.includes(word));
  expect(scenes).not.toEqual([]);
  expect(scenes.flatMap(({ hides }) => hides)).not.toContain(part);
});

it('has one candidate in each election of the run that links show', () => {
  const candidates = worldsAfter(0)
    .flatMap(serversOf)
    .filter(({ raft }) => raft.role.kind === 'candidate');
  const terms = new Map(candidates.map(({ id, raft }) => [`${id} ${raft.currentTerm}`, raft.currentTerm]));
  expect([...terms.values()]).toEqual([2, 3]);
});
