// Syntax highlighting for scenarios, one line at a time.
import { SETUP_WORDS } from './setupLines.ts';
import { captionTokenAt, tokenAt } from './tokens.ts';

/** A highlighted part of a line, with 0-based columns. The kind `name` is a process id or a `$variable`. */
export interface HighlightSpan {
  readonly from: number;
  readonly to: number;
  readonly kind: 'keyword' | 'name' | 'number' | 'text' | 'caption' | 'comment';
}

/** The keywords that are followed by free text. */
const CAPTION_KEYWORDS = [
  'note',
  'stop',
  'question',
  'choice',
  'because',
  'goal',
  'hint',
  'button',
  'lost',
  'remark',
  'title',
];
const NUMBER = /^[@+-]?\d[\d.]*(%|m?s)?(\.\.?\d[\d.]*(%|m?s)?)?$/;
const NAME = /^(\$\w+|[ncswmf]\d+)(?![\w-])/;

/** Returns the highlighted spans of a line, from left to right. No token continues on the next line. */
export function highlightLine(line: string): readonly HighlightSpan[] {
  const spans: HighlightSpan[] = [];
  let isFirst = true;
  let isSetup = false;
  let depth = 0;
  for (let at = 0; at < line.length;) {
    const { kind, text, offset, length } = tokenAt(line, at);
    const end = offset + length;
    if (kind === 'end') {
      const comment = line.slice(at).search(/[#＃]/);
      return comment < 0 ? spans : [...spans, { from: at + comment, to: line.length, kind: 'comment' }];
    }
    const add = (kind: HighlightSpan['kind'], to = end) => spans.push({ from: offset, to, kind });
    at = end;
    if (kind === 'mark') {
      if (text === '{') depth++;
      if (text === '}') depth--;
      if ('{};'.includes(text)) isFirst = true;
    } else if (kind !== 'word') add('text');
    else if (NUMBER.test(text)) add('number');
    else if (isFirst || (isSetup && SETUP_WORDS.includes(text))) {
      add('keyword');
      isFirst = false;
      isSetup = SETUP_WORDS.includes(text);
      if (!CAPTION_KEYWORDS.includes(text)) continue;
      const stops = `${depth > 0 ? ';}' : ''}${text === 'question' || text === 'goal' ? '{' : ''}`;
      const caption = captionTokenAt(line, end, stops);
      at = caption.offset + caption.length;
      if (caption.text !== '')
        spans.push({ from: caption.offset, to: caption.offset + caption.text.length, kind: 'caption' });
    } else {
      const name = NAME.exec(text);
      if (name) add('name', offset + name[0].length);
    }
  }
  return spans;
}
