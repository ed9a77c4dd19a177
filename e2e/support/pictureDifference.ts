// Compares two pictures as a reader would: a mark may move by a pixel or have softer edges, but it must be in both.
import type { Page } from '@playwright/test';

export interface Tolerance {
  /** How far a mark may move, in pixels. */
  readonly reach: number;
  /** How much a channel of a colour may differ, out of 255. */
  readonly color: number;
}

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Returns the square of 32 px in which most pixels of one PNG have no match nearby in the other, and their number. `page` is any
 * page that may decode pictures. Pixels within `ignored` don't count.
 */
export function worstDifference(
  page: Page,
  pngs: readonly [Buffer, Buffer],
  tolerance: Tolerance,
  ignored: readonly Rectangle[] = [],
): Promise<{ readonly pixels: number; readonly x: number; readonly y: number }> {
  return page.evaluate(
    async ({ files, reach, color, ignored }) => {
      const SQUARE = 32;
      const decode = async (base64: string) =>
        createImageBitmap(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
      const images = await Promise.all(files.map(decode));
      const { width, height } = images[0]!;
      const [first, second] = images.map((image) => {
        const context = new OffscreenCanvas(width, height).getContext('2d')!;
        context.drawImage(image, 0, 0, width, height);
        for (const area of ignored) context.fillRect(area.x, area.y, area.width, area.height);
        return context.getImageData(0, 0, width, height).data;
      }) as [Uint8ClampedArray, Uint8ClampedArray];

      /** Whether each channel of a pixel lies between those of the other picture's pixels around it. */
      function hasMatch(own: Uint8ClampedArray, other: Uint8ClampedArray, x: number, y: number): boolean {
        for (let channel = 0; channel < 3; channel++) {
          const at = 4 * (y * width + x) + channel;
          if (Math.abs(own[at]! - other[at]!) <= color) continue;
          let least = 255;
          let most = 0;
          for (let dy = -reach; dy <= reach; dy++)
            for (let dx = -reach; dx <= reach; dx++) {
              const value = other[at + 4 * (dy * width + dx)]!;
              least = Math.min(least, value);
              most = Math.max(most, value);
            }
          if (own[at]! < least - color || own[at]! > most + color) return false;
        }
        return true;
      }

      const isStray = (x: number, y: number) => !hasMatch(first, second, x, y) || !hasMatch(second, first, x, y);
      const counts = new Map<string, { pixels: number; x: number; y: number }>();
      for (let y = reach + 1; y < height - reach - 1; y++)
        for (let x = reach + 1; x < width - reach - 1; x++) {
          // Rounding can open or close a gap of one pixel, but every mark is thicker.
          if (!(isStray(x, y) && isStray(x + 1, y) && isStray(x, y + 1))) continue;
          const square = { pixels: 0, x: x - (x % SQUARE), y: y - (y % SQUARE) };
          const key = `${square.x} ${square.y}`;
          if (!counts.has(key)) counts.set(key, square);
          counts.get(key)!.pixels += 1;
        }
      return [...counts.values()].sort((a, b) => b.pixels - a.pixels)[0] ?? { pixels: 0, x: 0, y: 0 };
    },
    { files: pngs.map((png) => png.toString('base64')), ...tolerance, ignored },
  );
}

/** Returns for each rectangle whether two PNG files differ clearly within it. */
export function differWithin(
  page: Page,
  pngs: readonly [Buffer, Buffer],
  areas: readonly Rectangle[],
): Promise<boolean[]> {
  return page.evaluate(
    async ({ files, areas }) => {
      const decode = async (base64: string) =>
        createImageBitmap(new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]));
      const [first, second] = (await Promise.all(files.map(decode))) as [ImageBitmap, ImageBitmap];
      const context = new OffscreenCanvas(first.width, first.height).getContext('2d')!;
      context.drawImage(first, 0, 0);
      context.globalCompositeOperation = 'difference';
      context.drawImage(second, 0, 0);
      return areas.map(({ x, y, width, height }) =>
        context.getImageData(x, y, width, height).data.some((value, i) => i % 4 < 3 && value > 40),
      );
    },
    { files: pngs.map((png) => png.toString('base64')), areas },
  );
}
