// The Script tab: a text runs as it's typed, each line has its result, and the picture follows the cursor.
import { readFileSync } from 'node:fs';
import { axeViolations } from '../support/axe.ts';
import { ELECTED } from '../support/engine.ts';
import { expect, fileWith, type Playground, rewrite, test } from '../support/fixtures.ts';

const STATEMENTS = [
  'await leader',
  'call c1 put x 1',
  'wait 200',
  'crash leader',
  'await leader',
  'call c1 put x 2',
  'restart down',
  'expect value x=2 on n1',
];
const RESTART = ['raft 1', '# my comment', 'nodes 3', ...STATEMENTS].join('\n');

async function openScript(playground: Playground, link = ELECTED.link, title = '') {
  const { page } = playground;
  await playground.open(link);
  // A link chooses its own view, so wait until its scenario has replaced the one before.
  if (title) await expect(playground.scenarioButton).toContainText(title);
  await playground.show('Script');
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  const lines = text.locator('.cm-line');
  return {
    text,
    lines,
    line: (words: string) => lines.filter({ hasText: words }),
    shown: text.locator('[aria-current=step]'),
    notes: text.locator('.line-note'),
    verdict: page.locator('.script-verdict'),
    async choose(name: string) {
      await page.getByRole('button', { name: 'Open, save and more' }).click();
      await page.getByRole('menuitem', { name }).click();
    },
  };
}

test('a script is written, stepped by line, and its failing check is fixed', { tag: ['@phone', '@quick'] }, async ({
  playground,
}) => {
  const { page } = playground;
  const { text, line, shown, notes, verdict } = await openScript(playground);
  await rewrite(text, RESTART);
  await expect(verdict).toHaveText('✗ Line 11 fails');
  await expect(notes).toHaveText([/n1/]);
  await expect(shown).toHaveText('expect value x=2 on n1');
  await expect(playground.node('n4')).toHaveCount(0);
  const end = await playground.step();

  await line('nodes 3').click();
  await playground.atStep(0);
  for (const statement of STATEMENTS) {
    await page.getByRole('button', { name: 'Next line' }).click();
    await expect(shown).toHaveText(statement);
  }
  await playground.atStep(end);
  await line('crash leader').click();
  const crashed = /n\d/.exec((await line('crash leader').getAttribute('data-mark')) ?? '')?.[0] ?? '';
  await expect(playground.node(crashed)).toHaveAccessibleName(/crashed/);
  await page.keyboard.press('Shift+F10');
  await expect(playground.node(crashed)).toHaveAccessibleName(/leader/);

  await rewrite(text, RESTART.replace('expect', 'await'));
  await expect(verdict).toHaveText('✓ 3 checks pass');
  await expect(shown).toHaveText('await value x=2 on n1');
});

test('an error is told at its line, and neither the run nor the draft is lost', async ({ playground }) => {
  const { page } = playground;
  const { text, line, notes, verdict } = await openScript(playground);
  await expect(verdict).toHaveText('No line checks anything');
  const before = await playground.drawn();
  await rewrite(text, 'raft 1\nnodes 3 # mine\n\nawait leader\ncrahs leader\npartition n1 | n9\n');
  await expect(notes).toHaveText([/"crahs".*Did you mean "crash"\?/, /n9/]);
  await expect(text).toHaveAttribute('aria-invalid', 'true');
  await expect(verdict).toHaveText('Not run: 2 errors');
  await expect(page.locator('.cm-editor')).toHaveClass(/stale-marks/);
  await playground.atStep(ELECTED.step);
  expect(await playground.drawn()).toEqual(before);

  await playground.command('crash n2');
  await playground.hasByHand('crash n2');
  await page.reload();
  await playground.atStep(ELECTED.step + 1);
  await verdict.getByRole('button').click();
  await expect(text).toBeFocused();
  await page.keyboard.type('crash');
  await expect(line('crash leader')).toBeVisible();
  await expect(verdict).toHaveText('Not run: error in line 6');
  await verdict.getByRole('button').click();
  await page.keyboard.type('n2');
  await expect(playground.node('n4')).toHaveCount(0);
  await expect(line('# mine')).toHaveCount(1);
  await playground.hasByHand('crash n2');
});

test('the editor marks an error at its place, completes words, and lets the keyboard go on', async ({ playground }) => {
  const { page } = playground;
  const { text, lines } = await openScript(playground);
  await rewrite(text, 'raft 1\nnodes 3\nawait leeder\n');
  await expect(text.locator('.cm-lintRange-error')).toHaveText('leeder');

  await page.keyboard.type('kil');
  await expect(playground.view('Script').getByRole('option')).toHaveCount(0);
  await page.keyboard.type('l');
  await expect(page.locator('.cm-completionInfo')).toContainText('crash leader');
  expect(await axeViolations(playground, '[data-side-view]')).toEqual([]);
  await page.getByRole('option', { name: 'crash' }).click();
  await page.keyboard.type(' lea');
  await page.getByRole('option', { name: 'leader', exact: true }).click();
  await expect(lines).toHaveText(['raft 1', 'nodes 3', 'await leeder', 'crash leader']);
  await page.keyboard.press('ControlOrMeta+z');
  await expect(lines.last()).not.toContainText('crash leader');

  await rewrite(text, 'raft 1\nnodes 3\n');
  await expect(playground.node('n4')).toHaveCount(0);
  await expect(text).toBeFocused();
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowRight');
  await playground.atStep(1);
  expect(playground.complaints).toEqual([]);
});

