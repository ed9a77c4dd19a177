// A question and its answer, each as one link with a note.
import type { Page } from '@playwright/test';
import { momentUntil } from '../support/engine.ts';
import { expect, offeredLink, test } from '../support/fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const field = (page: Page) => page.getByRole('textbox', { name: 'What should they notice?' });
const START = '#v=1&t=raft+1%0Aseed+7&at=0.0';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

async function copyWithNote(page: Page, note: string) {
  await button(page, 'Share this moment').click();
  await field(page).fill(note);
  await field(page).press('Enter');
  await expect(button(page, 'Copied')).toBeVisible();
  await page.keyboard.press('Escape');
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

test('a question and its answer become a tour', { tag: '@phone' }, async ({ playground, isMobile }) => {
  const { page } = playground;
  const question = '"Why" <b>n4</b>? #1; 为什么 🤔 https://example.org';
  const headline = page.getByRole('blockquote');
  await playground.open(START);
  await playground.command('crash n4');
  const asked = await copyWithNote(page, question);
  await page.reload();
  await expect(headline).toHaveText(question);
  await expect(button(page, 'Watch from the start')).toBeHidden(); // the sender knows what was done

  await page.goto('about:blank');
  await playground.open(asked);
  if (isMobile) await page.locator('.story-newest').tap();
  await expect(button(page, 'The sender crashed n4.')).toBeInViewport();
  await expect(playground.story.locator('q')).toHaveText(question);
  if (isMobile) await button(page, 'Close the story').tap();
  await expect(headline).toHaveText(question);
  await expect(headline.locator('a, b')).toHaveCount(0);
  await page.reload();
  await expect(button(page, 'Watch from the start')).toBeVisible();
  await playground.command('restart n4');
  await expect(headline).toBeHidden();
  const answered = await copyWithNote(page, 'It is back.');

  await page.goto('about:blank');
  await playground.open(answered);
  await button(page, 'Watch from the start').click();
  await expect(headline).toHaveText(question);
  await button(page, 'Keep watching').click();
  await expect(headline).toHaveText('It is back.');
  if (isMobile) await page.locator('.story-newest').tap();
  await playground.story.getByRole('button', { name: question }).click();
  await expect(headline).toHaveText(question);
  await expect(page.locator('body')).not.toBeFocused();
});

const LATE_REPLY = `raft 1
nodes 3
timeout n1
await applied 1 on 3
call c1 put x 1
@400 expect leader
by hand
@400 note The late reply for entry 2 has just reached n1. Its matchIndex for n2 stays 2.
`;

test('the reader sees the note and the selected server’s fields', { tag: '@phone' }, async ({
  playground,
  page,
  isMobile,
}) => {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 640 });
  const { step } = momentUntil(LATE_REPLY, 'line 6');
  await playground.open(`#v=1&at=${step}.400&sel=n1&open=script&t=${encodeURIComponent(LATE_REPLY)}`);
  await expect(page.getByRole('blockquote')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.inspector .fact', { hasText: 'matchIndex' })).toBeInViewport({ ratio: 0.99 });
  const opener = isMobile ? page.locator('.story-newest') : button(page, 'The whole story');
  await opener.press('Enter');
  await expect(page.locator('.story.opened :focus')).toBeVisible();
  await button(page, 'The scenario made n1 time out.').press('Enter');
  await expect(page.locator('.story.short button:focus')).toBeVisible();
  await expect(button(page, 'Back to 0.400 s')).toBeVisible();
});

const DELAYED = `raft 1
nodes 3
timeout n1
await applied 1 on 3
delay next AppendEntries n1 > n2 100ms
call c1 put x 1
@400 expect leader
`;

test('the reader sees the note above the causes, and then the late message in the story', { tag: '@phone' }, async ({
  playground,
  page,
  isMobile,
}) => {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 640 });
  const note = 'This AppendEntries comes 100 ms late. Why does n2 still accept it?';
  const arrival = 'n1’s AppendEntries to n2 arrived 100 ms late. n2 already has the entry from n1.';
  await playground.open(`#v=1&at=${momentUntil(DELAYED, 'line 7').step}.400&t=${encodeURIComponent(DELAYED)}`);
  if (isMobile) await page.locator('.story-newest').tap();
  await playground.story.getByRole('button', { name: arrival }).click();
  await page
    .locator('.story')
    .getByRole('button', { name: /^Why\?/ })
    .click();
  const link = await copyWithNote(page, note);

  await page.goto('about:blank');
  await playground.open(link);
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why.getByRole('blockquote')).toHaveText(note);
  await expect(why.getByRole('blockquote')).toBeInViewport({ ratio: 0.99 });
  await expect(why.locator('.why-row.asked')).toBeInViewport();
  await button(page, 'Show the cluster here').click();
  await expect(
    page
      .locator('.story, .story-newest')
      .getByText(/100 ms late/)
      .filter({ visible: true })
      .first(),
  ).toBeInViewport();
});

test('a long note is refused, and stays only with its scenario', async ({ playground, page }) => {
  await playground.open(START);
  await test.step('a long note is refused and kept, and the URL appears if copying fails', async () => {
    await button(page, 'Share this moment').click();
    await field(page).fill('x'.repeat(281));
    await expect(field(page)).toHaveAccessibleDescription(/281 characters.*280/);
    await button(page, 'Copy link').click();
    await expect(field(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await button(page, 'Share this moment').click();
    await expect(field(page)).toHaveValue('x'.repeat(281));
    await field(page).fill('Short');
    const url = page.getByRole('textbox', { name: /^Link/ });
    await expect(url).toBeHidden();
    await page.evaluate(() => {
      navigator.clipboard.writeText = () => Promise.reject(new Error('blocked'));
      document.execCommand = () => false;
    });
    await button(page, 'Copy link').click();
    await expect(url).toBeFocused();
    await expect(url).toHaveValue(await offeredLink(page));
  });

  await test.step('a refused note doesn’t follow into another scenario', async () => {
    await field(page).fill('x'.repeat(350));
    await page.keyboard.press('Escape');
    await page.evaluate(() => location.assign('#v=1&p=figure-8&at=20.100'));
    await expect(page).toHaveTitle(/Figure 8/);
    await button(page, 'Share this moment').click();
    await expect(field(page)).toHaveValue('');
  });
});
