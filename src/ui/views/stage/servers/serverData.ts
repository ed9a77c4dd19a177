// The key and value shown inside a server: reads the server's value, and fits the text in the shape.

import { at } from '../../../../model/base/list.ts';
import { madeUpValue } from '../../../../model/drawing/history.ts';
import { isAppended } from '../../../../model/kv/appended.ts';
import { awaitsReplay } from '../../../../model/kv/awaitsReplay.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { keyOrValueText } from '../../../../wording/text/op.ts';
import { RECENT_COUNT, valueIn } from '../../../figures/shownKey.ts';
import { cutValue } from '../../../figures/valueTexts.ts';
import { CODE_LETTER_EM } from '../../../theme/textWidth.ts';

/** The data shown in a server. Without a key, `value` is the last applied value, as in the labs and in recordings. */
export interface ServerData {
  readonly key: string | null;
  /** Null if the server doesn't have the key. */
  readonly value: string | null;
  /** The server has restarted, and hasn't applied the key's entries again. `value` is then null. */
  readonly awaitsReplay?: true;
}

/** Returns the data to show in a server, or null if there is none. A crashed server shows no data. */
export function serverDataOf(server: ServerNode, key: string | null): ServerData | null {
  const { health, machine, raft } = server;
  if (health === 'down') return null;
  if (key !== null && awaitsReplay(server, key)) return { key, value: null, awaitsReplay: true };
  if (key !== null) return { key, value: valueIn(machine, key) };
  const end = Math.min(raft.lastApplied - raft.log.base, raft.log.entries.size);
  for (let offset = end - 1; offset >= Math.max(0, end - RECENT_COUNT); offset--) {
    const entry = at(raft.log.entries, offset);
    const op = entry?.op;
    if (entry && op?.type === 'value' && op.value === madeUpValue(entry.term, entry.index)) break;
    if (op?.type === 'value') return op.means === undefined ? { key, value: op.value } : null;
    // If a recording lacks an entry's content, an earlier value may not be the last one.
    if (op?.type === 'untold') break;
  }
  return null;
}

export const showsAppend = ({ operations }: World, { machine }: ServerNode, key: string | null): boolean =>
  key !== null && isAppended(operations, key, valueIn(machine, key));

/** Returns a text such as `x = 1`, `no x` or `last applied: 101`. */
export function serverDataText({ key, value, awaitsReplay }: ServerData): string {
  if (key === null) return t`last applied: ${keyOrValueText(value ?? '')}`;
  if (awaitsReplay) return t`${keyOrValueText(key)} not applied yet`;
  return value === null
    ? t`no ${keyOrValueText(key)} [as missing key]`
    : `${keyOrValueText(key)} = ${keyOrValueText(value)}`;
}

/** The size available for the text, in stage units, and the minimum and maximum font size. */
export interface DataTextLimits {
  readonly width: number;
  readonly height: number;
  readonly min: number;
  readonly max: number;
}

/** Lines of text in the code font. `space` is the width of a space, in em. */
export interface FittedDataText {
  readonly lines: readonly string[];
  readonly fontSize: number;
  readonly space: number;
  /** The width that the text is condensed to, if it would be a little too wide. */
  readonly length?: number;
}

const SPACE_EM = 0.3;

/** Returns a text's width in em. East Asian characters and emoji are about two letters wide. */
const widthOf = (text: string, space: number): number =>
  [...text].reduce(
    (sum, letter) => sum + (letter === ' ' ? space : letter > '\u2e7f' ? 2 * CODE_LETTER_EM : CODE_LETTER_EM),
    0,
  );

/** Shortens a text to `width` em. Keeps the end. */
function tail(text: string, width: number): string {
  if (widthOf(text, SPACE_EM) <= width) return text;
  const letters = [...text].slice(-Math.ceil(width / SPACE_EM));
  while (letters.length > 0 && widthOf(letters.join(''), SPACE_EM) + CODE_LETTER_EM > width) letters.shift();
  return `…${letters.join('').trimStart()}`;
}

/** Shortens a text to `width` em, and keeps its beginning. */
function head(text: string, width: number): string {
  const reversed = (it: string) => [...it].reverse().join('');
  return reversed(tail(reversed(text), width));
}

/** A value keeps its beginning, except after an append, which has changed its end. */
const shortValue = (text: string, width: number, keepsEnd: boolean): string =>
  cutValue(text, false, (part) => (keepsEnd ? tail : head)(part, width));

