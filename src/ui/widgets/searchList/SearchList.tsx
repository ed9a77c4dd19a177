// A long list with a search field above it. The arrow keys go from the field through the lines, and Enter picks the first.

import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { isComposing } from '../isComposing.ts';
import { holds } from '../useMedia.ts';
import { matching, type SearchItem } from './matching.ts';
import './searchList.css';

export function SearchList<Id extends string>(props: {
  readonly label: string;
  readonly items: readonly SearchItem<Id>[];
  /** What it says if nothing is found. */
  readonly nothing: string;
  readonly onPick: (id: Id) => void;
  /** For lines that unfold when they're picked: which one is open, and what stands below it. */
  readonly unfolded?: { readonly id: Id | null; readonly content: ReactNode };
}) {
  const { label, items, nothing, onPick, unfolded } = props;
  const [typed, setTyped] = useState('');
  const field = useRef<HTMLInputElement>(null);
  const groups = [...matching(items, typed)];
  useEffect(() => {
    if (holds('(pointer: coarse)')) return; // the keyboard would cover the list
    // A dialog around it opens after this effect, and focuses its first button.
    queueMicrotask(() => field.current?.focus());
  }, []);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the field and the buttons in it
    <div className="search-list" onKeyDown={walk}>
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
      {groups.map(([group, members]) => (
        <section key={group}>
          <h3 className="heading menu-heading">{group}</h3>
          <ul>
            {members.map(({ id, title, about }) => (
              <li key={id}>
                <button
                  type="button"
                  className="line-button"
                  aria-expanded={unfolded && unfolded.id === id}
                  onClick={() => onPick(id)}
                >
                  <b>{title}</b> <span>{about}</span>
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

function walk(press: KeyboardEvent<HTMLElement>): void {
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
