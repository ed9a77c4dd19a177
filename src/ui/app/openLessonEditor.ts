// Opens the lesson editor. It's open for as long as the page's run is its preview, so opening any other run closes it.
import { session } from '../session/pageSession.ts';
import { takeLessonDraft } from '../store/lessonDraft.ts';
import { BLANK_SCENARIO, pageStore } from '../store/store.ts';
import { present } from '../store/view.ts';
import { leaveRun } from './leaveRun.ts';

/** With `text` in place of the draft, which is kept as a copy. */
export async function openLessonEditor(text?: string): Promise<void> {
  if (text !== undefined) takeLessonDraft(text);
  present(false);
  const state = pageStore.getState();
  if (!state.isPreview) {
    await leaveRun(state);
    await session.load(BLANK_SCENARIO, { isPreview: true });
  }
  pageStore.setState({ area: 'learn', fault: null });
}
