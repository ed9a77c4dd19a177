// A slide as a picture that looks the same without the page: its styles and typefaces become a part of it.
import { currentLanguage } from '../../../translations/translate.ts';
import { asSvg } from './asSvg.ts';

/** In pixels of a clip, and in units of the page. */
export const SLIDE = { width: 1280, height: 720 } as const;

/** An SVG file of shapes and text alone, so that drawing programs can open it. */
export async function slideSvg(slide: HTMLElement): Promise<string> {
  while (slide.querySelector('.slide-loading')) await new Promise(requestAnimationFrame);
  const size = `width="${SLIDE.width}" height="${SLIDE.height}" viewBox="0 0 ${slide.offsetWidth} ${slide.offsetHeight}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size} xml:lang="${currentLanguage()}"><style>${await typefaces()}</style>${asSvg(slide)}</svg>`;
}

/** A PNG file with twice as many pixels in each direction. */
export async function slidePng(slide: HTMLElement): Promise<Blob> {
  const canvas = new OffscreenCanvas(2 * SLIDE.width, 2 * SLIDE.height);
  await paintSlide(slide, canvas);
  return canvas.convertToBlob({ type: 'image/png' });
}

export async function paintSlide(slide: HTMLElement, canvas: OffscreenCanvas): Promise<void> {
  const address = URL.createObjectURL(new Blob([await slideSvg(slide)], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = address;
    await image.decode();
    // It's only read back, which takes WebKit many times as long from the GPU.
    canvas.getContext('2d', { willReadFrequently: true })?.drawImage(image, 0, 0, canvas.width, canvas.height);
  } finally {
    URL.revokeObjectURL(address);
  }
}

let typefacesOnce: Promise<string> | null = null;

/** The page's typefaces with their files in them. */
function typefaces(): Promise<string> {
  typefacesOnce ??= loadTypefaces();
  return typefacesOnce;
}

async function loadTypefaces(): Promise<string> {
  const rules = [...document.styleSheets]
    .flatMap((sheet) => [...sheet.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const texts = rules.map(async (rule) => {
    const [, file = ''] = /url\("?([^")]+)"?\)/.exec(rule.style.getPropertyValue('src')) ?? [];
    const answer = await fetch(new URL(file, rule.parentStyleSheet?.href ?? location.href));
    const bytes = new Uint8Array(await answer.arrayBuffer());
    const data = btoa(bytes.reduce((letters, byte) => letters + String.fromCharCode(byte), ''));
    const { fontFamily, fontWeight } = rule.style;
    return `@font-face{font-family:${fontFamily};font-weight:${fontWeight};src:url(data:font/woff2;base64,${data})}`;
  });
  return (await Promise.all(texts)).join('');
}
