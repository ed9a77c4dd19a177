// A text in which the first mention of each technical term explains itself: on hover, on focus and when it's tapped.
import { lazy, Suspense, useId, useRef, useState } from 'react';
import { explain } from '../../wording/glossary.ts';
import './explained.css';

const Meaning = lazy(() => import('./Meaning.tsx'));

/** It stays on the line of the term before it, or after it. */
const PUNCTUATION = /^[.,:;!?’”)]+/;
const OPENING = /[(“‘]+$/;

/** `text` is plain text. The terms are those of the glossary. */
export function Explained({ text }: { readonly text: string }) {
  const parts = explain(text);
  return parts.map((part, i) => {
    const [last, next] = [parts[i - 1], parts[i + 1]];
    if (typeof part === 'string') {
      const rest = last === undefined ? part : part.replace(PUNCTUATION, '');
      return next === undefined ? rest : rest.replace(OPENING, '');
    }
    const start = typeof last === 'string' ? OPENING.exec(last)?.[0] : undefined;
    const end = typeof next === 'string' ? PUNCTUATION.exec(next)?.[0] : undefined;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of one text never move
      <span key={i} className="term-whole">
        {start}
        <Term word={part.word} meaning={part.meaning} />
        {end}
      </span>
    );
  });
}

function Term({ word, meaning }: { readonly word: string; readonly meaning: string }) {
  const [isOpen, setOpen] = useState(false);
  const anchor = useRef<HTMLButtonElement>(null);
  const id = useId();
  return (
    <>
      <button
        ref={anchor}
        type="button"
        className="term-word"
        aria-describedby={id}
        onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setOpen(true)}
        onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setOpen(false)}
        onFocus={({ target }) => target.matches(':focus-visible') && setOpen(true)}
        onBlur={() => setOpen(false)}
        onClick={() => setOpen(true)}
      >
        {word}
      </button>
      <span id={id} hidden>
        {meaning}
      </span>
      {isOpen && (
        <Suspense fallback={null}>
          <Meaning anchor={anchor} text={meaning} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  );
}
