// The ordinary logs of a real cluster in the page.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sampleLogLines } from '../../src/debug/clusterLogs/logs.fixture.ts';
import { dropFolder } from '../support/dropFolder.ts';
import { expect, test } from '../support/fixtures.ts';

test('logs that are dropped together show their elections, each with the lines of its cause', async ({
  playground,
}) => {
  const { page } = playground;
  const texts = sampleLogLines('etcd-text').map((lines) =>
    lines.join('\n').replace('wal: sync', '<img src=x> wal: sync'),
  );
  await page.goto('./');
  await playground.area('Debug my Raft');
  await expect(page.getByText(/Drop their logs/)).toBeVisible();
  await page.evaluate((logs) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([], 'empty.log'));
    for (const log of logs) dataTransfer.items.add(new File([log], 'etcd.log'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, texts);
  await expect(page.getByRole('heading', { name: '9 elections in these logs of etcd' })).toBeVisible();
  await expect(page.getByText('empty.log is empty.')).toBeVisible();

  await page.getByRole('button', { name: /^m3, term 6,/ }).click();
  await expect(page.locator('.election-row[aria-expanded=true]')).toContainText('m3 takes over from m1slow disk');
  const evidence = page.locator('.election-row + * .evidence').first();
  await expect(evidence.locator('.evidence-message')).toHaveText(/<img src=x> wal: sync duration of 7\.02/);
  await evidence.getByRole('button', { name: 'etcd.log, line 121' }).click();
  await expect(evidence.locator('.evidence-lines code')).toHaveText(texts[0]?.split('\n').slice(112, 129) ?? []);

  await playground.area('Play');
  await playground.area('Debug my Raft');
  await page.getByRole('button', { name: 'Open other files…' }).click();
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, sampleLogLines('hashicorp-text')[1]?.join('\n') ?? '');
  await expect(page.getByText('The logs of m1 and m3 are missing. They may show the cause.')).toBeVisible();
});

test('a dropped folder is read as logs, and a reload asks for large ones again', async ({
  playground,
  browserName,
}, info) => {
  test.skip(browserName !== 'chromium', 'Only Chromium lets a test drop a folder.');
  const { page } = playground;
  const folder = info.outputPath('logs');
  for (const [i, lines] of sampleLogLines('etcd-text').entries()) {
    mkdirSync(join(folder, `m${i + 1}`), { recursive: true });
    writeFileSync(join(folder, `m${i + 1}`, 'etcd.log'), lines.join('\n'));
    writeFileSync(join(folder, `m${i + 1}`, 'db'), '\0');
  }
  writeFileSync(join(folder, 'about.txt'), 'Notes');
  await page.goto('./?area=debug');
  await expect(page.getByText(/Drop their logs/)).toBeVisible();
  await dropFolder(page, folder);
  await expect(page.getByRole('heading', { name: '9 elections in these logs of etcd' })).toBeVisible();
  await expect(page.getByRole('button', { name: /^m1\/etcd\.log, line/ }).first()).toBeVisible();
  await expect(page.getByText(/^about\.txt was left out/)).toBeVisible();
  await page.reload();
  await expect(page.getByText('The page doesn’t keep files when it’s reloaded.').first()).toBeVisible();
});

const [A, B, C] = ['a1', 'b2', 'c3'].map((id) => id.repeat(8));
const etcdLine = (second: number, msg: string, fields = {}) =>
  JSON.stringify({
    level: 'info',
    ts: `2030-01-01T10:00:${second}.000Z`,
    caller: 'etcdserver/raft.go:1',
    msg,
    ...fields,
  });
const NO_MAJORITY = [
  etcdLine(10, `${A} became candidate at term 7`),
  etcdLine(11, `${A} became leader at term 7`),
  etcdLine(20, `${A} stepped down to follower since quorum is not active`),
  etcdLine(20, `${A} became follower at term 7`),
  etcdLine(22, `${A} is starting a new election at term 7`),
  ...[B, C].map((peer) => etcdLine(22, `${A} [logterm: 7, index: 9] sent MsgPreVote request to ${peer} at term 7`)),
  ...[B, C].map((peer) =>
    etcdLine(32, 'prober detected unhealthy status', {
      'remote-peer-id': peer,
      error: '<img src=x> dial tcp db.example.org:2380: connect: connection refused',
    }),
  ),
].join('\n');

test('pasted lines show why there is no leader, also after a reload, and link to a question', {
  tag: '@phone-first',
}, async ({ playground }) => {
  const { page } = playground;
  await page.goto('./?area=debug');
  await page.getByRole('button', { name: 'paste a few lines' }).click();
  await page.getByRole('textbox', { name: 'Paste the lines here' }).evaluate((field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, NO_MAJORITY);
  await expect(page.getByRole('heading', { name: 'No leader since 10:00:20.' })).toBeVisible();
  await expect(page.locator('.sketch .error')).toHaveText(['connection refused', 'connection refused']);
  await expect(page.locator('.sketch .name')).toHaveText([`${A}`, `${B}`, `${C}`]);
  await expect(page.locator('.cluster-evidence .evidence-message').last()).toContainText('<img src=x> dial tcp');

  await page.locator('.cluster-evidence button').last().press('Tab');
  await expect(page.getByRole('button', { name: 'No leader, 10:00:20, 12.0 s' })).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await expect(page.locator('.election-row[aria-expanded=true]')).toContainText(`term 7${A} leads`);

  const question = page.getByRole('link', { name: 'Why does my cluster have no leader?' });
  await expect(question).toHaveAttribute('href', '#v=1&q=no-cluster-leader');

  await page.reload();
  await page.getByRole('button', { name: 'pasted text, line 9' }).first().click();
  await expect(page.locator('.evidence-lines code')).toHaveText(NO_MAJORITY.split('\n'));
});

test('the question opens beside the report', async ({ playground }) => {
  const { page } = playground;
  await page.goto('./?area=debug');
  await expect(page.getByText(/Drop their logs/)).toBeVisible();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'etcd.log'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, NO_MAJORITY);
  const opened = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Why does my cluster have no leader?' }).click();
  await expect((await opened).getByText(/^A leader needs votes from a majority/).first()).toBeVisible();
  await expect(page.getByRole('heading', { name: 'No leader since 10:00:20.' })).toBeVisible();
});
