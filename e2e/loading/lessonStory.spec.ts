// Only a lesson with `show story` downloads the story's code.
import { expect, test } from '../support/fixtures.ts';
import { STORY_QUESTION } from '../support/storyQuestion.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, serviceWorkers: 'block' });

/** The list's class, and one of its sentences. Any chunk may hold them. */
const MARKS = ['story-list', 'random faults and repairs happened'];

for (const hasStory of [false, true])
  test(`a lesson ${hasStory ? 'with' : 'without'} the story loads ${hasStory ? 'its' : 'none of its'} code`, async ({
    playground,
    page,
  }) => {
    const scripts: Promise<string>[] = [];
    page.on('response', (response) => {
      if (/\.(js|css)$/.test(response.url())) scripts.push(response.text().catch(() => ''));
    });
    const text = hasStory ? STORY_QUESTION : STORY_QUESTION.replace(', story\n', '\n');
    await playground.open(`#v=1&t=${encodeURIComponent(text)}&stop=1`);
    await page.locator('.lesson-choice').first().click();
    await expect(page.locator('.lesson-kind')).toHaveText('Not quite');
    await expect(page.locator('.story-list')).toHaveCount(Number(hasStory));
    const code = (await Promise.all(scripts)).join();
    expect(MARKS.filter((mark) => code.includes(mark))).toEqual(hasStory ? MARKS : []);
  });
