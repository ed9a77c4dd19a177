// Puts another text into the script's editor, without losing the draft.
import { withLineFeeds } from '../../../files/lineFeeds.ts';
import { t } from '../../../translations/translate.ts';
import { notify } from '../../session/notices.ts';
import { replaceScenarioDraft } from '../../store/saved/draft.ts';
import { deleteBackup } from '../../store/saved/saved.ts';
import { pageStore } from '../../store/store.ts';
import { editDraft } from '../../store/view.ts';

/** If there is another draft, it's backed up, and a notice with this title offers it. */
export function openAsDraft(written: string, title: string): void {
  const text = withLineFeeds(written);
  const { draft } = pageStore.getState();
  replaceScenarioDraft(text);
  editDraft(text);
  if (draft !== null && draft !== text) offerReplacedDraft(title, draft);
}

/** Says that another text has replaced `draft` in the editor, and offers to restore it. */
export function offerReplacedDraft(title: string, draft: string): void {
  const restore = (): void => {
    replaceScenarioDraft(draft);
    editDraft(draft);
    deleteBackup({ of: 'draft', text: draft });
  };
  notify(pageStore, {
    tone: 'info',
    title,
    detail: t`Your earlier text is in the menu, under “Save or load your work”.`,
    action: { label: t`Go back to my draft`, run: restore },
    outlastsEdits: true,
  });
}
