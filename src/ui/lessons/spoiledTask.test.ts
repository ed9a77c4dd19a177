import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { LESSON_TEXT } from '../../homework/homework.fixture.ts';
import { encodeLink } from '../../links/link.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE } from '../../scenario/forStudents.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { dismissInfoNotices } from '../session/notices.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { showArea } from '../store/view.ts';
import { selectCountedTryNote, selectRightChoice } from './countedTry.ts';
import { attemptAt, openTasks, watchFirstTries } from './firstTries.ts';
import { replayGoalSolution } from './goalSolution.ts';
import { LESSON_WAIT_KINDS } from './lesson.ts';
import { asOutsideMove } from './outsideMove.ts';

let stored: Map<string, string>;

beforeEach(() => {
  stored = new Map();
  const getItem = (key: string) => stored.get(key) ?? null;
  vi.stubGlobal('localStorage', { getItem, setItem: (key: string, text: string) => stored.set(key, text) });
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
});
afterEach(() => void vi.unstubAllGlobals());

const HOMEWORK = `${LESSON_TEXT}${FOR_STUDENTS_LINE}\n`;
const CRASH = { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] } as const;

/** Returns the link to the moment after a number of the sender's presses. The sender solves each goal. */
async function sentLink(text: string, presses: number, preset: string | null = null, area: 'learn' | 'play' = 'learn') {
  const { session, state } = testSession();
  showArea(area, session.store);
  await session.load(read(text), { preset, cursor: { stop: 1 } });
  for (let press = 0; press < presses; press++) {
    const stop = state().world?.director.stop;
    if (stop?.action.do === 'goal' && !stop.isReached) await session.solve();
    await session.jump(LESSON_WAIT_KINDS, true);
  }
  return { link: encodeLink(currentLink(state())), step: state().step, stop: state().world?.director.stop, session };
}

/** With `isFirstPage`, the tries are watched only after the link has opened, as when the page starts. */
async function receive(link: string, isFirstPage = false) {
  const { session, state } = testSession();
  const watch = () => watchFirstTries(session.store, { replayToStop: vi.fn(), trial: async () => 'No worker.' });
  if (!isFirstPage) watch();
  expect(await openLink(session, link)).toBeNull();
  if (isFirstPage) watch();
  return { session, state, tries: () => attemptAt(state()).tries, stop: () => state().world?.director.stop };
}

for (const [runs, suite] of propertySuites({ seed: 144, numRuns: 120 }))
  it('no link records a try, and only one that shows a task’s end opens elsewhere', suite, async () => {
    const builtIn = LESSONS.find(({ id }) => id === 'log-and-commit')!;
    const lesson = fc.constantFrom(
      { text: HOMEWORK, preset: null, counts: true },
      { text: LESSON_TEXT, preset: null, counts: true },
      { text: chapterQuiz('logs', 7), preset: null, counts: true },
      { text: `${builtIn.text}\n${FOR_STUDENTS_LINE}\n`, preset: builtIn.id, counts: true },
      { text: builtIn.text, preset: builtIn.id, counts: false },
      { text: `${LESSON_TEXT}${FOR_LECTURE_LINE}\n`, preset: null, counts: false },
    );
    const property = fc.property(lesson, fc.nat(12), fc.boolean(), async (source, presses, isFirstPage) => {
      const sent = await sentLink(source.text, presses, source.preset);
      const { state, stop } = await receive(sent.link, isFirstPage);
      const isSpoiled = source.counts && (sent.stop?.right !== null || sent.stop.isReached);
      expect([stored.size, stop()?.number, state().notices.length]).toEqual([0, sent.stop?.number, Number(isSpoiled)]);
      if (isSpoiled) expect(stop()).toMatchObject({ step: state().step, right: null, isReached: false });
      else expect(state().step).toBe(sent.step);
    });
    await fc.assert(property, runs);
  });

