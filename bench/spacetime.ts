// What the space-time diagram costs: moved and zoomed over 50,000 messages, in a real Chromium.
import type { Page } from '@playwright/test';
import { createWorld } from '../src/engine/world/create.ts';
import { step } from '../src/engine/world/step.ts';
import { totalsOf } from '../src/model/world.ts';
import { parse } from '../src/scenario/parse.ts';
import { onPage } from './onPage.ts';
import { type Benchmark, percentile95 } from './row.ts';
import { frameCosts } from './trace.ts';

/** Seven servers and twelve clerks that never rest. */
const BUSY = `raft 1
title Many messages
nodes 7  clerks 12  latency 10..30  election 400..600  heartbeat 20  retry 500
workload clerks gap 5..20
`;
const MESSAGES = 50_000;

/** Returns the moment at which the run has sent `messages` messages. */
function momentAfter(messages: number): { readonly step: number; readonly now: number } {
  const parsed = parse(BUSY);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  let world = createWorld(parsed.scenario);
  while (totalsOf(world).messages < messages) world = step(world).world;
  return world;
}

/** Sends a wheel event in every frame, to zoom and pan the diagram in turn. */
async function turnTheWheel(page: Page): Promise<void> {
  await page.evaluate(() => {
    const ground = document.querySelector('.spacetime-surface');
    const box = ground?.getBoundingClientRect();
    if (!ground || !box) throw new Error('the diagram is not there');
    let frame = 0;
    const ctx = () => {
      const isPan = Math.floor(frame / 20) % 2 === 0;
      const way = Math.floor(frame / 40) % 2 === 0 ? 1 : -1;
      const turned = isPan ? { deltaX: way * 24, deltaY: 0 } : { deltaX: 0, deltaY: -way * 30 };
      const place = { clientX: box.left + box.width / 2, clientY: box.top + box.height / 2 };
      ground.dispatchEvent(new WheelEvent('wheel', { ...turned, ...place, bubbles: true, cancelable: true }));
      frame++;
      requestAnimationFrame(ctx);
    };
    requestAnimationFrame(ctx);
  });
}

async function spacetimeCost(): Promise<number> {
  const moment = momentAfter(MESSAGES);
  return onPage(async (page, address) => {
    await page.goto(`${address}#v=1&tab=spacetime&at=${moment.step}.${moment.now}&t=${encodeURIComponent(BUSY)}`);
    await page.locator(`#root[data-step="${moment.step}"]`).waitFor();
    await page.getByRole('button', { name: 'Show the whole run' }).click();
    // The diagram has loaded when its label shows the full message count.
    await page.getByText(/^(49|50|51)\D\d\d\d messages/).waitFor();
    await turnTheWheel(page);
    return percentile95(await frameCosts(page, 8000));
  });
}

/** Starts with the whole run in view, then zooms and pans. */
export const spacetime: Benchmark = {
  name: 'space-time diagram, 50,000 messages, pan and zoom per frame, 95th percentile',
  budget: 34.3,
  unit: 'ms',
  calibration: 'page',
  run: spacetimeCost,
};
