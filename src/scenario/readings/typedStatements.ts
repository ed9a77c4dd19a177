// Splits a line into its statements without parsing it, so that it may have mistakes anywhere.
import { COMMAND_WORDS } from '../commands.ts';
import { STATEMENT_KEYWORDS } from '../statements.ts';
import { synonymsOf } from '../synonyms.ts';

export interface TypedStatement {
  /** The statement without its time, and with spaces for the tabs between its words. */
  readonly text: string;
  /** Where `text` begins in its line. */
  readonly offset: number;
  /** The keyword that it begins with, or that its first word is a synonym of. */
  readonly keyword: string;
  /** The words after the first, in lower case. */
  readonly rest: string;
}

const KEYWORDS: readonly string[] = [...STATEMENT_KEYWORDS, ...COMMAND_WORDS];

/** Matches the start of a comment, or of a text for the reader. That text's keyword stays, because it may have a time. */
const PROSE = /(?:^|\s)#|\/\/|(?<=(?:^|[;{]|[@+][\w.]{1,20} ) *(?:note|title|stop|choice|because|hint|reveal)) /i;

export function splitStatements(line: string): TypedStatement[] {
  const spaced = line.replace(/"[^"]*"|\t/g, (match) => (match === '\t' ? ' ' : match));
  const withoutValues = spaced.replace(/"[^"]*"/g, ({ length }) => '_'.repeat(length));
  const code = spaced.slice(0, PROSE.exec(withoutValues)?.index);
  return [...code.matchAll(/(?:"[^"]*"|[^;{}])+/g)]
    .map(({ 0: part, index }) => {
      const statement = part.trimStart().replace(/^[@+]\d\S* +/, '');
      const text = statement.trimEnd().replace(/[.:]$/, '');
      const [word = ''] = text.toLowerCase().split(/\s/, 1);
      return {
        text,
        offset: index + part.length - statement.length,
        keyword: [word, ...synonymsOf(word)].find((known) => KEYWORDS.includes(known)) ?? word,
        rest: text.slice(word.length).trimStart().toLowerCase(),
      };
    })
    .filter(({ text }) => text !== '');
}
