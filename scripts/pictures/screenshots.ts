// What each picture of the manual shows, and how the page gets there.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { builtInScenario } from '../../src/content/builtInScenario.ts';
import { createWorld } from '../../src/engine/world/create.ts';
import { nextStepAt, step } from '../../src/engine/world/step.ts';
import { addNumbers, type NumberPlace } from './addNumbers.ts';

export interface Screenshot {
  readonly file: string;
  /** The viewport in CSS pixels, if it isn't a laptop's. */
  readonly size?: { readonly width: number; readonly height: number };
  /** What follows the page's URL. */
  readonly link: string;
  readonly prepare?: (page: Page) => Promise<void>;
  /** Image pixels for each CSS pixel. */
  readonly scale?: number;
  readonly colorScheme?: 'light' | 'dark';
  readonly locale?: string;
  /** Makes an animation, from the link's moment to this virtual time. */
  readonly filmUntilMs?: number;
}

/** The setup of `QUIET_CLUSTER`, whose module needs a browser. */
const DEFAULT_CLUSTER = `raft 1
title Your cluster
nodes 5  clerks 2  snapshot 350  seed 106
await leader n1`;

/** Each side of a partition gets a write, and the old leader's is overwritten. */
const REPAIR = `${DEFAULT_CLUSTER}
@240 call c1 put color red
@390 partition n1, n2, c1 | n3, n4, n5, c2
@410 call c1 put color green via n1
@500 timeout n3
await leader n3
wait 30
call c2 put color blue to n3
@740 heal
`;

/** The old leader is cut off while the majority takes a snapshot. */
const FALLING_BEHIND = `${DEFAULT_CLUSTER}
call c1 put color red
call c1 put pet cat
await value pet=cat on servers
partition n1, n2, c1 | n3, n4, n5, c2
wait 100
timeout n3
await leader n3
call c2 put city Rome to n3
call c2 put color gold
call c2 put pet dog
call c2 put city Oslo
call c2 put color pink
call c2 put pet fox
await answered
@1300 call c1 put color green
call c2 put color blue
`;

const MOVING_SHARD = `raft 1
title A shard moves
nodes 3  shards 4  groups 2  clerks 2
await leader
call c1 join 100, 101
await answered
await settled
call c1 put pet cat
call c1 put city Oslo
call c2 put color red
call c2 put drink tea
await answered
call c2 move 0 to 101
await leader of 100.config = 2
call c1 get pet
wait 15
note Shard 0 is on its way from group 100 to group 101.
`;

/** A map task runs again, because its worker has crashed. */
const WORD_COUNT = `raft 1
title Counting words
job wordcount  input text "the whale\\nthe sea\\nthe ship\\nthe whale\\nthe boat\\nthe crew\\n"  splits 3  reduces 3  workers 3  map-sleep 500  reduce-sleep 500
await running of map >= 3
wait 100
crash w1
await completed of reduce >= 2 within 30000
wait 200
note w1 has crashed, so another worker has done its map task.
`;

const linkTo = (text: string, steps: number, timeMs: number): string =>
  `#v=1&at=${steps}.${timeMs}&t=${encodeURIComponent(text)}`;

/** Returns the link to a scenario's moment at `timeMs`. */
function momentOf(text: string, timeMs: number): string {
  let world = createWorld(builtInScenario(text));
  while (nextStepAt(world) <= timeMs) world = step(world).world;
  return linkTo(text, world.step, timeMs);
}

const BEHIND_LINK = momentOf(FALLING_BEHIND, 1400);

const MAX_RUN_MS = 60_000;

/** Returns the link to the moment of a scenario's first `note`. */
function momentOfNote(text: string): string {
  let last = step(createWorld(builtInScenario(text)));
  while (!last.events.some(({ type }) => type === 'NoteShown')) {
    if (nextStepAt(last.world) > MAX_RUN_MS) throw new Error(`This scenario reaches no note:\n${text}`);
    last = step(last.world);
  }
  return linkTo(text, last.world.step, last.world.now);
}

/** In the order of the legend in docs/learn/stage.md. */
const PARTS_OF_PLAY: readonly NumberPlace[] = [
  ['.caption', 0.9, 0.12],
  ['.server.leader .body', -0.3, 0.5],
  ['.partition .wall', 0.5, 0.2],
  ['.clerk .card', 0.72, 0.5],
  ['.request-form', 0.5, -0.3],
  ['.log-row .snapshot-box', 0.94, 0.5],
  ['.log-index >> nth=-1', 0.2, 0.3],
  ['.log-head .log-gauge', 0.5, -0.5],
  ['.store-title', 0.8, 0.3],
  ['.side-column .tab-row', 0.88, 0.5],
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
  await page.locator('.debug-column > p.muted .text-button').first().click();
  await page.locator('.listing code:not(:empty)').first().waitFor();
}

/** Real full screen would change the viewport's size. */
async function presentInWindow(page: Page): Promise<void> {
  await page.evaluate(() => {
    document.documentElement.requestFullscreen = () => Promise.resolve();
  });
  await page.keyboard.press('Shift+F');
}

const PLAY = { link: `${BEHIND_LINK}&sel=n3.snapshot` } as const;
const FILM = { link: momentOf(REPAIR, 215), filmUntilMs: 900, scale: 1 } as const;
const DEBUG = { link: '?area=debug', prepare: openExampleRecording } as const;

export const SCREENSHOTS: readonly Screenshot[] = [
  { file: 'docs/images/repair.webp', ...FILM },
  { file: 'docs/images/play.webp', ...PLAY },
  { file: 'docs/images/play-zh.webp', ...PLAY, locale: 'zh-CN' },
  // Not every site that shows a link preview reads WebP.
  { file: 'public/social.png', ...PLAY, size: { width: 1372, height: 720 }, scale: 1, colorScheme: 'dark' },
  { file: 'docs/images/parts.webp', ...PLAY, link: BEHIND_LINK, prepare: (page) => addNumbers(page, PARTS_OF_PLAY) },
  { file: 'docs/images/script.webp', link: '?area=play', prepare: typeTheGuidesScenario },
  { file: 'docs/images/step.webp', link: '#v=1&p=figure-8&at=145.660&open=step' },
  { file: 'docs/images/puzzle.webp', link: '#v=1&p=puzzle-no-dedup&stop=2' },
  { file: 'docs/images/shards.webp', link: `${momentOfNote(MOVING_SHARD)}&sel=shard0` },
  { file: 'docs/images/job.webp', link: `${momentOfNote(WORD_COUNT)}&tab=mapreduce` },
  {
    file: 'docs/images/lecture.webp',
    link: '#v=1&p=newest-log&stop=3',
    prepare: presentInWindow,
  },
  { file: 'docs/images/debug.webp', ...DEBUG },
  { file: 'docs/images/debug-zh.webp', ...DEBUG, locale: 'zh-CN' },
];
