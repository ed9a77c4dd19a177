// Every menu of a phone's page lies within the screen.
import type { Page } from '@playwright/test';
import { byBreadth } from '../../scripts/suites.ts';
import { layers } from '../support/editorText.ts';
import { expect, type Playground, test } from '../support/fixtures.ts';

const inPlay = (tab: string, preset = 'figure-8'): string => `#v=1&p=${preset}&tab=${tab}`;

const PLACES = [
  inPlay('scenario'),
  ...byBreadth({
    sample: [],
    full: [
      ...['learn', 'build', 'test', 'debug'].map((area) => `&area=${area}`),
      ...['story', 'step', 'events', 'messages', 'spacetime', 'clients', 'checks'].map((tab) => inPlay(tab)),
      inPlay('mapreduce', 'word-count'),
    ],
  }),
];

async function expectWithinScreen({ frames }: Playground, page: Page, width: number): Promise<void> {
  await expect(layers(page).first()).toBeVisible();
  await frames(4);
  const box = (await layers(page).first().boundingBox())!;
  expect(box.x).toBeGreaterThanOrEqual(0);
  expect(box.x + box.width).toBeLessThanOrEqual(width);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  await page.keyboard.press('Escape');
  await expect(layers(page)).toHaveCount(0);
}

for (const language of ['en', 'zh'])
  for (const width of [360, 390])
    test(`no menu is wider than ${width} px in ${language}`, { tag: '@phone-only' }, async ({ playground, page }) => {
      test.slow();
      await page.setViewportSize({ width, height: 664 });
      for (const place of PLACES) {
        await page.goto('about:blank');
        await page.goto(`./?lang=${language}${place}`);
        await expect(page.locator('html')).toHaveAttribute('lang', new RegExp(`^${language}`));
        await page.waitForLoadState('networkidle');
        const openers = await page.locator('[aria-haspopup=menu], [popovertarget]').filter({ visible: true }).all();
        expect(openers.length).toBeGreaterThan(1);
        for (const opener of openers)
          await test.step(`${place}: ${await opener.ariaSnapshot()}`, async () => {
            await opener.tap();
            await expectWithinScreen(playground, page, width);
          });
        if (place !== PLACES[0]) continue;
        await playground.node('n1').click({ button: 'right' });
        await expectWithinScreen(playground, page, width);
      }
    });
