// The chart of a measurement, and the ways to it and from it.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { axeViolations } from '../support/axe.ts';
import { expect, offeredLink, rewrite, test } from '../support/fixtures.ts';

/** The value is the time itself, so the page's clock shows it. */
const TEXT = `raft 1
nodes 3
vary election 150..300 | election 600..900
await leader
measure took = now
wait 50
end
`;

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const picked = (page: Page) => page.getByRole('region', { name: 'The picked run' });
const isDone = (page: Page, runs: string) => expect(page.getByText(`${runs} runs in all`)).toBeVisible();

async function openChart(page: Page, runs: number, text = TEXT, query = ''): Promise<void> {
  await page.goto(`./${query}#v=1&runs=${runs}&t=${encodeURIComponent(text)}`);
  await isDone(page, `${2 * runs}`);
}

async function pickedMs(page: Page): Promise<number> {
  const headline = String(await picked(page).getByRole('heading').textContent());
  return Number(/^took: (\d+)\sms$/.exec(headline)?.[1]);
}

/** Opens the address as somebody else would, without the tab's saved state. */
async function reopen(page: Page): Promise<void> {
  const address = page.url();
  await page.goto('about:blank');
  await page.goto(address);
}

async function save(page: Page, name: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await download.path());
}

test('every dot opens the run that had its value', async ({ playground }) => {
  const { page } = playground;
  await openChart(page, 4, TEXT.replace('600..900', '400..600'));
  const values: number[] = [];
  for (const plot of await page.locator('.chart-plot svg').all()) {
    const paths = await plot.locator('.chart-dots').evaluateAll((all) => all.map((one) => one.getAttribute('d')));
    for (const [, x, y] of paths.join('').matchAll(/M([\d.]+) ([\d.]+)/g)) {
      await plot.click({ position: { x: Number(x), y: Number(y) } });
      const ms = await pickedMs(page);
      values.push(ms);
      await button(page, 'Open this run').click();
      await expect(playground.inRole('leader')).toHaveCount(1);
      await expect.poll(() => playground.tick()).toBe(ms);
      await button(page, 'Show the chart').click();
      await isDone(page, '8');
    }
  }
  await button(page, 'Save or share').click();
  const lines = (await save(page, 'CSV')).toString().trim().split('\r\n').slice(1);
  expect(values).toHaveLength(8);
  expect(lines.map((line) => Number(line.split(',')[2])).sort()).toEqual(values.sort());
});

test('a chart is a link and a picture, and works by screen reader and keyboard', async ({ playground }) => {
  const { page } = playground;
  await openChart(page, 10);
  await expect(picked(page)).toContainText('was elected in term');
  await expect(page.getByRole('columnheader')).toContainText(['election', 'took', 'median', '95 %', 'slowest']);
  expect(await axeViolations(playground)).toEqual([]);

  await test.step('the keyboard opens the slowest run of a row, and Back returns to the chart', async () => {
    const slowest = page.getByRole('row', { name: /^150\.\.300/ }).getByRole('button', { name: /slowest/ });
    await slowest.press('Enter');
    await expect(picked(page)).toContainText('election 150..300');
    const ms = await pickedMs(page);
    await expect(slowest).toHaveText(`${ms} ms`);
    await button(page, 'Open this run').press('Enter');
    await expect.poll(() => playground.tick()).toBe(ms);
    await expect(playground.inRole('leader')).toHaveCount(1);
    await page.goBack();
    await isDone(page, '20');
    expect(await pickedMs(page)).toBe(ms);
  });

  await button(page, 'More runs').click();
  await isDone(page, '400');
  const medians = await page.getByRole('button', { name: /median/ }).allTextContents();
  await button(page, 'Save or share').click();
  const link = await offeredLink(page);
  const svg = (await save(page, 'SVG')).toString();
  for (const text of [...medians, 'All times are simulated.']) expect(svg).toContain(text);
  const [slide, notes] = await Promise.all(
    ['.chart-slide', '.chart-slide .chart-notes'].map((part) => page.locator(part).boundingBox()),
  );
  expect(slide && notes && (notes.y - slide.y) / slide.height).toBeGreaterThan(0.85);
  expect((await save(page, 'PNG')).subarray(1, 4).toString()).toBe('PNG');
  await page.goto('about:blank');
  await page.goto(link);
  await isDone(page, '400');
  await expect(page.getByRole('button', { name: /median/ })).toHaveText(medians);
});

test('"Measure this" takes the present settings, and its text can be edited', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nnodes 3  election 200..400\n');
  await playground.menu('Measure this');
  await expect(page.getByRole('rowheader')).toContainText(['100..200', '200..400', '400..800', '800..1600']);
  await page.getByRole('combobox', { name: 'Measure' }).selectOption('Time of a read');
  await expect(page.getByRole('rowheader')).toContainText(['through the log', 'with ReadIndex', 'with a lease']);
  await reopen(page);
  await expect(page.getByRole('combobox', { name: 'Vary' })).toHaveValue('reads');
  await isDone(page, '600');
  await button(page, /median: pick/)
    .last()
    .click();
  await button(page, 'Side by side').click();
  const pair = page.getByRole('dialog');
  await expect(pair.locator('[data-node="n3"]')).toHaveCount(2);
  await expect(pair.getByRole('heading', { level: 3 })).toContainText([
    'with a lease, Time of a read',
    'with ReadIndex, Time of a read',
  ]);
  await page.keyboard.press('Escape');
  await button(page, 'Edit the text').click();
  const editor = page.getByRole('textbox', { name: 'Scenario text' });
  await expect(editor).toContainText('nodes 3');
  await rewrite(editor, 'raft 1\nmeasur took = now');
  await expect(page.getByRole('dialog').getByRole('status')).toContainText('Line 2:');
  await rewrite(editor, TEXT);
  await button(page, 'Measure').click();
  await isDone(page, '400');
  await button(page, 'Close').click();
  await expect(playground.node('n1')).toBeVisible();
  await page.goBack();
  await isDone(page, '400');
});

