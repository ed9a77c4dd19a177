// Keeps Play's run under "Other versions" when another area replaces it, as a lesson's "Go on in Play" does. Back may
// not lead to that run, because the user may have left it with Back.

import { decodeLink, encodeLink, textOfLink } from '../../../links/link.ts';
import { linkChecksum } from '../../../links/packing.ts';
import { parse } from '../../../scenario/parse.ts';
import { t } from '../../../translations/translate.ts';
import { notify } from '../../session/notices.ts';
import { addBackups, REPLACED_RUN_KEY } from '../../store/saved/saved.ts';
import { STORAGE_KEYS } from '../../store/saved/storage.ts';
import { screenOfArea } from '../../store/screen.ts';
import { selectArea } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { currentLink } from '../permalink.ts';
import { readVisit, type Visit } from './savedVisit.ts';

type PlayRun = Pick<Visit, 'link' | 'shared'>;

/** Returns the run that Play shows, or showed last in this tab. Its link is null if there is none. */
function findPlayRun(state: PageState): PlayRun {
  if (state.world === null || state.runArea !== 'play') return readVisit(STORAGE_KEYS.left('play')) ?? { link: null };
  const link = encodeLink(currentLink({ ...state, screen: screenOfArea(state, 'play') }));
  return { link, shared: state.shared ?? undefined };
}

export const linkToPlayRun = (state: PageState): string | null => findPlayRun(state).link;

export function watchReplacedRuns(): void {
  const isOutsidePlay = (state: PageState): boolean => selectArea(state) !== 'play';
  // Play's screen can come before its new run, so what counts is where the user has acted last.
  let comesFromOutside = false;
  function onAction(): void {
    comesFromOutside = isOutsidePlay(pageStore.getState());
  }
  for (const type of ['pointerdown', 'keydown', 'click', 'drop', 'popstate']) addEventListener(type, onAction, true);
  pageStore.subscribe((state, before) => {
    const isNewRun = state.runArea === 'play' && state.scenario.script !== before.scenario.script;
    if (isNewRun && (comesFromOutside || before.runArea !== 'play'))
      keepIfReplaced(findPlayRun(before), linkToPlayRun(state));
  });
}

function scenarioTextIn(link: string | null): string {
  const decoded = decodeLink(link ?? '');
  return decoded.ok ? textOfLink(decoded.link) : '';
}

/** Backs up a run that has lines by hand, unless it's a received link's unchanged run, or the new run continues it. */
function keepIfReplaced({ link, shared }: PlayRun, newLink: string | null): void {
  const text = scenarioTextIn(link);
  const isContinued = `${scenarioTextIn(newLink)}\n`.startsWith(`${text.trimEnd()}\n`);
  if (link === null || text === '' || isContinued || shared?.checksum === linkChecksum(text)) return;
  const read = parse(text);
  // The run of an earlier release may parse only after its migration.
  if (read.ok && read.scenario.userCommands.length + (read.scenario.annotations?.length ?? 0) === 0) return;
  addBackups([{ of: REPLACED_RUN_KEY, text: link }]);
  notify(pageStore, {
    tone: 'info',
    title: t`Your earlier run is kept`,
    detail: t`It’s in the menu, under “Save or load your work”.`,
    action: null,
  });
}
