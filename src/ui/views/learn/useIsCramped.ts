// Says how little room a lesson has in the window.

import { useStore } from 'zustand';
import { useMedia } from '../../browser/useMedia.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { selectIsPresenting } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { HEIGHTS_REM, upToWidth, WIDTHS_REM } from '../../theme/sizes.ts';

/** The window is so small that the page scrolls (theme/frame.css). */
export function useIsCramped(): boolean {
  const isPresenting = useStore(pageStore, selectIsPresenting);
  const isFitted = useMedia(`(min-width: ${WIDTHS_REM.phone}rem)`) && isEmbedded;
  return useMedia(`${upToWidth('cramped')}, (max-height: ${HEIGHTS_REM.low}rem)`) && !isFitted && !isPresenting;
}

/** An upright phone, or a wide projector, on which everything is twice as large. */
export function useIsSmall(): boolean {
  const isPresenting = useStore(pageStore, selectIsPresenting);
  return useMedia(
    isPresenting ? '(min-aspect-ratio: 3/2)' : `${upToWidth('phone')} and (max-height: ${HEIGHTS_REM.laptop}rem)`,
  );
}