test('marks unfinished and unsafe runs, and stops when asked', async ({ playground }) => {
  const { page } = playground;
  const text = `raft 1
nodes 3  latency 10
vary election 5..6  heartbeat 2 | bug vote-twice
timeout n1, n2
await leader within 300
wait 30
measure took = now
`;
  await page.goto(`./#v=1&runs=10000&t=${encodeURIComponent(text)}`);
  await expect(page.getByRole('rowheader')).toContainText(['unfinished', 'unsafe']);
  await button(page, 'Stop').click();
  await expect(button(page, 'Continue')).toBeVisible();
  await button(page, /slowest: pick/)
    .last()
    .click();
  await expect(picked(page)).toContainText('This run breaks a guarantee.');
  await button(page, 'none, median: pick this run').click();
  await expect(picked(page)).toContainText('Didn’t finish');
  await page.goto('./#v=1&chart=measure-reads&runs=10001');
  await expect(page.getByText(/at most 10.?000 seeds for each row/)).toBeVisible();
});

test('an embedded chart has a way back from a run', async ({ playground }) => {
  const { page } = playground;
  await openChart(page, 5, TEXT, '?embed');
  await button(page, 'Open this run').click();
  await expect(playground.inRole('leader')).toHaveCount(1);
  await button(page, 'Chart').click();
  await isDone(page, '10');
});

test('a lesson, a question, the search and a scenario lead to a chart', async ({ playground }) => {
  const { page } = playground;
  const shows = (name: string) => expect(page.getByRole('main').getByRole('heading', { name })).toBeVisible();
  await playground.open('#v=1&p=split-votes&stop=7');
  await button(page, 'See thousands of runs in one chart').click();
  await shows('How much randomness an election needs');
  await expect(page.getByText('paper 141 ms')).toBeVisible();
  await page.goto('./#v=1&q=failover-time');
  await shows('How long is the cluster without a leader after a crash?');
  await expect(page.getByRole('table', { name: 'Time without a leader in each row' })).toBeVisible();
  await playground.command('The time of three kinds of read');
  await shows('The time of three kinds of read');
  await playground.open(`#v=1&at=0.0&t=${encodeURIComponent(TEXT)}`);
  await button(page, 'Show the chart').click();
  await isDone(page, '400');
});

test('the address has the measure and the picked dot', async ({ playground: { page } }) => {
  await page.goto('./#v=1&chart=measure-continents&runs=10');
  await isDone(page, '30');
  await button(page, 'New terms').click();
  await button(page, /median: pick/)
    .first()
    .click();
  await expect(page).toHaveURL(/measure=terms&dot=1\.\d+$/);
  const header = String(await picked(page).locator('header').textContent());
  await reopen(page);
  await expect(picked(page).locator('header')).toHaveText(header);
});

test('the slowest run of all is picked, and its picture begins at the crash', async ({ playground: { page } }) => {
  await page.goto('./#v=1&chart=measure-randomness&runs=100');
  await isDone(page, '400');
  await expect(picked(page).getByRole('heading')).toHaveText('Time without a leader: 1.78 s');
  await expect(picked(page).locator('.chart-election')).toContainText(['2', '3', '4']);
  await button(page, 'Open this run').click();
  await page.locator('.notice', { hasText: '1.78' }).getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByText('The measured time is 1.78 s.')).toBeVisible();
  await expect(page.locator('.why-row').first()).toContainText('n1 crashes');
  await expect(page.locator('.why-row').first()).toBeInViewport();
});

test('a chart without any needless election says so, and offers lost messages', async ({ playground }) => {
  const { page } = playground;
  await playground.open('raft 1\nnodes 3\n');
  await playground.menu('Measure this');
  await page.getByRole('combobox', { name: 'Measure' }).selectOption('terms');
  await expect(page.getByRole('combobox', { name: 'Vary' })).toHaveValue('loss');
  await page.getByRole('combobox', { name: 'Vary' }).selectOption('PreVote');
  await button(page, 'Try it with lost messages').click();
  await expect(page.getByText('30% of messages lost')).toBeVisible();
  await expect(button(page, /highest: pick/).first()).toHaveText(/^[1-9]/);
});

test('an open tab offers a reload for a chart that it doesn’t know, and keeps the link', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=9.202');
  await page.goto('./#v=1&chart=measure-later');
  await Promise.all([page.waitForEvent('load'), button(page, 'Reload the page').click()]);
  await expect(page.getByRole('alert')).toContainText('chart=measure-later');
});

test('"Measure this" returns to its form after an edited text, and keeps that text', async ({ playground, page }) => {
  await playground.open('raft 1\nnodes 3\n');
  await playground.menu('Measure this');
  await button(page, 'Edit the text').click();
  const editor = page.getByRole('textbox', { name: 'Scenario text' });
  await rewrite(editor, TEXT);
  await button(page, 'Measure').click();
  await isDone(page, '400');
  await button(page, 'Close').click();
  await playground.menu('Measure this');
  await expect(page.getByRole('combobox', { name: 'Vary' })).toBeVisible();
  await button(page, 'Edit the text').click();
  await expect(editor).toContainText('600..900');
});