it('the receiver’s own answer, move and giving up then count', async () => {
  const question = await receive((await sentLink(HOMEWORK, 2)).link);
  expect(question.state().notices).toMatchObject([{ title: expect.stringContaining('opens at the task’s start') }]);
  question.session.store.setState({ lessonHelp: { stop: 2, choice: 0, hints: 0 } });
  await (await receive((await sentLink(HOMEWORK, 4)).link)).session.perform(CRASH);
  const last = await receive((await sentLink(HOMEWORK, 6)).link);
  await last.session.jump(['answer'], true);
  expect(last.tries()).toMatchObject([
    { stop: 2, choice: 1 },
    { stop: 3, moves: [expect.stringContaining('crash n2')] },
    { stop: 4, moves: null },
  ]);
});

it('a task that has had its try opens at the link’s moment, and the try stays', async () => {
  const sent = await sentLink(HOMEWORK, 2);
  await (await receive(sent.link)).session.jump(['answer'], true);
  const before = new Map(stored);
  const { state } = await receive(sent.link);
  expect([state().step, state().notices, stored]).toEqual([sent.step, [], before]);
});

it('a replay of the sender’s moves is no try, but the same move of the reader is one', async () => {
  const sender = await sentLink(HOMEWORK, 4);
  await sender.session.seek({ step: sender.stop!.step });
  const { session, state, tries, stop } = await receive(encodeLink(currentLink(sender.session.store.getState())));
  const note = 'The link’s moves aren’t your try. Only your own earn the point.';
  expect(selectCountedTryNote(state())).toBe(note);
  await session.jump(['reached'], true);
  expect([stop()?.isReached, tries(), selectCountedTryNote(state())]).toEqual([true, [], note]);
  // Continue does this if the sender has found another way.
  await asOutsideMove(session.store, () => replayGoalSolution(session, stop()!));
  expect([stop()?.isReached, tries()]).toEqual([true, []]);
  await session.seek({ step: stop()!.step });
  await session.perform(CRASH);
  expect(tries()).toMatchObject([{ stop: 3 }]);
});

it.each([
  ['failure', 'wait 50\nexpect no leader'],
  ['violation', 'bug on no-dedup\ndrop next answer n1 > c1\ncall c1 append x a\nwait 2s'],
] as const)('a link to a %s after a task opens there', async (kind, lines) => {
  const sender = await sentLink(LESSON_TEXT.replace('reveal', `reveal\n${lines}`), 2);
  await sender.session.jump([kind], true);
  const failed = sender.session.store.getState();
  const { state, tries, stop } = await receive(encodeLink(currentLink(failed)));
  expect(failed.step).toBeGreaterThan(sender.step);
  expect([state().step, stop()?.number, tries()]).toEqual([failed.step, 2, []]);
});

it('a link to a won puzzle opens at its start, although a guarantee breaks there', async () => {
  const puzzle = LESSONS.find(({ id }) => id === 'puzzle-vote-not-durable')!;
  const sent = await sentLink(`${puzzle.text}\n${FOR_STUDENTS_LINE}\n`, 2, puzzle.id);
  const { stop } = await receive(sent.link);
  expect([sent.stop?.isReached, stop()?.isReached]).toEqual([true, false]);
});

it('an earlier failure doesn’t let a link show an answer', async () => {
  const sent = await sentLink(HOMEWORK.replace('wait 100', 'wait 100\nexpect no leader'), 2);
  const { stop } = await receive(sent.link);
  expect([sent.stop?.right, stop()?.right]).toEqual([0, null]);
});

it('a lesson’s text in Play opens at its moment, and spends no try there', async () => {
  const sent = await sentLink(LESSON_TEXT, 2, null, 'play');
  const { session, state } = await receive(sent.link);
  expect(state().step).toBe(sent.step);
  await session.seekStop(4);
  await session.jump(['answer'], true);
  expect(stored.size).toBe(0);
  const homework = await receive((await sentLink(HOMEWORK, 2, null, 'play')).link);
  expect([homework.stop()?.right, homework.state().screen.kind]).toEqual([null, 'lesson']);
});

it('an embedding page can show an answer without giving it up', async () => {
  const { step } = await sentLink(HOMEWORK, 2);
  const { session, state, tries } = await receive((await sentLink(HOMEWORK, 1)).link);
  await asOutsideMove(session.store, () => session.seek({ step }));
  expect([selectRightChoice(state()), tries()]).toEqual([0, []]);
});

/** The lesson's solution crashes n2, so after this move, the question has another answer. */
const OTHER_FOLLOWER = { type: 'crash', nodes: [{ kind: 'id', id: 'n3' }] } as const;

