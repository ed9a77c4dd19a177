// What the words of a scenario are, line by line, so that they can be told apart at a glance.
import { SETUP_WORDS } from './setupLines.ts';
import { lineTextAt, tokenAt } from './tokens.ts';

/** A stretch of a line, by 0-based places. `name`: a process, or what a `let` line has named. */
export interface Mark {
  readonly from: number;
  readonly to: number;
  readonly kind: 'keyword' | 'name' | 'number' | 'text' | 'caption' | 'comment';
}

/** The words that a text for the reader follows. */
const CAPTIONED = ['note', 'stop', 'question', 'choice', 'because', 'goal', 'hint', 'title'];
const NUMBER = /^[@+-]?\d[\d.]*%?(\.\.\d[\d.]*%?)?$/;
const NAME = /^(\$\w+|[ncswmf]\d+)(?![\w-])/;

/** The marks of a line, in order. No token of the language goes on in the next line. */
export function marksOf(line: string): readonly Mark[] {
  const marks: Mark[] = [];
  let isFirst = true;
  let isSetup = false;
  let depth = 0;
  for (let at = 0; at < line.length; ) {
    const { kind, text, offset, length } = tokenAt(line, at);
    const end = offset + length;
    if (kind === 'end') {
      const comment = line.slice(at).search(/[#＃]/);
      return comment < 0 ? marks : [...marks, { from: at + comment, to: line.length, kind: 'comment' }];
    }
    const add = (kind: Mark['kind'], to = end) => marks.push({ from: offset, to, kind });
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
      if (!CAPTIONED.includes(text)) continue;
      const stops = `${depth > 0 ? ';}' : ''}${text === 'question' || text === 'goal' ? '{' : ''}`;
      const caption = lineTextAt(line, end, stops);
      at = caption.offset + caption.length;
      if (caption.text !== '')
        marks.push({ from: caption.offset, to: caption.offset + caption.text.length, kind: 'caption' });
    } else {
      const name = NAME.exec(text);
      if (name) add('name', offset + name[0].length);
    }
  }
  return marks;
}
