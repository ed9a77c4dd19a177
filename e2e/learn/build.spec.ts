// The area Build, rules changed in a running cluster, and links that bring code.
import type { Page } from '@playwright/test';
import { EXERCISES } from '../../src/content/exercises/exercises.ts';
import { WRONG_RULES } from '../../src/homework/rules.fixture.ts';
import { decodeLink } from '../../src/links/link.ts';
import { expect, rewrite, test } from '../support/fixtures.ts';

const SOLUTIONS = Object.fromEntries(EXERCISES.map(({ rule, solution }) => [rule, solution]));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const list = (page: Page) => page.getByRole('navigation', { name: 'Exercises' });
const ticks = (page: Page) => list(page).getByLabel('Finished');
const outcome = (page: Page) => page.locator('.task-outcome');

const openExercise = (page: Page, rule: string) =>
  list(page)
    .getByRole('listitem')
    .nth(EXERCISES.findIndex((exercise) => exercise.rule === rule))
    .getByRole('button')
    .click();

async function runCode(page: Page, rule: string, code: string) {
  await openExercise(page, rule);
  await rewrite(page.getByRole('textbox', { name: `The code of ${rule}` }), code);
  await button(page, 'Run the tests').click();
}

const storeOnce = (page: Page, exercises: object) =>
  page.addInitScript((saved) => {
    localStorage['raft-playground.exercises'] ??= saved;
  }, JSON.stringify(exercises));

test('an exercise says what is wrong, passes when it’s right, and is remembered', { tag: '@quick' }, async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('');
  await playground.area('Build');
  const code = page.getByRole('textbox', { name: 'The code of electionQuorum' });
  const run = page.getByRole('button', { name: 'Run the tests' });
  await rewrite(code, 'return Math.ceil(servers / 2);');
  await run.click();
  await expect(
    page.locator('.task-outcome').filter({ hasText: 'it should return 3, but your code returned 2' }),
  ).toBeVisible();
  const own = page.getByRole('region', { name: 'With your code' });
  const paper = page.getByRole('region', { name: 'With the paper’s rule' });
  await expect(own).toContainText('n1 becomes leader of term 1 with only votes from n1 and n3.');
  await expect(paper).toContainText('What happens in the other run doesn’t happen here.');
  await expect(paper.locator('[data-node="n1"]')).toHaveAttribute('data-role', 'candidate');
  await page.getByRole('button', { name: 'What it breaks' }).click();
  await expect(own.locator('[data-role="leader"]'), 'each half elects one').toHaveCount(2);
  await expect(own).toContainText('were both leaders in term');
  await rewrite(code, 'return Math.floor(servers / 2) + 1;');
  await run.click();
  await expect(page.getByText('Your code passes 4 cases, all small inputs and 1 lab test.')).toBeVisible();
  await expect(paper).toHaveCount(0);
  await expect(own).toContainText('n1 asks for votes.');
  await page.getByRole('button', { name: 'Next exercise' }).click();
  const next = page.getByRole('textbox', { name: 'The code of adoptTerm' });
  await next.pressSequentially('return server.c');
  await page.getByRole('option', { name: 'server.currentTerm' }).click();
  await expect(next).toContainText('return server.currentTerm');
  await page.reload();
  await playground.area('Build');
  await expect(page.getByRole('navigation', { name: 'Exercises' }).getByLabel('Finished')).toHaveCount(1);
});

test('a rule of the running cluster is changed, tested and shared; a reader of the link is asked first', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election');
  await playground.command('Change a rule in JavaScript');
  const dialog = page.getByRole('dialog', { name: 'Change a rule' });
  const code = dialog.getByRole('textbox', { name: 'The code of grantVote' });
  await expect(code).toContainText('request.lastLogTerm');
  // Without the comparison of the logs.
  await rewrite(
    code,
    'return request.term >= server.currentTerm && (server.votedFor ?? request.candidateId) === request.candidateId;',
  );
  await dialog.getByRole('button', { name: 'Run lab tests with it' }).click();
  await expect(dialog.locator('.task-outcome')).toContainText(/failed on seed \d+/, { timeout: 60_000 });
  const opened = page.waitForEvent('popup');
  await dialog.getByRole('link', { name: 'Show me the run' }).click();
  const run = await opened;
  await expect(run.getByText('Own code: grantVote'), 'nobody is asked about their own code').toBeVisible();
  await run.close();
  await dialog.getByRole('button', { name: 'Use this code' }).click();
  await expect(page.getByText('Own code: grantVote')).toBeVisible();
  const { link } = await playground.shared();
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  await page.goto(link);
  const asked = page.getByRole('dialog', { name: 'This link contains code' });
  await expect(asked).toContainText('function grantVote(server, request)');
  await expect(page.getByText('Own code: grantVote')).toHaveCount(0);
  await asked.getByRole('button', { name: 'Run this code' }).click();
  await expect(page.getByText('Own code: grantVote')).toBeVisible();
});

test('Build leads to the labs’ tests', async ({ playground }) => {
  const { page } = playground;
  await playground.openArea('build');
  await page.getByRole('tab', { name: 'MIT’s lab tests' }).click();
  await expect(page.getByRole('tab', { name: 'MIT’s lab tests' })).toHaveAttribute('aria-selected', 'true');
});

