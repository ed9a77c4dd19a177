// Plays the clip of the open answer. It has its own store, so the reader's run stays as it is.
import { createStore } from 'zustand/vanilla';
import type { AnswerClip } from '../../faq/answer.ts';
import type { FoundClip } from '../../model/scenario/clip.ts';
import type { Cursor } from '../../model/scenario/scenario.ts';
import { isCoveredByPoster } from '../firstVisit/poster.ts';
import type { LessonSceneSpec } from '../lessons/sceneSpec.ts';
import { createPageStore, pageStore } from '../store/store.ts';
import { pictureOf } from './picture.ts';
import {
  endOf,
  positionOf,
  type Schedule,
  type Segment,
  scheduleOf,
  segmentAt,
  stopPositions,
  timeAt,
} from './schedule.ts';

/** The most real time that one animation frame counts for, so that a background tab doesn't miss the clip. */
const MAX_FRAME_MS = 250;

export interface Playback {
  readonly clip: AnswerClip;
  readonly found: FoundClip;
  readonly schedule: Schedule;
  readonly position: number;
  readonly isPlaying: boolean;
  readonly segment: Segment;
  readonly scene: LessonSceneSpec;
}

/** Null while no clip is open. */
export const playbackStore = createStore<Playback | null>()(() => null);

/** What the views of the picture read. */
export const clipStore = createPageStore();

let frameHandle = 0;
/** A deck loads its frames long before their slides appear. So there, a clip waits at its cause. */
let isOnSlide = false;

function show(source: Pick<Playback, 'clip' | 'found' | 'schedule'>, position: number, isPlaying: boolean): void {
  const before = playbackStore.getState();
  const segment = segmentAt(source.schedule, position);
  const { scene, state } =
    before?.segment === segment ? { scene: before.scene, state: {} } : pictureOf(source.clip, source.found, segment);
  clipStore.setState({ ...state, shownAt: timeAt(segment, position), playing: isPlaying && segment.speed > 0 });
  playbackStore.setState({ ...source, position, isPlaying, segment, scene }, true);
}

function stopClock(): void {
  cancelAnimationFrame(frameHandle);
  frameHandle = 0;
}

/** Plays to the position `until`, or else to the result. If the result is shown, it starts from the cause. */
function play(until?: number): void {
  const playback = playbackStore.getState();
  if (playback === null || frameHandle !== 0) return;
  const end = until ?? endOf(playback.schedule);
  let position = playback.position < end ? playback.position : 0;
  let lastAt: number | undefined;
  const frame = (now: number): void => {
    const isSeen = !isCoveredByPoster() && !pageStore.getState().isBlank;
    if (isSeen) position = Math.min(end, position + Math.min(now - (lastAt ?? now), MAX_FRAME_MS));
    lastAt = now;
    frameHandle = position < end ? requestAnimationFrame(frame) : 0;
    show(playback, position, position < end);
  };
  frameHandle = requestAnimationFrame(frame);
}

function pauseAt(choose: (playback: Playback) => number | undefined): void {
  stopClock();
  const playback = playbackStore.getState();
  if (playback) show(playback, choose(playback) ?? playback.position, false);
}

const pause = (): void => pauseAt(({ position }) => position);

const nextStop = ({ schedule, position }: Playback): number | undefined =>
  stopPositions(schedule).find((stop) => stop > position);

/** A second press skips the motion, as in a lesson. */
function playToNextStop(): void {
  const playback = playbackStore.getState();
  const stop = playback && nextStop(playback);
  const motion = playback?.schedule.find(({ to, speed }) => speed > 0 && to > playback.position);
  if (frameHandle !== 0 || !stop || !motion || motion.from >= stop) pauseAt(nextStop);
  else {
    // The picture has rested while it waited for the press.
    show(playback, Math.max(playback.position, motion.from), true);
    play(stop);
  }
}

export const clipPlayer = {
  /** Plays from the cause, or else shows the result. */
  open(clip: AnswerClip, found: FoundClip, autoplay: boolean): void {
    stopClock();
    const schedule = scheduleOf(found);
    const plays = autoplay && !isOnSlide;
    show({ clip, found, schedule }, autoplay || isOnSlide ? 0 : endOf(schedule), plays);
    if (plays) play();
  },
  /** Makes the open clip, and each later one, wait at its cause. */
  putOnSlide(): void {
    isOnSlide = true;
    pauseAt(() => 0);
  },
  close(): void {
    stopClock();
    playbackStore.setState(null, true);
    clipStore.setState(clipStore.getInitialState());
  },
  play: (): void => play(),
  playToNextStop,
  pause,
  toggle: (): void => (frameHandle === 0 ? play() : pause()),
  /** `share` goes from 0 at the cause to 1 at the result. */
  drag: (share: number): void => pauseAt(({ schedule }) => share * endOf(schedule)),
  seek: (cursor: Cursor): void => pauseAt(({ schedule }) => positionOf(schedule, cursor)),
  showStop: (index: number): void => pauseAt(({ schedule }) => stopPositions(schedule)[index]),
  next: (): void => pauseAt(nextStop),
  back: (): void => pauseAt(({ schedule, segment }) => stopPositions(schedule)[segment.stop - 1] ?? 0),
};
