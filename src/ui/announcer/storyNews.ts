// What a screen reader hears of Play's story: each outcome once, and never faster than it can be spoken. What happens meanwhile
// waits, and shares lines as it does on the stage.
import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { EventOf } from '../../model/event.ts';
import { type Action, isDefeat, type Outcome, type OutcomeKind, type Story } from '../../model/story.ts';
import { t } from '../../translations/translate.ts';
import { progressWarnings } from '../../wording/captions/progressWarnings.ts';
import { scriptCaption } from '../../wording/captions/scriptCaption.ts';
import { stageCaption } from '../../wording/captions/stageCaption.ts';
import { type ActionContext, actionSentences } from '../../wording/story/commandSentences.ts';
import { type StoryLine, storyLines } from '../../wording/story/lines.ts';
import { outcomesText } from '../../wording/story/outcomeTexts.ts';
import { requestSteps } from '../../wording/story/requestSteps.ts';
import { count, sentences } from '../../wording/text/richText.ts';
import { hasStory, type StoryState } from '../store/freePlay.ts';
import { selectUserCommands } from '../store/selectors.ts';
import { createIsFromSender } from '../store/shared.ts';
import type { PageState } from '../store/store.ts';
import { widthInLetters } from '../theme/textWidth.ts';
import { decisionText } from './runTexts.ts';

/** What has happened up to `step`, and hasn't been said. It outlasts the story that it came from. */
export interface Untold {
  readonly step: StepIndex;
  readonly actions: readonly Action[];
  readonly outcomes: readonly Outcome[];
  /** For each server, the step of the episode under which the story has its latest defeat. */
  readonly losers: Readonly<Record<NodeId, StepIndex>>;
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
  return {
    step: state.step,
    actions: [],
    outcomes: [],
    losers: state.story ? findLosers(state.story) : {},
    known,
    dueMs: 0,
  };
}

function findLosers({ outcomes, step }: Story): Untold['losers'] {
  return Object.fromEntries(
    outcomes.filter(isDefeat).flatMap(({ nodes, home = step }) => nodes.map((id) => [id, home])),
  );
}

/** Adds what has happened since the last call. */
export function withNewEvents(untold: Untold, { story, step }: StoryState, nowMs: number): Untold {
  if (step <= untold.step) return untold;
  const isNew = ({ ref }: Action | Outcome): boolean => ref.step > untold.step;
  // A broken guarantee has its own alert. What holds up the followed request is said as soon as it does.
  const isSaid = (one: Outcome): boolean =>
    one.kind === 'broken' || (one.kind === 'waited' && isEqual(one.op, story.request?.op));
  // A line under an earlier fault counts on for ever, so it's said only when it appears.
  const countsOn = ({ home, nodes }: Outcome): boolean =>
    home !== undefined && nodes.every((id) => untold.losers[id] === home);
  const added = story.outcomes.filter(
    (outcome) => isNew(outcome) && !countsOn(outcome) && !isRepeat(story, outcome) && !isSaid(outcome),
  );
  const isFirst = untold.outcomes.length === 0 && added.length > 0;
  return {
    ...untold,
    step,
    actions: [...untold.actions, ...story.actions.filter(isNew)],
    outcomes: [...untold.outcomes, ...added],
    losers: { ...untold.losers, ...findLosers(story) },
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

/** `commands` are the reader's new ones. They and a pause bring out all that has waited. */
export function storyNews(
  untold: Untold,
  state: StoryState,
  commands: readonly EventOf<'CommandPerformed'>[],
  nowMs: number,
  bugTitle: ActionContext['bugTitle'] = String,
): { readonly texts: readonly string[]; readonly untold: Untold } {
  if (state.playing && commands.length === 0 && nowMs < untold.dueMs) return { texts: [], untold };
  // With nothing to say, this runs in every frame, and finding the sender's actions compares all commands.
  const isFromSender = createIsFromSender(untold.actions.length > 0 ? state.shared : null, selectUserCommands(state));
  const past = [
    ...actionTexts(untold.actions, { isFromSender, bugTitle }),
    ...commands.map((command) => ({ step: command.step, text: decisionText(command, state.events) })),
    ...outcomeTexts(untold.outcomes, state),
  ]
    .sort((a, b) => a.step - b.step)
    .map(({ text }) => text);
  const present = presentTexts(state);
  const known = [...untold.known, withoutCounts(winnersHeadline(untold.outcomes, past))];
  const texts = [...past, ...present.filter((text) => !known.includes(withoutCounts(text)))].filter(Boolean);
  const dueMs = nowMs + MS_PER_LETTER * widthInLetters(texts.join(' '));
  return { texts, untold: { ...untold, actions: [], outcomes: [], known: present.map(withoutCounts), dueMs } };
}

/** Returns the headline that would only repeat the last win, if that has its own sentence in `spoken`. */
function winnersHeadline(outcomes: readonly Outcome[], spoken: readonly string[]): string {
  const win = outcomes.findLast((outcome) => outcome.kind === 'elected');
  if (!win || !spoken.includes(outcomesText([win]))) return '';
  const [id = ''] = win.nodes;
  const { term: currentTerm } = win;
  return t`${id} leads term ${currentTerm}.`;
}

/** Only the last few sentences are said, so that the speech keeps up with the run. */
const MAX_ACTION_SENTENCES = 4;

function actionTexts(all: readonly Action[], context: ActionContext): StepText[] {
  // A hit is told in place of its `next` command, unless that has been said already.
  const fulfilled = new Set(all.map(({ order }) => order?.ref.step));
  const told = actionSentences(
    all.filter(({ ref, order }) => order || !fulfilled.has(ref.step)),
    context,
  );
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
  return {
    ...nothingUntold(state),
    losers: all.losers,
    outcomes: all.outcomes.filter(({ ref }) => !isAtStep || ref.step < state.step),
  };
}
