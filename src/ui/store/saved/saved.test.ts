import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { propertySuites } from '../../../../scripts/suites.ts';
import { TEST_TABS } from '../areas.ts';
import {
  DRAFT,
  FILE_OF_RELEASE_1_0,
  FILE_OF_VERSION_1,
  FIRST_RELEASE,
  QUORUM,
  RELEASE_1_0,
  SECOND_RELEASE,
  UNFINISHED,
  VERSION_1,
} from './releases.fixture.ts';

const EXERCISES = 'raft-playground.exercises';
const LESSONS = 'raft-playground.lessons';

let local: Map<string, string>;
/** The keys that the browser has no room for. */
let isRefused: (key: string) => boolean;

function browserWith(localStorage: Readonly<Record<string, string>>, sessionStorage = {}): void {
  local = new Map(Object.entries(localStorage));
  const storage = (map: Map<string, string>) => ({
    getItem: (key: string) => map.get(key) ?? null,
    removeItem: (key: string) => map.delete(key),
    setItem(key: string, text: string) {
      if (isRefused(key)) throw new Error('QuotaExceededError');
      map.set(key, text);
    },
  });
  vi.stubGlobal('localStorage', storage(local));
  vi.stubGlobal('sessionStorage', storage(new Map(Object.entries(sessionStorage))));
}

/** A new tab: modules begin anew, the storage stays. */
async function tab() {
  vi.resetModules();
  return {
    ...(await import('./storage.ts')),
    ...(await import('./saved.ts')),
    ...(await import('./progress.ts')),
    ...(await import('./exercises.ts')),
    ...(await import('./workFile.ts')),
    ...(await import('./draft.ts')),
    ...(await import('./lessonDraft.ts')),
    ...(await import('../view.ts')),
    ...(await import('../../app/history/savedVisit.ts')),
  };
}

const finishing = (lesson: string) => ({ finished: [lesson], lesson, stop: 4, revision: 'abcd' });

const stored = (key: string) => JSON.parse(local.get(key) ?? 'null');

beforeEach(() => {
  isRefused = () => false;
  browserWith({});
  vi.stubGlobal('addEventListener', () => {});
});

