// What a screen reader hears of Play's story: each outcome once, and never faster than it can be spoken. What happens meanwhile
// waits, and shares lines as it does on the stage.
import type { StepIndex } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Action, Outcome, OutcomeKind, Story } from '../../model/story.ts';
import { t } from '../../translations/translate.ts';
import { scriptCaption } from '../../wording/captions/caption.ts';
import { progressWarnings } from '../../wording/captions/progressWarnings.ts';
import { stageCaption } from '../../wording/captions/stageCaption.ts';
import { actionSentences } from '../../wording/story/commandSentences.ts';
import { type StoryLine, storyLines } from '../../wording/story/lines.ts';
import { requestSteps } from '../../wording/story/requestSteps.ts';
import { count, sentences } from '../../wording/text/richText.ts';
import { widthInLetters } from '../figures/textWidth.ts';
import { hasStory, type StoryState } from '../store/freePlay.ts';
import { createIsFromSender, selectShared } from '../store/shared.ts';
import type { PageState } from '../store/store.ts';

/** What has happened up to `step`, and hasn't been said. It outlasts the story that it came from. */
export interface Untold {
  readonly step: StepIndex;
  readonly actions: readonly Action[];
  readonly outcomes: readonly Outcome[];
  /** The texts about the present state that the reader knows, without their counts. */
  readonly known: readonly string[];
  /** Playback says nothing before this real time. */
  readonly dueMs: number;
}

interface StepText {
  readonly step: StepIndex;
  readonly text: string;
}

/** About 170 English words a minute, which is a screen reader's usual default. */
export const MS_PER_LETTER = 60;
/** An outcome waits this long for the same one on other servers, in real time. */
const GATHER_MS = 400;

/** For a moment that the reader has gone to, and needs no news of. */
export function nothingUntold(state: PageState): Untold {
  const known = hasStory(state) ? presentTexts(state).map(withoutCounts) : [];
  return { step: state.step, actions: [], outcomes: [], known, dueMs: 0 };
}

/** Adds what has happened since the last call. */
export function withNewEvents(untold: Untold, { story, step }: StoryState, nowMs: number): Untold {
  if (step <= untold.step) return untold;
  const isNew = ({ ref }: Action | Outcome): boolean => ref.step > untold.step;
  // A broken guarantee has its own alert. What holds up the followed request is said as soon as it does.
  const isSaid = (one: Outcome): boolean =>
    one.kind === 'broken' || (one.kind === 'waited' && isEqual(one.op, story.request?.op));
  const added = story.outcomes.filter((one) => isNew(one) && !isRepeat(story, one) && !isSaid(one));
  const isFirst = untold.outcomes.length === 0 && added.length > 0;
  return {
    ...untold,
    step,
    actions: [...untold.actions, ...story.actions.filter(isNew)],
    outcomes: [...untold.outcomes, ...added],
    dueMs: isFirst ? Math.max(untold.dueMs, nowMs + GATHER_MS) : untold.dueMs,
  };
}

/** These can go on for ever, as on a server that is cut off, or behind a lossy link. */
const ENDLESS: readonly OutcomeKind[] = ['campaigned', 'failed', 'failedPreVote', 'caughtUp', 'installed', 'compacted'];
const MAX_REPEATS = 2;

/** Whether each of its servers has done the same twice since its group's last new leader. */
function isRepeat({ outcomes }: Story, outcome: Outcome): boolean {
  if (!ENDLESS.includes(outcome.kind)) return false;
  const earlier = outcomes.slice(0, outcomes.indexOf(outcome));
  const since = earlier.findLastIndex(({ kind, group }) => kind === 'elected' && group === outcome.group);
  const same = earlier.slice(since + 1).filter(({ kind }) => kind === outcome.kind);
  return outcome.nodes.every((id) => same.filter(({ nodes }) => nodes.includes(id)).length >= MAX_REPEATS);
}

