// The letters of the scenario language: how a text falls into tokens, each with its place. Nothing here knows a command. Words are
// written in quote.ts.
import { plainCharacters, plainWord } from './spelling.ts';

/**
 * word: a bare word or number. text: a quoted one, unescaped. mark: one of { } ; , | = != < <= > >= <>.
 * newline, end: of a line and of the text. broken: what is no token; `text` has the characters at fault.
 */
export interface Token {
  readonly kind: 'word' | 'text' | 'mark' | 'newline' | 'end' | 'broken';
  readonly text: string;
  /** 0-based place in the text, in UTF-16 units. */
  readonly offset: number;
  readonly length: number;
  /** Why it is broken. */
  readonly flaw?: Flaw;
}

export type Flaw = 'stray-character' | 'bad-escape' | 'open-quote';

const BLANK = /[^\S\n]/;
const BLANKS = /(?:[^\S\n]|\p{Cf})*/uy;
const WORD = /[^\s"#{};,|=<>!＂＃｛｝；，、｜＝＜＞！≤≥≠]+/y;
const VALUE = /[^\s"#{};,|=<>!]+/y;
const MARK = /[{};,|｛｝；，、｜≤≥≠]|[<＜][>＞]|[<>!＜＞！][=＝]|[<>=＜＞＝]/y;
const ESCAPE = /\\(?:(["“”\\n])|u\{([0-9a-f]{1,6})\})/iy;

/** What word processors and Chinese keyboards make of `"`. Languages disagree on which of them opens. */
const CURLY_QUOTE = /[“”„＂]/;
/** What can follow a quote that closes. */
const AFTER_QUOTE = /^$|[\s#{};,|=<>!＃｛｝；＝\p{Cf}]/u;

/**
 * The token at or after `from`; blanks and comments (`#` to the end of the line) are passed over. Words and marks come in the
 * language's own spelling (spelling.ts).
 */
export function tokenAt(source: string, from: number): Token {
  let offset = from + matchAt(BLANKS, source, from).length;
  if (source[offset] === '#' || source[offset] === '＃') offset = endOfLine(source, offset);
  if (offset >= source.length) return { kind: 'end', text: '', offset, length: 0 };
  const first = source[offset] as string;
  if (first === '\n') return { kind: 'newline', text: '\n', offset, length: 1 };
  const quoted = quotedAt(source, offset);
  if (quoted) return quoted;
  const mark = matchAt(MARK, source, offset);
  if (mark !== '') return { kind: 'mark', text: plainCharacters(mark), offset, length: mark.length };
  const word = matchAt(WORD, source, offset);
  if (word !== '') return { kind: 'word', text: plainWord(word), offset, length: word.length };
  return { kind: 'broken', flaw: 'stray-character', text: first, offset, length: 1 };
}

/**
 * The token at or after `from` where a key or a value stands: a bare word is taken as it is written, with its capitals and its
 * full-width marks. Such a mark ends it only where it can't be meant as text: in `1；heal`, but not in `你好；世界`.
 * `startsStatement` tells whether a statement can begin with a word.
 */
export function valueAt(source: string, from: number, startsStatement: (word: string) => boolean): Token {
  const offset = from + matchAt(BLANKS, source, from).length;
  const whole = matchAt(VALUE, source, offset);
  if (whole === '') return tokenAt(source, offset);
  const quoted = quotedAt(source, offset);
  if (quoted) return quoted;
  const asciiLength = whole.search(/[^ -~\p{Cf}]|$/u);
  const end = [...whole.matchAll(/(?!^)[；｝]/g)].find(({ index }) => {
    const next = tokenAt(source, offset + index + 1);
    return next.kind === 'word' ? startsStatement(next.text) : index === asciiLength;
  });
  const word = whole.slice(0, end?.index);
  // Other scripts and emoji need some of the characters that can't be seen. Among ASCII characters, they came by accident.
  const text = word.length <= asciiLength ? word.replace(/\p{Cf}/gu, '') : word.replace(/\u200b$/, '');
  return { kind: 'word', text, offset, length: word.length };
}

function endOfLine(source: string, offset: number): number {
  const end = source.indexOf('\n', offset);
  return end < 0 ? source.length : end;
}

function matchAt(pattern: RegExp, source: string, offset: number): string {
  pattern.lastIndex = offset;
  return pattern.exec(source)?.[0] ?? '';
}

/** A caption or title: the rest of the line without its comment (a `#` after a blank), up to one of `stops` if any is given. */
export function lineTextAt(source: string, from: number, stops: string): Token {
  let offset = from;
  while (offset < source.length && BLANK.test(source[offset] as string)) offset++;
  let end = offset;
  while (end < source.length && source[end] !== '\n' && !stops.includes(source[end] as string)) {
    if (source[end] === '#' && (end === from || BLANK.test(source[end - 1] as string))) break;
    end++;
  }
  // A full-width brace is a part of the caption, unless the block has no other to open it.
  if (stops.includes('{') && source[end] !== '{' && source.slice(offset, end).trimEnd().endsWith('｛'))
    end = source.lastIndexOf('｛', end);
  const text = source.slice(offset, end).trimEnd();
  return { kind: 'text', text, offset, length: end - offset };
}

/** The quoted text that begins here. Null: none does. A curly quote that is never closed is a character like any other. */
function quotedAt(source: string, offset: number): Token | null {
  const isStraight = source[offset] === '"';
  if (!isStraight && !CURLY_QUOTE.test(source[offset] as string)) return null;
  const straight = isStraight ? textUpTo(source, offset, (at) => source[at] === '"') : null;
  const isWhole = ({ kind, length }: Token) => kind === 'text' && AFTER_QUOTE.test(source.charAt(offset + length));
  if (straight && isWhole(straight)) return straight;
  const curly = textUpTo(source, offset, (at) => source[at] === '"' || CURLY_QUOTE.test(source[at] as string));
  return isWhole(curly) ? curly : straight;
}

function textUpTo(source: string, offset: number, closes: (at: number) => boolean): Token {
  let text = '';
  let at = offset + 1;
  while (at < source.length && source[at] !== '\n') {
    const character = source[at] as string;
    if (closes(at)) return { kind: 'text', text, offset, length: at + 1 - offset };
    if (character !== '\\') {
      text += character;
      at++;
      continue;
    }
    ESCAPE.lastIndex = at;
    const found = ESCAPE.exec(source);
    const code = found?.[2] === undefined ? 0 : Number.parseInt(found[2], 16);
    if (!found || code > 0x10ffff) {
      const wrong = source.slice(at, at + 2).trimEnd();
      return { kind: 'broken', flaw: 'bad-escape', text: wrong, offset: at, length: wrong.length };
    }
    text += found[2] === undefined ? escaped(found[1] as string) : String.fromCodePoint(code);
    at += found[0].length;
  }
  return { kind: 'broken', flaw: 'open-quote', text: source.charAt(offset), offset, length: at - offset };
}

function escaped(character: string): string {
  if (character === 'n') return '\n';
  return CURLY_QUOTE.test(character) ? '"' : character;
}
