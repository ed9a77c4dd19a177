// Repairs what chat and mail programs do to links: text at the end, line breaks, `&amp;` and extra percent-encoding.
import { parse } from '../scenario/parse.ts';
import { linkChecksum, prefixWithChecksum } from './packing.ts';
import { linkOfStaticPage } from './staticPages.ts';

/** Matches whitespace, raw or percent-encoded. `%0A` is left out, because a scenario's text has real line breaks. */
const WHITESPACE = /[\s\u00ad\u200b]|%20|%E2%80%8B|%C2%A[0D]/gi;

/** Matches punctuation that ends a sentence or a quotation, including Chinese punctuation. */
const PUNCTUATION = /[\s.,;:!?)\]}>"'`*~…»”’。，；：！？）】」』]/;

/** Up to this many characters at the end of a link may be punctuation of the surrounding sentence. */
const MAX_TRAILING_CHARS = 6;

/** Matches the start of fields that aren't the link's own: a query such as `?utm_source=`, or a second link. */
const FOREIGN_FIELDS = /[?#]\w+=/;

/** Matches the start of a moment, after any separator. A tracker's `at=1000l3` isn't one. */
const MOMENT = /(?<=^|\W|%\w\w)(at=\d+\b|stop=\d)/;
const SECOND_LINK = /https?:|#v=/;

/** Matches what sticks to a typed text from its first URL or query on. Before that, `at=3` is just a part of a sentence. */
const AFTER_TYPED_TEXT = /(https?:|[?#]\w+=).*/;

/** Matches a fragment that was percent-encoded as a whole. Undoing each round takes a pass, so their number is limited. */
const ENCODED_FRAGMENT = /^v%(25){0,20}3D/i;

/** Matches a query or a Chinese clause at the end of a typed text. The clause names no server and no number. */
const TYPED_TEXT_SUFFIX = /(\?\w+=\S{0,200}|[，。；！？）][^\w\s]{0,200})$/;

/** These fields may hold any character, so only a checksum or a parser can tell where they end. */
const TEXT_FIELDS = ['t', 'logs', 'exam'];

/** Matches a number, unless what follows may be more of it, as in `1,000` or after a line break. */
const NUMBER = /^\d+(\.\d+)?(?!\w|[ .,]*\d)/;
const NUMBER_FIELDS = new Map([
  ...['at', 'speed', 'runs', 'dot', 'task', 'practice'].map((name) => [name, NUMBER] as const),
  // Even a letter ends a stop's number, because an invalid one would open the lesson's start without a word.
  ['stop', /^\d+(?![ .,]*\d)/],
]);

/** Matches an id or base64url, which is what all fields hold that aren't listed here. */
const WORD = /^[\w-]+/;
const WORD_FIELDS = new Map([
  ['sel', /^[\w.>@*-]+/],
  ['open', /^[\w,]+/],
]);

type Field = [name: string, value: string];

/** Returns true if a word looks like a link: a whole URL, or a fragment with or without `#`. */
export function looksLikeLink(word: string): boolean {
  return /^(#|https?:\/\/)|(^|#|%23)v(=|%3D)/i.test(word.replace(WHITESPACE, ''));
}

/** Splits a URL or fragment into its fields, without decoding their values. Text after the link is left out. */
export function rawLinkFields(text: string): Field[] {
  let fragment = /^\w+=/.test(text) ? text : (linkOfStaticPage(text) ?? text).replace(/^[^#]*#|^.*?%23/s, '');
  while (ENCODED_FRAGMENT.test(fragment.replace(WHITESPACE, ''))) {
    const decoded = percentDecoded(fragment.replace(WHITESPACE, ''));
    if (decoded === null) break;
    fragment = decoded;
  }
  const fields = splitFields(fragment);
  const own = ownFields(fields);
  return own.some(([name]) => name === 'at' || name === 'stop') ? own : (repairMoment(fields) ?? own);
}

function splitFields(fragment: string): Field[] {
  return fragment.split('&').flatMap((part): Field[] => {
    const equals = part.indexOf('=');
    const name = withoutBreaks(part.slice(0, equals)).replace(/^(amp(;|%3B)|#38;)+/i, '');
    return equals > 0 ? [[name, part.slice(equals + 1)]] : [];
  });
}

/**
 * Returns the fields of a link whose moment follows a wrong separator, as in `p=terms?stop=3`, or null if it has none.
 * The moment of a second link doesn't count.
 */
function repairMoment(fields: readonly Field[]): Field[] | null {
  const checksum = fields.find(([name]) => name === 'k')?.[1];
  // Reading a scenario takes the parser, so only one is read.
  const scenarioAt = fields.findIndex(([name]) => name === 't');
  for (const [i, [name, value]] of fields.entries()) {
    if (TEXT_FIELDS.includes(name) && i !== scenarioAt) continue;
    const text = i === scenarioAt ? textAfterScenario(value, checksum) : `${name}=${value}`;
    const [beforeLink = ''] = text.split(SECOND_LINK);
    const start = beforeLink.search(MOMENT);
    if (start >= 0) {
      const own = ownFields(fields.slice(0, i + 1));
      const taken = new Set(own.map(([ownName]) => ownName));
      const rest = ownFields([...splitFields(text.slice(start)), ...fields.slice(i + 1)]);
      return [...own, ...rest.filter(([added]) => !taken.has(added))];
    }
    if (beforeLink !== text) break;
  }
  return null;
}

/** Returns the URL or query that follows the scenario in a field `t`. A query within the scenario belongs to that. */
function textAfterScenario(value: string, checksum: string | undefined): string {
  if (!AFTER_TYPED_TEXT.test(value)) return '';
  const decodings = candidateDecodings(value);
  const scenario = chooseScenarioText(decodings, checksum);
  if (scenario === undefined) return '';
  const rest = decodings.find((text) => text.startsWith(scenario))?.slice(scenario.length) ?? '';
  return AFTER_TYPED_TEXT.exec(rest)?.[0] ?? '';
}

/** Drops all after the link's end, which could replace its own fields. A typed scenario may itself quote a URL. */
function ownFields(fields: Field[]): Field[] {
  const hasChecksum = fields.some(([name]) => name === 'k');
  const last = fields.findIndex(([name, value]) => (name !== 't' || hasChecksum) && FOREIGN_FIELDS.test(value));
  const own = last < 0 ? fields : fields.slice(0, last + 1);
  return own.map((field, i) => (i === own.length - 1 ? withoutSuffix(field) : field));
}

/** Ends a value at the first character that its field can't have. */
function withoutSuffix([name, value]: Field): Field {
  if (TEXT_FIELDS.includes(name)) return [name, value];
  const number = NUMBER_FIELDS.get(name);
  const text = encodedOnce(withoutBreaks(value, number ? ' ' : '')).replace(/%[0-7][\da-f]/gi, decodeURIComponent);
  const word = (number ?? WORD_FIELDS.get(name) ?? WORD).exec(text)?.[0];
  // Half an escape means that the link was cut off.
  return [name, word === undefined || /^%\w?$/.test(text.slice(word.length)) ? value : word];
}

/** Decodes a field value that has no whitespace or trailing punctuation. Returns null if it was cut off. */
export function decodeLinkWord(value: string): string | null {
  const word = percentDecoded(encodedOnce(withoutBreaks(value)));
  return word === null ? null : (withoutEndings(word).at(-1) as string);
}

/** Returns the possible decodings of a free-text field, the most literal first. */
export function candidateDecodings(value: string): string[] {
  const joined = value.replace(WHITESPACE, '');
  const texts = [value, joined, encodedOnce(joined)].flatMap((it) => percentDecoded(it.replaceAll('+', '%20')) ?? []);
  const shorter = texts.map((text) => text.replace(TYPED_TEXT_SUFFIX, ''));
  return [...new Set([...texts, ...shorter].flatMap(withoutEndings))];
}

/** Returns the decoding of a scenario that has the checksum. Without a checksum, it prefers the first that parses. */
export function chooseScenarioText(decodings: readonly string[], checksum: string | undefined): string | undefined {
  if (checksum !== undefined) return findCheckedText(decodings, checksum);
  return (decodings.length > 1 ? decodings.find((text) => parse(text).ok) : undefined) ?? decodings[0];
}

/**
 * Returns the decoding that has the checksum, without any text that follows it. Further words, lines or logs are an
 * edit of the link, so they aren't ignored.
 */
export function findCheckedText(decodings: readonly string[], checksum: string): string | undefined {
  const whole = decodings.find((text) => linkChecksum(text) === checksum);
  if (whole !== undefined) return whole;
  for (const text of decodings) {
    const prefix = prefixWithChecksum(text, checksum);
    if (prefix !== null && !/[\w\s|]/.test(text.charAt(prefix.length))) return prefix;
  }
  return undefined;
}

/** Returns the text, followed by its variants with 1, 2, ... trailing punctuation marks removed. */
function withoutEndings(text: string): string[] {
  const texts = [text];
  for (let cut = 1; cut <= MAX_TRAILING_CHARS && PUNCTUATION.test(text.at(-cut) ?? ''); cut++) {
    texts.push(text.slice(0, -cut));
  }
  return texts;
}

const withoutBreaks = (text: string, gap = ''): string => text.replace(WHITESPACE, gap).replace(/%0[9AD]/gi, gap);

const encodedOnce = (text: string): string => text.replace(/%25(?=[0-9a-f]{2})/gi, '%');

function percentDecoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}
