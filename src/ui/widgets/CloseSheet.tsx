// Closes a chart or a drawing that covers Play's cluster, by its button or by Escape.
import { X } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { t } from '../../translations/translate.ts';
import { openArea } from '../app/areas.ts';
import { isComposing } from '../browser/isComposing.ts';
import { isEmbedded } from '../store/embedded.ts';
import { selectArea } from '../store/selectors.ts';
import { pageStore, usePage } from '../store/store.ts';
import { Button } from './Button.tsx';

/** What lies above the sheet, and closes first. */
const LAYERS = 'dialog[open], [role=menu]:not([hidden]), .term-meaning';

const close = (): void => void openArea('play');

function closeOnEscape(press: KeyboardEvent): void {
  if (press.key !== 'Escape' || press.repeat || isComposing(press)) return;
  if (pageStore.getState().dialog === null && !document.querySelector(LAYERS)) close();
}

export function CloseSheet(): ReactNode {
  const coversPlay = usePage(selectArea) === 'play' && !isEmbedded;
  useEffect(() => {
    if (!coversPlay) return;
    // The page's shortcuts don't work in fields, such as a drawing's cells.
    addEventListener('keydown', closeOnEscape, true);
    return () => removeEventListener('keydown', closeOnEscape, true);
  }, [coversPlay]);
  if (!coversPlay) return null;
  return (
    <Button className="bare icon close-sheet" aria-label={t`Close`} title={t`Close`} onClick={close}>
      <X aria-hidden />
    </Button>
  );
}
