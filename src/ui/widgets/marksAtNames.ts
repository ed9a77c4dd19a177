// Which marks of a sentence stand at a name. A name is a button, and a line may break on either side of a button: the marks
// have to be kept with it, so that no line begins with a comma.
import type { TextSpan } from '../../wording/richText.ts';

/** What a sentence has as a button. */
export type Name = Exclude<TextSpan, string | { readonly strong: string }>;

/** Words, plain or strong, or a name with the marks that must not be parted from it (`''`: none). */
export type Bound = Exclude<TextSpan, Name> | { readonly before: string; readonly name: Name; readonly after: string };

/** With the full-width marks of Chinese. */
export const OPENING = /[(“‘\uff08\u300a]+$/;
export const CLOSING = /^[.,:;!?)’”\u3001\u3002\u300b\uff01\uff09\uff0c\uff1a\uff1b\uff1f]+/;

/** The pieces of a sentence in their order, with the marks taken from the words to the names beside them. */
export function marksAtNames(text: readonly TextSpan[]): readonly Bound[] {
  return text.flatMap((span, i): readonly Bound[] => {
    const [last, next] = [text[i - 1], text[i + 1]];
    if (isName(span)) return [{ before: marks(last, OPENING), name: span, after: marks(next, CLOSING) }];
    if (typeof span !== 'string') return [span];
    const behind = isName(last) ? span.slice(marks(span, CLOSING).length) : span;
    const words = isName(next) ? behind.slice(0, behind.length - marks(behind, OPENING).length) : behind;
    return words === '' ? [] : [words];
  });
}

function isName(span: TextSpan | undefined): span is Name {
  return typeof span === 'object' && !('strong' in span);
}

function marks(words: TextSpan | undefined, which: RegExp): string {
  return (typeof words === 'string' && which.exec(words)?.[0]) || '';
}