/** `own` has the responses to the reader's new commands. They and a pause bring out all that has waited. */
export function storyNews(
  untold: Untold,
  state: StoryState,
  own: readonly StepText[],
  nowMs: number,
): { readonly texts: readonly string[]; readonly untold: Untold } {
  if (state.playing && own.length === 0 && nowMs < untold.dueMs) return { texts: [], untold };
  const others = untold.actions.filter(({ ref }) => !own.some(({ step }) => step === ref.step));
  const past = [...own, ...actionTexts(others, state), ...outcomeTexts(untold.outcomes, state)];
  const present = presentTexts(state);
  const texts = [
    ...past.sort((a, b) => a.step - b.step).map(({ text }) => text),
    ...present.filter((text) => !untold.known.includes(withoutCounts(text))),
  ];
  const dueMs = nowMs + MS_PER_LETTER * widthInLetters(texts.join(' '));
  return { texts, untold: { step: untold.step, actions: [], outcomes: [], known: present.map(withoutCounts), dueMs } };
}

/** Only the last few sentences are said, so that the speech keeps up with the run. */
const MAX_ACTION_SENTENCES = 4;

function actionTexts(all: readonly Action[], state: StoryState): StepText[] {
  const told = actionSentences(all, { isFromSender: createIsFromSender(state.shared, selectShared(state) !== null) });
  const [first] = told;
  const omitted = told.slice(0, -MAX_ACTION_SENTENCES).flatMap(({ actions }) => actions).length;
  return [
    ...(first && omitted > 0 ? [{ ...first, text: t`${count(omitted, 'other action')} came first.` }] : []),
    ...told.slice(-MAX_ACTION_SENTENCES),
  ].map(({ text, actions }) => ({ step: actions[0].ref.step, text }));
}

/** Of more lines than this, only those that matter are said. */
const MAX_SPOKEN_LINES = 5;

/** The newest answer is never merged into a count, because the reader waits for it. */
function outcomeTexts(all: readonly Outcome[], { world }: StoryState): StepText[] {
  const answer = all.findLast(({ kind }) => kind === 'answered' || kind === 'retried');
  const linesOf = (outcomes: readonly Outcome[]): StoryLine[] => storyLines({ outcomes, tallies: {} }, world);
  const lines = linesOf(all.filter((one) => one !== answer));
  const spoken = lines.filter(({ matters }) => matters || lines.length <= MAX_SPOKEN_LINES);
  return [...spoken, ...linesOf(answer ? [answer] : [])].map(({ ref, text }) => ({ step: ref.step, text }));
}

/** Returns the headline, a warning, and what holds up the story's request. A broken guarantee has its own alert. */
function presentTexts({ world, story: { request }, milestones }: StoryState): string[] {
  const { title, detail, violation } = stageCaption({ world, milestones, at: world.now, isPaused: false });
  // A sharded store's reason is always a fault.
  const isWarning = world.setup.shards > 0 || progressWarnings(world).length > 0;
  const caption = violation || scriptCaption(world) !== null ? [] : [title, isWarning ? detail : ''];
  const obstacle = request && requestSteps(request, world).find((step) => step.obstacle)?.obstacle;
  const stuck =
    request && obstacle ? sentences(request.clerk !== null && t`${request.clerk} has no answer yet.`, obstacle) : '';
  return [...caption, stuck].filter(Boolean);
}

/** A text isn't news if only a count has changed, as that of failed elections or finished tasks. */
const withoutCounts = (text: string): string => text.replace(/\b\d+\b/g, '');

/** A move has its own text, which tells its last step and the headline. Only the outcomes on the way there are left to say. */
export function untoldAt(
  untold: Untold,
  state: StoryState,
  { isForward, isMove }: { readonly isForward: boolean; readonly isMove: boolean },
  nowMs: number,
): Untold {
  if (!isForward) return nothingUntold(state);
  const all = withNewEvents(untold, state, nowMs);
  if (!isMove) return all;
  const isAtStep = state.shownAt === state.world.now;
  return { ...nothingUntold(state), outcomes: all.outcomes.filter(({ ref }) => !isAtStep || ref.step < state.step) };
}
