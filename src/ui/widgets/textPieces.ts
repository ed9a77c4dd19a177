// A lesson's text in pieces: plain words, names, and technical terms with their meaning.
import { annotateGlossaryTerms } from '../../wording/glossary.ts';
import type { MentionTarget, TextMention } from '../lessons/mentions.ts';

/** The patterns include Chinese full-width punctuation. */
const OPENING_PUNCTUATION = /[(“‘\uff08\u300a]+$/;
const CLOSING_PUNCTUATION = /^[.,:;!?)’”\u3001\u3002\u300b\uff01\uff09\uff0c\uff1a\uff1b\uff1f]+/;

/** A mention, a glossary term, or both (`term 2`). `before` and `after` are punctuation that stays on its line. */
export interface AnnotatedWord {
  readonly text: string;
  readonly named: MentionTarget | null;
  readonly meaning: string | null;
  readonly before: string;
  readonly after: string;
}

/** Returns the possessive ’s and the punctuation at the start of a text. */
function closingOf(text: string): string {
  const ending = /^’s\b/.test(text) ? '’s' : '';
  return ending + (CLOSING_PUNCTUATION.exec(text.slice(ending.length))?.[0] ?? '');
}

export function splitLessonText(text: string, names: readonly TextMention[]): readonly (string | AnnotatedWord)[] {
  let offset = 0;
  const terms = annotateGlossaryTerms(text).flatMap((part) => {
    const from = offset;
    offset += typeof part === 'string' ? part.length : part.word.length;
    return typeof part === 'string' ? [] : [{ from, to: offset, named: null, meaning: part.meaning }];
  });
  const meet = (a: Omit<TextMention, 'named'>, b: Omit<TextMention, 'named'>) => a.from < b.to && b.from < a.to;
  const words = [
    ...names.map((name) => ({ ...name, meaning: terms.find((term) => meet(term, name))?.meaning ?? null })),
    ...terms.filter((term) => !names.some((name) => meet(term, name))),
  ].sort((a, b) => a.from - b.from);
  let done = 0;
  const pieces = words.flatMap(({ from, to, named, meaning }) => {
    const between = text.slice(done, from);
    const before = OPENING_PUNCTUATION.exec(between)?.[0] ?? '';
    const after = closingOf(text.slice(to));
    done = to + after.length;
    return [
      between.slice(0, between.length - before.length),
      { text: text.slice(from, to), named, meaning, before, after },
    ];
  });
  return [...pieces, text.slice(done)];
}
