// Shortens keys and their values, for stores, snapshots and shards. Lengths are in letters of the code font.
import { type StoreData, valueOfKey } from '../../model/kv/stores.ts';
import { keyOrValueText, writtenText } from '../../wording/text/op.ts';
import { widthInLetters } from '../theme/textWidth.ts';

export const lettersOf = (text: string): number => widthInLetters(text, 'code');

/** Leaves out the middle, because keys often differ only at their end. `headShare` is the beginning's share of the room. */
export function shortened(text: string, maxLetters: number, headShare = 0.5): string {
  if (text.length <= 2 * maxLetters && lettersOf(text) <= maxLetters) return text;
  const room = Math.max(1, maxLetters - 1);
  const reach = 2 * Math.ceil(room) + 2; // A character can have two code units.
  const [head, tail] = [Array.from(text.slice(0, reach)), headShare < 1 ? Array.from(text.slice(-reach)) : []];
  while (lettersOf(head.join('')) > room * headShare) head.pop();
  while (lettersOf([...head, ...tail].join('')) > room) tail.shift();
  return `${head.join('')}…${tail.join('')}`;
}

/** Returns a dash for a missing key. A value that is a dash has quotes. */
export function cellValueText(data: StoreData, key: string): string {
  const value = valueOfKey(data, key);
  return value === null ? '–' : writtenText(value);
}

/** A value keeps its beginning, except after an append, which has changed its end. */
export function shortValueText(data: StoreData, key: string, maxLetters: number, appended: readonly string[]): string {
  const headShare = appended.includes(key) ? 0 : 1;
  return cutValue(cellValueText(data, key), maxLetters >= MIN_LETTERS_FOR_QUOTES, (part, spared) =>
    shortened(part, maxLetters - spared, headShare),
  );
}

/** In less room, the letters of a cut value matter more than its quotes. */
const MIN_LETTERS_FOR_QUOTES = 8;

/** Cuts a value so that it has both of its quotes or none. `cut` leaves room for `spared` further letters. */
export function cutValue(text: string, keepsQuotes: boolean, cut: (text: string, spared: number) => string): string {
  const short = cut(text, 0);
  const [, quote, inner = ''] = short === text ? [] : (/^(["`])(.*)\1$/s.exec(text) ?? []);
  if (!quote) return short;
  return keepsQuotes ? `${quote}${cut(inner, 2)}${quote}` : cut(inner, 0);
}

const MAX_PAIR_LETTERS = 18;
const MIN_PAIR_LETTERS = 9;
/** The gap between two texts such as `x = 1`. */
export const PAIR_GAP = 2;

/** Returns a text such as `color = red`. If that is too long, the spaces go before any letter does. */
export function pairText(data: StoreData, key: string, maxLetters: number, appended: readonly string[] = []): string {
  const [wholeName, value] = [keyOrValueText(key), cellValueText(data, key)];
  const whole = `${wholeName} = ${value}`;
  if (lettersOf(whole) <= maxLetters) return whole;
  const room = maxLetters - '='.length;
  const name = shortened(wholeName, Math.max(Math.ceil(room / 2), room - lettersOf(value)));
  return `${name}=${shortValueText(data, key, room - lettersOf(name), appended)}`;
}

/** Returns as many texts such as `x = 1` as fit, and `…` for the others. Returns none if not even one fits. */
export function fittingPairs(data: StoreData, maxLetters: number, appended: readonly string[] = []): readonly string[] {
  const keys = Object.keys(data);
  const texts: string[] = [];
  let room = maxLetters;
  for (const key of keys) {
    const others = keys.length - texts.length - 1;
    const own = room - (others > 0 ? PAIR_GAP + 1 : 0);
    const limit = texts.length === 0 ? Math.max(MIN_PAIR_LETTERS, own) : MAX_PAIR_LETTERS;
    const text = pairText(data, key, Math.min(MAX_PAIR_LETTERS, limit), appended);
    if (lettersOf(text) > own) return texts.length === 0 ? [] : [...texts, '…'];
    texts.push(text);
    room -= lettersOf(text) + PAIR_GAP;
  }
  return texts;
}