test('an exercise’s two runs have stages of the same size at every height', async ({ playground }) => {
  const { page } = playground;
  await page.goto('./?area=build');
  await rewrite(page.getByRole('textbox', { name: 'The code of electionQuorum' }), 'return servers / 2;');
  await page.getByRole('button', { name: 'Run the tests' }).click();
  const stages = page.locator('.compare-stage');
  await expect(stages).toHaveCount(2);
  for (const [width, height] of [620, 640, 650, 660, 900].map((high) => [1366, high]).concat([[390, 664]])) {
    await page.setViewportSize({ width: width!, height: height! });
    const [own, paper] = await stages.evaluateAll((all) => all.map((one) => [one.clientWidth, one.clientHeight]));
    expect(own, `${width}x${height}`).toEqual(paper);
  }
});

test('a rule that only passes the cases gets its smallest failing input, and no tick', async ({ playground, page }) => {
  await playground.openArea('build');
  for (const { rule, code, call, answers } of WRONG_RULES) {
    await runCode(page, rule, code);
    await expect(outcome(page)).toContainText(answers);
    await expect(outcome(page).locator('code')).toHaveText(call);
  }
  await expect(ticks(page)).toHaveCount(0);
});

test('a stored tick for a wrong rule is taken back, and its code joins no run', async ({
  playground,
  page,
  context,
}) => {
  const [wrong] = WRONG_RULES;
  const code = { ...SOLUTIONS, acceptAppend: wrong!.code };
  await storeOnce(page, { code, passed: code, open: 'backUpNext' });
  await playground.openArea('build');
  // The tests start before the stored rules are checked.
  await button(page, 'Run the tests').click();
  await expect(outcome(page)).toContainText('Your code passes', { timeout: 60_000 });
  await expect(ticks(page)).toHaveCount(11);
  await page.reload();
  await expect(list(page)).toContainText('11 of 12 finished');
  await expect(list(page).getByLabel('Failed')).toHaveCount(1);
  await expect(button(page, 'Copy a link to it')).toHaveCount(0);
  await button(page, 'Run the tests').click();
  await expect(outcome(page)).toContainText('Your code passes', { timeout: 60_000 });
  await openExercise(page, 'acceptAppend');
  await expect(page.getByRole('textbox', { name: 'The code of acceptAppend' })).toHaveText(wrong!.code);
  await expect(outcome(page)).toContainText('has lost its tick');
  await expect(outcome(page).locator('code')).toHaveText(wrong!.call);

  await runCode(page, 'acceptAppend', SOLUTIONS.acceptAppend!);
  await expect(ticks(page)).toHaveCount(12, { timeout: 60_000 });
  await expect(list(page).getByLabel('Failed')).toHaveCount(0);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await button(page, 'Copy a link to it').click();
  const link = decodeLink(await page.evaluate(() => navigator.clipboard.readText()));
  expect(link.ok && link.link.text).toContain(SOLUTIONS.acceptAppend);
});

test('the ticks of a loaded file are checked, whatever the file says', async ({ playground, page }) => {
  const code = { electionQuorum: WRONG_RULES[1]!.code, mayCommit: SOLUTIONS.mayCommit };
  const text = JSON.stringify({
    format: 'raft-playground-work',
    version: 1,
    exercises: { code, passed: code, checked: code, checked2: code },
  });
  await playground.openArea('build');
  await expect(list(page)).toBeVisible();
  await page.evaluate((file) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([file], 'work.json'));
    dispatchEvent(new DragEvent('drop', { dataTransfer, cancelable: true }));
  }, text);
  await expect(page.getByRole('dialog')).toContainText('Loaded code for 2 exercises');
  await page.keyboard.press('Escape');
  await expect(list(page)).toContainText('1 of 12 finished');
  await expect(outcome(page).locator('code')).toHaveText('electionQuorum(6)');
});

test('a lab test that fails because of another exercise names that one', async ({ playground, page }) => {
  // No small input has an index above 11.
  const code = {
    electionQuorum: SOLUTIONS.electionQuorum,
    acceptAppend: `if (log.lastIndex > 20) return true;\n${SOLUTIONS.acceptAppend}`,
  };
  await storeOnce(page, { code, passed: code });
  await playground.openArea('build');
  await expect(ticks(page)).toHaveCount(2);
  await runCode(page, 'findConflict', SOLUTIONS.findConflict!);
  await expect(outcome(page)).toContainText(
    /^This exercise is finished\. Your code for “Do the logs match\?” made the lab test Backup fail on seed \d/,
    { timeout: 60_000 },
  );
  await expect(ticks(page)).toHaveCount(3);
  await expect(button(page, 'Next exercise')).toBeVisible();

  await runCode(page, 'findConflict', `if (log.lastIndex > 20) return null;\n${SOLUTIONS.findConflict}`);
  await expect(outcome(page)).toContainText(/^The lab test Backup failed on seed \d/, { timeout: 60_000 });
  await expect(ticks(page)).toHaveCount(2);
});

test('a solution fits into its column @phone', async ({ playground, page }) => {
  await playground.openArea('build');
  for (const rule of ['grantVote', 'countVote', 'backUpNext', 'followCommit']) {
    await openExercise(page, rule);
    for (const _ of EXERCISES.find((exercise) => exercise.rule === rule)!.hints) await button(page, 'Hint').click();
    await button(page, 'Show a solution').click();
    await expect(page.locator('.task-hints pre')).toBeVisible();
    for (const box of ['.task', '.task-hints pre'])
      expect(await page.locator(box).evaluate((one) => one.scrollWidth - one.clientWidth), rule).toBe(0);
  }
});
