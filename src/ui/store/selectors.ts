// Selectors of the page's state. They're constants and return existing objects, so a component is drawn again only if something
// changed. `PageState` explains the fields.

import type { EventRef } from '../../model/base/ids.ts';
import type { Sheet } from '../../model/drawing/sheet.ts';
import type { MissingData } from '../../model/recordedRun.ts';
import { withLinesByHand } from '../../model/scenario/byHand.ts';
import { countStops, currentPuzzle, isGoalOpen } from '../../model/scenario/director.ts';
import type { Annotation, Scenario, UserCommand } from '../../model/scenario/scenario.ts';
import { type Node, nodeOf } from '../../model/world.ts';
import type { Language } from '../../translations/languages.ts';
import type { AreaId } from './areas.ts';
import type { Screen } from './screen.ts';
import { areaOfScreen, withoutPresentation } from './screen.ts';
import type { PageState } from './store.ts';

const NO_USER_COMMANDS: readonly UserCommand[] = [];

export const selectWorld = (state: PageState) => state.world;
/** For views that need a loaded run, but shouldn't render again on every step. */
export const selectIsLoaded = (state: PageState) => state.world !== null;
export const selectPreviousWorld = (state: PageState) => state.before;
export const selectScenario = (state: PageState) => state.scenario;
export const selectPreset = (state: PageState) => state.preset;
/** The id of the question whose answer the run in Play was opened from. */
export const selectAnsweredQuestion = ({ screen }: PageState): string | undefined =>
  screen.kind === 'play' && screen.from?.kind === 'answer' ? screen.from.question : undefined;
export const selectStep = (state: PageState) => state.step;
export const selectNextStepTime = (state: PageState) => state.nextAt;
export const selectNextEvent = (state: PageState) => state.nextEvent;
/** How far the branch shown has been run, in ms. During playback, the page may be ahead of the engine while nothing happens. */
export const selectHeadTick = ({ headTick, shownAt }: PageState) => Math.max(headTick, Math.floor(shownAt));
export const selectHeadStep = (state: PageState) => state.headStep;
export const selectEvents = (state: PageState) => state.events;
/** The step at which the run opens, as far as the moment shown knows. It's 0 unless the servers have got their drawn logs. */
export const selectOpeningStep = (state: PageState): number => state.story?.opening?.step ?? 0;
export const selectMilestones = (state: PageState) => state.milestones;
/** Play undoes by its history of texts. Before that begins, and in other areas, the engine undoes commands. */
export const selectCanUndo = (state: PageState): boolean =>
  state.canUndo || (selectArea(state) === 'play' && state.texts.index > 0);
export const selectCanRedo = (state: PageState): boolean =>
  state.undone.length > 0 || (selectArea(state) === 'play' && state.texts.index < state.texts.versions.length - 1);
/** Changes when another scenario or recording is opened, but not with an edit or Undo. */
export const selectScenarioNumber = (state: PageState): number => state.texts.id;
export const selectBranches = (state: PageState) => state.branches;
export const selectBranch = (state: PageState) => state.branch;
export const selectBusy = (state: PageState) => state.busy;
export const selectJudgedHistory = (state: PageState) => state.history;
export const selectShownTick = ({ shownAt }: PageState) => Math.floor(shownAt);
export const selectShownTime = (state: PageState) => state.shownAt;
export const selectPlaying = (state: PageState) => state.playing;
/** Whether the run neither plays nor searches. */
export const selectIsResting = ({ playing, searching }: PageState): boolean => !playing && searching === null;
export const selectSearching = (state: PageState) => state.searching;
export const selectBreakpoints = (state: PageState) => state.breakpoints;
export const selectSpeed = (state: PageState) => state.speed;
export const selectSelection = (state: PageState) => state.selection;
/** The marked event, while the run stands paused at its step; otherwise null. */
export const selectMarkedEvent = (state: PageState): EventRef | null =>
  selectIsResting(state) && state.markedEvent?.step === state.step ? state.markedEvent : null;
export const selectHover = (state: PageState) => state.hover;
export const selectHasCharacterKeys = (state: PageState): boolean => state.hasCharacterKeys;
export const selectTheme = (state: PageState) => state.theme;
export const selectLanguage = (state: PageState): Language => state.language;
export const selectScreen = (state: PageState): Screen => state.screen;
export const selectArea = ({ screen }: PageState): AreaId => areaOfScreen(screen);
export const selectRunArea = (state: PageState): AreaId => state.runArea;
export const selectIsPresenting = ({ screen }: PageState): boolean => screen.kind === 'presentation';
export const selectHasPanels = ({ screen }: PageState): boolean =>
  screen.kind === 'play' || screen.kind === 'recording';
/** The drawn logs or the chart that is shown in place of the run, or null. */
export function selectOpenSheet({ screen }: PageState): Sheet | null {
  const shown = withoutPresentation(screen);
  return shown.kind === 'sheet' ? shown.sheet : null;
}
export const selectIsSheetOpen = (state: PageState) => selectOpenSheet(state) !== null;
export const selectSoughtInScript = ({ sought }: PageState): 'text' | 'menu' | null =>
  sought && 'script' in sought ? sought.script : null;
