import * as fc from 'fast-check';
import { afterAll, expect, it, vi } from 'vitest';
import { propertySuites } from '../../../../scripts/suites.ts';
import { RELEASE_1_0, VERSION_1 } from './releases.fixture.ts';
import type { CopiedStorage, UpdateCopy } from './storageCopy.ts';

// These tests replace the page's storage, so they get modules of their own.
vi.resetModules();
const page = {
  ...(await import('./storage.ts')),
  ...(await import('./storageCopy.ts')),
  ...(await import('./saved.ts')),
  ...(await import('./attempts.ts')),
  ...(await import('./exercises.ts')),
  ...(await import('./progress.ts')),
  ...(await import('./lessonDraft.ts')),
  ...(await import('./questionDrafts.ts')),
  ...(await import('./workFile.ts')),
};
vi.resetModules();
afterAll(() => void vi.unstubAllGlobals());

const { STORAGE_KEYS: KEYS } = page;
const PANELS = KEYS.layout('react-resizable-panels:raft-playground.columns');
/** Every key that the copy keeps. */
const SLOTS = [
  ...Object.values(KEYS).flatMap((slot) => (typeof slot === 'object' && slot.where === 'localStorage' ? slot : [])),
  PANELS,
];

function fakeStorage(texts: Map<string, string>, beforeWrite = (_key: string) => {}): Storage {
  return {
    get length() {
      return texts.size;
    },
    key: (index) => [...texts.keys()][index] ?? null,
    getItem: (key) => texts.get(key) ?? null,
    setItem(key, text) {
      beforeWrite(key);
      texts.set(key, text);
    },
    removeItem: (key) => void texts.delete(key),
    clear: () => texts.clear(),
  };
}

/** One origin of a browser. Its IndexedDB runs the transactions in their order, when `settle` is called. */
function origin(stored: Readonly<Record<string, string>> = {}) {
  const local = new Map(Object.entries(stored));
  const queue: (() => void)[] = [];
  const browser = {
    local,
    copy: undefined as unknown,
    changed: [] as string[],
    beforeWrite: (_key: string) => {},
    async settle() {
      while (queue.length > 0) {
        queue.shift()?.();
        await Promise.resolve();
      }
    },
    /** Returns a new tab's storage. Release 1.2.5 knows nothing of the copy. */
    async open(database: 'works' | 'refused' | 'silent' | 'full' | '1.2.5' = 'works'): Promise<CopiedStorage> {
      const storage = fakeStorage(local, (key) => browser.beforeWrite(key));
      if (database === '1.2.5') return { ...storage, synchronize: async () => {} };
      const updateCopy: UpdateCopy = async (change) => {
        if (database === 'refused') throw new Error('SecurityError');
        await new Promise<void>((resolve) => database !== 'silent' && queue.push(resolve));
        const next = change(structuredClone(browser.copy));
        if (database === 'full') throw new Error('QuotaExceededError');
        browser.copy = next;
      };
      const tab = page.createCopiedStorage(storage, updateCopy, (key) => browser.changed.push(key));
      void tab.synchronize();
      await browser.settle();
      return tab;
    },
  };
  return browser;
}

/** Runs the page's own code on a tab's storage. */
function inTab<T>(tab: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>, act: () => T): T {
  vi.stubGlobal('localStorage', {});
  page.wrapLocalStorage(() => tab);
  return act();
}

const readAll = () => SLOTS.map((slot) => page.readStorage(slot));

function answer(revision: string, stop: number, choice: number): void {
  const tries = page.readAttempts().find((attempt) => attempt.revision === revision)?.tries ?? [];
  if (tries.some((first) => first.stop === stop)) return;
  page.saveAttempt({ revision, id: null, seed: 1, tries: [...tries, { stop, choice, moves: [] }] });
}

function askQuestion(n: number): void {
  const words = { text: `Question ${n}?`, choices: ['Yes', 'No', '', ''], reason: '' };
  page.storeQuestionDraft({
    ...words,
    run: `run ${n % 3}`,
    commands: 0,
    right: 0,
    marked: '',
    played: null,
    given: null,
  });
}

const WRITES = {
  answer: (n: number) => answer(`lesson ${n % 2}`, n % 3, n),
  code: (n: number) => page.saveExercises({ code: { [n % 2 ? 'grantVote' : 'adoptTerm']: `return ${n};` } }),
  finish: (n: number) => page.saveLessonProgress({ finished: [`l${n}`], lesson: `l${n}`, stop: 1, revision: null }),
  draft: (n: number) => page.writeStorage(KEYS.draft, `seed ${n}`),
  lessonDraft: (n: number) => page.saveLessonDraft(`stop ${n}`),
  backup: (n: number) => page.addBackups([{ of: 'run', text: `v=1&at=${n}` }]),
  question: askQuestion,
  prefer: (n: number) => page.updateSaved(KEYS.preferences, () => (n % 2 ? { speed: n } : { theme: 'dark' })),
  home: (n: number) => page.saveStartArea(n % 2 ? 'play' : 'learn'),
  resize: (n: number) => page.writeStorage(PANELS, `{"left":${n}}`),
  deleteDraft: () => page.writeStorage(KEYS.draft, null),
  deleteBackup: () => page.deleteBackup(...page.readBackups().slice(0, 1)),
};