/** Alone above the term's badge, a small number would be taken for the term. */
export const looksLikeTerm = (value: string | null): boolean => /^\d\d?$/.test(value ?? '');

/** In stage units. A smaller server has no room for "x=10". */
const MIN_RADIUS_FOR_KEY = 18;

/** Servers that read "x = 1" name their key themselves. A longer key or value needs their whole width. */
export const needsKeyNote = (servers: readonly ServerNode[], key: string, radius: number): boolean =>
  radius < MIN_RADIUS_FOR_KEY ||
  key.length > 2 ||
  servers.map(({ machine }) => valueIn(machine, key)).some((value) => value !== null && !looksLikeTerm(value));

function condensed(text: string, width: number, fontSize: number): FittedDataText {
  const isTooWide = widthOf(text, SPACE_EM) * fontSize > width;
  return { lines: [text], space: SPACE_EM, fontSize, ...(isTooWide && { length: width }) };
}

/** Tries one line, then two lines, then a shortened text, then only the value. Returns null if nothing fits. */
export function fitServerData(
  data: ServerData,
  { width, height, min, max }: DataTextLimits,
  keepsEnd = false,
): FittedDataText | null {
  const { key, value } = data;
  const room = width / min;
  if (room < 1.8 * CODE_LETTER_EM) return null;
  const sized = (lines: readonly string[], space: number): FittedDataText => {
    const widest = Math.max(...lines.map((line) => widthOf(line, space)));
    return {
      lines,
      space,
      fontSize: Math.max(min, Math.floor(Math.min(max, width / widest, height / lines.length))),
    };
  };
  const held = value === null ? '–' : keyOrValueText(value);
  // The labs' commands are numbered, so they differ at their end. Words are read from their beginning.
  if (key === null && looksLikeTerm(value)) return condensed(`"${held}"`, width, min);
  if (key === null) return sized([shortValue(held, room, /\d$/.test(value ?? ''))], SPACE_EM);
  const [name, whole] = [keyOrValueText(key), serverDataText({ key, value })];
  if (widthOf(whole, SPACE_EM) <= room) return sized([whole], SPACE_EM);
  if (value !== null && !`${name}${held}`.includes(' ') && widthOf(whole, 0) <= room) return sized([whole], 0);
  if (height >= 2 * min) {
    const lines =
      value === null
        ? t`no\n${head(name, room)} [as missing key]`.split('\n')
        : [widthOf(`${name} =`, SPACE_EM) <= room ? `${name} =` : head(name, room), shortValue(held, room, keepsEnd)];
    return sized(lines, SPACE_EM);
  }
  const left = room - widthOf(`${name}=`, SPACE_EM);
  if (left >= 2 * CODE_LETTER_EM) return sized([`${name}=${shortValue(held, left, keepsEnd)}`], SPACE_EM);
  return looksLikeTerm(value) ? condensed(`=${held}`, width, min) : sized([shortValue(held, room, keepsEnd)], SPACE_EM);
}

/** The code font stays legible at this share of its width. */
const MIN_CONDENSED = 0.7;
/** A text grows only until it takes this share of the width. */
const MAX_FILL = 0.85;

/** Fits a value without its key. Tries one line, then a condensed one, then two lines. A longer value is shortened. */
export function fitValue(
  value: string | null,
  { width, height, min, max }: DataTextLimits,
  keepsEnd = false,
): FittedDataText {
  const text = value === null ? '–' : keyOrValueText(value);
  const [needed, room, space] = [widthOf(text, SPACE_EM), width / min, SPACE_EM];
  if (needed <= room)
    return { lines: [text], space, fontSize: Math.max(min, Math.floor(Math.min(max, (MAX_FILL * width) / needed))) };
  if (needed * MIN_CONDENSED <= room || height < 2 * min)
    return { lines: [shortValue(text, room / MIN_CONDENSED, keepsEnd)], space, fontSize: min, length: width };
  // Two lines are off the middle, where a round server is narrower.
  const letters = [...shortValue(text, 2 * (room - CODE_LETTER_EM), keepsEnd)];
  const half = widthOf(letters.join(''), space) / 2;
  const end = letters.findIndex((_, i) => widthOf(letters.slice(0, i + 1).join(''), space) >= half) + 1;
  return { lines: [letters.slice(0, end).join(''), letters.slice(end).join('')], space, fontSize: min };
}
