// Parses amounts, which are sums of quantities: `messages - $m`, `2 times calls of c1 + 20`, `leader.commitIndex`.
import type { Selector } from '../model/scenario/command.ts';
import {
  type Amount,
  PROGRESS_FIELDS,
  type Quantity,
  SERVER_FIELDS,
  SERVER_LIST_FIELDS,
  type ServerField,
} from '../model/scenario/scenario.ts';
import { JOB_QUANTITY_WORDS, readJobQuantity } from './jobConditions.ts';
import {
  acceptWord,
  errorAt,
  expectWord,
  isNext,
  peek,
  peekSecond,
  type Reader,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { parseTime, parseWholeNumber, peekTime, readInteger } from './readValues.ts';
import {
  acceptLeaderAge,
  asClients,
  checkVariable,
  isSelectorStart,
  readAnyCounts,
  readSelection,
  readSelector,
  selectorOfWord,
  wrapInAny,
} from './selectors.ts';
import { checkGroupId, readShardQuantity, SHARD_QUANTITY_WORDS } from './shards.ts';
import { findIgnoringCase } from './spelling.ts';
import { type Token, tokenAt } from './tokens.ts';

const TOTALS = ['messages', 'requests', 'bytes', 'elections', 'commits', 'snapshots', 'now'] as const;
const CLERK_QUANTITIES = ['calls', 'answers', 'open'] as const;
const NODE_QUANTITIES = ['count', 'state', 'snapshotSize', 'stored'] as const;

/** The first words of all quantities. */
export const QUANTITY_WORDS: readonly string[] = [
  ...TOTALS,
  'in-flight',
  'copies',
  ...CLERK_QUANTITIES,
  ...NODE_QUANTITIES,
  ...SHARD_QUANTITY_WORDS,
  ...JOB_QUANTITY_WORDS,
];

/** The largest number allowed in an amount. */
const MAX_NUMBER = 1_000_000_000;
const MAX_TERMS = 20;

export const NON_NUMERIC_FIELDS: readonly ServerField[] = ['role', 'votedFor'];

/** Whether the next token starts an amount. A server's field doesn't count; see `isFieldNext`. */
export function isAmountStart(reader: Reader): boolean {
  const { kind, text } = peekTime(reader);
  const isQuantity = findIgnoringCase(QUANTITY_WORDS, text) !== undefined || text.startsWith('$') || text === '-';
  return kind === 'word' && (isQuantity || parseTime(text) !== null);
}

/** Reads a sum. If `loneWord` is true, a single non-numeric field such as `n1.role` is allowed too. */
export function readAmount(reader: Reader, loneWord = false): Amount {
  const amount: Amount[number][] = [];
  let sign = acceptWord(reader, '-') ? -1 : 1;
  for (;;) {
    const token = peek(reader);
    if (amount.length === MAX_TERMS) throw errorAt(reader, token, { code: 'long-sum', most: MAX_TERMS });
    const term = readTerm(reader, sign);
    amount.push(term);
    const more = isNext(reader, '+') || isNext(reader, '-');
    const isLone = amount.length === 1 && term.factor === 1 && !more && loneWord;
    const { quantity } = term;
    if (quantity.kind === 'field' && NON_NUMERIC_FIELDS.includes(quantity.field) && !isLone) {
      throw errorAt(reader, token, { code: 'word-in-sum', field: quantity.field });
    }
    if (!more) return amount;
    sign = takeToken(reader).text === '-' ? -1 : 1;
  }
}

function readTerm(reader: Reader, sign: number): Amount[number] {
  const quantity = readQuantity(reader);
  if (quantity.kind !== 'number' || !isNext(reader, 'times')) return { factor: sign, quantity };
  if (quantity.value === 0) throw errorAt(reader, peek(reader), { code: 'zero-times' });
  takeToken(reader);
  return { factor: sign * quantity.value, quantity: readQuantity(reader) };
}

function readQuantity(reader: Reader): Quantity {
  if (isFieldNext(reader)) return readFieldQuantity(reader);
  const token = peek(reader);
  if (token.kind !== 'word') throw notAnAmount(reader, token);
  const number = parseTime(peekTime(reader).text);
  if (number !== null && number > MAX_NUMBER) throw errorAt(reader, token, { code: 'large-number', most: MAX_NUMBER });
  if (number !== null) return { kind: 'number', value: consume(reader, number) };
  if (token.text.startsWith('$')) return { kind: 'name', name: consume(reader, checkVariable(reader, token)) };
  const total = TOTALS.find((word) => word === token.text);
  if (total) return ofProcesses(reader, consume(reader, total));
  if (acceptWord(reader, 'in-flight')) return readInFlight(reader);
  if (acceptWord(reader, 'copies')) return readCopies(reader);
  const ofClerks = CLERK_QUANTITIES.find((word) => word === token.text);
  if (ofClerks) {
    return {
      kind: consume(reader, ofClerks),
      clerks: acceptWord(reader, 'of') ? readSelection(reader).map(asClients) : null,
    };
  }
  if (SHARD_QUANTITY_WORDS.some((word) => word === token.text)) return readShardQuantity(reader);
  if (JOB_QUANTITY_WORDS.includes(token.text)) return readJobQuantity(reader);
  const ofNodes = findIgnoringCase(NODE_QUANTITIES, token.text);
  if (!ofNodes) throw notAnAmount(reader, token);
  takeToken(reader);
  expectWord(reader, 'of');
  return { kind: ofNodes, nodes: readSelection(reader) };
}

/** Reads what follows a total such as `messages`: nothing, `of` and the senders, or `to` and the receivers. */
function ofProcesses(reader: Reader, what: (typeof TOTALS)[number]): Quantity {
  if (what !== 'messages' && what !== 'requests' && what !== 'bytes') return { kind: what };
  if (acceptWord(reader, 'of')) return { kind: 'sent', what, nodes: readSelection(reader) };
  if (what === 'bytes' || !acceptWord(reader, 'to')) return { kind: what };
  return { kind: 'received', what, nodes: readSelection(reader) };
}

function readInFlight(reader: Reader): Quantity {
  const word = (['of', 'to'] as const).find((one) => acceptWord(reader, one));
  return { kind: 'in-flight', end: word ? { word, nodes: readSelection(reader) } : null };
}

/** Reads `of entry 2`, and then an optional `term 1` and `on n1, n2`. */
function readCopies(reader: Reader): Quantity {
  expectWord(reader, 'of');
  expectWord(reader, 'entry');
  const index = readInteger(reader, 'entry-index', [1, MAX_NUMBER]);
  const term = acceptWord(reader, 'term')
    ? readInteger(reader, { kind: 'option', word: 'term' }, [1, MAX_NUMBER])
    : null;
  // In `applied copies of entry 2 on 3`, the `on` belongs to the condition.
  const isOn = isSelectorStart(peekSecond(reader)) && acceptWord(reader, 'on');
  return { kind: 'copies', index, term, ...(isOn && { on: readSelection(reader) }) };
}

/** Skips the next token and returns `meaning`. */
function consume<T>(reader: Reader, meaning: T): T {
  takeToken(reader);
  return meaning;
}

function notAnAmount(reader: Reader, token: Token) {
  if (token.kind === 'word' && /^[$\w]+[-+]\S*$/.test(token.text)) {
    return errorAt(reader, token, { code: 'sum-without-spaces', found: token.text });
  }
  return unexpectedToken(reader, 'amount', QUANTITY_WORDS);
}

/** Whether a server's field comes next: `n3.commitIndex`, `any follower.commitIndex` or `leader of 101.commitIndex`. */
export function isFieldNext(reader: Reader): boolean {
  return nextFieldName(reader) !== null;
}

/** Returns the name after the dot if a server's field comes next, otherwise null. */
export function nextFieldName(reader: Reader): string | null {
  let token = peek(reader);
  const after = ({ offset, length }: Token) => tokenAt(reader.source, offset + length);
  for (let draws = 0; token.kind === 'word' && draws < 20; draws++) {
    const isAny = token.text === 'any' || (draws > 0 && parseWholeNumber(token.text) !== null);
    if (!isAny) break;
    token = after(token);
  }
  if (/^(old|new)$/.test(token.text) && /^leader\b/.test(after(token).text)) token = after(token);
  if (token.kind !== 'word' || parseTime(token.text) !== null) return null;
  const next = after(token);
  const inGroup = token.text === 'group' ? next.text : next.text === 'of' ? after(next).text : '';
  return (/^[$a-z]\w*\.(.*)/i.exec(token.text) ?? /^\d+\.(.*)/.exec(inGroup))?.[1] ?? null;
}

const FIELDS = [...SERVER_FIELDS, ...PROGRESS_FIELDS] as const;

/** Reads a server's field. `nextIndex` and `matchIndex` are followed by `for` and a follower. */
function readFieldQuantity(reader: Reader): Quantity {
  const listField = findIgnoringCase(SERVER_LIST_FIELDS, nextFieldName(reader));
  if (listField) throw errorAt(reader, peek(reader), { code: 'servers-in-sum', field: listField });
  const { node, field } = readNodeField(reader, FIELDS);
  if (field !== 'nextIndex' && field !== 'matchIndex') return { kind: 'field', node, field };
  expectWord(reader, 'for');
  return { kind: 'progress', node, field, peer: readSelector(reader) };
}

/** Reads `selector.field`, where the field is one of `fields`. The picture calls currentTerm `term`. */
export function readNodeField<F extends string>(reader: Reader, fields: readonly F[]): { node: Selector; field: F } {
  const counts = readAnyCounts(reader);
  const aged = /^leader\b/.test(peekSecond(reader).text) ? acceptLeaderAge(reader) : null;
  const first = peek(reader);
  const isInGroup = !first.text.includes('.');
  if (isInGroup) takeToken(reader);
  if (isInGroup && first.text !== 'group') expectWord(reader, 'of');
  const token = peek(reader);
  const point = token.text.indexOf('.');
  const name = token.text.slice(point + 1);
  const field = findIgnoringCase(fields, name === 'term' ? 'currentTerm' : name);
  if (field === undefined) {
    const place = { ...token, text: name, offset: token.offset + point + 1, length: name.length };
    const all = [...FIELDS, ...SERVER_LIST_FIELDS];
    throw unexpectedToken(reader, 'field', all, place);
  }
  const word = token.text.slice(0, point);
  const owner = { ...token, length: point };
  if (!isInGroup) {
    takeToken(reader);
    return { node: wrapInAny(aged ?? selectorOfWord(reader, owner, word, counts.length > 0), counts), field };
  }
  const group = checkGroupId(reader, owner, word);
  takeToken(reader);
  const of: Selector =
    first.text === 'group'
      ? { kind: 'servers' }
      : (aged ?? selectorOfWord(reader, first, first.text, counts.length > 0));
  return { node: wrapInAny({ kind: 'of', group, of }, counts), field };
}
