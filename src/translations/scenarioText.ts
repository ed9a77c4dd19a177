// What our own scenarios say, in the reader's language. A scenario's text stays English, so that a link means one run in every
// language. Its titles, captions and questions are translated where they're shown.
import { GAP } from './catalogue.ts';
import { literal } from './patterns.ts';
import { applyEntry, currentTranslation, filled, perLanguage, verbatim } from './translate.ts';

/** Marks a text that code puts into a scenario, such as a chapter's test: varying`Will ${id} win?`. It stays English until it's shown. */
export const varying: typeof verbatim = verbatim;

/** A value in such a sentence: a number, a name such as `n3`, or one letter. A user's own words never match. */
const VALUE = '([a-z]*\\d+|[a-z])';

const patterns = perLanguage(() =>
  [...currentTranslation().scenarios]
    .filter(([key]) => key.includes(GAP))
    .map(([key, entry]) => ({ entry, pattern: new RegExp(`^${key.split(GAP).map(literal).join(VALUE)}$`) })),
);

/** A title, caption, question, choice, reason or hint of a scenario. What a user has written has no translation, and stays. */
export function scenarioText(english: string): string {
  const exact = currentTranslation().scenarios.get(english);
  if (exact?.names.length === 0) return filled(applyEntry(exact, [], String));
  for (const { entry, pattern } of patterns()) {
    const values = pattern.exec(english)?.slice(1);
    if (values) return filled(applyEntry(entry, values, String));
  }
  return english;
}

/** What the catalogues call a choice that several questions have. Chinese answers with the question's verb, so it has no one "Yes". */
export const asAnswer = (choice: string, question: string): string => `${choice} [as answer to: ${question}]`;

/** A choice, in the words that fit its question. The choices of a user's own question stay, like the question. */
export function choiceText(choice: string, question: string): string {
  if (scenarioText(question) === question) return choice;
  const fitting = asAnswer(choice, question);
  return scenarioText(currentTranslation().scenarios.has(fitting) ? fitting : choice);
}
