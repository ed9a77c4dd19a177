// Converts between the current moment and a permalink. Loaded lazily, because a first visit has no link.

import { withoutUserCode } from '../../content/exercises/ownRules.ts';
import { isBuiltInLectureLink } from '../../links/lectureLink.ts';
import {
  decodeLink,
  encodeLink,
  LINK_PANELS,
  type Link,
  type LinkPanel,
  linkSource,
  scenarioOfLink,
  textOfLink,
} from '../../links/link.ts';
import { findLinkMismatch } from '../../links/linkMoment.ts';
import { isCurrentLink, type LinkedTexts, upgradeLink } from '../../links/linkTarget.ts';
import { migrateLink } from '../../links/migration.ts';
import { linkChecksum } from '../../links/packing.ts';
import { questionIdOfLink } from '../../links/questionLink.ts';
import { chartOfLink, decodeSheetLink, encodeSheetLink } from '../../links/sheetLink.ts';
import { withoutAuthorsComments } from '../../links/studentLink.ts';
import { NEVER, type StepIndex } from '../../model/base/ids.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import type { Sheet } from '../../model/drawing/sheet.ts';
import { type LinkProblem, mayBeNewer } from '../../model/problems/linkProblem.ts';
import { countStops } from '../../model/scenario/director.ts';
import { isLiveGoal } from '../../model/scenario/oneClick.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { isForStudents, withLectureMark } from '../../scenario/forStudents.ts';
import { countText } from '../../translations/formats.ts';
import { t } from '../../translations/translate.ts';
import { seedsRefusal } from '../../wording/measure/measureText.ts';
import { goneStopTexts, linkMismatchText, linkProblemText, reloadAdvice } from '../../wording/problems/linkProblem.ts';
import { sentences } from '../../wording/text/richText.ts';
import { matchesMedia, ONE_PANEL_QUERY } from '../browser/useMedia.ts';
import { asOutsideMove } from '../lessons/outsideMove.ts';
import { findSpoiledTask, openUntriedTask } from '../lessons/spoiledTask.ts';
import { notify } from '../session/notices.ts';
import { isCodeAllowed } from '../session/ownCode.ts';
import type { Session } from '../session/session.ts';
import type { AreaId } from '../store/areas.ts';
import { isEmbedded } from '../store/embedded.ts';
import { decodeSelection, encodeSelection } from '../store/linkSelection.ts';
import { selectHasDetails } from '../store/phoneDetails.ts';
import { baseUrl, playgroundUrl } from '../store/saved/storage.ts';
import { areaOfScreen } from '../store/screen.ts';
import {
  selectAnnotations,
  selectArea,
  selectOpenSheet,
  selectUserCommands,
  withUserCommands,
} from '../store/selectors.ts';
import { countCommandsDone, isNote, notesAtMoment, selectCommandsJson, selectShared } from '../store/shared.ts';
import type { SharedMoment } from '../store/sharedMoment.ts';
import { sharedQuery } from '../store/sharedQuery.ts';
import type { Notice, PageState, PageStore } from '../store/store.ts';
import { isTab } from '../store/tabs.ts';
import { setSheet, showArea, withTab } from '../store/view.ts';
import { upToWidth } from '../theme/sizes.ts';
import { unpackTexts } from './history/savedTexts.ts';
import type { Visit } from './history/savedVisit.ts';

/** Returns a link to the current moment or lesson stop. Call `session.fingerprint()` first to include the fingerprint. */
export function currentLink(state: PageState): Link {
  const stop = currentStop(state);
  const open = openPanels(state);
  return {
    engine: ENGINE_VERSION,
    ...linkSource(withUserCommands(state), state.preset, state.world?.job),
    cursor: stop === null ? { step: state.step, tick: Math.floor(state.shownAt) } : null,
    ...(stop !== null && { stop }),
    view: {
      tab: tabWord(state),
      speed: state.speed,
      selection: encodeSelection(state.selection),
      ...(open.length > 0 && { open }),
      ...(state.followedKey !== '' && { followedKey: state.followedKey }),
    },
    ...(state.breakpoints.length > 0 && { breakpoints: state.breakpoints }),
    fingerprint: stop === null ? state.fingerprint : null,
  };
}

/** Like `currentLink`, but for other people. A lesson keeps its author's comments only in Play, which shows its text. */
export function sharedLink(state: PageState): Link {
  const { scenario } = state;
  const isLesson = isForStudents(scenario) || (selectArea(state) === 'learn' && countStops(scenario.script) > 0);
  return currentLink(isLesson ? { ...state, scenario: withoutAuthorsComments(scenario) } : state);
}

