import { expect, it } from 'vitest';
import { TEN_MINUTES_LESSON } from '../../content/lessons/firstLesson.ts';
import { CHECKED_STEPPER, simulatedSource } from '../../engine/timeline/source.ts';
import { LINKED_TEXTS } from '../../links/linkedTexts.ts';
import { read } from '../session/page.fixture.ts';
import { isPlainPicture } from './plainPicture.ts';

const isPlain = (text: string) => isPlainPicture(simulatedSource(read(text), CHECKED_STEPPER).start);

it('follows a lesson’s show lines, whatever its sentences say', () => {
  const { text } = TEN_MINUTES_LESSON;
  expect(isPlain(text.replace(/^stop .*/gm, 'stop Look.'))).toBe(true);
  expect(isPlain(text.replace(', plain', ''))).toBe(false);
});

it('keeps the pictures of the first lesson’s released revisions', () => {
  const released = LINKED_TEXTS[TEN_MINUTES_LESSON.id]?.slice(0, 5) ?? [];
  expect(released.filter(({ text }) => isPlain(text)).map(({ revision }) => revision)).toEqual(['lVhZ']);
});
