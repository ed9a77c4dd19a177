// Splits a text that quotes users' keys and values. These can have full stops of their own.
import { splitSentences } from '../../translations/spacing.ts';
import { keyOrValueText } from './op.ts';

const VALUE_FIELDS = ['key', 'value', 'expected'];

/** The deepest value that a sentence quotes is an event's `envelope.message.op.value`. */
const MAX_DEPTH = 4;

function findValues(source: unknown, depth: number): string[] {
  if (depth === 0 || typeof source !== 'object' || source === null) return [];
  return Object.entries(source).flatMap(([name, field]) =>
    typeof field === 'string' && VALUE_FIELDS.includes(name) ? [field] : findValues(field, depth - 1),
  );
}

/** Like `splitSentences`, but no key or value in `source`, such as an event, ends a sentence. */
export function splitOutsideValues(text: string, source: object): string[] {
  // The added word shows whether the value's own end looks like that of a sentence.
  const falseEnds = findValues(source, MAX_DEPTH).flatMap((value) =>
    splitSentences(`${keyOrValueText(value)} x`).slice(0, -1),
  );
  const all: string[] = [];
  for (const piece of splitSentences(text)) {
    const isInside = falseEnds.some((end) => all.at(-1)?.trimEnd().endsWith(end.trimEnd()));
    all.push(isInside ? all.pop() + piece : piece);
  }
  return all;
}
