// A row of tabs above one panel, with the standard keys: arrows, Home and End.

import { type KeyboardEvent as ReactKeyboardEvent, type ReactNode, useLayoutEffect } from 'react';
import { t, type Untranslated } from '../../translations/translate.ts';
import { scrollIntoSight } from '../browser/scrollIntoSight.ts';
import { useSize } from '../browser/useSize.ts';

export interface TabItem<Id extends string> {
  readonly id: Id;
  readonly label: Untranslated;
}

/** Renders the tabs and the open tab's panel. `name` labels the row for screen readers. */
export function Tabs<Id extends string>(props: {
  readonly name: string;
  readonly tabs: readonly TabItem<Id>[];
  readonly open: Id;
  /** Something else has the panel's room, so no tab is marked as selected. */
  readonly isCovered?: boolean;
  readonly onOpen: (id: Id) => void;
  readonly children: ReactNode;
}) {
  const { name, tabs, open, isCovered, onOpen, children } = props;

  const move = (key: ReactKeyboardEvent<HTMLDivElement>) => {
    if (key.shiftKey || key.ctrlKey || key.altKey || key.metaKey) return;
    const here = tabs.findIndex((tab) => tab.id === open);
    const target = { ArrowLeft: here - 1, ArrowRight: here + 1, Home: 0, End: tabs.length - 1 }[key.key];
    if (target === undefined) return;
    const tab = tabs[(target + tabs.length) % tabs.length];
    if (!tab) return;
    key.preventDefault();
    key.stopPropagation();
    onOpen(tab.id);
    document.getElementById(`tab-${tab.id}`)?.focus();
  };

  const [row, { width }] = useSize<HTMLDivElement>();
  const all = tabs.map(({ id }) => id).join();
  // On a phone the row is longer than the screen is wide, and a tab may be opened by something else than a finger on it.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a phone that is turned has less room, or more, and other runs have other tabs
  useLayoutEffect(() => {
    scrollIntoSight(document.getElementById(`tab-${open}`), { inline: 'center' });
  }, [open, width, all]);

  return (
    <section className="panel" aria-label={name}>
      <div className="tab-row">
        <div ref={row} className="tabs more-beside" role="tablist" aria-label={name} onKeyDown={move}>
          {tabs.map((tab) => (
            <button
              key={tab.id}
              id={`tab-${tab.id}`}
              type="button"
              role="tab"
              className="tab"
              aria-selected={tab.id === open && !isCovered}
              aria-controls={`panel-${tab.id}`}
              tabIndex={tab.id === open ? 0 : -1}
              onClick={() => onOpen(tab.id)}
            >
              {t(tab.label)}
            </button>
          ))}
        </div>
      </div>
      {/* The key remounts the panel for each tab, which resets its scroll position. */}
      <div key={open} className="tab-panel" role="tabpanel" id={`panel-${open}`} aria-labelledby={`tab-${open}`}>
        {!isCovered && children}
      </div>
    </section>
  );
}
