import { afterEach, expect, it, vi } from 'vitest';
import { OPENING_FAILURE } from '../../session/loadFailure.ts';
import { pageOf, read } from '../../session/page.fixture.ts';
import { STORAGE_KEYS } from '../../store/saved/storage.ts';
import { readVisit } from './savedVisit.ts';
import { storeVisit } from './storeVisit.ts';

afterEach(() => void vi.unstubAllGlobals());

it.each([
  { name: 'a new page stores its run', isRestored: false, fault: null, step: '9' },
  { name: 'a restored page stores its run', isRestored: true, fault: null, step: '9' },
  { name: 'a restored page that fails to open keeps its visit', isRestored: true, fault: OPENING_FAILURE, step: '5' },
  { name: 'a new page that fails to open drops the old visit', isRestored: false, fault: OPENING_FAILURE },
])('$name', ({ isRestored, fault, step }) => {
  // Other tests can leave the first entries in memory, which would hide the stored one.
  const slot = STORAGE_KEYS.visit(9000);
  const stored = new Map([[slot.key, '{"version":1,"link":"v=1&p=figure-8&at=5.0"}']]);
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  });
  // This counts as a reload. The type of the navigation would be remembered for later tests.
  vi.stubGlobal('document', { wasDiscarded: isRestored });
  const { ask, state } = pageOf(read('raft 1'));
  ask({ type: 'load', scenario: state().scenario, cursor: { step: 9 } });
  storeVisit(slot, { ...state(), fault });
  expect(readVisit(slot)?.link?.match(/&at=(\d+)/)?.[1]).toBe(step);
});
