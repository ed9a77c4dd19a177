import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { lessonTemplate } from '../../content/lessons/template.ts';
import { byHandLines, scriptText } from '../../engine/tests/randomScript.fixture.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { read } from '../session/page.fixture.ts';
import { nextHistory } from '../store/texts.ts';
import { crash, editorWith, runLines } from './editor.fixture.ts';
import { lineMarks, lineNotes, verdictOf } from './marks.ts';
import { selectOtherDraft } from './scriptText.ts';

const anyText = fc.tuple(scriptText, byHandLines).map(([text, lines]) => [text, 'by hand', ...lines].join('\n'));

describe.each([
  [2, {}],
  [40, LONG],
])('in %i generated scripts', (numRuns, suite) => {
  it('stepping forward and back visits the same moments, and a click one of them', suite, async () => {
    const property = fc.property(anyText, async (text) => {
      const { script, state, check, settle } = await editorWith(text);
      const moment = () => [script.chosen.getState()?.line, state().step, state().shownAt, state().world];
      script.show(1);
      await settle();
      const forward = [moment()];
      for (let visit = await script.stepLine(true); visit; visit = await script.stepLine(true)) {
        expect(Math.ceil(state().shownAt)).toBe(visit.at);
        forward.push(moment());
      }
      expect(forward).toHaveLength(check().run.visitCount + 1);
      const back = [moment()];
      while (await script.stepLine(false)) back.unshift(moment());
      expect(back).toEqual(forward);
      for (const { line } of check().run.lines.filter(({ visit }) => visit)) {
        script.show(line);
        await settle();
        expect(forward.filter(([one]) => one === line)).toContainEqual(moment());
      }
    });
    await fc.assert(property, { numRuns, seed: 1 });
  });

  it('the marks and the verdict agree with the trial that the CLI runs', suite, async () => {
    const property = fc.property(anyText, async (text) => {
      const { check } = await editorWith(text);
      const { ok, failures } = runTrial(read(text), { until: null });
      const crossed = lineMarks(check()).filter((mark) => mark.text.startsWith('✗'));
      expect(new Set(crossed.map(({ line }) => line))).toEqual(new Set(failures.map(({ line }) => line)));
      expect(verdictOf(check()).tone === 'failed').toBe(!ok);
    });
    await fc.assert(property, { numRuns, seed: 2 });
  });
});

