// Counts the words of a lesson's text, and divides a long text among several stops.
import { SYNTAX_LIMITS } from '../../scenario/bounds.ts';
import { splitSentences } from '../../translations/spacing.ts';

const HAN = /\p{Script=Han}/gu;

/** Chinese has no spaces, so two characters count as one word. The parser counts all that stands between spaces, even a dash. */
export function wordsIn(text: string): number {
  const others = text.replace(HAN, ' ').match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;
  return Math.max(others + Math.ceil((text.match(HAN)?.length ?? 0) / 2), text.match(/\S+/g)?.length ?? 0);
}

/** From the best place for a break to the worst. Each piece keeps the spaces that follow it. */
const BREAKS: readonly ((text: string) => readonly string[])[] = [
  splitSentences,
  (text) => text.split(/(?<=[,;:]\s+|[\uff0c\uff1b\uff1a\u3001])(?=\S)/),
  (text) => text.split(/(?<=\s|\p{Script=Han})(?=\S)/u),
];

function pieces(text: string, most: number, level: number): readonly string[] {
  const split = BREAKS[level];
  return wordsIn(text) <= most || !split ? [text] : split(text).flatMap((piece) => pieces(piece, most, level + 1));
}

/** Returns texts of at most a stop's words each, which together are the whole text. */
export function splitIntoStops(text: string): string[] {
  const most = SYNTAX_LIMITS.words;
  const stops: string[] = [];
  for (const piece of pieces(text, most, 0)) {
    const last = stops.at(-1);
    if (last !== undefined && wordsIn(last + piece) <= most) stops[stops.length - 1] = last + piece;
    else stops.push(piece);
  }
  return stops.map((stop) => stop.trim()).filter((stop) => stop !== '');
}
