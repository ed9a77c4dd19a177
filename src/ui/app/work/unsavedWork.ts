// Warns the user when the browser can't store their work.

import { SCENARIO_LIMITS } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { notify } from '../../session/notices.ts';
import { isEmbedded } from '../../store/embedded.ts';
import {
  isUnsaved,
  readBrowserStorage,
  readStorage,
  STORAGE_KEYS,
  TYPED_WORK_KEYS,
  watchStorageKey,
} from '../../store/saved/storage.ts';
import { type Notice, pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';

/** From this many characters on, it's worth emptying the list of backups. It's the size of the longest script. */
const LONG_LIST_CHARS = SCENARIO_LIMITS.text;

const hasLongList = (): boolean => (readBrowserStorage(STORAGE_KEYS.copies)?.length ?? 0) >= LONG_LIST_CHARS;

export const storageFailedText = (): Pick<Notice, 'title' | 'detail'> => ({
  title: t`This browser doesn’t keep your work`,
  detail: hasLongList()
    ? t`Its storage is full, and the list “Other versions” takes up room. Empty the list, or save your work to a file before you close the page.`
    : t`Its storage is full or switched off. Save your work to a file before you close the page.`,
});

/** Warns once, and again only after all work was stored in between. Lesson progress is ignored, because it is saved before the user has done anything. */
export function watchUnsavedWork(): void {
  if (isEmbedded) return;
  let hasWarned = false;
  for (const slot of TYPED_WORK_KEYS) {
    watchStorageKey(slot, () => {
      if (hasWarned && !TYPED_WORK_KEYS.some(isUnsaved)) {
        hasWarned = false;
        const { title } = storageFailedText();
        pageStore.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.title !== title) }));
      }
      if (hasWarned || !isUnsaved(slot) || readStorage(slot) === null) return;
      hasWarned = true;
      notify(pageStore, {
        ...storageFailedText(),
        tone: 'warning',
        outlastsEdits: true,
        action: { label: hasLongList() ? t`Make room…` : t`Save…`, run: () => openDialog('work') },
      });
    });
  }
}
