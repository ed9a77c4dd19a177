import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { LESSONS, QUIZ_CHAPTERS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { countStops, isGoalOpen } from '../../model/scenario/director.ts';
import { LESSON_STOP_KINDS } from '../../model/timeline.ts';
import { createRunHandler } from '../../worker/run.ts';
import { createEngineWithTools } from '../../worker/tools.ts';
import { openLink } from '../app/permalink.ts';
import { LECTURE } from '../lessons/lecture.fixture.ts';
import type { PageState } from '../store/store.ts';
import { jobDataFor } from './jobData.ts';
import { read, testSession } from './page.fixture.ts';
import type { Session } from './session.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

/** A page that lists the stop of each world that it gets. Its engine's clock moves `msPerLook` whenever it's read. */
function watchedPage(msPerLook = 0) {
  let now = 0;
  const clock = () => (now += msPerLook);
  const page = testSession({ jobData: (scenario) => scenario.setup.job && jobDataFor(scenario) }, () =>
    createEngineWithTools(createRunHandler(clock)),
  );
  const shown: number[] = [];
  page.session.store.subscribe(
    ({ world }) => world,
    (world) => shown.push(world?.director.stop?.number ?? 0),
  );
  return { ...page, shown };
}

async function passOneStop(session: Session) {
  const { world } = session.store.getState();
  if (world && isGoalOpen(world.director)) await session.solve();
  await session.jump(LESSON_STOP_KINDS, true);
}

function runOf({ world, milestones, story, branches, branch, shownAt, headStep, notices }: PageState) {
  const commands = branches.map(({ userCommands }) => userCommands);
  return { world, milestones, story, commands, branch, shownAt, headStep, notices };
}

async function expectSameStops(text: string) {
  const scenario = read(text);
  const walked = watchedPage();
  await walked.session.load(scenario);
  for (let stop = 1; stop <= countStops(scenario.script); stop++) {
    await passOneStop(walked.session);
    const { session, state, shown } = watchedPage();
    await session.load(scenario, { cursor: { stop } });
    expect(shown).toEqual([stop]);
    expect(runOf(state())).toEqual(runOf(walked.state()));
    await session.load(scenario, { cursor: { stop: stop >> 1 } });
    await session.seekStop(stop);
    expect(shown).toEqual([stop, stop >> 1, stop]);
    expect(runOf(state())).toEqual(runOf(walked.state()));
  }
}

it('shows only the stop asked for, as passing the stops one by one leaves it', () => expectSameStops(LECTURE));

for (const { id, text } of [...LESSONS, ...QUIZ_CHAPTERS.map(({ id }) => ({ id, text: chapterQuiz(id, 7) }))])
  it(`does so for every stop of ${id}`, LONG, () => expectSameStops(text));

const SLOW_GOAL = `raft 1
nodes 3
await leader
goal Crash n1. {
  reach n1.role = down
  solve crash n1
}
wait 70000
stop One.
wait 100
stop Two.
`;

it.each([
  ['keeps a move that has led to a later stop', 'n1', 2],
  ['replaces a move that has missed the goal', 'n2', 1],
])('%s', async (_, id, reached) => {
  const walked = watchedPage();
  const sought = watchedPage();
  for (const { session, state } of [walked, sought]) {
    await session.load(read(SLOW_GOAL.replace('70000', '700')), { cursor: { stop: 1 } });
    await session.seek({ tick: state().shownAt + 77 });
    await session.perform({ type: 'crash', nodes: [{ kind: 'id', id }] });
    if (reached === 2) await session.jump(['stop'], true);
  }
  await walked.session.seek({ step: walked.state().world?.director.stop?.step ?? 0 });
  for (let stop = reached; stop < 3; stop++) await passOneStop(walked.session);
  await sought.session.seekStop(3);
  expect(runOf(sought.state())).toEqual(runOf(walked.state()));
  expect(sought.state().branches).toHaveLength(3 - reached);
});

it('takes a long way in slices, which the user can stop', async () => {
  const quick = watchedPage();
  const slow = watchedPage(5000);
  for (const { session } of [quick, slow]) await session.load(read(SLOW_GOAL), { cursor: { stop: Infinity } });
  expect([quick.shown, slow.shown]).toEqual([[3], [1, 1, 2, 3]]);
  expect(runOf(slow.state())).toEqual(runOf(quick.state()));
  await Promise.all([slow.session.load(read(SLOW_GOAL), { cursor: { stop: 3 } }), slow.session.step()]);
  expect(slow.state().world?.director.stop?.number).toBe(1);
});

it('gives a lesson’s moment more time than another run’s before it shows the way there', async () => {
  const { session, shown } = watchedPage(300);
  await session.load(read(SLOW_GOAL), { screen: { kind: 'lesson' }, cursor: { step: 200 } });
  expect(shown).toHaveLength(1);
  await session.load(read('raft 1'), { cursor: { step: 200 } });
  expect(shown.length).toBeGreaterThan(2);
});

it('says why it ends before a stop that can’t be reached', async () => {
  const { session, state } = watchedPage();
  await session.load(read(SLOW_GOAL.replace('solve crash n1', 'solve crash n2')), { cursor: { stop: 3 } });
  expect(state()).toMatchObject({
    world: { director: { stop: { number: 1 } } },
    notices: [{ title: 'Nothing more found' }],
  });
});

it('leaves a run alone that is opened on the way', async () => {
  const { session, state } = watchedPage(5000);
  await Promise.all([session.load(read(LECTURE), { cursor: { stop: 6 } }), session.load(read(LECTURE))]);
  expect(state().step).toBe(0);
});

it('counts the stops of a link with a moment from that moment', async () => {
  const { session, state } = watchedPage();
  await session.load(read(LECTURE), { cursor: { stop: 2 } });
  await openLink(session, `#v=1&at=${state().step}.${state().shownAt}&stop=3&t=${encodeURIComponent(LECTURE)}`);
  expect(state().world?.director.stop?.number).toBe(5);
});
