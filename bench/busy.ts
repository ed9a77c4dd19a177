// How busy Play keeps the browser's main thread at the default speed.
import type { Page } from '@playwright/test';
import { step } from '../src/engine/world/step.ts';
import type { World } from '../src/model/world.ts';
import { againstBaseline } from './baseline.ts';
import { ACTIONS, runByHand } from './byHand.ts';
import { momentWith, OPEN_TIMEOUT_MS } from './frame.ts';
import { onPage } from './onPage.ts';
import type { Benchmark, Measured } from './row.ts';
import { meanFrameCost } from './trace.ts';

const WARM_UP_MS = 6000;
const MEASURE_MS = 6000;

/**
 * Frames that leave the thread mostly idle gain less from a fast machine than the calibration page does. The power fits
 * these readings: at 53 frames/s of that page, `heartbeats` takes 3.1 ms and `longStory` 6.9 ms. At 139 to 161 frames/s,
 * they take up to 2.8 ms and 5.0 ms.
 */
const LIGHT_FRAME_POWER = 0.5;

/** Starts a run in the page at `url`. */
type Start = (page: Page, url: string) => Promise<void>;

/** Measures the time per frame, because a thread that is always busy gets slower only by dropping frames. */
async function loadOf(page: Page, url: string, start: Start): Promise<Measured> {
  await page.goto('about:blank');
  await start(page, url);
  await page.waitForTimeout(WARM_UP_MS);
  return meanFrameCost(page, MEASURE_MS);
}

function measure(start: Start): Promise<Measured> {
  return onPage(async (page, address) => {
    await page.setViewportSize({ width: 1366, height: 640 });
    return againstBaseline(address, (url) => loadOf(page, url, start));
  });
}

function playFrom(text: string, moment: Pick<World, 'step' | 'now'>): Start {
  return async (page, url) => {
    await page.goto(`${url}#v=1&tab=logs&at=${moment.step}.${moment.now}&t=${encodeURIComponent(text)}`);
    await page.locator(`#root[data-step="${moment.step}"]`).waitFor({ timeout: OPEN_TIMEOUT_MS });
    await page.getByLabel('Playback controls').getByRole('button', { name: 'Play', exact: true }).click();
  };
}

export const heartbeats: Benchmark = {
  name: 'main thread per frame, a new cluster with only heartbeats',
  budget: 6,
  aim: 4.7,
  unit: 'ms',
  calibration: 'page',
  scalingPower: LIGHT_FRAME_POWER,
  run: () =>
    measure(async (page, url) => {
      await page.goto(`${url}?area=play`);
      // The election plays slowly. The warm-up then outlasts the leader's first entry.
      await page.locator('[data-node][data-role=leader]').waitFor();
    }),
};

const KEYS = 1000;
const CLIENTS = 10;
/** By this virtual time, in ms, every key has been written. The workload then goes on writing. */
const FILLED_AT = 12_000;
const MANY_KEYS = [
  `raft 1\nnodes 25  clerks ${CLIENTS}  snapshot 4000\nawait leader`,
  ...Array.from({ length: KEYS }, (_, i) => `call c${1 + (i % CLIENTS)} put key${i} ${i}`),
  'workload c1 gap 50..100',
].join('\n');

export const manyKeys: Benchmark = {
  name: 'main thread per frame, 25 servers with 1,000 keys and one busy client',
  budget: 33.4,
  aim: 16.7,
  unit: 'ms',
  calibration: 'page',
  run: () => measure(playFrom(MANY_KEYS, momentWith(0, MANY_KEYS, FILLED_AT))),
};

/** n2 fails one election after another, so the story never stops growing. */
const CUT_OFF = 'raft 1\nnodes 5\ntimeout n1\nawait leader\ndisconnect n1, n2';
/** The script's last action is among the run's first 100 steps. */
const LATE_STEP = 100_100;

export const longStory: Benchmark = {
  name: 'main thread per frame, 100,000 steps after the last action',
  budget: 12.5,
  unit: 'ms',
  calibration: 'page',
  scalingPower: LIGHT_FRAME_POWER,
  run() {
    let world = momentWith(0, CUT_OFF, 0);
    while (world.step < LATE_STEP) world = step(world).world;
    return measure(playFrom(CUT_OFF, world));
  },
};

export const manyActions: Benchmark = {
  name: 'main thread per frame, after 1,000 actions by hand',
  budget: 24.8,
  unit: 'ms',
  calibration: 'page',
  run() {
    const { text, end } = runByHand(ACTIONS - 1);
    return measure(async (page, url) => {
      await playFrom(text, end)(page, url);
      // The last action makes the run the user's own, so the page no longer shows it as a shared one.
      await page.getByRole('button', { name: 'Write', exact: true }).click();
    });
  },
};
