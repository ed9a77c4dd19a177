// Plays and pauses a run. It asks the engine for each time that the player needs, and pauses at milestones.

import { NEVER } from '../../model/base/ids.ts';
import type { Moment } from '../../model/scenario/moment.ts';
import type { MilestoneKind } from '../../model/timeline.ts';
import { t } from '../../translations/translate.ts';
import { areaOfScreen } from '../store/screen.ts';
import { selectArea, selectIsLesson, selectIsRecording, selectUserCommands } from '../store/selectors.ts';
import { selectShared } from '../store/shared.ts';
import type { PageState, PageStore } from '../store/store.ts';
import type { EngineConnection } from '../workers/remote.ts';
import { createLessonPace, type LessonPace } from './lessonPace.ts';
import * as notices from './notices.ts';
import type { ActiveBreakpoint } from './parsedBreakpoints.ts';
import { firstStopBetween, playbackStops } from './playbackStops.ts';
import { createPlayer, reachedTime } from './player.ts';
import { createPlayPace } from './playPace.ts';
import { type EngineRequests, PLAYBACK_BUDGET_MS } from './requests.ts';
import { clampSpeed } from './speed.ts';

/** The part of a shared run up to its next note. Nothing else pauses it. */
interface TourLeg {
  readonly end: Moment;
  readonly pace: LessonPace;
  onArrival(): void;
}

/** Returns the leg that starts at the moment shown, if there is one. */
type Tour = () => TourLeg | null;

export interface Playback {
  setTour(tour: Tour | null): void;
  play(): void;
  playUntil(kinds: readonly MilestoneKind[]): void;
  pause(): void;
  togglePlay(): void;
  setSpeed(speed: number): void;
}

export function createPlayback(
  store: PageStore,
  remote: EngineConnection,
  requests: EngineRequests,
  onBreakpoint: () => void,
  isGoalSolved: (state: PageState) => boolean,
): Playback {
  const { getState, setState } = store;
  const { ask } = requests;
  const notify = (notice: notices.NewNotice | null): void => notices.notify(store, notice);

  /** Extra milestone kinds that pause the current playback. */
  let stopAt: readonly MilestoneKind[] = [];

  let lessonPace = createLessonPace(0);
  let playPace = createPlayPace();

  let tour: Tour | null = null;
  let leg: TourLeg | null = null;

  const player = createPlayer({
    head: () => {
      const { shownAt, nextAt, speed, world } = getState();
      if (leg && selectShared(getState()) === null) leg = null;
      if (leg && world)
        return { shownAt, nextAt: Math.min(nextAt, leg.end.tick), speed: speed * leg.pace(world, shownAt) };
      const pace = world && selectIsLesson(getState()) ? lessonPace(world, shownAt) : playPace(getState());
      return { shownAt, nextAt, speed: speed * pace };
    },
    mayAdvance: () => remote.isIdle() && !getState().isBlank,
    show: (shownAt) => setState({ shownAt }),
    runTo: (instant) => (leg ? playLeg(leg, instant) : playTo(instant)),
  });

  function play(): void {
    const { playing, nextAt, step, headStep, world } = getState();
    if (playing || world === null) return;
    if (nextAt === NEVER && step >= headStep && remote.isIdle())
      return notify(selectIsRecording(getState()) ? notices.recordingEndNotice() : notices.nothingLeftNotice());
    requests.begin();
    lessonPace = createLessonPace(getState().shownAt);
    playPace = createPlayPace();
    leg = tour?.() ?? null;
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

  /** Plays or pauses. During a search, it only stops the search. */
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

  /** Runs the engine to a virtual time, or to an earlier milestone or breakpoint that pauses playback. */
  async function playTo(instant: number): Promise<void> {
    const { screen, breakpoints } = getState();
    if (areaOfScreen(screen) === 'learn' || !breakpoints.some(({ isOn }) => isOn)) return playWith([], instant);
    const { shownAt } = getState();
    const parser = await import('./parsedBreakpoints.ts').catch(pause);
    const state = getState();
    if (parser && state.playing && state.shownAt === shownAt) await playWith(parser.activeBreakpoints(state), instant);
  }

  async function playWith(breakpoints: readonly ActiveBreakpoint[], instant: number): Promise<void> {
    const triggers = breakpoints.map(({ trigger }) => trigger);
    let stops: readonly MilestoneKind[] = [];
    await ask(
      () => {
        // After a user command, playback doesn't pause at the end of the script.
        const isScripted = selectUserCommands(getState()).length === 0;
        stops = playbackStops(isScripted ? [...stopAt, 'end'] : stopAt, selectIsLesson(getState()));
        return { type: 'seek', cursor: { tick: Math.floor(instant) }, budgetMs: PLAYBACK_BUDGET_MS, stops, triggers };
      },
      (reply) => {
        if (reply.type !== 'frame') {
          pause();
          return requests.refuse(reply, t`The run can’t continue`);
        }
        const { playing, step: from } = getState();
        requests.show(reply, reachedTime(instant, reply));
        if (!playing) return;
        const stop = firstStopBetween(getState().milestones, stops, from, reply.step);
        const hit = breakpoints[reply.hit ?? -1];
        // The lesson plays on past a solved goal. The run arrives there all the same, so that the goal counts.
        const playsOn = stop?.kind === 'reached' && isGoalSolved(getState());
        if (playsOn) setState({ hasArrived: true });
        if ((stop && !playsOn) || hit || reply.nextAt === NEVER) pause();
        if (hit) {
          notices.notifyBreakpointHit(store, hit.text, { label: t`Keep playing`, run: play });
          onBreakpoint();
        }
        if (stop?.kind === 'end' && selectArea(getState()) !== 'learn')
          notify(notices.scenarioFinishedNotice(getState(), play));
      },
    );
  }

  async function playLeg({ end, onArrival }: TourLeg, instant: number): Promise<void> {
    const isLast = instant >= end.tick;
    const cursor = isLast ? { step: end.step } : { tick: Math.floor(instant) };
    await ask(
      () => ({ type: 'seek', cursor, budgetMs: PLAYBACK_BUDGET_MS }),
      (reply) => {
        if (reply.type !== 'frame') {
          pause();
          return requests.refuse(reply, t`The run can’t continue`);
        }
        requests.show(reply, reachedTime(Math.min(instant, end.tick), reply));
        if (!isLast || !reply.reached) return;
        pause();
        onArrival();
      },
    );
  }

  function setTour(next: Tour | null): void {
    tour = next;
  }

  return { setTour, play, playUntil, pause, togglePlay, setSpeed };
}
