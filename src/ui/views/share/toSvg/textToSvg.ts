// Converts a text node of HTML or SVG to `text` elements, each where the browser has placed it. Drawing programs ignore much of
// what places a text in a browser, such as `dominant-baseline` and `word-spacing`, and they use other fonts.
import { escapeXml } from '../textAlternative.ts';
import { type Attributes, paint, pixels, rectAttributes, rounded, tag, union } from './markup.ts';

/**
 * The fonts for programs that can't load the embedded ones. Linux has the first of each pair, and Windows and macOS have the
 * second, which is as wide.
 */
const SUBSTITUTES = { text: ['"DejaVu Sans"', '"Verdana"'], code: ['"DejaVu Sans Mono"', '"Courier New"'] };

/** At these sizes, a line in a substitute is a little shorter than in our font, so that no text runs into another. */
const SUBSTITUTE_SCALES = { regular: 0.9, bold: 0.82, code: 1 };

/**
 * The style rules that give a browser the page's fonts and sizes. Drawing programs must skip them. The substitutes are hidden, so that
 * the characters which our fonts lack look as on the page.
 */
export const BROWSER_TEXT_RULES = [
  'text{font-size:var(--size);font-weight:var(--weight)}',
  ...Object.values(SUBSTITUTES)
    .flat()
    .map((name) => `@font-face{font-family:${name};src:local(${name});unicode-range:U+0}`),
].join('');

/** The middle of a strike-through is this far above the baseline. */
const STRIKE_EM = 0.32;

interface TextLook {
  /** The computed style of the text's parent. */
  readonly style: CSSStyleDeclaration;
  /** Returns the boxes of the characters from one offset up to another: at least one box for each line. */
  readonly measure: (start: number, end: number) => readonly DOMRect[];
  /** The attributes for its fill and stroke. */
  readonly paints: Attributes;
  /** The x at which the text is cut off with an ellipsis. */
  readonly ellipsisAt?: number | undefined;
}

interface Piece {
  readonly text: string;
  readonly box: DOMRect;
}

export function textToSvg(node: Text, look: TextLook): string {
  const words = findPieces(node, UNBROKEN, look.measure);
  const limit = look.ellipsisAt ?? Infinity;
  const isCut = words.some(({ box }) => box.right > limit + 0.05);
  const pieces = isCut ? withEllipsis(findPieces(node, CHARACTER, look.measure), limit, look.style) : words;
  return groupByLine(pieces)
    .map((line) => lineToSvg(line, node, look))
    .join('');
}

/** Matches a piece of text that a browser rarely wraps: one CJK character, or a word up to a space or hyphen. */
const UNBROKEN = /(?:[\u2e80-\uffef]|[^ \n\u2e80-\uffef-]*-+|[^ \n\u2e80-\uffef-]+)[ \n]*/gu;
const CHARACTER = /[^ \n]\p{M}*[ \n]*/gu;

/** Measures each match. If the browser has wrapped a word that is longer than a line, it measures each character. */
function findPieces(node: Text, pattern: RegExp, measure: TextLook['measure']): Piece[] {
  const pieces: Piece[] = [];
  for (const { 0: text, index } of node.data.matchAll(pattern)) {
    const boxes = measure(index, index + text.replace(/[ \n]+$/, '').length);
    const [first] = boxes;
    if (!first) continue;
    const isWrapped = boxes.some((box) => !isSameLine(box, first));
    if (isWrapped && pattern !== CHARACTER) return findPieces(node, CHARACTER, measure);
    pieces.push({ text, box: union(boxes) });
  }
  return pieces;
}

const isSameLine = (a: DOMRect, b: DOMRect): boolean => Math.abs(a.y - b.y) < a.height / 2;

/** The ellipsis takes the place of the first character that would leave no room for it. */
function withEllipsis(characters: readonly Piece[], limit: number, style: CSSStyleDeclaration): Piece[] {
  const { width } = fontMetrics('…', style);
  const kept = characters.slice(
    0,
    characters.findIndex(({ box }) => box.right + width > limit),
  );
  const last = kept.at(-1)?.box;
  return last ? [...kept, { text: '…', box: new DOMRect(last.right, last.y, width, last.height) }] : [];
}

function groupByLine(pieces: readonly Piece[]): Piece[][] {
  const lines: Piece[][] = [];
  for (const piece of pieces) {
    const line = lines.at(-1);
    if (line?.[0] && isSameLine(line[0].box, piece.box)) line.push(piece);
    else lines.push([piece]);
  }
  return lines;
}

/** Matches spaces that a drawing program would narrow: several in a row, or one that it takes from a Chinese font. */
const UNEVEN_SPACE = /\S {2}|[\u2e80-\uffef] [\u2e80-\uffef]/;

