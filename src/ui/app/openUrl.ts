// Shows what the page's address names: a link's run, a served file, or the area of the last visit.

import { later, t } from '../../translations/translate.ts';
import { notify } from '../session/notices.ts';
import { session } from '../session/pageSession.ts';
import { type AreaId, isArea } from '../store/areas.ts';
import { isEmbedded } from '../store/embedded.ts';
import { readHome } from '../store/storage.ts';
import { pageStore } from '../store/store.ts';
import { write } from '../store/view.ts';
import { openHome } from './openHome.ts';
import type { LinkError } from './permalink.ts';

/** Where a visit without a link begins. Other pages can name the area: `?area=debug`. */
function home(): AreaId {
  if (isEmbedded) return 'learn';
  const named = new URLSearchParams(location.search).get('area');
  return isArea(named) ? named : readHome();
}

/** What `raft-playground open` has put in the address for a recording; null: nothing. */
export const servedFile = (): string | null => new URLSearchParams(location.search).get('file');

/** The run of the URL. */
export async function openUrl(): Promise<void> {
  pageStore.setState({ isWriting: false }); // the draft is kept while the user looks at something else
  if (location.hash.length <= 1) {
    const served = servedFile();
    return served === null ? openHome(home()) : (await import('./servedFile.ts')).openServedFile(served);
  }
  const { openLink } = await import('./permalink.ts');
  const error = await openLink(session, location.hash);
  if (error) return showLinkError(error);
  // Somebody has shared an explanation. On a phone, it isn't in sight by itself.
  const { selection } = pageStore.getState();
  if (selection?.kind === 'event') (await import('../actions/inspect.ts')).inspect(selection);
}

function showLinkError({ message, text }: LinkError): void {
  const start = { label: later`Start a new run`, run: () => void openHome('play') };
  const edit = text !== null && { label: later`Edit this text`, run: () => void editLink(text) };
  pageStore.setState({
    fault: { title: later`This link can’t be opened`, detail: message, actions: edit ? [edit, start] : [start] },
  });
}

/** Opens the text of a link in the editor, beside a quiet cluster. A draft from before isn't lost. */
async function editLink(text: string): Promise<void> {
  const { draft } = pageStore.getState();
  write(text);
  await openHome('play');
  if (draft === null) return;
  notify(pageStore, {
    tone: 'info',
    title: t`The link’s text has replaced your draft`,
    detail: t`You were writing another scenario.`,
    action: { label: t`Go back to my draft`, run: () => write(draft) },
  });
}
