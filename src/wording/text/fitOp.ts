// Shortens the text of an operation to the width of a cell or a bar.

import type { KvOp, Op } from '../../model/kv/kv.ts';
import { type ConfigChange, type ConfigQuery, parseShardConfig } from '../../model/kv/shard.ts';
import { inEnglish } from '../../translations/translate.ts';
import {
  countedOpText,
  goStringText,
  keyOrValueText,
  membersText,
  opCellText,
  opText,
  truncate,
  writtenText,
} from './op.ts';

/** Shortens `opCellText` to `maxChars`. The result never reads as another operation: "…" marks whatever is left out. */
export function fitOpText(op: Op, maxChars: number): string {
  if (op.type === 'value' && typeof op.means === 'object') return fitOpText(op.means, maxChars);
  if (op.type === 'value' && op.means !== undefined) return fitText(opText(op), maxChars, truncate);
  if (countedOpText(op) !== null) return fitListText(op, maxChars);
  const whole = opCellText(op);
  if (fits(whole, maxChars)) return whole;
  if (op.type === 'put' || op.type === 'append') return fitWrite(op, maxChars);
  if (op.type === 'cas' || (op.type === 'vput' && parseShardConfig(op.value) === null))
    return fitConditionalWrite(op, maxChars);
  // The English `no-op` is narrower than its translation.
  const english = inEnglish(() => opCellText(op));
  return fits(english, maxChars) ? english : fitWithoutMiddle(whole, maxChars);
}

/** Without spaces around the sign, a put to the key `x+` would read as an append. */
const keyText = (key: string): string => (/[+=]/.test(key) ? goStringText(key) : keyOrValueText(key));

/** Returns `opCellText` without the spaces around its sign. */
function withoutSpaces(op: KvOp): string {
  const afterKey = opCellText(op).slice(keyOrValueText(op.key).length);
  return keyText(op.key) + afterKey.replace(/^ (\+?=) /, '$1');
}

/** One letter and "…". */
const MIN_PART_CHARS = 2;

/** Drops spaces first, then a number's quotes, then a part of the key, and last a part of the value. The sign always stays. */
function fitWrite(op: KvOp, maxChars: number): string {
  const close = withoutSpaces(op);
  if (fits(close, maxChars)) return close;
  const [key, sign, value] = [keyText(op.key), op.type === 'append' ? '+=' : '=', writtenText(op.value)];
  const room = maxChars - sign.length;
  const keyRoom = Math.max(MIN_PART_CHARS, Math.floor(room / 3), room - lengthOf(value));
  const shortKey = fitPart(key, keyRoom);
  const texts = [shortKey + sign + fitPart(value, room - lengthOf(shortKey)), `${shortKey}${sign}…`, `…${sign}…`];
  return texts.find((text) => fits(text, maxChars)) ?? '…';
}

/** Shortens a key or a value. A word is known by its start, but `key12` and `c3.12;` need their ends. */
function fitPart(text: string, maxChars: number): string {
  return fitText(text, maxChars, /^[a-z]+$/i.test(text) ? truncate : withoutStart);
}

const withoutStart = (text: string, maxChars: number): string =>
  `…${[...text].slice(-Math.max(1, maxChars - 1)).join('')}`;

/** Keeps the word `if` or the operation's name, because the write may not happen. */
function fitConditionalWrite(op: KvOp, maxChars: number): string {
  const key = keyText(op.key);
  const texts = [
    withoutSpaces(op),
    `${key}=${keyOrValueText(op.value)} if…`,
    `${op.type} ${key}…`,
    `${op.type}…`,
    op.type,
  ];
  return texts.find((text) => fits(text, maxChars)) ?? '…';
}

/** Formats a client's call in at most `maxChars` characters: in scenario syntax if that fits, or else like a log cell. */
export function fitCallText(op: Op | ConfigChange | ConfigQuery, maxChars: number): string {
  const whole = opText(op);
  if (fits(whole, maxChars)) return whole;
  if (op.type === 'move') return fitWithoutMiddle(`${op.shard} to ${op.gid}`, maxChars);
  if (countedOpText(op) !== null) return fitListText(op, maxChars);
  return 'clientId' in op ? fitOpText(op, maxChars) : fitWithoutMiddle(whole, maxChars);
}

/** Returns the longest whole text that fits, for an operation with a list of servers or groups. */
function fitListText(op: Op | ConfigChange | ConfigQuery, maxChars: number): string {
  const counted = countedOpText(op) ?? '';
  const shorter = op.type === 'config' ? [membersText(op), counted, '{…}'] : [counted, op.type];
  return [opText(op), ...shorter].find((text) => fits(text, maxChars)) ?? '…';
}

/** Matches characters that are twice as wide as a Latin letter. */
const WIDE = /[\p{Script=Han}\u3000-\u303f\uff00-\uff65]/gu;

const countWide = (text: string): number => text.match(WIDE)?.length ?? 0;

const lengthOf = (text: string): number => text.length + countWide(text);

const fits = (text: string, maxChars: number): boolean => lengthOf(text) <= maxChars;

/** Shortens a text to the width of `maxChars` Latin letters. `cut` shortens it to a number of characters of any width. */
function fitText(text: string, maxChars: number, cut: (text: string, characters: number) => string): string {
  let characters = maxChars;
  while (characters > 2 && characters + countWide(cut(text, characters)) > maxChars) characters--;
  return fits(text, maxChars) ? text : cut(text, characters);
}

/** Shortens a text to the width of `maxChars` letters by leaving out its middle. */
const fitWithoutMiddle = (text: string, maxChars: number): string => fitText(text, maxChars, withoutMiddle);

function withoutMiddle(text: string, maxChars: number): string {
  const letters = [...text];
  if (letters.length <= maxChars) return text;
  if (maxChars <= MIN_PART_CHARS) return `${letters[0]}…`;
  const end = Math.max(1, Math.floor((maxChars - 1) / 2));
  return `${letters.slice(0, Math.max(1, maxChars - 1 - end)).join('')}…${letters.slice(-end).join('')}`;
}
