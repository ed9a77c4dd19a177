import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { expectDrawnState } from '../../engine/drawing/drawing.fixture.ts';
import { randomDrawing } from '../../engine/drawing/randomDrawing.fixture.ts';
import { lastTermOf } from '../../model/drawing/drawing.ts';
import { serversOf } from '../../model/world.ts';
import { reach } from '../../planner/reach.ts';
import { printDrawing } from '../../scenario/printDrawing.ts';
import { actionTexts, storyOfPage, wholeStory } from '../../wording/tests/toldStory.fixture.ts';
import { createRunHandler } from '../../worker/run.ts';
import { createEngineWithTools } from '../../worker/tools.ts';
import { JUMP_TO_START_ACTION } from '../actions/timeActions.ts';
import { editorWith } from '../script/editor.fixture.ts';
import { selectCommandsJson } from '../store/shared.ts';
import { eventsFromOpening } from '../views/events/earlierEvents.ts';
import { serverDataOf } from '../views/stage/servers/serverData.ts';
import { read, testSession } from './page.fixture.ts';
import { shownMoment, watchShared } from './tour.ts';

const SCRIPTS = ['', 'note Look.\ntimeout n1', 'timeout n1', 'stop Look.', '@0 note Look.', 'by hand\n@9000 crash n1'];
const TEXT = 'raft 1\ntitle Drawn\nlogs 1 2 | 1 | 1 2\nnote Look.\nwait 50\n';

async function opened(text: string, options = {}) {
  const { session } = testSession();
  await session.load(read(text), options);
  return { session, state: session.store.getState };
}

async function checkOpenings(from: number, to: number) {
  let checked = 0;
  for (let seed = from; seed < to; seed++) {
    const drawing = randomDrawing(seed, 7 - (seed % 7));
    if (reach(drawing).impossible) continue;
    const script = SCRIPTS[checked++ % SCRIPTS.length] ?? '';
    const { session, state } = await opened(`raft 1\nlogs ${printDrawing(drawing)}\n${script}`);
    const { world, story, events, step } = state();
    assert(world && story);
    expectDrawnState(world, drawing, lastTermOf(drawing));
    expect(story.opening).toEqual(shownMoment(state()));
    expect(wholeStory(await storyOfPage(session))).toEqual(['The servers began with the drawn logs.']);
    const notes = script.startsWith('note') ? ['Look.'] : [];
    expect(world.director.caption).toBe(notes[0] ?? null);
    expect(eventsFromOpening(events, step).map((event) => 'text' in event && event.text)).toEqual(notes);
  }
  expect(checked).toBeGreaterThan(SCRIPTS.length);
}

it('opens with exactly the drawn logs, and tells nothing of their history', () => checkOpenings(0, 16));
it('opens so for many more drawings', LONG, () => checkOpenings(16, 150));

it('keeps a moment that is asked for, and opens at step 0 if a command by hand has changed the history', async () => {
  expect((await opened(TEXT, { cursor: { step: 0 } })).state().step).toBe(0);
  const { session, state } = await opened(`${TEXT}by hand\n@2 crash n1`);
  expect([state().step, state().headStep]).toEqual([0, 0]);
  await session.seek({ tick: 30_000 });
  expect(state().story?.opening).toBeNull();
});

it('returns to the drawn logs for "Watch from the start" and the first jump to the start', async () => {
  const { session, state } = await opened(TEXT);
  const opening = shownMoment(state());
  await session.seek({ tick: opening.tick + 20 });
  await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n1' }] });
  const shared = { ...shownMoment(state()), commands: selectCommandsJson(state()), selection: null };
  session.store.setState({ shared });
  expect(actionTexts(await storyOfPage(session))).toEqual([
    'The servers began with the drawn logs.',
    'The sender crashed n1.',
  ]);
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  await watchShared(session, shared);
  expect(shownMoment(state())).toEqual(opening);
  await session.seek({ step: shared.step });
  for (const step of [opening.step, 0]) {
    JUMP_TO_START_ACTION.run(session, state());
    await session.settled();
    expect(state().step).toBe(step);
  }
});

it('shows no made-up value in a server that has applied the drawn entries', async () => {
  const { session, state } = await opened(TEXT);
  await session.seek({ tick: 5000 });
  const { world } = state();
  assert(world);
  expect(serversOf(world).map((one) => [one.raft.lastApplied >= 2, serverDataOf(one, null)])).toEqual(
    Array(3).fill([true, null]),
  );
});

it('shows the drawn logs after an edit of the setup', async () => {
  const { state, script, settle } = await editorWith(TEXT);
  for (const target of [2, 3, 'fault', null] as const) {
    script.edit(TEXT.replace('Drawn', `Drawn ${target}`), target);
    await script.runNow();
    await settle();
    expect(state().scenario.title).toBe(`Drawn ${target}`);
    expect(state().story?.opening?.tick).toBe(state().shownAt);
  }
});

it('reaches its moment before it plays, however slow the computer is', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const msPerReading of [0, 20, 100]) {
    let now = 0;
    const clock = () => {
      now += msPerReading;
      return now;
    };
    const { session, state } = testSession({}, () => createEngineWithTools(createRunHandler(clock)));
    await session.load(read('raft 1\nnodes 5\nwait 9000'), { cursor: { tick: 5000 }, autoplay: true });
    expect(state()).toMatchObject({ shownAt: 5000, playing: true });
    session.pause();
  }
});
