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

/** Template tag that joins words and mentions: write`${{ node: 'n1' }} crashes.` */
export function write(words: TemplateStringsArray, ...parts: readonly SentencePart[]): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  const add = (span: TextSpan) => {
    const before = spans.at(-1);
    if (span === '') return;
    if (typeof span === 'string' && typeof before === 'string') spans[spans.length - 1] = before + span;
    else spans.push(span);
  };
  words.forEach((word, i) => {
    add(word);
    const part = parts[i];
    if (part === undefined) return;
    if (Array.isArray(part)) part.forEach(add);
    else add(typeof part === 'number' ? String(part) : (part as TextSpan));
  });
  return spans;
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

/** Mentions of processes as a list: `n1`, `n1 and n2`, `n1, n2 and n3`. */
export function nodes(ids: readonly NodeId[]): readonly TextSpan[] {
  return ids.flatMap((node, i): TextSpan[] => {
    if (i === 0) return [{ node }];
    return [i === ids.length - 1 ? ' and ' : ', ', { node }];
  });
}

/** Mentions of a server's entries: `entry 4`, `entries 4 and 5`, `entries 4 to 6`. */
export function entries(node: NodeId, from: LogIndex, to: LogIndex): readonly TextSpan[] {
  if (from === to) return write`entry ${{ entry: { node, index: to } }}`;
  const word = to === from + 1 ? 'and' : 'to';
  return write`entries ${{ entry: { node, index: from } }} ${word} ${{ entry: { node, index: to } }}`;
}

/** `1 entry`, `2 entries`. */
export function count(n: number, one: string, many = `${one}s`): string {
  return `${n} ${n === 1 ? one : many}`;
}

/** The words as a list: `n1`, `n1 and n2`, `n1, n2 and n3`. */
export function listed(words: readonly string[]): string {
  return words.length < 2 ? (words[0] ?? '') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

/** The text with a capital first letter, unless it begins with the name of a process. */
export function capital(text: string): string {
  return /^[a-z]\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
}

/** The text with a small first letter, for use inside a sentence. */
export const uncapital = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** The text with a full stop, unless it already ends with . ! ? or … */
export function stopped(text: string): string {
  const end = text.trimEnd();
  return /[.!?…][”"’')]*$/.test(end) ? end : `${end}.`;
}

/** An instant in seconds with three decimals, cut off and not rounded: `2.164`. */
export function secondsText(ms: number): string {
  return (Math.floor(ms) / 1000).toFixed(3);
}
