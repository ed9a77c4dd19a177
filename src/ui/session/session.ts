// A session: one run in the engine, controlled by one page. Loads, seeks, plays, performs commands, and restores the run if the
// engine's worker is lost. It asks the engine through a remote and writes the replies into a store.
import type { Command } from '../../model/command.ts';
import { countStops, isGoalOpen } from '../../model/director.ts';
import type { Event, EventRef } from '../../model/event.ts';
import { NEVER, type Tick } from '../../model/ids.ts';
import type { JobData } from '../../model/mapreduce.ts';
import type { Corrections } from '../../model/recording.ts';
import type { Condition, Cursor, Scenario } from '../../model/scenario.ts';
import { hasLeftFuture, type MilestoneKind } from '../../model/timeline.ts';
import type { Request } from '../../wire/protocol.ts';
import type { RunSegment, SegmentRequest } from '../../wire/segment.ts';
import type { Figure2Id } from '../../wording/figure2.ts';
import {
  selectHeadTick,
  selectIsLesson,
  selectIsRecording,
  selectUserCommands,
  withUserCommands,
} from '../store/selectors.ts';
import type { PageState, PageStore } from '../store/store.ts';
import { tabFor } from '../store/tabs.ts';
import type { Remote, RemoteReply } from '../workers/remote.ts';
import { applyFrame } from './applyFrame.ts';
import { haltBetween, playbackStops } from './halts.ts';
import * as notices from './notices.ts';
import { clampSpeed, createPlayer, lessonSpeed, reachedInstant, speedOnLoad } from './player.ts';
import type { OpenOptions, RecordingFile, Recordings } from './recordings.ts';
import { createRequests, momentShown, PLAY_BUDGET, SLICE } from './requests.ts';
import { type Futures, restoreRun } from './restore.ts';

/** How far a search runs on, in virtual ms. */
const HORIZON = 60_000;
/** After so many lost workers in a row, the page stops trying. */
const MAX_LOSSES = 3;

export interface SessionOptions {
  readonly store: PageStore;
  readonly remote: Remote;
  /** What a scenario's job needs beside the scenario; null: nothing. */
  readonly jobData?: (scenario: Scenario) => Promise<JobData> | null;
  /** Whether a run may start playing by itself now. */
  readonly mayAutoplay?: () => boolean;
  /** A run was loaded that the page's URL doesn't name. */
  readonly onNewRun?: () => void;
}

export interface LoadOptions {
  /** Id of the preset that the scenario comes from. */
  readonly preset?: string | null;
  /** The moment to show; default: the beginning. */
  readonly cursor?: Cursor;
  /** Starts playing, unless the user has done something in the meantime. */
  readonly autoplay?: boolean;
  /** The page's URL names this run. */
  readonly keepsUrl?: boolean;
}

export type Session = ReturnType<typeof createSession>;