test('common mistakes are corrected with one click each', { tag: '@phone-only' }, async ({ playground }) => {
  const { text, lines, verdict } = await openScript(playground);
  await rewrite(text, 'await leader\nc1 put x 2\nwait 200ms\nkill leader');
  for (const line of ['raft 1', 'call c1 put x 2', 'crash leader'])
    await text.getByRole('button', { name: `Write “${line}”` }).click();
  await expect(lines).toHaveText(['raft 1', 'await leader', 'call c1 put x 2', 'wait 200ms', 'crash leader']);
  await expect(verdict).toHaveText('✓ 1 check passes');
});

test('the help has the version, and leads to the editor, which has the language at hand', {
  tag: '@phone-only',
}, async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await page.keyboard.press('?');
  const help = page.getByRole('dialog', { name: 'Help' });
  await expect(help).toContainText(`version ${JSON.parse(readFileSync('package.json', 'utf8')).version}`);
  await help.getByRole('button', { name: 'Open the editor', exact: true }).click();
  await expect(page.getByRole('textbox', { name: 'Scenario text' })).toBeFocused();
  await page.getByRole('button', { name: 'What you can write' }).click();
  await expect(page.getByRole('region', { name: 'Scenario language' })).toContainText('partition n1, n2 | rest');
});

test('a laptop shows 15 lines beside the cluster and the logs, ready for typing', async ({ playground }) => {
  const { page } = playground;
  await page.setViewportSize({ width: 1366, height: 640 });
  const { lines, choose } = await openScript(playground, `raft 1\ntitle Mine\n${'heal\n'.repeat(13)}`);
  await page.getByRole('button', { name: 'Mine' }).click();
  await page.getByRole('menuitem', { name: /^Write or open/ }).click();
  await expect(page.getByRole('menuitem', { name: 'New script' })).toBeFocused();
  await expect(page.getByRole('menuitem', { name: 'Open a file…' })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(page.getByRole('textbox', { name: 'Scenario text' })).toBeFocused();
  for (const part of [lines.first(), lines.nth(14), playground.node('n1'), playground.view('Logs')])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await choose('New script');
  await expect(playground.node('n4')).toHaveCount(0);
  await page.keyboard.type('heal');
  await expect(lines.last()).toHaveText('heal');
});

test('a run started in the settings plays', async ({ playground }) => {
  const { page } = playground;
  await playground.open(ELECTED.link);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.openSettings();
  await page.getByRole('button', { name: 'Start new run' }).click();
  await expect(playground.transport('Pause')).toBeVisible();
});

test('what was written is still there after a reload, and only offered beside a link', async ({ playground }) => {
  const { page } = playground;
  const { text, lines } = await openScript(playground);
  const mine = ['raft 1  # mine', 'nodes 3'];
  await rewrite(text, mine.join('\n'));
  await page.reload();
  await expect(lines).toHaveText(mine);
  await expect(playground.node('n4')).toHaveCount(0);
  await openScript(playground, '#v=1&p=split-vote', 'A split vote');
  await page.reload();
  await expect(text).toContainText('split');
  await page.getByRole('button', { name: 'Continue draft' }).click();
  await expect(lines).toHaveText(mine);

  await openScript(playground);
  await rewrite(text, 'raft 1\nnodes 7');
  await expect(playground.node('n7')).toBeVisible();
  await page.getByRole('button', { name: 'Go back to my draft' }).click();
  await expect(lines).toHaveText(mine);
});

test('Undo returns to the run before all edits', async ({ playground }) => {
  const { text } = await openScript(playground);
  for (const servers of [6, 7]) {
    await rewrite(text, `raft 1\nnodes ${servers}`);
    await expect(playground.node(`n${servers}`)).toBeVisible();
  }
  for (const _ of [7, 6]) await text.press('ControlOrMeta+z');
  await playground.atStep(ELECTED.step);
  await expect(playground.node('n6')).toHaveCount(0);
});

test('a file is opened, and a hopeless one is refused in words', async ({ playground }) => {
  const { page } = playground;
  const { lines, notes, choose } = await openScript(playground);
  const open = async (content: string | Buffer, name = 'mine.raft') => {
    const chosen = page.waitForEvent('filechooser');
    await choose('Open a file…');
    await (await chosen).setFiles(fileWith(content, name));
  };
  await open(Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0xff, 0xfe]), 'picture.png');
  await expect(page.getByText('picture.png, line 1: This line has zero bytes')).toBeVisible();
  await open('raft 9');
  await expect(notes).toContainText('can’t read format 9');
  await open('raft 1\n# a comment\n'.padEnd(30_000_000, '# and on and on\n'));
  await expect(page.getByText(/at most 100,?000/)).toBeVisible();
  await expect(lines).toHaveText(['raft 9']);
  await playground.atStep(ELECTED.step);

  await open('raft 1\r\ntitle From a file\r\nnodes 7\r\n');
  await expect(playground.node('n7')).toBeVisible();
  await expect(page.getByRole('button', { name: 'From a file' })).toBeVisible();
  await expect(lines).toHaveText(['raft 1', 'title From a file', 'nodes 7', '']);
});

