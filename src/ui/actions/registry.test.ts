import { describe, expect, it, vi } from 'vitest';
import { later } from '../../translations/translate.ts';
import type { Session } from '../session/session.ts';
import { AREA_IDS } from '../store/areas.ts';
import { type PageState, pageStore } from '../store/store.ts';
import { server, worldOf } from '../tests/sampleWorld.fixture.ts';
import type { Action } from './action.ts';
import { ACTIONS, actionsInArea, keyBindings, shortcutOf } from './registry.ts';

describe('the registry', () => {
  it('names every action once, and gives no key to two of them in the same areas', () => {
    const ids = ACTIONS.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const area of AREA_IDS) {
      const inArea = actionsInArea(area);
      for (const same of [inArea.filter(({ areas }) => areas), inArea.filter(({ areas }) => !areas)]) {
        const keys = same.flatMap((action) => action.keys ?? []).map((key) => key.toLowerCase()); // as tinykeys compares them
        expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([]);
      }
    }
  });

  it('keeps the keys that users know from RaftScope', () => {
    const keys = keyBindings('play');
    for (const key of ['Space', '.', 'c', 'r', 't', 'a', 'b', 'f', '?']) expect([...keys.keys()]).toContain(key);
    expect(keys.has('l')).toBe(false); // a stray letter must not replace the run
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
    const action = keyBindings('play').get(key);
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

describe('the keys of an area', () => {
  const action = (id: string, keys: readonly string[], areas?: Action['areas']): Action => ({
    id,
    group: 'time',
    label: later`Continue`,
    keys,
    run: () => {},
    ...(areas && { areas }),
  });
  const next = action('continue', ['Space', 'Enter'], ['learn']);
  const play = action('play', ['Space', '.']);

  it.each([
    ['before', [next, play]],
    ['after', [play, next]],
  ])('go before those that work everywhere, listed %s them', (_, actions) => {
    expect([...keyBindings('learn', actions)].map(([key, { id }]) => `${key} ${id}`).toSorted()).toEqual([
      '. play',
      'Enter continue',
      'Space continue',
    ]);
    expect([...keyBindings('play', actions).keys()]).toEqual(['Space', '.']);
    expect([shortcutOf(play, 'learn', true, actions), shortcutOf(play, 'play', true, actions)]).toEqual(['.', 'Space']);
    expect(shortcutOf(play, 'learn', false, actions)).toBeUndefined();
  });
});
