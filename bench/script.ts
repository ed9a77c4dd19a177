// Measures the time from an edit of the script to its new marks and picture, without the pause for typing.
import type { Browser, Page } from '@playwright/test';
import { againstBaseline } from './baseline.ts';
import { onPage } from './onPage.ts';
import { againstRuns } from './reference.ts';
import type { Benchmark, Measured } from './row.ts';

const EDITS = 15;

/** Runs in the page. It adds a line, skips the pause with Ctrl+Enter, and waits until the picture at that line is painted. */
async function timeEdit(text: HTMLElement, line: string): Promise<number> {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', `\n${line}`);
  const modifier = navigator.platform.startsWith('Mac') ? { metaKey: true } : { ctrlKey: true };
  const start = performance.now();
  text.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  text.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ...modifier, bubbles: true, cancelable: true }));
  do await new Promise(requestAnimationFrame);
  while (text.closest('.stale-marks') || text.querySelector('[aria-current][data-mark]')?.textContent !== line);
  await new Promise((painted) => setTimeout(painted));
  return performance.now() - start;
}

/** The edits are at the end of the script, so that the picture needs the whole run, too. */
async function measureEdits(page: Page, address: string, browser: Browser): Promise<Measured> {
  // The page would restore the draft of the previous round.
  await page.goto('about:blank');
  await page.addInitScript(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
  await page.goto(`${address}#v=1&p=figure-8&tab=scenario`);
  await page.locator('.script-verdict[data-tone=passed]').waitFor();
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  await text.press('ControlOrMeta+End');
  await text.locator('.cm-line[data-tone=passed]').last().click();
  await page.keyboard.press('End');
  let edits = 0;
  return againstRuns(browser, { rounds: EDITS, runs: 5 }, async () => {
    await page.waitForTimeout(200);
    return text.evaluate(timeEdit, `wait ${++edits}`);
  });
}

export const script: readonly Benchmark[] = [
  {
    name: 'an edit of figure-8: new marks and picture, median',
    budget: 0.5,
    aim: 0.25,
    unit: 'times',
    run: () => onPage((page, address, browser) => againstBaseline(address, (url) => measureEdits(page, url, browser))),
  },
];
