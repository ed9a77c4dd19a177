// Keeps first visits fast, by limiting what they download. If a test fails, load the new code lazily.

import { expect, test } from '@playwright/test';
import { EDITOR_BUDGET_KB, MOMENT, VISITS } from '../support/visitBudgets.ts';
import { filesOfChunk, filesOfVisit, gzipKilobytes } from '../support/visitFiles.ts';

function expectWithin(name: string, files: readonly string[], budgetKb: number): void {
  const sizeKb = gzipKilobytes(files);
  process.stdout.write(`${name}: ${sizeKb.toFixed(0)} of ${budgetKb.toFixed(0)} kB\n`);
  expect.soft(sizeKb, name).toBeLessThanOrEqual(budgetKb);
  expect.soft(sizeKb, `${name}: are files missing from the count?`).toBeGreaterThan(budgetKb / 2);
}

test('each first visit and the editor stay within their budgets of bytes', { tag: '@quick' }, () => {
  for (const { name, address, language, budgetKb } of VISITS)
    expectWithin(name, filesOfVisit(address, language), budgetKb);
  const loaded = filesOfVisit(MOMENT, 'en');
  const added = filesOfChunk('PlayScript').filter((file) => !loaded.includes(file));
  expectWithin('editor', added, EDITOR_BUDGET_KB);
});
