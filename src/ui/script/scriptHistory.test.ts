import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { encodeLink } from '../../links/link.ts';
import type { Command } from '../../model/scenario/command.ts';
import { parse } from '../../scenario/parse.ts';
import { reparse } from '../../scenario/sourceText.ts';
import { packTexts, unpackTexts } from '../app/history/savedTexts.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { pageOf, read } from '../session/page.fixture.ts';
import { readBackups } from '../store/saved/saved.ts';
import { STORAGE_KEYS, writeStorage } from '../store/saved/storage.ts';
import { selectCanRedo, selectCanUndo, selectUserCommands, withUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { nextHistory } from '../store/texts.ts';
import { showArea } from '../store/view.ts';
import { crash, editorWith } from './editor.fixture.ts';
import { verdictOf } from './marks.ts';
import { selectRunText } from './scriptText.ts';
import { missingLines } from './textChanges.ts';

type Editor = Awaited<ReturnType<typeof editorWith>>;

const START = 'raft 1\nnodes 3\nawait leader\n';
const RESTART: Command = { type: 'restart', nodes: [{ kind: 'id', id: 'n1' }] };

/** Opens what a browser tab has saved, as Back and a reload do. */
async function reopen(editor: Editor, saved: PageState): Promise<Editor> {
  const { branches, branch, headStep, headTick, undone } = saved;
  const futures = branches.length > 1 ? { branches, branch, headStep, headTick, undone } : null;
  await openLink(editor.session, `#${encodeLink(currentLink(saved))}`, { futures, texts: packTexts(saved) });
  await editor.settle();
  return editor;
}

it('a click in the past keeps a failing check as it was written, and the dropped lines can come back', async () => {
  const check = '@900   expect value x=2 on n1 # mine';
  const typed = `${START}by hand\n@800 crash n2\n${check}\n@950 note Later\n`;
  const editor = await editorWith('raft 1');
  await editor.type(typed);
  await editor.session.perform(crash('n3'));
  await editor.settle();
  expect(editor.text()).toBe(`${START}by hand\n@0 crash n3\n${check}\n`);
  expect(verdictOf(editor.check()).tone).toBe('failed');
  expect(readBackups()).toContainEqual({ of: 'draft', text: typed });

  await editor.type(`${editor.text()}# more`);
  const { session, state } = await reopen(await editorWith('raft 1'), editor.state());
  await Promise.all([session.undo(), session.undo()]);
  expect(selectRunText(state())).toBe(typed);
});

it('each click that takes typed lines away says so, and offers Undo', async () => {
  const { session, state, type, text, settle } = await editorWith('raft 1');
  await type(`${START}by hand\n@400 note Early\n@800 crash n2\n@900 expect leader\n`);
  for (const tick of [2000, 600]) await session.seek({ tick });
  await session.perform(crash('n3'));
  await session.perform(crash('n1'));
  expect(state().notices).toMatchObject([
    { title: '1 line left the script', detail: 'Undo brings back “@800 crash n2”.' },
  ]);
  const before = text();
  await session.seek({ tick: 100 });
  await session.perform(crash('n3'));
  expect(state().notices.at(-1)?.title).toBe('3 lines left the script');
  state().notices.at(-1)?.action?.run();
  await settle();
  expect(text()).toBe(before);
});

it('while the script is hidden, Undo says what left, and keeps a copy until Redo', async () => {
  writeStorage(STORAGE_KEYS.copies, null);
  const { session, state, type, text, settle, close } = await editorWith(START);
  const typed = `${START}expect no violation\n`;
  await type(typed);
  await session.undo();
  expect(state().notices).toEqual([]);
  await session.redo();
  close();
  await session.undo();
  expect(state().notices).toMatchObject([{ detail: 'Redo brings back “expect no violation”.' }]);
  expect(readBackups()).toEqual([{ of: 'draft', text: typed }]);
  state().notices[0]?.action?.run();
  await settle();
  expect([text(), state().notices, readBackups()]).toEqual([typed, [], []]);
});

it('undoes and redoes a click at its moment, without loading the run again', async () => {
  const { session, state, requests } = await editorWith(START);
  const moment = (): unknown => [state().world, state().shownAt];
  await session.seek({ tick: 5000 });
  const before = moment();
  await session.perform(crash('n1'));
  const after = moment();
  await session.seek({ tick: 9000 });
  await session.undo();
  expect(moment()).toEqual(before);
  await session.redo();
  expect([moment(), state().headTick]).toEqual([after, 9000]);
  expect(requests.filter(({ type }) => type === 'load')).toHaveLength(1);
});

it('undoes the commands that a link came with, but not its checks', async () => {
  const linked = `${START}by hand\n@5 crash n1\n@6 crash n2\n@9 expect leader\n`;
  const { session, state, text } = await editorWith(linked);
  for (const _ of [1, 2]) await session.undo();
  expect([text(), selectCanUndo(state())]).toEqual([`${START}by hand\n@9 expect leader\n`, false]);
  for (const _ of [1, 2]) await session.redo();
  expect([text(), selectCanRedo(state()), state().draft]).toEqual([linked, false, null]);
});

it('another scenario starts a new history, and leaves the draft alone', async () => {
  const { session, state, type, text } = await editorWith('raft 1');
  await type(START);
  await session.load(read('raft 1\nnodes 7'));
  await session.undo();
  expect([text(), state().draft]).toEqual(['raft 1\nnodes 7', START]);
});

it('undoes an edit that is still being loaded', async () => {
  const { session, state, script, hold, release, settle, text } = await editorWith(START);
  hold();
  script.edit('raft 1\nnodes 7', 2);
  await script.runNow();
  void session.undo();
  release();
  await settle();
  expect([text(), selectRunText(state()), state().world?.setup.servers]).toEqual([START, START, 3]);
});

it('leaves out a damaged history', () => {
  for (const packed of ['', '?', 'AAAA']) expect(unpackTexts(packed, read(START)).versions).toEqual([]);
});

const typeByHand = ({ type, text }: Editor, line: string): Promise<void> =>
  type(`${text().trimEnd()}\n${text().includes('by hand') ? '' : 'by hand\n'}${line}\n`);

/** `n` counts the moves, so that no two typed lines are alike. */
const MOVES = {
  typeCheck: (editor, n) => typeByHand(editor, `@${1000 + n}  expect value x=${n} on n1`),
  typeCommand: (editor, n) => typeByHand(editor, `@${1000 + n}  heal`),
  typeStatement: ({ type, text }, n) => type(text().replace('leader\n', `leader\nwait  ${n + 1}\n`)),
  typeOrFixError: ({ type, text }) =>
    type(text().replace(/await|awiat/, (word) => (word === 'await' ? 'awiat' : 'await'))),
  pasteOver: ({ type }, n) => type(`${START}wait ${500 + n}\n`, 1, true),
  click: ({ session }) => session.perform(RESTART),
  note: ({ session }, n) => session.annotate({ do: 'note', text: `note ${n}` }),
  rewind: ({ session }, n) => session.seek({ tick: (n * 377) % 900 }),
  branch: ({ session, state }, n) => session.switchBranch(n % state().branches.length),
  undo: ({ session }) => session.undo(),
  redo: ({ session }) => session.redo(),
  async setting({ session, state }, n) {
    const again = reparse({
      ...withUserCommands(state()),
      userCommands: [],
      setup: { ...state().scenario.setup, seed: n },
    });
    if (again.ok) await session.load(again.scenario, { texts: 'same' });
  },
  async otherTab(editor) {
    editor.close();
    await editor.session.perform(RESTART);
    editor.close = editor.script.watch();
  },
  async linkAndBack(editor) {
    const saved = editor.state();
    await openLink(editor.session, '#v=1&p=split-vote');
    await reopen(editor, saved);
  },
  async reload(editor) {
    const saved = editor.state();
    Object.assign(editor, await reopen(await editorWith('raft 1'), saved));
    editor.session.store.setState({ draft: saved.draft });
  },
  /** Only the draft and the backups outlast the tab. The user continues the draft, or opens a link to it. */
  async closeAndReopen(editor, n) {
    const { draft } = editor.state();
    const isLink = draft !== null && n % 2 === 0 && parse(draft).ok && !draft.includes('by hand');
    Object.assign(editor, await editorWith(isLink ? draft : START));
    editor.session.store.setState({ draft });
    if (draft !== null && !isLink)
      editor.session.store.setState(({ texts }) => ({
        texts: nextHistory(texts, { versions: [{ text: draft }], typed: draft }),
      }));
  },
} satisfies Record<string, (editor: Editor, n: number) => Promise<void>>;

function expectRunFollows({ state, text }: Editor): void {
  if (parse(text()).ok) expect(selectRunText(state())).toBe(text());
  const scenario = read(selectRunText(state()));
  const fresh = pageOf(scenario);
  fresh.ask({ type: 'load', scenario, cursor: { step: state().step } });
  expect(state().world?.nodes).toEqual(fresh.state().world?.nodes);
}

async function walk(moves: readonly (keyof typeof MOVES)[]): Promise<void> {
  writeStorage(STORAGE_KEYS.copies, null);
  const editor = await editorWith(START);
  let past: string[] = [];
  let future: string[] = [];
  let typed: string[] = [];
  for (const [n, move] of moves.entries()) {
    const before = editor.text();
    await MOVES[move](editor, n);
    await editor.settle();
    const text = editor.text();
    if (move === 'closeAndReopen') [past, future] = [[], []];
    else if (move === 'undo' && past.length === 0 && text !== before) {
      // Before the first version, Undo takes back the commands that a reopened draft came with.
      expect(missingLines(text, before)).toEqual([]);
      future.push(before);
    } else if (move === 'undo' || move === 'redo') {
      const [from, to] = move === 'undo' ? [past, future] : [future, past];
      if (from.length > 0) to.push(before);
      expect(text).toBe(from.pop() ?? before);
    } else if (['rewind', 'reload', 'linkAndBack'].includes(move)) expect(text).toBe(before);
    else if (text !== before) {
      past.push(before);
      future = [];
    }
    if (move === 'click') expect(text.match(/.*expect.*/g)).toEqual(before.match(/.*expect.*/g));
    // Only the keys that correct a line give it up.
    if (move === 'typeOrFixError') typed = typed.filter((line) => !missingLines(before, text).includes(line));
    if (move.startsWith('type') || move === 'pasteOver') typed.push(...missingLines(text, before));
    const stored = [editor.state().draft, ...readBackups().map((copy) => copy.text)].join('\n');
    expect(missingLines(typed.join('\n'), stored)).toEqual([]);
    expectRunFollows(editor);
  }
  for (const text of past.reverse()) {
    await editor.session.undo();
    expect(editor.text()).toBe(text);
    expectRunFollows(editor);
  }
}

for (const [numRuns, suite] of [
  [1, {}],
  [20, LONG],
] as const) {
  it(`a walk loses no typed line, and the run follows the text (walks: ${numRuns})`, suite, async () => {
    const move = fc.constantFrom(...(Object.keys(MOVES) as (keyof typeof MOVES)[]), 'click', 'undo', 'undo', 'rewind');
    await fc.assert(fc.property(fc.array(move, { maxLength: 40, size: 'max' }), walk), { numRuns, seed: 1 });
  });
}

it.each(['play', 'learn'] as const)(
  'in %s, Undo and Redo treat the commands of one press as one change',
  async (area) => {
    const { session, state, settle } = await editorWith(START);
    showArea(area, session.store);
    const byHand = () => selectUserCommands(state()).map(({ command }) => command);
    const presses = [[crash('n1')], [RESTART, crash('n2'), crash('n3')], [crash('n2')], [crash('n1'), crash('n1')]];
    // The engine refuses the third press, and half of the last. No press waits for the one before.
    await Promise.all(presses.map(session.performAll));
    const all = [crash('n1'), RESTART, crash('n2'), crash('n3'), crash('n1')];
    expect(byHand()).toEqual(all);
    const moves = [
      ...[4, 1, 0].map((left) => [session.undo, left] as const),
      ...[1, 4, 5].map((left) => [session.redo, left] as const),
    ];
    for (const [move, left] of moves) {
      await move();
      await settle();
      expect(byHand()).toEqual(all.slice(0, left));
    }
  },
);