export const selectTab = (state: PageState) => state.tab;
/** Whether a wide page shows the panel of the step. A link opens it by its tab. */
export const selectIsStepOpen = ({ isStepOpen, tab }: PageState): boolean => isStepOpen || tab === 'step';
/** Whether the user steps, and the run rests at a step's own instant, not between two steps. */
export const selectIsStepMarked = (state: PageState): boolean =>
  selectIsResting(state) && selectIsStepOpen(state) && state.shownAt === state.world?.now;
export const selectEnlargedPanel = (state: PageState) => state.large;
export const selectNotices = (state: PageState) => state.notices;
export const selectFatalError = (state: PageState) => state.fault;
/** The report on a real cluster's logs that Debug has open, or null. */
export const selectLogsReport = ({ lastDebugScreen: last }: PageState): object | null =>
  last.kind === 'clusterLogs' ? last.report : null;
export const selectContinuedFrom = (state: PageState) => state.continuedFrom;
/** Whether the page shows a recording itself, and not a simulated continuation of it. */
export const selectIsRecording = ({ recording, continuedFrom }: PageState) =>
  recording !== null && continuedFrom === null;

/** The recording's current step, or the step from which the simulator continued the recording. */
export const selectRecordingStep = ({ continuedFrom, step }: PageState) => continuedFrom?.step ?? step;

const NOTHING_MISSING: readonly MissingData[] = [];

/** The kinds of data that the recording lacks. Empty for a simulated run. */
export const selectMissingData = (state: PageState) =>
  (selectIsRecording(state) && state.recording?.untold) || NOTHING_MISSING;

export const selectHasImpliedLogs = (state: PageState): boolean =>
  selectIsRecording(state) && state.recording?.hasImpliedLogs === true;

/** Whether the recording lacks the servers' terms, roles and logs, and has only printed output or test actions. */
export const selectLacksServerState = (state: PageState) => selectMissingData(state).includes('state');

/** Whether the run is a lesson that the reader hasn't changed. */
export const selectIsLesson = ({ scenario, world }: PageState) =>
  countStops(scenario.script) > 0 && world !== null && world.director.handStep === null;

export const selectFileProgress = (state: PageState) => state.opening;
export const selectDialog = (state: PageState) => state.dialog;
export const selectContextMenu = (state: PageState) => state.contextMenu;

/** The reader's last command since the last lesson stop, if there is one. */
export const selectLastLessonCommand = (state: PageState): UserCommand | undefined =>
  selectUserCommands(state).findLast(({ tick }) => tick >= (state.world?.director.stop?.at ?? 0));

/**
 * The items that the current lesson text is about. Null after the run has moved on or the reader has given a command. At the stop
 * itself, commands don't count: a reader who has gone back still has those of later goals.
 */
export const selectLessonFocus = (state: PageState) => {
  const { world } = state;
  if (world === null) return null;
  const { stop, handStep } = world.director;
  if (handStep === null && stop?.progress?.about) return stop.progress.about;
  const isUntried = isGoalOpen(world.director) && !selectLastLessonCommand(state);
  const isCurrent = handStep === null && (stop?.step === world.step || isUntried);
  return (isCurrent && stop?.about) || null;
};

/** Whether the screen shows the run. Other screens keep the run loaded but hidden. */
export const selectIsRunVisible = (state: PageState): boolean =>
  selectHasPanels(state) || (selectArea(state) === 'learn' && !selectIsSheetOpen(state));

/** Whether the run is covered, because a job is about to replace it. */
export const selectShowsLoadingJob = (state: PageState): boolean =>
  state.isLoadingJob && selectIsRunVisible(state) && state.fault === null;

/** The user's commands on the current branch, in order. */
export const selectUserCommands = (state: PageState): readonly UserCommand[] =>
  state.branches.find((branch) => branch.id === state.branch)?.userCommands ?? NO_USER_COMMANDS;

/** Whether the run stands at a puzzle, open or won. */
export const selectIsInPuzzle = ({ world, playing }: PageState): boolean =>
  world !== null && !playing && currentPuzzle(world.director) !== null;

const NO_ANNOTATIONS: readonly Annotation[] = [];

/** The notes and checks by hand on the current branch, in order. */
export const selectAnnotations = (state: PageState): readonly Annotation[] =>
  state.branches.find((branch) => branch.id === state.branch)?.annotations ?? NO_ANNOTATIONS;

export const selectSelectedNode = (state: PageState): Node | null =>
  state.world && state.selection?.kind === 'node' ? (nodeOf(state.world, state.selection.id) ?? null) : null;

/** The scenario of the branch that is shown: what a link carries and what a reload replays. */
export function withUserCommands(state: PageState): Scenario {
  return withLinesByHand(state.scenario, {
    userCommands: selectUserCommands(state),
    annotations: selectAnnotations(state),
  });
}

/** Whether the picture of an event's causes is open. */
export const selectIsAskingWhy = ({ selection }: PageState): boolean => selection?.kind === 'event';

/** In real time. A decision that is shown for less would only flicker. */
const MIN_FLIGHT_MS = 80;

export const selectIsTooFast = ({ playing, speed, world }: PageState): boolean =>
  playing && Math.max(10, world?.link.latency[1] ?? 0) / speed < MIN_FLIGHT_MS;
