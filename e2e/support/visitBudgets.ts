// How much each first visit may download, in kB after gzip. The tests and the benchmark both check these budgets.
import { LANGUAGES, type Language } from '../../src/translations/languages.ts';

export const MOMENT = '#v=1&p=first-election';

const BUDGETS: readonly [name: string, address: string, budgetKb: Record<Language, number>][] = [
  ['first screen', '?lang=LANGUAGE', { en: 422, 'zh-Hans': 464 }],
  ['shared question', 'LANGUAGE/question-split-brain.html', { en: 513, 'zh-Hans': 579 }],
  ['#q= link', '?lang=LANGUAGE#v=1&q=split-brain', { en: 519, 'zh-Hans': 585 }],
  ['shared lesson', 'LANGUAGE/lesson-ask-again.html', { en: 606, 'zh-Hans': 682 }],
  ['moment', `?lang=LANGUAGE${MOMENT}`, { en: 723, 'zh-Hans': 812 }],
];

/** What the Script tab adds to a moment. Most of it is CodeMirror. */
export const EDITOR_BUDGET_KB = 220;

interface Visit {
  readonly name: string;
  readonly address: string;
  readonly language: Language;
  readonly budgetKb: number;
}

export const VISITS: readonly Visit[] = BUDGETS.flatMap(([name, address, budgetKb]) =>
  LANGUAGES.map((language) => ({
    name: `${name}, ${language}`,
    address: address.replace('LANGUAGE', language),
    language,
    budgetKb: budgetKb[language],
  })),
);
