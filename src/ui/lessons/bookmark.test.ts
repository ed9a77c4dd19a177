import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { LESSONS, MAIN_PATH, PATHS } from '../../content/lessons/lessons.ts';
import { chapterQuiz } from '../../content/lessons/quiz.ts';
import { revisionOf } from '../../links/link.ts';
import { LINKED_TEXTS } from '../../links/linkedTexts.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE } from '../../scenario/forStudents.ts';
import { read } from '../session/page.fixture.ts';
import { readLessonProgress } from '../store/saved/progress.ts';
import { SECOND_RELEASE } from '../store/saved/releases.fixture.ts';
import { pageStore } from '../store/store.ts';
import { migrateLessonBookmark, saveLessonBookmark } from './bookmark.ts';
import { recordTry } from './firstTries.ts';
import { lessonIdsOfPath, nextLessonId, pathOfLesson } from './route.ts';

let stored: Map<string, string>;

beforeEach(() => {
  stored = new Map();
  const getItem = (key: string) => stored.get(key) ?? null;
  vi.stubGlobal('localStorage', { getItem, setItem: (key: string, text: string) => stored.set(key, text) });
});
afterEach(() => void vi.unstubAllGlobals());

const textOf = (id: string | null) => LESSONS.find((one) => one.id === id)?.text ?? '';
const stopsIn = (text: string) => text.match(/^(stop|question|goal) .*/gm) ?? [];

describe('a saved place', () => {
  it('of the second release opens at its stop, and keeps its ticks', async () => {
    stored = new Map(Object.entries(SECOND_RELEASE.localStorage));
    const { lesson, stop } = await migrateLessonBookmark(readLessonProgress());
    expect(stopsIn(textOf(lesson))[stop - 1]).toContain('n1 is going to continue');
    expect(readLessonProgress().finished).toEqual(['one-server', 'choose-a-leader']);
  });

  it('follows a stop that has another number now', async () => {
    const place = { lesson: 'majorities-overlap', revision: null };
    const [last, removed] = [
      await migrateLessonBookmark({ ...place, stop: 11 }),
      await migrateLessonBookmark({ ...place, stop: 10 }),
    ];
    expect(stopsIn(textOf(last.lesson))[last.stop - 1]).toContain('Remember: any two majorities');
    expect([last.stop, removed.stop]).toEqual([8, 7]);
  });

  it('of every released stop is a stop of the same lesson, in the same order', async () => {
    for (const [lesson, texts] of Object.entries(LINKED_TEXTS)) {
      const released = stopsIn(texts.find(({ engine }) => engine === 6)?.text ?? '');
      const places = await Promise.all(
        released.map((_, i) => migrateLessonBookmark({ lesson, stop: i + 1, revision: null })),
      );
      expect(places.filter((place) => place.lesson !== lesson || place.stop === 0)).toEqual([]);
      expect(places).toEqual(places.toSorted((a, b) => a.stop - b.stop));
    }
  });

  it('of today is taken as it is, and one of an unknown text keeps its number', async () => {
    saveLessonBookmark({ preset: 'majorities-overlap', scenario: read(textOf('majorities-overlap')) }, 8, true);
    expect(await migrateLessonBookmark(readLessonProgress())).toEqual({ lesson: 'majorities-overlap', stop: 8 });
    expect(readLessonProgress().finished).toEqual(['majorities-overlap']);
    expect(await migrateLessonBookmark({ lesson: 'terms', stop: 3, revision: '????' })).toEqual({
      lesson: 'terms',
      stop: 3,
    });
  });

  it.each(['by hand\n@400 crash n1', FOR_STUDENTS_LINE, FOR_LECTURE_LINE])(
    'names the lesson’s own text, also if the run ends with %j',
    (added) => {
      for (const { id, text } of LESSONS.slice(0, 3)) {
        saveLessonBookmark({ preset: id, scenario: read(`${text}\n${added}`) }, 3, false);
        expect(readLessonProgress()).toMatchObject({ lesson: id, stop: 3, revision: revisionOf(text) });
      }
    },
  );
});

describe('a test', () => {
  let seed = 0;
  /** The ticks after these tries, each as the number of a question and whether it was right. After a reload, there's no preset. */
  function ticksAfter(...tries: (readonly [number, boolean])[]): readonly string[] {
    const scenario = read(chapterQuiz('logs', ++seed));
    for (const [stop, isRight] of tries)
      recordTry({ ...pageStore.getState(), scenario }, { stop, choice: isRight ? 1 : 2, right: 1, moves: [] });
    saveLessonBookmark({ preset: null, scenario }, 3, true);
    return readLessonProgress().finished;
  }

  it('earns its tick only if each question is right at the first try, and keeps it then', () => {
    expect(ticksAfter()).toEqual([]);
    expect(ticksAfter([1, true], [3, true])).toEqual([]);
    expect(ticksAfter([1, true], [2, false], [2, true], [3, true])).toEqual([]);
    expect(ticksAfter([1, true], [2, true], [3, true])).toEqual(['quiz-logs']);
    expect(ticksAfter([1, false])).toEqual(['quiz-logs']);
  });
});

describe('each path', () => {
  it.each(PATHS)('$title leads through its lessons and tests, and then ends', (path) => {
    const ids = lessonIdsOfPath(path);
    expect(ids.map(nextLessonId)).toEqual([...ids.slice(1), undefined]);
  });

  it('has the tests that the second release had', () => {
    const chapters = ['elections', 'commits', 'logs', 'clients', 'reads', 'members', 'clusters', 'bugs'];
    expect(chapters.filter((id) => !pathOfLesson(`quiz-${id}`))).toEqual([]);
    expect(lessonIdsOfPath(MAIN_PATH).indexOf('two-winners')).toBeLessThan(5);
  });
});
