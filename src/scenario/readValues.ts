// Parses the values in a scenario: integers, ranges of ms (`10..30`), percentages, server lists and option values.

import type { NodeId, Tick } from '../model/base/ids.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import type { Bounds, ChoiceOption, OptionType, PriorityOrder, ValueOf } from '../model/scenario/setupOption.ts';
import type { ExpectedName, ExpectedNumber, NumberContext } from './expected.ts';
import { printPercent, printPriorities, printRange } from './printValues.ts';
import {
  acceptSwitch,
  acceptSymbol,
  acceptWord,
  errorAt,
  expectedKeywords,
  peek,
  type Reader,
  readOneOf,
  readOnOrOff,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { type Token, tokenAt } from './tokens.ts';

/** Reads an integer within bounds. `use` names the number in the error message. */
export function readInteger(reader: Reader, use: NumberContext, bounds: Bounds): number {
  return takeNumber(reader, parseWholeNumber(peek(reader).text), use, bounds);
}

/** Consumes the next token, which means `number`, if that is within bounds. */
function takeNumber(reader: Reader, number: number | null, use: NumberContext, [low, high]: Bounds): number {
  const token = peek(reader);
  const wanted = { kind: 'whole', low, high } as const;
  if (token.kind !== 'word') throw unexpectedToken(reader, wanted);
  if (number === null || number < low || number > high) throw badNumber(reader, token, use, wanted);
  takeToken(reader);
  return number;
}

const MS_PER_UNIT: ReadonlyMap<string, number> = new Map([
  ['ms', 1],
  ...['s', 'sec', 'second', 'seconds'].map((unit) => [unit, 1000] as const),
]);

/** Parses `200`, `200ms` or `1.5s` into ms. Returns null for any other text, and for a fraction of a millisecond. */
export function parseTime(text: string): Tick | null {
  const [, whole, fraction = '', unit = ''] = /^(\d{1,12})(?:\.(\d{1,3}))?([a-z]+)$/.exec(text.toLowerCase()) ?? [];
  const factor = MS_PER_UNIT.get(unit);
  if (factor === undefined) return parseWholeNumber(text);
  const ms = Number(whole) * factor + (Number(fraction.padEnd(3, '0')) * factor) / 1000;
  return Number.isInteger(ms) ? ms : null;
}

/** Like `peek`, but a number and the unit after it become one token: `200 ms` is `200ms`. */
export function peekTime(reader: Reader): Token {
  const token = peek(reader);
  if (token.kind !== 'word' || !/^[@+]?\d(.*\d)?$/.test(token.text)) return token;
  const unit = tokenAt(reader.source, token.offset + token.length);
  if (unit.kind !== 'word' || !MS_PER_UNIT.has(unit.text)) return token;
  reader.ahead = { ...token, text: token.text + unit.text, length: unit.offset + unit.length - token.offset };
  return reader.ahead;
}

/** Reads a time or a duration, and returns it in ms. */
export function readTicks(reader: Reader, use: NumberContext, low = 0): Tick {
  const ticks = parseTime(peekTime(reader).text);
  return takeNumber(reader, ticks, use, [low, SCENARIO_LIMITS.tick]);
}

/** In `1..2s` the unit belongs to both ends. In `500..2s` it can't. */
function parseRangeEnds(text: string): (Tick | null)[] {
  const ends = text.split('..').map(parseTime);
  const withUnit = text
    .replace(/^([\d.]*\d)(?=\.\.[\d.]+([a-z]+)$)/i, '$1$2')
    .split('..')
    .map(parseTime);
  return (withUnit[0] ?? 0) <= (withUnit[1] ?? 0) ? withUnit : ends;
}

/** Reads a range of ms: `10..30`, or `20` for 20..20. `low` is the minimum. */
export function readRange(reader: Reader, use: NumberContext, low = 0): readonly [Tick, Tick] {
  const token = peekTime(reader);
  const wanted = { kind: 'range', low, high: SCENARIO_LIMITS.tick } as const;
  if (token.kind !== 'word') throw unexpectedToken(reader, wanted);
  const parts = parseRangeEnds(token.text);
  const from = parts[0] ?? null;
  const to = parts.length === 1 ? from : (parts[1] ?? null);
  if (from === null || to === null || parts.length > 2 || from < low) {
    throw badNumber(reader, token, use, wanted);
  }
  if (Math.max(from, to) > SCENARIO_LIMITS.tick)
    throw errorAt(reader, token, { code: 'large-time', most: SCENARIO_LIMITS.tick });
  if (from > to) throw errorAt(reader, token, { code: 'reversed-range', from, to });
  takeToken(reader);
  const next = peek(reader);
  if (parts.length === 1 && next.kind === 'word' && parseWholeNumber(next.text) !== null) {
    throw errorAt(reader, next, { code: 'range-without-dots', from, to: Number(next.text) });
  }
  return [from, to];
}

/** Reads `12.5%` as thousandths (125). */
export function readPercent(reader: Reader, use: NumberContext, [low, high]: Bounds = [0, 1000]): number {
  const token = peek(reader);
  const wanted = { kind: 'percent', low, high } as const;
  if (token.kind !== 'word') throw unexpectedToken(reader, wanted);
  const match = /^(\d{1,6})(?:\.(\d))?%$/.exec(token.text);
  const thousandths = match ? Number(match[1]) * 10 + Number(match[2] ?? 0) : null;
  if (thousandths === null || thousandths < low || thousandths > high) throw badNumber(reader, token, use, wanted);
  takeToken(reader);
  return thousandths;
}

/** Parses a string of digits. Returns null for any other text. */
export function parseWholeNumber(text: string): number | null {
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}

/** A server id that is read before the setup is complete. The parser checks later that the server exists. */
export interface UnresolvedServer {
  readonly token: Token;
  readonly id: NodeId;
}

/** Reads a list such as `n3, n1`, and adds the servers to `named`. `letters` are the allowed first letters of the ids. */
export function readServers(
  reader: Reader,
  named: UnresolvedServer[],
  letters: string,
  wanted: ExpectedName,
): NodeId[] {
  const ids: NodeId[] = [];
  do {
    const token = peek(reader);
    const { text: id } = token;
    if (token.kind !== 'word' || !letters.includes(id.charAt(0)) || !/^.\d+$/.test(id))
      throw unexpectedToken(reader, wanted);
    takeToken(reader);
    named.push({ token, id });
    ids.push(id);
  } while (acceptSymbol(reader, ','));
  return ids;
}

/** Reads the value after an option's keyword. Adds the servers in the value to `named`. */
export function readOption(
  reader: Reader,
  option: OptionType & { readonly keyword: string },
  named: UnresolvedServer[],
): ValueOf<OptionType> {
  const use = { kind: 'option', word: option.keyword } as const;
  switch (option.kind) {
    case 'number':
      return option.isTime ? readTicks(reader, use, option.bounds[0]) : readInteger(reader, use, option.bounds);
    case 'percent':
      return readPercent(reader, use);
    case 'range':
      return readRange(reader, use, option.least);
    case 'switch':
      return readOnOrOff(reader);
    case 'order':
      if (acceptSwitch(reader, 'on')) return true;
      if (acceptSwitch(reader, 'off')) return false;
      return readOrder(reader, named);
    case 'choice':
      return readChoice(reader, option);
  }
}

/** Reads `n3, n1`. The common mistakes `n3 = n1` and `n3 n1` get their own error. */
function readOrder(reader: Reader, named: UnresolvedServer[]): NodeId[] {
  const ids = readServers(reader, named, 'ns', 'priorities');
  const next = peek(reader);
  if (/^(=|[ns]\d+)$/.test(next.text)) throw errorAt(reader, next, { code: 'order-without-commas' });
  return [...new Set(ids)];
}

/** Reads the longest matching choice. A choice can extend another choice: `labrpc` and `labrpc unreliable`. */
function readChoice(reader: Reader, { choices, aliases = {} }: ChoiceOption): string {
  const first = choices.filter((choice) => !choice.includes(' '));
  const word = readOneOf(reader, [...first, ...Object.keys(aliases)], expectedKeywords(first));
  let read = aliases[word] ?? word;
  for (;;) {
    const longer = choices.filter((choice) => choice.startsWith(`${read} `));
    const next = longer.find((choice) => acceptWord(reader, choice.slice(read.length + 1)));
    if (next === undefined) return read;
    read = next;
  }
}

/** Prints an option's value, without the keyword. */
export function printOption(option: OptionType, value: ValueOf<OptionType>): string {
  switch (option.kind) {
    case 'number':
    case 'choice':
      return String(value);
    case 'percent':
      return printPercent(value as number);
    case 'range':
      return printRange(value as readonly [Tick, Tick]);
    case 'switch':
    case 'order':
      return printPriorities(value as PriorityOrder);
  }
}

function badNumber(reader: Reader, token: Token, use: NumberContext, wanted: ExpectedNumber) {
  return errorAt(reader, token, { code: 'bad-number', use, wanted, found: token.text });
}