function lineToSvg(line: readonly Piece[], node: Text, { style, paints }: TextLook): string {
  const { left, top, width, height } = union(line.map(({ box }) => box));
  const baseline = top + height * ascentShare(style);
  const words = line.map(({ text }) => text).join('');
  const squeeze = node.parentElement?.matches('[textLength][lengthAdjust]')
    ? width / naturalWidth(words.trim(), style)
    : 1;
  const look = {
    y: rounded(baseline),
    transform:
      squeeze === 1 ? undefined : `matrix(${rounded(squeeze)} 0 0 1 ${rounded(left * (1 - rounded(squeeze)))} 0)`,
    ...paints,
    ...fontAttributes(style),
  };
  const strike = isStruckOut(node.parentElement) ? strikeThrough(left, baseline, width, style, paints) : '';
  if (line.length > 1 && (pixels(style.wordSpacing) !== 0 || UNEVEN_SPACE.test(words))) {
    const spans = line.map(({ text, box: { x } }) =>
      tag('tspan', { x: rounded(left + (x - left) / squeeze) }, escapeXml(text)),
    );
    return tag('text', { x: rounded(left), ...look }, spans.join('')) + strike;
  }
  // With an anchor, a text in another font stays aligned.
  const anchor = anchorOf(node, style);
  const length = width / squeeze;
  const place = { x: rounded(left + length * ANCHOR_SHARES[anchor]), 'text-anchor': anchor };
  const textLength = node.parentElement?.hasAttribute('textLength') ? rounded(length) : undefined;
  return tag('text', { ...place, textLength, ...look }, escapeXml(words)) + strike;
}

const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 } as const;

function anchorOf(node: Text, style: CSSStyleDeclaration): keyof typeof ANCHOR_SHARES {
  const alignment = node.parentElement instanceof SVGElement ? style.textAnchor : style.textAlign;
  if (alignment === 'middle' || alignment === 'center') return 'middle';
  return alignment === 'end' || alignment === 'right' ? 'end' : 'start';
}

let measuringContext: CanvasRenderingContext2D | undefined;

function fontMetrics(text: string, style: CSSStyleDeclaration): TextMetrics {
  measuringContext ??= document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  measuringContext.textRendering = 'geometricPrecision';
  measuringContext.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
  return measuringContext.measureText(text);
}

/** Returns the share of a text's box that is above the baseline. */
function ascentShare(style: CSSStyleDeclaration): number {
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = fontMetrics('x', style);
  return ascent / (ascent + descent);
}

/** Returns the width that a text has unless `textLength` squeezes it. */
const naturalWidth = (words: string, style: CSSStyleDeclaration): number =>
  fontMetrics(words, style).width + (words.split(' ').length - 1) * pixels(style.wordSpacing);

/** These have no attribute in SVG 1.1. Without them, `!=` would become one sign, and digits would change their width. */
const FONT_FEATURES = ['font-variant-numeric', 'font-variant-ligatures', 'font-feature-settings'];

function fontAttributes(style: CSSStyleDeclaration): Attributes {
  const [own = '', ...others] = style.fontFamily.split(', ');
  const isCode = others.includes('monospace');
  const weight = Number(style.fontWeight) >= 600 ? 'bold' : 'normal';
  const scale = SUBSTITUTE_SCALES[isCode ? 'code' : weight === 'bold' ? 'bold' : 'regular'];
  const substitutes = SUBSTITUTES[isCode ? 'code' : 'text'];
  const features = FONT_FEATURES.map((name) => `${name}:${style.getPropertyValue(name)}`);
  return {
    'font-family': [own, ...substitutes, ...others].join(', ').replaceAll('"', "'"),
    'font-size': rounded(pixels(style.fontSize) * scale),
    'font-weight': weight,
    'font-style': style.fontStyle === 'normal' ? undefined : style.fontStyle,
    'letter-spacing': rounded(pixels(style.letterSpacing)) || undefined,
    style: [`--size:${style.fontSize}`, `--weight:${style.fontWeight}`, ...features]
      .filter((declaration) => !declaration.endsWith(':normal'))
      .join(';'),
  };
}

/** A decoration isn't inherited, but it's drawn through all descendants. */
function isStruckOut(element: Element | null): boolean {
  if (element === null) return false;
  return getComputedStyle(element).textDecorationLine.includes('line-through') || isStruckOut(element.parentElement);
}

/** The line is a shape of its own, so that every program draws it. */
function strikeThrough(
  x: number,
  baseline: number,
  width: number,
  style: CSSStyleDeclaration,
  paints: Attributes,
): string {
  const size = pixels(style.fontSize);
  const thickness = Math.max(1, size / 14);
  const line = new DOMRect(x, baseline - STRIKE_EM * size - thickness / 2, width, thickness);
  return tag('rect', { ...rectAttributes(line), ...paints, ...paint('stroke', 'none') });
}
