// How much room a label needs, for pictures that place their labels themselves. It works in the page and in its workers.

/** The families of `--font-text` and `--font-code` (theme/tokens.css), which a worker can't read. */
export const FONTS = {
  text: '"Inter Variable", system-ui, "Segoe UI", "Noto Sans", "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", sans-serif',
  code: '"JetBrains Mono Variable", ui-monospace, Menlo, "PingFang SC", "Microsoft YaHei", "Noto Sans CJK SC", monospace',
} as const;

export interface Face {
  readonly font?: keyof typeof FONTS;
  readonly weight?: number;
}

/** Px. Texts are measured at one size and scaled, so that one measurement serves every zoom. */
const MEASURED_SIZE = 12;
/** Labels with numbers never stop changing. */
const MOST_REMEMBERED = 5000;

const context = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
const remembered = new Map<string, number>();

// What was measured before a typeface had arrived is wrong.
globalThis.document?.fonts.addEventListener('loadingdone', () => remembered.clear());

/** In em, where there's no canvas, as in Node. A character of Chinese, Japanese or Korean is a square. */
const estimated = (text: string): number => [...text].reduce((sum, letter) => sum + (letter < '\u2e80' ? 0.6 : 1), 0);

/** The width of one line of text, in the unit of `size`, which is that of its font. */
export function textWidth(text: string, size: number, { font = 'text', weight = 400 }: Face = {}): number {
  if (context === null) return estimated(text) * size;
  const key = `${font}${weight}${text}`;
  let width = remembered.get(key);
  if (width === undefined) {
    context.font = `${weight} ${MEASURED_SIZE}px ${FONTS[font]}`;
    // The page's digits all have one width, which a canvas can't be told. 4 is the widest.
    width = context.measureText(text.replace(/\d/g, '4')).width / MEASURED_SIZE;
    if (remembered.size >= MOST_REMEMBERED) remembered.clear();
    remembered.set(key, width);
  }
  return width * size;
}
