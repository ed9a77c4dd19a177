// Finds a project by a name such as KVRaftDB or LogCabin. The index splits these, and their parts match other things.
import type { EntryIndex, IndexedEntry } from './entryIndex.ts';
import { isFiller, wordsOf } from './terms.ts';

/** This leaves room for the bugs. */
const MAX_QUESTIONS = 4;

/**
 * Returns the questions that name a project, and then the bugs that were found in it. Returns nothing unless the words ask only
 * for the project or its bugs.
 */
export function entriesOfProject(index: EntryIndex, words: readonly string[]): readonly IndexedEntry[] {
  const [name, ...others] = words.filter((word) => !isFiller(word) && !/^(bugs?|的)$/i.test(word));
  if (name === undefined || others.length > 0) return [];
  const hasName = (text = ''): boolean =>
    wordsOf(text).some((word) => word.toLowerCase() === name.toLowerCase() && /[a-z][A-Z]/.test(word));
  const bugs = index.all().filter(({ entry }) => hasName(entry.foundIn));
  if (bugs.length === 0) return [];
  const questions = index
    .all()
    .filter(({ entry }) => entry.kind === 'question' && [entry.title, entry.answer, entry.wordings].some(hasName));
  return [...questions.slice(0, MAX_QUESTIONS), ...bugs];
}