describe('the live script', () => {
  const TEXT = 'raft 1\nnodes  3   # small\n\nawait leader\ncrash leader\nwait 100\nrestart down\n';

  it('names whom a selector picked, and says which lines did nothing', async () => {
    const { marks } = await editorWith('raft 1\ncrash n3\nrestart down\nrestart down\nif leader {\nheal\n}');
    expect(marks()).toEqual(['0.000', 'n3 0.000', 'no effect 0.000', 'skipped 0.000', 'not reached']);
  });

  it('names a broken guarantee, although no line fails', async () => {
    const { check } = await editorWith('raft 1\nlatency 10\nbug vote-twice\ntimeout n1, n2\nwait 100');
    expect(verdictOf(check())).toEqual({ tone: 'failed', text: 'Broken: Election Safety' });
  });

  it('counts every press, also before the engine has answered', async () => {
    const { script } = await editorWith(TEXT);
    const visits = await Promise.all([true, true, true, false].map(script.stepLine));
    expect(visits.map((visit) => visit?.line)).toEqual([4, 5, 6, 5]);
  });

  it('stays at the edited line, and moves the breakpoints', async () => {
    const { session, state, type, script } = await editorWith(TEXT);
    session.store.setState({ breakpoints: ['line 5', 'line 7', 'leader'].map((text) => ({ text, isOn: true })) });
    await type(TEXT.replace('\n\n', '\ntitle New\n\n').replace('restart down\n', ''), 6);
    expect(script.chosen.getState()).toMatchObject({ line: 6, step: state().step });
    expect(state().world?.nodes.filter(({ health }) => health === 'down')).toHaveLength(1);
    expect(state().breakpoints.map(({ text }) => text)).toEqual(['line 6', 'leader']);
  });

  it('adds a command by hand to the text as it was written, even if that has an error', async () => {
    const { session, state, type, text } = await editorWith('raft 1');
    await type(TEXT);
    await session.perform(crash('n1'));
    expect(text()).toBe(`${TEXT}\nby hand\n@0 crash n1\n`);
    expect(selectOtherDraft(state())).toBeNull();
    const wrong = text().replace('wait 100', 'wiat 100');
    await type(wrong);
    await session.perform(crash('n2'));
    expect(text()).toBe(`${wrong}@0.1 crash n2\n`);
    await session.undo();
    expect(text()).toBe(wrong);
    expect(state().world?.nodes.filter(({ health }) => health === 'down')).toMatchObject([{ id: 'n1' }]);
  });

  it('keeps what is typed while an earlier edit is being loaded', async () => {
    const { script, hold, release, session, text, settle, state } = await editorWith(TEXT);
    hold();
    script.edit('raft 1\nnodes 7', 2);
    await script.runNow();
    script.edit(TEXT, 2);
    release();
    await vi.waitFor(() => expect(session.settled()).toBeNull(), { interval: 1 });
    expect(text()).toBe(TEXT);
    await settle();
    expect([text(), state().scenario.source]).toEqual([TEXT, TEXT]);
  });

  it('ignores the late result of an older text', async () => {
    let answer = () => {};
    const { script, type, check, state } = await editorWith(TEXT, async (scenario, options) => {
      if (scenario.setup.servers === 7) await new Promise<void>((resolve) => (answer = resolve));
      return runLines(scenario, options);
    });
    const late = type('raft 1\nnodes 7');
    await type('raft 1\nnodes 1');
    answer();
    await late;
    expect([check().text, state().scenario.source]).toEqual(['raft 1\nnodes 1', 'raft 1\nnodes 1']);
    expect(script.chosen.getState()?.step).toBe(0);
  });

  it('runs no JavaScript that the user hasn’t allowed', async () => {
    const run = vi.fn(runLines);
    const { type, check, state } = await editorWith(TEXT, run);
    await type('raft 1\nrule electionQuorum {\nreturn true;\n}\n');
    expect([check().kind, run.mock.calls.length, state().scenario.source]).toEqual(['code', 1, TEXT]);
  });

  it('stops before a goal that the user hasn’t reached', async () => {
    const { script, state } = await editorWith(lessonTemplate());
    while (await script.stepLine(true));
    expect(state().world?.director.stop?.action.do).toBe('question');
    expect(state().notices.at(-1)?.detail).toContain('reach the goal');
  });

  it('goes as the guide says', async () => {
    const guide = readFileSync('docs/learn/write-a-scenario.md', 'utf8');
    const text = /^```text\n(.*?)^```/ms.exec(guide)?.[1] ?? '';
    const { check, type, marks } = await editorWith(text);
    for (const words of [verdictOf(check()).text, lineNotes(check())[0]?.text, marks()[0]])
      expect(guide).toContain(words);
    await type(text.replace('expect', 'await'));
    expect(verdictOf(check()).tone).toBe('passed');
  });
});

it('suggests waiting only if the expected value is committed, and waiting then helps', async () => {
  const start = 'raft 1; nodes 3; crash n3; call c1 put x 1; await answered; @900 restart n3\n';
  const notesOf = async (lines: string) => lineNotes((await editorWith(start + lines)).check()).map(({ text }) => text);
  expect(await notesOf('expect value x=1 on n3')).toEqual([expect.stringMatching(/applied 0 of 2 entries.*await/)]);
  for (const fault of ['partition n3 | rest', 'disconnect n3'])
    expect(await notesOf(`${fault}; expect value x=1 on n3`)).toEqual([
      expect.stringMatching(/can’t exchange messages with the leader\.$/),
    ]);
  // n3 can still send, so it forces an election, and the next leader reaches it.
  expect(await notesOf('cut leader > n3; expect value x=1 on n3')).toEqual([expect.stringMatching(/this line passes/)]);
  expect(await notesOf('pause n3; expect value x=1 on n3')).toEqual([expect.stringMatching(/paused\.$/)]);
  expect(await notesOf('await value x=1 on n3')).toEqual([]);
  expect(await notesOf('expect value x=2 on n3')).toEqual(['n3 has no key x.']);
  expect(await notesOf('expect value x=2 on c1')).toEqual([expect.stringContaining('write “on servers”')]);
  expect(await notesOf('by hand\n@900.1 expect value x=1 on n3')).toEqual([expect.stringMatching(/later time/)]);
});

