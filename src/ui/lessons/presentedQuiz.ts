// Notices that a chapter's quiz is being presented, however it was opened.
import { chapterOfQuiz } from '../../content/lessons/lessons.ts';
import { selectIsPresenting } from '../store/selectors.ts';
import { pageStore } from '../store/store.ts';
import { currentLessonId } from './route.ts';

export function watchPresentedQuiz(): void {
  pageStore.subscribe(
    (state) => selectIsPresenting(state) && chapterOfQuiz(currentLessonId(state)) && state.scenario.script,
    async (script) => script && (await import('./openLesson.ts')).retakePresentedQuiz(),
    { fireImmediately: true },
  );
}
