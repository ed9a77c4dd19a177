// A scenario reads like a table of contents, and looking ahead changes nothing in its run.
import { expect, it, onTestFinished, vi } from 'vitest';
import { byBreadth, bySuite } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import {
  currentSection,
  earlierSections,
  findHeadings,
  hasHeadings,
  laterSections,
} from '../../wording/story/headings.ts';
import { blockTexts, storyOfPage } from '../../wording/tests/toldStory.fixture.ts';
import { createRunHandler } from '../../worker/run.ts';
import { createEngineWithTools } from '../../worker/tools.ts';
import { jobDataFor } from '../session/jobData.ts';
import { pageOf, read, testSession } from '../session/page.fixture.ts';
import { outlineStore } from '../store/outline.ts';
import type { RunLines } from './checker.ts';
import { crash } from './editor.fixture.ts';
import { watchOutline } from './lookAhead.ts';

async function opened(text: string) {
  const scenario = read(text);
  const input = scenario.setup.job ? { data: await jobDataFor(scenario) } : {};
  const { session, state } = testSession({ jobData: () => (input.data ? Promise.resolve(input.data) : null) });
  const runLines = vi.fn<RunLines>(async (asked, { signal, onProgress }) => {
    const engine = createEngineWithTools(createRunHandler());
    let reply = engine.handle({ type: 'lines', scenario: asked, budgetMs: 100, ...input });
    for (
      ;
      reply.type === 'linesProgress' && !signal.aborted;
      reply = engine.handle({ type: 'moreLines', budgetMs: 100 })
    )
      onProgress(reply);
    return reply.type === 'lineResults' ? reply : null;
  });
  onTestFinished(watchOutline(session.store, runLines));
  await session.load(scenario);
  async function told(isOpen = false) {
    const source = await storyOfPage(session);
    const headings = findHeadings(state().milestones, outlineStore.getState()?.captions);
    const earlier = earlierSections(
      source,
      headings,
      new Set(isOpen ? headings.captions.map(({ step }) => step) : []),
      30,
    );
    return {
      earlier: earlier.flatMap(blockTexts),
      current: blockTexts(currentSection(source, headings, 30)),
      later: laterSections(source, headings, 30),
    };
  }
  await told();
  return { session, state, told, runLines, load: { type: 'load', scenario, cursor: 'opening', ...input } as const };
}

const HEADED = PRESETS.filter(({ text }) => hasHeadings(read(text).script));
const CHECKED = HEADED.filter(({ id }, i) => id === 'figure-8' || i % byBreadth({ sample: 4, full: 1 }) === 0);
const FIGURE_8 = PRESETS.find(({ id }) => id === 'figure-8')!.text;

for (const [presets, suite] of bySuite(CHECKED, ({ id }) => id === 'figure-8'))
  it.each(presets)('each caption of $id leads to the world that playing has there', suite, async ({ text }) => {
    const { session, state, told, load } = await opened(text);
    const { later } = await told();
    expect(later.length).toBeGreaterThan(0);
    expect(state().headStep).toBe(state().step);
    const played = pageOf(load.scenario);
    played.ask(load);
    for (const row of later) {
      const { captionStep } = played.state().world!.director;
      while (played.state().world!.director.captionStep === captionStep || !played.state().world!.director.caption)
        played.ask({ type: 'seek', cursor: { step: played.state().step + 1 }, budgetMs: 100 });
      await session.load(load.scenario);
      await session.seek({ step: row.step! });
      expect(state().world).toEqual(played.state().world);
      expect((await told()).current[0]).toBe(`# ${played.state().world!.director.caption}`);
      expect((await told()).later.map(({ key }) => key)).not.toContain(row.key);
    }
  });

it('folds each command and win of Figure 8 under one heading, which takes the commands of its millisecond', async () => {
  const { session, told } = await opened(FIGURE_8);
  await session.seek({ tick: 540 });
  expect((await told()).current.slice(0, 2)).toEqual([
    '# Now n5 has crashed, too. n1 is back and gets elected again.',
    'The scenario crashed the leader n5.',
  ]);
  expect((await told()).earlier.map((row) => row[0])).toEqual(['#', '#', '#', '#']);
  await session.seek({ step: outlineStore.getState()!.end.step });
  const { earlier, current } = await told(true);
  const rows = [...earlier, ...current];
  expect(rows.filter((row) => row.startsWith('The scenario'))).toHaveLength(23);
  expect(rows.join().match(/(?<=- n\d won term )\d/g)).toEqual(['1', '2', '3', '4', '5']);
});

it('drops the later captions at an action by hand, without a new branch, and has them again after Undo', async () => {
  const { session, state, told } = await opened(FIGURE_8);
  await session.seek({ tick: 250 });
  await session.perform(crash('n4'));
  expect(state().branches).toHaveLength(1);
  expect(await told()).toMatchObject({ current: expect.arrayContaining(['You crashed n4.']), later: [] });
  await session.undo();
  expect((await told()).later).toHaveLength(7);
});

it('has no heading after a failed line', async () => {
  const { told } = await opened('raft 1\nnote A\nwait 10\nnote B\nexpect leader n1\nwait 10\nnote C');
  expect((await told()).later.map(({ text }) => text)).toEqual(['A', 'B']);
});

it('gives up on a long script, and never looks ahead in a lesson or a presentation', async () => {
  await opened('raft 1\nnote A\nwait 3000s\nnote B');
  expect(outlineStore.getState()).toBeNull();
  expect((await opened('raft 1\nnote A\nwait 10\nstop B\nnote C')).runLines).not.toHaveBeenCalled();
  const { session } = await opened('raft 1\nwait 700');
  expect(outlineStore.getState()?.end.tick).toBe(700);
  session.store.setState({ screen: { kind: 'presentation', of: { kind: 'play' } } });
  expect(outlineStore.getState()).toBeNull();
});