export function createSession({
  store,
  remote,
  jobData = () => null,
  mayAutoplay = () => true,
  onNewRun = () => {},
}: SessionOptions) {
  const { getState, setState } = store;
  const requests = createRequests(store, remote);
  const { ask } = requests;
  const notify = (notice: notices.NewNotice | null) => notices.notify(store, notice);

  /** Recordings of other people's Raft. Most visits have none, so this is loaded with the first one. */
  let recordings: Recordings | null = null;
  async function withRecordings(): Promise<Recordings> {
    const { createRecordings } = await import('./recordings.ts');
    recordings ??= createRecordings(store, requests, pause, () => {
      losses = 0;
      onNewRun();
    });
    return recordings;
  }
  /** Names the latest wish to open one; an earlier one gives up. */
  let opening = 0;
  async function openRecording(file: RecordingFile, options?: OpenOptions): Promise<void> {
    const mine = ++opening;
    const loaded = recordings ?? (await withRecordings());
    if (mine === opening) await loaded.open(file, options);
  }
  function cancelOpening(): void {
    opening++;
    recordings?.cancel();
  }

  // ---- the run

  /** What is being loaded. If the worker is lost, it's loaded again. */
  let loading: { readonly scenario: Scenario; readonly options: LoadOptions; retry?: Promise<void> } | null = null;
  /** What the engine got beside the scenario that is shown. */
  let data: JobData | null = null;

  /** Starts a new run. Resolves when its moment is shown. */
  async function load(scenario: Scenario, options: LoadOptions = {}): Promise<void> {
    const { preset = null, cursor = { step: 0 }, autoplay = false, keepsUrl = false } = options;
    const mine: NonNullable<typeof loading> = { scenario, options };
    pause();
    cancelOpening();
    setState({ notices: [] });
    loading = mine;
    const asked = jobData(scenario);
    const newData = asked && (await asked);
    if (loading !== mine) return mine.retry; // another run has been asked for, or the worker was lost
    const id = requests.begin();
    const isReached = await ask(
      () => ({ type: 'load', scenario, cursor, ...(newData && { data: newData }) }),
      (reply) => {
        if (loading === mine) loading = null;
        if (reply.type !== 'frame') return requests.showOrRefuse(reply, 'Couldn’t load the scenario');
        losses = 0;
        data = newData;
        const isUntouched = requests.isLatest(id) && mayAutoplay();
        setState((state) => ({
          ...applyFrame({ ...state, world: null, events: [], milestones: [] }, reply),
          scenario: { ...scenario, userCommands: [] },
          recording: null,
          continuedFrom: null,
          preset,
          before: null,
          selection: null,
          hover: null,
          fault: null,
          tab: tabFor(state.tab, scenario.setup),
          speed: speedOnLoad(state.speed, state.scenario.setup, scenario.setup),
        }));
        if (!keepsUrl) onNewRun();
        // At once, so that nobody can act between the first picture and the start.
        if (autoplay && isUntouched) play();
        return reply.reached;
      },
    );
    if (mine.retry) await mine.retry;
    else if (!isReached) await requests.seekTo(() => cursor, id);
  }

  /** Starts the same run again from its beginning, for example because the page now has the text that its job needs. */
  async function restart(): Promise<void> {
    const state = getState();
    if (state.recording) return seek({ step: 0 });
    await load(withUserCommands(state), { preset: state.preset, autoplay: true, keepsUrl: true });
  }

  /** Moves to a moment of the run, and runs it on if it hasn't got there yet. Of several waiting seeks, only the last counts. */
  function seek(cursor: Cursor): Promise<void> {
    pause();
    return requests.seek(cursor);
  }

  /** Moves one step forward. Twice is two steps, even if the first one takes long. */
  function step(): Promise<void> {
    pause();
    return requests.seekTo(({ step, headStep, nextAt }) => ({
      step: nextAt === NEVER && step >= headStep ? step : step + 1,
    }));
  }

  /** Moves to the beginning of this step if time has moved on since, otherwise to the step before. */
  function stepBack(): Promise<void> {
    pause();
    return requests.seekTo(({ step, world, shownAt }) => {
      const hasMoved = world !== null && shownAt > world.now;
      return { step: Math.max(0, hasMoved ? step : step - 1) };
    });
  }

  /** The fingerprint of the moment shown. Pauses if the engine has to be asked for it. */
  async function fingerprint(): Promise<string | null> {
    if (getState().fingerprint === null) {
      pause();
      await requests.seekTo(momentShown);
    }
    return getState().fingerprint;
  }

  /** Moves to the next (or previous) milestone of one of these kinds. */
  function jump(kinds: readonly MilestoneKind[], forward: boolean): Promise<void> {
    return jumpBy({ type: 'jump', kinds, forward, horizon: HORIZON }, forward);
  }

  /** Moves to the next step in which this line of Figure 2 applies. */
  function jumpToLine(line: Figure2Id): Promise<void> {
    return jumpBy({ type: 'jumpToLine', line, horizon: HORIZON }, true);
  }

  async function jumpBy(request: Request, forward: boolean): Promise<void> {
    pause();
    requests.begin();
    await ask(
      () => request,
      (reply) => {
        requests.showOrRefuse(reply, forward ? 'Nothing more found' : 'Nothing earlier found', 'info');
        if (forward) notify(notices.endReached(getState(), play));
      },
    );
  }

  /** Runs on to the step at which a condition becomes true, or comes back if there is none. `label` is the condition in words. */
  async function runUntil(condition: Condition, label: string): Promise<void> {
    pause();
    const id = requests.begin();
    setState({ searching: label });
    const search: { from?: Cursor; limit: Tick; refusal?: string } = { limit: 0 };
    const request = (): Request => {
      const goesOn = search.from !== undefined;
      if (!goesOn) {
        const state = getState();
        search.from = momentShown(state);
        search.limit = (selectIsRecording(state) && state.recording?.endsAt) || selectHeadTick(state) + HORIZON;
      }
      return { type: 'until', condition, limit: search.limit, budgetMs: SLICE, goesOn };
    };
    const receive = (reply: RemoteReply) => {
      if (reply.type === 'frame') return requests.show(reply);
      if (reply.type === 'failed') search.refusal = reply.message;
      return true;
    };
    let isDone = false;
    while (!isDone && requests.isLatest(id)) isDone = await ask(request, receive);
    if (!requests.isLatest(id)) return;
    requests.stopSearching();
    if (search.refusal === undefined) {
      notify(notices.conditionFound(label, getState(), () => void runUntil(condition, label)));
      return;
    }
    const bug = condition.kind === 'violation' ? getState().scenario.setup.bugs[0]?.bug : undefined;
    notify(notices.conditionNotFound(label, search.refusal, bug));
    if (search.from) await seek(search.from);
  }

  /** Shows another branch: at `cursor`, or at the instant shown, or at its end if it hasn't got that far. */
  async function switchBranch(branch: number, cursor?: Cursor): Promise<void> {
    const { branches, shownAt } = getState();
    const known = branches.find(({ id }) => id === branch);
    if (!known) return;
    const target = cursor ?? { tick: Math.min(Math.floor(shownAt), known.headTick) };
    pause();
    const id = requests.begin();
    const isReached = await ask(
      () => ({ type: 'switch', branch, cursor: target }),
      (reply) => requests.showOrRefuse(reply, 'Couldn’t show that branch'),
    );
    if (!isReached) await requests.seekTo(() => target, id);
  }

  // ---- playing

  /** Where playback stops next, besides its usual stops. */
  let stopAt: readonly MilestoneKind[] = [];

  /** Where playback began. */
  let playedFrom: number = 0;

  const player = createPlayer({
    head: () => {
      const { shownAt, nextAt, speed, world } = getState();
      const isTelling = selectIsLesson(getState()) && !(world && isGoalOpen(world.director));
      return { shownAt, nextAt, speed: isTelling ? lessonSpeed(speed, shownAt - playedFrom) : speed };
    },
    isIdle: remote.isIdle,
    show: (shownAt) => setState({ shownAt }),
    runTo: playTo,
  });

  function play(): void {
    const { playing, nextAt, step, headStep, world } = getState();
    if (playing || world === null) return;
    if (nextAt === NEVER && step >= headStep && remote.isIdle())
      return notify(selectIsRecording(getState()) ? notices.RECORDING_ENDS : notices.NOTHING_LEFT);
    requests.begin();
    playedFrom = getState().shownAt;
    setState({ playing: true });
    player.start();
  }

  /** Plays up to the next milestone of one of these kinds. */
  function playUntil(kinds: readonly MilestoneKind[]): void {
    pause();
    stopAt = kinds;
    play();
  }

  function pause(): void {
    player.stop();
    stopAt = [];
    if (getState().playing) setState({ playing: false, hasArrived: true });
  }

  /** Plays or pauses. If a search is under way, it ends where it is. */
  function togglePlay(): void {
    const { playing, searching } = getState();
    if (searching !== null) requests.begin();
    else if (playing) pause();
    else play();
  }

  /** Sets the speed in virtual ms per wall ms, from 1 to 1/1000. */
  function setSpeed(speed: number): void {
    setState({ speed: clampSpeed(speed) });
  }

  /** The player's request: runs to an instant, or to a milestone on the way at which playback stops. */
  async function playTo(instant: number): Promise<void> {
    let stops: readonly MilestoneKind[] = [];
    await ask(
      () => {
        // After a command by hand, the end of the script no longer matters, only what follows from the command.
        const isScripted = selectUserCommands(getState()).length === 0;
        stops = playbackStops(isScripted ? [...stopAt, 'end'] : stopAt, selectIsLesson(getState()));
        return { type: 'seek', cursor: { tick: Math.floor(instant) }, budgetMs: PLAY_BUDGET, stops };
      },
      (reply) => {
        if (reply.type !== 'frame') {
          pause();
          return requests.refuse(reply, 'The run can’t continue');
        }
        const { playing, step: from } = getState();
        requests.show(reply, reachedInstant(instant, reply));
        if (!playing) return;
        const stop = haltBetween(getState().milestones, stops, from, reply.step);
        if (stop || reply.nextAt === NEVER) pause();
        if (stop?.kind === 'end' && getState().area !== 'learn') notify(notices.scenarioFinished(getState(), play));
      },
    );
  }

  // ---- commands

  /** Performs a command at the instant shown. In the past, this starts a new branch. */
  async function perform(command: Command): Promise<void> {
    let before = getState();
    await change(
      () => {
        before = getState();
        return { type: 'perform', command, tick: Math.floor(before.shownAt) };
      },
      () => {
        followLesson(before);
        const { branches, branch, scenario, presenting } = getState();
        // Only the first new branch of a run gets a notice. The timeline shows the others. Lessons and presentations show none.
        if (presenting !== null || countStops(scenario.script) > 0) return;
        if (hasLeftFuture(before.branches) || !hasLeftFuture(branches)) return;
        const parent = branches.find(({ id }) => id === branch)?.parent ?? null;
        notify(notices.newBranch(parent === null ? null : () => void switchBranch(parent)));
      },
    );
  }

  /** Performs a command and plays, so that the user sees what follows. */
  function performAndPlay(command: Command): void {
    void perform(command);
    play();
  }

  /** A lesson waits for the reader. Once they do something, time goes on, until a goal is reached. */
  function followLesson({ world, scenario }: PageState): void {
    const now = getState().world;
    if (!world || !now || countStops(scenario.script) === 0) return;
    if (isGoalOpen(world.director) && !isGoalOpen(now.director)) pause();
    else if (getState().nextAt !== NEVER) play();
  }

  /** Undoes the last command by hand on this branch. A lesson then waits where the reader has left it. */
  const undo = () =>
    change(
      () => ({ type: 'undo' }),
      () => selectIsLesson(getState()) && pause(),
    );
  const redo = () => change(() => ({ type: 'redo' }));
  /** Gives the commands that reach the open goal of a lesson, each at its time. */
  const solve = () => change(() => ({ type: 'solve' }), play);

  async function change(request: () => Request, onDone: () => void = () => {}): Promise<void> {
    requests.begin();
    await ask(request, (reply) => {
      if (reply.type !== 'frame') {
        pause();
        return requests.refuse(reply, 'That didn’t work');
      }
      requests.show(reply);
      if (reply.nextAt === NEVER) pause();
      onDone();
      const ignored = reply.events.findLast((event) => event.step === reply.step && event.type === 'CommandIgnored');
      if (ignored?.type === 'CommandIgnored') notify(notices.commandIgnored(ignored.reason));
    });
  }

  // ---- questions about the run, which change nothing

  /** The causes of an event, the event itself first. Empty if it's no longer part of this run. */
  function why(event: EventRef): Promise<readonly Event[]> {
    return ask(
      () => ({ type: 'why', event }),
      (reply) => (reply.type === 'chain' ? reply.events : []),
    );
  }

  /** What happened in a part of the branch shown; null if the engine can't tell. */
  function segmentAfter(request: Omit<SegmentRequest, 'type'>): Promise<RunSegment | null> {
    return ask(
      () => ({ type: 'segment', ...request }),
      (reply) => (reply.type === 'segment' ? reply.segment : null),
    );
  }

  /** What the engine says of the moment shown. `instead`: as a clause, why not; null: yes. Null: the run has moved on meanwhile. */
  const judge = (request: () => Request) =>
    ask(request, (reply): { readonly instead: string | null } | null =>
      reply.type === 'judgedHere' && reply.step === getState().step ? reply : null,
    );

  /** Whether a condition is true now. */
  const holds = (condition: Condition) => judge(() => ({ type: 'holds', condition }));

  /** Whether a command can be carried out now. */
  const accepts = (command: Command) =>
    judge(() => ({ type: 'accepts', command, tick: Math.floor(getState().shownAt) }));

  // ---- a lost worker

  /** Workers lost in a row, with no run loaded or restored in between. */
  let losses = 0;

  remote.onLost = (reason) => {
    const mine = ++losses;
    pause();
    const state = getState();
    const { scenario, options } = loading ?? {
      scenario: withUserCommands(state),
      options: { preset: state.preset, keepsUrl: true },
    };
    const giveUp = (why: string) => {
      const again = () =>
        void (state.recording
          ? recordings?.restore(state)
          : load(scenario, { ...options, cursor: { step: 0 }, autoplay: true }));
      setState({ fault: notices.engineFault(why, again) });
    };
    if (losses >= MAX_LOSSES) return giveUp(`Its worker was lost ${losses} times in a row: ${reason}.`);
    if (loading) loading.retry = load(scenario, options);
    else if (state.recording) void recordings?.restore(state);
    else {
      const receive = (restored: Partial<PageState> | string) => {
        if (mine !== losses) return; // lost again
        if (typeof restored === 'string') return giveUp(restored);
        losses = 0;
        setState(restored);
      };
      void requests.askSequence(restore(state, receive));
    }
    notify(notices.engineRestarted(reason)); // after `load`, which removes all notices
  };

  function* restore(state: PageState, receive: (restored: Partial<PageState> | string) => void) {
    receive(yield* restoreRun(state, data, SLICE));
  }

  /** Grows the branches again that a run had before, which has just been loaded at the moment that was shown. */
  const regrow = (futures: Futures): Promise<void> =>
    requests.askSequence(restore({ ...getState(), ...futures }, (all) => typeof all !== 'string' && setState(all)));

  return {
    store,
    load,
    regrow,
    restart,
    seek,
    step,
    stepBack,
    jump,
    jumpToLine,
    runUntil,
    switchBranch,
    play,
    playUntil,
    pause,
    togglePlay,
    setSpeed,
    perform,
    performAndPlay,
    undo,
    redo,
    solve,
    fingerprint,
    why,
    segmentAfter,
    holds,
    accepts,
    openRecording,
    cancelOpening,
    restoreRecording: async (left: PageState) => recordings?.restore(left),
    correctFields: async (corrections: Corrections) => recordings?.correctFields(corrections),
    continueFromHere: async () => recordings?.continueFromHere(),
    backToRecording: async () => recordings?.backToRecording(),
    /** Resolves when everything asked so far has been answered; null: it has. */
    settled: () => (remote.isIdle() ? null : remote.settled()),
  };
}
