import fc from 'fast-check';
import { expect, it } from 'vitest';
import { currentVersion, NO_TEXTS, type RunPlace, type TextHistory } from '../store/texts.ts';
import { HISTORY_LIMITS, movedBy, withTyped, withVersion } from './textHistory.ts';

const PLACE: RunPlace = { text: '', step: 0, shownAt: 0, preset: null, shared: null };

const shown = (history: TextHistory): string => currentVersion(history)?.text ?? '';
const press = (history: TextHistory, key: string): TextHistory =>
  withTyped(history, key === '\b' ? shown(history).slice(0, -1) : shown(history) + key, PLACE);

function undoneTexts(history: TextHistory | null): string[] {
  return history ? [shown(history), ...undoneTexts(movedBy(history, -1, PLACE))] : [];
}

it('undoes typing line by line, and a deletion or a paste by itself', () => {
  const history = [...'heal\nwait 100\b\b', '50ms', '#'].reduce(press, NO_TEXTS);
  const waits = ['150ms#', '150ms', '1', '100'].map((time) => `heal\nwait ${time}`);
  expect(undoneTexts(history)).toEqual([...waits, 'heal', '']);
});

it('can return to whatever was on screen, or to a text that goes on from it', () => {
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
  fc.assert(property, { seed: 1 });
});

it('forgets the oldest versions beyond its limits, but never the previous one', () => {
  const long = Array.from({ length: 600 }, (_, i) => `${i} line\n`).reduce(
    (old, text) => withVersion(old, { text }, PLACE),
    NO_TEXTS,
  );
  expect(undoneTexts(long).at(-1)).toBe('100 line\n');
  expect(undoneTexts(press(long, 'x'.repeat(HISTORY_LIMITS.characters))).slice(1)).toEqual(['599 line\n']);
});
