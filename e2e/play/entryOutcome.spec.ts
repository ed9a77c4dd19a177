// What an entry did, and what it has replaced.
import { momentUntil } from '../support/engine.ts';
import { expect, test } from '../support/fixtures.ts';

const LED = 'raft 1\nclerks 2\ntimeout n1\nawait leader n1\nwait 100\n';

test('an entry’s panel says what the entry did, and what it has replaced', async ({ playground }) => {
  await test.step('a failed compare-and-swap says so on its client and in its panel', async () => {
    const text = `${LED}call c1 put lock alice\nawait answered\ncall c2 cas lock free bob\nawait answered\nwait 100\ncall c1 put x 1`;
    await playground.open(`${momentUntil(text, 'value x=1 on servers').link}&sel=n1.3`);
    await expect(playground.node('c2')).toHaveAccessibleName(/cas lock free bob, failed, was alice/);
    await expect(playground.page.getByText('this command changes nothing, because the value is alice')).toBeVisible();
    await expect(playground.page.locator('.holders [data-holding=failed]')).toHaveCount(5);
  });

  await test.step('an entry’s panel names the entry that it has replaced', async () => {
    const text = `${LED}partition n1, c1 | rest\ncall c1 put x lost via n1\nwait 50\ncrash c1\ncall c2 put x 2\nawait answered c2\nheal`;
    await playground.open(`${momentUntil(text, 'value x=2 on servers').link}&sel=n1.2`);
    await expect(playground.page.getByText('On n1, it has replaced put x lost from term 1.')).toBeVisible();
  });
});
