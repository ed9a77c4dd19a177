// Whether the links that the user gives out have the host's query (singleFile.ts), which may contain their access token.
import { createStore } from 'zustand/vanilla';

/** The choice isn't stored, so each visit begins without the query. */
export const sharedQuery = createStore<{ readonly isIncluded: boolean }>()(() => ({ isIncluded: false }));
