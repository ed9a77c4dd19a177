// A session: one run in the engine, controlled by one page. It loads the run, performs commands in it, and restores it
// if the engine's worker is lost. It asks the engine through a remote and writes the replies into a store.

import { NEVER, type StepIndex } from '../../model/base/ids.ts';
import type { JobData } from '../../model/jobs/mapreduce.ts';
import { type LinesByHand, withoutLinesByHand } from '../../model/scenario/byHand.ts';
import type { Command } from '../../model/scenario/command.ts';
import { countStops, isGoalOpen, type LessonStop, openPuzzle } from '../../model/scenario/director.ts';
import type { Annotation, AnnotationAction, Cursor, Scenario } from '../../model/scenario/scenario.ts';
import type { BugId } from '../../model/scenario/setup.ts';
import { hasAbandonedBranch } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import type { EngineRequest, LoadCursor } from '../../wire/protocol.ts';
import { commandRefusalText } from '../../wording/problems/commandRefusal.ts';
import { screenWithoutSheet, underlyingArea } from '../store/screen.ts';
import { selectArea, selectIsLesson, selectSelectedNode, withUserCommands } from '../store/selectors.ts';
import type { PageState, PageStore } from '../store/store.ts';
import { tabForNewRun } from '../store/tabs.ts';
import { nextHistory, type TextEdit, type TextHistory } from '../store/texts.ts';
import { showArea } from '../store/view.ts';
import type { EngineConnection } from '../workers/remote.ts';
import { applyFrame } from './applyFrame.ts';
import { lacksBook } from './jobData.ts';
import { createNavigation } from './navigation.ts';
import * as notices from './notices.ts';
import { createPlayback } from './playback.ts';
import { createRunQueries } from './queries.ts';
import { createEngineRequests, LESSON_SLICE_MS, SEEK_SLICE_MS } from './requests.ts';
import { type BranchState, type RestoreResult, restoreRun } from './restore.ts';
import { speedOnLoad } from './speed.ts';

/** The page stops restarting the worker after this many crashes in a row. */
const MAX_WORKER_LOSSES = 3;

export interface SessionOptions {
  readonly store: PageStore;
  readonly remote: EngineConnection;
  /** Loads the data for a scenario's MapReduce job; returns null if there is no job. */
  readonly jobData?: (scenario: Scenario) => Promise<JobData> | null;
  /** Loads the translation of a scenario's texts; returns null if the page has it. */
  readonly loadTexts?: (scenario: Scenario) => Promise<void> | null;
  /** Whether a run may start playing by itself now. */
  readonly mayAutoplay?: () => boolean;
  readonly prefersReducedMotion?: () => boolean;
  /** Whether the reader's move has solved a lesson's goal, so that the run plays on to the next stop. */
  readonly isGoalSolved?: (state: PageState) => boolean;
  /** Called after loading a run that the page's URL doesn't describe. */
  readonly onNewRun?: () => void;
  /** Called when the run has stopped at a breakpoint, or at a step of one process. */
  readonly onBreakpoint?: () => void;
}

export interface LoadOptions {
  /** Id of the preset that the scenario comes from. */
  readonly preset?: string | null;
  /** The run is the lesson editor's preview, so the editor stays open. */
  readonly isPreview?: boolean;
  /** The run is another version of the text shown, so the history, the breakpoints and the selected process stay. */
  readonly edit?: TextEdit;
  /** The history of texts: a saved one, or `same` if the scenario only starts again. Default: a new one. */
  readonly texts?: TextHistory | 'same';
  /** The screen that shows the run; default: that of the open area. */
  readonly screen?: PageState['screen'];
  /** The moment to show; default: `opening`. */
  readonly cursor?: LoadCursor;
  /** Starts playing once the moment is reached, unless the user has done something in the meantime. */
  readonly autoplay?: boolean;
  /** The page's URL describes this run, so the URL must not be cleared. */
  readonly keepsUrl?: boolean;
}