afterAll(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

const WORK = {
  progress: { finished: ['one-server', 'choose-a-leader'], lesson: 'terms', stop: 6, revision: null },
  attempts: [],
  exercises: {
    open: 'adoptTerm',
    code: { electionQuorum: QUORUM, adoptTerm: UNFINISHED },
    passed: { electionQuorum: QUORUM },
  },
  draft: DRAFT,
  lessonDraft: null,
  questions: [],
  copies: [],
};

describe('what a release has stored', () => {
  it.each([SECOND_RELEASE, VERSION_1])('opens whole (%#)', async ({ localStorage, sessionStorage }) => {
    browserWith(localStorage, sessionStorage);
    const page = await tab();
    expect(page.readSavedWork()).toEqual(WORK);
    expect(page.readSaved(page.STORAGE_KEYS.preferences)).toEqual({ version: 1, theme: 'light', speed: 0.1 });
    expect(page.readSaved(page.STORAGE_KEYS.allowedCode).codes).toEqual(['return 1;']);
    expect([page.readStartArea(), page.readPresentedArea()]).toEqual(['play', 'play']);
    expect(page.readVisit(page.STORAGE_KEYS.visit(0))).toMatchObject({
      area: 'play',
      link: 'v=1&e=1&p=first-election',
    });
    page.saveExercises({});
    expect(stored(EXERCISES)).toEqual({ version: 1, ...WORK.exercises });
    expect(page.readBackups()).toEqual([]);
  });

  it('opens whole from release 1.0.0, and so does its file', async () => {
    browserWith(RELEASE_1_0.localStorage);
    const page = await tab();
    const { version: _, ...exercises } = stored(EXERCISES);
    const work = {
      progress: { finished: stored(LESSONS).finished, lesson: 'crash-the-leader', stop: 20, revision: 'lVhZ' },
      attempts: stored('raft-playground.attempts').items,
      exercises,
      draft: local.get('raft-playground.draft'),
      lessonDraft: local.get('raft-playground.lesson-draft'),
      questions: stored('raft-playground.questions').items,
      copies: stored('raft-playground.copies').items,
    };
    expect(page.readSavedWork()).toEqual(work);
    expect(page.readWorkFile('a', FILE_OF_RELEASE_1_0)).toEqual({
      ok: true,
      work: { ...work, attempts: [], questions: [] },
      warning: null,
    });
  });

  it('has the run of the first release, for the address that it was opened from', async () => {
    browserWith(FIRST_RELEASE.localStorage, FIRST_RELEASE.sessionStorage);
    const page = await tab();
    expect(page.firstReleaseVisit('')?.link).toBe('v=1&e=1&t=raft%201%0Anodes%203%0Aawait%20leader');
    expect(page.firstReleaseVisit('#v=1&p=figure-8')).toBeNull();
  });
});

describe('what the page doesn’t understand', () => {
  it('stays through the next save, beside the rest', async () => {
    const exercises = { version: 7, open: 'later', code: { later: 'a', adoptTerm: 'b', odd: 5 }, notes: [1] };
    browserWith({ [EXERCISES]: JSON.stringify(exercises), [LESSONS]: '{"finished":["a",{"id":"b"}],"stars":3}' });
    const page = await tab();
    expect(page.readExercises()).toEqual({ open: 'electionQuorum', code: { later: 'a', adoptTerm: 'b' }, passed: {} });
    page.saveExercises({ code: { adoptTerm: 'c' } });
    page.saveLessonProgress(finishing('terms'));
    expect(stored(EXERCISES)).toMatchObject({ ...exercises, code: { later: 'a', adoptTerm: 'c', odd: 5 } });
    expect(stored(LESSONS)).toMatchObject({ finished: ['a', { id: 'b' }, 'terms'], stars: 3 });
  });

  it.each(['{"code":{"adoptTerm":"cut o', '[1]', '{"code":["a"]}', '{"version":2,"code":{"adoptTerm":{"js":"a"}}}'])(
    'is copied before something takes its place: %s',
    async (text) => {
      browserWith({ [EXERCISES]: text });
      const page = await tab();
      page.saveExercises({ code: { adoptTerm: 'new' } });
      expect(stored(EXERCISES).code.adoptTerm).toBe('new');
      expect(page.readBackups()).toEqual([{ of: EXERCISES, text }]);
    },
  );

  it('stays in its place while there’s no room for the copy', async () => {
    browserWith({ [EXERCISES]: '{"cut' });
    isRefused = (key) => key.endsWith('copies');
    const page = await tab();
    page.saveExercises({ code: { adoptTerm: 'a' } });
    page.saveExercises({ code: { adoptTerm: 'ab' } });
    expect([local.get(EXERCISES), page.readExercises().code]).toEqual(['{"cut', { adoptTerm: 'ab' }]);
    isRefused = () => false;
    page.saveExercises({ code: { adoptTerm: 'abc' } });
    expect((await tab()).readSavedWork()).toMatchObject({
      exercises: { code: { adoptTerm: 'abc' } },
      copies: [{ text: '{"cut' }],
    });
  });

  it('costs a visit only its branches', async () => {
    browserWith(
      {},
      { 'raft-playground.visit.0': '{"link":"v=1","area":7,"futures":{}}', 'raft-playground.visit.1': '{' },
    );
    const { readVisit, STORAGE_KEYS } = await tab();
    expect(readVisit(STORAGE_KEYS.visit(0))).toMatchObject({ link: 'v=1', area: 'play', futures: null });
    expect(readVisit(STORAGE_KEYS.visit(1))).toBeNull();
  });
});

it('making room stores the work that didn’t fit', async () => {
  const page = await tab();
  page.addBackups([{ of: 'draft', text: 'old' }]);
  isRefused = () => true;
  page.saveLessonDraft('new');
  isRefused = () => false;
  page.makeRoom(page.readBackups());
  expect((await tab()).readSavedWork()).toMatchObject({ lessonDraft: 'new', copies: [] });
});

describe('two tabs', () => {
  it('keep each other’s code and lessons', async () => {
    const [one, other] = [await tab(), await tab()];
    one.saveExercises({ code: { adoptTerm: 'a' } });
    one.saveLessonProgress(finishing('terms'));
    other.saveExercises({ code: { electionQuorum: 'b' } });
    other.saveLessonProgress(finishing('one-server'));
    expect(stored(EXERCISES).code).toEqual({ adoptTerm: 'a', electionQuorum: 'b' });
    expect(stored(LESSONS).finished).toEqual(['terms', 'one-server']);
  });

  it('keep the latest draft of each', async () => {
    const [one, other] = [await tab(), await tab()];
    for (const page of [one, other]) page.watchDraft();
    for (const page of [one, other]) page.editDraft('');
    for (const text of ['1', '2']) {
      one.editDraft(`one ${text}`);
      other.editDraft(`other ${text}`);
    }
    expect(one.readSavedWork()).toMatchObject({ draft: 'other 2', copies: [{ of: 'draft', text: 'one 2' }] });
    one.discardScenarioDraft();
    expect(one.readSavedWork()).toMatchObject({ draft: 'other 2', copies: [{ of: 'draft', text: 'one 2' }] });
  });
});

describe('a file of saved work', () => {
  it('has what the browser has refused to keep', async () => {
    isRefused = () => true;
    const page = await tab();
    page.saveExercises({ code: { adoptTerm: 'a' } });
    expect(page.isUnsaved(page.STORAGE_KEYS.exercises)).toBe(true);
    expect(page.readWorkFile('a', page.workFileText())).toMatchObject({
      work: { exercises: { code: { adoptTerm: 'a' } } },
    });
  });

  it('has the draft of a lesson, which replaces no other', async () => {
    const page = await tab();
    page.saveLessonDraft('one');
    const file = page.readSavedWork();
    expect(page.readWorkFile('a', page.workFileText())).toMatchObject({ work: { lessonDraft: 'one' } });
    expect(page.workToImport(file, { ...file, lessonDraft: null })).toMatchObject({ lessonDraft: 'one', copies: [] });
    const copies = [{ of: 'lesson-draft', text: 'one' }];
    expect(page.workToImport(file, { ...file, lessonDraft: 'two' })).toMatchObject({ lessonDraft: null, copies });
    page.replaceLessonDraft('two');
    expect(page.readSavedWork()).toMatchObject({ lessonDraft: 'two', copies });
  });

  it('has the run and the questions, even with a full storage, and they replace nothing', async () => {
    isRefused = () => true;
    const page = await tab();
    const empty = page.readSavedWork();
    page.writeStorage(page.STORAGE_KEYS.questions, RELEASE_1_0.localStorage['raft-playground.questions'] ?? null);
    const read = page.readWorkFile('a', page.workFileText('v=1&p=figure-8'));
    if (!read.ok) throw new Error(read.message);
    const { work } = read;
    const run = { of: 'run', text: 'v=1&p=figure-8' };
    expect(page.workToImport(work, empty)).toMatchObject({ questions: [{ right: 1 }, { right: null }], copies: [run] });
    expect(page.workToImport(work, work)).toMatchObject({ questions: [], copies: [] });
    const questions = work.questions.map((draft) => ({ ...draft, text: 'Mine' }));
    expect(page.workToImport(work, { ...empty, questions })).toMatchObject({
      questions: [],
      copies: [{ of: 'question-draft', text: 'Who leads next? 谁是领导者？\n• n1' }, run],
    });
  });

  it('of version 1 opens whole', async () => {
    const work = { ...WORK, copies: [{ of: 'draft', text: 'raft 1' }] };
    expect((await tab()).readWorkFile('a', FILE_OF_VERSION_1)).toEqual({ ok: true, work, warning: null });
  });

  it('says what is wrong with it', async () => {
    const { readWorkFile } = await tab();
    const said = (text: string) => JSON.stringify(readWorkFile('a.json', text));
    expect(said('raft 1')).toContain('a.json isn’t a file of saved work');
    expect(said(FILE_OF_VERSION_1.slice(0, 99))).toContain('a.json was cut off');
    expect(said(FILE_OF_VERSION_1.replace('"version":1', '"version":2'))).toMatch(/not finished.*newer version/);
    expect(said(FILE_OF_VERSION_1.replace('"one-server"', '7'))).toMatch(/not finished.*are damaged/);
    for (const part of ['"run":7', '"questions":{"items":[{}]}', '"attempts":{"items":[{}]}', '"attempts":{"items":7}'])
      expect(said(FILE_OF_VERSION_1.replace('"lessons"', `${part},"lessons"`))).toMatch(/not finished.*are damaged/);
  });

  for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
    it('replaces no text and loses none, whatever both sides have', suite, async () => {
      const { workToImport, readWorkFile } = await tab();
      const text = fc.constantFrom('a', 'b', 'c');
      const codes = fc.dictionary(fc.constantFrom('adoptTerm', 'later', 'constructor', '__proto__'), text);
      const exercises = fc.oneof(fc.record({ code: codes, passed: codes }), fc.jsonValue());
      const work = fc.record({ exercises, lessons: fc.jsonValue(), draft: fc.option(text) }).map((parts) => {
        const read = readWorkFile('a', JSON.stringify({ format: 'raft-playground-work', ...parts }));
        if (!read.ok) throw new Error(read.message);
        return read.work;
      });
      const property = fc.property(work, work, (file, here) => {
        const { code, draft, copies } = workToImport(file, here);
        const merged = new Map([...Object.entries(here.exercises.code), ...Object.entries(code)]);
        for (const [rule, mine] of Object.entries(here.exercises.code)) expect(merged.get(rule)).toBe(mine);
        for (const [rule, theirs] of Object.entries(file.exercises.code))
          if (merged.get(rule) !== theirs) expect(copies).toContainEqual({ of: `code.${rule}`, text: theirs });
        if (here.draft !== null) expect(draft).toBeNull();
        if (file.draft !== null && file.draft !== (draft ?? here.draft))
          expect(copies).toContainEqual({ of: 'draft', text: file.draft });
        expect(workToImport(here, here)).toMatchObject({ draft: null, copies: [] });
      });
      await fc.assert(property, runs);
    });
});

it('a run with branches, as the second release kept it, opens whole and is kept in the same form', async () => {
  const crash = { tick: 400, after: 0, command: { type: 'crash', nodes: [] } };
  const head = { headStep: 9, headTick: 400 };
  const futures = { ...head, branch: 1, undone: [], branches: [{ ...head, id: 1, hands: [crash] }] };
  browserWith({}, { 'raft-playground.visit.0': JSON.stringify({ link: 'v=1', futures }) });
  const { readVisit, writeVisit, readSaved, STORAGE_KEYS } = await tab();
  const visit = readVisit(STORAGE_KEYS.visit(0));
  expect(visit?.futures).toEqual({ ...futures, branches: [{ ...head, id: 1, userCommands: [crash] }] });
  writeVisit(STORAGE_KEYS.visit(1), visit);
  expect(readSaved(STORAGE_KEYS.visit(1)).futures).toEqual(futures);
});

it('a full storage drops the oldest histories first, and keeps every run', async () => {
  const map = new Map();
  vi.stubGlobal('sessionStorage', {
    get length() {
      return map.size;
    },
    key: (index: number) => [...map.keys()].toReversed()[index],
    getItem: (key: string) => map.get(key) ?? null,
    setItem(key: string, text: string) {
      if ([...new Map(map).set(key, text).values()].join('').length > 2500) throw new Error('QuotaExceededError');
      map.set(key, text);
    },
  });
  const { writeVisit, isOldVisit, STORAGE_KEYS } = await tab();
  const write = (entry: number, size: number, link = `run ${entry}`) =>
    writeVisit(STORAGE_KEYS.visit(entry), {
      area: 'play',
      testTab: TEST_TABS[0].id,
      isPreview: false,
      recordedStep: null,
      link,
      futures: null,
      texts: 'x'.repeat(size),
    });
  async function afterReload() {
    const { readVisit } = await tab();
    return [9, 10, 11]
      .map((entry) => readVisit(STORAGE_KEYS.visit(entry)))
      .map((one) => [one?.link, one?.texts?.length]);
  }
  for (const entry of [9, 10, 11]) write(entry, 1000);
  expect(await afterReload()).toEqual([
    ['run 9', undefined],
    ['run 10', 1000],
    ['run 11', 1000],
  ]);
  write(11, 3000);
  expect(await afterReload()).toEqual([9, 10, 11].map((entry) => [`run ${entry}`, undefined]));

  const isOldAfterReload = async () => (await tab()).isOldVisit(STORAGE_KEYS.visit(11));
  expect(await isOldAfterReload()).toBe(false);
  map.set('other', 'x'.repeat(2500 - [...map.values()].join('').length));
  write(11, 0, 'a run that has grown');
  expect(isOldVisit(STORAGE_KEYS.visit(11))).toBe(false); // Back finds it in memory.
  expect([(await afterReload())[2], await isOldAfterReload()]).toEqual([['run 11', undefined], true]);
  write(11, 0, 'run');
  expect(await isOldAfterReload()).toBe(false);
});
