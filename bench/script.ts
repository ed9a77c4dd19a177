// Measures the time from an edit of the script to its new marks and picture, without the pause for typing.
import type { Page } from '@playwright/test';
import { againstBaseline } from './baseline.ts';
import { onPage } from './onPage.ts';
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
async function measureEdits(page: Page, address: string): Promise<Measured> {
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
  const times: number[] = [];
  for (let i = 1; i <= EDITS; i++) {
    await page.waitForTimeout(200);
    times.push(await text.evaluate(timeEdit, `wait ${i}`));
  }
  times.sort((a, b) => a - b);
  return { value: times[Math.floor(EDITS / 2)] ?? Number.NaN, detail: `slowest ${Math.round(Math.max(...times))}` };
}

export const script: readonly Benchmark[] = [
  {
    name: 'an edit of figure-8: new marks and picture, median',
    budget: 257,
    aim: 100,
    unit: 'ms',
    calibration: 'page',
    run: () => onPage((page, address) => againstBaseline(address, (url) => measureEdits(page, url))),
  },
];
