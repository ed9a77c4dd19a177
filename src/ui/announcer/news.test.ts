import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { PATHS } from '../../content/lessons/lessons.ts';
import { countStops } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { clerksOf, serversOf } from '../../model/world.ts';
import { LESSON_WAIT_KINDS } from '../lessons/lesson.ts';
import { pageOf, read } from '../session/page.fixture.ts';
import type { PageState } from '../store/store.ts';
import { type Heard, nextNews, REPORT_GAP_MS } from './news.ts';

const LOOK_MS = 120;

function listenTo(text: string, view: Partial<PageState> = {}) {
  const scenario = read(text);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  let heard: Heard | null = null;
  let nowMs = 0;
  return {
    ...page,
    nowMs: () => nowMs,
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
      const news = nextNews(heard, { ...page.state(), ...view, ...more }, nowMs);
      heard = news.heard;
      return news.texts;
    },
  };
}

function checkRandomRun(seed: number) {
  let random = seed * 7919;
  const draw = (below: number) => {
    random = (random * 48_271) % 2_147_483_647;
    return random % below;
  };
  // A heartbeat that is nearly as slow as the timeout makes many elections.
  const setup = `raft 1\nseed ${seed}\nnodes 5\nclerks 2\nelection 150..300\nheartbeat ${seed % 2 ? 50 : 140}\nloss 10%`;
  const page = listenTo(`${setup}\nrepeat 40 {\n+500 call c2 put other 1\n}`, { playing: true });
  page.look();
  const said: string[] = [];
  const answered = new Set<string>();
  let reportedAt = -Infinity;
  for (let i = 0; i < 300; i++) {
    const [a, b] = [1 + draw(5), 1 + draw(4)];
    const lines = [`crash n${a}`, 'restart servers', `cut n${a} > n${1 + ((a + b - 1) % 5)}`, 'heal', `timeout n${a}`];
    const wanted = i < 240 && draw(12) === 0 ? (lines[draw(8)] ?? `call c1 put key${i} 1`) : '';
    const line = wanted && page.act(wanted) ? wanted : '';
    page.run(1 + draw(LOOK_MS));
    const texts = page.look();
    const { world, events } = page.state();
    if (!world) throw new Error('no world');
    if (line) expect(texts, line).not.toEqual([]);
    if (line) reportedAt = -Infinity;
    const leaders = serversOf(world).filter(({ health, raft }) => health !== 'down' && raft.role.kind === 'leader');
    for (const text of texts) {
      const [, id, term] = /^(n\d) has been elected leader of term (\d+)/.exec(text) ?? [];
      if (id) expect(leaders.find((one) => one.id === id)?.raft.currentTerm).toBe(Number(term));
      else if (text.endsWith('no longer leads.')) expect(leaders.map((one) => one.id)).not.toContain(text.slice(0, 2));
      else if (text.startsWith('c1 has no answer yet')) expect(clerksOf(world)[0]?.pending).toBeTruthy();
      else if (!line) expect(text).toMatch(/^c1 gets an answer/);
    }
    if (!line && texts.some((text) => !text.startsWith('c1'))) {
      expect(page.nowMs() - reportedAt).toBeGreaterThanOrEqual(REPORT_GAP_MS);
      reportedAt = page.nowMs();
    }
    for (const event of events)
      if (event.type === 'OperationReturned' && event.operation.clerk === 'c1' && 'key' in event.operation.op)
        answered.add(event.operation.op.key);
    said.push(...texts);
  }
  expect(said.flatMap((text) => /gets an answer.*(key\d+)/.exec(text)?.[1] ?? [])).toEqual([...answered]);
  const elections = said.filter((text) => text.includes('has been elected'));
  expect(elections).toEqual([...new Set(elections)]);
  return Math.min(answered.size, elections.length);
}

describe('the news of a run', () => {
  it('is true, said once, and rare unless the reader acts', LONG, () => {
    expect(checkRandomRun(1)).toBeGreaterThan(1);
  });

  it('is so on many seeds', LONG, () => {
    for (let seed = 2; seed <= 16; seed++) checkRandomRun(seed);
  });

  it('says once that a request keeps waiting, and later its answer', () => {
    const page = listenTo('raft 1\nnodes 3\ntimeout n1\nawait leader\ncrash n2, n3', { playing: true });
    const playFor = (ms: number) => page.run(ms) && page.look().join();
    playFor(200);
    page.act('call c1 put x 1');
    expect(playFor(0)).toContain('c1 sends request 1');
    expect(playFor(400)).toContain('c1 has no answer yet.');
    expect(playFor(400)).toBe('');
    page.act('restart n2');
    expect(playFor(2000)).toContain('c1 gets an answer');
  });

  it('says that the run is paused after a command, and what Undo takes back', () => {
    const page = listenTo('raft 1');
    page.look();
    page.act('crash n2');
    expect(page.look().join()).toMatch(/^n2 crashes.*is paused/);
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
    expect(page.look().join()).toMatch(/^n3 crashes/);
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
      const page = listenTo(text, { screen: { kind: 'lesson' } });
      page.look();
      for (let isOver = false; !isOver; ) {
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
