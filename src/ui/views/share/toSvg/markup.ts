// Writes the tags, lengths and colours of an SVG file. Drawing programs know only those of SVG 1.1.
import { clamp } from '../../../figures/geometry.ts';
import { escapeXml } from '../textAlternative.ts';

/** An attribute whose value is undefined is left out. */
export type Attributes = Readonly<Record<string, string | number | undefined>>;

/** Builds the element as a string, because the page's Content Security Policy forbids inline styles. */
export function tag(name: string, attributes: Attributes, content = ''): string {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${escapeXml(`${value}`)}"`);
  return `<${name}${written.join('')}>${content}</${name}>`;
}

export const rounded = (length: number): number => Math.round(length * 100) / 100;

/** Returns the number in a computed length. A keyword, such as `normal`, counts as 0. */
export const pixels = (length: string): number => Number.parseFloat(length) || 0;

/** A negative `inset` enlarges the rectangle. */
export const shrunk = ({ x, y, width, height }: DOMRect, inset: number): DOMRect =>
  new DOMRect(x + inset, y + inset, Math.max(0, width - 2 * inset), Math.max(0, height - 2 * inset));

export function union(boxes: readonly DOMRect[]): DOMRect {
  const x = Math.min(...boxes.map(({ left }) => left));
  const y = Math.min(...boxes.map(({ top }) => top));
  const width = Math.max(...boxes.map(({ right }) => right)) - x;
  return new DOMRect(x, y, width, Math.max(...boxes.map(({ bottom }) => bottom)) - y);
}

export const rectAttributes = ({ x, y, width, height }: DOMRect): Attributes => ({
  x: rounded(x),
  y: rounded(y),
  width: rounded(width),
  height: rounded(height),
});

/** Matches a computed colour in sRGB: `rgb()`, `rgba()`, or the `color(srgb …)` that `color-mix` gives. */
export const COLOR = /(?:rgba?\(|color\(srgb )[^)]*\)/;

function parseColor(computed: string): { readonly hex: string; readonly alpha: number } {
  const [red = 0, green = 0, blue = 0, alpha = 1] = computed.match(/-?\d[\d.e-]*/g)?.map(Number) ?? [];
  const scale = computed.startsWith('color') ? 255 : 1;
  const bytes = [red, green, blue].map((value) => clamp(Math.round(value * scale), 0, 255));
  return { hex: `#${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}`, alpha };
}

export const isVisiblePaint = (computed: string): boolean =>
  computed.startsWith('url') || (COLOR.test(computed) && parseColor(computed).alpha > 0);

/** Returns the attributes for a computed paint: `none`, a reference, or a hex colour whose opacity stands apart. */
export function paint(name: 'fill' | 'stroke' | 'stop-color', computed: string, opacity = 1): Attributes {
  if (name !== 'stop-color' && !isVisiblePaint(computed)) return { [name]: 'none' };
  const reference = /#[^")]+/.exec(computed)?.[0];
  const { hex, alpha } = reference ? { hex: `url(${reference})`, alpha: 1 } : parseColor(computed);
  const total = Math.round(alpha * opacity * 1000) / 1000;
  return { [name]: hex, [`${name.replace('-color', '')}-opacity`]: total < 1 ? total : undefined };
}
