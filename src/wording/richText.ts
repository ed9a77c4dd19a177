// Building blocks of sentences: plain words, and mentions of things that the page can link or print in bold.
import type { LogIndex, MessageId, NodeId } from '../model/ids.ts';
import type { RuleId } from '../model/rule.ts';

/** A part of a sentence: plain words, a process, message or log entry to link, or words in bold. */
export type TextSpan =
  | string
  | { readonly node: NodeId }
  | { readonly message: MessageId }
  | { readonly entry: { readonly node: NodeId; readonly index: LogIndex } }
  | { readonly strong: string };

export interface Sentence {
  /** One to three sentences, ending with a full stop. Neighbouring plain words are one span. */
  readonly text: readonly TextSpan[];
  /** Why Raft does this: one sentence with its place in the paper. Null where nothing was decided. */
  readonly why: string | null;
  /** The rule that decided. */
  readonly rule: RuleId | null;
}

/** What can stand in the placeholders of `write`. */
export type SentencePart = TextSpan | number | readonly TextSpan[];

/**
 * Template tag for a sentence with mentions: write`${{ node: 'n1' }} **crashes**.` Words between two pairs of asterisks are bold.
 * Only the template's own asterisks count, so a value from a user stays as it is.
 */
export function write(words: TemplateStringsArray, ...parts: readonly SentencePart[]): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let bold: string | null = null;
  const add = (span: TextSpan) => {
    const before = spans.at(-1);
    if (span === '') return;
    if (bold !== null) bold += spanText(span);
    else if (typeof span === 'string' && typeof before === 'string') spans[spans.length - 1] = before + span;
    else spans.push(span);
  };
  const switchBold = () => {
    if (bold !== null) spans.push({ strong: bold });
    bold = bold === null ? '' : null;
  };
  words.forEach((word, i) => {
    word.split('**').forEach((piece, n) => {
      if (n > 0) switchBold();
      add(piece);
    });
    const part = parts[i];
    if (part === undefined) return;
    if (Array.isArray(part)) part.forEach(add);
    else add(typeof part === 'number' ? String(part) : (part as TextSpan));
  });
  return spans;
}

/** A sentence that doesn't apply, and is left out. */
type Absent = false | null | undefined;

/** Whole sentences, one after the other. Empty ones are left out. */
export function sentences(...texts: readonly (string | Absent)[]): string {
  return texts.filter(Boolean).join(' ');
}

/** The same for sentences with mentions. */
export function paragraph(...texts: readonly (string | readonly TextSpan[] | Absent)[]): readonly TextSpan[] {
  return texts.reduce<readonly TextSpan[]>((before, text) => {
    if (!text) return before;
    return before.length === 0 ? write`${text}` : write`${before} ${text}`;
  }, []);
}

/** Chooses between the forms of a whole sentence or noun phrase for `n` things. The only place that knows English plurals. */
export function plural<T>(n: number, one: T, other: T): T {
  return n === 1 ? one : other;
}

/** A sentence about an event that involves no decision. */
export function report(text: readonly TextSpan[]): Sentence {
  return { text, why: null, rule: null };
}

/** The text of a span: `n1→n3` for a message, the index for an entry. */
export function spanText(span: TextSpan): string {
  if (typeof span === 'string') return span;
  if ('node' in span) return span.node;
  if ('message' in span) return wayOf(span.message);
  if ('entry' in span) return `${span.entry.index}`;
  return span.strong;
}

/** The sentence as plain text, for screen readers and transcripts. */
export function plain(sentence: Sentence): string {
  return sentence.text.map(spanText).join('');
}

/** The direction of a message: `n1→n3` for `n1>n3@1000.2`. */
export function wayOf(message: MessageId): string {
  const way = message.split('@')[0] ?? message;
  return way.replace('>', '→');
}

/** The items of a list with the words between them. The only place that knows English lists. */
function separated<T>(items: readonly T[], last = ' and '): (T | string)[] {
  return items.flatMap((item, i) => (i === 0 ? [item] : [i === items.length - 1 ? last : ', ', item]));
}

/** The words as a list: `n1`, `n1 and n2`, `n1, n2 and n3`. */
export function listed(words: readonly string[]): string {
  return separated(words).join('');
}

/** The words as alternatives: `a, b or c`. */
export function eitherOf(words: readonly string[]): string {
  return separated(words, ' or ').join('');
}

/** Mentions of processes as a list. */
export function nodes(ids: readonly NodeId[]): readonly TextSpan[] {
  return separated(ids.map((node) => ({ node })));
}

/** Mentions of a server's entries: `entry 4`, `entries 4 and 5`, `entries 4 to 6`. */
export function entries(node: NodeId, from: LogIndex, to: LogIndex): readonly TextSpan[] {
  const [first, last] = [{ entry: { node, index: from } }, { entry: { node, index: to } }];
  if (from === to) return write`entry ${first}`;
  return to === from + 1 ? write`entries ${first} and ${last}` : write`entries ${first} to ${last}`;
}

/** A number with thin spaces between thousands: `1 318`. */
export function countText(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, '\u2009');
}

/** `1 entry`, `2 entries`. */
export function count(n: number, one: string, many = `${one}s`): string {
  return `${countText(n)} ${plural(n, one, many)}`;
}

/** The text with a capital first letter, unless it begins with the name of a process. */
export function capital(text: string): string {
  return /^[a-z]\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** The text with a full stop, unless it already ends with . ! ? or … */
export function stopped(text: string): string {
  const end = text.trimEnd();
  return /[.!?…][”"’')]*$/.test(end) ? end : `${end}.`;
}

/** An instant in seconds with three decimals, cut off and not rounded: `2.164`. */
export function secondsText(ms: number): string {
  return (Math.floor(ms) / 1000).toFixed(3);
}
