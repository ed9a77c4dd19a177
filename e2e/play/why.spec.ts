// "Why?" as a picture: asking, losing a message, sharing the result, and going back.
import { readFileSync } from 'node:fs';
import { bugScenario } from '../../src/content/bugs/bugScripts.ts';
import { BUG_TEXTS } from '../../src/wording/bugs/bugTexts.ts';
import { axeViolations } from '../support/axe.ts';
import { momentUntil } from '../support/engine.ts';
import { expect, type Playground, playgroundOn, test } from '../support/fixtures.ts';
import { findOverlaps, findUnreadableTexts } from '../support/looks.ts';

const SCENARIO = 'raft 1\nnodes 5 clerks 1 seed 1\nawait leader\nwait 200\ncrash n5\ncall c1 put x 1 via leader\n';
const COMMITTED = `#v=1&at=75.518&tab=logs&t=${encodeURIComponent(SCENARIO)}`;
const VERDICT = 'n2 commits entry 2, but 4 ms later. It goes through n1 instead.';

async function expectReadable(playground: Playground): Promise<void> {
  expect(await axeViolations(playground)).toEqual([]);
  expect(await findOverlaps(playground.page)).toEqual([]);
  expect(await findUnreadableTexts(playground.page)).toEqual({ small: [], cut: [] });
}

test('a value is explained, a message is lost, the link shows both futures, and Escape leads back', async ({
  playground,
  context,
}) => {
  const { page } = playground;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await playground.open(`${COMMITTED}&sel=n2`);
  const ask = page.getByRole('button', { name: 'Why does x have this value?' });
  await page.keyboard.press('Tab');
  await ask.press('Enter');
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why.getByRole('heading', { name: 'Why was entry 2 applied?' })).toBeFocused();
  await playground.atStep(73);
  await expect(why.locator('.why-row .why-number.placed')).toHaveText(['1', '2', '3', '4', '5', '6']);
  await expect(why.locator('.why-sentence').last()).toContainText('n2 commits entry 2, confirmed by 3 of 5.');

  await why.getByRole('button', { name: 'ok, n3 to n2: What if this one is lost?' }).press('Enter');
  await expect(why.getByRole('status')).toHaveText('It happens 4 ms later. It goes through n1 instead.');
  await expect(why.getByRole('region', { name: 'It’s lost' })).toContainText('lost');

  const { link } = await playground.shared();
  const theirs = playgroundOn(await context.newPage());
  await theirs.open(link.slice(link.indexOf('#')));
  await expect(theirs.page.getByRole('heading', { name: 'What if “ok” from n3 to n2 is lost?' })).toBeVisible();
  await theirs.page.getByRole('button', { name: 'Continue without it' }).click();
  expect((await theirs.shared()).text).toContain('drop n3>n2@482');
  await theirs.page.close();

  await page.keyboard.press('Escape');
  await expect(why.getByRole('heading', { name: 'Why was entry 2 applied?' })).toBeVisible();
  await page.keyboard.press('Escape');
  await playground.atStep(75);
  await expect(ask).toBeFocused();
  await expect(page.locator('.track-branch')).toHaveCount(1);
  await page.locator('.track-branch circle').click({ force: true });
  await playground.show('Script');
  await playground.hasByHand('drop n3>n2@482');
});

test('two futures can be read, exported and played', { tag: '@phone' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(`${COMMITTED}&sel=why73.2`);
  const why = page.getByRole('region', { name: 'Why?' });
  const heading = why.getByRole('heading', { name: 'Why did n2 commit entry 2?' });
  await expect(heading).toBeVisible();
  // Letters that are rounded to whole pixels would eat the space beside a 1.
  await expect(heading).toHaveCSS('text-rendering', 'geometricprecision');
  await playground.atStep(75);
  await expectReadable(playground);
  await why.getByRole('button', { name: /^ok, n3 to n2/ }).click();
  await expect(why.getByRole('status')).toHaveText(VERDICT);
  await expect(why.getByText('In both, n2 leads term 1 with commit index 2.')).toBeInViewport({ ratio: 1 });
  await expectReadable(playground);

  await page.getByRole('button', { name: 'Share this moment' }).click();
  await page.getByText('Picture or video').click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain(VERDICT);
  await page.keyboard.press('Escape');

  await why.getByRole('button', { name: 'Watch both' }).click();
  await expect(why.getByRole('region', { name: 'It arrives' })).toContainText('Delivered n3→n2');
  await expect(why.getByRole('region', { name: 'It’s lost' })).toContainText('Lost n3→n2');
});

