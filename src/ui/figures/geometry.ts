// 2D geometry: points, directions, curves and boxes. Coordinates are CSS px or stage units, and y points down. Angles are in radians,
// clockwise from 12 o'clock.

/** A position or a vector, in px. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A cubic Bézier curve from `a` to `d`, with the control points `b` and `c`. */
export interface CubicCurve {
  readonly a: Point;
  readonly b: Point;
  readonly c: Point;
  readonly d: Point;
}

/** Limits `value` to the range from `low` to `high`. Returns `low` if `low` is greater than `high`. */
export function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

/** Rounds to two decimals, which keeps SVG paths short. */
export function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** Returns the point at `fraction` of the way from `a` to `b`. */
export function lerpPoint(a: Point, b: Point, fraction: number): Point {
  return { x: a.x + (b.x - a.x) * fraction, y: a.y + (b.y - a.y) * fraction };
}

export function distance(a: Point, b: Point): number {
  return Math.sqrt((b.x - a.x) ** 2 + (b.y - a.y) ** 2); // Math.hypot is several times slower
}

/** Returns the distance from `at` to the line segment from `a` to `b`. */
export function distanceToLine(at: Point, a: Point, b: Point): number {
  const length = distance(a, b);
  if (length === 0) return distance(at, a);
  const share = ((at.x - a.x) * (b.x - a.x) + (at.y - a.y) * (b.y - a.y)) / length ** 2;
  return distance(at, lerpPoint(a, b, clamp(share, 0, 1)));
}

/** Returns the unit vector from `a` to `b`. It points up if the two points are equal. */
export function direction(a: Point, b: Point): Point {
  const length = distance(a, b);
  return length === 0 ? { x: 0, y: -1 } : { x: (b.x - a.x) / length, y: (b.y - a.y) / length };
}

/** Moves `from` by `by` px in a direction, and then by `aside` px to the right. */
export function offsetPoint(from: Point, towards: Point, by: number, aside = 0): Point {
  return { x: from.x + towards.x * by - towards.y * aside, y: from.y + towards.y * by + towards.x * aside };
}

/** The angle is measured clockwise from 12 o'clock. */
export function pointOnEllipse(centre: Point, rx: number, ry: number, angle: number): Point {
  return { x: centre.x + rx * Math.sin(angle), y: centre.y - ry * Math.cos(angle) };
}

/** `fraction` is the curve's parameter t, not a fraction of its length. */
export function pointOnCubic(curve: CubicCurve, fraction: number): Point {
  const t = fraction;
  const s = 1 - t;
  // Separate variables avoid allocating an array for every message in every frame.
  const wa = s * s * s;
  const wb = 3 * s * s * t;
  const wc = 3 * s * t * t;
  const wd = t * t * t;
  return {
    x: wa * curve.a.x + wb * curve.b.x + wc * curve.c.x + wd * curve.d.x,
    y: wa * curve.a.y + wb * curve.b.y + wc * curve.c.y + wd * curve.d.y,
  };
}

/** Returns the curve's unit tangent at the parameter `fraction`. */
export function cubicDirection(curve: CubicCurve, fraction: number): Point {
  const near = 0.01;
  return direction(
    pointOnCubic(curve, Math.max(0, fraction - near)),
    pointOnCubic(curve, Math.min(1, fraction + near)),
  );
}

/** Returns the angle of a direction as SVG's `rotate` takes it: 0 is right, 90 is down. */
export function angleInDegrees(towards: Point): number {
  return (Math.atan2(towards.y, towards.x) * 180) / Math.PI;
}

/** Returns a closed SVG path through the points, or '' if there are none. */
export function closedPath(points: readonly Point[]): string {
  return points.length === 0 ? '' : `${openPath(points)}Z`;
}

/** Returns an SVG path through the points. A single point gives a line of length 0, which a round cap shows as a dot. */
export function openPath(points: readonly Point[]): string {
  const [first, ...rest] = points;
  if (!first) return '';
  const lines = (rest.length > 0 ? rest : [first]).map((p) => `L${round(p.x)} ${round(p.y)}`);
  return `M${round(first.x)} ${round(first.y)}${lines.join('')}`;
}

/** Returns the SVG path of a cubic curve. */
export function cubicPath({ a, b, c, d }: CubicCurve): string {
  const text = (p: Point) => `${round(p.x)} ${round(p.y)}`;
  return `M${text(a)}C${text(b)} ${text(c)} ${text(d)}`;
}

/** A rectangle, by its top left corner and its size. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export const translateBox = (box: Box, { x, y }: Point): Box => ({ ...box, x: box.x + x, y: box.y + y });

/** Adds the margin `by` on each side of a box. */
export function expandBox({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Returns 0 for a point inside the box. */
export function distanceToBox({ x, y }: Point, box: Box): number {
  return distance({ x, y }, { x: clamp(x, box.x, box.x + box.width), y: clamp(y, box.y, box.y + box.height) });
}

export const rightEdge = ({ x, width }: Box): number => x + width;
export const bottomEdge = ({ y, height }: Box): number => y + height;
