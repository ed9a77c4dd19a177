// What the page says when one of its files can't be downloaded.
import { later, t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import { selectArea } from '../store/selectors.ts';
import { type FatalError, type PageState, pageStore } from '../store/store.ts';
import { readsOwnText } from './jobData.ts';
import { notify } from './notices.ts';

/** Whether an error is that of a failed `import()`. Browsers name the module, and Vite names its style sheet. */
export const isLoadFailure = (error: unknown): boolean => /module|preload CSS/i.test(String(error));

const TITLE = later`This part of the page can’t be loaded`;

/** Says what a reload does to the run. Null if there is no run. */
function reloadText(state: PageState): string | null {
  if (state.recording || selectArea(state) === 'debug' || readsOwnText(state.scenario))
    return t`The page doesn’t keep files when it’s reloaded.`;
  if (state.world === null) return null;
  return state.keepsRuns
    ? t`After a reload, your run is still there.`
    : t`Your own moves in this run aren’t being kept, so a reload may lose them.`;
}

export const loadFailureText = (state: PageState = pageStore.getState()): string =>
  sentences(t`You may be offline, or the page may have been updated since you opened it.`, reloadText(state));

/** Says what an error in one view means for the user. */
export const viewFailureText = (error: unknown): string =>
  isLoadFailure(error) ? loadFailureText() : t`Your run is safe. Only this part of the page has a problem.`;

/** Shows a warning that offers a reload. */
export function notifyLoadFailure(title: string = t(TITLE), detail: string = loadFailureText()): void {
  notify(pageStore, { tone: 'warning', title, detail, action: { label: t`Reload`, run: () => location.reload() } });
}

/** Shown in place of the page's first run, if the code that opens it is missing. */
export const OPENING_FAILURE: FatalError = {
  title: TITLE,
  detail: () => loadFailureText(),
  actions: [{ label: later`Reload the page`, run: () => location.reload() }],
};
