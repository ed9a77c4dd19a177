// What the page shows at first and whenever its URL changes: the run of the URL, the run before a reload, or an area's first run.

import type { Scenario } from '../../model/scenario.ts';
import { watchHistory } from '../session/historyVerdict.ts';
import { notify } from '../session/notices.ts';
import { background, session } from '../session/pageSession.ts';
import type { AreaId } from '../store/areas.ts';
import { watchDraft } from '../store/draft.ts';
import { isEmbedded } from '../store/embedded.ts';
import { presentedArea, readHome, recall, SLOTS } from '../store/storage.ts';
import { BLANK_SCENARIO, pageStore } from '../store/store.ts';
import { openTab, present, write } from '../store/view.ts';
import { FIRST } from './firstScenario.ts';
import { watchDrops } from './openRecording.ts';
import type { LinkError } from './permalink.ts';
import { watchUnsavedWork } from './unsavedWork.ts';

export async function openPage(): Promise<void> {
  if (origin === 'null') (await import('../workers/workersWithoutOrigin.ts')).allowWorkers();
  const frame = isEmbedded ? await import('./embed.ts') : null;
  frame?.showLessonsOnly();
  watchHistory(pageStore, background.judge);
  watchDraft(isReload());
  watchUnsavedWork();
  watchDrops();
  // Not `hashchange`: going back between two visits of the plain page doesn't change the hash.
  addEventListener('popstate', ({ state }) => void import('./visits.ts').then((it) => it.revisit(state)));
  if (!isReload() || !(await (await import('./visits.ts')).resumeVisit())) await openUrl();
  const presented = isReload() ? presentedArea() : null;
  if (presented) {
    pageStore.setState({ area: presented });
    present(true);
  }
  frame?.talkToParent();
  (await import('./visits.ts')).watchVisits();
}

/** Where a visit without a link begins. */
const home = (): AreaId => (isEmbedded ? 'learn' : readHome());

/** Then the page shows the run from before, not the moment that the URL names. */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded === true;
  return wasDiscarded || visit?.type === 'reload' || visit?.type === 'back_forward';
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

/**
 * It has no script: it elects a leader, and then does only what the user does. With this seed, the first candidate wins. A split puts
 * one of its clients on each side.
 */
const QUIET_CLUSTER: Scenario = {
  ...BLANK_SCENARIO,
  title: 'Your cluster',
  setup: { ...BLANK_SCENARIO.setup, seed: 106, clerks: 2 },
};

/** What an area shows before anything has been opened in it. */
export async function openHome(area: AreaId): Promise<void> {
  pageStore.setState({ area });
  if (area === 'play') await session.load(QUIET_CLUSTER, { autoplay: true });
  else if (area === 'learn') {
    // Somebody who has never been here needn't wait for the other lessons.
    if (recall(SLOTS.lessons) === null)
      await session.load(FIRST.scenario, { preset: FIRST.id, cursor: { tick: FIRST.tick } });
    else await (await import('../lessons/openLesson.ts')).resumeLesson();
  }
}

function showLinkError({ message, text }: LinkError): void {
  const start = { label: 'Start a new run', run: () => void openHome('play') };
  const edit = text !== null && { label: 'Edit this text', run: () => void editLink(text) };
  pageStore.setState({
    fault: { title: 'This link can’t be opened', detail: message, actions: edit ? [edit, start] : [start] },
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
    title: 'The link’s text has replaced your draft',
    detail: 'You were writing another scenario.',
    action: { label: 'Go back to my draft', run: () => write(draft) },
  });
}

/**
 * Starts a preset in the Play area and opens the tab that it wants. If the last preset opened a tab, it's closed again. A presentation
 * goes on with it, and waits at its first caption.
 */
export async function loadPreset(id: string): Promise<void> {
  const [{ presetOf }, { parse }] = await Promise.all([
    import('../../content/presets/presets.ts'),
    import('../../language/parse.ts'),
  ]);
  const next = presetOf(id);
  if (!next) return;
  const { tab, preset, presenting } = pageStore.getState();
  const last = preset === null ? undefined : presetOf(preset);
  pageStore.setState({ area: 'play' });
  openTab(next.tab ?? (tab === last?.tab ? 'logs' : tab));
  if (presenting !== null) pageStore.setState({ area: 'learn', presenting: 'play' });
  const begin = presenting === null ? { autoplay: true } : { cursor: { tick: 0 } };
  const parsed = parse(next.text);
  if (parsed.ok) await session.load(parsed.scenario, { preset: id, ...begin });
}
