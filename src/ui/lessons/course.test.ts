// What the course as a whole promises: its length, the paper's names, and pictures that have what the sentences speak of.
import { expect, it } from 'vitest';
import { LESSONS, MAIN_PATH } from '../../content/lessons/lessons.ts';
import { lessonSeconds } from '../../content/lessons/minutes.ts';
import { lessonPausesOf } from '../../engine/tests/lessonPauses.fixture.ts';
import { stopsOf } from '../../model/scenario/director.ts';
import { commandOfClick } from '../../model/scenario/oneClick.ts';
import { serversOf } from '../../model/world.ts';
import { FIRST_LESSON } from '../app/firstScenario.ts';
import { read } from '../session/page.fixture.ts';
import { lessonScenes } from './scene.ts';
import { hasLogs, hasServers } from './sceneSpec.ts';

function stopsOfLesson({ id, text }: { id: string; text: string }) {
  const { script } = read(text);
  const scenes = lessonScenes(script);
  return stopsOf(script).flatMap((stop, i) => (scenes[i] ? { id, text: stop.text, scene: scenes[i] } : []));
}

const MAIN = MAIN_PATH.chapters.flatMap(({ lessons }) => lessons).flatMap(stopsOfLesson);

const FIRST = stopsOf(FIRST_LESSON.scenario.script);

it('begins with ten minutes in which the reader acts at every third stop, with one click each time', () => {
  expect(FIRST.length).toBeLessThanOrEqual(24);
  expect(lessonSeconds(LESSONS[0]?.text ?? '')).toBeLessThanOrEqual(600);
  expect(FIRST.map((stop) => stop.do).join()).not.toContain('stop,stop,stop');
  for (const { world, text } of lessonPausesOf(FIRST_LESSON.scenario)) {
    const action = world.director.stop?.action;
    if (action?.do !== 'goal') continue;
    expect(action.button !== undefined || serversOf(world).some(({ id }) => commandOfClick(world, id)), text).toBe(
      true,
    );
  }
});

// The second stop has both words, because "elect" has its everyday meaning there.
it.each(['heartbeat', 'elect'])('brings at most one new word at each stop of the first lesson: %s', (second) => {
  const words =
    `leader ${second} term client log entry majority committed apply partition timer snapshot consensus`.split(' ');
  const texts = FIRST.flatMap((stop) => [
    stop.text,
    stop.do === 'question' ? stop.choices.map((one) => one.because).join() : '',
  ]);
  const firsts = words.map((word) => texts.findIndex((text) => text.includes(word)));
  expect(firsts).toEqual([...new Set(firsts)].filter((i) => i >= 0).sort((a, b) => a - b));
});

it('gives a button to no goal of another lesson, because that would give away marks', () => {
  expect(LESSONS.filter(({ text }) => /^ *button /m.test(text)).map(({ id }) => id)).toEqual([FIRST_LESSON.id]);
});

it('has at most 149 more stops on its main path, and shows a whole write within the first 15', () => {
  expect(MAIN.length - FIRST.length).toBeLessThanOrEqual(149);
  const write = MAIN.slice(0, 15).filter(({ scene }) => scene.shown === 'both' && !scene.hides.includes('clients'));
  expect(write.map(({ text }) => text).join(' ')).toMatch(/client c1 sends.*gets its answer/);
});

it('introduces the paper’s names in an order in which each builds on the earlier ones', () => {
  const names = [
    'log',
    'consensus',
    'election timeout',
    'RequestVote',
    'currentTerm',
    'votedFor',
    'Election Safety',
    'index',
    'AppendEntries',
    'commitIndex',
    'state machine',
    'Leader Completeness',
    'prevLogIndex',
    'consistency check',
    'Log Matching',
    'lastLogIndex',
    'up-to-date',
    'no-op',
    'persistent state',
    'linearizable',
    'log compaction',
  ];
  const firstStop = (name: string) => MAIN.findIndex(({ text }) => new RegExp(`\\b${name}\\b`).test(text));
  expect(names.filter((name) => firstStop(name) < 0)).toEqual([]);
  expect(names.toSorted((a, b) => firstStop(a) - firstStop(b))).toEqual(names);
});

it('draws a client and the logs wherever a sentence points at them', () => {
  const faults = LESSONS.flatMap(stopsOfLesson).filter(({ text, scene }) => {
    const hasClients = (hasServers(scene) && !scene.hides.includes('clients')) || scene.figures?.includes('history');
    const pointsAtLog = /\b(its|the|their) (own |whole )?logs?\b|\blogged\b|\b(the|this|that|its) entry\b/i.test(text);
    return (/\bthe client\b/i.test(text) && !hasClients) || (pointsAtLog && !hasLogs(scene));
  });
  expect(faults.map(({ id, text }) => `${id}: ${text}`)).toEqual([]);
});
