import { beforeEach, describe, expect, it, vi } from 'vitest';

/** A browser's memory; `full`: it takes nothing more. `null`: reading it throws, as in some private windows. */
let kept: Map<string, string> | null;
let isFull: boolean;
let hide: () => void;

/** The page as it is after a visit or a reload: modules begin anew, the memory stays. */
async function visit() {
  vi.resetModules();
  const { watchDraft, discardScenarioDraft } = await import('./draft.ts');
  const { pageStore } = await import('../store.ts');
  const { editDraft } = await import('../view.ts');
  watchDraft();
  return { write: editDraft, discard: discardScenarioDraft, shown: () => pageStore.getState() };
}

beforeEach(() => {
  kept = new Map();
  isFull = false;
  const memory = () => {
    if (kept === null) throw new Error('SecurityError');
    return kept;
  };
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => memory().get(key) ?? null,
    removeItem: (key: string) => memory().delete(key),
    setItem: (key: string, text: string) => {
      if (isFull) throw new Error('QuotaExceededError');
      memory().set(key, text);
    },
  });
  vi.stubGlobal('sessionStorage', localStorage);
  vi.stubGlobal('addEventListener', (type: string, listener: () => void) => {
    if (type === 'pagehide') hide = listener;
  });
});

describe('a scenario that has been written and not run', () => {
  it('is offered on the next visit, and doesn’t replace its run', async () => {
    const { write } = await visit();
    write('raft 1\n');
    write('raft 1\nheal');
    expect((await visit()).shown()).toMatchObject({ draft: 'raft 1\nheal', texts: { versions: [] }, tab: 'logs' });
  });

  it('is among the other versions once it has been discarded', async () => {
    const { write, discard } = await visit();
    write('raft 1\nheal');
    discard();
    expect((await visit()).shown().draft).toBeNull();
    expect((await import('./saved.ts')).readBackups()).toEqual([{ of: 'draft', text: 'raft 1\nheal' }]);
  });

  it('survives a reload although another tab has kept or run its own', async () => {
    const here = await visit();
    here.write('raft 1\n');
    here.write('mine');
    const hideHere = hide;
    const there = await visit();
    there.write('yours');
    there.discard();
    hideHere();
    expect((await visit()).shown().draft).toBe('mine');
  });

  it('can be written where nothing can be kept', async () => {
    isFull = true;
    const full = await visit();
    full.write('raft 1\n');
    full.write('raft 1\nheal');
    expect(full.shown().draft).toBe('raft 1\nheal');
    kept = null;
    const locked = await visit();
    locked.write('raft 1\n');
    locked.write('raft 1\nheal');
    locked.discard();
    expect(locked.shown()).toMatchObject({ draft: null });
  });
});