const write = fc.record({
  name: fc.constantFrom(...(Object.keys(WRITES) as (keyof typeof WRITES)[])),
  n: fc.nat(9),
});
const perform = ({ name, n }: { name: keyof typeof WRITES; n: number }) => WRITES[name](n);

it('the properties write every key that the copy keeps', () => {
  const texts = new Map<string, string>();
  inTab(fakeStorage(texts), () => Object.values(WRITES).forEach((act) => void (act !== WRITES.deleteDraft && act(1))));
  expect([...texts.keys()].toSorted()).toEqual(SLOTS.map(({ key }) => key).toSorted());
});

for (const [runs, suite] of propertySuites({ seed: 144, numRuns: 3000 })) {
  it('two tabs read what they would read if nothing were ever cleared', suite, async () => {
    const event = fc.oneof(
      { weight: 5, arbitrary: write },
      fc.constantFrom('settle', 'switch tabs', 'reopen', 'clear', 'clear unnoticed', 'clear during a restore'),
      fc.constantFrom('clear', 'clear, and the other tab restores'),
    );
    const property = fc.property(fc.array(event, { maxLength: 40, size: 'max' }), fc.nat(5), async (events, n) => {
      const browser = origin(RELEASE_1_0.localStorage);
      const uncleared = fakeStorage(new Map(browser.local));
      let [tab, other] = [await browser.open(), await browser.open()];
      for (const next of events) {
        if (typeof next !== 'string') {
          for (const storage of [tab, uncleared]) inTab(storage, () => perform(next));
        } else if (next.startsWith('clear')) {
          browser.local.clear();
          // A tab in the back/forward cache gets no event.
          if (next === 'clear') for (const open of [tab, other]) void open.synchronize();
          if (next === 'clear, and the other tab restores') {
            for (const open of [other, tab]) void open.synchronize();
            await browser.settle();
          }
          if (next === 'clear during a restore') {
            let writes = 0;
            browser.beforeWrite = () => writes++ === n && browser.local.clear();
            void tab.synchronize();
            await browser.settle();
            browser.beforeWrite = () => {};
          }
        } else {
          await browser.settle();
          if (next === 'reopen') tab = await browser.open();
          if (next === 'switch tabs') [tab, other] = [other, tab];
          void tab.synchronize();
          await browser.settle();
        }
        expect(inTab(tab, readAll)).toEqual(inTab(uncleared, readAll));
      }
      await browser.settle();
      browser.local.clear();
      expect(inTab(await browser.open(), readAll)).toEqual(inTab(uncleared, readAll));
    });
    await fc.assert(property, runs);
  });

  it('a visit that can’t read the copy leaves it alone, and its work is added later', suite, async () => {
    const writes = fc.array(write, { maxLength: 12, size: 'max' });
    const database = fc.constantFrom('refused', 'silent', '1.2.5');
    const property = fc.property(writes, writes, database, async (earlier, later, state) => {
      const browser = origin();
      const first = await browser.open();
      inTab(first, () => earlier.forEach(perform));
      await browser.settle();
      const before = inTab(first, facts);
      const copy = structuredClone(browser.copy);
      browser.local.clear();

      const blind = await browser.open(state);
      const today = fakeStorage(new Map());
      for (const storage of [blind, today]) inTab(storage, () => later.forEach(perform));
      await browser.settle();
      expect([inTab(blind, readAll), browser.copy]).toEqual([inTab(today, readAll), copy]);
      const meanwhile = inTab(blind, facts);

      await browser.open();
      browser.local.clear();
      const after = inTab(await browser.open(), facts);
      expect(after.tries).toEqual({ ...meanwhile.tries, ...before.tries });
      expect(after.texts).toEqual(new Set([...before.texts, ...meanwhile.texts]));
      expect(after.inUse).toEqual({ ...before.inUse, ...meanwhile.inUse });
    });
    await fc.assert(property, runs);
  });
}

/** Returns the first choices, the texts in the editors, and all that the reader has typed or finished. */
function facts() {
  const { exercises, draft, lessonDraft, questions, copies, progress } = page.readSavedWork();
  const tries = page
    .readAttempts()
    .flatMap((attempt) => attempt.tries.map(({ stop, choice }) => [`${attempt.revision} ${stop}`, choice]));
  const inUse = { ...exercises.code, ...(draft && { draft }), ...(lessonDraft && { lessonDraft }) };
  const kept = [...questions.map(page.questionText), ...copies.map(({ text }) => text)];
  const texts = new Set([...Object.values(inUse), ...kept, ...progress.finished]);
  return { tries: Object.fromEntries(tries), inUse, texts };
}

