// Chooses what a screen reader hears of the run shown, by comparing the page with what the reader knows already.

import { countStops, currentPuzzle, isGoalOpen } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { scriptCaption } from '../../wording/captions/scriptCaption.ts';
import { commandText } from '../../wording/scenario/commandText.ts';
import type { ActionContext } from '../../wording/story/commandSentences.ts';
import { secondsText, sentences } from '../../wording/text/richText.ts';
import { leadsOnWithoutPause } from '../lessons/goalPause.ts';
import { stateAtStop } from '../lessons/rewind.ts';
import { movesSinceStop, selectIsGoalSolved } from '../lessons/solvedGoal.ts';
import { hasStory } from '../store/freePlay.ts';
import { selectArea, selectIsRunVisible, selectUserCommands } from '../store/selectors.ts';
import { notesAtMoment, selectCommandsJson } from '../store/shared.ts';
import type { PageState } from '../store/store.ts';
import { lessonTexts } from './lessonTexts.ts';
import { type OwnRequest, requestNews, requestsOf } from './requestNews.ts';
import { commandTexts, firstViolationText, hasRoleChange, headline, isByHand, leaderTexts } from './runTexts.ts';
import { stepText } from './stepText.ts';
import type * as stories from './storyNews.ts';

/** Lessons and answers have no story, so its code is loaded only in Play. */
export type StoryTeller = typeof stories & Pick<ActionContext, 'bugTitle'>;

type RunState = PageState & { readonly world: World };

/** What the reader has been told. */
export interface Heard {
  /** The page at the last look. */
  readonly seen: RunState;
  /** The page whose leaders and texts the reader knows. During playback, it can be older than `seen`. */
  readonly told: RunState;
  /** Playback says nothing unasked before this real time. */
  readonly quietUntilMs: number;
  /** Only where no story is shown. */
  readonly requests: readonly OwnRequest[];
  /** Only where a story is shown. */
  readonly untold: stories.Untold | null;
}

export interface News {
  readonly texts: readonly string[];
  /** Null while no run is shown. */
  readonly heard: Heard | null;
}

/** The least real time between two reports on an author’s texts, or on the leaders where no story is shown. */
const REPORT_GAP_MS = 4000;

const hasRun = (state: PageState): state is RunState => state.world !== null && selectIsRunVisible(state);
const isInLesson = (state: PageState): boolean =>
  selectArea(state) === 'learn' && countStops(state.scenario.script) > 0;

const hasUndone = (seen: PageState, { undone, lastEdit }: PageState): boolean =>
  undone.length > seen.undone.length || (lastEdit !== seen.lastEdit && lastEdit?.isUndo === true);

/** `nowMs` is real time. A page with a story needs the `teller`. */
export function nextNews(heard: Heard | null, page: PageState, nowMs: number, teller: StoryTeller | null): News {
  const state = stateAtStop(page);
  if (!hasRun(state)) return { texts: [], heard: null };
  if (heard?.seen.scenario !== state.scenario || selectArea(heard.seen) !== selectArea(state)) {
    const texts = withoutRepeats(openingTexts(heard?.seen, state));
    return {
      texts,
      heard: { seen: state, told: state, quietUntilMs: 0, requests: [], untold: teller?.nothingUntold(state) ?? null },
    };
  }
  const { seen, told } = heard;
  const isTold = isClusterTold(seen, state);
  const isUndo = hasUndone(seen, state);
  const events = isTold && !isUndo ? state.events.filter(({ step }) => step > seen.step) : [];
  const hasActed = selectCommandsJson(state) !== selectCommandsJson(seen);
  // A replay passes commands, too. Only a lesson's are few and slow enough to tell.
  const commands = hasActed || isInLesson(state) ? events.filter(isByHand) : [];
  const isStory = hasStory(state);
  const requests = requestNews(
    isStory ? [] : [...heard.requests, ...commands.flatMap(requestsOf)],
    events,
    state.world,
  );

  const isForward = state.step >= seen.step && !isUndo && (state.branch === seen.branch || commands.length > 0);
  const isMove = !isInLesson(state) && !state.playing && !hasActed && (!seen.playing || !isForward);
  const isDue = nowMs >= heard.quietUntilMs || !state.playing || hasActed || !isForward || isAtOtherStop(seen, state);
  const isInStepText = isMove && state.shownAt === state.world.now && hasRoleChange(events, state.step);
  const leaders = !isStory && isDue && isTold && isForward && !isInStepText ? leaderTexts(told.world, state.world) : [];
  const shown = isDue ? newShownTexts(told, state) : [];
  const untold = heard.untold ?? teller?.nothingUntold(seen);
  const story =
    isStory && teller && untold
      ? teller.storyNews(
          teller.untoldAt(untold, state, { isForward, isMove }, nowMs),
          state,
          commands,
          nowMs,
          teller.bugTitle,
        )
      : { texts: commandTexts(commands, state), untold: null };
  const results = [
    ...story.texts,
    isUndo && !isInLesson(state) ? undoText(seen, state) : '',
    isMove ? moveText(seen, state) : '',
    isTold && isInLesson(state) && state.step < seen.step && shown.length === 0 ? headline(state) : '',
    ...requests.texts,
    ...leaders,
    firstViolationText(seen.world, events),
    hasActed && !isInLesson(state) && (isStory ? isUndo : leaders.length === 0) ? changedHeadline(seen, state) : '',
    ...shown,
  ];
  const isReport = state.playing && !hasActed && leaders.length + shown.length > 0;
  return {
    texts: withoutRepeats([...results, playbackText(seen, state, commands.length > 0, results.some(Boolean))]),
    heard: {
      seen: state,
      told: isDue ? state : told,
      quietUntilMs: isReport ? nowMs + REPORT_GAP_MS : hasActed || !state.playing ? 0 : heard.quietUntilMs,
      requests: isTold ? requests.open : [],
      untold: story.untold,
    },
  };
}

