// Converts a CSS box to SVG shapes: its shadows, background, border and outline.
import {
  type Attributes,
  COLOR,
  isVisiblePaint,
  paint,
  pixels,
  rectAttributes,
  rounded,
  shrunk,
  tag,
} from './markup.ts';

/** Supports shadows without blur: a ring around the box, or a line along its lower edge. */
export function boxToSvg(style: CSSStyleDeclaration, box: DOMRect): string {
  if (style.maskImage.startsWith('url')) return zigzag(style, box);
  const borders = [style.borderTopWidth, style.borderLeftWidth, style.borderBottomWidth].map(pixels);
  if (new Set(borders).size > 1) return openFrame(style, box);
  const border = pixels(style.borderTopWidth);
  const groundInset = style.backgroundClip === 'padding-box' ? border : 0;
  const shadows = shadowsOf(style);
  const rings = shadows.filter(({ spread }) => spread > 0);
  const rules = shadows.filter(({ y }) => y < 0);
  return [
    ...rings.map(({ color, spread }) => roundedRect(style, box, -spread, paint('fill', color))),
    isVisiblePaint(style.backgroundColor) && roundedRect(style, box, groundInset, paint('fill', style.backgroundColor)),
    style.backgroundImage.startsWith('repeating-linear-gradient') && hatching(style, box),
    ...rules.map(({ color, y }) =>
      tag('rect', { ...rectAttributes(new DOMRect(box.x, box.bottom + y, box.width, -y)), ...paint('fill', color) }),
    ),
    border > 0 && roundedRect(style, box, border / 2, line(style.borderTopColor, border, style.borderTopStyle)),
  ]
    .filter(Boolean)
    .join('');
}

/** An outline lies over the neighbours of its box, so it's converted apart. */
export function outlineToSvg(style: CSSStyleDeclaration, box: DOMRect): string {
  if (style.outlineStyle === 'none') return '';
  const width = pixels(style.outlineWidth);
  const inset = -pixels(style.outlineOffset) - width / 2;
  return roundedRect(style, box, inset, line(style.outlineColor, width, style.outlineStyle));
}

function roundedRect(style: CSSStyleDeclaration, box: DOMRect, inset: number, look: Attributes): string {
  const radius = style.borderTopLeftRadius;
  const side = Math.min(box.width, box.height);
  const corner = Math.min(side / 2, radius.endsWith('%') ? (pixels(radius) * side) / 100 : pixels(radius));
  const rx = corner > 0 ? Math.max(0, rounded(corner - inset)) : undefined;
  return tag('rect', { ...rectAttributes(shrunk(box, inset)), rx, ...look });
}

/** The lengths of a dash and of a gap, in widths of the line. */
const DASHES: Readonly<Record<string, readonly number[]>> = { dashed: [3, 2], dotted: [1, 1] };

const line = (color: string, width: number, lineStyle: string): Attributes => ({
  fill: 'none',
  ...paint('stroke', color),
  'stroke-width': width,
  'stroke-dasharray': DASHES[lineStyle]?.map((length) => length * width).join(' '),
});

interface Shadow {
  readonly color: string;
  readonly y: number;
  readonly spread: number;
}

const SHADOW = new RegExp(`(${COLOR.source}) 0px (\\S+) 0px (\\S+)`, 'g');

/** Returns the shadows from the lowest to the uppermost. */
const shadowsOf = ({ boxShadow }: CSSStyleDeclaration): Shadow[] =>
  [...boxShadow.matchAll(SHADOW)]
    .map(([, color = '', y = '', spread = '']) => ({ color, y: pixels(y), spread: pixels(spread) }))
    .reverse();

const COLOR_STOP = new RegExp(`(${COLOR.source})((?: [\\d.]+px)+)`, 'g');

