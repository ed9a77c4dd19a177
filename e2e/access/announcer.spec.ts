// What a screen reader is told. These tests record the changes of all live regions that no dialog hides.
import type { Page } from '@playwright/test';
import { PUZZLES_CHAPTER } from '../../src/content/lessons/puzzles.ts';
import { zh } from '../support/chinese.ts';
import { delayRequest, expect, rewrite, test } from '../support/fixtures.ts';
import { pauseReplayAtOnce, solutionButtons } from '../support/puzzleMoves.ts';

test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const texts: string[] = [];
    Object.assign(globalThis, { spoken: texts });
    new MutationObserver((changes) => {
      const dialog = [...document.querySelectorAll('dialog:modal')].at(-1);
      for (const { type, target, addedNodes } of changes)
        for (const node of type === 'characterData' ? [target] : addedNodes) {
          const region = node.parentElement?.closest('[aria-live=polite], [role=status], [role=alert]');
          const isHeard =
            region && !region.closest('[inert], [hidden], [aria-hidden=true]') && (dialog?.contains(node) ?? true);
          if (isHeard && node.textContent)
            texts.push(...node.textContent.split('\n').map((line) => line.replace(/\s+/g, ' ')));
        }
    }).observe(document, { subtree: true, childList: true, characterData: true });
  }),
);

const spoken = (page: Page) => page.evaluate<string[]>('spoken');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().press('Enter');

async function hears(page: Page, text: RegExp | string) {
  const fits = (one: string) => (typeof text === 'string' ? one.includes(text.replace(/\s+/g, ' ')) : text.test(one));
  await expect
    .poll(async () => (await spoken(page)).filter(fits), { message: `${text}`, timeout: 25_000, intervals: [100] })
    .toHaveLength(1);
}

async function expectNothingTwice(page: Page) {
  const texts = (await spoken(page)).filter((text) => text !== 'Playing.');
  expect(texts).toEqual([...new Set(texts)]);
}

