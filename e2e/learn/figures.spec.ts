// The roles, the terms along time and the history, in a lesson and in Play.
import { expect, test } from '../support/fixtures.ts';
import { expectCleanLayout } from '../support/looks.ts';
import { SCREENS } from '../support/screens.ts';

const LESSON = `raft 1
nodes 3  clients 2  bug local-read  election 2000..3000
show roles
stop Three followers.
timeout n1
await n1.role = candidate
stop n1 is a candidate.
await leader n1
call c1 put x 1 via n1
wait 100
partition n1, c1 | rest
timeout n2
await leader n2
show roles, timeline, terms
stop n2 has won term 2.
call c2 put x 2 via n2
await answered c2
call c1 get x via n1
await answered c1
show servers, clients, history
stop c1 has read an old value.
`;

test('a lesson draws the roles, the terms and the history, and Play has the roles', async ({ playground }) => {
  const { page } = playground;
  const server = (id: string) => page.locator(`.run-figures [data-node=${id}]`);
  const words = page.getByRole('region', { name: 'The picture in words' });
  const lookAtScreens = async (name: string) => {
    for (const screen of [SCREENS.phone, SCREENS.laptopAt200Percent, SCREENS.laptop]) {
      await page.setViewportSize(screen);
      await playground.frames(3);
      await expectCleanLayout(page, name);
    }
  };
  await playground.open(`#v=1&t=${encodeURIComponent(LESSON)}&stop=1`);
  await expect(server('n1')).toHaveAttribute('data-place', 'follower');

  await test.step('a server travels along its arrow', async () => {
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const travelling = page.waitForFunction(() => document.querySelector('[data-node=n1]')?.getAnimations().length);
    await page.keyboard.press('PageDown');
    await travelling;
    await expect(page.locator('.role-arrow.taken')).toHaveText('its timer runs out');
    await expect(page.locator('.lesson-text')).toContainText('n1 is a candidate');
    await page.emulateMedia({ reducedMotion: 'reduce' });
  });

  await page.keyboard.press('PageDown');
  await expect(page.locator('.terms-figure [data-term]')).toHaveText([/term 1.*n1 won/, /term 2.*n2 won/]);
  await expect(words).toContainText('Leader: n1 (term 1) and n2 (term 2).');
  await lookAtScreens('roles and terms');

  await page.keyboard.press('PageDown');
  await expect(page.locator('.call[data-stale=true]')).toHaveText('get x → 1');
  await expect(words).toContainText('This read is stale.');
  await lookAtScreens('history');

  await playground.open('#v=1&p=leader-in-minority&at=119.511&tab=roles');
  const leader = playground.view('Roles').locator('[data-place=leader]');
  await expect(playground.inRole('leader')).toHaveAttribute('data-node', `${await leader.getAttribute('data-node')}`);
  await lookAtScreens('the Roles view');
});

test('a lesson draws two variables beside the logs', async ({ playground }) => {
  const { page } = playground;
  const lesson = `raft 1
nodes 3
timeout n1
await leader n1
cut n1 <> n3
call c1 put x 1
await answered
show logs, nextIndex
show matchIndex
stop Compare nextIndex and matchIndex for n2.
`;
  await playground.open(`#v=1&t=${encodeURIComponent(lesson)}&stop=1`);
  for (const screen of [SCREENS.phone, SCREENS.laptop]) {
    await page.setViewportSize(screen);
    await expect(page.locator('th.board-data')).toHaveText(['nextIndex', 'matchIndex']);
    await expect(page.locator('[data-row=n2] .board-data')).toHaveText(['3', '2']);
    await playground.frames(3);
    await expectCleanLayout(page, 'two variables');
  }
});
