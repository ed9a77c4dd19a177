// What the lesson editor says about its text, so that Share and the handout give out no other.
import { createStore } from 'zustand/vanilla';

export type DraftVerdict =
  | { readonly kind: 'checking' }
  /** `reason` is the editor's own verdict, such as "Line 8 needs a change". */
  | { readonly kind: 'refused'; readonly text: string; readonly reason: string }
  /** `revision` is the `lessonRevision` of the text. */
  | { readonly kind: 'accepted'; readonly revision: string };

export const draftVerdict = createStore<DraftVerdict>()(() => ({ kind: 'checking' }));
