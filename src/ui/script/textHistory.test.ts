import { EditorState, type TransactionSpec } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { currentVersion, NO_TEXTS, type RunPlace, type TextHistory } from '../store/texts.ts';
import { typingOf } from '../widgets/editor/typingOf.ts';
import { cursorAfterMove, HISTORY_LIMITS, movedBy, withTyped, withVersion } from './textHistory.ts';

const PLACE: RunPlace = { text: '', step: 0, shownAt: 0, preset: null, shared: null };

const shown = (history: TextHistory): string => currentVersion(history)?.text ?? '';

/** Replaces the `removed` characters before the cursor, as CodeMirror reports it. */
function edit(history: TextHistory, userEvent: string, insert: string, removed = 0, at = shown(history).length) {
  const from = Math.max(0, at - removed);
  const spec: TransactionSpec = {
    changes: { from, to: at, insert },
    selection: { anchor: from + insert.length },
    userEvent,
  };
  const change = EditorState.create({ doc: shown(history), selection: { anchor: at } }).update(spec);
  return withTyped(history, change.newDoc.toString(), PLACE, typingOf(change));
}

const press = (history: TextHistory, key: string): TextHistory =>
  key === '\b'
    ? edit(history, 'delete.backward', '', 1)
    : edit(history, key.length > 1 ? 'input.paste' : key === '\n' ? 'input' : 'input.type', key);

function undoneTexts(history: TextHistory | null): string[] {
  return history ? [shown(history), ...undoneTexts(movedBy(history, -1, PLACE))] : [];
}

it('undoes typing line by line, and a deletion or a paste by itself', () => {
  const history = [...'heal\nwait 100\b\b', '50ms', '#'].reduce(press, NO_TEXTS);
  const waits = ['150ms#', '150ms', '1', '100'].map((time) => `heal\nwait ${time}`);
  expect(undoneTexts(history)).toEqual([...waits, 'heal', '']);
});

it('can return to whatever was on screen, or to a text that goes on from it', async () => {
  const property = fc.property(fc.array(fc.constantFrom(...'ab \n\b\b', 'paste', null), { size: 'medium' }), (keys) => {
    let history = NO_TEXTS;
    const seen = keys.map((key, i) => {
      history = key === null ? withVersion(history, { text: `click ${i}` }, PLACE) : press(history, key);
      return shown(history);
    });
    const texts = undoneTexts(history);
    expect(seen.filter((text) => !texts.some((one) => one.startsWith(text)))).toEqual([]);
    expect(texts.filter((text, i) => text === texts[i + 1])).toEqual([]);
  });
  await fc.assert(property, { seed: 1 });
});

it('forgets the oldest versions beyond its limits, but never the previous one', () => {
  const long = Array.from({ length: 600 }, (_, i) => `${i} line\n`).reduce(
    (old, text) => withVersion(old, { text }, PLACE),
    NO_TEXTS,
  );
  expect(undoneTexts(long).at(-1)).toBe('100 line\n');
  expect(undoneTexts(press(long, 'x'.repeat(HISTORY_LIMITS.characters))).slice(1)).toEqual(['599 line\n']);
});

it('undoes a composition in one step, and forgets one that was cancelled', () => {
  let history = [...'note '].reduce(press, NO_TEXTS);
  for (const [keys, word] of [
    ['ling dao', '领导'],
    ['oops', ''],
    ['beng kui', '崩溃'],
  ] as const) {
    for (const [i, key] of [...keys].entries()) history = edit(history, `input.type.compose${i ? '' : '.start'}`, key);
    history = edit(history, 'input.type.compose', word, keys.length);
  }
  expect(undoneTexts(history)).toEqual(['note 领导崩溃', 'note 领导', 'note ', '']);
});

it('Undo returns the cursor to where the edit began, and Redo to where it ended', () => {
  let history = press(NO_TEXTS, 'heal\n\nby hand');
  for (const [i, key] of [...'\nwait'].entries()) history = edit(history, i ? 'input.type' : 'input', key, 0, 4 + i);
  const undone = movedBy(history, -1, PLACE) ?? NO_TEXTS;
  expect([shown(undone), cursorAfterMove(undone, -1)]).toEqual(['heal\n\nby hand', 4]);
  expect(cursorAfterMove(movedBy(undone, 1, PLACE) ?? NO_TEXTS, 1)).toBe(9);
});
