// Reads descriptions back into facts, and compares these with the world's raw fields.
import { describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS, QUIZ_CHAPTERS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { toArray } from '../../model/base/list.ts';
import { linkRule, serversOf, type World } from '../../model/world.ts';
import { randomMoments } from '../../wording/tests/randomMoments.fixture.ts';
import { pictureSource } from '../figures/pictureSource.ts';
import { printedStops } from '../lessons/printedStops.ts';
import { lessonSceneAt, lessonScenes } from '../lessons/scene.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { createPageStore } from '../store/store.ts';
import { describePicture } from './describePicture.ts';

vi.stubGlobal('requestAnimationFrame', () => 1);
vi.stubGlobal('cancelAnimationFrame', () => {});

const idsIn = (text = ''): string[] => text.match(/\b[ns]\d+\b/g) ?? [];

const DOUBLE_PUNCTUATION = /[:;,] ?[:;,.]|\.[,;:]/;

function cutsIn(text: string) {
  const sides = [...text.matchAll(/Side \d+ has ([^.]*)/g)].map(([, ids]) => idsIn(ids));
  const cuts = sides.flatMap((side) =>
    side.flatMap((a) => sides.flat().flatMap((b) => (side.includes(b) ? [] : `${a}>${b}`))),
  );
  for (const [, a, ids] of text.matchAll(/([ns]\d+) is cut off from ([^.]*)/g))
    cuts.push(...idsIn(ids).flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
  for (const [, a, ids] of text.matchAll(/way from ([ns]\d+) to ([^.]*) is cut/g))
    cuts.push(...idsIn(ids).map((b) => `${a}>${b}`));
  return cuts.sort();
}

function expectTrue(lines: readonly string[], world: World) {
  const servers = serversOf(world);
  const cuts = servers.flatMap((a) =>
    servers.flatMap((b) => (a !== b && linkRule(world, a.id, b.id).cut ? `${a.id}>${b.id}` : [])),
  );
  expect(cutsIn(lines.join('\n'))).toEqual(cuts.sort());
  expect(lines.join('\n')).not.toMatch(/undefined|NaN|\[object|^$/m);
  const newest = servers
    .filter(({ health }) => health !== 'down')
    .sort((a, b) => b.raft.lastApplied - a.raft.lastApplied)[0];
  for (const { id, group, health, raft, machine, electionTimer, isStopped } of servers) {
    const own = lines.find((line) => line.startsWith(`${id}, `)) ?? '';
    const part = (name: string) =>
      lines.find((line) => line.startsWith(name) && idsIn(line.split(':')[0]).includes(id)) ?? '';
    expect(own).toMatch(
      isStopped
        ? /stopped/
        : new RegExp(`^${id}, ${health === 'down' ? 'crashed' : raft.role.kind}\\D*term ${raft.currentTerm}\\b`),
    );
    expect(own.includes('paused')).toBe(health === 'paused');
    const timer = health !== 'down' && raft.role.kind !== 'leader' && electionTimer;
    expect(/(\d+) ms left on/.exec(own)?.[1]).toBe(timer ? `${Math.max(0, timer.firesAt - world.now)}` : undefined);
    if (world.setup.shards === 0 || part('Log of')) {
      const entries = toArray(raft.log.entries);
      expect(Number(/ends at index (\d+)/.exec(part('Log of'))?.[1] ?? 0)).toBe(raft.log.base + entries.length);
      const said = part('Log of')
        .split('Not known to be committed')
        .flatMap((text, i) =>
          [...text.matchAll(/index (\d+), term (\d+)/g)].map(([, index, term]) => [
            Number(index),
            Number(term),
            i === 0,
          ]),
        );
      expect(said).toEqual(
        entries.map(({ term }, i) => [raft.log.base + i + 1, term, raft.log.base + i < raft.commitIndex]).slice(-5),
      );
    }
    if (health === 'down' || machine.kind !== 'kv' || newest?.machine.kind !== 'kv' || newest.group !== group) continue;
    const store = part('Store of');
    for (const [, key = '', value] of store.matchAll(/ (\w+) = (\w+)(?=, | and |\.$|\. )/g))
      expect(machine.data[key]).toBe(value);
    const lacking = /It lacks (.*?)\.( |$)/.exec(store)?.[1]?.split(/, | and /) ?? [];
    for (const key of lacking) expect(Object.keys(machine.data)).not.toContain(key);
    if (/\d more/.test(store)) continue;
    for (const key of Object.keys(machine.data)) expect(store).toContain(`${key} = `);
    if (
      raft.members.voters.includes(id) &&
      newest.raft.members.voters.includes(id) &&
      newest.raft.lastApplied === world.ghost.groups[group]?.committed.size
    )
      expect(lacking.sort()).toEqual(
        Object.keys(newest.machine.data)
          .filter((key) => !(key in machine.data))
          .sort(),
      );
  }
}

function checkRun(seed: number) {
  const empty = createPageStore().getState();
  for (const { world, events } of [...randomMoments(seed)].filter((_, i) => i % 10 === 0))
    expectTrue(describePicture(pictureSource({ ...empty, world, events, shownAt: world.now }, world, null)), world);
}

async function stopsOf(source: string) {
  const { session, state } = testSession();
  await session.load(read(source));
  const scenes = lessonScenes(state().scenario.script);
  // Outside a preview, a test is printed only up to its first question.
  const states = (await printedStops({ ...state(), isPreview: true }, session)) ?? [];
  expect(states).not.toEqual([]);
  return states.map((one) => {
    const world = one.world as World;
    const scene = lessonSceneAt(scenes, world, false);
    return { stop: world.director.stop, scene, text: describePicture(pictureSource(one, world, scene)).join('\n') };
  });
}

const lesson = (name: string) => LESSONS.find(({ id }) => id === name)?.text ?? '';

async function checkHidden(source: string, isTest: boolean) {
  // A group's panel and a refused vote always draw their terms.
  const words = {
    terms: /^(?!Group|The shard controller|n\d, No vote).*term \d/m,
    timers: /election timer/,
    clients: /^Client /m,
    messages: /^Message /m,
  };
  const stops = await stopsOf(source);
  for (const { stop, scene, text } of stops) {
    expect.soft(text).not.toMatch(DOUBLE_PUNCTUATION);
    for (const what of scene.hides) expect.soft(text, what).not.toMatch(words[what]);
    if (scene.shown === 'servers') expect(text).not.toMatch(/Log of|commit \d/);
    if (stop?.action.do !== 'question' || stop.right !== null) continue;
    expect.soft(text).not.toMatch(/Decision of|majority|behind|The snapshot has|Refused|Accepted/);
    if (isTest) expect.soft(text).not.toMatch(/old leader|old term|lease has/);
  }
  expect(new Set(stops.map(({ stop }) => stop?.number)).size).toBe(lessonScenes(read(source).script).length);
}

describe('the description of a picture', () => {
  it('agrees with the world in a random run', () => checkRun(2));
  it.for(Array.from({ length: 30 }, (_, i) => i + 3))('agrees with the world for seed %i', LONG, (seed) =>
    checkRun(seed),
  );

  it('has the timers that tell who will stand first', async () => {
    const [, question, answer] = await stopsOf(lesson('choose-a-leader'));
    const timers = [...(question?.text.matchAll(/^(n\d).* (\d+) ms left/gm) ?? [])].sort(
      (a, b) => Number(a[2]) - Number(b[2]),
    );
    expect(timers).toHaveLength(5);
    expect(answer?.text).toContain(`${timers[0]?.[1]}, candidate`);
  });

  it('runs on after a colon in a verdict', async () => {
    const text = (await stopsOf(lesson('majorities-overlap'))).map((one) => one.text).join('\n');
    expect(text).toContain('No vote for n4, log of n4 and its own: empty < term 1.');
  });

  it('has a cut link and a bug', async () => {
    const text = (await stopsOf(lesson('two-winners'))).find(({ stop }) => stop?.number === 2)?.text ?? '';
    expect(cutsIn(text)).toEqual(['n1>n2', 'n2>n1']);
    expect(text.match(/^n\d(?=.*has a bug)/gm)).toEqual(['n3']);
  });

  it.for(LESSONS)('hides what $id hides', LONG, ({ text }) => checkHidden(text, false));
  it.for(QUIZ_CHAPTERS)('gives away nothing in the test of $id', LONG, async ({ id }) => {
    for (const seed of [1, 2, 3, 4, 5]) await checkHidden(chapterQuiz(id, seed), true);
  });
});
