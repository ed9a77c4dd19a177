// The page in Chinese: every stop, area, view and dialog has no English, and no cut or covered text.
// With E2E_PICTURES=folder, a screenshot of each is saved there.
import type { Page } from '@playwright/test';
import { hasChineseFont } from '../../scripts/setup.mjs';
import { byBreadth } from '../../scripts/suites.ts';
import { CHAPTERS } from '../../src/content/lessons/lessons.ts';
import { sampleLogLines } from '../../src/debug/clusterLogs/logs.fixture.ts';
import { t } from '../../src/translations/translate.ts';
import { PAGE_AREAS } from '../../src/ui/store/areas.ts';
import type { DialogId } from '../../src/ui/store/store.ts';
import { englishIn, inChinese, readInChinese, zh } from '../support/chinese.ts';
import { momentAfter, presetAt } from '../support/engine.ts';
import { EVENTFUL, expect, type Playground, test } from '../support/fixtures.ts';
import { findOverlaps, findUnreadableTexts } from '../support/looks.ts';

const PICTURES = process.env.E2E_PICTURES;

test.use({ locale: 'zh-CN' });

// Without a font, these tests would measure empty boxes.
test.skip(
  !hasChineseFont(),
  'A Chinese font is missing. Run `npm run setup`, or install fontconfig and Noto Sans CJK.',
);

/** In a long history, the calls scroll under the clients' names, in every language. */
const CALL_UNDER_NAME = /^(get|put|append|join) .* \/ c\d+$/;

/** Adds what is wrong with the page now. The test goes on, and fails at its end. */
async function look({ page, frames }: Playground, place: string): Promise<void> {
  const faults = async () => {
    await frames(2);
    const covered = (await findOverlaps(page)).filter(
      (pair) => place !== 'shards-操作历史' || !CALL_UNDER_NAME.test(pair),
    );
    return { english: await englishIn(page), covered, cut: (await findUnreadableTexts(page)).cut };
  };
  // A view is laid out after it has been measured.
  await expect
    .configure({ soft: true })
    .poll(faults, { message: place })
    .toEqual({ english: [], covered: [], cut: [] });
  if (PICTURES) await page.screenshot({ path: `${PICTURES}/${test.info().project.name}-${place}.jpg`, quality: 85 });
}

// The chapters take turns on the two screens. learn/stops.spec.ts has every stop in English.
for (const [i, chapter] of CHAPTERS.entries()) {
  if (!PICTURES && i % byBreadth({ sample: 3, full: 1 }) !== 0) continue;
  test(`every stop is in Chinese: ${chapter.id}`, { tag: i % 2 ? [] : '@phone-only' }, async ({ playground }) => {
    await readInChinese(playground.page, chapter, i % 2 ? 4 : 3, (place) => look(playground, place));
  });
}

/** Runs an action by the palette. */
async function run(page: Page, label: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: zh('Ask about Raft, or search') }).fill(label);
  await page.getByRole('option').filter({ hasText: label }).first().click();
}

async function openArea(page: Page, id: string): Promise<void> {
  if (id === 'test') return run(page, zh('Show MIT’s lab tests'));
  const name = inChinese(() => t(PAGE_AREAS.find((area) => area.id === id)?.label ?? PAGE_AREAS[0].label));
  await page.locator('.topbar-area').click();
  await page
    .getByRole('menuitemradio', { name: new RegExp(`^${name}`) })
    .first()
    .click();
}

async function lookAtViews(playground: Playground, place: string): Promise<void> {
  const { page } = playground;
  const button = page.locator('.view-row .title-button');
  const items = page.locator('.view-menu').getByRole('menuitemradio');
  await button.click();
  await expect(items.first()).toBeVisible();
  await look(playground, `${place}-views`);
  const names = await items.evaluateAll((all) => all.map(({ ariaLabel }) => String(ariaLabel)));
  const sideTabs = await page.locator('.side-column [role=tab]').all();
  expect(names.length + sideTabs.length).toBeGreaterThan(3);
  for (const [i, name] of names.entries()) {
    if (i > 0) await button.click();
    await items.nth(i).click();
    await expect(playground.view().locator('> *').first()).toBeVisible();
    await look(playground, `${place}-${name}`);
  }
  for (const tab of sideTabs.toReversed()) {
    await tab.click();
    await expect(page.locator('[data-side-view] > *').first()).toBeVisible();
    await look(playground, `${place}-${await tab.innerText()}`);
  }
}

const BROKEN = momentAfter(EVENTFUL, 'violation').link;

