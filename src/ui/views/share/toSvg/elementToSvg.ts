// Converts a DOM element to SVG 1.1 as it looks now. It supports boxes (boxToSvg.ts), text and SVG, and no rotation of them.
// A `::before` or `::after` must be an empty box with an absolute position.
import { boxToSvg, outlineToSvg } from './boxToSvg.ts';
import { copySvg } from './copySvg.ts';
import { paint, pixels, rectAttributes, rounded, shrunk, tag } from './markup.ts';
import { textToSvg } from './textToSvg.ts';

/** Converts a rectangle on the screen to the coordinates of the exported element, which may be scaled. */
type Locate = (rect: DOMRect) => DOMRect;

export function elementToSvg(part: HTMLElement): string {
  const whole = part.getBoundingClientRect();
  const scale = whole.width / part.offsetWidth;
  const locate: Locate = ({ x, y, width, height }) =>
    new DOMRect((x - whole.x) / scale, (y - whole.y) / scale, width / scale, height / scale);
  return convertElement(part, { locate, layers: null });
}

/** Something that is painted out of the document's order. */
interface Layer {
  readonly z: number;
  readonly svg: string;
}

/** What an element takes over from those around it. */
interface Context {
  readonly locate: Locate;
  /** Collects the layers of the stacking context that the element is in. Null for the outermost element. */
  readonly layers: Layer[] | null;
  /** The x at which texts are cut off with an ellipsis. */
  readonly ellipsisAt?: number | undefined;
}

/** Outlines lie over all that has no z-index. */
const OUTLINE_Z = 0.5;

function convertElement(element: Element, context: Context): string {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.unseen')) return '';
  const box = context.locate(element.getBoundingClientRect());
  const content =
    element instanceof SVGSVGElement
      ? copySvg(element, rectAttributes(shrunk(box, pixels(style.borderTopWidth))))
      : convertContent(element, style, box, context);
  const svg = boxToSvg(style, box) + content;
  context.layers?.push({ z: OUTLINE_Z, svg: outlineToSvg(style, box) });
  if (!context.layers || style.zIndex === 'auto') return svg;
  context.layers.push({ z: Number(style.zIndex), svg });
  return '';
}

function convertContent(element: Element, style: CSSStyleDeclaration, box: DOMRect, outer: Context): string {
  const { locate } = outer;
  const own: Layer[] = [];
  const layers = outer.layers && style.isolation !== 'isolate' && style.zIndex === 'auto' ? outer.layers : own;
  layers.push(...['::before', '::after'].flatMap((name) => pseudoElement(element, name, locate)));
  const hasEllipsis = style.textOverflow === 'ellipsis';
  const ellipsisAt = hasEllipsis ? box.right - pixels(style.paddingRight) : outer.ellipsisAt;
  const convert = (child: Node): string => {
    if (child instanceof Element) return convertElement(child, { locate, layers, ellipsisAt });
    if (!(child instanceof Text)) return '';
    const measure = (start: number, end: number): DOMRect[] => rangeBoxes(child, start, end).map(locate);
    return textToSvg(child, { style, measure, paints: paint('fill', style.color), ellipsisAt });
  };
  const children = [...element.childNodes].map(convert).join('');
  const content = [{ z: 0, svg: children }, ...own]
    .sort((a, b) => a.z - b.z)
    .map(({ svg }) => svg)
    .join('');
  // A box whose content fits gets no clip, which could only cut a text in another font.
  const overflows = element.scrollWidth > element.clientWidth || element.scrollHeight > element.clientHeight;
  return style.overflowX !== 'visible' && overflows && !hasEllipsis ? clipped(content, box) : content;
}

function rangeBoxes(text: Text, start: number, end: number): DOMRect[] {
  const range = new Range();
  range.setStart(text, start);
  range.setEnd(text, end);
  return [...range.getClientRects()].filter(({ width }) => width > 0);
}

function clipped(content: string, box: DOMRect): string {
  const id = `clip_${[box.x, box.y, box.width, box.height].map(rounded).join('_')}`;
  return tag('clipPath', { id }, tag('rect', rectAttributes(box))) + tag('g', { 'clip-path': `url(#${id})` }, content);
}

function pseudoElement(element: Element, name: string, locate: Locate): readonly Layer[] {
  const style = getComputedStyle(element, name);
  if (style.content !== '""' || style.display === 'none' || style.position !== 'absolute') return [];
  let container = element;
  while (container.parentElement && getComputedStyle(container).position === 'static')
    container = container.parentElement;
  const origin = locate(container.getBoundingClientRect());
  const { borderLeftWidth, borderTopWidth } = getComputedStyle(container);
  const x = origin.x + pixels(borderLeftWidth) + pixels(style.left);
  const y = origin.y + pixels(borderTopWidth) + pixels(style.top);
  const box = new DOMRect(x, y, pixels(style.width), pixels(style.height));
  return [{ z: pixels(style.zIndex), svg: boxToSvg(style, box) }];
}
