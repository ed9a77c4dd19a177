// A link to homework, and what the browser has stored of a reader's work.
import type { Page } from '@playwright/test';
import { FOR_STUDENTS_LINE } from '../../src/scenario/forStudents.ts';

export const homeworkAt = (text: string, stop: number): string =>
  `#v=1&stop=${stop}&t=${encodeURIComponent(`${text}${FOR_STUDENTS_LINE}\n`)}`;

const stored = (page: Page, name: string) =>
  page.evaluate((key) => JSON.parse(localStorage.getItem(key) ?? '{}'), `raft-playground.${name}`);

export const storedStop = async (page: Page): Promise<number | undefined> => (await stored(page, 'lessons')).stop;

export const storedTries = async (page: Page): Promise<object[]> =>
  (await stored(page, 'attempts')).items?.[0].tries ?? [];