/** Returns the link to the current moment, or to the drawn logs that are open, with its `#`. */
export function sharedFragment(state: PageState): string {
  const sheet = selectOpenSheet(state);
  return `#${sheet ? encodeSheetLink(sheet) : encodeLink(sharedLink(state))}`;
}

/** Returns this page's URL for other people, with `link` as its fragment. `link` begins with `#`. */
export const urlWithFragment = (link: string): string =>
  (sharedQuery.getState().isIncluded ? playgroundUrl() : baseUrl()) + link;

/** Returns the number of the current lesson stop; null if there is none or the reader has changed the run. */
function currentStop(state: PageState): number | null {
  const { world, step } = state;
  const stop = world?.director.stop;
  const isThere = world && stop && (stop.step === step || isLiveGoal(world.director));
  return selectArea(state) === 'learn' && isThere && selectUserCommands(state).length === 0 ? stop.number : null;
}

/** Returns the link's `tab` value: the tab in Play, null in Learn, or a keyword for another area. */
function tabWord({ screen, tab, isStepOpen }: PageState): string | null {
  // On a phone, `step` would open the card in place of the logs.
  const play = isStepOpen && tab === 'logs' && !matchesMedia(ONE_PANEL_QUERY) ? 'step' : tab;
  return { learn: null, play, build: 'build', debug: 'debug', test: 'labs' }[areaOfScreen(screen)];
}

/** Returns what is open, and isn't already named by `tabWord`. */
function openPanels(state: PageState): LinkPanel[] {
  const isOpen = {
    step: state.isStepOpen && selectArea(state) === 'play' && tabWord(state) !== 'step',
    details: state.wantsDetails && selectArea(state) === 'play',
    script: state.sideTab === 'scenario' && state.tab !== 'scenario' && selectArea(state) === 'play',
    compare: state.dialog === 'compare',
  };
  return LINK_PANELS.filter((panel) => isOpen[panel]);
}

/** Returns the page area for a link's `tab` value. */
function areaOf(word: string | null, { script }: Scenario): AreaId {
  if (word === 'labs') return 'test';
  if (word === 'debug' || word === 'build') return word;
  return word === null && countStops(script) > 0 ? 'learn' : 'play';
}

/** The most steps that opening a link runs automatically: seconds of work, and hours of virtual time. */
export const MAX_LINK_STEPS: StepIndex = 1_000_000;

/** Why a link can't be opened, as a sentence. If its scenario has an error, `text` is that scenario. */
export interface LinkError {
  readonly message: () => string;
  readonly text: string | null;
  /** A later version of the page may open it. */
  readonly offersReload?: boolean;
}

const linkError = (problem: LinkProblem): LinkError => ({
  message: () => linkProblemText(problem),
  text: null,
  offersReload: mayBeNewer(problem),
});

const NOT_LOADED: LinkError = {
  message: () => t`Its scenario couldn’t be loaded. Check your connection, and reload the page.`,
  text: null,
};

type OwnVisit = Pick<Visit, 'futures' | 'shared' | 'texts'>;

/** The fragment that `goToOwnRun` has asked the browser for, until it opens. */
let ownHash: string | null = null;

/** Opens a link as a pasted one, except that its actions by hand are the user's own. */
export function goToOwnRun(link: string): void {
  location.hash = link;
  ownHash = location.hash;
}

/**
 * Opens a link (the URL's fragment), and warns if the moment reached differs from the shared moment. `visit` is given if
 * this tab has saved the link itself, so that a reload doesn't present the user's own run as someone else's.
 */
