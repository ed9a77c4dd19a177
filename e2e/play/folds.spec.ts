// A fold of Play's logs opens as a list.
import { axeViolations } from '../support/axe.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

// Entry 1 is the leader's no-op, and entry i has the command vi.
const COMMANDS = Array.from({ length: 300 }, (_, i) => `start n1 v${i + 2}`).join('\n');
const TEXT = `raft 1\nnodes 3  snapshot 90000\ntimeout n1\nawait leader n1\n${COMMANDS}\nwait 2000\n`;
const link = (): string => `${momentUntil(TEXT, 'n3.lastApplied >= 301').link}&open=details`;

test('any of 300 commands is a click and a scroll away, and the list keeps its place @phone', async ({
  playground,
  page,
  hasTouch,
}) => {
  await playground.open(link());
  const press = hasTouch ? 'tap' : 'click';
  await page.locator('[data-row=n1] [data-fold]').first()[press]();
  const list = page.locator('.fold-list');
  const row = list.getByRole('option', { name: /^137 t1 .*v137.* applied$/ });
  await expect(list.getByRole('option').first()).toBeVisible();
  expect(await axeViolations(playground, '.inspector')).toEqual([]);
  const box = (await list.boundingBox())!;
  const start = (await list.getByRole('option').first().boundingBox())!;
  await expect(list.getByRole('option').nth(4)).toBeInViewport({ ratio: 0.9 });
  const firstIndex = Number(await list.locator('.fold-index').first().textContent());
  const distance = (137 - firstIndex - 1) * start.height;
  if (hasTouch) await list.evaluate((element, by) => element.scrollBy(0, by), distance);
  else {
    await page.mouse.move(box.x + 50, box.y + 20);
    await page.mouse.wheel(0, distance);
  }
  await expect.poll(() => list.evaluate(({ scrollTop }) => scrollTop)).toBe(distance);
  await expect(row).toBeInViewport({ ratio: 0.9 });
  expect(await list.getByRole('option').count()).toBeLessThan(60);
  const before = await row.boundingBox();
  await row[press]();
  await expect(page.getByRole('heading', { name: 'Entry 137' })).toBeVisible();
  await page.getByRole('button', { name: 'Back to entries' })[press]();
  await expect.poll(() => row.boundingBox()).toEqual(before);
});

test('the arrow keys pass a fold in one step, and Enter leads through its list', async ({ playground, page }) => {
  await playground.open(link());
  await page.keyboard.press('Tab'); // after a click, the arrow keys move through time
  await page.locator('.entry[tabindex="0"]').press('Home');
  const fold = page.locator('[data-row=n1] [data-fold]').first();
  if (await page.locator('[data-entry="n1@1"]').count()) await page.keyboard.press('ArrowRight');
  await expect(fold).toBeFocused();
  expect(await axeViolations(playground, '.logs')).toEqual([]);
  const last = Number((await fold.getAttribute('data-fold'))?.split('@')[1]);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator(':focus')).toHaveAttribute('aria-colindex', `${last + 2}`);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  const list = page.locator('.fold-list');
  await expect(list).toBeFocused();
  for (const key of ['End', 'ArrowUp', 'ArrowUp']) await page.keyboard.press(key);
  const row = list.getByRole('option', { selected: true });
  await expect(row).toContainText(`v${last - 2}`);
  await expect(row).toBeInViewport({ ratio: 0.9 });
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: `Entry ${last - 2}` })).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(row).toContainText(`v${last - 2}`);
  await test.step('after scrolling away, Enter picks a row that is in sight', async () => {
    await list.evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
    await expect(row).not.toContainText(`v${last - 2}`);
    await expect(row).toBeInViewport({ ratio: 0.4 });
    const index = await row.locator('.fold-index').textContent();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: `Entry ${index}` })).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(list).toBeFocused();
  });
  await page.keyboard.press('Escape');
  await expect(fold).toBeFocused();
});

test('every cell of the grid has the columns of the heading above it', async ({ playground, page }) => {
  const text = 'raft 1\nnodes 3  snapshot 2000\nawait leader\nworkload\nwait 900\ncrash any follower\nwait 9000\n';
  await playground.open(momentUntil(text, 'leader.commitIndex >= 70').link);
  await expect(page.locator('.log-row .snapshot-box').first()).toBeVisible();
  const [head = [], ...rows] = await page.locator('.log-scroller [role=row]').evaluateAll((all) =>
    all.map((row) =>
      [...row.querySelectorAll('[role=gridcell], [role$=header]')].map((cell) => ({
        from: Number(cell.ariaColIndex),
        to: Number(cell.ariaColIndex) + Number(cell.ariaColSpan ?? 1),
        x: cell.getBoundingClientRect().left,
      })),
    ),
  );
  expect(head.map(({ from }) => from)).toEqual([1, ...head.slice(0, -1).map(({ to }) => to)]);
  for (const { from, x } of rows.flat())
    expect(Math.abs(x - (head.find((one) => one.from === from)?.x ?? NaN))).toBeLessThan(10);
});
