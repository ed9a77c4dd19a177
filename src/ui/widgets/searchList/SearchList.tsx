// A long list with a search field above it. The arrow keys go from the field through the lines, and Enter picks the first.

import { type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { EntryKind } from '../../../faq/entry.ts';
import { isComposing } from '../../browser/isComposing.ts';
import { matchesMedia } from '../../browser/useMedia.ts';
import { createListFilter, type ListEntry } from './listFilter.ts';
import './searchList.css';

export interface SearchItem<Id extends string = string> extends ListEntry {
  readonly id: Id;
  /** The heading under which the item is listed. */
  readonly group: string;
}

export function SearchList<Id extends string>(props: {
  readonly label: string;
  readonly kind: EntryKind;
  /** Returns the items in the current language. They're indexed again whenever it's another function. */
  readonly items: () => readonly SearchItem<Id>[];
  /** The text to show if nothing matches. */
  readonly nothing: string;
  readonly onPick: (id: Id) => void;
  /** For lists whose rows expand: the expanded row's id, and the content below that row. */
  readonly unfolded?: { readonly id: Id | null; readonly content: ReactNode };
}) {
  const { label, kind, items, nothing, onPick, unfolded } = props;
  const [typed, setTyped] = useState('');
  const field = useRef<HTMLInputElement>(null);
  const filter = useMemo(() => {
    const entries = () =>
      items().map((one) => ({ ...one, wordings: one.id, details: `${one.group} ${one.details ?? ''}` }));
    return createListFilter(kind, items(), entries);
  }, [kind, items]);
  const found = filter(typed);
  const groups = [...new Set(found.map(({ group }) => group))];
  useEffect(() => {
    if (matchesMedia('(pointer: coarse)')) return; // on touch screens, focusing would open a keyboard that covers the list
    // Focus in a microtask, because a surrounding dialog opens after this effect and takes the focus.
    queueMicrotask(() => field.current?.focus());
  }, []);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the field and the buttons in it
    <div className="search-list" onKeyDown={handleListKey}>
      <div className="search-list-field">
        <input
          ref={field}
          type="search"
          className="field"
          aria-label={label}
          placeholder={label}
          value={typed}
          onChange={(change) => setTyped(change.target.value)}
        />
      </div>
      {groups.map((group) => (
        <section key={group}>
          <h3 className="heading menu-heading">{group}</h3>
          <ul>
            {found
              .filter((item) => item.group === group)
              .map(({ id, title, answer }) => (
                <li key={id}>
                  <button
                    type="button"
                    className="line-button"
                    aria-expanded={unfolded && unfolded.id === id}
                    onClick={() => onPick(id)}
                  >
                    <b>{title}</b> <span>{answer}</span>
                  </button>
                  {unfolded?.id === id && unfolded.content}
                </li>
              ))}
          </ul>
        </section>
      ))}
      <p className="muted search-list-nothing" role="status">
        {groups.length === 0 && nothing}
      </p>
    </div>
  );
}

function handleListKey(press: KeyboardEvent<HTMLElement>): void {
  if (isComposing(press.nativeEvent)) return;
  const stops = [...press.currentTarget.querySelectorAll<HTMLElement>('[type=search], .line-button')];
  const here = stops.indexOf(press.target as HTMLElement);
  const isPick = press.key === 'Enter' && here === 0;
  const by = press.key === 'ArrowDown' || isPick ? 1 : press.key === 'ArrowUp' ? -1 : 0;
  if (here < 0 || by === 0) return;
  press.preventDefault();
  stops[here + by]?.focus();
  if (isPick) stops[1]?.click();
}
