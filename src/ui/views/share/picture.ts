// Turns a slide into a standalone SVG or PNG image, with its styles and fonts embedded.

import { currentLanguage, t } from '../../../translations/translate.ts';
import { pendingViews } from '../../lazy/lazyView.ts';
import { pngWithText, slideText, svgText } from './textAlternative.ts';
import { elementToSvg } from './toSvg/elementToSvg.ts';
import { BROWSER_TEXT_RULES } from './toSvg/textToSvg.ts';

/** The size of a video frame, and of the slide at the default font size. */
export const SLIDE_SIZE_PX = { width: 1280, height: 720 } as const;

/** A slide with a long explanation is higher than a video frame. */
const heightOf = ({ offsetWidth, offsetHeight }: HTMLElement): number =>
  Math.round((SLIDE_SIZE_PX.width * offsetHeight) / offsetWidth);

export async function slideLoaded(slide: HTMLElement): Promise<void> {
  while (pendingViews.size > 0 || slide.querySelector('.slide-loading')) await new Promise(requestAnimationFrame);
}

/** Returns an SVG file with only shapes and text, so that drawing programs can open it. */
export async function slideSvg(slide: HTMLElement): Promise<string> {
  await slideLoaded(slide);
  const size = `width="${SLIDE_SIZE_PX.width}" height="${heightOf(slide)}" viewBox="0 0 ${slide.offsetWidth} ${slide.offsetHeight}"`;
  // Only browsers read the rules within `@supports`.
  const style = `<style>@supports (--size:0){${await typefaces()}${BROWSER_TEXT_RULES}}</style>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} text-rendering="geometricPrecision" xml:lang="${currentLanguage()}">${svgText(slideText(slide))}${style}${elementToSvg(slide)}</svg>`;
}

/** Returns a PNG file at twice the slide's width and height. */
export async function slidePng(slide: HTMLElement): Promise<Blob> {
  await slideLoaded(slide);
  const canvas = new OffscreenCanvas(2 * SLIDE_SIZE_PX.width, 2 * heightOf(slide));
  await paintSlide(slide, canvas);
  return pngWithText(await canvas.convertToBlob({ type: 'image/png' }), slideText(slide));
}

export async function paintSlide(slide: HTMLElement, canvas: OffscreenCanvas): Promise<void> {
  await paintSvg(await slideSvg(slide), canvas);
}

const FONT_LOADING_MS = 100;
let hasPainted = false;

export async function paintSvg(svg: string, canvas: OffscreenCanvas): Promise<void> {
  const address = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    // The canvas is only read back, which is many times slower from the GPU in WebKit.
    const context = canvas.getContext('2d', { willReadFrequently: true });
    if (!hasPainted) {
      // Chromium leaves texts out while it loads the embedded fonts, which only a first painting makes it do.
      context?.drawImage(image, 0, 0, canvas.width, canvas.height);
      await new Promise((done) => setTimeout(done, FONT_LOADING_MS));
      context?.clearRect(0, 0, canvas.width, canvas.height);
      hasPainted = true;
    }
    context?.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(address);
  }
}

let typefacesOnce: Promise<string> | null = null;

/** Returns the page's @font-face rules with the font files embedded. After a failure, the next call tries again. */
function typefaces(): Promise<string> {
  typefacesOnce ??= loadTypefaces().catch((cause: unknown) => {
    typefacesOnce = null;
    throw new Error(t`The picture’s fonts can’t be loaded. Check your connection, and try again.`, { cause });
  });
  return typefacesOnce;
}

async function loadTypefaces(): Promise<string> {
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const texts = rules.map(async (rule) => {
    const [, file] = /url\("?([^")]+)"?\)/.exec(rule.style.getPropertyValue('src')) ?? [];
    if (file === undefined) return rule.cssText; // It names a local font.
    const answer = await fetch(new URL(file, rule.parentStyleSheet?.href ?? location.href));
    if (!answer.ok) throw new Error(answer.statusText);
    const bytes = new Uint8Array(await answer.arrayBuffer());
    const data = btoa(bytes.reduce((letters, byte) => letters + String.fromCharCode(byte), ''));
    const { fontFamily, fontWeight } = rule.style;
    return `@font-face{font-family:${fontFamily};font-weight:${fontWeight};src:url(data:font/woff2;base64,${data})}`;
  });
  return (await Promise.all(texts)).join('');
}