// These two play with motion. The quiz and the puzzle below hear questions and goals without it.
test('a question, its verdict and the next stop are each said once', async ({ playground, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('#v=1&p=choose-a-leader&stop=2');
  await hears(page, 'Look at the arcs');
  await page.locator('.lesson-choice').first().press('Enter');
  await hears(page, /^Not quite\..* The answer is “n\d”\. \w/);
  await hears(page, await page.locator('.lesson-choice.right + .lesson-because').innerText());
  await press(page, 'Continue');
  await hears(page, 'it starts an election');
  await expectNothingTwice(page);
});

test('a goal says its hint, the move, the new leader and that it is done', async ({ playground, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('#v=1&p=choose-a-leader&stop=8');
  await hears(page, /^Your turn: /);
  expect(await spoken(page), 'the title and the goal, but no stop on the way').toHaveLength(2);
  await press(page, 'Hint');
  await hears(page, await page.locator('.lesson-hints li').innerText());
  const id = await playground.inRole('follower').first().getAttribute('data-node');
  await playground.command(`timeout ${id}`);
  await hears(page, 'Done!');
  await hears(page, `${id} has been elected leader`);
  await expectNothingTwice(page);

  await test.step('the reward for breaking Raft follows', async () => {
    await page.goto('about:blank');
    await playground.open('#v=1&p=two-winners&stop=2&speed=0.2');
    for (const node of ['n2', 'n1']) await playground.choose(playground.node(node), /^Time out/);
    await hears(page, 'Broken: Election Safety');
    expect((await spoken(page)).join('|')).toMatch(/Done!.*\|You broke Raft in 2 moves\.\|Broken: Election Safety/);
  });
});

test('a test says each question and verdict, and ends on its score', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.addInitScript(() => localStorage.setItem('raft-playground.lessons', '{"lesson":"quiz-elections"}'));
  await page.goto('./');
  await expect(page.locator('.lesson-choices')).toBeVisible();
  const [choice, ending] = [
    page.locator('.lesson-choices:not(:has(.right)) .lesson-choice').first(),
    page.locator('.ending h3'),
  ];
  do {
    await hears(page, await page.locator('.lesson-text').innerText());
    await choice.press('Enter');
    await hears(page, /^(Right!|Not quite\.).* The answer is/);
    await expectNothingTwice(page);
    await page.evaluate('spoken.length = 0');
    await page.locator('.lesson-forward').press('Enter');
    await expect(choice.or(ending)).toBeVisible();
  } while (await choice.isVisible());
  await expect(ending).toBeFocused();
  await hears(page, /^(Passed|Not passed yet)\.$/);
});

test('a puzzle says moves, decisions, Undo, the win and the correct run', async ({ playground, page }) => {
  const id = 'puzzle-vote-not-durable';
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await playground.open(`#v=1&p=${id}&stop=2`);
  await hears(page, /^Your turn: /);
  await press(page, 'Time out n2');
  await hears(page, await page.locator('.beside .puzzle-move').innerText());
  await test.step('a delivery moves no focus, and its result precedes the next message', async () => {
    const deliver = page.getByRole('button', { name: 'Deliver' }).last();
    await page.keyboard.press('Tab');
    await deliver.focus();
    await page.evaluate(`spoken.length = 0; addEventListener('focusin', () => spoken.push('focus'), { once: true })`);
    await page.keyboard.press('Enter');
    await hears(page, /^Next message, from n2 to n1: /);
    expect((await spoken(page)).join('|')).toMatch(/^n2 → n3[^|]*\|n3 votes for n2[^|]*\|Next message/);
    await expect(page.getByRole('group', { name: /^From n2 to n1/ }).getByText('Deliver')).toBeFocused();
    await press(page, 'Undo');
    await hears(page, /^Undone: n2 → n3/);
    await page.evaluate('spoken.length = 0');
  });
  await press(page, 'Undo');
  await hears(page, /^Undone: .*n2/);
  const text = PUZZLES_CHAPTER.lessons.find((one) => one.id === id)?.text ?? '';
  for (const [i, move] of solutionButtons(page, text).entries()) {
    await move.press('Enter');
    await expect(page.locator('.puzzle-history.beside li')).toHaveCount(i + 1);
  }
  await hears(page, /^n3 votes for n1/);
  await hears(page, 'Done!');
  await hears(page, 'lead term 1 at the same time.');
  await press(page, 'Try correct Raft');
  await hears(page, /^Move 6: n3 doesn’t vote for n2/);
});

test('a paused replay says the last decision, and a resumed one its result', async ({ playground, page }) => {
  const id = 'puzzle-vote-not-durable';
  await playground.open(`#v=1&p=${id}&stop=2`);
  for (const move of solutionButtons(page, PUZZLES_CHAPTER.lessons.find((one) => one.id === id)?.text ?? '')) {
    const moves = page.locator('.puzzle-history.beside li');
    const count = await moves.count();
    await move.press('Enter');
    await expect(moves).toHaveCount(count + 1);
  }
  await hears(page, 'lead term 1 at the same time.');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.evaluate('spoken.length = 0');
  await pauseReplayAtOnce(page);
  await hears(page, 'n1 starts an election');
  await press(page, 'Keep playing');
  await hears(page, /^Move 6: n3 doesn’t vote for n2/);
});

test('Play says a request, its answer, a crash, the new leader and a copied link', async ({ playground, page }) => {
  await playground.open(
    `#v=1&t=${encodeURIComponent('raft 1\nnodes 3\nelection 150..300\nheartbeat 50\ntimeout n1\n')}&speed=0.2`,
  );
  await hears(page, 'No leader');
  const request = page.getByRole('textbox', { name: 'Request' });
  await request.fill('put color red');
  await request.press('Enter');
  await hears(page, 'The run is paused');
  await playground.play();
  await hears(page, /got its answer.*put color/);
  await request.fill('get color');
  await request.press('Enter');
  await hears(page, /got its answer.*get color.*red/);
  await hears(page, 'n1 won term 1');
  await playground.command('crash n1');
  await hears(page, 'You crashed the leader n1.');
  await hears(page, /n[23] won term/);
  await playground.command('bug on vote-twice');
  await hears(page, /^You added the bug “[A-Z]/);
  await press(page, 'Share this moment');
  await press(page, 'Copy link');
  await hears(page, 'Copied');
  await test.step('a button that saves keeps the focus, and confirms', async () => {
    for (const name of ['Picture or video', 'More', 'Scenario text'])
      await page.getByRole('dialog').getByText(name, { exact: true }).press('Enter');
    for (const [name, confirmation] of [
      ['SVG', /^Saved as .*\.svg, \d/],
      ['Save as', /^Saved as .*\.raft/],
    ] as const) {
      await page.getByRole('button', { name }).press('Enter');
      await hears(page, confirmation);
      await expect(page.getByRole('button', { name })).toBeFocused();
    }
  });
  expect((await spoken(page)).join()).not.toMatch(/heartbeat|leads term|By hand/i);
  await expectNothingTwice(page);
});

test('the script says its error, verdict, line and seeds', async ({ playground, page }) => {
  await playground.open('raft 1\n');
  await playground.show('Script');
  const editor = page.getByRole('textbox', { name: 'Scenario text' });
  await rewrite(editor, 'raft 1\ncrsh n1');
  await hears(page, /^Not run: error in line 2.*crash/);
  await rewrite(editor, 'raft 1\nawait leader\nexpect leader');
  await hears(page, '2 checks pass');
  await editor.press('Shift+F10');
  await hears(page, /^Line 2, await leader/);
  await page.getByRole('button', { name: 'Try 100 seeds' }).click();
  await hears(page, 'All 100 seeds pass.');
});

test('each key of the debugger gets one response in words, wherever the focus is', async ({ playground, page }) => {
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nwait 10\nwait 20\nexpect leader\n')}&at=0.0`);
  await playground.show('Script');
  const editor = page.getByRole('textbox', { name: 'Scenario text' });
  await expect(page.locator('.script-verdict')).toHaveAttribute('data-tone', 'failed');
  await hears(page, 'No leader');
  for (const [focused, key, response] of [
    [playground.node('n1'), 'F8', 'Not available: no breakpoint is on.'],
    [playground.node('n1'), 'F10', 'Line 2, wait 10. Done at 0.010 seconds.'],
    [editor, 'F10', 'Line 3, wait 20. Done at 0.030 seconds.'],
    [editor, 'F9', 'Line 3 has a breakpoint.'],
    [editor, 'F9', 'Line 3 has no breakpoint.'],
    [playground.node('n1'), 'F10', 'Line 4, expect leader. It fails at 0.030 seconds.'],
  ] as const) {
    await page.evaluate('spoken.length = 0');
    await focused.press(key);
    await hears(page, response);
    expect(await spoken(page)).toHaveLength(1);
  }

  await test.step('a line that the cursor returns to says its breakpoint, and its result once', async () => {
    await editor.press('F9');
    await hears(page, 'Line 4 has a breakpoint.');
    await page.keyboard.press('ArrowDown');
    await page.evaluate('spoken.length = 0');
    await page.keyboard.press('ArrowUp');
    await hears(page, 'Line 4, expect leader. It fails');
    expect(await spoken(page)).toEqual(['Line 4 has a breakpoint.', expect.stringContaining('It fails')]);
    // Playwright's own snapshot has nothing of what is inside a text box.
    const { nodes } = await (await page.context().newCDPSession(page)).send('Accessibility.getFullAXTree');
    const names = nodes.flatMap(({ ignored, name }) => (ignored ? [] : String(name?.value)));
    expect(names).toContain('wait');
    expect(
      names.filter((name) => /^✗.*0\.030/.test(name)),
      'the margin',
    ).toEqual([]);
  });
});

test('an answer from the search says its stops, and nothing of the lesson behind it', async ({ playground, page }) => {
  const question = 'How does Raft prevent split brain?';
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await playground.open('');
  await hears(page, /^Your turn: /);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill(question);
  await expect.poll(async () => (await spoken(page)).join()).toContain('Results: ');
  await page.keyboard.press('Enter');
  await expect(page).toHaveTitle(`${question} · Raft Playground`);
  const lines = await page
    .locator('.answer-spacer')
    .evaluateAll((all) => all.map(({ dataset }) => dataset.text?.replace(/\s+/g, ' ') ?? ''));
  await hears(page, lines.at(-1) ?? '');
  const texts = await spoken(page);
  // A machine that stalls can skip the rest at an earlier stop.
  expect(texts.slice(texts.indexOf(question))).toEqual([question, ...lines.filter((line) => texts.includes(line))]);
});

test('the title names what is open, in the reader’s language', async ({ playground, page }) => {
  const isNamedBy = async (heading: string) =>
    expect(page).toHaveTitle(`${await page.locator(heading).textContent()} · Raft Playground`);
  await playground.open('#v=1&p=terms&stop=1');
  await isNamedBy('.lesson-title');
  await playground.area('Build');
  await isNamedBy('.task > h2');
  await playground.area('Debug my Raft');
  await expect(page).toHaveTitle(/^Debug my Raft ·/);
  await page.getByRole('button', { name: 'Open an example' }).click();
  await hears(page, await page.locator('.problem > h2').innerText());
  await expect(page).toHaveTitle(/^Test/);
  await playground.command('Draw logs');
  await isNamedBy('.drawn-head h2');
  await page.goto('./?area=test&lang=zh');
  await expect(page).toHaveTitle(`${zh('MIT’s lab tests')} · Raft Playground`);
  await page.goto('./?lang=zh#v=1&p=first-election');
  await expect(page).toHaveTitle(/\p{Script=Han}.* · Raft Playground/u);
});

test('a switch of the area says only what it opens', async ({ playground, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const bring = await delayRequest(page, '**/visits-*.js');
  await page.goto('./#v=1&p=choose-a-leader&stop=2'); // `open` would wait for the delayed file
  await expect(page.locator('#poster')).toHaveCount(0);
  await hears(page, 'Look at the arcs');
  const lesson = await page.evaluate<string[]>('spoken.splice(0)');
  await playground.area('Play');
  await page.waitForTimeout(500); // as on a slow network
  bring();
  await hears(page, 'Your cluster');
  expect((await spoken(page))[0]).toBe('Your cluster.');
  await playground.area('Learn');
  await hears(page, 'Look at the arcs');
  await hears(page, 'Your cluster');
  expect((await spoken(page)).slice(-2)).toEqual(lesson.slice(-2));
});
