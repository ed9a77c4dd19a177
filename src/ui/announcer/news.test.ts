import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PATHS } from '../../content/lessons/lessons.ts';
import type { Event } from '../../model/event.ts';
import { countStops } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { LESSON_WAIT_KINDS } from '../lessons/lesson.ts';
import { FRAME_MS, freePlay, openPage, type PlayedFrame, playFrames } from '../session/freePlay.fixture.ts';
import { pageOf, read } from '../session/page.fixture.ts';
import { createPlayPace } from '../session/playPace.ts';
import type { PageState } from '../store/store.ts';
import { type Heard, nextNews, withEndedStory } from './news.ts';
import * as teller from './storyNews.ts';

const LOOK_MS = 120;
const PLAY = { kind: 'play' } as const;

function listenTo(text: string, view: Partial<PageState> = {}) {
  const scenario = read(text);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  let heard: Heard | null = null;
  let nowMs = 0;
  return {
    ...page,
    run: (ms: number) => page.ask({ type: 'seek', cursor: { tick: page.state().shownAt + ms }, budgetMs: 1e9 }),
    act(line: string) {
      const { script } = read(`raft 1\nnodes 5\nclerks 2\n${line}`);
      try {
        for (const command of script.flatMap(({ action }) => actionCommands(action))) page.perform(command);
        return true;
      } catch (error) {
        expect(`${error}`).toContain('refused');
        return false;
      }
    },
    look(more: Partial<PageState> = {}) {
      nowMs += LOOK_MS;
      const news = nextNews(heard, { ...page.state(), screen: PLAY, ...view, ...more }, nowMs, teller);
      heard = news.heard;
      return news.texts;
    },
  };
}

/** Listens as `RunAnnouncer` does, and returns each look that says something. */
function listenToFrames(frames: Iterable<PlayedFrame>) {
  const said: { text: string; atMs: number }[] = [];
  let heard: Heard | null = null;
  let last: PlayedFrame | undefined;
  let nowMs = 0;
  const look = (state: PageState) => {
    const news = nextNews(heard, state, nowMs, teller);
    heard = news.heard;
    if (news.texts.length > 0) said.push({ text: news.texts.join(' '), atMs: nowMs });
  };
  const events = new Map<string, Event>();
  const deleters = new Map<number, string>();
  for (const played of frames) {
    const frame = { ...played, screen: PLAY };
    if (last && last.story?.step !== frame.story?.step) heard = withEndedStory(heard, last, nowMs, teller);
    if (nowMs % LOOK_MS === 0) look(frame);
    if (frame.events !== last?.events)
      for (const one of frame.events) if (one.step > (last?.step ?? 0)) events.set(`${one.step}.${one.n}`, one);
    if (frame.story !== last?.story)
      for (const { kind, ref, nodes } of frame.story?.outcomes ?? [])
        if (kind === 'deleted') deleters.set(ref.step, nodes.join());
    last = frame;
    nowMs += FRAME_MS;
  }
  if (last) look({ ...last, playing: false });
  return { said, events: [...events.values()], deleters };
}

/** Returns the number of deletions. */
function checkFreePlay(seed: number) {
  const { said, events, deleters } = listenToFrames(freePlay(seed, createPlayPace()));
  const all = said.flatMap(({ text }) => text.split(/(?<=\.) /));
  const heard = (verb: RegExp) =>
    all.flatMap((one) => (verb.test(one) ? (one.split(verb)[0]?.match(/n\d/g) ?? []) : [])).sort();
  const nodesOf = (type: string) =>
    events.flatMap((one) => (one.type === type && 'node' in one ? [one.node] : [])).sort();
  expect(heard(/ won /), `seed ${seed}`).toEqual(nodesOf('BecameLeader'));
  // An installed snapshot can delete entries, too.
  const bySnapshot = events.flatMap(({ type, step }) => (type === 'SnapshotInstalled' && deleters.get(step)) || []);
  expect(heard(/ deleted /), `seed ${seed}`).toEqual([...nodesOf('EntriesTruncated'), ...bySnapshot].sort());
  return deleters.size;
}

const playFast = (text: string, ms: number) => listenToFrames(playFrames(openPage(text), 0, ms, () => 10)).said;

