// What the picture of the cluster tells by itself: who has which data, and who reaches whom.
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

const WRITTEN = 'raft 1\nclerks 1\ntimeout n1\nawait leader n1\ncall c1 put x 1\nawait value x=1 on servers\n';

test('servers show their own data, and the sides of a partition stand apart @phone', async ({ playground }) => {
  const { page } = playground;
  const text = `${WRITTEN}partition n4, n5 | rest\ncall c1 put x 2\nwait 100\n`;
  await playground.open(momentUntil(text, 'value x=2 on n1, n2, n3').link);
  await expect(page.locator('.stage [data-value]')).toHaveText(['x = 2', 'x = 2', 'x = 2', 'x = 1', 'x = 1']);
  await expect(page.locator('.key-note')).toHaveCount(0);
  await expect(playground.node('n4')).toHaveAccessibleName(/x = 1$/);
  await expect(page.locator('.side-heading')).toHaveText(['2 of 5: no majority', '3 of 5: a majority']);
  const middle = async (selector: string) => {
    const box = await page.locator(selector).boundingBox();
    return box ? box.x + box.width / 2 : Number.NaN;
  };
  const wall = await middle('.stage .wall');
  const places = await Promise.all([1, 2, 3, 4, 5].map((n) => middle(`[data-node="n${n}"]`)));
  expect(places.map((x) => x < wall)).toEqual([false, false, false, true, true]);
});

test('servers glide apart while time runs, and end where they stand when it is paused', async ({ playground }) => {
  const { page } = playground;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('raft 1\n@20 partition n1, n2 | rest\nwait 5000\n');
  const server = page.locator('.server').first();
  const seen = await server.evaluateHandle((element) => {
    const places = new Set([element.getAttribute('transform')]);
    new MutationObserver(() => places.add(element.getAttribute('transform'))).observe(element, { attributes: true });
    return places;
  });
  if (await playground.transport('Play').isVisible()) await playground.play();
  await playground.pastTick(80);
  const arrived = await server.getAttribute('transform');
  await playground.pause();
  await playground.standsStill();
  expect(await server.getAttribute('transform')).toBe(arrived);
  expect(await seen.evaluate((places) => places.size)).toBeGreaterThan(2);
});

test('a note names the key of servers that show only its value', async ({ playground, page }) => {
  await playground.open(momentUntil(`${WRITTEN}call c1 put x red\n`, 'value x=red on servers').link);
  await expect(page.locator('.key-note')).toHaveText(/ x$/);
});
