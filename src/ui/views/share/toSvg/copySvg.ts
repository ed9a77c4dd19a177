// Copies an SVG element of the page, with its computed styles as attributes. Each shape gets all its own, and inherits none.
import { type Attributes, isVisiblePaint, paint, pixels, rounded, tag, union } from './markup.ts';
import { textToSvg } from './textToSvg.ts';

/** Attributes that only matter in the live page, or that are written anew from the computed style. */
const DROPPED_ATTRIBUTES =
  /^(class|style|tabindex|role|xmlns|opacity|pathLength|(on|aria-|data-|fill|stroke|stop-).*)$/;

/** `place` has the position and size of an outermost `svg` element. */
export function copySvg(element: Element, place: Attributes = {}): string {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0' || element instanceof SVGTitleElement) return '';
  const shared = { opacity: style.opacity === '1' ? undefined : style.opacity, ...transformOf(element, style) };
  if (element instanceof SVGTextElement) return group(shared, copyText(element));
  const own = [...element.attributes].filter(({ name }) => !DROPPED_ATTRIBUTES.test(name));
  const attributes = { ...Object.fromEntries(own.map(({ name, value }) => [name, value])), ...shared, ...place };
  if (element instanceof SVGGeometryElement) {
    const isDrawn = style.visibility === 'visible' && [style.fill, style.stroke].some(isVisiblePaint);
    const r = element instanceof SVGCircleElement ? pixels(style.getPropertyValue('r')) : 0;
    const look = { ...paintsOf(style, dashUnit(element)), ...(r > 0 && { r }) };
    return isDrawn ? tag(element.localName, { ...attributes, ...look }) : '';
  }
  if (element instanceof SVGStopElement)
    return tag('stop', { ...attributes, ...paint('stop-color', style.stopColor, Number(style.stopOpacity)) });
  const overflow = element instanceof SVGSVGElement && style.overflowX === 'visible' ? 'visible' : undefined;
  const content = [...element.children].map((child) => copySvg(child)).join('');
  return content && tag(element.localName, { ...attributes, overflow }, content);
}

const group = (attributes: Attributes, content: string): string =>
  Object.values(attributes).some((value) => value !== undefined) ? tag('g', attributes, content) : content;

/** A style sheet's transform replaces that of the attribute. A pattern has `patternTransform` in place of both. */
function transformOf(element: Element, { transform }: CSSStyleDeclaration): Attributes {
  const isComputed = transform.startsWith('matrix(') && !(element instanceof SVGPatternElement);
  return { transform: isComputed ? transform : (element.getAttribute('transform') ?? undefined) };
}

/** Drawing programs ignore `pathLength`, so a timer's arc needs its dashes in px. */
function dashUnit(shape: SVGGeometryElement): number {
  const declared = Number(shape.getAttribute('pathLength'));
  return declared > 0 ? shape.getTotalLength() / declared : 1;
}

function paintsOf(style: CSSStyleDeclaration, dashPx = 1): Attributes {
  const fill = paint('fill', style.fill, Number(style.fillOpacity));
  if (!isVisiblePaint(style.stroke)) return fill;
  const dashes = style.strokeDasharray.match(/[\d.]+(e-\d+)?/g)?.map((length) => rounded(Number(length) * dashPx));
  return {
    ...fill,
    ...paint('stroke', style.stroke, Number(style.strokeOpacity)),
    'stroke-width': pixels(style.strokeWidth),
    'stroke-dasharray': dashes?.join(' '),
    'stroke-dashoffset': rounded(pixels(style.strokeDashoffset) * dashPx) || undefined,
    'stroke-linecap': style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin,
    'paint-order': style.paintOrder === 'normal' ? undefined : style.paintOrder,
  };
}

const textNodesIn = (node: Node): Text[] => (node instanceof Text ? [node] : [...node.childNodes].flatMap(textNodesIn));

/** Firefox and WebKit measure a `Range` within SVG wrongly, so this asks the element where its characters are. */
function copyText(text: SVGTextElement): string {
  const nodes = textNodesIn(text).filter((node) => !node.parentElement?.matches('title'));
  const all = nodes.map(({ data }) => data).join('');
  const count = text.getNumberOfChars();
  // The element doesn't count spaces that have collapsed.
  const characterAt = (offset: number): number =>
    count === all.length ? offset : all.slice(0, offset).replace(/^ +| (?= )/g, '').length;
  let nodeOffset = 0;
  return nodes
    .map((node) => {
      const offset = nodeOffset;
      nodeOffset += node.length;
      const style = getComputedStyle(node.parentElement ?? text);
      function measure(start: number, end: number): DOMRect[] {
        const ends = [start, end - 1].map((at) => Math.min(count - 1, characterAt(offset + at)));
        const extents = ends.map((character) => text.getExtentOfChar(character));
        return [union(extents.map(({ x, y, width, height }) => new DOMRect(x, y, width, height)))];
      }
      const isShown = count > 0 && style.visibility === 'visible';
      return isShown ? textToSvg(node, { style, measure, paints: paintsOf(style) }) : '';
    })
    .join('');
}
