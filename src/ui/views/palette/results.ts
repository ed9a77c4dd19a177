// Puts the results for a typed text in order: commands, the actions that it names, and then the ranked answers.
import { allEntries } from '../../../faq/entries.ts';
import type { Faq } from '../../../faq/faq.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { commandMistake, looksLikeCode, mayBeSearch, typedCommand, typedCondition } from './commands.ts';
import type { PaletteItems } from './paletteItems.ts';
import { type Result, resultOfEntry } from './result.ts';

/** A word that begins many actions, such as `show`, leaves room for answers. */
const MAX_BY_NAME = 5;

const BEST_RESULTS = 3;

const plain = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll('’', "'").trim();

const namesOf = ({ label, english }: PaletteItems['actions'][number]): string[] => [label, english].map(plain);

/** Returns the results that need no index, so Enter never waits for them. */
export function directResults(typed: string, { actions }: PaletteItems, setup: Setup): Result[] {
  const text = plain(typed);
  if (text === '') return [];
  // An action that can't run is listed if it's named in full. Otherwise, Enter would do something that only sounds alike.
  const named = actions.filter((one) => namesOf(one).includes(text));
  const begun = actions.filter((one) => !one.unavailable && namesOf(one).some((name) => name.startsWith(text)));
  return [
    ...(mayBeSearch(typed, setup) ? [] : typedCommand(typed, setup)),
    ...(looksLikeCode(typed) ? typedCondition(typed, setup) : []),
    ...[...new Set([...named, ...begun])].slice(0, MAX_BY_NAME),
  ];
}

/** Returns actions, lessons and scenarios with the text in their names. For a common word such as `logs`, questions crowd them out. */
function mentioning(typed: string, { actions }: PaletteItems): Result[] {
  const mentions = (name: string) => ` ${plain(name)}`.includes(` ${plain(typed)}`);
  const runs = allEntries().filter(({ kind, title }) => (kind === 'lesson' || kind === 'preset') && mentions(title));
  return [
    ...runs.slice(0, MAX_BY_NAME).map(resultOfEntry),
    ...actions.filter((one) => namesOf(one).some(mentions)).slice(0, MAX_BY_NAME),
  ];
}

const without = (results: readonly Result[], others: readonly Result[]): Result[] =>
  results.filter(({ label }) => !others.some((one) => one.label === label));

/** Puts results under a heading which says that they may not be what was asked for. */
function asClosest(results: readonly Result[]): Result[] {
  const group = results[0]?.entry?.kind === 'question' ? t`Closest questions` : t`Closest results`;
  return results.map((one) => ({ ...one, group }));
}

/** A string result is the mistake in a command. */
export function resultsFor(typed: string, items: PaletteItems, setup: Setup, faq: Faq | null): Result[] | string {
  const direct = directResults(typed, items, setup);
  if (looksLikeCode(typed) && direct.length > 0) return direct;
  const mistake = direct.length === 0 ? commandMistake(typed, setup) : null;
  if (mistake !== null) return mistake;
  const request = mayBeSearch(typed, setup) ? typedCommand(typed, setup) : [];
  if (faq === null) return [...direct, ...request];
  const offered: readonly Result[] = [...items.actions, ...items.settings];
  const { entries, hasGoodMatch, isSure } = faq.ask(typed, items.entries);
  const ranked = entries.map(
    (entry) =>
      offered.find(({ id }) => id === entry.id && ['action', 'setting'].includes(entry.kind)) ?? resultOfEntry(entry),
  );
  const mentioned = mentioning(typed, items);
  const found = hasGoodMatch
    ? [...ranked.slice(0, 1), ...request, ...ranked.slice(1), ...without(mentioned, ranked)]
    : [...request, ...mentioned, ...asClosest(without(ranked, [...direct, ...mentioned]))];
  const results = [
    ...new Set([
      ...direct,
      // The best results keep their places even if they can't run now, and say why.
      ...found.filter(({ unavailable }, i) => !unavailable || i < BEST_RESULTS),
      // A word like `leader` is also a valid condition, but probably isn't meant as one.
      ...typedCondition(typed, setup),
      ...found,
    ]),
  ];
  if (isSure || !hasGoodMatch) return results;
  // A good match that isn't sure keeps its place. The list joins the lines of a heading, so all later ones get it too.
  return [...direct, ...asClosest(results.slice(direct.length))];
}
