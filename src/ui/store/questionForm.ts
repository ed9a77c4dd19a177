// Whether Share shows the form for a question, in place of the link to the moment.
import { createStore } from 'zustand/vanilla';

/** While `isShown` is null, the form is shown if the user has typed a question about the run. */
export const questionForm = createStore<{ readonly isShown: boolean | null }>()(() => ({ isShown: null }));