export async function openLink(
  session: Session,
  hash: string,
  visit: OwnVisit | null = null,
): Promise<LinkError | null> {
  const isOwn = visit !== null || hash === ownHash;
  ownHash = null;
  const question = questionIdOfLink(hash);
  if (question !== null) return showAnswer(session, question);
  const drawn = decodeSheetLink(hash);
  if (drawn?.ok === false) return linkError(drawn.error);
  if (drawn) return showSheet(session, drawn.sheet);
  const decoded = decodeLink(hash);
  if (!decoded.ok) return linkError(decoded.error);
  const { preset } = decoded.link;
  const linked = isCurrentLink(decoded.link) ? {} : await loadLinkedTexts();
  if (linked === null) return NOT_LOADED;
  const target = upgradeLink(decoded.link, linked);
  if (!target.ok) return linkError(target.error);
  const link = migrateLink(target.link);
  const read = scenarioOfLink(
    isBuiltInLectureLink(decoded.link) ? { ...link, text: withLectureMark(link.text) } : link,
  );
  if (!read.ok) {
    const [error] = read.errors;
    const { syntaxErrorText } = await import('../../wording/scenario/errors.ts');
    // Share writes no text with an error, so the words may be those of a later version. A typed link counts as engine 1.
    const offersReload = decoded.link.engine >= ENGINE_VERSION;
    const message = () =>
      sentences(
        t`Line ${error.line}, column ${error.column} of its scenario: ${syntaxErrorText(error)}`,
        offersReload && reloadAdvice(),
      );
    const text = textOfLink(link);
    return { message, text: isForStudents({ source: text }) ? null : text, offersReload };
  }
  const chart = isCodeAllowed(read.scenario) ? chartOfLink(link, read.scenario) : null;
  if (chart) return showSheet(session, chart);
  showArea(areaOf(link.view.tab, read.scenario), session.store);
  if (!isCodeAllowed(read.scenario)) {
    await session.load(withoutUserCode(read.scenario), { preset: link.preset ?? preset, keepsUrl: true });
    session.store.setState({ linkWithCode: `#${encodeLink(link)}`, dialog: 'code' });
    return null;
  }
  const { store } = session;
  const outcome = await asOutsideMove(store, () =>
    showMoment(session, { ...link, preset: link.preset ?? preset }, read.scenario, visit, isOwn, hash),
  );
  if (outcome === 'failed')
    return { message: () => t`The engine couldn’t load its scenario. Reload the page to try again.`, text: null };
  if (outcome === 'elsewhere') return null;
  const { step } = store.getState();
  if (target.isStopGone) notify(store, { tone: 'warning', ...goneStopTexts(), action: null });
  const fingerprint = link.fingerprint === null ? null : await session.fingerprint();
  if (store.getState().step === step) warnIfMomentDiffers(session, link, fingerprint);
  return null;
}

/** Loads a link's run, and shows its moment and view. The result is `elsewhere` if the page shows something else. */
async function showMoment(
  session: Session,
  link: Link,
  scenario: Scenario,
  visit: OwnVisit | null,
  isOwn: boolean,
  hash: string,
): Promise<'shown' | 'elsewhere' | 'failed'> {
  const step = Math.min(link.cursor?.step ?? 0, MAX_LINK_STEPS);
  await session.load(scenario, {
    preset: link.preset,
    keepsUrl: true,
    ...(visit?.texts && { texts: unpackTexts(visit.texts, scenario) }),
    cursor: link.cursor ? { step } : { stop: link.stop ?? 0 },
  });
  const { store } = session;
  const isOpen = (): boolean => store.getState().scenario.script === scenario.script;
  // A typed link can have both. Its stops then count from its moment.
  if (link.cursor && link.stop && isOpen() && !session.isLoading() && countStops(scenario.script) > 0)
    await session.seekStop((store.getState().world?.director.stop?.number ?? 0) + link.stop);
  // Rebuild the branches immediately, before the user can change the run.
  const branches = visit?.futures;
  if (branches && isOpen() && !session.isLoading()) await session.regrow(branches);
  const shown = store.getState();
  if (shown.world === null || shown.fault) return 'failed';
  if (!isOpen()) return 'elsewhere'; // the user has opened something else
  const task = isOwn || session.isLoading() ? null : findSpoiledTask(shown);
  if (task !== null) {
    await openUntriedTask(session, task, () => void openLink(session, hash));
    return 'elsewhere';
  }
  showView(store, { ...link, preset: shown.preset });
  store.setState((state) => ({ shared: isOwn ? (visit?.shared ?? null) : sharedMoment(state) }));
  if (!visit && selectShared(store.getState())) showSharedViewOnPhone(store);
  else if (hidesSelection(store.getState())) store.setState({ tab: 'inspector' });
  return 'shown';
}

/**
 * Returns the moment shown, if the link has lines by hand. A tour needs an action or a note up to that moment. A page that
 * embeds a run tells of the actions by itself.
 */
function sharedMoment(state: PageState): SharedMoment | null {
  if (selectUserCommands(state).length + selectAnnotations(state).length === 0) return null;
  const tick = Math.floor(state.shownAt);
  const hasNote = selectAnnotations(state).some((one) => isNote(one) && one.tick <= tick);
  return {
    step: state.step,
    tick,
    commands: selectCommandsJson(state),
    selection: encodeSelection(state.selection),
    checksum: linkChecksum(textOfLink(currentLink(state))),
    isWithoutTour: !hasNote && (isEmbedded || countCommandsDone(state) === 0),
  };
}

function showSheet(session: Session, sheet: Sheet): LinkError | null {
  const runs = sheet.kind === 'chart' ? (sheet.runs ?? 1) : 1;
  if (seedsRefusal(runs) !== null) return { message: () => seedsRefusal(runs) ?? '', text: null };
  session.pause();
  setSheet(sheet);
  return null;
}

