// Whether everybody can use the page: axe looks at every view and every dialog, on desktop and phone.
import { GO_SOURCE, SEND_LINE, traceWithFindingIn } from '../../src/debug/cli/trace/source.fixture.ts';
import { axeViolations } from '../support/axe.ts';
import { momentAfter } from '../support/engine.ts';
import { EVENTFUL, expect, test } from '../support/fixtures.ts';

const BROKEN = momentAfter(EVENTFUL, 'violation');

/** Dialogs by what the palette calls them, with their own names. */
const DIALOGS = {
  'Share this moment': 'Share this moment',
  'Set up the cluster': 'Set up the cluster',
  'Add a bug': 'Add a bug',
  'Breakpoints…': 'Breakpoints',
  'Show help and keyboard shortcuts': 'Help',
};

test('every view', { tag: '@phone-first' }, async ({ playground }) => {
  await playground.open(`${BROKEN.link}&sel=n1`);
  await test.step('the whole page', async () => expect(await axeViolations(playground)).toEqual([]));
  for (const name of new Set(['Events', 'Story', ...(await playground.views())])) {
    await test.step(name, async () => {
      await playground.show(name);
      await expect(playground.view(name)).not.toBeEmpty();
      expect(await axeViolations(playground, `[data-view="${name}"], [data-side-view="${name}"]`)).toEqual([]);
    });
  }
});

test('every area', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=one-server&stop=4');
  await expect(page.getByRole('list', { name: 'Answers' })).toBeVisible();
  await test.step('a question of a lesson', async () => expect(await axeViolations(playground)).toEqual([]));
  await playground.area('Debug my Raft');
  await expect(page.getByRole('main')).not.toBeEmpty();
  await test.step('Debug my Raft', async () => expect(await axeViolations(playground)).toEqual([]));
  const buffer = Buffer.from(traceWithFindingIn('raft/raft.go'));
  await page.locator('.debug-drop input').setInputFiles({ name: 'a.ndjson', mimeType: 'text/plain', buffer });
  await page
    .getByLabel('choose raft/raft.go')
    .setInputFiles({ name: 'raft.go', mimeType: 'text/plain', buffer: Buffer.from(GO_SOURCE) });
  await expect(page.locator('.listing')).toContainText(SEND_LINE);
  await test.step('a problem with its code', async () => expect(await axeViolations(playground)).toEqual([]));
  await playground.openLabTests();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toBeVisible();
  await test.step('MIT’s lab tests', async () => expect(await axeViolations(playground)).toEqual([]));
});

test('every dialog', { tag: '@phone-first' }, async ({ playground }) => {
  const { page } = playground;
  await playground.open(BROKEN.link);
  await test.step('the palette', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('dialog', { name: 'Ask or search' })).toBeVisible();
    expect(await axeViolations(playground)).toEqual([]);
    await page.keyboard.type('can the leader return an old value');
    await expect(page.locator('.moment-picture :is([data-node], [data-entry])').first()).toBeVisible();
    expect(await axeViolations(playground)).toEqual([]);
    await page.keyboard.press('Escape');
  });
  for (const [label, name] of Object.entries(DIALOGS)) {
    await test.step(name, async () => {
      await playground.command(label);
      await expect(page.getByRole('dialog', { name })).toBeVisible();
      expect(await axeViolations(playground, 'dialog')).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toHaveCount(0);
    });
  }
  await test.step('the menu of a server', async () => {
    await playground.node('n2').focus();
    await page.keyboard.press('Shift+F10');
    await expect(page.getByRole('menu', { name: 'n2' })).toBeVisible();
    expect(await axeViolations(playground)).toEqual([]);
    await page.keyboard.press('Escape');
  });
  await test.step('a link that cannot be opened', async () => {
    await page.goto('about:blank');
    await page.goto('./#v=1&p=no-such');
    await expect(page.getByRole('alert')).toBeVisible();
    expect(await axeViolations(playground)).toEqual([]);
  });
});

test('what is selected, each kind of it', async ({ playground }) => {
  const { page } = playground;
  // "every view" has n1 selected.
  for (const selection of ['n3', 'n1.1', 'n1>n2', 'op0']) {
    await test.step(selection, async () => {
      const clear = page.getByRole('button', { name: 'Clear the selection' });
      if (await clear.isVisible()) await clear.click();
      await expect(clear).toHaveCount(0);
      await playground.open(`${BROKEN.link}&sel=${selection}`);
      await expect(clear).toBeVisible();
      expect(await axeViolations(playground, '.inspector')).toEqual([]);
    });
  }
});

test('the page can be walked by the Tab key, and nothing holds it fast', async ({ playground }) => {
  const { page } = playground;
  await playground.open(BROKEN.link);
  const visited = new Set<string>();
  for (let i = 0; i < 80; i++) {
    await page.keyboard.press('Tab');
    const at = await page.evaluate(() => {
      const { activeElement: one } = document;
      if (!one || one === document.body) return null;
      const place = one.closest(
        'header, [role=region], section, [role=tabpanel], [role=tablist], [role=toolbar], [role=group], main',
      );
      return `${place?.getAttribute('aria-label') ?? place?.tagName ?? ''}: ${one.getAttribute('aria-label') ?? one.textContent?.slice(0, 40) ?? ''}`;
    });
    if (at === null) break;
    visited.add(at);
  }
  const all = [...visited].join('\n');
  for (const place of ['Share this moment', 'n1', 'Split', 'Logs', 'The story', 'Time in the run', 'Play']) {
    expect(all).toContain(place);
  }
});

test('the list of events can be read to its end, by keyboard and by wheel', async ({ playground }) => {
  const { page } = playground;
  await playground.open(BROKEN.link);
  await playground.show('Events');
  const list = page.getByRole('listbox', { name: 'Events, newest first' });
  await page.getByRole('button', { name: 'Filter events' }).click();
  await page.getByRole('checkbox', { name: 'Each vote and copy' }).check();
  await page.keyboard.press('Escape');
  const first = list.getByText('Its log is empty.');
  await expect(first).toHaveCount(0);
  await page.keyboard.press('Tab'); // from here on it's the keyboard's turn
  await list.focus();
  await page.keyboard.press('End');
  await expect(page.locator('.event:focus > span')).toBeInViewport({ ratio: 1 });
  await list.hover();
  await expect(async () => {
    await page.mouse.wheel(0, 1000);
    await expect(first).toBeInViewport({ timeout: 500 });
  }).toPass();
});

test('a step is spoken', async ({ playground }) => {
  const { page } = playground;
  await playground.open(momentAfter('raft 1\nseed 7\ntimeout n1\n', 'candidate').link);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.announcer')).toContainText('n3 votes for n1 in term 1');
});