async function linkWithOwnMove() {
  const { session } = await sentLink(HOMEWORK, 0);
  await session.seekStop(3);
  await session.perform(OTHER_FOLLOWER);
  await session.jump(['question'], true);
  await session.jump(['answer'], true);
  return { link: encodeLink(currentLink(session.store.getState())), sent: session.store.getState() };
}

type Receiver = Awaited<ReturnType<typeof receive>>;

async function pressOffer({ session, state }: Receiver) {
  state().notices[0]!.action!.run();
  await vi.waitFor(() => expect([session.isLoading(), state().outsideMoves]).toEqual([false, 0]), { interval: 1 });
}

it('the notice gives the task up, and opens the sender’s run', async () => {
  const { link, sent } = await linkWithOwnMove();
  const reader = await receive(link);
  expect(reader.state().notices).toMatchObject([
    { detail: 'The sender’s moves are left out.', action: { label: expect.stringContaining('0 points') } },
  ]);
  expect([reader.stop()?.right, stored.size]).toEqual([null, 0]);
  await pressOffer(reader);
  expect(reader.state().world).toEqual(sent.world);
  expect([reader.tries(), reader.state().notices]).toEqual([
    [{ stop: 4, moves: null, right: 1, engine: ENGINE_VERSION }],
    [],
  ]);
  expect(selectCountedTryNote(reader.state())).toBe('You gave this up, so you get no point for it.');
});

for (const [runs, suite] of propertySuites({ seed: 149, numRuns: 60 }))
  it('the notice’s action leads to the moment of any task, and spends only that task', suite, async () => {
    const forStudents = (id: string) => `${LESSONS.find((lesson) => lesson.id === id)!.text}\n${FOR_STUDENTS_LINE}\n`;
    const lesson = fc.constantFrom(
      { text: HOMEWORK, presses: [2, 4, 6] },
      { text: chapterQuiz('logs', 7), presses: [1, 3, 5] },
      { text: forStudents('puzzle-vote-not-durable'), presses: [2] },
    );
    const property = fc.property(lesson, fc.nat(2), fc.boolean(), async ({ text, presses }, index, isFirstPage) => {
      stored.clear();
      const sent = await sentLink(text, presses[index % presses.length]!);
      const reader = await receive(sent.link, isFirstPage);
      const hasMoves = selectUserCommands(sent.session.store.getState()).length > 0;
      expect([reader.state().notices[0]?.detail !== '', stored.size]).toEqual([hasMoves, 0]);
      await pressOffer(reader);
      expect([reader.state().step, reader.state().notices]).toEqual([sent.step, []]);
      expect(reader.tries()).toMatchObject([{ stop: sent.stop?.number, moves: null }]);
      expect(openTasks(reader.state()).map(({ stop }) => stop)).not.toContain(sent.stop?.number);
    });
    await fc.assert(property, runs);
  });

it.each<[string, number, number, (reader: Receiver) => unknown]>([
  ['a click elsewhere', 2, 1, ({ session }) => dismissInfoNotices(session.store)],
  ['a hint', 4, 1, ({ session }) => session.store.setState({ lessonHelp: { stop: 3, choice: null, hints: 1 } })],
  ['another language', 2, 1, ({ session }) => session.store.setState({ language: 'zh-Hans', notices: [] })],
  ['an answer', 2, 0, ({ session }) => session.store.setState({ lessonHelp: { stop: 2, choice: 0, hints: 0 } })],
  ['a move', 4, 0, ({ session }) => session.perform({ type: 'heal' })],
  ['going back', 2, 0, ({ session }) => session.seekStop(1)],
  ['going to Play', 2, 0, ({ session }) => showArea('play', session.store)],
])('after %s at the link of %i presses, %i such notices are left', async (_, presses, left, act) => {
  const reader = await receive((await sentLink(HOMEWORK.replace('solve ', 'hint Click n2.\nsolve '), presses)).link);
  const offers = () => reader.state().notices.filter(({ action }) => action?.label.startsWith('Give up'));
  expect(offers()).toHaveLength(1);
  await act(reader);
  expect(offers()).toHaveLength(left);
});
