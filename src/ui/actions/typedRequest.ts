// Reads a request as it's typed into the request line or the search: `put color red`, or `c2 get color to n3`.

import type { NodeId } from '../../model/base/ids.ts';
import { toArray } from '../../model/base/list.ts';
import { KV_OP_TYPES, type KvOpType } from '../../model/kv/kv.ts';
import { KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import type { World } from '../../model/world.ts';
import { readRequest } from '../../scenario/commands.ts';
import type { ScenarioError } from '../../scenario/errors.ts';
import { readAlone } from '../../scenario/parse.ts';
import { joinWords, quoteOrNone } from '../../scenario/printValues.ts';
import { quoteIfNeeded } from '../../scenario/quote.ts';
import { acceptWord, peek, peekValue, unexpectedToken } from '../../scenario/reader.ts';
import { readSelector } from '../../scenario/selectors.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { syntaxErrorText } from '../../wording/scenario/errors.ts';
import { orList, sentences } from '../../wording/text/richText.ts';

const STORE_EXAMPLES: Readonly<Record<KvOpType, string>> = {
  put: verbatim`put color red`,
  get: verbatim`get color to n1`,
  append: verbatim`append color dish`,
  cas: verbatim`cas color red blue`,
  vput: verbatim`vput color red 0`,
  delete: verbatim`delete color`,
};

const EXAMPLES = [
  ...Object.values(STORE_EXAMPLES),
  verbatim`del color`,
  verbatim`set color red`,
  verbatim`join 100, 101`,
  verbatim`leave 100`,
  verbatim`move 0 to 100`,
  verbatim`query 1`,
];

/** The operations that are offered. The others can be typed too. */
export const USUAL_OPERATIONS: readonly KvOpType[] = ['put', 'get', 'append', 'cas', 'delete'];

/** Returns a whole request with the operation that the text begins with. */
export function requestExample(typed: string): string {
  const [word] = typed.trim().toLowerCase().split(/\s/);
  return EXAMPLES.find((example) => example.startsWith(`${word} `)) ?? STORE_EXAMPLES.put;
}

/** An optional client, a key, and `=` or `+=`. The key is quoted or ends in a letter or digit, so `x!=5` is no write to `x!`. */
const ASSIGNMENT = /^\s*(c\d+\s+)?("(?:\\.|[^"\\])*"|[^\s="]*[\p{L}\p{N}_])\s*(\+?)=(?!=)/iu;
/** The same from a Chinese keyboard. It's tried second, because a full-width `＝` can be part of a key. */
const FULL_WIDTH_ASSIGNMENT =
  /^\s*([cｃ][\d０-９]+\s+)?("(?:\\.|[^"\\])*"|[“„＂][^"“”＂]*[“”＂]|[^\s=＝"]*[\p{L}\p{N}_])\s*([+＋]?)[=＝](?![=＝])/iu;
const OPERATION_FIRST = new RegExp(String.raw`^\s*(c\d+\s+)?(${KV_OP_TYPES.join('|')}|del)\s`, 'i');
const asFirstWord = (word: string): RegExp =>
  new RegExp(String.raw`^(\s*(?:(?:call\s+)?c\d+\s+)?)${word}(?=\s|$)`, 'i');

/**
 * Rewrites `set x 5` and `x=5` to `put x 5`, and `x += a` to `append x a`. Other text stays as it is. The search doesn't take these
 * forms, because `set election timeout` is no request.
 */
function expandWrite(typed: string, assignments: readonly RegExp[]): string {
  if (OPERATION_FIRST.test(typed)) return typed;
  const assignment = assignments.find((one) => one.test(typed));
  return assignment
    ? typed.replace(assignment, (_, client = '', key, plus) => `${client}${plus ? 'append' : 'put'} ${key} `)
    : typed.replace(asFirstWord('set'), '$1put');
}

/** A client's field also takes `read` and `write`. A cluster without clients keeps `read me` as a plain value. */
export const expandShortForm = (typed: string): string =>
  expandWrite(typed, [ASSIGNMENT, FULL_WIDTH_ASSIGNMENT])
    .replace(asFirstWord('read'), '$1get')
    .replace(asFirstWord('write'), '$1put');

/** Whether the text begins as a request to a store does, with an operation and something after it. `x＝5` doesn't count. */
export const looksLikeRequest = (typed: string): boolean =>
  OPERATION_FIRST.test(expandWrite(typed.replace(/^\s*call\s+(?=c\d)/i, ''), [ASSIGNMENT]));

type Request = Extract<Command, { type: 'call' }>;

function readTyped(typed: string, clerk: NodeId, setup: Setup): ReturnType<typeof readAlone<Request | string>> {
  return readAlone(typed.trim(), setup, (reader) => {
    reader.isRequestLine = true;
    const namesClerk = acceptWord(reader, 'call') || /^c\d+$/.test(peek(reader).text);
    const request = readRequest(reader, namesClerk ? readSelector(reader) : { kind: 'id', id: clerk });
    // What looks like a comment may be meant as part of the value.
    const rest = peekValue(reader);
    if (rest.kind !== 'end') throw unexpectedToken(reader, 'end-of-text', [], rest);
    const { call } = request;
    // A script stores this word as a text. Whoever types it here most likely wants to remove the key.
    const writesNone = 'key' in call && KV_OP_TRAITS[call.type].replaces && call.value === 'none' && reader.lastValue;
    return writesNone ? noneAdvice(`delete ${quoteIfNeeded(call.key)}`) : request;
  });
}

/** Returns the command, or else what is wrong, with an example. `clerk` sends it, unless the text names a client. */
export function parseRequest(typed: string, clerk: NodeId, setup: Setup): Request | string {
  const read = readTyped(typed, clerk, setup);
  if (read.ok) return read.value;
  // In `put x＝1`, the sign can't be part of the key, because the value would be missing.
  const withSign = typed.includes('＝') ? readTyped(typed.replace('＝', '='), clerk, setup) : read;
  if (withSign.ok) return withSign.value;
  if (read.error.code === 'unexpected' && read.error.wanted === 'request')
    return t`Begin with ${orList(USUAL_OPERATIONS)}.`;
  const example = requestExample(typed);
  return sentences(syntaxErrorText(read.error), adviceFor(typed, read.error), t`Example: ${example}`);
}

const noneAdvice = (request: string): string =>
  t`To remove the key, send “${request}”. To store the word none, put it in quotes.`;

function adviceFor(typed: string, error: ScenarioError): string {
  if (error.code !== 'unexpected' || (error.wanted !== 'end-of-text' && error.found !== '=')) return '';
  const server = /\s(?:from|on|at)\s+(n\d+)\s*$/i.exec(typed)?.[1];
  return server
    ? t`To ask ${server} first, write “to ${server}”.`
    : t`Put quotes around a key or value with spaces or punctuation.`;
}

/**
 * If the typed request is a cas that has failed because its key is missing, returns the same request with `none`, which creates
 * the key. People try `nil` or `""` for that.
 */
export function retryOnMissingKey(typed: string, chosen: NodeId, world: World): { key: string; text: string } | null {
  const command = parseRequest(typed, chosen, world.setup);
  if (typeof command === 'string' || command.clerk.kind !== 'id' || command.call.type !== 'cas') return null;
  const { call } = command;
  const { id } = command.clerk;
  const { op, result } = toArray(world.operations).findLast(({ clerk }) => clerk === id) ?? {};
  const isSame = op?.type === 'cas' && op.key === call.key && op.expected === call.expected && op.value === call.value;
  if (!isSame || !result || result.ok || result.value !== null) return null;
  const client = id === chosen ? '' : id;
  return { key: call.key, text: joinWords(client, 'cas', quoteIfNeeded(call.key), 'none', quoteOrNone(call.value)) };
}
