// Puts a picture's title and description into its SVG or PNG file.
import CRC32 from 'crc-32';
import { t, verbatim } from '../../../translations/translate.ts';
import { sentences, withFullStop } from '../../../wording/text/richText.ts';

export interface TextAlternative {
  readonly title: string;
  readonly paragraphs: readonly string[];
}

/** Reads a slide's own texts, and the description that PictureText has put beside its picture. The first text is the title. */
export function slideText(slide: HTMLElement): TextAlternative {
  const [title = '', ...paragraphs] = [...slide.querySelectorAll('h2, h3, p:not(.slide-foot), .slide-choice')].flatMap(
    (element) => {
      const text = (element.matches('.slide-choice') ? element.firstChild : element)?.textContent?.trim();
      if (!text) return [];
      return element.matches('.slide-choice.right') ? t`Right choice: ${text}` : text;
    },
  );
  return { title, paragraphs };
}

export const altText = ({ title, paragraphs }: TextAlternative): string =>
  sentences(...[title, ...paragraphs].map(withFullStop));

/** XML forbids most control characters, even as references. */
export const escapeXml = (text: string): string =>
  text
    .replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');

export const svgText = ({ title, paragraphs }: TextAlternative): string =>
  `<title>${escapeXml(title)}</title><desc>${paragraphs.map(escapeXml).join('\n')}</desc>`;

/** The signature and the IHDR chunk, which must come first. */
const PNG_HEADER_BYTES = 33;

export function pngWithText(png: Blob, { title, paragraphs }: TextAlternative): Blob {
  const chunks = [textChunk(verbatim`Title`, title), textChunk(verbatim`Description`, paragraphs.join('\n'))];
  return new Blob([png.slice(0, PNG_HEADER_BYTES), ...chunks, png.slice(PNG_HEADER_BYTES)], { type: png.type });
}

/** An iTXt chunk without compression or language: its length, type, data and checksum. */
function textChunk(keyword: string, text: string): Blob {
  const body = new TextEncoder().encode(`iTXt${keyword}\0\0\0\0\0${text.replaceAll('\0', ' ')}`);
  return new Blob([bigEndian(body.length - 'iTXt'.length), body, bigEndian(CRC32.buf(body))]);
}

const bigEndian = (n: number): Uint8Array<ArrayBuffer> => Uint8Array.of(n >>> 24, n >>> 16, n >>> 8, n);
