import { expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { read, testSession } from './page.fixture.ts';

const TEXT = 'raft 1\nnodes 3\nseed 5\nawait leader\nwait 500\ncrash leader\n';

async function withBreakpoints(...texts: string[]) {
  const page = testSession();
  await page.session.load(read(TEXT));
  page.session.store.setState({
    breakpoints: texts.map((text) => ({ text: text.replace(/^-/, ''), isOn: text[0] !== '-' })),
  });
  return page;
}

it('says that a condition never became true, and goes back to where the search began', async () => {
  const { session, state } = await withBreakpoints('violation');
  await session.jump(['leader'], true);
  const { step, world } = state();
  await session.runToBreakpoint(true);
  expect(state().notices).toMatchObject([
    { title: 'Not found: violation', detail: expect.stringContaining('was broken') },
  ]);
  expect([state().step, state().world]).toEqual([step, world]);
});

it('names the breakpoint that it stops at in both directions, and skips those that are off or do not fit', async () => {
  const { session, state } = await withBreakpoints('n9 votes', '-RequestVote', 'line 6', 'leader');
  const titles = async (forward: boolean) => {
    await session.runToBreakpoint(forward);
    return state().notices.map(({ title }) => title);
  };
  expect(await titles(true)).toEqual(['Breakpoint: leader']);
  const { step } = state();
  expect(await titles(true)).toEqual(['Breakpoint: line 6']);
  expect(await titles(false)).toEqual(['Breakpoint: leader']);
  expect(await titles(false)).toContain('Not found: a breakpoint');
  expect(state().step).toBe(step);
});

it('keeps the breakpoints over a restart, but not for another scenario', async () => {
  const { session, state } = await withBreakpoints('leader');
  await session.load(read(TEXT));
  expect(state().breakpoints).toHaveLength(1);
  await session.load(read('raft 1\ntitle Another\n'));
  expect(state().breakpoints).toEqual([]);
});

const FORGETS = 'raft 1\nnodes 3  latency 10\nbug vote-not-durable on n2\ntimeout n1\n@15 restart n2\ntimeout n3\n';

const SEARCHES: [text: string, step: number, forward: boolean, label: string | undefined][] = [
  ['n1.role = down', 0, true, undefined],
  ['n1.role = down', 30, false, undefined],
  ['line 4', 30, true, 'Search backwards'],
  ['bug', 30, true, 'Search backwards'],
];

for (const [searches, suite] of bySuite(SEARCHES, ([text, , forward]) => !forward || text === 'line 4'))
  it.each(searches)(
    'offers to search backwards only if there is a past to search: %s, %i, %s',
    suite,
    async (text, step, forward, label) => {
      const { session, state } = testSession();
      await session.load(read(FORGETS));
      await session.seek({ step });
      session.store.setState({ breakpoints: [{ text, isOn: true }] });
      await session.runToBreakpoint(forward);
      const [notice] = state().notices;
      expect([notice?.title, notice?.action?.label]).toEqual([`Not found: ${text}`, label]);
      notice?.action?.run();
      if (label) await expect.poll(() => state().notices.at(-1)?.title).toBe(`Breakpoint: ${text}`);
    },
  );

it('stops at the lines by hand in both directions, also at those that a click has added', async () => {
  const { session, state } = await withBreakpoints('line 9', 'line 10');
  await session.seek({ tick: 100 });
  await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] });
  const crashed = state().step;
  await session.seek({ tick: 600 });
  await session.annotate({ do: 'note', text: 'Here.' });
  const noted = state().step;
  await session.seek({ step: 0 });
  for (const [forward, step] of [
    [true, crashed],
    [true, noted],
    [false, crashed],
  ] as const) {
    await session.runToBreakpoint(forward);
    expect(state().step).toBe(step);
  }
});