test('what was done by hand can be copied out as a scenario and run again', async ({ playground }) => {
  await playground.open(ELECTED.link);
  await playground.command('crash n1');
  await playground.atStep(ELECTED.step + 1);
  const drawn = await playground.drawn();
  const { text: whole } = await playground.shared();
  expect(whole).toContain('by hand\n@');
  const { text } = await openScript(playground, '#v=1&p=split-vote', 'A split vote');
  await rewrite(text, whole);
  await playground.atStep(ELECTED.step + 1);
  await expect.poll(playground.drawn).toEqual(drawn);
});

test('a breakpoint moves with its line', async ({ playground }) => {
  const { page } = playground;
  const { line, shown, verdict } = await openScript(playground, RESTART);
  await line('crash leader').click();
  await page.keyboard.press('F9');
  await line('my comment').click();
  await page.keyboard.press('Enter');
  await expect(page.locator('.cm-gutterElement.breakpoint')).toHaveText('8');
  await expect(verdict).toHaveText('✗ Line 12 fails');
  await playground.atStep(0);
  await page.keyboard.press('F8');
  await expect(shown).toHaveText('crash leader');
});

test('of 100 seeds, a failing one opens where its wait began', async ({ playground }) => {
  const { page } = playground;
  const { text, line, shown, verdict } = await openScript(playground, 'raft 1\nnodes 3\nawait leader within 260\nheal');
  await expect(verdict).toHaveText('✓ 1 check passes');
  await page.getByRole('button', { name: 'Try 100 seeds' }).click();
  const summary = page.getByText(/^\d+ of 100 seeds fail/);
  await expect(summary).toBeVisible();
  const seed = page.getByRole('button', { name: /^seed \d+$/ }).first();
  await seed.click();
  await expect(line(await seed.innerText())).toBeVisible();
  await expect(shown).toHaveText('await leader within 260');
  await playground.atStep(1);
  await expect(page.getByText(/^\d+ seeds fail at line \d/)).toBeVisible();
  await expect(summary).toBeVisible();
  await rewrite(text, 'raft 1\nnodes 3\nawait leader');
  await expect(seed).toHaveCount(0);
  await page.getByRole('button', { name: 'Try 100 seeds' }).click();
  await expect(page.getByText('All 100 seeds pass.')).toBeVisible();
});

test('a check of an earlier answer has no tick, and fails once the advice is followed', async ({
  playground,
  page,
}) => {
  const { text, notes, verdict } = await openScript(playground);
  const start = 'raft 1\nnodes 3\ncall c1 put x 1; await answered\ncrash followers\ncall c1 put x 2\n';
  await rewrite(text, `${start}await answer c1 = ok`);
  await expect(verdict).toHaveText('2 checks pass · line 6 may test nothing');
  await expect(notes).toHaveText([/earlier request, “put x 1”.*Put “await answered c1” before/]);
  await page.getByRole('button', { name: 'Try 100 seeds' }).click();
  await expect(page.getByText('In 100 seeds, line 6 may test nothing.')).toBeVisible();
  await rewrite(text, `${start}await answered c1\nawait answer c1 = ok`);
  await expect(verdict).toHaveText('✗ Line 6 fails');
});

test('a run of hours shows its progress, and is dropped at the next edit', async ({ playground }) => {
  const { text, verdict } = await openScript(playground);
  await rewrite(text, 'raft 1\nnodes 7\nworkload\nrepeat 10 { wait 3600000 }\nexpect leader');
  await expect(verdict).toHaveText(/^Running… [\d,]+ s so far/);
  await expect(playground.node('n7')).toBeVisible();
  await rewrite(text, 'raft 1\nawait leader');
  await expect(verdict).toHaveText('✓ 1 check passes');
});

test('a line below a shared note moves into the script, and typing goes on there', async ({ playground, page }) => {
  const { text, lines } = await openScript(playground);
  await rewrite(text, 'raft 1\nby hand\n@5 note Look\nawait leader');
  await text.getByRole('button', { name: 'Move “await leader” above “by hand”' }).click();
  await page.keyboard.type('\nheal');
  await expect(lines).toHaveText(['raft 1', 'await leader', 'heal', 'by hand', '@5 note Look']);
});
