// Links: the same moment in somebody else's browser, links of long ago, and every kind of bad one.
import { encodeLink } from '../../src/links/link.ts';
import { PINNED_LINKS } from '../../src/links/pinnedLinks.fixture.ts';
import { PINNED_MOMENTS as RELEASED } from '../../src/links/pinnedMoments.fixture.ts';
import { SCENARIO_LIMITS } from '../../src/model/scenario/setup.ts';
import { fingerprintOf, linkToText } from '../support/engine.ts';
import { expect, type Playground, playgroundOn, rewrite, test } from '../support/fixtures.ts';
import { SCREENS } from '../support/screens.ts';

const MOMENTS = {
  'with the network in two': '#v=1&p=leader-in-minority&at=119.511',
  'after commands by hand': '#v=1&t=raft+1%0Aseed+7%0Aby+hand%0A@100+timeout+n3%0A@160+cut+n3+>+n1&at=40.313',
};

test('a link opens the same moment for somebody else', async ({ playground, browser }) => {
  const stranger = await browser.newContext();
  const theirs = playgroundOn(await stranger.newPage());
  for (const [name, hash] of Object.entries(MOMENTS)) {
    await test.step(name, async () => {
      await playground.open(hash);
      await playground.atStep(Number(/at=(\d+)/.exec(hash)?.[1]));
      const mine = { drawn: await playground.drawn(), step: await playground.step(), tick: await playground.tick() };
      const { link, fingerprint } = await playground.shared();
      expect(fingerprintOf(link)).toBe(fingerprint);

      await theirs.open(link.slice(link.indexOf('#')));
      await theirs.atStep(mine.step);
      expect({ drawn: await theirs.drawn(), step: await theirs.step(), tick: await theirs.tick() }).toEqual(mine);
      await expect(theirs.page.getByRole('region', { name: 'Notices' })).toHaveText('');
      expect((await theirs.shared()).fingerprint).toBe(fingerprint);
    });
  }
  await stranger.close();
});

test('a link carries the explanation that is open', async ({ playground, browser }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=23.202');
  await playground.show('Events');
  await page
    .getByRole('listbox', { name: /^Events/ })
    .getByRole('option')
    .first()
    .click();
  const question = page.getByRole('heading', { name: /^Why .*\?$/ });
  await expect(question).toBeInViewport();
  const asked = await question.innerText();
  const { link } = await playground.shared();
  // On a phone, the reader has to be led to it.
  for (const viewport of [SCREENS.laptop, SCREENS.phone]) {
    const stranger = await browser.newContext({ viewport });
    const theirs = playgroundOn(await stranger.newPage());
    await theirs.open(link.slice(link.indexOf('#')));
    await expect(theirs.page.getByRole('heading', { name: asked })).toBeInViewport();
    await stranger.close();
  }
});

test('a phone shows what the sender had selected or opened', { tag: '@phone-only' }, async ({ playground }) => {
  for (const [fields, view] of [
    ['tab=logs&sel=n2', 'Inspector'],
    ['tab=logs&sel=n2.1', 'Inspector'],
    ['tab=spacetime&sel=n2', 'Space-time'],
  ] as const) {
    await playground.page.goto('about:blank');
    // `open` would wait for the ring, which gives way to the space-time diagram.
    await playground.page.goto(`./${MOMENTS['with the network in two']}&${fields}`);
    await expect(playground.view(view)).toBeInViewport();
  }
});

test('links of earlier versions open', async ({ playground }) => {
  for (const { what, hash, link } of PINNED_LINKS) {
    await test.step(what, async () => {
      await playground.open(`#${hash}`);
      await playground.atStep(link.cursor?.step ?? 0);
    });
  }
});

test('links of every release open at their step without a warning', async ({ playground }) => {
  for (const { what, hash } of RELEASED.filter((moment) => moment.what.endsWith('leader-crash + commands'))) {
    await test.step(what, async () => {
      await playground.page.goto('about:blank');
      await playground.open(`${hash.replaceAll('&', '&amp;')}).`);
      await playground.atStep(Number(/at=(\d+)/.exec(hash)?.[1]));
      await playground.shared();
      await expect(playground.page.getByRole('region', { name: 'Notices' })).toHaveText('');
    });
  }
});