for (const [place, link, tag] of [
  ['cluster', BROKEN, []],
  ['shards', presetAt('join-and-leave', 900).link, []],
  ['job', presetAt('word-count', 120).link, '@phone-only'],
] satisfies [string, string, string | string[]][]) {
  test(`every view is in Chinese: ${place}`, { tag }, async ({ playground }) => {
    await playground.open(link);
    await playground.showDetails();
    await playground.page.locator('[data-node]').first().dispatchEvent('click');
    await lookAtViews(playground, place);
    await playground.open(`${link}&tab=step`);
    await expect(playground.page.locator('.step-panel')).toBeVisible();
    await look(playground, `${place}-step`);
  });
}

test('every area is in Chinese, also with a recording @phone-only', async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  for (const [area, sign] of [
    ['play', '.transport'],
    ['build', '.build-cluster :is([data-node], [data-entry])'],
    ['test', 'table'],
    ['debug', '.debug-drop'],
  ] as const) {
    await openArea(page, area);
    await expect(page.locator(sign).first()).toBeVisible();
    await look(playground, area);
  }
  await page.getByRole('button', { name: '打开一个示例' }).click();
  await expect(page.locator('.view-row .title-button')).toBeVisible();
  await lookAtViews(playground, 'recording');
  await run(page, zh('Search for bugs'));
  await expect(page.getByRole('tab', { name: zh('Search for bugs'), selected: true })).toBeVisible();
  await look(playground, 'search');
  await run(page, zh('Write a lesson'));
  await expect(page.locator('.cm-editor')).toBeVisible();
  await look(playground, 'write');
  await page.evaluate((logs) => {
    const dataTransfer = new DataTransfer();
    for (const lines of logs) dataTransfer.items.add(new File([lines.join('\n')], 'etcd.log'));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, sampleLogLines('etcd-text'));
  await expect(page.locator('.cluster-logs')).toBeVisible();
  await look(playground, 'cluster-logs');
});

/** How each dialog is opened: by an action of the palette, or in a way of its own. */
const DIALOGS: Readonly<Record<DialogId, string | ((page: Page) => Promise<unknown>)>> = {
  settings: 'Set up the cluster',
  bug: 'Add a bug',
  share: 'Share this moment',
  help: 'Show help and keyboard shortcuts',
  compare: 'Compare without bugs',
  until: 'Breakpoints…',
  job: 'Start a MapReduce job',
  rule: 'Change a rule in JavaScript',
  work: 'Save or load your work',
  grade: 'Grade homework',
  palette: (page) => page.keyboard.press('ControlOrMeta+k'),
  async scenarios(page) {
    await page.locator('.scenario-button').click();
    await page.getByRole('menuitem', { name: /搜索/ }).click();
  },
  code: (page) => page.goto(`./#v=1&t=${encodeURIComponent('raft 1\nrule grantVote {\n  return true;\n}\n')}`),
  async handIn(page) {
    await run(page, zh('Go to Build'));
    await page.locator('.task .cm-content').fill('return 3;');
    await page.getByRole('button', { name: zh('Hand in…') }).click();
  },
  async print(page) {
    await page.goto('./#v=1&p=one-server&stop=1');
    await expect(page.locator('.lesson-dots [aria-current=step]')).toBeAttached();
    await page.keyboard.press('ControlOrMeta+p');
    await expect(page.locator('.paper.ready')).toBeAttached();
  },
};

test('every dialog and menu is in Chinese @phone-only', async ({ playground }) => {
  const { page } = playground;
  await playground.open(BROKEN);
  for (const [name, open] of Object.entries({
    language: () => page.getByRole('button', { name: zh('Language') }).click(),
    page: () => page.getByRole('button', { name: zh('Menu'), exact: true }).click(),
    server: () => playground.node('n2').click({ button: 'right' }),
    ...DIALOGS,
  })) {
    await (typeof open === 'string' ? run(page, zh(open)) : open(page));
    const opened = page.locator(name in DIALOGS ? 'dialog[open], [role=dialog]' : '.menu:visible');
    await expect(opened).toHaveCount(1);
    await expect(opened.locator('button, input, [role^=menuitem]').last()).toBeAttached();
    if (name === 'compare') await expect(opened.locator('[data-node]').first()).toBeVisible();
    await look(playground, `open-${name}`);
    await page.keyboard.press('Escape');
    await expect(opened).toHaveCount(0);
  }
});

test('an answer is in Chinese @phone-only', async ({ playground }) => {
  await playground.open('#v=1&q=figure-8');
  await look(playground, 'answer');
});
