// The frame of Play's screen: all prose can be read, the drawing stays still, and each view gets the height that it needs.
import type { Locator, Page } from '@playwright/test';
import { ELECTED, momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';
import { addStyle, expectCleanLayout } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';
import { findUnseen } from '../support/unseen.ts';

const CRASH = `raft 1
nodes 5  clerks 2  snapshot 350
by hand
@400 call c1 put color red
@600 crash leader
@620 call c1 put color blue
`;
const linkTo = (text: string): string => `#v=1&at=97.700&t=${encodeURIComponent(text)}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const heightOf = async (part: Locator): Promise<number> => Math.round((await part.boundingBox())?.height ?? 0);

test('a shared link shows its whole story, and the check notices a text out of reach', async ({ playground, page }) => {
  await playground.open(linkTo(CRASH));
  await test.step('the story is whole, and the headline is the largest text', async () => {
    await expect(button(page, 'The sender crashed the leader n2.')).toBeInViewport();
    await expect(playground.story).toContainText('The request went to n2, which has crashed.');
    await expect(page.locator('.story-current')).toBeInViewport({ ratio: 0.99 });
    const largest = (parts: Element[]): number =>
      Math.max(...parts.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)));
    const others = await page.locator('.page :not(.caption h2, .unseen, .unseen *)').evaluateAll(largest);
    expect(await page.locator('.caption h2').evaluateAll(largest)).toBeGreaterThan(others + 2);
  });

  await test.step('the check notices a hidden text, a clipped one, and a box over the cluster', async () => {
    await expect(button(page, 'Watch from the start')).toBeVisible();
    await expectCleanLayout(page, 'a shared link');
    await page.locator('.stage-grid').evaluate((grid) => {
      grid.appendChild(document.createElement('div')).id = 'box';
    });
    for (const [rule, fault] of [
      ['.caption h2 { display: none }', /^hidden: /],
      ['.caption { height: 0.5rem; overflow: hidden !important }', /^out of sight: /],
      ['.story-list p { display: none }', /^hidden: .*The request went to n2/],
      ['.story-list p { height: 1lh; overflow: hidden }', /^out of sight: .*The request went to n2/],
      ['.story-list { max-height: 3rem; overflow: clip !important }', /^out of sight: .*The request went to n2/],
      ['#box { grid-area: drawing; z-index: 1; background: white; pointer-events: none }', /^covered: n1$/],
    ] as const) {
      await addStyle(page, rule);
      expect(await findUnseen(page), rule).toContainEqual(expect.stringMatching(fault));
    }
  });
});

test('a link’s note and buttons are in sight on each screen, and all else can be reached', async ({
  playground,
  page,
}) => {
  await playground.open(linkTo(`${CRASH}@700 note Why does c1 get no answer?\n`));
  for (const screen of Object.values(SCREENS)) {
    await page.setViewportSize(screen);
    await playground.frames(8);
    await expect(page.getByRole('blockquote')).toBeInViewport({ ratio: 0.99 });
    await expect(button(page, 'Watch from the start')).toBeInViewport({ ratio: 0.99 });
    await expectCleanLayout(page, 'a shared link');
  }
});

test('neither the drawing nor the tour’s button moves when the text changes @phone', async ({ playground, page }) => {
  await playground.open(linkTo(`${CRASH}@700 note ${'Why is that? '.repeat(20)}\n`));
  await expect(button(page, 'Watch from the start')).toBeVisible();
  await page.waitForLoadState('networkidle');
  const places = async () => [
    await page.locator('.stage').boundingBox(),
    // The button is as wide as its label.
    { ...(await page.locator('.tour-buttons > button').first().boundingBox()), width: null },
  ];
  const before = await places();
  await button(page, 'Watch from the start').click();
  await button(page, 'Wait here').click();
  await expect(page.getByRole('blockquote')).toBeHidden();
  expect(await places()).toEqual(before);
});

test('the space-time diagram gets more height than the logs, until the user drags', async ({ playground, page }) => {
  await playground.open(ELECTED.link);
  const height = (): Promise<number> => heightOf(page.locator('[data-pane=view]'));
  const ofLogs = await height();
  await playground.show('Space-time');
  await expect.poll(height).toBeGreaterThan(ofLogs * 1.4);
  const byDefault = await height();
  await page.getByRole('separator', { name: /^Resize the stage/ }).press('ArrowDown');
  await expect.poll(height).toBeLessThan(byDefault);
  const dragged = await height();
  await playground.show('Logs');
  await expect.poll(height).toBe(ofLogs);
  await playground.show('Space-time');
  await expect.poll(height).toBe(dragged);
});

test('the ring keeps its form, and the request line opens from a button @phone-only', async ({ playground, page }) => {
  await playground.open(momentUntil('raft 1\nclerks 2\n', 'now >= 600').link);
  await button(page, 'Open the logs').tap();
  await expect(playground.view('Logs')).toBeVisible();
  await expect(playground.node('n1')).toBeVisible();
  await playground.frames(5);
  const middles = await page
    .locator('.ring .server .hit')
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().y));
  expect(Math.max(...middles) - Math.min(...middles)).toBeGreaterThanOrEqual(80);
  const request = page.getByRole('textbox', { name: 'Request' });
  await expect(request).toBeHidden();
  await button(page, 'Type a request').tap();
  await expect(request).toBeFocused();
  await request.fill('put color red');
  await button(page, 'Send').tap();
  await expect(playground.node('c1')).toHaveAccessibleName(/put color red/);
  await button(page, 'Type a request').tap();
  await expect(request).toBeHidden();

  await test.step('the line closes when Details opens', async () => {
    await button(page, 'Details').tap();
    await expect(button(page, 'Open the logs')).toBeVisible();
    if (await request.isHidden()) await button(page, 'Type a request').tap();
    await request.fill('put pet hamster');
    await button(page, 'Open the logs').tap();
    await expect(playground.view('Logs')).toBeVisible();
    await expect(request).toBeHidden();
    await button(page, 'Type a request').tap();
    await expect(request).toHaveValue('put pet hamster');
  });
});

test('Figure 7 opens with its seven logs @phone-only', async ({ playground, page }) => {
  await playground.open('#v=1&p=figure-7');
  await expect(button(page, 'Open the logs').getByText('n7')).toBeInViewport({ ratio: 0.99 });
  await expect(playground.node('n7')).toBeInViewport();
});
