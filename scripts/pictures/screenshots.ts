// What each picture of the manual shows, and how the page gets there.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { createWorld } from '../../src/engine/world/create.ts';
import { nextStepAt, step } from '../../src/engine/world/step.ts';
import { addNumbers, type NumberPlace } from './addNumbers.ts';

export interface Screenshot {
  readonly file: string;
  /** The viewport, in CSS pixels. */
  readonly size: readonly [width: number, height: number];
  /** What follows the page's URL. */
  readonly link: string;
  readonly prepare?: (page: Page) => Promise<void>;
  /** Image pixels for each CSS pixel. */
  readonly scale?: number;
  readonly colorScheme?: 'light' | 'dark';
  readonly locale?: string;
}

/** n5 is cut off while the others take a snapshot. */
const FALLING_BEHIND = `raft 1
title Your cluster
nodes 5  snapshot 350  latency 10  election 900..1200  heartbeat 200
timeout n1
await leader n1
call c1 put color red
call c1 put pet cat
await value pet=cat on servers
partition rest | n5
call c1 put city Rome
call c1 put color gold
call c1 put pet dog
call c1 put city Oslo
call c1 put color pink
call c1 put pet fox
call c1 put color blue
call c1 put pet owl
`;

/** Returns the link to a scenario's moment at `timeMs`. */
function momentOf(text: string, timeMs: number): string {
  let world = createWorld(builtInScenario(text));
  while (nextStepAt(world) <= timeMs) world = step(world).world;
  return `#v=1&tab=logs&at=${world.step}.${timeMs}&t=${encodeURIComponent(text)}`;
}

const BEHIND_LINK = momentOf(FALLING_BEHIND, 535);

/** In the order of the legend in docs/learn/stage.md. */
const PARTS_OF_PLAY: readonly NumberPlace[] = [
  ['.caption', 0.5, 0.75],
  ['.server.leader .body', -0.3, 0.5],
  ['.partition .wall', 0.5, 0.85],
  ['.clerk .card', 0.6, 0.5],
  ['.request-form', 0.5, -0.3],
  ['.log-row .snapshot-box', 0.2, -0.6],
  ['.log-index:text-is("10")', 0.2, 0.3],
  ['.log-head .log-gauge', 0.5, -0.5],
  ['.store-title', 0.8, 0.3],
  ['.side-column .tab-row', 0.75, 0.5],
  ['.timeline-track', 0.5, 0.5],
];

async function typeTheGuidesScenario(page: Page): Promise<void> {
  const [, text = ''] = /```text\n(.*?)\n```/s.exec(readFileSync('docs/learn/write-a-scenario.md', 'utf8')) ?? [];
  await page.getByRole('tab', { name: 'Script' }).click();
  await page.locator('.cm-content').press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
  await page.getByRole('button', { name: /Line 10 fails/ }).click();
}

async function openExampleRecording(page: Page): Promise<void> {
  await page.locator('.debug-column > p .text-button').first().click();
  await page.locator('.listing code:not(:empty)').first().waitFor();
}

/** Real full screen would change the viewport's size. */
async function presentInWindow(page: Page): Promise<void> {
  await page.evaluate(() => {
    document.documentElement.requestFullscreen = () => Promise.resolve();
  });
  await page.keyboard.press('Shift+F');
}

const PLAY = { size: [1366, 720], link: `${BEHIND_LINK}&sel=n1.snapshot` } as const;
const DEBUG = { size: [1280, 760], link: '?area=debug', prepare: openExampleRecording } as const;

export const SCREENSHOTS: readonly Screenshot[] = [
  { file: 'docs/images/play.webp', ...PLAY },
  { file: 'docs/images/play-dark.webp', ...PLAY, colorScheme: 'dark' },
  { file: 'docs/images/play-zh.webp', ...PLAY, locale: 'zh-CN' },
  // Not every site that shows a link preview reads WebP.
  { file: 'public/social.png', ...PLAY, size: [1372, 720], scale: 1, colorScheme: 'dark' },
  { file: 'docs/images/parts.webp', ...PLAY, link: BEHIND_LINK, prepare: (page) => addNumbers(page, PARTS_OF_PLAY) },
  { file: 'docs/images/script.webp', size: [1280, 640], link: '?area=play', prepare: typeTheGuidesScenario },
  { file: 'docs/images/puzzle.webp', size: [1200, 640], link: '#v=1&p=puzzle-no-dedup&stop=2' },
  { file: 'docs/images/shards.webp', size: [1200, 640], link: '#v=1&p=moving-a-shard&stop=3' },
  {
    file: 'docs/images/lecture.webp',
    size: [1200, 675],
    link: '#v=1&p=newest-log&stop=3',
    prepare: presentInWindow,
  },
  { file: 'docs/images/debug.webp', ...DEBUG },
  { file: 'docs/images/debug-zh.webp', ...DEBUG, locale: 'zh-CN' },
];
