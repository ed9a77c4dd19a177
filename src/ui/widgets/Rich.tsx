// A sentence with elements in it, in the reader's language. It stays one text, so that a translator can change its order.
import { createElement, Fragment, type ReactNode } from 'react';
import { translate } from '../../translations/translate.ts';

/** For each tag of a sentence, what it makes of the words inside. */
type Tags = Readonly<Record<string, (words: ReactNode) => ReactNode>>;

type RichTag = (words: TemplateStringsArray, ...values: readonly ReactNode[]) => ReactNode;

/** As the children of one element, which need no keys. */
const together = (nodes: readonly ReactNode[]): ReactNode => createElement(Fragment, null, ...nodes);

const textOf = (value: ReactNode): string => (typeof value === 'string' || typeof value === 'number' ? `${value}` : '');

const PLAIN_TAGS: Tags = {
  b: (words) => <b>{words}</b>,
  strong: (words) => <strong>{words}</strong>,
  em: (words) => <em>{words}</em>,
  code: (words) => <code>{words}</code>,
  kbd: (words) => <kbd>{words}</kbd>,
};

/**
 * `rich` with tags of the sentence's own: richWith({ link: (words) => <a href={file}>{words}</a> })`<link>Download</link> it.`
 * Only the template's tags count, so a value from a user stays text.
 */
export function richWith(own: Tags): RichTag {
  const tags = { ...PLAIN_TAGS, ...own };
  const anyTag = new RegExp(`(</?(?:${Object.keys(tags).join('|')})>)`);
  return (english, ...englishValues) => {
    const { words, values } = translate(english, englishValues, textOf);
    /** The content of the sentence, and of each tag that is open. */
    const open: ReactNode[][] = [[]];
    const add = (node: ReactNode) => open.at(-1)?.push(node);
    words.forEach((word, i) => {
      word.split(anyTag).forEach((piece, n) => {
        if (n % 2 === 0) add(piece);
        else if (!piece.startsWith('</')) open.push([]);
        else add(tags[piece.slice(2, -1)]?.(together(open.pop() ?? [])));
      });
      add(values[i]);
    });
    return together(open.flat());
  };
}

/** rich`Before 2024, it’s <code>2B</code>. Press ${<Key />}.` It knows the tags b, strong, em, code and kbd. */
export const rich: RichTag = richWith({});
