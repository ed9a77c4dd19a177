import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { Command } from '../../model/scenario/command.ts';
import { selectHeadTick, selectUserCommands } from '../store/selectors.ts';
import { read, testSession } from './page.fixture.ts';

const scenario = read('raft 1\nseed 7\ntimeout n1\n');
const other = read('raft 1\nnodes 3\nseed 8\n');
const crash = (id: string): Command => ({ type: 'crash', nodes: [{ kind: 'id', id }] });

/** Animation frames happen when the test says so. */
let frames: FrameRequestCallback[] = [];
let now = 0;

async function nextFrame(ms = 16): Promise<void> {
  now += ms;
  for (const frame of frames.splice(0)) frame(now);
  await new Promise((resolve) => setTimeout(resolve, 2)); // the engine replies
}

beforeEach(() => {
  frames = [];
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => void frames.splice(0));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** A session that shows the instant 350 of a run, at which nothing happens. */
async function open() {
  const page = testSession();
  await page.session.load(scenario);
  await page.session.seek({ tick: 350 });
  expect(page.state().world?.now).toBeLessThan(350);
  return page;
}

describe('a command', () => {
  it('is performed at the instant shown', async () => {
    const { session, state } = await open();
    await session.perform(crash('n2'));
    expect(selectUserCommands(state())).toEqual([{ tick: 350, after: 0, command: crash('n2') }]);
    expect(state().world?.now).toBe(350);
  });

  it('is performed at the instant to which the requests before it have led', async () => {
    const { session, state, hold, release } = await open();
    hold();
    void session.seek({ tick: 444 });
    const done = session.perform(crash('n2'));
    release();
    await done;
    expect(selectUserCommands(state())).toMatchObject([{ tick: 444 }]);
  });

  it('starts a branch in the past, and says so once', async () => {
    const { session, state } = await open();
    await session.seek({ tick: 107 });
    await session.perform(crash('n2'));
    expect(state()).toMatchObject({ branch: 1, notices: [{ title: 'New branch started' }] });
    await session.seek({ tick: 47 });
    await session.perform(crash('n3'));
    expect(state().branches).toHaveLength(3);
    expect(state().notices).toHaveLength(1);
    state().notices[0]?.action?.run();
    await session.settled();
    expect(state()).toMatchObject({ branch: 0, shownAt: 47 });
  });

  it('after playing to the first leader starts no branch, however fast it was played', async () => {
    const { session, state } = testSession();
    await session.load(read('raft 1\nseed 7\n'));
    session.setSpeed(1);
    session.playUntil(['leader']);
    while (state().playing) await nextFrame();
    await session.settled();
    await session.perform({ type: 'crash', nodes: [{ kind: 'leader' }] });
    expect(state()).toMatchObject({ branch: 0, notices: [] });
    expect(state().branches).toHaveLength(1);
  });

  it('that makes no sense changes nothing, and the user learns why', async () => {
    const { session, state } = await open();
    const { world, branches } = state();
    await session.perform({ type: 'restart', nodes: [{ kind: 'down' }] });
    expect(state().world).toBe(world);
    expect(state().branches).toBe(branches);
    expect(state().notices).toMatchObject([{ title: 'That didn’t work', tone: 'warning' }]);
  });

  it('can be undone and redone', async () => {
    const { session, state } = await open();
    const { world } = state();
    await session.perform(crash('n2'));
    const { world: crashed } = state();
    await session.undo();
    expect(state().world).toEqual(world);
    await session.redo();
    expect(state().world).toEqual(crashed);
  });
});

describe('seeking', () => {
  it('takes only the last of several seeks that wait', async () => {
    const { session, state, requests, hold, release } = await open();
    hold();
    const first = session.seek({ step: 10 });
    const seeks = [session.seek({ step: 20 }), session.seek({ step: 30 }), session.seek({ step: 40 })];
    requests.length = 0;
    release();
    await Promise.all([first, ...seeks]);
    expect(state().step).toBe(40);
    expect(requests).toMatchObject([{ cursor: { step: 40 } }]);
  });

  it('keeps the order of seeks and other requests', async () => {
    const { session, state, hold, release } = await open();
    hold();
    const all = [session.seek({ step: 10 }), session.seek({ step: 20 }), session.step(), session.seek({ step: 30 })];
    release();
    await Promise.all(all);
    expect(state().step).toBe(30);
  });

  it('counts steps that are asked for while the engine is busy', async () => {
    const { session, state, hold, release } = await open();
    await session.seek({ step: 10 });
    hold();
    const steps = [session.step(), session.step(), session.stepBack(), session.step()];
    release();
    await Promise.all(steps);
    expect(state().step).toBe(12);
  });

  it('gives way to a newer request, however far it goes', async () => {
    const { session, state } = await open();
    const far = session.seek({ step: 100_000 });
    await nextFrame();
    const near = session.seek({ step: 10 });
    await Promise.all([far, near]);
    expect(state()).toMatchObject({ step: 10, searching: null });
    expect(state().headStep).toBeLessThan(100_000);
  });

  it('remembers the world before, for “what changed”', async () => {
    const { session, state } = await open();
    expect(state().before).not.toBeNull();
    const { world } = state();
    await session.step();
    expect(state().before).toBe(world);
    await session.seek({ step: state().step });
    expect(state().before).toBe(world);
    await session.load(other);
    expect(state().before).toBeNull();
  });

  it('compares with the moment at which playback stopped by itself', async () => {
    const { session, state } = testSession();
    await session.load(read('raft 1\nawait leader\nwait 1000\nend\n'));
    session.setSpeed(1);
    session.playUntil(['leader']);
    while (state().playing) await nextFrame(50);
    await session.settled();
    const { world, shownAt } = state();
    await session.seek({ tick: shownAt + 100 });
    expect(state().before).toBe(world);
  });

  it('back in time leaves no world to compare with: Raft doesn’t go backwards', async () => {
    const { session, state } = await open();
    await session.stepBack(); // to the beginning of the step
    await session.stepBack();
    expect(state().before).toBeNull();
    const { world } = state();
    await session.step();
    expect(state().before).toBe(world);
    await session.seek({ step: 3 });
    expect(state().before).toBeNull();
  });

  it('back in time doesn’t shorten what has been watched, though nothing happened there', async () => {
    const { session, state } = testSession();
    await session.load(other);
    session.store.setState({ shownAt: state().nextAt - 0.5 });
    const watched = selectHeadTick(state());
    expect(watched).toBeGreaterThan(state().headTick);
    await session.seek({ step: 0 });
    expect(selectHeadTick(state())).toBe(watched);
    await session.load(other);
    expect(selectHeadTick(state())).toBe(0);
  });

  it('to another branch leaves no world to compare with either', async () => {
    const { session, state } = await open();
    await session.seek({ tick: 100 });
    await session.perform({ type: 'crash', nodes: [{ kind: 'servers' }] });
    await session.seek({ tick: 340 }); // far fewer steps than on the first branch
    await session.switchBranch(0);
    expect(state()).toMatchObject({ branch: 0, before: null });
  });

  it('runs until a condition is true, or comes back', LONG, async () => {
    const { session, state, requests } = testSession();
    await session.load(read('raft 1\nnodes 15\n')); // so busy that a search takes several requests
    await session.seek({ step: 10 });
    requests.length = 0;
    session.store.setState({ breakpoints: ['n2.role = down', 'now >= 1000'].map((text) => ({ text, isOn: true })) });
    await session.runToBreakpoint(true, 'n2.role = down');
    expect(requests.length).toBeGreaterThan(2);
    expect(state()).toMatchObject({ step: 10, searching: null, notices: [{ title: 'Not found: n2.role = down' }] });
    await session.runToBreakpoint(true);
    expect(state().notices.at(-1)).toMatchObject({ title: 'Breakpoint: now >= 1000' });
    expect(state().world?.now).toBeGreaterThanOrEqual(1000);
  });

  it('offers a situation in which a bug breaks a rule, if none was broken here', LONG, async () => {
    const { session, state } = testSession();
    await session.load(read('raft 1\nnodes 3\nbug longer-log-wins\n'));
    session.store.setState({ breakpoints: [{ text: 'violation', isOn: true }] });
    await session.runToBreakpoint(true);
    expect(state().notices).toMatchObject([{ title: 'Not found: violation', action: { label: 'Show me one' } }]);
  });
});

describe('playing', () => {
  it('starts by itself, unless the user has done something in the meantime', async () => {
    const { session, state, hold, release } = testSession();
    await session.load(scenario, { autoplay: true });
    expect(state().playing).toBe(true);
    hold();
    const loaded = session.load(other, { autoplay: true });
    const stepped = session.step();
    release();
    await Promise.all([loaded, stepped]);
    expect(state()).toMatchObject({ playing: false, step: 1, scenario: { setup: { servers: 3 } } });
  });

  it('does not start by itself where that is not wanted', async () => {
    const { session, state } = testSession({ mayAutoplay: () => false });
    await session.load(scenario, { autoplay: true });
    expect(state().playing).toBe(false);
  });

  it('moves time on with the screen, and asks the engine only if something happens', async () => {
    const { session, state, requests } = await open();
    session.setSpeed(1);
    requests.length = 0;
    session.play();
    await nextFrame(1);
    expect(state().shownAt).toBeCloseTo(351);
    expect(requests).toEqual([]);
    while (requests.length === 0) await nextFrame();
    expect(state().shownAt).toBeGreaterThanOrEqual(state().world?.now ?? Number.NaN);
    session.pause();
    const { shownAt } = state();
    await nextFrame();
    expect(state().shownAt).toBe(shownAt);
  });

  describe('at the end of the script', () => {
    async function openBeforeEnd() {
      const page = testSession();
      await page.session.load(read('raft 1\nseed 7\nawait leader\nend\n'));
      await page.session.jump(['end'], true);
      const end = page.state().step;
      await page.session.stepBack();
      page.session.setSpeed(1);
      page.session.play();
      return { ...page, end };
    }

    it('stops, and says so', async () => {
      const { state, end } = await openBeforeEnd();
      while (state().playing) await nextFrame(50);
      await vi.waitFor(() => expect(state().notices).toMatchObject([{ title: 'The scenario is finished' }]));
      expect(state().step).toBe(end);
    });

    it('says nothing if the user has paused in the meantime', async () => {
      const { session, state, requests, hold, release } = await openBeforeEnd();
      hold();
      const asked = requests.length;
      while (requests.length === asked) await nextFrame(50);
      session.pause();
      release();
      await session.settled();
      expect(requests).toHaveLength(asked + 1);
      expect(state()).toMatchObject({ playing: false, notices: [] });
    });
  });
});

describe('a jump to the end of a script', () => {
  const text = 'await leader\ncall c1 put x 1\nawait committed x=1 on 5\nend\n';

  it.each([
    ['says that it has waited in vain, if the user has prevented what it waits for', true],
    ['needs no words otherwise', false],
  ])('%s', async (_, isChanged) => {
    const { session, state } = testSession();
    await session.load(read(`raft 1\n${text}`));
    await session.jump(['leader'], true);
    if (isChanged) await session.perform({ type: 'crash', nodes: [{ kind: 'leader' }] });
    await session.jump(['end'], true);
    expect(state().world?.director).toMatchObject({ frames: [], ended: !isChanged });
    const told = state().notices.map(({ detail }) => detail);
    expect(told).toEqual(
      isChanged ? [expect.stringMatching(/^After you changed the run, it waited \d+ ms for “.+”\. .+\.$/)] : [],
    );
  });
});

describe('the stops of a lesson', () => {
  it('are shown one after the other, however close together they are', async () => {
    const { session, state } = testSession();
    const text = 'stop One.\nwait 2\nstop Two.\nwait 2\nend\n';
    await session.load(read(`raft 1\nnodes 3\nawait leader\n${text}`));
    session.setSpeed(1);
    const shown: (number | undefined)[] = [];
    session.store.subscribe(({ world }) => shown.push(world?.director.stop?.number));
    session.play();
    while (state().playing) await nextFrame(50);
    await session.settled();
    expect(state().world?.director.stop?.number).toBe(1);
    expect(shown).not.toContain(2);
  });
});

describe('a lesson that the reader leaves', () => {
  it('waits, does nothing to the run, and is where it was after undo', async () => {
    const { session, state } = testSession();
    const text = 'stop One.\nwait 50\ncrash n3\nstop Two.\nend\n';
    await session.load(read(`raft 1\nnodes 3\nawait leader\n${text}`));
    session.setSpeed(1);
    session.play();
    while (state().playing) await nextFrame(50);
    await session.perform({ type: 'disconnect', nodes: [{ kind: 'id', id: 'n2' }] });
    await session.seek({ tick: state().shownAt + 500 });
    expect(
      state()
        .world?.nodes.map(({ health }) => health)
        .includes('down'),
    ).toBe(false);
    session.play();
    await session.undo();
    expect(state()).toMatchObject({ playing: false, world: { director: { stop: { number: 1 }, handStep: null } } });
  });
});

describe('the goal of a lesson', () => {
  /** At the goal, with a session that plays at full speed. */
  async function openGoal() {
    const page = testSession();
    await page.session.load(
      read(
        'raft 1\nnodes 3\ntimeout n1\nawait leader\ngoal Crash n1, then restart it. {\n  reach n1.currentTerm >= 2\n  solve crash n1\n  solve restart n1\n}\nend\n',
      ),
    );
    await page.session.jump(['goal'], true);
    page.session.setSpeed(1);
    return page;
  }

  it('waits for the first command, then time goes on until it’s reached', async () => {
    const { session, state } = await openGoal();
    expect(state().playing).toBe(false);
    await session.perform(crash('n1'));
    expect(state().playing).toBe(true);
    await session.perform({ type: 'restart', nodes: [{ kind: 'down' }] });
    while (state().playing) await nextFrame(50);
    expect(state().milestones.map(({ kind }) => kind)).toContain('reached');
    expect(state().notices).toEqual([]);
  });
});

describe('a lost worker', () => {
  it('while loading: the scenario is loaded all the same', async () => {
    const { session, state, hold, release, lose } = await open();
    hold();
    const loaded = session.load(other, { cursor: { step: 20 }, preset: 'p' });
    lose();
    release();
    await loaded;
    expect(state()).toMatchObject({ step: 20, preset: 'p', scenario: { setup: { servers: 3 } } });
    expect(state().notices).toMatchObject([{ title: 'The engine was restarted' }]);
  });

  it.each([
    ['seeking', ({ session }: Awaited<ReturnType<typeof open>>) => session.seek({ step: 100_000 })],
    ['performing a command', ({ session }: Awaited<ReturnType<typeof open>>) => session.perform(crash('n4'))],
  ])('while %s: the run is as it was, with all branches', async (_, act) => {
    const page = await open();
    const { session, state, hold, release, lose } = page;
    await session.perform(crash('n2'));
    await session.seek({ tick: 205 });
    await session.perform(crash('n3'));
    const { world, branches, branch, step, shownAt, before } = state();
    hold();
    const acted = act(page);
    const queued = session.step();
    lose();
    release();
    await Promise.all([acted, queued, session.settled()]);
    expect(state()).toMatchObject({ branches, branch, step, shownAt, before, busy: false, fault: null });
    expect(state().world).toEqual(world);
    expect(state().notices.at(-1)).toMatchObject({ title: 'The engine was restarted' });
    await session.perform(crash('n4'));
    expect(selectUserCommands(state()).at(-1)).toMatchObject({ tick: 205, command: crash('n4') });
  });

  it('is given up after three losses in a row, and the run can be started again', async () => {
    const { session, state, hold, release, lose } = await open();
    hold();
    const sought = session.seek({ step: 10 });
    for (let i = 0; i < 3; i++) lose();
    await sought;
    expect(state().fault?.title).toBe('The engine can’t continue this run');
    expect(state().notices).toEqual([]);
    release();
    state().fault?.actions[0]?.run();
    await session.settled();
    expect(state()).toMatchObject({ fault: null, playing: true });
  });
});
