// Resolves links to presets and lessons that have since been rewritten, split or removed.

import { LESSONS } from '../content/lessons/lessons.ts';
import type { NamedScenario } from '../content/presets/preset.ts';
import { PRESETS } from '../content/presets/presets.ts';
import type { LinkProblem } from '../model/problems/linkProblem.ts';
import { suggestWords } from '../scenario/synonyms.ts';
import { type Link, revisionOf } from './link.ts';

/** A current or earlier version of a preset's or lesson's text. */
export interface LinkedText {
  readonly revision: string;
  /** It was replaced before 1.0.0, so its translations aren't kept. */
  readonly isEarly?: boolean;
  /** Links from this engine version have no revision, and refer to this text. */
  readonly engine?: number;
  /**
   * The names of the lesson's stops, separated by spaces. A stop keeps its name in later versions, even in another lesson.
   * A stop that has taken the place of several has all their names, joined by `+`.
   */
  readonly stops?: string;
  readonly text: string;
}

/** All versions of each preset and lesson, by id, oldest first. */
export type LinkedTexts = Readonly<Record<string, readonly LinkedText[]>>;

/** The released engines whose links name no revision. */
const ENGINES_WITHOUT_REVISION: readonly number[] = [2, 6];

const CURRENT_SCENARIOS: readonly NamedScenario[] = [...PRESETS, ...LESSONS];

export type LinkTarget =
  /** With `isStopGone`, no lesson has the stop that the link was made for, and `link` leads to another one. */
  | { readonly ok: true; readonly link: Link; readonly isStopGone?: true }
  | { readonly ok: false; readonly error: LinkProblem };

/** Returns true if a link opens without the archive of earlier texts. A hand-written link means the current text. */
export function isCurrentLink({ preset, revision, engine }: Link, offered = CURRENT_SCENARIOS): boolean {
  if (preset === null) return true;
  const current = offered.find(({ id }) => id === preset);
  if (current === undefined) return false;
  return revision === undefined ? !ENGINES_WITHOUT_REVISION.includes(engine) : revision === revisionOf(current.text);
}

/**
 * Converts an old link: to the same stop in a current lesson, or else to the last stop before it that its lesson still has.
 * If the lesson has none of its old stops, the link gets the text that it was made with.
 */
export function upgradeLink(link: Link, linked: LinkedTexts, offered = CURRENT_SCENARIOS): LinkTarget {
  if (link.preset === null || isCurrentLink(link, offered)) return { ok: true, link };
  const { revision, ...rest } = link;
  const texts = textsOf(link.preset, linked);
  const made =
    revision === undefined
      ? (texts.find(({ engine }) => engine === link.engine) ?? texts.at(-1))
      : texts.find((one) => one.revision === revision);
  if (made === undefined) return { ok: false, error: notKnown(link.preset, revision) };
  const current = offered.find(({ id }) => id === link.preset);
  if (current?.text === made.text) return { ok: true, link: { ...rest, revision: made.revision } };
  const isToLesson = link.cursor === null && link.text === '' && made.stops !== undefined;
  if (isToLesson && !link.stop && current) return { ok: true, link: { ...rest, revision: revisionOf(current.text) } };
  if (isToLesson) {
    const places = currentPlaces(made, linked, offered);
    const number = Math.min(link.stop || 1, places.length);
    const same = places[number - 1];
    if (same) return { ok: true, link: { ...rest, ...same } };
    const left = (some: typeof places) => some.findLast((place) => place?.preset === link.preset);
    const any = left(places);
    if (any)
      return {
        ok: true,
        link: { ...rest, ...(left(places.slice(0, number)) ?? { ...any, stop: 1 }) },
        isStopGone: true,
      };
  }
  return { ok: true, link: { ...rest, preset: null, text: link.text ? `${made.text}\n${link.text}` : made.text } };
}

/** The names of each stop. */
export const stopNames = ({ stops }: LinkedText): string[][] => stops?.split(' ').map((one) => one.split('+')) ?? [];

function textsOf(id: string, linked: LinkedTexts): readonly LinkedText[] {
  return (Object.hasOwn(linked, id) && linked[id]) || [];
}

type StopPlace = Pick<Link, 'preset' | 'revision' | 'stop'>;

/** For each stop of an old text, where it is in the current lessons. Undefined if it's gone. */
function currentPlaces(
  made: LinkedText,
  linked: LinkedTexts,
  offered: readonly NamedScenario[],
): readonly (StopPlace | undefined)[] {
  const places = new Map<string, StopPlace>();
  for (const { id, text } of offered) {
    const known = textsOf(id, linked).find((one) => one.text === text);
    if (!known) continue;
    for (const [i, names] of stopNames(known).entries())
      for (const name of names) places.set(name, { preset: id, revision: known.revision, stop: i + 1 });
  }
  return stopNames(made).map((names) => names.flatMap((name) => places.get(name) ?? [])[0]);
}

function notKnown(preset: string, revision: string | undefined): LinkProblem {
  if (revision !== undefined) return { code: 'unknown-revision', preset };
  const presets = PRESETS.map(({ id }) => id);
  return { code: 'unknown-preset', preset, presets, meant: suggestWords(preset, presets) };
}
