// No text lies on another text or under a button, in each kind of run after the user's faults, on each kind of screen.
import type { Page } from '@playwright/test';
import { presetOf } from '../src/scenario/presets/presets.ts';
import { expect, test } from './fixtures.ts';

/** A scenario, what the user has done to it, and the virtual ms at which it's looked at. */
const RUNS = [
  ['leader-in-minority', '@400 pause n4\n@420 crash n5', 900],
  ['joint-consensus', '@342 crash n4\n@343 cut n5 > n2', 2172],
  ['join-and-leave', '@634 partition n7, n8, n9 | rest\n@640 crash n1', 3000],
  ['word-count', '@1000 disconnect w1', 9000],
  ['coordinator-dies', '@4383 disconnect n3', 11_469],
] as const;

const SCREENS = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
];

/** Pairs of things that cover each other. Messages pass over everything, and the logs scroll under the servers' names. */
function overlaps(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const common = (a: DOMRect, b: DOMRect) => {
      const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
      const [right, bottom] = [Math.min(a.right, b.right), Math.min(a.bottom, b.bottom)];
      return new DOMRect(x, y, Math.max(0, right - x), Math.max(0, bottom - y));
    };
    const seen: { element: Element; text: string | null; box: DOMRect }[] = [];
    const add = (element: Element, text: string | null, box: DOMRect) => {
      if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return;
      if (element.closest('.unseen, .messages, .effects, .log-cells')) return;
      for (let outer: Element | null = element; outer; outer = outer.parentElement)
        if (getComputedStyle(outer).overflow !== 'visible') box = common(box, outer.getBoundingClientRect());
      seen.push({ element, text, box });
    };
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement, textContent } = texts.currentNode;
      if (!parentElement || !textContent?.trim()) continue;
      const range = new Range();
      range.selectNode(texts.currentNode);
      // A line is higher than its letters.
      for (const { x, y, width, height } of range.getClientRects())
        add(parentElement, textContent, new DOMRect(x, y + height * 0.2, width, height * 0.6));
    }
    for (const button of document.querySelectorAll('.button:not(.bare)'))
      add(button, button.textContent, button.getBoundingClientRect());
    return seen.flatMap((one, i) =>
      seen.slice(0, i).flatMap((other) => {
        const { width, height } = common(one.box, other.box);
        return width > 1 && height > 1 && !one.element.contains(other.element) ? `${one.text} / ${other.text}` : [];
      }),
    );
  });
}

for (const [id, byHand, tick] of RUNS) {
  test(`nothing covers a text in ${id}`, async ({ playground }) => {
    const { page } = playground;
    const text = `${presetOf(id)?.text}\nby hand\n${byHand}\n`;
    await playground.open(text);
    await playground.command('Run until…');
    await page.getByRole('dialog').locator('input').fill(`now >= ${tick}`);
    await page.keyboard.press('Enter');
    await playground.pastTick(tick);
    await page.getByRole('button', { name: /^Dismiss/ }).click();
    const look = async (mode: string, screens: typeof SCREENS) => {
      for (const screen of screens) {
        await page.setViewportSize(screen);
        await expect(page.locator('[data-node]').first()).toBeVisible();
        await playground.frames(8);
        expect.soft(await overlaps(page), `${mode} at ${screen.width} px`).toEqual([]);
      }
    };
    await look('played', SCREENS.toReversed());
    await page.keyboard.press('Shift+F');
    await expect(page.getByRole('button', { name: 'Leave the presentation' })).toBeVisible();
    await look('presented', SCREENS.slice(0, 1));
  });
}
