// The History tab: a read from the past is found, and one gets to it and from it into the cluster.
import type { Locator } from '@playwright/test';
import { expect, type Playground, test } from '../support/fixtures.ts';

/** n1 has been cut off, and answers a read with a value that has been replaced. */
const STALE = `raft 1
clerks 2
bug local-read
timeout n1
await leader n1
call c1 put x old
await value x=old on servers
wait 100
partition n1, c1 | n2, n3, n4, n5, c2
await leader n2, n3, n4, n5
call c2 put x new
await answered c2
wait 100
call c1 get x
await answered c1
end
`;

/** Opens the history in which a read has come from the past. */
async function openStaleRead({ open, page, show }: Playground): Promise<Locator> {
  await open(`#v=1&at=335.1303&t=${encodeURIComponent(STALE)}`);
  await show('History');
  return page.getByRole('region', { name: 'History' });
}

test('says that a read from the past is not linearizable, and goes there', { tag: '@phone' }, async ({
  playground,
  isMobile,
}) => {
  const { page } = playground;
  const history = await openStaleRead(playground);
  await expect(history).toContainText('Not linearizable: these 3 answers contradict each other.');
  // Above an open view, a phone has room for one alarm.
  await expect(
    page.getByRole('alert').filter({ hasText: isMobile ? 'Broken' : 'History not linearizable' }),
  ).toBeVisible();
  const before = await playground.step();
  await history.getByRole('button', { name: 'Go to the first error' }).click();
  await expect.poll(() => playground.step()).toBeLessThan(before);
  const stale = history.getByRole('button', { name: /^c1: get x.*answered old by n1.*contradicts other answers$/ });
  await expect(stale).toHaveAttribute('aria-pressed', 'true');
  // Each of the calls that contradict one another can be got to, wherever its bar is.
  const others = history.getByRole('button', { name: /^Go to c\d: / });
  await expect(others).toHaveText(['put x old', 'put x new', 'get x → old']);
  await others.first().click();
  const first = history.getByRole('button', { name: /^c1: put x old.*contradicts other answers$/ });
  await expect(first).toHaveAttribute('aria-pressed', 'true');
  await others.last().click();
  await history.getByRole('button', { name: 'n1', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'n1', exact: true })).toBeVisible();
});

test('has a readable bar for each call, in its clerk’s lane and in order, which explains the call and leads to it', async ({
  playground,
}) => {
  const { page } = playground;
  const history = await openStaleRead(playground);
  const bars = history.getByRole('button', { name: /^c\d: .*, sent at/ });
  await expect(bars).toHaveCount(3);
  const boxOf = async (name: RegExp) => {
    const bar = page.getByRole('button', { name });
    const isCut = await bar.evaluate((element) => element.scrollWidth > element.clientWidth);
    return { ...(await bar.boundingBox()), isCut };
  };
  const [first, second, third] = [
    await boxOf(/^c1: put x old/),
    await boxOf(/^c2: put x new/),
    await boxOf(/^c1: get x/),
  ];
  expect([first, second, third].map(({ isCut }) => isCut)).toEqual([false, false, false]);
  expect(first.y).toBe(third.y);
  expect(second.y).toBeGreaterThan(first.y ?? 0);
  const ends = [first, second, third].flatMap(({ x = 0, width = 0 }) => [x, x + width]);
  expect(ends).toEqual(ends.toSorted((a, b) => a - b));

  await test.step('the pointer over a call shows the longest order that explains answers', async () => {
    await expect(history).toContainText('Not linearizable');
    const [old, put, get] = [/^c1: put x old/, /^c2: put x new/, /^c1: get x/].map((name) =>
      history.getByRole('button', { name }),
    );
    await put?.hover();
    await expect(put ?? history).toHaveAttribute('data-ordered', 'true');
    await expect(old ?? history).toHaveAttribute('data-ordered', 'true');
    await expect(get ?? history).toHaveAttribute('data-ordered', 'false');
    for (const place of ['1', '2']) await expect(history.getByText(place, { exact: true })).toBeVisible();
    await expect(page.getByText('x: old → new')).toBeVisible();
    await get?.hover();
    await expect(old ?? history).toHaveAttribute('data-ordered', 'false');
    await expect(page.getByText('This answer contradicts the others.')).toBeVisible();
  });

  await test.step('a call leads to its moment, its entry in the log and the leader that answered', async () => {
    await history.getByRole('button', { name: /^c2: put x new/ }).click();
    await expect(page.getByRole('heading', { name: 'put x new', exact: true })).toBeVisible();
    await history.getByRole('button', { name: 'Log entry' }).click();
    await expect(page.getByRole('heading', { name: /^Entry 4/ })).toBeVisible();
    // The other ways from the call stay open.
    await history.getByRole('button', { name: 'n3', exact: true }).click();
    await expect(page.getByRole('heading', { name: 'n3' })).toBeVisible();
    const before = await playground.step();
    await history.getByRole('button', { name: 'Go to this moment' }).click();
    await expect.poll(() => playground.step()).toBeLessThan(before);
    const answered = history.getByRole('button', { name: /^c2: put x new.*answered ok by n3/ });
    await expect(answered).toHaveAttribute('aria-pressed', 'true');
  });
});

test('is walked by keyboard', async ({ playground }) => {
  const { page } = playground;
  await openStaleRead(playground);
  await expect(page.getByText(/^Not linearizable/)).toBeVisible();
  const step = await playground.step();
  await page.getByRole('button', { name: /^c1: get x/ }).focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('button', { name: /^c2: put x new/ })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /^c2: put x new/ })).toHaveAttribute('aria-pressed', 'true');
  await page.getByRole('button', { name: 'Log entry' }).click();
  await expect(page.getByRole('heading', { name: /^Entry / })).toBeVisible();
  expect(await playground.step()).toBe(step);
});

test('says of a sound cluster that its history is linearizable', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=storm&at=1500.4000');
  await expect(page.getByText('All guarantees hold')).toBeVisible();
  await playground.show('History');
  await expect(page.getByText(/^Linearizable: all \d+ answers/)).toBeVisible();
  const get = page.getByRole('button', { name: /^c\d: get (k\d|pet|city|color)/ }).last();
  await get.hover();
  await expect(get).toHaveAttribute('data-ordered', 'true');
  await expect(page.locator('.call-rank').last()).toHaveText(/^\d+$/);
});
