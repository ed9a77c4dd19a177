// What makes a real screen reader drop, reorder or misname things. See docs/design/announcements.md.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/fixtures.ts';

/** Lists the changes of text, names and states outside `aria-hidden`, while the run plays for so many virtual seconds. */
function changesDuring(page: Page, seconds: number): Promise<string[]> {
  return page.evaluate(async (seconds) => {
    const changes: string[] = [];
    const isExposed = (node: Node): boolean =>
      !(node instanceof Element && node.closest('[aria-hidden=true], .announcer'));
    const hasWords = (node: Node): boolean =>
      Boolean(node.textContent || (node instanceof Element && node.matches('[role], :has([role])')));
    const observer = new MutationObserver((records) => {
      for (const { type, target, attributeName, addedNodes, removedNodes } of records) {
        const element = target instanceof Element ? target : target.parentElement;
        if (!element?.isConnected || !isExposed(element)) continue;
        if (attributeName && !/^(aria-|title|disabled)/.test(attributeName)) continue;
        if (type === 'childList' && ![...addedNodes, ...removedNodes].filter(isExposed).some(hasWords)) continue;
        changes.push(`${element.closest('[class]')?.getAttribute('class')}: ${attributeName ?? type}`);
      }
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
    const now = (): number => Number(document.querySelector('.readout-instant')?.textContent);
    for (const end = now() + seconds; now() < end;) await new Promise(requestAnimationFrame);
    observer.disconnect();
    return changes;
  }, seconds);
}

test('an idle cluster plays without flooding the accessibility tree', async ({ playground, page }) => {
  await playground.open(`#v=1&t=${encodeURIComponent('raft 1\nnodes 5\ntimeout n1')}&at=0.0&speed=0.2`);
  await playground.play();
  expect(await changesDuring(page, 0.6), 'the election').not.toEqual([]);
  const changes = await changesDuring(page, 0.5);
  // The picture in words and the caption may still catch up with the election.
  expect(changes.length, changes.join('\n')).toBeLessThan(10);
  await page.keyboard.press('.');
  await expect(page.getByRole('paragraph').filter({ has: page.locator('.readout-instant') })).toBeVisible();
});

test('a sharded store with a workload plays without flooding it, too', async ({ playground, page }) => {
  const text = 'raft 1\nshards 4 groups 2 nodes 3 clerks 2\ncall c2 join 100, 101\nworkload c1, c2 keys 4';
  await playground.open(`#v=1&t=${encodeURIComponent(text)}&at=0.0&speed=1`);
  await playground.play();
  await changesDuring(page, 2);
  const changes = (await changesDuring(page, 1)).filter((one) => /^(server|clerk|call|log|entry|event)/.test(one));
  expect(changes).toEqual([]);
  await page.keyboard.press('.');
  await expect(page.getByRole('grid', { name: /^Logs/ }).first()).toBeVisible();
});

test('the results of one action share an element, in their order', async ({ playground, page }) => {
  await playground.open('raft 1\n');
  await expect(page.locator('.announcer')).not.toBeEmpty();
  await playground.command('crash n2');
  await expect(page.locator('.announcer > :last-child')).toHaveText(/You.crashed.n2\..*nothing.more.happens.yet\./s);
  await page.keyboard.press('ControlOrMeta+k');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(await page.locator('.announcer > *').count(), 'old texts that closing the dialog would repeat').toBe(0);
});

test('the first goal has no button but the servers, whose role takes the arrow keys', async ({ playground, page }) => {
  await playground.open('');
  const goal = page.locator('.lesson-text');
  await expect(goal).toContainText('Click the leader');
  await expect(goal.getByRole('button', { name: /leader|x/ })).toHaveCount(0);
  await page
    .getByRole('toolbar', { name: 'Servers and clients' })
    .getByRole('button', { name: /leader/ })
    .press('Enter');
  await expect(playground.inRole('crashed')).toHaveCount(1);
});

test('Play’s roles and the search’s focus are what a screen reader can follow', async ({ playground, page }) => {
  await playground.open('raft 1\n');
  await test.step('where ← and → step through the run, there is no horizontal toolbar', async () => {
    await expect(playground.tool('Write')).toBeVisible();
    await expect(playground.transport('Play')).toBeVisible();
    await expect(page.locator('[role=toolbar]:not([aria-orientation=vertical])')).toHaveCount(0);
  });

  await test.step('the page becomes inert behind the search, but not in the update that opens it', async () => {
    const opening = await page.evaluateHandle(() => ({
      isInert: new Promise((resolve) => {
        const look = () => document.querySelector('.palette-input') && resolve(document.getElementById('root')?.inert);
        new MutationObserver(look).observe(document.body, { childList: true, subtree: true });
      }),
    }));
    await page.keyboard.press('ControlOrMeta+k');
    expect(await opening.evaluate(({ isInert }) => isInert)).toBe(false);
    await expect(playground.root).toHaveJSProperty('inert', true);
  });

  await test.step('the search opens on its field, and ↓ leads to the first line', async () => {
    const field = page.getByRole('combobox', { name: 'Ask about Raft' });
    await expect(field).toBeFocused();
    await playground.frames(5);
    await expect(field).not.toHaveAttribute('aria-activedescendant');
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('dialog').getByRole('option').first()).toHaveAttribute('data-active-item');
  });
});
