// The postMessage API between the playground in an iframe and its parent page. See docs/teach/embed.md.

import * as v from 'valibot';
import type { Sheet } from '../../../model/drawing/sheet.ts';
import { countStops, isGoalOpen } from '../../../model/scenario/director.ts';
import type { Cursor } from '../../../model/scenario/scenario.ts';
import { isForStudents } from '../../../scenario/forStudents.ts';
import { inEnglish, verbatim } from '../../../translations/translate.ts';
import { clipPlayer, type Playback, playbackStore } from '../../answers/clipPlayer.ts';
import { timeAt } from '../../answers/schedule.ts';
import { prefersReducedMotion } from '../../browser/useMedia.ts';
import { lessonState } from '../../lessons/lesson.ts';
import { goBack, goForward, goOnOrGiveUp } from '../../lessons/lessonControl.ts';
import { selectLessonHelp } from '../../lessons/lessonHelp.ts';
import { asOutsideMove } from '../../lessons/outsideMove.ts';
import { stateAtStop } from '../../lessons/rewind.ts';
import { selectArea, selectIsSheetOpen, selectOpenSheet } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { showArea } from '../../store/view.ts';
import { session } from '../pageSession.ts';
import { MAX_LINK_STEPS, openLink } from '../permalink.ts';
import { type DeckEvent, isAtEdge, watchDeckKeys } from './deck.ts';

export { watchSliderSwipes } from './sliderSwipes.ts';

const integerUpTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(max));

/** The messages that the parent page may send. The `raft` key separates them from unrelated messages. */
export const EmbedCommand = v.variant('raft', [
  v.object({ raft: v.picklist(['play', 'pause', 'next', 'back']) }),
  v.object({ raft: v.literal('seek'), step: integerUpTo(MAX_LINK_STEPS) }),
  v.object({ raft: v.literal('seek'), time: integerUpTo(1_000_000_000) }),
  v.object({ raft: v.literal('deck') }),
  v.object({ raft: v.literal('blank'), isBlank: v.boolean() }),
  v.object({ raft: v.literal('open'), link: v.string() }),
]);
type EmbedCommand = Exclude<v.InferOutput<typeof EmbedCommand>, { raft: 'deck' | 'blank' }>;

/** The messages sent to the parent page. Programs read them, so they are never translated. */
export type EmbedEvent =
  | DeckEvent
  | { readonly raft: 'ready' }
  | { readonly raft: 'moment'; readonly step: number; readonly time: number; readonly playing: boolean }
  | {
      readonly raft: 'stop';
      readonly number: number;
      readonly of: number;
      readonly kind: 'text' | 'question' | 'goal';
      readonly text: string;
    }
  /** `choice` and `right` are 0-based indexes of choices. `choice` is null if the reader only revealed the answer. */
  | { readonly raft: 'answer'; readonly stop: number; readonly choice: number | null; readonly right: number }
  | { readonly raft: 'finished'; readonly lesson: string }
  | { readonly raft: 'error'; readonly message: string };

/** The shortest real time between two `moment` messages during playback. */
const MOMENT_INTERVAL_MS = 100;

/** Any origin may receive the messages, because they contain no secrets. */
const post = (event: EmbedEvent): void => parent.postMessage(event, '*');

/** The last command of a deck; null until the parent page has said that it is one. */
let lastInDeck: Promise<void> | null = null;

function receive(command: v.InferOutput<typeof EmbedCommand>): void {
  const { raft } = command;
  if (command.raft === 'deck') {
    if (lastInDeck === null) clipPlayer.putOnSlide();
    lastInDeck ??= Promise.resolve();
    document.documentElement.toggleAttribute('data-in-deck', true);
    post({ raft: 'deck' });
  } else if (command.raft === 'blank') pageStore.setState({ isBlank: command.isBlank });
  else if (lastInDeck && (raft === 'next' || raft === 'back')) {
    // A second press waits for the first, or it could run past the end into another lesson.
    const press = async (): Promise<void> => {
      await session.settled();
      if (isAtEdge(pageStore.getState(), raft)) post({ raft: 'leave', direction: raft });
      else await runCommand(command);
    };
    lastInDeck = lastInDeck.then(press, press);
  } else void runCommand(command);
}

/** Call this before the iframe's link opens. */
export function prepareFrame(): void {
  // This must listen before the page's own keys do, which start with the first run.
  watchDeckKeys(() => lastInDeck !== null, post);
  showArea('learn');
}

/**
 * Call this once the iframe's link has opened, in the area that it names. After a lesson or a sheet, every run has a lesson's
 * layout, such as that of a chart's dot.
 */
export function keepLessonLayout(): void {
  pageStore.subscribe(
    (state) => selectArea(state) === 'learn' || selectIsSheetOpen(state),
    (isAllowed) => !isAllowed && showArea('learn'),
  );
}

