// Opens the lesson editor. The editor stays open while the current run is its preview; loading another run closes it.

import { ownRunOf, runBeforeEditor } from '../lessons/ownRun.ts';
import { replaceLessonDraft } from '../store/saved/lessonDraft.ts';
import { screenOfArea } from '../store/screen.ts';
import { BLANK_SCENARIO, pageStore } from '../store/store.ts';
import { setPresenting } from '../store/view.ts';
import { session } from './pageSession.ts';

/** If `text` is given, it replaces the lesson draft, and the old draft is backed up. */
export async function openLessonEditor(text?: string): Promise<void> {
  if (text !== undefined) replaceLessonDraft(text);
  setPresenting(false);
  const state = pageStore.getState();
  if (!state.isPreview) {
    const isOffered =
      text === undefined && state.world !== null && state.screen.kind === 'play' && state.runArea === 'play';
    runBeforeEditor.setState(isOffered ? ownRunOf(state) : null, true);
    await session.load(BLANK_SCENARIO, { isPreview: true });
  }
  pageStore.setState((now) => ({ screen: screenOfArea(now, 'learn'), fault: null }));
}