async function showAnswer(session: Session, id: string): Promise<LinkError | null> {
  const sheet = await (await import('./openAnswer.ts')).sheetOfQuestion(id);
  if (sheet) return showSheet(session, sheet);
  return linkError({ code: 'unknown-question', id });
}

/** Loads the old versions of presets and lessons, which only old links need. Returns null if the download fails. */
function loadLinkedTexts(): Promise<LinkedTexts | null> {
  return import('../../links/linkedTexts.ts').then(
    ({ LINKED_TEXTS }) => LINKED_TEXTS,
    () => null,
  );
}

/** Returns the scenario in a link, or null if the link is invalid. */
export function scenarioFromFragment(hash: string): Scenario | null {
  const decoded = decodeLink(hash);
  const read = decoded.ok ? scenarioOfLink(decoded.link) : null;
  return read?.ok ? read.scenario : null;
}

function showView(store: PageStore, { cursor, view, breakpoints = [] }: Link): void {
  const { shownAt, nextAt } = store.getState();
  // Older links name a view of the shards, which are now on the stage and in the logs.
  const tab = view.tab === 'shards' ? 'logs' : isTab(view.tab) && view.tab;
  store.setState({
    ...(cursor && cursor.tick > shownAt && cursor.tick < nextAt && { shownAt: cursor.tick }),
    sideTab: view.open?.includes('script') ? 'scenario' : 'story',
    ...(tab && withTab(store.getState(), tab)),
    isStepOpen: view.open?.includes('step') ?? false,
    wantsDetails: view.open?.includes('details') ?? false,
    ...(view.open?.includes('compare') && { dialog: 'compare' }),
    ...(view.speed !== null && { speed: view.speed }),
    selection: decodeSelection(view.selection),
    followedKey: view.followedKey ?? '',
    breakpoints,
  });
}

/** A phone has one view, which must show the sender's selection: the logs for their parts, and otherwise the inspector. */
function showSharedViewOnPhone(store: PageStore): void {
  const { selection, tab } = store.getState();
  const kind = selection?.kind;
  if (!matchesMedia(ONE_PANEL_QUERY) || (kind === 'operation' && (tab === 'clients' || tab === 'history'))) return;
  const isInLogs = kind !== undefined && !['node', 'message', 'link', 'event', 'shard', 'group', 'fold'].includes(kind);
  // `step` is also the word for a wide page that has the step beside the logs.
  const hasUsualView = tab === 'logs' || tab === 'step';
  const hasNote = notesAtMoment(store.getState()).length > 0;
  if (tab === 'step') store.setState({ isStepOpen: true });
  if (hasUsualView && kind !== undefined && kind !== 'event' && !isInLogs) store.setState({ tab: 'inspector' });
  else if (isInLogs) store.setState({ tab: 'logs', wantsDetails: true });
  // The card would cut the note short.
  else if (tab === 'step' && hasNote && matchesMedia(upToWidth('phone')))
    store.setState({ tab: 'logs', wantsDetails: false });
}

/** A wide page has the inspector beside the cluster. A phone needs its tab, unless the link has opened another view. */
function hidesSelection(state: PageState): boolean {
  const isInspected = state.selection !== null && state.selection.kind !== 'event' && selectArea(state) === 'play';
  return isInspected && !selectHasDetails(state) && matchesMedia(ONE_PANEL_QUERY);
}

/** Tells the user if the moment shown isn't the one of the link. `fingerprint` is that of the moment shown. */
function warnIfMomentDiffers({ store, seek }: Session, link: Link, fingerprint: string | null): void {
  const { cursor } = link;
  const { step, world, nextAt, headStep } = store.getState();
  const warn = (detail: string, action: Notice['action'] = null) =>
    notify(store, { tone: 'warning', title: t`This isn’t exactly the shared moment`, detail, action });
  const isOver = nextAt === NEVER && step >= headStep;
  if (cursor && step < cursor.step && !isOver) {
    const [wanted, shown] = [countText(cursor.step), countText(step)];
    const detail =
      step >= MAX_LINK_STEPS
        ? t`The link leads to step ${wanted}, but this is step ${shown}: the rest is too long to run automatically.`
        : t`The link leads to step ${wanted}, but this is step ${shown}: you stopped on the way.`;
    const goOn = { label: t`Continue`, run: () => void seek({ step: cursor.step }) };
    warn(detail, goOn);
    return;
  }
  const missed = world && findLinkMismatch(link, { step, now: world.now, nextAt, fingerprint });
  if (missed) warn(linkMismatchText(missed));
}
