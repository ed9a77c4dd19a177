// Tells the user which lines a click has taken out of their text, and how to get them back.
import { t } from '../../translations/translate.ts';
import { count } from '../../wording/text/richText.ts';
import type { NewNotice } from '../session/notices.ts';
import { missingLines } from './textChanges.ts';

const MAX_LETTERS = 40;

/** Null if all commands and notes are still there. Checks always stay. */
export function droppedLinesNotice(before: string, after: string, undo: () => void): NewNotice | null {
  const dropped = missingLines(before, after).filter((line) => /^@\S+\s+(?!expect\b)\S/i.test(line));
  if (!dropped[0]) return null;
  const letters = [...dropped[0]];
  const line = letters.length > MAX_LETTERS ? `${letters.slice(0, MAX_LETTERS).join('')}…` : dropped[0];
  return {
    tone: 'info',
    title: t`${count(dropped.length, 'line')} left the script`,
    detail:
      dropped.length === 1
        ? t`Undo brings back “${line}”.`
        : t`Undo brings back “${line}” and the commands and notes after it.`,
    action: { label: t`Undo`, run: undo },
  };
}