/** Converts a `repeating-linear-gradient` with an angle in degrees and stops in px, such as a snapshot's stripes. */
function hatching(style: CSSStyleDeclaration, box: DOMRect): string {
  const stops = [...style.backgroundImage.matchAll(COLOR_STOP)].flatMap(([, color = '', places = '']) =>
    places
      .trim()
      .split(' ')
      .map((place) => ({ color, at: pixels(place) })),
  );
  const period = stops.at(-1)?.at ?? 1;
  const angle = (pixels(style.backgroundImage.replace(/^.*?\(/, '')) * Math.PI) / 180;
  const dx = Math.sin(angle);
  const dy = -Math.cos(angle);
  // A CSS gradient's line runs through the centre of the padding box, and starts level with a corner.
  const borders = 2 * pixels(style.borderTopWidth);
  const half = (Math.abs((box.width - borders) * dx) + Math.abs((box.height - borders) * dy)) / 2;
  const point = (along: number): number[] =>
    [box.x + box.width / 2 + along * dx, box.y + box.height / 2 + along * dy].map(rounded);
  const [x1, y1] = point(-half);
  const [x2, y2] = point(period - half);
  const id = `hatching_${x1}_${y1}`;
  const gradient = tag(
    'linearGradient',
    { id, gradientUnits: 'userSpaceOnUse', spreadMethod: 'repeat', x1, y1, x2, y2 },
    stops.map(({ color, at }) => tag('stop', { offset: rounded(at / period), ...paint('stop-color', color) })).join(''),
  );
  return gradient + roundedRect(style, box, 0, { fill: `url(#${id})` });
}

/** The only box with a mask is the line of a partition between two logs (board.css). */
function zigzag(style: CSSStyleDeclaration, { x, y, width, height }: DOMRect): string {
  const run = (height * 8) / 6;
  const corners = Array.from({ length: Math.ceil(width / run) + 1 }, (_, i) => {
    const runs = Math.min(i, width / run);
    return [x + runs * run, y + (height * (1 + 4 * Math.abs((runs % 2) - 1))) / 6].map(rounded);
  });
  return tag('polyline', { points: corners.join(' '), ...line(style.backgroundColor, rounded(height / 5), 'solid') });
}

/**
 * Converts a box whose left and right borders are equal, but which lacks some of the four. A frame around several rows is made of
 * such boxes, and a box with only its upper border is a line.
 */
function openFrame(style: CSSStyleDeclaration, box: DOMRect): string {
  const [above, sides, below] = [style.borderTopWidth, style.borderLeftWidth, style.borderBottomWidth].map(pixels);
  const width = above || sides || below || 0;
  const [left = 0, right = 0] = [box.left + (sides ? width / 2 : 0), box.right - (sides ? width / 2 : 0)].map(rounded);
  const top = rounded(box.top + (above ? width / 2 : 0));
  const bottom = rounded(box.bottom - (below ? width / 2 : 0));
  const [upper = 0, lower = 0] = [style.borderTopLeftRadius, style.borderBottomLeftRadius].map((radius) =>
    rounded(Math.max(0, pixels(radius) - width / 2)),
  );
  const corner = (radius: number, x: number, y: number): string => `A${radius} ${radius} 0 0 1 ${x} ${y}`;
  /** Returns the path around the box. A side that isn't `drawn` is skipped. */
  function path(drawn: { readonly above: unknown; readonly sides: unknown; readonly below: unknown }): string {
    const to = (isDrawn: unknown, x: number, y: number): string => `${isDrawn ? 'L' : 'M'}${x} ${y}`;
    return [
      `M${left} ${top + upper}`,
      corner(upper, left + upper, top),
      to(drawn.above, right - upper, top),
      corner(upper, right, top + upper),
      to(drawn.sides, right, bottom - lower),
      corner(lower, right - lower, bottom),
      to(drawn.below, left + lower, bottom),
      corner(lower, left, bottom - lower),
      to(drawn.sides, left, top + upper),
    ].join('');
  }
  const color = above ? style.borderTopColor : sides ? style.borderLeftColor : style.borderBottomColor;
  return (
    tag('path', { d: path({ above: true, sides: true, below: true }), ...paint('fill', style.backgroundColor) }) +
    tag('path', { d: path({ above, sides, below }), ...line(color, width, 'solid') })
  );
}