test('the way to a far moment can be seen and stopped', async ({ playground }) => {
  const { page, transport } = playground;
  await playground.open('#v=1&p=first-election&at=999999999.999999999');
  await expect(page.getByText('searching for step 1\u202f000\u202f000…')).toBeVisible();
  await transport('Stop').click();
  await expect(transport('Play')).toBeVisible();
  const notices = page.getByRole('region', { name: 'Notices' });
  await expect(notices).toContainText('This isn’t exactly the shared moment');
  await expect(notices).toContainText('The link leads to step 999\u202f999\u202f999,');
  await expect(notices).toContainText('you stopped on the way.');
  const here = await playground.step();
  await notices.getByRole('button', { name: 'Continue' }).click();
  await expect(transport('Stop')).toBeVisible();
  await expect.poll(playground.step).toBeGreaterThan(here);
  await transport('Stop').click();
});

/** Links that a browser might change on their way to the page. src/ui/app/linkProblems.test.ts has the other kinds. */
const BAD = {
  'too long': { hash: `v=1&t=${'a'.repeat(4 * SCENARIO_LIMITS.text)}`, says: /page can open links of up to/ },
  'with half an escape': { hash: 'v=1&t=%E0%A4%A', says: /damaged/ },
  'that is none': { hash: 'hello', says: /isn’t a link to a run/ },
};

test('a bad link is explained, and one can start afresh', async ({ playground }) => {
  const { page } = playground;
  for (const [kind, { hash, says }] of Object.entries(BAD)) {
    await test.step(`a link ${kind}`, async () => {
      await page.goto(`./#${hash}`);
      const explanation = page.getByRole('alert');
      await expect(explanation.getByRole('heading')).toHaveText('This link can’t be opened');
      await expect(explanation).toContainText(says);
      await explanation.getByRole('button', { name: 'Start a new run' }).click();
      await expect(playground.node('n5')).toBeVisible();
      await playground.atStep(0);
      await expect(page).toHaveURL(/#v=1&.*&at=0\.0&/);
    });
  }
});

test('the text of a link that has an error can be mended', async ({ playground }) => {
  const { page } = playground;
  await page.goto('./#v=1&t=raft+1%0Anodes+3%0Acrahs+n1');
  await page.getByRole('alert').getByRole('button', { name: 'Edit this text' }).click();
  const text = page.getByRole('textbox', { name: 'Scenario text' });
  await expect(text.locator('.cm-line')).toHaveText(['raft 1', 'nodes 3', 'crahs n1']);
  await expect(playground.view('Script')).toContainText('error in line 3');
  await rewrite(text, 'raft 1\nnodes 3\ncrash n1');
  await expect(page.locator('[data-node][data-role]')).toHaveCount(3);
  await expect(page).not.toHaveURL(/crahs/);
});

test('a bad link in the place of a good one explains itself, too, and back is back', async ({ playground }) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=9.202');
  await page.evaluate(() => {
    location.hash = 'v=1&p=no-such';
  });
  await expect(page.getByRole('alert')).toContainText('no scenario called "no-such"');
  await page.goBack();
  await playground.atStep(9);
  await expect(playground.node('n1')).toBeVisible();
});

test('the address of a link is left with its run, and reload and back still work', async ({ playground }) => {
  const { page } = playground;
  await playground.open('');
  await page.evaluate(() => {
    location.hash = 'v=1&p=first-election&at=9.202';
  });
  await playground.atStep(9);
  await playground.scenarioButton.click();
  await page.getByRole('menuitemradio', { name: /^The leader crashes/ }).click();
  await playground.atStep(0);
  await expect(page).toHaveURL(/&p=leader-crash.*&at=0\.0&/);
  await playground.transport('One step forward').click();
  await playground.atStep(1);
  await page.reload();
  await playground.atStep(1);
  await expect(playground.scenarioButton).toContainText('The leader crashes');
  await page.evaluate(() => {
    location.hash = 'v=1&p=first-election&at=9.202';
  });
  await playground.atStep(9);
  await page.goBack();
  await playground.atStep(1);
  await expect(playground.scenarioButton).toContainText('The leader crashes');
  await expect(page).toHaveURL(/&p=leader-crash.*&at=1\./);
});

test('back and forward lead to the runs and areas from before, as they were left', async ({ playground }) => {
  const { page } = playground;
  const title = playground.scenarioButton;
  await playground.open('#v=1&p=first-election&at=9.202');
  await playground.command('crash n3');
  await title.click();
  await page.getByRole('menuitemradio', { name: /^The leader crashes/ }).click();
  await expect(title).toContainText('The leader crashes');
  await playground.command('Show MIT’s lab tests');
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toBeVisible();
  await page.goBack();
  await expect(title).toContainText('The leader crashes');
  await page.goBack();
  await expect(title).toContainText('The first election');
  await expect(playground.node('n3')).toHaveAttribute('data-role', 'crashed');
  await page.goForward();
  await expect(title).toContainText('The leader crashes');
  await page.goForward();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toBeVisible();
});

