// The tokenizer of the scenario language. It knows no keywords. quote.ts does the reverse.
import { normalizeCharacters, normalizeWord } from './spelling.ts';

/**
 * A token. Kinds: `word` is a bare word or number, `text` a quoted string (unescaped), `mark` a symbol such as `{` or `<=`, `end`
 * the end of the source, and `broken` invalid input.
 */
export interface Token {
  readonly kind: 'word' | 'text' | 'mark' | 'newline' | 'end' | 'broken';
  readonly text: string;
  /** The 0-based offset in the source, in UTF-16 code units. */
  readonly offset: number;
  readonly length: number;
  /** The error of a `broken` token. */
  readonly flaw?: TokenError;
}

export type TokenError = 'stray-character' | 'bad-escape' | 'open-quote';

const BLANK = /[^\S\n]/;
const BLANKS = /(?:[^\S\n]|\p{Cf})*/uy;
const WORD = /[^\s"#{};,|=<>!＂＃｛｝；，、｜＝＜＞！≤≥≠]+/y;
const VALUE = /[^\s"#{};,|=<>!]+/y;
const SYMBOL = /[{};,|｛｝；，、｜≤≥≠]|[<＜][>＞]|[<>!＜＞！][=＝]|[<>=＜＞＝]/y;
const ESCAPE = /\\(?:(["“”\\n])|u\{([0-9a-f]{1,6})\})/iy;

/** The quotes that word processors and Chinese keyboards type for `"`. Each can open or close, as languages differ. */
const CURLY_QUOTE = /[“”„＂]/;
/** The characters that can follow a closing quote. */
const AFTER_QUOTE = /^$|[\s#{};,|=<>!＃｛｝；＝\p{Cf}]/u;

/** Returns the next token from offset `from`, skipping whitespace and `#` comments. Words and symbols are normalized. */
export function tokenAt(source: string, from: number): Token {
  let offset = from + matchAt(BLANKS, source, from).length;
  if (source[offset] === '#' || source[offset] === '＃') offset = endOfLine(source, offset);
  if (offset >= source.length) return { kind: 'end', text: '', offset, length: 0 };
  const first = source[offset] as string;
  if (first === '\n') return { kind: 'newline', text: '\n', offset, length: 1 };
  const quoted = quotedAt(source, offset);
  if (quoted) return quoted;
  const mark = matchAt(SYMBOL, source, offset);
  if (mark !== '') return { kind: 'mark', text: normalizeCharacters(mark), offset, length: mark.length };
  const word = matchAt(WORD, source, offset);
  if (word !== '') return { kind: 'word', text: normalizeWord(word), offset, length: word.length };
  return { kind: 'broken', flaw: 'stray-character', text: first, offset, length: 1 };
}

/**
 * Returns the next token as a key or value, so a bare word isn't normalized. A full-width `；` or `｝` ends the word only if it
 * can't be text: in `1；heal`, but not in `你好；世界`. `startsStatement` tests whether a word can start a statement.
 */
export function valueTokenAt(source: string, from: number, startsStatement: (word: string) => boolean): Token {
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
  // Emoji and some scripts need invisible characters. In an ASCII word they are accidental, so they are removed.
  const text = word.length <= asciiLength ? word.replace(/\p{Cf}/gu, '') : word.replace(/\u200b$/, '');
  return { kind: 'word', text, offset, length: word.length };
}

/**
 * Returns the next key or value of the request line. A bare word has every character up to the next space, but a key ends at `=`.
 * That sign is a symbol only if it's alone or follows a word directly, so `put face =)` keeps its value.
 */
export function exactTokenAt(source: string, from: number, isKey: boolean): Token {
  const offset = from + matchAt(/\s*/y, source, from).length;
  const text = matchAt(isKey ? /[^\s=]+/y : /\S+/y, source, offset);
  if (text === '' || text === '=' || source[from] === '=') return tokenAt(source, offset);
  return quotedAt(source, offset) ?? { kind: 'word', text, offset, length: text.length };
}

function endOfLine(source: string, offset: number): number {
  const end = source.indexOf('\n', offset);
  return end < 0 ? source.length : end;
}

function matchAt(pattern: RegExp, source: string, offset: number): string {
  pattern.lastIndex = offset;
  return pattern.exec(source)?.[0] ?? '';
}

/** Returns the rest of the line as a caption or title. It ends at a comment (`#` after a space) or at one of `stops`. */
export function captionTokenAt(source: string, from: number, stops: string): Token {
  let offset = from;
  while (offset < source.length && BLANK.test(source[offset] as string)) offset++;
  let end = offset;
  while (end < source.length && source[end] !== '\n' && !stops.includes(source[end] as string)) {
    if (source[end] === '#' && (end === from || BLANK.test(source[end - 1] as string))) break;
    end++;
  }
  // A full-width brace at the end opens the block if the line has no ASCII brace.
  if (stops.includes('{') && source[end] !== '{' && source.slice(offset, end).trimEnd().endsWith('｛'))
    end = source.lastIndexOf('｛', end);
  const text = source.slice(offset, end).trimEnd();
  return { kind: 'text', text, offset, length: end - offset };
}

/** Returns the quoted string at `offset`, or null if there is none. An unclosed curly quote is an ordinary character. */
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
