// Each picture's facts are in the browser's accessibility tree, on paper, and in saved files.
import { readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import type { Page } from '@playwright/test';
import { ELECTED } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

/** Asks Chromium, because Playwright's own roles include what is inert. */
async function treeText(page: Page): Promise<string> {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  await session.detach();
  return nodes.flatMap(({ ignored, name }) => (ignored ? [] : (name?.value ?? []))).join('\n');
}

const expectInTree = (page: Page, text: RegExp) => expect.poll(() => treeText(page), { timeout: 30_000 }).toMatch(text);

for (const query of ['', '?embed']) {
  test(`an answer has its sides and its verdict as text (./${query})`, async ({ page }) => {
    await page.goto(`./${query}#v=1&q=split-brain`);
    await expectInTree(page, /Side \d has n\d and n\d\. That is 2 of 5: no majority/);
    await expectInTree(page, /Decision of n\d: Can’t commit/);
  });
}

test('a question has its timers, and no term before the lesson has one', async ({ playground, page }) => {
  await playground.open('#v=1&p=choose-a-leader&stop=2');
  await expect(playground.node('n1')).toHaveAccessibleName(/^n1, follower, \d+ ms left on its election timer$/);
  await expectInTree(page, new RegExp(`${await playground.node('n1').getAttribute('aria-label')}\\.`));
});

test('Play says which server lacks a key', { tag: '@phone-only' }, async ({ playground, page }) => {
  await playground.open(`${ELECTED.link}&speed=0.2`);
  await playground.command('pause n3');
  await playground.command('cut n2 > n4');
  await expectInTree(page, /The way from n2 to n4 is cut, but the way back is open/);
  await playground.command('c1 put pet cat');
  await playground.play();
  await expectInTree(page, /Store of n3: it is empty\. It lacks pet\./);
  await expectInTree(page, /Store of n1, n2, n4 and n5: pet = cat\./);
});

test('both runs of a comparison are described', async ({ playground, page }) => {
  await playground.open('raft 1\nnodes 3  latency 10  election 500..900\nbug vote-twice\ntimeout n1, n2\n');
  await page.getByRole('button', { name: 'Compare without bugs' }).click();
  await expectInTree(page, /The picture in words.*The picture in words/s);
  await expect(page.locator('.compare-run .picture-text')).toContainText(['n3, ', 'n3, ']);
});

test('a handout is a tagged PDF, in which a question ends its page', async ({ playground, page }) => {
  await playground.open('#v=1&p=newest-log&stop=1');
  await page.keyboard.press('ControlOrMeta+p');
  await expect(page.locator('.paper.ready')).toBeAttached({ timeout: 30_000 });
  await expect(page.locator('.paper-question img').first()).toHaveAttribute('alt', /Log of n\d.*index 1, term 1/);
  await expect(page.locator('.paper-question + section').first()).toHaveCSS('break-before', 'page');
  const path = test.info().outputPath('handout.pdf');
  const pdf = (await page.pdf({ tagged: true, preferCSSPageSize: true, path })).toString('latin1');
  const tags = [...pdf.matchAll(/\/S \/(\w+)/g)].map(([, tag]) => tag);
  expect(tags).toEqual(expect.arrayContaining(['H1', 'H2', 'H3', 'P', 'Figure']));
  expect(pdf.match(/\/Alt [(<]/g)).toHaveLength(await page.locator('.paper img').count());
  await expect(page.locator('dialog:modal')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.paper')).toHaveCount(0);
});

test('a saved SVG and PNG have the description', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  await page.locator('.topbar-share').click();
  await page.getByText('Picture or video').click();
  async function saved(name: string): Promise<Buffer> {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name, exact: true }).click();
    return readFileSync(await (await download).path());
  }
  expect(`${await saved('SVG')}`.slice(0, 5000)).toMatch(/<title>[^<]+<\/title><desc>n1, leader of term 1/);
  const png = await saved('PNG');
  const start = png.indexOf('iTXtDescription');
  const end = start + 4 + png.readUInt32BE(start - 4);
  expect(png.toString('utf8', start, end)).toContain('n1, leader of term 1');
  expect(png.readUInt32BE(end)).toBe(crc32(png.subarray(start, end)));
});