/** Starts to accept the parent page's commands, and to report the current state and every change. */
export function connectToParentPage(): void {
  if (parent === self) return;
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || typeof data?.raft !== 'string') return;
    const read = v.safeParse(EmbedCommand, data);
    if (read.success) receive(read.output);
    else post({ raft: 'error', message: verbatim`This isn’t a command: ${JSON.stringify(data).slice(0, 200)}` });
  });
  post({ raft: 'ready' });
  let reported = pageStore.getInitialState();
  let momentAt = 0;
  let lesson = reported;
  const reportChanges = () => {
    const state = pageStore.getState();
    // Playback can overshoot a lesson stop and seek back. Report nothing until the engine is idle.
    // The last reply may be to a view's query, which doesn't change the store.
    const pending = state.playing ? null : session.settled();
    if (pending) return void pending.then(reportSoon);
    const now = performance.now();
    if (hasMoved(state, reported) && (!state.playing || now - momentAt >= MOMENT_INTERVAL_MS)) {
      momentAt = now;
      post({ raft: 'moment', step: state.step, time: Math.floor(state.shownAt), playing: state.playing });
    }
    if (state.fault !== null && state.fault !== reported.fault)
      post({ raft: 'error', message: inEnglish(state.fault.detail) });
    reported = state;
    if (state.playing && !(state.world && isGoalOpen(state.world.director))) return;
    const atStop = stateAtStop(state);
    for (const event of lessonEmbedEvents(atStop, lesson)) post(event);
    lesson = atStop;
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  function reportSoon(): void {
    clearTimeout(timer);
    timer = setTimeout(reportChanges);
  }
  reportChanges();
  reportClip();
  pageStore.subscribe(reportSoon);
}

/** Reports the moments and stops of an answer's clip, as those of a lesson. */
function reportClip(): void {
  let momentAt = 0;
  function report(playback: Playback | null, before: Playback | null): void {
    if (playback === null) return;
    const { clip, segment, isPlaying: playing } = playback;
    if (!playing || performance.now() - momentAt >= MOMENT_INTERVAL_MS) {
      momentAt = performance.now();
      post({ raft: 'moment', step: segment.step, time: Math.floor(timeAt(segment, playback.position)), playing });
    }
    const text = segment.isAtStop && segment !== before?.segment && clip.stops[segment.stop]?.englishLine;
    if (text) post({ raft: 'stop', number: segment.stop + 1, of: clip.stops.length, kind: 'text', text });
  }
  report(playbackStore.getState(), null);
  playbackStore.subscribe(report);
}

/** A command that comes while the clip loads waits for it. */
function runInClip(command: Exclude<EmbedCommand, { raft: 'open' }>, sheet: Sheet): void {
  if (selectOpenSheet(pageStore.getState()) !== sheet) return;
  if (playbackStore.getState() === null) {
    const stop = playbackStore.subscribe(() => {
      stop();
      queueMicrotask(() => runInClip(command, sheet));
    });
  } else if (command.raft === 'seek') clipPlayer.seek(cursorOf(command));
  else if (command.raft === 'next' && lastInDeck && !prefersReducedMotion()) clipPlayer.playToNextStop();
  else clipPlayer[command.raft]();
}

const cursorOf = (command: Extract<EmbedCommand, { raft: 'seek' }>): Cursor =>
  'step' in command ? { step: command.step } : { tick: command.time };

function hasMoved(state: PageState, previous: PageState): boolean {
  if (state.world === null) return false;
  return (
    previous.world === null ||
    state.step !== previous.step ||
    state.shownAt !== previous.shownAt ||
    state.playing !== previous.playing
  );
}

async function runCommand(command: EmbedCommand): Promise<void> {
  // While the engine loads a link, a lesson's controls would ignore the command.
  while (session.isLoading() && session.settled()) await session.settled();
  const sheet = selectOpenSheet(pageStore.getState());
  if (sheet?.kind === 'answer' && command.raft !== 'open') return runInClip(command, sheet);
  switch (command.raft) {
    case 'play':
      return asOutsideMove(pageStore, session.play);
    case 'pause':
      return session.pause();
    case 'next':
      return isForStudents(pageStore.getState().scenario) ? goForward() : goOnOrGiveUp();
    case 'back':
      return goBack();
    case 'seek':
      return asOutsideMove(pageStore, () => session.seek(cursorOf(command)));
    case 'open': {
      const error = await openLink(session, command.link.replace(/^[^#]*#/, ''));
      if (error) post({ raft: 'error', message: inEnglish(error.message) });
    }
  }
}

/** Returns the lesson events between two page states. Going back to a stop counts as reaching it. */
export function lessonEmbedEvents(state: PageState, previous: PageState): readonly EmbedEvent[] {
  if (state.world === null || state.world.director === previous.world?.director) return [];
  const of = countStops(state.scenario.script);
  const { phase, stop, isOver } = lessonState(state.world, of);
  const before = previous.world && previous.scenario === state.scenario ? lessonState(previous.world, of) : null;
  if (stop === null || phase === 'left') return [];
  const { action, number, right } = stop;
  const events: EmbedEvent[] = [];
  if (before?.stop?.number !== number) {
    const kind = action.do === 'stop' ? 'text' : action.do;
    events.push({ raft: 'stop', number, of, kind, text: action.text });
  }
  if (right !== null && before?.phase === 'ask') {
    events.push({ raft: 'answer', stop: number, choice: selectLessonHelp(state).choice, right });
  }
  if (isOver && !before?.isOver) events.push({ raft: 'finished', lesson: state.preset ?? state.scenario.title });
  return events;
}
