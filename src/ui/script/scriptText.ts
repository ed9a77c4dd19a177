// The text that the Script tab shows, and the text of the run, which follows it.

import { scenarioSourceText } from '../../scenario/sourceText.ts';
import { selectAnnotations, selectUserCommands, withUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';
import { currentVersion } from '../store/texts.ts';

/** Selectors run in every frame, and writing the text takes a parse. */
let last: { readonly parts: readonly unknown[]; readonly text: string } | null = null;

/** The text of the run, with what the user has done by hand. */
export function selectRunText(state: PageState): string {
  const parts = [state.scenario, selectUserCommands(state), selectAnnotations(state)];
  if (!last?.parts.every((part, i) => part === parts[i]))
    last = { parts, text: scenarioSourceText(withUserCommands(state)) };
  return last.text;
}

export const selectScriptText = (state: PageState): string => currentVersion(state.texts)?.text ?? selectRunText(state);

/** Whether the text hasn't become the run yet: it's being typed or checked, or can't run. */
export const selectIsTextAhead = (state: PageState): boolean => selectScriptText(state) !== selectRunText(state);

/** The saved draft, if it's another text than the one shown. */
export function selectOtherDraft(state: PageState): string | null {
  return state.draft === selectScriptText(state) ? null : state.draft;
}
