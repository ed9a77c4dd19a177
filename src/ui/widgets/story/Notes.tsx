// The notes of the moment shown. They are a user's words, so they are quoted, and stay plain text.
import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { notesAtMoment } from '../../store/shared.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { upToWidth } from '../../theme/sizes.ts';
import './notes.css';

export const TourButtons = lazyView(() => import('./TourButtons.tsx'));

/** The buttons of a shared run stand among the tools if their labels fit there, and else on the stage. */
export const useIsTourOnStage = (): boolean => useMedia(`${upToWidth('wide')}, ${ONE_PANEL_QUERY}`);

const selectTexts = (state: PageState): string[] => notesAtMoment(state).map(({ action }) => action.text);

export const useNotes = (): readonly string[] => usePage(useShallow(selectTexts));

export function Notes({ texts }: { readonly texts: readonly string[] }): ReactNode {
  return (
    <blockquote className="user-note">
      {[...new Set(texts)].map((text) => (
        <p key={text}>
          <q dir="auto">{text}</q>
        </p>
      ))}
    </blockquote>
  );
}
