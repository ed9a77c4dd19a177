// What drawing costs: the built page in a real Chromium, playing a busy cluster.
import type { Page } from '@playwright/test';
import { createWorld } from '../src/engine/world/create.ts';
import { step } from '../src/engine/world/step.ts';
import { serversOf, type World } from '../src/model/world.ts';
import { parse } from '../src/scenario/parse.ts';
import { againstBaseline } from './baseline.ts';
import { onPage } from './onPage.ts';
import { type Benchmark, percentile95 } from './row.ts';
import { frameCosts } from './trace.ts';

/** Long latencies and short pauses: about 200 messages are in flight at any instant. */
const MANY_MESSAGES = `raft 1
title Many messages
nodes 7  clerks 12  latency 300..500  election 4000..6000  heartbeat 20  retry 5000
workload clerks
`;

/** Five groups of five and their shard controller, shards on the move, every clerk busy; some 60 messages in flight. */
const MANY_GROUPS = `raft 1
title Many groups
shards 20  groups 5  nodes 5  clerks 8  latency 40..80  heartbeat 60  election 900..1500  retry 1000
await leader
call c8 join 100, 101, 102, 103, 104
await answered
await settled
workload c1, c2, c3, c4, c5, c6, c7 keys 20 gap 1..5
wait 500
call c8 leave 102
call c8 join 102
`;

/** Returns the first world at or after time `from` with at least `messages` messages in flight. */
export function momentWith(messages: number, text: string, from: number): World {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  let world = createWorld(parsed.scenario);
  while (world.bus.length < messages || world.now < from) world = step(world).world;
  return world;
}

/** A link to a late moment replays its whole run, which can outlast Playwright's 30 s on a slow machine. */
export const OPEN_TIMEOUT_MS = 120_000;

interface Playback {
  readonly text: string;
  readonly moment: World;
  readonly tab: string;
  readonly seconds: number;
}

/** Returns each frame's time, in ms, during playback at a tenth of real time. */
async function playedCosts(page: Page, url: string, { text, moment, tab, seconds }: Playback): Promise<number[]> {
  await page.goto('about:blank');
  await page.goto(`${url}#v=1&speed=0.1&tab=${tab}&at=${moment.step}.${moment.now}&t=${encodeURIComponent(text)}`);
  await page.locator(`#root[data-step="${moment.step}"]`).waitFor({ timeout: OPEN_TIMEOUT_MS });
  await page.locator('[data-node]').first().waitFor(); // shortcuts work once the stage is shown
  await page.keyboard.press('Space');
  return frameCosts(page, seconds * 1000);
}

/** Seven servers, all panels open. */
export const frame: Benchmark = {
  name: 'main thread per frame, 7 servers, 200 messages, 95th percentile',
  budget: 35.2,
  aim: 21,
  unit: 'ms',
  calibration: 'page',
  run() {
    const playback = { text: MANY_MESSAGES, moment: momentWith(200, MANY_MESSAGES, 0), tab: 'logs', seconds: 8 };
    return onPage((page, url) => playedCosts(page, url, playback)).then(percentile95);
  },
};

/** A sharded store while shards change hands. In every version, `tab=shards` opens the view that shows it. */
export const groups: Benchmark = {
  name: 'main thread per frame, 25 servers in 5 groups, 95th percentile',
  budget: 43.4,
  unit: 'ms',
  calibration: 'page',
  run() {
    const playback = { text: MANY_GROUPS, moment: momentWith(55, MANY_GROUPS, 1900), tab: 'shards', seconds: 8 };
    return onPage((page, address) =>
      againstBaseline(address, async (url) => {
        const costs = await playedCosts(page, url, playback);
        return { value: percentile95(costs), detail: `${Math.round(costs.length / playback.seconds)} frames/s` };
      }),
    );
  },
};

/** A moment at which the logs have `entries`, and go on growing. */
function withLongLogs(entries: number): Pick<Playback, 'text' | 'moment'> {
  const text = `raft 1
nodes 3  latency 2
timeout n1
await leader n1
repeat ${entries / 100} { repeat 100 { start n1 a }; wait 10 }
wait 200
repeat 1000 { start n1 b; wait 10 }
`;
  const moment = momentWith(0, text, entries / 10 + 300);
  if (serversOf(moment).some(({ raft }) => raft.log.entries.size < entries)) throw new Error('the logs are too short');
  return { text, moment };
}

/** Returns the mean frame time, in ms, while entries are appended to logs that have `entries` already. */
async function appendingCost(entries: number): Promise<number> {
  const { text, moment } = withLongLogs(entries);
  const costs = await onPage((page, url) => playedCosts(page, url, { text, moment, tab: 'logs', seconds: 6 }));
  return costs.reduce((sum, cost) => sum + cost, 0) / costs.length;
}

export const longLogs: Benchmark = {
  name: 'main thread per frame, logs of 100,000 entries against 1,000',
  budget: 1.36,
  unit: 'times',
  async run() {
    const [short, long] = [await appendingCost(1000), await appendingCost(100_000)];
    return { value: long / short, detail: `${long.toFixed(1)} ms against ${short.toFixed(1)} ms` };
  },
};

const OPENINGS = 20;

/** Returns the main thread's median time, in ms, to open the first fold of logs with `entries`. */
function openingCost(entries: number): Promise<number> {
  const { text, moment } = withLongLogs(entries);
  return onPage(async (page, url) => {
    await page.goto(`${url}#v=1&tab=logs&at=${moment.step}.${moment.now}&t=${encodeURIComponent(text)}`);
    await page.locator(`#root[data-step="${moment.step}"]`).waitFor({ timeout: OPEN_TIMEOUT_MS });
    const row = page.locator('.fold-list [role=option]').first();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const busySeconds = async (): Promise<number> =>
      (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN;
    const costs: number[] = [];
    for (let i = 0; i < OPENINGS; i++) {
      const before = await busySeconds();
      await page.locator('[data-row=n1] [data-fold]').first().dispatchEvent('click');
      await row.waitFor();
      costs.push(1000 * ((await busySeconds()) - before));
      if (Number(await row.getAttribute('aria-setsize')) < 0.5 * entries) throw new Error('the fold is too short');
      await page.keyboard.press('Escape');
      await row.waitFor({ state: 'detached' });
    }
    return costs.sort((a, b) => a - b)[OPENINGS / 2] ?? NaN;
  });
}

export const longFold: Benchmark = {
  name: 'main thread to open a fold, 100,000 entries against 1,000',
  budget: 1.5,
  unit: 'times',
  async run() {
    const [short, long] = [await openingCost(1000), await openingCost(100_000)];
    return { value: long / short, detail: `${long.toFixed(1)} ms against ${short.toFixed(1)} ms` };
  },
};
