// Splits a text into its statements without parsing it, so that it may have mistakes anywhere.
import { COMMAND_WORDS } from '../commands.ts';
import { STATEMENT_KEYWORDS } from '../statements.ts';
import { synonymsOf } from '../synonyms.ts';

export interface TypedStatement {
  /** The statement without its time. */
  readonly text: string;
  /** The keyword that it begins with, or that its first word is a synonym of. */
  readonly keyword: string;
  /** The words after the first, in lower case. */
  readonly rest: string;
  readonly hasTime: boolean;
}

const KEYWORDS: readonly string[] = [...STATEMENT_KEYWORDS, ...COMMAND_WORDS];

/** A comment, or a text for the reader. */
const PROSE = /(?:(?<=^|\s)#|\/\/|(?<=^\s*|[;{]\s*|[@+]\S+ +)(?:note|title|stop|choice|because|hint|reveal) ).*/gi;

export function splitStatements(text: string): TypedStatement[] {
  return text
    .split('\n')
    .flatMap((line) => line.replace(PROSE, '').match(/(?:"[^"]*"|[^;{}])+/g) ?? [])
    .map((part) => {
      const [, time, statement = '', word = '', rest = ''] =
        /^([@+]\d\S* +)?((\S*)\s*(.*))$/s.exec(part.trim().replace(/[.:]$/, '')) ?? [];
      const first = word.toLowerCase();
      const keyword = [first, ...synonymsOf(first)].find((known) => KEYWORDS.includes(known)) ?? first;
      return { text: statement, keyword, rest: rest.toLowerCase(), hasTime: time !== undefined };
    })
    .filter(({ text }) => text !== '');
}
