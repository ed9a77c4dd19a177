// What a visitor sees and does, in any browser that has a `Driver`.
import { expect } from '@playwright/test';
import type { Driver } from './driver.ts';

export type Box = Pick<DOMRect, 'x' | 'y' | 'width' | 'height'>;

export interface Visitor {
  readonly driver: Driver;
  /** Opens an address, or a link (`#...`) of the page, and waits for an element: by default, a process on the stage. */
  open(link: string, selector?: string): Promise<void>;
  /** The texts of the elements that a CSS selector finds. */
  texts(selector: string): Promise<readonly string[]>;
  /** Waits until one of these elements contains a text. */
  sees(selector: string, text: string | RegExp): Promise<void>;
  /** Clicks the first of these elements whose label or text contains `name`, as soon as nothing covers it. */
  click(selector: string, name?: string): Promise<void>;
  /** Clicks the page's own Reload button, and waits for the new document. */
  reload(): Promise<void>;
  /** Chooses the option with this value, in the first `select` that has one. */
  choose(value: string): Promise<void>;
  /** What the share dialog says of the moment shown. It stays open. */
  shared(): Promise<{ readonly link: string; readonly fingerprint: string }>;
  /** The colours on the screen, row by row, inside a box in CSS px. Each is one number: 0xAABBGGRR. */
  colours(box: Box): Promise<readonly number[]>;
  /** The errors that nothing has caught, on all pages so far, from the moment that each had loaded. */
  errors(): Promise<readonly string[]>;
}

/** The page's global object, on which `watchErrors` collects uncaught errors. */
type Watched = typeof globalThis & { uncaught?: string[] };

const POLL_OPTIONS = { timeout: 60_000, intervals: [50, 100] };

export function visitorOn(driver: Driver, baseURL: string): Visitor {
  const earlier: string[] = [];
  const errorsHere = () => driver.evaluate(() => (globalThis as Watched).uncaught?.splice(0) ?? [], null);
  const visitor: Visitor = {
    driver,
    async open(link, selector = '[data-node]') {
      earlier.push(...(await errorsHere()));
      await driver.open(new URL(link, baseURL).href);
      await driver.evaluate(watchErrors, null);
      await visitor.sees(selector, '');
    },
    texts: (selector) =>
      driver.evaluate((all) => Array.from(document.querySelectorAll(all), (one) => one.textContent), selector),
    async sees(selector, text) {
      const wanted = typeof text === 'string' ? expect.stringContaining(text) : expect.stringMatching(text);
      await expect.poll(() => visitor.texts(selector), { ...POLL_OPTIONS, message: selector }).toContainEqual(wanted);
    },
    async click(selector, name = '') {
      await expect(async () => {
        const middle = await driver.evaluate(middleOf, { selector, name });
        if (!middle) throw new Error(`There is no ${selector} "${name}" to click.`);
        await driver.clickAt(middle.x, middle.y);
      }).toPass(POLL_OPTIONS);
    },
    async reload() {
      const origin = () => driver.evaluate(() => performance.timeOrigin, null);
      const old = await origin();
      await visitor.click('button', 'Reload');
      // No script runs between two documents.
      await expect.poll(() => origin().catch(() => old), POLL_OPTIONS).toBeGreaterThan(old + 100);
    },
    async choose(value) {
      await expect.poll(() => driver.evaluate(chooseOption, value), POLL_OPTIONS).toBe(true);
    },
    async shared() {
      await visitor.click('button', 'Share this moment');
      await visitor.sees('dialog.share dd', /[0-9a-f]{16}/);
      const link = await driver.evaluate(
        () => document.querySelector<HTMLButtonElement>('.copy-link button')?.value,
        null,
      );
      const [fingerprint = ''] = /[0-9a-f]{16}/.exec((await visitor.texts('dialog.share dd')).join()) ?? [];
      return { link: link ?? '', fingerprint };
    },
    colours: async (box) =>
      (await driver.evaluate(coloursIn, { png: await driver.screenshot(), box })).split(',').map(Number),
    errors: async () => [...earlier, ...(await errorsHere())],
  };
  return visitor;
}

function watchErrors(): void {
  const uncaught: string[] = [];
  (globalThis as Watched).uncaught = uncaught;
  addEventListener('error', ({ message }) => uncaught.push(message));
  addEventListener('unhandledrejection', ({ reason }) => uncaught.push(String(reason)));
}

/** Runs in the page. Null while the element is missing, disabled, covered or moving. */
async function middleOf({
  selector,
  name,
}: {
  selector: string;
  name: string;
}): Promise<{ x: number; y: number } | null> {
  const target = [...document.querySelectorAll(selector)].find(
    (one) => (one.getAttribute('aria-label') ?? one.textContent).includes(name) && one.getClientRects().length > 0,
  );
  if (!target || target.matches(':disabled')) return null;
  target.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  const before = target.getBoundingClientRect();
  await new Promise(requestAnimationFrame);
  const { left, top, width, height } = target.getBoundingClientRect();
  const [x, y] = [left + width / 2, top + height / 2];
  const isStill = left === before.left && top === before.top;
  return isStill && target.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
}

/** Runs in the page, which has a decoder for PNG. It returns one string, because Firefox takes seconds to send an array this long. */
async function coloursIn({ png, box }: { png: string; box: Box }): Promise<string> {
  const bytes = Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0));
  const image = await createImageBitmap(new Blob([bytes], { type: 'image/png' }));
  const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d', { willReadFrequently: true });
  if (!canvas) throw new Error('This browser has no 2D canvas.');
  canvas.drawImage(image, 0, 0);
  return new Uint32Array(canvas.getImageData(box.x, box.y, box.width, box.height).data.buffer).join();
}

/** Runs in the page. The list of a `select` is a window of the system, which no driver can click. */
function chooseOption(value: string): boolean {
  const select = document.querySelector(`option[value="${value}"]`)?.closest('select');
  if (!select) return false;
  select.value = value;
  return select.dispatchEvent(new Event('change', { bubbles: true }));
}