/** No scenario describes a recording, so the session can't load it again. It asks the code that has opened it. */
export interface RecordingSource {
  /** Stops reading a file. The run that is shown stays. */
  cancel(): void;
  /** Loads the recording again, at the moment that the page showed in this state. */
  restore(state: PageState): Promise<void>;
  /** Remembers the page's state when the user switches to another area. */
  leave(state: PageState): void;
  /** Shows the file that was opened last at `step`, or else where the user left it. */
  reopen(step: StepIndex | null): Promise<void>;
}

/** Goes to the previous or next version in the history of texts. Null if there is none. */
type HistoryMove = (by: -1 | 1) => Promise<void> | null;

export type Session = ReturnType<typeof createSession>;

export function createSession({
  store,
  remote,
  jobData = () => null,
  loadTexts = () => null,
  mayAutoplay = () => true,
  prefersReducedMotion = () => false,
  isGoalSolved = () => false,
  onNewRun = () => {},
  onBreakpoint = () => {},
}: SessionOptions) {
  const { getState, setState } = store;
  const requests = createEngineRequests(store, remote);
  const { ask } = requests;
  const notify = (notice: notices.NewNotice | null) => notices.notify(store, notice);
  const playback = createPlayback(store, remote, requests, onBreakpoint, isGoalSolved);
  const navigation = createNavigation(store, requests, playback, showBug, onBreakpoint);
  const { play, pause } = playback;
  const { seek, switchBranch } = navigation;

  let recordings: RecordingSource | null = null;

  /** Returns what a source of recordings needs from the session. */
  function connectRecordings(source: RecordingSource) {
    recordings = source;
    function onOpened(): void {
      endLoading(); // an older run that still waits for its texts must not replace the recording
      losses = 0;
      setState(({ texts }) => ({ breakpoints: [], texts: nextHistory(texts), lastEdit: null }));
      onNewRun();
    }
    return { requests, onOpened };
  }

  /** The load in progress. It is retried if the worker is lost. */
  let loading: { readonly scenario: Scenario; readonly options: LoadOptions; retry?: Promise<void> } | null = null;
  /** The MapReduce job data that was sent with the current scenario. */
  let data: JobData | null = null;

  function endLoading(): void {
    loading = null;
    if (getState().isLoadingJob) setState({ isLoadingJob: false });
  }

  /** Starts a new run. Resolves when its moment is shown. */
  async function load(scenario: Scenario, options: LoadOptions = {}): Promise<void> {
    const { preset = null, cursor = 'opening', autoplay = false, keepsUrl = false, isPreview = false } = options;
    const { edit = null, texts: history = edit ? 'same' : undefined } = options;
    const mine: NonNullable<typeof loading> = { scenario, options };
    const isInPlay = underlyingArea(options.screen ?? getState().screen) === 'play';
    const runArea = isPreview || (countStops(scenario.script) > 0 && !isInPlay) ? 'learn' : 'play';
    pause();
    recordings?.cancel();
    setState((state) => ({
      notices: state.notices.filter(({ outlastsEdits }) => edit && outlastsEdits),
      // An editor has its own status, and must stay usable.
      isLoadingJob: scenario.setup.job !== null && !edit && !isPreview,
    }));
    loading = mine;
    const asked = jobData(scenario);
    const texts = loadTexts(scenario);
    if (texts) await texts;
    const newData = asked && (await asked);
    if (loading !== mine) return mine.retry; // another run has been asked for, or the worker was lost
    const id = requests.begin();
    const shouldPlay = (): boolean => autoplay && requests.isLatest(id) && mayAutoplay();
    const budget = runArea === 'learn' && { budgetMs: LESSON_SLICE_MS };
    const isReached = await ask(
      () => ({ type: 'load', scenario, cursor, ...budget, ...(newData && { data: newData }) }),
      (reply) => {
        if (loading === mine) endLoading();
        if (reply.type !== 'frame') return requests.showOrRefuse(reply, t`Couldn’t load the scenario`);
        losses = 0;
        data = newData;
        const playsAtOnce = reply.reached && shouldPlay();
        setState((state) => ({
          ...applyFrame({ ...state, world: null, events: [], milestones: [] }, reply),
          scenario: withoutLinesByHand(scenario),
          recording: null,
          continuedFrom: null,
          shared: null,
          preset,
          runArea,
          isPreview,
          lastEdit: edit,
          texts: history === 'same' ? state.texts : nextHistory(state.texts, history),
          screen: options.screen ?? screenWithoutSheet({ ...state, isPreview, recording: null }),
          before: null,
          selection: edit && state.selection?.kind === 'node' ? state.selection : null,
          markedEvent: null,
          hover: null,
          followedKey:
            history === 'same' && scenario.setup.job?.name === state.scenario.setup.job?.name ? state.followedKey : '',
          // Breakpoints outlast a restart and an edit, but don't follow the user to another scenario.
          breakpoints: edit || scenario.title === state.scenario.title ? state.breakpoints : [],
          fault: null,
          tab: tabForNewRun(state.tab, scenario.setup),
          speed: speedOnLoad(state.speed, state.scenario.setup, scenario.setup),
        }));
        if (getState().selection && !selectSelectedNode(getState())) setState({ selection: null });
        if (!keepsUrl) onNewRun();
        if (newData && lacksBook(scenario, newData))
          notify(notices.missingBookNotice(() => void load(scenario, options)));
        // Start playing synchronously, so that no user input comes between the first frame and playback.
        if (playsAtOnce) play();
        return reply.reached;
      },
    );
    if (mine.retry) return mine.retry;
    if (cursor === 'opening' || getState().scenario.script !== scenario.script) return;
    if ('stop' in cursor) await navigation.finishSeekStop(cursor.stop, id, isReached);
    else if (!isReached) {
      await requests.seekTo(() => cursor, id);
      if (shouldPlay()) play();
    }
  }

  /** Starts the same run again from its beginning, for example because the page now has the text that its job needs. */
  async function restart(): Promise<void> {
    const state = getState();
    if (state.recording) return seek({ step: 0 });
    await load(withUserCommands(state), { preset: state.preset, autoplay: true, keepsUrl: true, texts: 'same' });
  }

  /** Plays the shortest scenario that shows a bug. */
  async function showBug(bug: BugId): Promise<void> {
    const { bugDemoScenario } = await import('./bugDemoScenario.ts');
    showArea('play', store);
    await load(bugDemoScenario(bug), { autoplay: true });
    if (!getState().playing) notify(notices.bugScenarioPausedNotice(play));
  }

  let presses = 0;
  /** Returns a number for the changes of one press, which Undo takes back together. */
  const newPress = (): number => ++presses;
  /** The press whose change is being written into the store. */
  let shownPress: number | undefined;

  function showPress(press: number | undefined, show: () => void): void {
    shownPress = press;
    show();
    shownPress = undefined;
  }

  /** Performs the commands of one press, in order. */
  async function performAll(commands: readonly Command[]): Promise<void> {
    const press = newPress();
    await Promise.all(commands.map((command) => perform(command, press)));
  }

  /** Performs a command at the current time. If that time is in the past, a new branch starts. */
  async function perform(command: Command, press?: number): Promise<void> {
    let before = getState();
    await change(
      () => {
        before = getState();
        return { type: 'perform', command, tick: Math.floor(before.shownAt), ...(press && { press }) };
      },
      () => {
        followLesson(before);
        const { branches, branch, scenario, screen } = getState();
        // Only the first new branch of a run gets a notice. The timeline shows the others. Lessons and presentations show none.
        if (screen.kind === 'presentation' || countStops(scenario.script) > 0) return;
        if (hasAbandonedBranch(before.branches) || !hasAbandonedBranch(branches)) return;
        // A notice about the lines that left the script already offers the way back.
        if (getState().notices.some((notice) => notice.action && !before.notices.includes(notice))) return;
        const parent = branches.find(({ id }) => id === branch)?.parent ?? null;
        notify(notices.newBranchNotice(parent === null ? null : () => void switchBranch(parent)));
      },
      press,
    );
  }

  /** Adds a note or a check at the moment shown, in place of `replaced`. Without an action, it only removes that one. */
  async function annotate(action: AnnotationAction | null, replaced: Annotation | null = null): Promise<void> {
    pause();
    requests.begin();
    await ask(
      () => ({ type: 'annotate', action, replaced, tick: Math.floor(getState().shownAt) }),
      (reply) =>
        reply.type === 'frame' ? requests.show(reply, getState().shownAt) : requests.refuse(reply, t`That didn’t work`),
    );
  }

  /** In a lesson, resumes playback after a user command, or pauses for the verdict if the command reached the goal. */
  function followLesson({ world, scenario }: PageState): void {
    const now = getState().world;
    if (!world || !now || countStops(scenario.script) === 0) return;
    if (isGoalSolved(getState())) void playSolvedGoal();
    else if (isGoalOpen(world.director) && !isGoalOpen(now.director)) pause();
    else if (getState().nextAt !== NEVER) play();
  }

  async function playSolvedGoal(): Promise<void> {
    if (prefersReducedMotion()) await skipSolvedGoal();
    else play();
  }

  /** If a goal is solved, jumps to the next stop. It passes the moment when the goal is reached, so that the goal counts. */
  async function skipSolvedGoal(): Promise<void> {
    if (!isGoalSolved(getState())) return;
    pause();
    const isSolved = (): boolean => isGoalSolved(getState());
    const goal = (): LessonStop | null => getState().world?.director.stop ?? null;
    const isReached = (): boolean => goal()?.isReached === true;
    // Playback or an earlier press may be about to arrive, and a view may have sent a query since.
    do await remote.settled();
    while (!remote.isIdle());
    if (isSolved() && !isReached()) await navigation.jump(['reached'], true);
    while (!remote.isIdle()) await remote.settled();
    if (!isSolved()) return;
    // If the move never reaches the goal, the reader gets another try.
    await (isReached() ? navigation.jump(['stop', 'end'], true) : seek({ step: goal()?.step ?? 0 }));
  }

  /** Gives the run other lines by hand, and keeps its branches. `scenario` is the one that runs, perhaps spelled differently. */
  async function setLinesByHand(
    scenario: Scenario,
    { userCommands, annotations = [] }: LinesByHand,
    { edit, cursor, shownAt }: { readonly edit: TextEdit; readonly cursor: Cursor; readonly shownAt: number },
  ): Promise<void> {
    const id = requests.begin();
    const isReached = await ask(
      () => ({ type: 'setLinesByHand', lines: { userCommands, annotations }, cursor }),
      (reply) => {
        if (reply.type !== 'frame') return requests.showOrRefuse(reply, t`That didn’t work`);
        const at = Math.max(reply.tick, Math.min(shownAt, reply.nextAt));
        setState((state) => ({ ...applyFrame(state, reply, at), scenario, lastEdit: edit }));
        if (reply.nextAt === NEVER || selectIsLesson(getState())) pause();
        return reply.reached;
      },
    );
    if (!isReached) await requests.seekTo(() => cursor, id);
  }

  let moveInHistory: HistoryMove = () => null;
  const moveInPlay: HistoryMove = (by) =>
    selectArea(getState()) === 'play' && !getState().isLoadingJob ? moveInHistory(by) : null;

  /** Goes to the previous text, or else undoes the last press's commands on this branch. In a lesson, it also pauses. */
  const undo = () =>
    moveInPlay(-1) ??
    change(
      () => ({ type: 'undo' }),
      () => selectIsLesson(getState()) && pause(),
    );
  const redo = () => moveInPlay(1) ?? change(() => ({ type: 'redo' }));
  /** Performs the solution of the lesson's open goal, each command at its time. In a puzzle, the reader steps through it. */
  const solve = () =>
    change(
      () => ({ type: 'solve' }),
      () => {
        const { world } = getState();
        if (world && !openPuzzle(world.director)) play();
      },
    );

  async function change(request: () => EngineRequest, onDone: () => void = () => {}, press?: number): Promise<void> {
    if (getState().isLoadingJob) return; // it was chosen for the run that the job replaces
    requests.begin();
    await ask(request, (reply) => {
      if (reply.type !== 'frame') {
        pause();
        return requests.refuse(reply, t`That didn’t work`);
      }
      showPress(press, () => requests.show(reply));
      if (reply.nextAt === NEVER) pause();
      onDone();
      const ignored = reply.events.findLast((event) => event.step === reply.step && event.type === 'CommandIgnored');
      if (ignored?.type === 'CommandIgnored') notify(notices.commandIgnoredNotice(commandRefusalText(ignored.refusal)));
    });
  }

  /** Workers lost in a row, with no run loaded or restored in between. */
  let losses = 0;

  remote.onLost = (reason) => {
    const mine = ++losses;
    pause();
    const state = getState();
    const { scenario, options } = loading ?? {
      scenario: withUserCommands(state),
      options: { preset: state.preset, keepsUrl: true, texts: 'same' as const },
    };
    const giveUp = (why: () => string) => {
      const again = () =>
        void (state.recording
          ? recordings?.restore(state)
          : load(scenario, { ...options, cursor: 'opening', autoplay: true }));
      // The notice of an earlier restart would claim that the run is back.
      setState({ fault: notices.engineFatalError(why, again), notices: [] });
    };
    if (losses >= MAX_WORKER_LOSSES) return giveUp(() => t`Its worker was lost ${mine} times in a row: ${reason()}.`);
    if (loading) loading.retry = load(scenario, options);
    else if (state.recording) void recordings?.restore(state);
    else {
      const receive = (restored: RestoreResult) => {
        if (mine !== losses) return; // the new worker was lost too
        if (typeof restored === 'function') return giveUp(restored);
        losses = 0;
        setState(restored);
      };
      void requests.askSequence(restore(state, receive));
    }
    notify(notices.engineRestartedNotice(reason())); // after `load`, which removes all notices
  };

  function* restore(state: PageState, receive: (restored: RestoreResult) => void) {
    receive(yield* restoreRun(state, data, SEEK_SLICE_MS));
  }

  /** Rebuilds the saved branches of a run that has just been loaded. */
  const regrow = (futures: BranchState): Promise<void> =>
    requests.askSequence(restore({ ...getState(), ...futures }, (all) => typeof all !== 'function' && setState(all)));

  /** Replays the run with all its branches as another scenario. Returns false, and keeps the old run, unless `isSame` agrees. */
  async function replayAs(
    scenario: Scenario,
    isSame: (old: World, replayed: World) => boolean,
    press?: number,
  ): Promise<boolean> {
    let isReplaced = false;
    function* replay() {
      const old = getState();
      const replayed = yield* restoreRun({ ...old, scenario }, data, SEEK_SLICE_MS);
      if (typeof replayed !== 'function' && old.world && replayed.world && isSame(old.world, replayed.world)) {
        isReplaced = true;
        showPress(press, () => setState({ ...replayed, before: null, preset: null }));
        onNewRun();
      } else yield* restore(old, (all) => typeof all !== 'function' && setState(all));
    }
    await remote.settled();
    requests.begin();
    await requests.askSequence(replay());
    return isReplaced;
  }

  return {
    ...playback,
    ...navigation,
    ...createRunQueries(store, requests),
    store,
    load,
    regrow,
    replayAs,
    restart,
    showBug,
    perform,
    performAll,
    newPress,
    shownPress: () => shownPress,
    annotate,
    undo,
    redo,
    solve,
    playSolvedGoal,
    skipSolvedGoal,
    setLinesByHand,
    connectHistory(move: HistoryMove): void {
      moveInHistory = move;
    },
    /** Whether another run is about to replace the one in the store. */
    isLoading: (): boolean => loading !== null,
    connectRecordings,
    /** Null until the first file is opened. */
    recordings: () => recordings,
    /** Returns a promise that resolves when all requests are answered, or null if none is pending. */
    settled: () => (remote.isIdle() ? null : remote.settled()),
  };
}
