// The HTML from Share's "Embed in a web page" works in somebody else's page, at any width.
import type { Frame, Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';

const WIDTHS = [360, 700, 800, 1200];

const BY_HAND = 'raft 1\nnodes 3\nby hand\n@0 timeout n1\n@200 crash n3';

/** `picture` selects the parts of the picture, all of which must be in sight. */
const EMBEDS = [
  { name: 'Play', link: 'p=figure-8&at=145.660', picture: '.stage [data-node]' },
  { name: 'Play with a step’s card', link: 'p=figure-8&at=145.660&tab=step', picture: '.stage [data-node]' },
  { name: 'Play with shards', link: 'p=join-and-leave&at=0.0', picture: '.stage .server' },
  { name: 'Play with a job', link: 'p=word-count&at=20.100', picture: '.stage [data-node]' },
  { name: 'a lesson', link: 'p=log-repair&stop=10', picture: '.board [data-entry]' },
  { name: 'a puzzle', link: 'p=puzzle-no-dedup&stop=1', picture: '.stage .server' },
  { name: 'an answer', link: 'q=split-brain', picture: '.answer .server' },
  { name: 'a chart', link: 'chart=measure-reads&runs=2', picture: '.chart-figure tbody tr:first-child svg' },
  { name: 'drawn logs', link: 'logs=1+2+2|1+3|1+down|term+4', picture: '.drawn-entry' },
];

async function copyEmbedHtml(page: Page, link: string): Promise<string> {
  await page.goto(`./#v=1&${link}`);
  await page.waitForFunction(() => history.state !== null);
  await page.getByRole('button', { name: /^Share/ }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.locator('.copy-link')).toBeVisible();
  if (await dialog.locator('.share-more').count()) await dialog.getByText('More', { exact: true }).click();
  await dialog.getByText('Embed in a web page').click();
  return dialog.getByLabel(/^HTML code/).inputValue();
}

/** Opens a page of the test's own server that has only this HTML. */
async function openInHost(page: Page, html: string): Promise<Frame> {
  const body = `<!doctype html><body style="margin: 0">${html}`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./host.html');
  await page.unrouteAll();
  return page.frames()[1]!;
}

/** In the frame: lists the parts of the picture that are out of sight, and the controls that the link or another one covers. */
async function findFaults(picture: string): Promise<string[]> {
  const link = document.querySelector('.whole-page')!;
  const corner = link.getBoundingClientRect();
  const isHit = (element: Element, x: number, y: number) =>
    document.elementsFromPoint(x, y).some((hit) => element.contains(hit));
  if (!document.querySelector(picture)) return ['there is no picture'];
  const sightings = await new Promise<IntersectionObserverEntry[]>((resolve) => {
    const observer = new IntersectionObserver(resolve, { root: document });
    for (const part of document.querySelectorAll(picture)) observer.observe(part);
  });
  const hidden = sightings
    .filter(({ intersectionRatio, intersectionRect }) => intersectionRatio < 0.9 || intersectionRect.height < 12)
    .map(({ target }) => target);
  const CONTROLS = 'button, a, input, select, summary, [role=tab]';
  const covered = [...document.querySelectorAll(CONTROLS)].filter((control) => {
    const { left, top, right, bottom } = control.getBoundingClientRect();
    const middle = [(left + right) / 2, (top + bottom) / 2] as const;
    const uppermost = document.elementFromPoint(...middle)?.closest(CONTROLS);
    if (uppermost && !control.contains(uppermost) && isHit(control, ...middle)) return true;
    const across = [Math.max(left, corner.left), Math.min(right, corner.right)] as const;
    const down = [Math.max(top, corner.top), Math.min(bottom, corner.bottom)] as const;
    const overlaps = across[1] - across[0] > 1 && down[1] - down[0] > 1;
    return control !== link && overlaps && isHit(control, (across[0] + across[1]) / 2, (down[0] + down[1]) / 2);
  });
  const isLinkFree = link.contains(document.elementFromPoint(corner.right - 20, corner.top + corner.height / 2));
  return [
    ...hidden.map((part) => `out of sight: ${part.getAttribute('aria-label') ?? part.textContent}`),
    ...covered.map((control) => `covered: ${control.ariaLabel ?? control.textContent}`),
    ...(isLinkFree ? [] : ['the link is covered']),
  ];
}

for (const { name, link, picture } of EMBEDS)
  test(`an embed of ${name} shows its picture, and its link covers no control`, async ({ playground: { page } }) => {
    const frame = await openInHost(page, await copyEmbedHtml(page, link));
    await expect(frame.getByRole('link', { name: 'Open in Raft Playground' })).toBeAttached();
    for (const width of WIDTHS) {
      // The HTML's `max-width` makes it narrower, and an author's `width` wider.
      await page.setViewportSize({ width, height: 640 });
      await page
        .locator('iframe')
        .evaluate((iframe, px) => iframe.setAttribute('width', px), `${Math.max(width, 800)}`);
      await expect.poll(() => frame.evaluate(() => innerWidth)).toBeGreaterThanOrEqual(width - 4);
      await expect.poll(() => frame.evaluate(findFaults, picture), { message: `at ${width} px` }).toEqual([]);
    }
  });

test('an embed of Play credits the actions by hand to the sender, and offers no tour', async ({
  playground: { page },
}) => {
  const frame = await openInHost(page, await copyEmbedHtml(page, `at=30.200&t=${encodeURIComponent(BY_HAND)}`));
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(frame.getByRole('region', { name: 'The story', exact: true })).toContainText('The sender crashed n3');
  await expect(frame.getByText('Watch from the start')).toHaveCount(0);
});
