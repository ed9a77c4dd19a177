// The page as a frame in another page: sandboxed, without storage and history, and controlled by messages.
import { LESSON_TEXT } from '../../src/homework/homework.fixture.ts';
import { expect, test } from '../support/fixtures.ts';
import { homeworkAt, storedTries } from '../support/storedWork.ts';

test('a lesson runs in a slim sandboxed frame, and says what happens', async ({ playground: { page } }) => {
  await page.goto('./embed.html');
  await page.locator('iframe').evaluate((frame) => frame.setAttribute('style', 'width: 640px; height: 360px'));
  const frame = page.frameLocator('iframe');
  const messages = page.getByRole('list', { name: 'Messages from the frame' });
  await expect(messages).toContainText('"ready"');
  await expect(frame.locator('.topbar')).toHaveCount(0);

  const next = frame.getByRole('button', { name: /Continue|Show the answer/ });
  await next.click();
  await expect(messages).toContainText('"stop","number":1,"of":10,"kind":"text"');
  await next.click();
  await expect(messages).toContainText('"stop","number":2,"of":10,"kind":"question"');
  await next.click();
  await expect(messages).toContainText('"answer","stop":2,"choice":null,"right":2');
  await expect(next).toBeInViewport({ ratio: 1 });

  const [whole] = await Promise.all([
    page.waitForEvent('popup'),
    frame.getByRole('link', { name: 'Open in Raft Playground' }).click(),
  ]);
  expect(whole.url()).toMatch(/\/#v=1.*p=choose-a-leader&at=\d+\.176/);
  await whole.close();

  await page.getByRole('button', { name: 'Open another lesson' }).click();
  await expect(frame.getByRole('heading', { name: 'One vote in each term' })).toBeVisible();

  // The tests prefer dark pages.
  await page.goto('./?embed=light#v=1&p=terms');
  await expect(page.locator('.lesson-text')).toBeVisible();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});

test('an answer plays in a frame, and obeys its messages', async ({ playground: { page } }) => {
  await page.goto('./embed.html');
  const messages = page.getByRole('list', { name: 'Messages from the frame' });
  const send = (message: object) => page.evaluate((data) => frames[0]?.postMessage(data, '*'), message);
  await expect(messages).toContainText('"ready"');
  await send({ raft: 'open', link: '#v=1&q=figure-8' });
  await expect(messages).toContainText('"stop","number":3,"of":3');
  await send({ raft: 'back' });
  await expect(messages).toContainText('"stop","number":2,"of":3');
  await expect(page.frameLocator('iframe').locator('.answer-line[data-stop="2"]')).toBeInViewport({ ratio: 1 });
});

test('in Moodle’s frame, the link to the full page leaves the picture’s words free', async ({ page }) => {
  await page.setViewportSize({ width: 966, height: 444 });
  await page.goto('./?embed=1#v=1&p=crash-the-leader&stop=15');
  const heading = page.locator('#root .side-heading', { hasText: '2 of 5' });
  await expect(heading).toBeVisible();
  const words = (await heading.boundingBox())!;
  const link = (await page.getByRole('link', { name: 'Open in Raft Playground' }).boundingBox())!;
  expect(link.x).toBeGreaterThan(words.x + words.width);
});

test('the embedding page’s `seek` and `play` give up no question', async ({ page }) => {
  const source = `./?embed${homeworkAt(LESSON_TEXT.replace('reveal', 'wait 20\nreveal'), 2)}`;
  const body = `<!doctype html><iframe src="${source}" width="900" height="600"></iframe>`;
  await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./host.html');
  const lesson = page.locator('iframe').contentFrame().locator('#root .lesson');
  const send = (command: object) => page.evaluate((data) => frames[0]?.postMessage(data, '*'), command);
  await expect(lesson).toContainText('Your first answer counts.');
  await send({ raft: 'play' });
  await expect(lesson).toContainText('The other two are');
  const step = await page.locator('iframe').contentFrame().locator('#root').getAttribute('data-step');
  await send({ raft: 'back' });
  await expect(lesson).toContainText('Your first answer counts.');
  await send({ raft: 'seek', step: Number(step) });
  await expect(lesson).toContainText('The other two are');
  expect(await storedTries(page)).toEqual([]);
});