/** Call it with the page just before an action ends its story, so that the outcomes since the last look aren't lost. */
export function withEndedStory(heard: Heard | null, page: PageState, nowMs: number, teller: StoryTeller): Heard | null {
  return heard?.untold && heard.seen.scenario === page.scenario && hasStory(page)
    ? { ...heard, untold: teller.withNewEvents(heard.untold, page, nowMs) }
    : heard;
}

/** Drops a text that an earlier one contains: a step's text may have the answer or the caption already. */
const withoutRepeats = (texts: readonly string[]): string[] =>
  texts.filter((text, i) => text !== '' && !texts.slice(0, i).some((earlier) => earlier.includes(text)));

function openingTexts(seen: RunState | undefined, state: RunState): string[] {
  // Each edit makes a new run, and the editor reports on it.
  if (seen && selectArea(seen) === selectArea(state) && (state.lastEdit || state.isPreview))
    return hasUndone(seen, state) ? [t`The last change is undone.`] : [];
  const shown = shownTexts(state);
  const needsHeadline = !shown.some(Boolean) && !isInLesson(state) && state.recording === null;
  const isFromOtherArea = seen !== undefined && selectArea(seen) !== selectArea(state);
  // A quick reader has taken a step before the first look.
  const hasStepped = !isInLesson(state) && !state.playing && state.before?.step === state.step - 1;
  return [
    scenarioText(state.scenario.title),
    ...shown,
    needsHeadline ? headline(state) : '',
    hasStepped && !isFromOtherArea ? stepText(state.events, state.step) : '',
  ];
}

/** The texts that an author has written for this moment. */
function shownTexts(state: RunState): string[] {
  if (isInLesson(state)) return lessonTexts(state, state.world);
  // While the reader types a note into Share, the page behind it shows each letter.
  const notes = state.dialog === 'share' ? [] : notesAtMoment(state).map(({ action: { text } }) => t`Note: “${text}”`);
  return notes.length > 0 ? notes : [scriptCaption(state.world) ?? ''];
}

const stopNumber = ({ world }: RunState): number => world.director.stop?.number ?? 0;

const isAtOtherStop = (seen: RunState, state: RunState): boolean =>
  seen.world.director.stop !== state.world.director.stop ||
  seen.lessonHelp !== state.lessonHelp ||
  seen.firstTry !== state.firstTry;

function newShownTexts(told: RunState, state: RunState): string[] {
  const known = stopNumber(told) === stopNumber(state) ? shownTexts(told) : [];
  const texts = shownTexts(state).filter((text) => text !== '' && !known.includes(text));
  return hasPassedGoal(told, state) ? [t`Done!`, ...texts] : texts;
}

/** After a goal without a pause, the lesson goes on by itself. */
const hasPassedGoal = (before: RunState, state: RunState): boolean =>
  isInLesson(state) &&
  isGoalOpen(before.world.director) &&
  leadsOnWithoutPause(before.world.script, stopNumber(before)) &&
  (selectIsGoalSolved(before) || movesSinceStop(before).length === 0) &&
  stopNumber(state) === stopNumber(before) + 1;

/** Where a lesson's own texts describe the cluster, more could give an answer away. A puzzle tells its own moves. */
function isClusterTold(seen: RunState, state: RunState): boolean {
  const { director } = state.world;
  if (!isInLesson(state) || director.handStep !== null) return true;
  if (currentPuzzle(director)) return false;
  return hasPassedGoal(seen, state) || (isGoalOpen(seen.world.director) && stopNumber(seen) === stopNumber(state));
}

function undoText(seen: RunState, state: RunState): string {
  const last = selectUserCommands(seen).at(-1);
  const move = last && selectCommandsJson(seen) !== selectCommandsJson(state) && commandText(last.command);
  return move ? t`Undone: ${move}` : t`The last change is undone.`;
}

/** A move to a step says what happened in it. Between steps, the last one is mostly a heartbeat, so the headline says more. */
function moveText(seen: RunState, state: RunState): string {
  const { step, shownAt, world, events, recording } = state;
  if (step === seen.step && Math.floor(shownAt) === Math.floor(seen.shownAt)) return '';
  const seconds = secondsText(shownAt);
  const happened = shownAt === world.now && stepText(events, step);
  return happened || sentences(t`At ${seconds} s.`, recording === null && headline(state));
}

function changedHeadline(seen: RunState, state: RunState): string {
  const text = headline(state);
  return text === headline(seen) ? '' : text;
}

function playbackText(seen: RunState, state: RunState, hasCommand: boolean, hasResult: boolean): string {
  if (hasCommand && !state.playing && !isInLesson(state)) return t`The run is paused, so nothing more happens yet.`;
  if (state.playing === seen.playing || state.dialog !== null) return '';
  // A lesson also pauses on the way to another screen.
  if (isInLesson(state) && (hasResult || !state.playing)) return '';
  // The verdict is the response to a choice.
  const { stop } = state.world.director;
  if (isInLesson(state) && stop?.action.do === 'question' && stop.right === null) return '';
  return state.playing ? t`Playing.` : t`Paused.`;
}
