// The area Build, rules changed in a running cluster, and links that bring code.
import { expect, rewrite, test } from '../support/fixtures.ts';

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
  await expect(page.getByText('Your code passes 4 cases and 1 lab test.')).toBeVisible();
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
