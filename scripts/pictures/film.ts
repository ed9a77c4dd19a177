// Films Play's stage, logs and story while the run plays. The page's clock is advanced by hand, so a slow computer drops no frames.
import type { Page } from '@playwright/test';
import { animatedWebp, type Frame } from './animatedWebp.ts';

const FRAME_MS = 100;
/** The page's player advances by at most this much at a time. */
const PLAYER_FRAME_MS = 50;
/** The result stays in sight before the animation starts again. */
const LAST_FRAME_MS = 2500;
const MAX_FRAMES = 250;

/** The part of the window that is filmed. */
type Clip = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Runs in the browser. Encodes the blocks in which two PNGs differ, and leaves the rest transparent. All images are in base64. */
async function encodeChanges([png, pngBefore, clip]: readonly [string, string | null, Clip]): Promise<string> {
  const QUALITY = 0.6;
  /** WebP compresses squares of this many pixels a side. */
  const BLOCK = 16;
  async function draw(data: string): Promise<CanvasRenderingContext2D> {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${data}` });
    await new Promise((resolve, reject) => Object.assign(image, { onload: resolve, onerror: reject }));
    const canvas = Object.assign(document.createElement('canvas'), { width: clip.width, height: clip.height });
    const context = canvas.getContext('2d') as CanvasRenderingContext2D;
    context.drawImage(image, -clip.x, -clip.y);
    return context;
  }
  const context = await draw(png);
  const { width, height } = context.canvas;
  if (pngBefore !== null) {
    const pixels = (of: CanvasRenderingContext2D): Int32Array =>
      new Int32Array(of.getImageData(0, 0, width, height).data.buffer);
    const [now, before] = [pixels(context), pixels(await draw(pngBefore))];
    const blockAt = (x: number, y: number): number => Math.floor(y / BLOCK) * width + Math.floor(x / BLOCK);
    const changed = new Set<number>();
    for (let i = 0; i < now.length; i++) if (now[i] !== before[i]) changed.add(blockAt(i % width, i / width));
    for (let y = 0; y < height; y += BLOCK)
      for (let x = 0; x < width; x += BLOCK) if (!changed.has(blockAt(x, y))) context.clearRect(x, y, BLOCK, BLOCK);
  }
  return context.canvas.toDataURL('image/webp', QUALITY).replace(/^.*?,/, '');
}

/** Plays a paused run up to the virtual time `untilMs`, and returns an animated WebP. The page needs Playwright's clock. */
export async function film(page: Page, untilMs: number): Promise<Buffer> {
  const side = await page.locator('.side-column').boundingBox();
  if (!side) throw new Error('The film is as high as the side column, which isn’t visible.');
  const clip = { x: 0, y: Math.ceil(side.y), width: Math.floor(side.x + side.width), height: Math.floor(side.height) };
  const devTools = await page.context().newCDPSession(page);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
  await page.keyboard.press('Space');
  await page.clock.runFor(3 * FRAME_MS);
  const frames: Frame[] = [];
  let before: string | null = null;
  while (frames.length < MAX_FRAMES) {
    for (let ms = 0; ms < FRAME_MS; ms += PLAYER_FRAME_MS) await page.clock.fastForward(PLAYER_FRAME_MS);
    const isLast = Number(await page.locator('.readout-instant').textContent()) * 1000 >= untilMs;
    const { data } = await devTools.send('Page.captureScreenshot', { optimizeForSpeed: true });
    const webp = Buffer.from(await page.evaluate(encodeChanges, [data, before, clip] as const), 'base64');
    frames.push({ webp, durationMs: isLast ? LAST_FRAME_MS : FRAME_MS });
    if (isLast) return animatedWebp(frames, clip.width, clip.height);
    before = data;
  }
  throw new Error(`The run hasn’t reached ${untilMs} ms after ${MAX_FRAMES} frames.`);
}
