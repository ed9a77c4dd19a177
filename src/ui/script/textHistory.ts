// Changes the history of a scenario's text. Typing, a click, a note and a setting all add a version to it.
import { currentVersion, type RunPlace, type TextHistory, type TextVersion } from '../store/texts.ts';
import { sharedEnds } from './textChanges.ts';

/** The browser tab saves the history for a reload. Beyond these limits, the oldest versions go. */
export const HISTORY_LIMITS = { versions: 500, characters: 1_000_000 } as const;

/** Adds a version that was made at the place `from`. What could be redone is dropped. */
export function withVersion(
  history: TextHistory,
  version: TextVersion,
  from: RunPlace,
  group: string | null = null,
): TextHistory {
  const current = currentVersion(history) ?? { text: from.text };
  if (current.text === version.text) return history;
  const past = history.versions.slice(0, history.index);
  const joins = group !== null && group === history.group && past.at(-1)?.text !== version.text;
  const versions = withinLimits(joins ? [...past, version] : [...past, { ...current, left: from }, version]);
  return { ...history, versions, index: versions.length - 1, group };
}

function withinLimits(versions: readonly TextVersion[]): readonly TextVersion[] {
  let characters = 0;
  const lastDropped = versions.findLastIndex(({ text }) => {
    characters += text.length;
    return characters > HISTORY_LIMITS.characters;
  });
  // Even a huge paste can be undone.
  return versions.slice(Math.min(lastDropped + 1, versions.length - 2)).slice(-HISTORY_LIMITS.versions);
}

/** Adds a text that the user has written. */
export function withTyped(history: TextHistory, text: string, from: RunPlace): TextHistory {
  const group = typingGroup(currentVersion(history)?.text ?? from.text, text);
  return { ...withVersion(history, { text }, from, group), typed: text };
}

/** The keys that write one line are one version, and so are the keys that delete in it. A paste is a version of its own. */
function typingGroup(before: string, after: string): string | null {
  const { start, end } = sharedEnds(before, after);
  const [removed, added] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  if ((removed !== '' && added !== '') || (removed + added).trim().length > 1) return null;
  return `${added === '' ? '-' : '+'}${after.slice(0, after.length - end).split('\n').length}`;
}

/** Puts a version before the first one, and goes to it. */
export function withEarlierVersion(history: TextHistory, to: RunPlace, from: RunPlace): TextHistory {
  const [first = { text: from.text }, ...later] = history.versions;
  const versions = [{ text: to.text, left: to }, { ...first, reached: from }, ...later];
  return { ...history, versions, index: 0, group: null };
}

/** Goes from the place `here` to the previous or next version. Null if there is none. */
export function movedBy(history: TextHistory, by: -1 | 1, here: RunPlace): TextHistory | null {
  const { versions, index } = history;
  const current = versions[index];
  if (!current || !versions[index + by]) return null;
  const marked = { ...current, reached: current.reached ?? here };
  return { ...history, versions: versions.with(index, marked), index: index + by, group: null };
}

/** Gives the current version another spelling of the same scenario. */
export function respelled(history: TextHistory, text: string): TextHistory {
  const { versions, index } = history;
  const current = versions[index];
  return !current || current.text === text
    ? history
    : { ...history, versions: versions.with(index, { ...current, text }) };
}
