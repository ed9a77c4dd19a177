// Adds today's texts of presets and lessons to those that links can name. A stop keeps its name only if its words are
// unchanged, or if the author says where it has gone.

import { revisionOf } from '../../src/links/link.ts';
import { type LinkedText, type LinkedTexts, stopNames } from '../../src/links/linkTarget.ts';
import { countStops } from '../../src/model/scenario/director.ts';
import { parse } from '../../src/scenario/parse.ts';

interface Named {
  readonly id: string;
  readonly text: string;
}

interface Stop {
  readonly id: string;
  /** As the author writes it: `terms:5`. */
  readonly place: string;
  readonly words: string;
  readonly names: string[];
}

export type AddedTexts =
  | { readonly ok: true; readonly linked: LinkedTexts; readonly added: readonly string[] }
  /** `problems` are mistakes in the answers. Each of `questions` is about an old stop that needs an answer. */
  | { readonly ok: false; readonly problems: readonly string[]; readonly questions: readonly string[] };

const GONE = 'gone';
/** A question suggests a stop that has at least this share of its words in common with the old one. */
const MIN_SIMILARITY = 0.4;

/** Each answer is `OLD=NEW` or `OLD=gone`. OLD is a stop of a lesson's last recorded text, and NEW is one of today's. */
export function addTexts(linked: LinkedTexts, today: readonly Named[], answers: readonly string[] = []): AddedTexts {
  const known = ({ id, text }: Named) => linked[id]?.find((one) => one.text === text);
  const changed = today.filter((one) => !known(one));
  const stops = today.flatMap((one) => stopsOf(one.id, known(one) ?? { revision: '', text: one.text }));
  const taken = new Set(stops.flatMap(({ names }) => names));
  const earlier = Object.entries(linked)
    .filter(([id]) => !today.some((one) => one.id === id && known(one)))
    .flatMap(([id, texts]) => texts.slice(-1).flatMap((last) => stopsOf(id, last)))
    .filter(({ names }) => !names.some((name) => taken.has(name)));

  const open = new Set(earlier);
  const problems = changed
    .filter(({ id, text }) => linked[id]?.some(({ revision }) => revision === revisionOf(text)))
    .map(({ id }) => `${id}: by chance, an earlier text has the same revision. Change a letter of the text.`);
  for (const answer of answers) {
    const [from, to, ...more] = answer.split('=');
    const old = earlier.find(({ place }) => place === from);
    const stop = stops.find(({ place }) => place === to);
    if (!to || more.length > 0) problems.push(`${answer}: write an answer as terms:5=terms:6 or terms:5=${GONE}.`);
    else if (!old) problems.push(`${answer}: ${from} isn’t an old stop of an edited or removed lesson.`);
    else if (!stop && to !== GONE) problems.push(`${answer}: today’s lessons have no stop ${to}.`);
    else if (!open.delete(old)) problems.push(`${answer}: ${from} has an answer already.`);
    else stop?.names.push(...old.names);
  }
  for (const old of open) {
    const isSame = ({ id, words }: Stop): boolean => id === old.id && words === old.words;
    const [same, ...others] = stops.filter(isSame);
    // Words that a lesson repeats, such as "What will happen?", don't say which stop is meant.
    const isClear = others.length === 0 && earlier.filter(isSame).length === 1;
    if (!same || !isClear) continue;
    same.names.unshift(...old.names);
    open.delete(old);
  }
  // A removed lesson needs no answers, because its links open its old text.
  const questions = [...open]
    .filter(({ id }) => changed.some((one) => one.id === id))
    .map((old) => question(old, stops));
  if (problems.length + questions.length > 0) return { ok: false, problems, questions };

  const all: Record<string, readonly LinkedText[]> = { ...linked };
  for (const one of today) {
    const { id, text } = one;
    const revision = revisionOf(text);
    const names = stops
      .filter((stop) => stop.id === id)
      .map((stop, i) => stop.names.join('+') || `${id}.${revision}.${i + 1}`)
      .join(' ');
    const named = names === '' ? {} : { stops: names };
    const texts = linked[id] ?? [];
    all[id] = known(one)
      ? texts.map((old) => (old.text === text ? { ...old, ...named } : old))
      : [...texts, { revision, ...named, text }];
  }
  const sorted = Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1));
  return { ok: true, linked: Object.fromEntries(sorted), added: changed.map(({ id }) => id) };
}

function stopsOf(id: string, one: LinkedText): Stop[] {
  const read = parse(one.text);
  if (!read.ok) throw new Error(`${JSON.stringify(read.errors)}\n\n${one.text}`);
  const names = stopNames(one);
  return read.scenario.script
    .flatMap((line) => (countStops([line]) > 0 && 'text' in line.action ? line.action.text : []))
    .map((words, i) => ({ id, place: `${id}:${i + 1}`, words, names: names[i] ?? [] }));
}

/** Quotes an old stop, and the most similar of today's. */
function question(old: Stop, stops: readonly Stop[]): string {
  const [nearest] = stops
    .map((stop) => ({ ...stop, share: similarity(stop.words, old.words) }))
    .filter(({ share }) => share >= MIN_SIMILARITY)
    .sort((a, b) => b.share - a.share);
  const similar = nearest ? `\n  similar words: ${nearest.place} “${nearest.words}”` : '';
  return `${old.place} was “${old.words}”${similar}`;
}

/** From 0 to 1: the share of their words that two texts have in common. */
function similarity(a: string, b: string): number {
  const wordsOf = (text: string) => new Set(text.toLowerCase().match(/[\p{L}\p{N}]+/gu));
  const [these, those] = [wordsOf(a), wordsOf(b)];
  return (2 * [...these].filter((word) => those.has(word)).length) / (these.size + those.size);
}
