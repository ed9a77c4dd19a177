// A part of the page as SVG elements, as it looks now. Of HTML, it knows boxes with a colour and a border, rings around them, and text.

/** What the page's styles decide of a shape, and what holds without them. Inherited properties are written where they change. */
const OWN: Readonly<Record<string, string>> = {
  opacity: '1',
  transform: 'none',
  'transform-origin': '0px 0px',
  'transform-box': 'view-box',
  'stop-color': 'rgb(0, 0, 0)',
  'stop-opacity': '1',
  'vector-effect': 'none',
  'dominant-baseline': 'auto',
  filter: 'none',
  r: '0px',
};
const INHERITED = [
  'fill',
  'fill-opacity',
  'stroke',
  'stroke-width',
  'stroke-opacity',
  'stroke-dasharray',
  'stroke-dashoffset',
  'stroke-linecap',
  'stroke-linejoin',
  'paint-order',
  'font-family',
  'font-size',
  'font-weight',
  'font-style',
  'letter-spacing',
  'text-anchor',
  'visibility',
];

/** What only the page needs. */
const PAGE_ONLY = /^(class|style|tabindex|role|on.*|aria-.*|data-.*)$/;

/** Where a rectangle of the screen is in the part, which may be shown scaled. */
type Locate = (rect: DOMRect) => DOMRect;

export function asSvg(part: HTMLElement): string {
  const whole = part.getBoundingClientRect();
  const scale = whole.width / part.offsetWidth;
  return drawn(
    part,
    ({ x, y, width, height }) =>
      new DOMRect((x - whole.x) / scale, (y - whole.y) / scale, width / scale, height / scale),
  );
}

function drawn(element: Element, locate: Locate): string {
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.visibility === 'hidden' || element.matches('.unseen')) return '';
  const box = locate(element.getBoundingClientRect());
  if (element instanceof SVGElement) return shapes(element, null, placeOf(box));
  const content = [...element.childNodes]
    .map((child) =>
      child instanceof Element ? drawn(child, locate) : child instanceof Text ? lines(child, style, locate) : '',
    )
    .join('');
  const viewBox = [box.x, box.y, box.width, box.height].map(rounded).join(' ');
  const clipped = style.overflowX === 'visible' ? content : tag('svg', { ...placeOf(box), viewBox }, content);
  return boxOf(style, box) + clipped;
}

const rounded = (length: number): number => Math.round(length * 100) / 100;

/** `inset`: negative for a larger one. */
const placeOf = ({ x, y, width, height }: DOMRect, inset = 0): Attributes => ({
  x: rounded(x + inset),
  y: rounded(y + inset),
  width: rounded(width - 2 * inset),
  height: rounded(height - 2 * inset),
});

const TRANSPARENT = 'rgba(0, 0, 0, 0)';

function boxOf(style: CSSStyleDeclaration, box: DOMRect): string {
  const corner = Number.parseFloat(style.borderTopLeftRadius);
  const rect = (inset: number, look: Attributes) =>
    tag('rect', { ...placeOf(box, inset), rx: Math.max(0, rounded(corner - inset)), ...look });
  // The first shadow lies on top.
  const rings = [...style.boxShadow.matchAll(/(rgba?\(.*?\)) 0px 0px 0px ([\d.]+)px/g)]
    .reverse()
    .map(([, fill = '', spread]) => rect(-Number(spread), { fill }));
  const border = Number.parseFloat(style.borderTopWidth);
  const isPadded = style.backgroundClip === 'padding-box';
  const ground =
    style.backgroundColor === TRANSPARENT ? '' : rect(isPadded ? border : 0, { fill: style.backgroundColor });
  const dashes = style.borderTopStyle === 'dashed' ? `${3 * border} ${2 * border}` : 'none';
  const edge = { fill: 'none', stroke: style.borderTopColor, 'stroke-width': border, 'stroke-dasharray': dashes };
  return rings.join('') + ground + (border > 0 ? rect(border / 2, edge) : '');
}

/** What a browser never breaks: a character of Chinese, Japanese or Korean, or else a word up to a space or a hyphen. */
const UNBROKEN = /[\u2e80-\uffef] ?|[^ \n\u2e80-\uffef-]*-+ ?|[^ \n\u2e80-\uffef-]+ ?/gu;

/** SVG doesn't wrap text, so each line is put where the browser has put it. */
function lines(text: Text, style: CSSStyleDeclaration, locate: Locate): string {
  const range = new Range();
  const found: { readonly box: DOMRect; words: string }[] = [];
  for (const { 0: word, index } of text.data.matchAll(UNBROKEN)) {
    range.setStart(text, index);
    range.setEnd(text, index + word.trimEnd().length);
    const box = locate(range.getBoundingClientRect());
    const last = found.at(-1);
    if (last && Math.abs(last.box.y - box.y) < box.height / 2) last.words += word;
    else found.push({ box, words: word });
  }
  const look = TYPE.map((name) => `${name}:${style.getPropertyValue(name)}`).join(';');
  const line = ({ box, words }: (typeof found)[number]) => {
    const place = { x: rounded(box.x), y: rounded(box.y + box.height / 2), 'dominant-baseline': 'central' };
    return tag('text', { ...place, fill: style.color, style: look }, written(words));
  };
  return found.map(line).join('');
}

const TYPE = ['font-family', 'font-size', 'font-weight', 'font-style', 'font-variant-numeric', 'letter-spacing'];

/** An SVG element with what the page's styles make of it. `parent`: the style of the element around it. */
function shapes(element: Element, parent: CSSStyleDeclaration | null, place: Attributes = {}): string {
  const style = getComputedStyle(element);
  if (style.display === 'none') return '';
  const value = (name: string) => style.getPropertyValue(name).replace(/url\("(.*?)"\)/g, 'url($1)');
  const changed = [
    ...INHERITED.filter((name) => style.getPropertyValue(name) !== parent?.getPropertyValue(name)),
    ...Object.keys(OWN).filter((name) => style.getPropertyValue(name) !== OWN[name]),
  ];
  const own = [...element.attributes].filter(({ name, value }) => !PAGE_ONLY.test(name) && !value.includes('var('));
  const attributes = {
    ...Object.fromEntries(own.map(({ name, value }) => [name, value])),
    ...(changed.length > 0 && { style: changed.map((name) => `${name}:${value(name)}`).join(';') }),
    ...place,
  };
  const children = [...element.childNodes].map((child) =>
    child instanceof Element ? shapes(child, style) : child instanceof Text ? written(child.data) : '',
  );
  return tag(element.localName, attributes, children.join(''));
}

type Attributes = Readonly<Record<string, string | number>>;

/** As text, because the page's policy forbids elements with styles of their own. */
function tag(name: string, attributes: Attributes, content = ''): string {
  const all = Object.entries(attributes).map(([key, value]) => ` ${key}="${written(`${value}`)}"`);
  return `<${name}${all.join('')}>${content}</${name}>`;
}

const written = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');
