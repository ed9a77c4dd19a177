// A sentence with its mentions alive: a server, message or entry named in it is a button that selects it.
import './sentenceText.css';
import { memo } from 'react';
import { unitsKept } from '../../wording/amounts.ts';
import { spanText, type TextSpan } from '../../wording/richText.ts';
import type { Selection } from '../store/store.ts';
import { hover, select } from '../store/view.ts';
import { marksAtNames, type Name } from './marksAtNames.ts';

/** The pieces of a sentence, in a line of text. */
export const SentenceText = memo(function SentenceText({ text }: { readonly text: readonly TextSpan[] }) {
  return marksAtNames(text).map((part, i) => {
    if (typeof part === 'string') return unitsKept(part);
    const key = i; // the spans of a sentence have no identity but their place
    if ('strong' in part) return <b key={key}>{part.strong}</b>;
    const { before, name, after } = part;
    return (
      <span key={key} className="mention-and-marks">
        {before}
        <Mention target={mentioned(name)}>{spanText(name)}</Mention>
        {after}
      </span>
    );
  });
});

function mentioned(name: Name): Selection {
  if ('node' in name) return { kind: 'node', id: name.node };
  if ('message' in name) return { kind: 'message', id: name.message };
  return { kind: 'entry', ...name.entry };
}

/** A name that selects what it names. */
export function Mention({ target, children }: { readonly target: Selection; readonly children: string }) {
  return (
    <button
      type="button"
      className="mention"
      onClick={(click) => {
        click.stopPropagation();
        select(target);
      }}
      onPointerEnter={() => hover(target)}
      onPointerLeave={() => hover(null)}
    >
      {children}
    </button>
  );
}
