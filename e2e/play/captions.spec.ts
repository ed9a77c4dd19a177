// A scenario's captions are the story's headings, and lead to their moments.
import { expect, test } from '../support/fixtures.ts';

test('one click reaches part (c) of Figure 8, and End its end', { tag: '@phone' }, async ({
  playground,
  page,
  isMobile,
}) => {
  await playground.open('#v=1&p=figure-8');
  await expect(page.locator('.track-note')).toHaveCount(9);
  await expect(page.getByText('not yet run')).toBeVisible();
  if (isMobile) await page.locator('.story-newest').click();
  await playground.story.getByRole('button', { name: /^\(c\)/ }).click();
  await playground.atStep(151);
  await page.keyboard.press('End');
  await playground.atStep(313);
});

test('the story is one Tab stop, and its rows follow the arrow keys', async ({ playground, page }) => {
  await playground.open('#v=1&p=figure-8&at=151.680');
  const { story } = playground;
  const row = (name: RegExp) => story.getByRole('button', { name });
  await expect(row(/^\(d\)/)).toBeAttached();
  await story.focus();
  await page.keyboard.press('ArrowDown');
  await expect(row(/^\(c\)/)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await playground.pastTick(880);
  await expect(story.locator('.story-current')).toContainText('n1 has crashed again');
  for (const key of ['Tab', 'Shift+Tab']) {
    await story.focus();
    await page.keyboard.press('ArrowDown');
    await expect(row(/^n1 has crashed again/)).toBeFocused();
    await page.keyboard.press(key);
    expect(await story.evaluate((list) => list.matches(':focus-within'))).toBe(false);
  }
});

test('a click on a deletion shows the entry before it goes', { tag: '@phone' }, async ({
  playground,
  page,
  isMobile,
}) => {
  await playground.open('#v=1&p=figure-8&at=313.1480');
  if (isMobile) await page.locator('.story-newest').click();
  await playground.story.getByRole('button', { name: /^n1 deleted/ }).click();
  await expect(page.locator(isMobile ? '.story-newest' : '.story-list button[aria-current]')).toContainText(
    'n1 deleted',
  );
  if (isMobile) return;
  const entry = playground.view('Logs').getByText('t2', { exact: true });
  await expect(entry).toHaveCount(1);
  await playground.transport('One step forward').click();
  await expect(entry).toHaveCount(0);
});

test('a link with a bug opens at the story’s end, which names one guarantee', async ({ playground, page }) => {
  const text = `raft 1\nnodes 5 clerks 2 seed 1001 bug no-log-check\ntimeout n1\nawait applied 1 on 5\nby hand
@200 crash n3\n@300 call c1 put seat alice\n@600 restart n3\n@600 timeout n3`;
  await playground.open(`#v=1&at=200.0&t=${encodeURIComponent(text)}`);
  await expect(playground.story).not.toContainText('no-log-check');
  await expect(playground.story.getByText(/guarantee/i)).toHaveText([
    'The guarantee “Leader Completeness” was broken.',
  ]);
  await expect(page.locator('.story-current li').last()).toBeInViewport({ ratio: 0.9 });
});
