// Numbers as the language writes them: whole numbers, ranges of ms (`10..30`), chances and rates (`0.5%` is 5 thousandths).

import type { NodeId, Tick } from '../model/ids.ts';
import { LIMITS } from '../model/setup.ts';
import type { Bounds, Choice, OptionValue, Order, ValueOf } from '../model/setupOption.ts';
import { printOrder, printPercent, printRange } from './printValues.ts';
import { accept, acceptMark, keywords, oneOf, peek, problemAt, type Reader, take, unexpected } from './reader.ts';
import type { Token } from './tokens.ts';
import type { NumberUse, WantedName, WantedNumber } from './wanted.ts';

/** Reads a whole number within bounds. `use` is for the error. */
export function readWhole(reader: Reader, use: NumberUse, [low, high]: Bounds): number {
  const token = peek(reader);
  const wanted = { kind: 'whole', low, high } as const;
  if (token.kind !== 'word') throw unexpected(reader, wanted);
  const number = wholeNumber(token.text);
  if (number === null || number < low || number > high) throw wrongAmount(reader, token, use, wanted);
  take(reader);
  return number;
}

/** Reads an instant or a duration in ms. */
export function readTicks(reader: Reader, use: NumberUse, low = 0): Tick {
  return readWhole(reader, use, [low, LIMITS.tick]);
}

/** Reads `10..30`, or `20` for 20..20: a range of ms of which `low` is the least. */
export function readRange(reader: Reader, use: NumberUse, low = 0): readonly [Tick, Tick] {
  const token = peek(reader);
  const wanted = { kind: 'range', low, high: LIMITS.tick } as const;
  if (token.kind !== 'word') throw unexpected(reader, wanted);
  const parts = token.text.split('..').map(wholeNumber);
  const from = parts[0] ?? null;
  const to = parts.length === 1 ? from : (parts[1] ?? null);
  if (from === null || to === null || parts.length > 2 || from < low) {
    throw wrongAmount(reader, token, use, wanted);
  }
  if (Math.max(from, to) > LIMITS.tick) throw problemAt(reader, token, { code: 'large-time', most: LIMITS.tick });
  if (from > to) throw problemAt(reader, token, { code: 'reversed-range', from, to });
  take(reader);
  const next = peek(reader);
  if (parts.length === 1 && next.kind === 'word' && wholeNumber(next.text) !== null) {
    throw problemAt(reader, next, { code: 'range-without-dots', from, to: Number(next.text) });
  }
  return [from, to];
}

/** Reads `12.5%` as thousandths (125). */
export function readPercent(reader: Reader, use: NumberUse, [low, high]: Bounds = [0, 1000]): number {
  const token = peek(reader);
  const wanted = { kind: 'percent', low, high } as const;
  if (token.kind !== 'word') throw unexpected(reader, wanted);
  const match = /^(\d{1,6})(?:\.(\d))?%$/.exec(token.text);
  const thousandths = match ? Number(match[1]) * 10 + Number(match[2] ?? 0) : null;
  if (thousandths === null || thousandths < low || thousandths > high) throw wrongAmount(reader, token, use, wanted);
  take(reader);
  return thousandths;
}

/** The number a word of digits stands for; null when it is no such word. */
export function wholeNumber(text: string): number | null {
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}

/** A server named before it's known which ones there are. */
export interface NamedEarly {
  readonly token: Token;
  readonly id: NodeId;
}

/** Reads `n3, n1`, and adds the servers to `named`. `letters`: what their names can begin with. */
export function readServers(reader: Reader, named: NamedEarly[], letters: string, wanted: WantedName): NodeId[] {
  const ids: NodeId[] = [];
  do {
    const token = peek(reader);
    const { text: id } = token;
    if (token.kind !== 'word' || !letters.includes(id.charAt(0)) || !/^.\d+$/.test(id))
      throw unexpected(reader, wanted);
    take(reader);
    named.push({ token, id });
    ids.push(id);
  } while (acceptMark(reader, ','));
  return ids;
}

/** Reads the value of an option after its keyword. Servers that it names are added to `named`. */
export function readOption(
  reader: Reader,
  option: OptionValue & { readonly keyword: string },
  named: NamedEarly[],
): ValueOf<OptionValue> {
  const use = { kind: 'option', word: option.keyword } as const;
  switch (option.kind) {
    case 'number':
      return readWhole(reader, use, option.bounds);
    case 'percent':
      return readPercent(reader, use);
    case 'range':
      return readRange(reader, use, option.least);
    case 'switch':
      return oneOf(reader, ['on', 'off']) === 'on';
    case 'order':
      if (accept(reader, 'on')) return true;
      if (accept(reader, 'off')) return false;
      return readOrder(reader, named);
    case 'choice':
      return readChoice(reader, option);
  }
}

/** Reads `n3, n1`. People also try `n3 = n1` and `n3 n1`. */
function readOrder(reader: Reader, named: NamedEarly[]): NodeId[] {
  const ids = readServers(reader, named, 'ns', 'priorities');
  const next = peek(reader);
  if (/^(=|[ns]\d+)$/.test(next.text)) throw problemAt(reader, next, { code: 'order-without-commas' });
  return [...new Set(ids)];
}

/** Reads one of these choices. Some have several words, of which the first ones are a choice as well: `labrpc unreliable`. */
function readChoice(reader: Reader, { choices, aliases = {} }: Choice): string {
  const first = choices.filter((choice) => !choice.includes(' '));
  const word = oneOf(reader, [...first, ...Object.keys(aliases)], keywords(first));
  let read = aliases[word] ?? word;
  for (;;) {
    const longer = choices.filter((choice) => choice.startsWith(`${read} `));
    const next = longer.find((choice) => accept(reader, choice.slice(read.length + 1)));
    if (next === undefined) return read;
    read = next;
  }
}

/** The value of an option as it stands after its keyword. */
export function printOption(option: OptionValue, value: ValueOf<OptionValue>): string {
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
      return printOrder(value as Order);
  }
}

function wrongAmount(reader: Reader, token: Token, use: NumberUse, wanted: WantedNumber) {
  return problemAt(reader, token, { code: 'bad-number', use, wanted, found: token.text });
}
