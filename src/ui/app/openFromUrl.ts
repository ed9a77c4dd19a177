// Shows what the page's address names: a link's run, a served file, or the area of the last visit.

import { linkOfStaticPage } from '../../links/staticPages.ts';
import { later, t } from '../../translations/translate.ts';
import { DEBUG_PARTS } from '../debugParts.ts';
import { isReload } from '../firstVisit/reader.ts';
import { type AreaId, isArea } from '../store/areas.ts';
import { isEmbedded } from '../store/embedded.ts';
import { readStartArea, readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';
import { isSingleFile, savedLink } from '../store/singleFile.ts';
import { pageStore } from '../store/store.ts';
import { setSheet } from '../store/view.ts';
import { openDefaultRun } from './openDefaultRun.ts';
import { session } from './pageSession.ts';
import type { LinkError } from './permalink.ts';

/** Returns the area to open when the URL has no link. `?area=debug` overrides the saved area. */
function home(): AreaId {
  if (isEmbedded) return 'learn';
  // A chat message's text may stick to the end of the URL.
  const named = new URLSearchParams(location.search).get('area')?.match(/^[a-z]+/)?.[0];
  return isArea(named) ? named : readStartArea();
}

/** Returns the `?file=` token that `raft-playground open` puts in the URL, or null. It never serves the single file. */
export const servedFileToken = (): string | null =>
  isSingleFile ? null : new URLSearchParams(location.search).get('file');

const linkInUrl = (): string | null =>
  location.hash || (isSingleFile ? savedLink : linkOfStaticPage(location.pathname));

/** Like `openFromUrl`, but an answer that came with the page needs no code for links. */
export async function openFirstUrl(): Promise<void> {
  const answer = linkInUrl()?.includes('q=') ? (await globalThis.firstVisit?.data)?.answer : null;
  // The address may have changed since that data was asked for.
  if (answer?.chart === null && linkInUrl() === `#v=1&q=${answer.id}`)
    setSheet({ kind: 'answer', question: answer.id });
  else await openFromUrl();
}

export async function openFromUrl(): Promise<void> {
  const link = linkInUrl();
  if (link === null) {
    const served = servedFileToken();
    if (served === null) return openHome();
    return (await DEBUG_PARTS.servedFile?.())?.openServedFile(served);
  }
  const { openLink } = await import('./permalink.ts');
  const error = await openLink(session, link);
  if (error) showLinkError(error);
}

/** Opens the start area. After a reload on the way into Play, the history entry has no visit yet, but Play has its run. */
async function openHome(): Promise<void> {
  const area = home();
  const isKept = area === 'play' && isReload() && readStorage(STORAGE_KEYS.left(area)) !== null;
  if (!isKept || pageStore.getState().world !== null) return openDefaultRun(area);
  await (await import('./history/areaRuns.ts')).openKeptRun(area);
}

function showLinkError({ message, text, offersReload = false }: LinkError): void {
  const reload = offersReload && { label: later`Reload the page`, run: () => location.reload() };
  const start = { label: later`Start a new run`, run: () => void openDefaultRun('play') };
  const edit = text !== null && { label: later`Edit this text`, run: () => void editLink(text) };
  pageStore.setState({
    fault: {
      title: later`This link can’t be opened`,
      detail: message,
      actions: [reload, edit, start].filter((action) => action !== false),
    },
  });
}

/** Opens a link's scenario text in the editor. A notice offers to restore the previous draft. */
async function editLink(text: string): Promise<void> {
  const [{ openAsDraft }] = await Promise.all([import('./work/replacedDraft.ts'), openDefaultRun('play')]);
  openAsDraft(text, t`The link’s text has replaced your draft`);
}
