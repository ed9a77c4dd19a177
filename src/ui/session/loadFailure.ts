// What the page says when one of its files can't be downloaded.
import { later, t } from '../../translations/translate.ts';
import { sentences } from '../../wording/text/richText.ts';
import { selectArea } from '../store/selectors.ts';
import { type FatalError, type Notice, type PageState, pageStore } from '../store/store.ts';
import { readsOwnText } from './jobData.ts';
import { dismissNotice, notify } from './notices.ts';

/** Whether an error is that of a failed `import()`. Browsers name the module, and Vite names its style sheet. */
export const isLoadFailure = (error: unknown): boolean => /module|preload CSS/i.test(String(error));

const TITLE = later`This part of the page can’t be loaded`;

/** Says what a reload does to the run. Null if there is no run, or that isn't known yet. */
function reloadText(state: PageState): string | null {
  if (state.recording || selectArea(state) === 'debug' || readsOwnText(state.scenario))
    return t`The page doesn’t keep files when it’s reloaded.`;
  if (state.world === null || state.keepsRuns === null) return null;
  return state.keepsRuns
    ? t`After a reload, your run is still there.`
    : t`Your own moves in this run aren’t being kept, so a reload may lose them.`;
}

export const loadFailureText = (state: PageState = pageStore.getState()): string =>
  sentences(t`You may be offline, or the page may have been updated since you opened it.`, reloadText(state));

/** Says what an error in one view means for the user. */
export const viewFailureText = (error: unknown, state?: PageState): string =>
  isLoadFailure(error) ? loadFailureText(state) : t`Your run is safe. Only this part of the page has a problem.`;

/** Shows a notice that offers a reload. */
export function offerReload(notice: Pick<Notice, 'tone' | 'title' | 'detail'>): void {
  notify(pageStore, { ...notice, action: { label: t`Reload`, run: () => location.reload() } });
}

const findNotice = (): Notice | undefined => pageStore.getState().notices.find(({ title }) => title === t(TITLE));

/** Says that a download has failed. This replaces an earlier such notice, and keeps its tone unless one is given. */
export function notifyLoadFailure(tone: Notice['tone'] = findNotice()?.tone ?? 'warning'): void {
  const shown = findNotice();
  if (shown) dismissNotice(pageStore, shown.id);
  offerReload({ tone, title: t(TITLE), detail: loadFailureText() });
}

/** Corrects what a shown notice says about a reload. */
export function updateLoadFailureNotice(): void {
  if (findNotice()) notifyLoadFailure();
}

/** Shown in place of the page's first run, if the code that opens it is missing. */
export const OPENING_FAILURE: FatalError = {
  title: TITLE,
  detail: () => loadFailureText(),
  actions: [{ label: later`Reload the page`, run: () => location.reload() }],
};