describe('running to a breakpoint right after an edit', () => {
  async function pressAfter(text: string) {
    const editor = await editorWith('raft 1\nwait 100\ncrash n1\n');
    editor.session.store.setState({ breakpoints: [{ text: 'line 3', isOn: true }] });
    editor.script.edit(text, 1);
    return { ...editor, done: editor.session.runToBreakpoint(true) };
  }

  it.each([
    ['acts on the edited run', 'wait 50', 150],
    ['acts on the old run if the text has an error', 'wiat 50', 100],
  ])('%s', async (_, line, at) => {
    const { state, done } = await pressAfter(`raft 1\n${line}\nwait 100\ncrash n1\n`);
    await done;
    expect(state().shownAt).toBe(at);
  });

  it('does nothing if the user leaves', async () => {
    const { session, state, done } = await pressAfter('raft 1\nwait 10\ncrash n1\n');
    session.store.setState({ screen: { kind: 'lesson' } });
    await done;
    expect(state()).toMatchObject({ step: 0, notices: [] });
  });

  it('does nothing if the user types on', async () => {
    const { script, state, done, settle } = await pressAfter('raft 1\nwait 10\ncrash n1\n');
    const stop = script.checks.subscribe(() => script.edit('raft 1\nwait 1\ncrash n1\n', 1));
    await done;
    stop();
    expect(state().step).toBe(0);
    await settle();
  });
});

describe('a run that opens in place of the script keeps its moment', () => {
  const SCRIPT = 'raft 1\nawait leader\ncall c1 put x 1\nawait answered';

  /** The check of the old text ends after the page has asked for the other run, and before the engine has answered. */
  async function stepAfterOpening(prepare: (editor: Awaited<ReturnType<typeof editorWith>>) => Promise<void>) {
    let held: Promise<void> | null = null;
    let endCheck = (): void => {};
    const editor = await editorWith(SCRIPT, async (...request) => {
      await held;
      return runLines(...request);
    });
    held = new Promise((resolve) => {
      endCheck = resolve;
    });
    await prepare(editor);
    editor.hold();
    const opening = editor.session.load(read('raft 1\nnodes 3'), { cursor: { step: 7 } });
    endCheck();
    await vi.waitFor(() => expect(editor.script.checks.getState()?.kind).toBe('ran'), { interval: 1 });
    editor.release();
    await opening;
    await editor.settle();
    return editor.state().step;
  }

  it('after an edit with an error', async () => {
    const step = await stepAfterOpening(async ({ type, session }) => {
      await type(`${SCRIPT}\ncrsh n4`, 5);
      // The address bar drops a text that hasn't run.
      session.store.setState(({ texts }) => ({ texts: nextHistory(texts) }));
    });
    expect(step).toBe(7);
  });

  it('after a click on a line that was still being checked', async () => {
    const step = await stepAfterOpening(async ({ script, session }) => {
      await session.perform(crash('n5'));
      script.checks.setState(null, true);
      script.show(4);
    });
    expect(step).toBe(7);
  });
});

it('a text that opens in the editor doesn’t go to the line of the last one’s error', async () => {
  const { type, session, state, settle } = await editorWith('raft 1\nawait leader');
  await type('raft 1\nawait leader\ncrsh n4', 3);
  const text = 'raft 1\nnodes 3\nawait leader';
  session.store.setState(({ texts }) => ({ texts: nextHistory(texts, { versions: [{ text }] }) }));
  await settle();
  expect([state().scenario.setup.servers, state().step]).toEqual([3, 0]);
});
