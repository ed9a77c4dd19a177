// Keeps first visits fast, by limiting what they download. If a test fails, load the new code lazily.
import { expect, test } from '@playwright/test';
import { LANGUAGES, type Language } from '../../src/translations/languages.ts';
import { filesOfChunk, filesOfVisit, gzipKilobytes } from '../support/visitFiles.ts';

const MOMENT = '#v=1&p=first-election';

/** In kB after gzip. Each budget was set 10 % above its size. */
const VISITS: readonly [name: string, address: string, budgetKb: Record<Language, number>][] = [
  ['first screen', '', { en: 422, 'zh-Hans': 464 }],
  ['shared question', 'LANGUAGE/question-split-brain.html', { en: 502, 'zh-Hans': 567 }],
  ['#q= link', '#v=1&q=split-brain', { en: 508, 'zh-Hans': 573 }],
  ['shared lesson', 'LANGUAGE/lesson-ask-again.html', { en: 589, 'zh-Hans': 662 }],
  ['moment', MOMENT, { en: 707, 'zh-Hans': 803 }],
];

/** What the Script tab adds to a moment. Most of it is CodeMirror. */
const EDITOR_BUDGET_KB = 209;

function expectWithin(name: string, files: readonly string[], budgetKb: number): void {
  const sizeKb = gzipKilobytes(files);
  process.stdout.write(`${name}: ${sizeKb.toFixed(0)} of ${budgetKb.toFixed(0)} kB\n`);
  expect.soft(sizeKb, name).toBeLessThanOrEqual(budgetKb);
  expect.soft(sizeKb, `${name}: are files missing from the count?`).toBeGreaterThan(budgetKb / 2);
}

test('each first visit and the editor stay within their budgets of bytes', { tag: '@quick' }, () => {
  for (const [name, address, budgetKb] of VISITS)
    for (const language of LANGUAGES) {
      const files = filesOfVisit(address.replace('LANGUAGE', language), language);
      expectWithin(`${name}, ${language}`, files, budgetKb[language]);
    }
  const loaded = filesOfVisit(MOMENT, 'en');
  const added = filesOfChunk('PlayScript').filter((file) => !loaded.includes(file));
  expectWithin('editor', added, EDITOR_BUDGET_KB);
});