/** A recording, after a scenario. */
async function openExample(playground: Playground): Promise<void> {
  await playground.open('#v=1&p=leader-crash&at=9.202');
  await playground.area('Debug my Raft');
  await playground.page.getByRole('button', { name: 'Open an example' }).click();
}

test('a recording that was opened before stands in nobody’s way: back and a reload lead to the tests', async ({
  playground,
}) => {
  const { page } = playground;
  await openExample(playground);
  await expect(page.locator('[data-node]').first()).toBeVisible();
  await playground.openLabTests();
  await page.reload();
  await expect(page.getByRole('row', { name: /^InitialElection/ })).toBeVisible();
  await playground.area('Play');
  await expect(playground.scenarioButton).toContainText('The leader crashes');
  await playground.atStep(9);
});

test('back leads to a recording from another area, and from what our own Raft has made of it', async ({
  playground,
}) => {
  const { page } = playground;
  await openExample(playground);
  const findings = playground.view('Findings');
  await expect(findings).toBeVisible();
  const step = await playground.step();
  await playground.area('Learn');
  await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
  await page.goBack();
  await expect(findings).toBeVisible();
  await playground.atStep(step);
  await page.getByRole('button', { name: 'Continue with correct Raft' }).click();
  await expect(page.getByRole('button', { name: 'Back to the recording' })).toBeVisible();
  await page.goBack();
  await expect(findings).toBeVisible();
  await playground.atStep(step);
});

test('a reload keeps the run, even if the address changes while the reload is on its way', async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  await playground.command('crash n3');
  await expect(playground.inRole('crashed')).toHaveCount(1);
  await page.evaluate(() => {
    history.replaceState(history.state, '', '#v=1&p=first-election');
    addEventListener('beforeunload', () => history.replaceState(history.state, '', '#v=1&p=split-vote'));
  });
  await page.reload();
  await expect(playground.inRole('crashed')).toHaveCount(1);
});

test('a reload or a look at another area keeps all branches of the run, and what can be redone', async ({
  playground,
}) => {
  const { page } = playground;
  await playground.open('#v=1&p=first-election&at=60.452');
  await playground.command('crash n1');
  await page.keyboard.press('Home');
  await playground.atStep(0);
  await playground.command('crash n2');
  await expect(page.getByRole('button', { name: '1 other branch' })).toBeVisible();
  await page.reload();
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
  await page.keyboard.press('u');
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'follower');
  await page.reload();
  await playground.menu('Redo');
  await expect(playground.node('n2')).toHaveAttribute('data-role', 'crashed');
  await playground.area('Learn');
  await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
  await playground.area('Play');
  await page.getByRole('button', { name: '1 other branch' }).click();
  await page.getByRole('button', { name: /^Switch to branch: Crash n1/ }).click();
  await page.keyboard.press('End');
  await expect(playground.node('n1')).toHaveAttribute('data-role', 'crashed');
});

/** Every place that a stranger's text can reach: title, caption, key, value. */
const MARKUP = '<img src=x onerror=globalThis.broken=1><script>globalThis.broken=1</script>';
const HOSTILE = `raft 1
title ${MARKUP}
seed 7
timeout n1
await leader n1
call c1 put "${MARKUP}" "${MARKUP}"
await answered
note ${MARKUP}
wait 10
`;

test('markup in a link is shown as it is written, and is nothing else', async ({ playground }) => {
  const { page } = playground;
  const scripts = page.locator('body script:not([src])');
  await playground.open();
  const ownScripts = await scripts.allTextContents();
  await page.goto('about:blank');
  await playground.open(`#${encodeLink(linkToText(HOSTILE))}`);
  await playground.command('Jump to the next commit');
  for (const tab of ['Clients', 'History', 'Guarantees', 'Script', 'Logs']) {
    await playground.show(tab);
    await expect(playground.view(tab)).not.toBeEmpty();
  }
  await expect(page.getByText(MARKUP).first()).toBeVisible();
  expect(await page.locator('img').count()).toBe(0);
  expect(await scripts.allTextContents()).toEqual(ownScripts);
  expect(await page.evaluate(() => 'broken' in globalThis)).toBe(false);
});