test('a recording explains its leader by a majority, and offers no what-if', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('debug');
  await page
    .getByRole('button', { name: /example/i })
    .first()
    .click();
  await playground.node('n4').click();
  await page.getByRole('button', { name: 'Why is n4 the leader of term 1?' }).click();
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why.locator('.why-message', { hasText: 'vote ✓' }).nth(1)).toBeVisible();
  await expect(why.getByRole('button', { name: /What if/ })).toHaveCount(0);
});

test('a link to an event or a message that the run lacks says so', async ({ playground }) => {
  const status = playground.page.getByRole('region', { name: 'Why?' }).getByRole('status');
  await playground.open(`${COMMITTED}&sel=why73.99`);
  await expect(status).toContainText('This run has no such event.');
  await playground.open(`${COMMITTED}&sel=why73.2-n1>n9@3`);
  await expect(status).toHaveText('The message n1>n9@3 can’t be lost here. Pick another one.');
});

test('the offer to lose a message is in sight, and so are the titles of both futures', { tag: '@phone' }, async ({
  playground,
}) => {
  await playground.open(`${COMMITTED}&sel=why73.2`);
  const why = playground.page.getByRole('region', { name: 'Why?' });
  const offer = why.getByRole('button', { name: 'What if this one is lost?', exact: true });
  await expect(offer).toBeInViewport({ ratio: 1 });
  await offer.click();
  await expect(why.getByRole('status')).toHaveText(VERDICT);
  for (const title of ['It arrives', 'It’s lost'])
    await expect(why.locator('h3', { hasText: title })).toBeInViewport({ ratio: 1 });
  await expect(why.getByRole('region', { name: 'It’s lost' }).locator('.why-arrow.lost')).toBeInViewport();
});

test('a broken guarantee shows its key events, a click goes to the wrong decision, and a link leads back there', async ({
  playground,
  context,
}) => {
  const { page } = playground;
  const scenario = bugScenario('vote-not-durable', BUG_TEXTS['vote-not-durable']);
  await playground.open(`#v=1&at=17.50&t=${encodeURIComponent(scenario)}`);
  await page.getByRole('alert').getByRole('button', { name: 'Show' }).click();
  const why = page.getByRole('region', { name: 'Why?' });
  await expect(why.locator('.why-row.fact .why-label b')).toHaveText(['votes for n1', 'votes for n3']);
  await expect(why.locator('.why-broken')).toContainText('Broken guarantee: One Vote per Term');
  const wrong = why.locator('.why-row.wrong');
  await expect(wrong).toContainText('n2 remembers that it has voted for n1');
  await expectReadable(playground);

  const goThere = wrong.getByRole('button', { name: /^Go to/ });
  await page.keyboard.press('Tab');
  await goThere.press('Enter');
  await playground.atStep(11);
  await expect(goThere).toHaveAttribute('aria-current', 'step');
  await expect(why.locator('.why-step')).toContainText('votedFor');
  await page.keyboard.press('ArrowRight');
  await playground.atStep(12);
  await expect(wrong).toHaveClass(/before-present/);
  await page.keyboard.press('ArrowLeft');
  await playground.atStep(11);

  const { link } = await playground.shared();
  const theirs = playgroundOn(await context.newPage());
  await theirs.open(link.slice(link.indexOf('#')));
  await expect(theirs.page.locator('.why-row.wrong.present')).toBeVisible();
  await expect(theirs.page.locator('.why-row.fact')).toHaveCount(2);
  await theirs.page.getByRole('button', { name: 'Show the cluster here' }).click();
  await expect(theirs.node('n2')).toBeVisible();
  await theirs.atStep(11);
});

test('an answer that waited for the state machine says so', async ({ playground }) => {
  const text =
    'raft 1\nnodes 3  latency 10\ntimeout n1\n@100 apply n1 200; call c1 put x 1 via n1\n@120 start n1 a; start n1 b';
  await playground.open(`${momentUntil(text, 'answers of c1 = 1').link}&sel=c1`);
  await playground.page.getByRole('button', { name: /^Why / }).click();
  await expect(playground.page.getByRole('region', { name: 'Why?' })).toContainText(
    'waited 200 ms for the state machine',
  );
});
