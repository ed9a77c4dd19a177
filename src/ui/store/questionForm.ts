// Whether Share opens with the form for a question, in place of the link to the moment.
import { createStore } from 'zustand/vanilla';

/** `isShown` holds for one opening of Share. */
export const questionForm = createStore<{ readonly isShown: boolean }>()(() => ({ isShown: false }));
