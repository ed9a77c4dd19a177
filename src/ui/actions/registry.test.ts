import { describe, expect, it, vi } from 'vitest';
import { FOR_LECTURE_LINE } from '../../scenario/forStudents.ts';
import type { Session } from '../session/session.ts';
import { AREA_IDS } from '../store/areas.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { server, worldOf } from '../tests/sampleWorld.fixture.ts';
import { ACTIONS, actionOfKey, shortcutOf } from './registry.ts';

const START = pageStore.getInitialState();
const PLAY: PageState = { ...START, screen: { kind: 'play' } };
const LESSON: PageState = { ...START, screen: { kind: 'lesson' } };

describe('the registry', () => {
  it('names every action once, and gives no key to two of them in the same areas', () => {
    const ids = ACTIONS.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const area of AREA_IDS) {
      const inArea = ACTIONS.filter(({ areas, onlyIf }) => !onlyIf && (areas?.includes(area) ?? true));
      for (const same of [inArea.filter(({ areas }) => areas), inArea.filter(({ areas }) => !areas)]) {
        const keys = same.flatMap((action) => action.keys ?? []).map((key) => key.toLowerCase()); // as tinykeys compares them
        expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
      }
    }
  });

  it('turns the letters off beside an editor, but for K, and no other key', () => {
    const keys = [...new Set(ACTIONS.flatMap((action) => action.keys ?? []))].filter((key) => actionOfKey(key, PLAY));
    const letters = keys.filter((key) => /^(Shift\+)?[a-z]$/i.test(key));
    const off = keys.filter((key) => !actionOfKey(key, { ...PLAY, isEditorInSight: true }));
    expect(letters.filter((key) => !off.includes(key))).toEqual(['k']);
    expect(off.filter((key) => !letters.includes(key))).toEqual([]);
  });

  it('keeps the keys that users know from RaftScope', () => {
    for (const key of ['Space', '.', 'c', 'r', 't', 'a', 'b', 'f', '?']) expect(actionOfKey(key, PLAY)).toBeDefined();
    expect(actionOfKey('l', PLAY)).toBeUndefined(); // a stray letter must not replace the run
  });

  it('knows before anything is loaded whether an action is available, and if not, why', () => {
    for (const { id, unavailable } of ACTIONS) {
      expect(unavailable?.(pageStore.getInitialState()) ?? 'available', id).toMatch(/^\p{Ll}.{5,}[^.]$/u);
    }
  });
});

describe('the keys of a menu', () => {
  const press = (key: string, change: Partial<PageState>) => {
    const perform = vi.fn();
    const state = { ...pageStore.getInitialState(), world: worldOf([server('n1'), server('n2')]), ...change };
    const action = actionOfKey(key, PLAY);
    const reason = action?.unavailable?.(state);
    action?.run({ perform } as unknown as Session, state);
    return [reason, ...perform.mock.calls.flat()];
  };

  it('act on what is selected', () => {
    const crash = { type: 'crash', nodes: [{ kind: 'id', id: 'n2' }] };
    expect(press('x', { selection: { kind: 'node', id: 'n2' } })).toEqual([null, crash]);
    expect(press('x', { selection: { kind: 'link', from: 'n1', to: 'n2' } })).toEqual([expect.any(String)]);
    expect(press('x', {})).toEqual([expect.any(String)]);
  });

  it('act on the cluster, whatever is selected', () => {
    expect(press('h', { selection: { kind: 'node', id: 'n2' } })).toEqual(['no link is cut', { type: 'heal' }]);
  });
});

it.each<[string, PageState, string, string | undefined]>([
  ['Play', PLAY, 'play play play start-all', 'Space'],
  ['a lesson', LESSON, 'continue-or-pause play play start-all', 'k'],
  ['a lesson without single keys', { ...LESSON, hasCharacterKeys: false }, 'continue-or-pause - - -', undefined],
  [
    'a link for the lecture',
    { ...LESSON, scenario: { ...START.scenario, source: `raft 1\n${FOR_LECTURE_LINE}` } },
    'continue-or-pause play blank blank',
    'k',
  ],
  [
    'a presentation',
    { ...START, screen: { kind: 'presentation', of: { kind: 'play' } } },
    'continue-or-pause play blank blank',
    'k',
  ],
  ['Build, which hides the run', { ...START, screen: { kind: 'build' } }, '- - - -', undefined],
])('gives Space, K, the full stop and B their actions in %s', (_, state, actions, playKey) => {
  expect(['Space', 'k', '.', 'b'].map((key) => actionOfKey(key, state)?.id ?? '-').join(' ')).toBe(actions);
  expect(shortcutOf(ACTIONS.find(({ id }) => id === 'play')!, state)).toBe(playKey);
});