it.each([VERSION_1, RELEASE_1_0])('copies what a release has stored, and nothing of the host (%#)', async (release) => {
  const browser = origin({ ...release.localStorage, '-1234/jsrev': '7' });
  await browser.open();
  expect(browser.copy).toEqual(release.localStorage);
  browser.local.clear();
  await browser.open();
  expect(Object.fromEntries(browser.local)).toMatchObject(release.localStorage);
  expect(browser.changed.toSorted()).toEqual(Object.keys(release.localStorage).toSorted());
});

it.each(['refused', 'full', '1.2.5'] as const)('keeps a deletion that the copy has missed: %s', async (state) => {
  const browser = origin({ [KEYS.draft.key]: 'seed 1' });
  await browser.open();
  inTab(await browser.open(state), WRITES.deleteDraft);
  await browser.settle();
  await browser.open();
  browser.local.clear();
  expect((await browser.open()).getItem(KEYS.draft.key)).toBeNull();
});

it('loses nothing to a tab that restores just before or just after a write', async () => {
  const browser = origin();
  const [tab, other] = [await browser.open(), await browser.open()];
  void other.synchronize();
  inTab(tab, () => answer('lesson', 1, 1));
  browser.local.clear();
  await browser.settle();
  browser.local.clear();
  void other.synchronize();
  inTab(tab, () => answer('lesson', 2, 2));
  await browser.settle();
  expect(inTab(other, facts).tries).toEqual({ 'lesson 1': 1, 'lesson 2': 2 });
});

it('keeps the work of another tab, which the writing tab has never seen', async () => {
  const browser = origin();
  const [stale, other] = [await browser.open(), await browser.open()];
  inTab(other, () => answer('first', 1, 1));
  await browser.settle();
  browser.local.clear();
  inTab(stale, () => answer('second', 1, 2));
  await browser.settle();
  expect(inTab(stale, facts).tries).toEqual({ 'first 1': 1, 'second 1': 2 });
});

it('restores from a database that is too full to be written', async () => {
  const browser = origin({ [KEYS.draft.key]: 'seed 1' });
  await browser.open();
  browser.local.clear();
  expect((await browser.open('full')).getItem(KEYS.draft.key)).toBe('seed 1');
});

it('an open page keeps what a full database has missed', async () => {
  const browser = origin({ [KEYS.draft.key]: 'seed 1', [KEYS.lessonDraft.key]: 'stop 1' });
  await browser.open();
  const tab = await browser.open('full');
  inTab(tab, () => [WRITES.deleteDraft(), WRITES.lessonDraft(2)]);
  await browser.settle();
  await new Promise((resolve) => setTimeout(resolve));
  const before = inTab(tab, readAll);
  browser.local.clear();
  void tab.synchronize();
  await browser.settle();
  expect([inTab(tab, readAll), browser.local.get(KEYS.lessonDraft.key)]).toEqual([before, 'stop 2']);
});

it('keeps all of a copy that doesn’t fit into localStorage', async () => {
  const browser = origin(RELEASE_1_0.localStorage);
  await browser.open();
  browser.local.clear();
  browser.beforeWrite = (key) => {
    if (key === KEYS.exercises.key) throw new Error('QuotaExceededError');
  };
  const tab = await browser.open();
  inTab(tab, () => WRITES.draft(2));
  await browser.settle();
  expect(tab.getItem(KEYS.exercises.key)).toBe(RELEASE_1_0.localStorage[KEYS.exercises.key]);
  expect(browser.copy).toEqual({ ...RELEASE_1_0.localStorage, [KEYS.draft.key]: 'seed 2' });
});

it('keeps the copy’s drafts of questions beside those that were written without it', async () => {
  const browser = origin();
  inTab(await browser.open(), () => askQuestion(1));
  await browser.settle();
  browser.local.clear();
  inTab(await browser.open('refused'), () => askQuestion(2));
  const drafts = inTab(await browser.open(), page.readQuestionDrafts);
  expect(drafts.map(({ text }) => text)).toEqual(['Question 1?', 'Question 2?']);
});

it('a restore that fills localStorage isn’t complete, although an earlier one’s end mark was left', async () => {
  const browser = origin({ [KEYS.draft.key]: 'seed 1' });
  await browser.open();
  // Another tab's clearing came just before the end of that earlier restore.
  for (const key of browser.local.keys()) if (!key.endsWith('.ended')) browser.local.delete(key);
  browser.beforeWrite = (key) => {
    if (key === KEYS.draft.key) throw new Error('QuotaExceededError');
  };
  await browser.open();
  expect((await browser.open()).getItem(KEYS.draft.key)).toBe('seed 1');
});

it('leaves a copy in an unknown format as it is', async () => {
  const browser = origin();
  browser.copy = { version: 2 };
  const tab = await browser.open();
  inTab(tab, () => WRITES.draft(1));
  await browser.settle();
  expect([browser.copy, tab.getItem(KEYS.draft.key)]).toEqual([{ version: 2 }, 'seed 1']);
});
