// Tells the user when the browser doesn't keep what they write.

import { t } from '../../translations/translate.ts';
import { notify } from '../session/notices.ts';
import { isEmbedded } from '../store/embedded.ts';
import { isUnsaved, recall, SLOTS, watchSlot } from '../store/storage.ts';
import { type Notice, pageStore } from '../store/store.ts';
import { openDialog } from '../store/view.ts';

export const unsavedText = (): Pick<Notice, 'title' | 'detail'> => ({
  title: t`This browser doesn’t keep your work`,
  detail: t`Its storage is full or switched off. Save your work to a file before you close the page.`,
});

/** Once a visit. Not for the lessons, which note their progress before the reader has done anything. */
export function watchUnsavedWork(): void {
  if (isEmbedded) return;
  let hasTold = false;
  for (const slot of [SLOTS.exercises, SLOTS.draft, SLOTS.lessonDraft]) {
    watchSlot(slot, () => {
      if (hasTold || !isUnsaved(slot) || recall(slot) === null) return;
      hasTold = true;
      notify(pageStore, {
        ...unsavedText(),
        tone: 'warning',
        action: { label: t`Save…`, run: () => openDialog('work') },
      });
    });
  }
}