describe('the news of a run', () => {
  it('has every deletion and new leader of free play exactly once', LONG, () => {
    const deletions = [1, 2, 3, 4].map(checkFreePlay);
    expect(Math.max(...deletions)).toBeGreaterThan(0);
  });

  it('is no more than can be spoken, under random faults at a high speed', LONG, () => {
    const said = playFast('nodes 5\nclerks 2\nworkload clerks\nnemesis every 200..600', 20_000).slice(1, -1);
    expect(said.map(({ text }) => text).join()).toContain('A random fault');
    expect(said.length).toBeGreaterThan(1);
    for (const [i, { text, atMs }] of said.entries())
      expect((said[i + 1]?.atMs ?? Infinity) - atMs).toBeGreaterThanOrEqual(teller.MS_PER_LETTER * text.length);
  });

  it('goes quiet about a server that fails one election after another', () => {
    const page = listenTo('raft 1\nnodes 3\ntimeout n1\nawait leader\nwait 100\ndisconnect n2', { playing: true });
    page.look();
    const said = Array.from({ length: 300 }, () => page.run(30) && page.look().join(' '));
    expect(said.join(' ')).toMatch(/The scenario disconnected n2\..*n2 lost 2 elections: it reached no other voter\./);
    expect(said.slice(200).join('')).toBe('');
  });

  /** Gives each command to a cluster that n1 leads, plays for so many ms, and returns all that is said. */
  function heardAfter(...commands: [string, number][]): string[] {
    const page = listenTo('raft 1\nnodes 5\nclerks 2\ntimeout n1', { playing: true });
    page.run(200);
    page.look();
    return commands.flatMap(([command, ms]) => {
      page.act(command);
      const said = [...page.look()];
      for (let played = 0; played < ms; played += 100) said.push(...(page.run(100) && page.look()));
      return [...said, ...page.look({ playing: false })].filter((text) => !/^(Playing|Paused)/.test(text));
    });
  }

  it('says the story’s sentences, and no headline that repeats a win', () => {
    expect(heardAfter(['crash n1', 600], ['heal', 0])).toMatchInlineSnapshot(`
      [
        "You crashed the leader n1.",
        "No server leads.",
        "n5 timed out, and ran for leader in term 2.",
        "n5 won term 2, with the votes of n3 and n4.",
        "“Repair the network” had no effect.",
      ]
    `);
  });

  it.each([0, 600])('says an isolated server’s defeats once, beside writes that begin after %i ms', (ms) => {
    const said = heardAfter(['disconnect n3', ms + 100], ['call c1 put x 1', 600], ['call c1 put x 2', 600]);
    expect(said.filter((text) => text.startsWith('n3 lost'))).toHaveLength(1);
    expect(said.filter((text) => text.includes('got its answer'))).toHaveLength(2);
  });

  it('says the hit of a `next` command, also in the step of another command', () => {
    expect(heardAfter(['drop next message c1 > n1', 100], ['call c1 put x 1', 100])).toMatchInlineSnapshot(`
      [
        "You chose to drop the next message from c1 to n1.",
        "c1 sent “put x 1”.",
        "You dropped c1’s ClientRequest to n1.",
      ]
    `);
  });

  it('says once that a request keeps waiting, and later its answer', () => {
    const page = listenTo('raft 1\nnodes 3\ntimeout n1\nawait leader\ncrash n2, n3', { playing: true });
    const playFor = (ms: number) =>
      page.run(ms) &&
      Array.from({ length: 100 }, () => page.look())
        .flat()
        .join();
    playFor(200);
    page.act('call c1 put x 1');
    expect(playFor(0)).toContain('c1 sent “put x 1”.');
    expect(playFor(400)).toContain('c1 has no answer yet. Only n1 has the entry.');
    expect(playFor(400)).toBe('');
    page.act('restart n2');
    expect(playFor(2000)).toContain('c1 sent “put x 1” again, and n1 answered: ok.');
  });

  it('says that the run is paused after a command, and what Undo takes back', () => {
    const page = listenTo('raft 1');
    page.look();
    page.act('crash n2');
    expect(page.look().join()).toMatch(/^You crashed n2\..*is paused/);
    page.ask({ type: 'undo' });
    expect(page.look()[0]).toBe('Undone: Crash n2');
    expect(page.look()).toEqual([]);
  });

  it('tells what happens during an open goal, but not on the way to a later stop', () => {
    const lesson =
      'raft 1\nnodes 3\nstop Look.\ngoal Elect n2. {\nreach leader n2\nsolve timeout n2\n}\nwait 50\nstop Who leads?';
    const page = listenTo(lesson, { screen: { kind: 'lesson' } });
    const goOn = () => page.ask({ type: 'jump', kinds: LESSON_WAIT_KINDS, forward: true, horizon: 60_000 });
    goOn();
    goOn();
    expect(page.look()).toEqual(['Your turn: Elect n2.']);
    page.act('crash n3');
    expect(page.look().join()).toBe('You crashed n3.');
    page.act('heal');
    expect(page.look().join()).toMatch(/had no effect\.$/);
    page.act('timeout n2');
    goOn();
    goOn();
    expect(page.look()).toEqual(['Who leads?', 'The lesson is finished.']);
  });

  it('quotes the note of a shared moment', () => {
    const page = listenTo('raft 1\nby hand\n@100 note Look at n2');
    page.run(100);
    expect(page.look()).toEqual(['Note: “Look at n2”']);
  });

  it('is empty while the run is hidden', () => {
    const page = listenTo('raft 1');
    page.look();
    page.run(2000);
    expect(page.look({ screen: { kind: 'sheet', sheet: { kind: 'answer', question: 'split-brain' } } })).toEqual([]);
  });

  it('has each stop and verdict of every lesson once, and nothing else at a question', LONG, () => {
    for (const { id, text } of PATHS.flatMap(({ chapters }) => chapters.flatMap(({ lessons }) => lessons))) {
      const page = listenTo(text, { preset: id, screen: { kind: 'lesson' } });
      page.look();
      for (let isOver = false; !isOver;) {
        while (!page.ask({ type: 'jump', kinds: LESSON_WAIT_KINDS, forward: true, horizon: 60_000 }).reached);
        const stop = page.state().world?.director.stop;
        if (!stop) throw new Error(id);
        const { action, right, isReached, number } = stop;
        const isOpen = action.do === 'goal' ? !isReached : action.do === 'question' && right === null;
        const texts = [...page.look()];
        isOver = !isOpen && number === countStops(page.state().scenario.script);
        if (isOver) expect(texts.pop(), id).toBe('The lesson is finished.');
        if (action.do === 'goal') expect(texts, id).toContain(isOpen ? `Your turn: ${action.text}` : 'Done!');
        else if (action.do === 'stop' || right === null) expect(texts, id).toEqual([action.text]);
        else expect(texts, id).toEqual([expect.stringContaining(action.choices[right]?.because ?? '?')]);
        expect(page.look(), id).toEqual([]);
        if (action.do === 'goal' && isOpen) page.ask({ type: 'solve' });
      }
    }
  });
});
