// Tells a whole run as blocks of rows, oldest first. A block is an episode, or a series of uneventful ones.

import type { StepIndex } from '../../model/base/ids.ts';
import { at, toArray } from '../../model/base/list.ts';
import { type ClientOp, isKvOp, type Op } from '../../model/kv/kv.ts';
import { isAnswered, isAwaited } from '../../model/kv/requestTrail.ts';
import type { PlacedNote } from '../../model/scenario/moment.ts';
import type { Action, Episode, OutcomeOf, RunStory, Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { arrangeAlone, arrangeEpisodes, isLateAnswer } from './arrange.ts';
import type { ActionContext } from './commandSentences.ts';
import { actionRows, hasOnlyRequests, outcomeRows, type StoryRow } from './episodeRows.ts';
import { isOfElection } from './lines.ts';
import { weightOf } from './outcomeTexts.ts';
import { answerText } from './requestSteps.ts';

export interface StoryBlock {
  /** The step of its first action, which is also its key. */
  readonly step: StepIndex;
  readonly actions: readonly StoryRow[];
  readonly rows: readonly StoryRow[];
  /** Null if opening it would show nothing more. */
  readonly isOpen: boolean | null;
  /** The number of earlier actions that aren't shown. */
  readonly skips: number;
}

export interface StorySource extends Omit<RunStory, 'story'>, Omit<ActionContext, 'hasLeftQueue'> {
  readonly story: Story;
  readonly world: World;
  readonly notes: readonly PlacedNote[];
  /** It's an excerpt that begins after the run's start. */
  readonly lacksStart?: boolean;
}

type Answer = OutcomeOf<'answered' | 'retried'>;
type Series = readonly [Episode, ...Episode[]];

const idOf = ({ clientId, requestId }: ClientOp): string => `${clientId} ${requestId}`;
const isClientOp = (op: Op | null): op is ClientOp => op !== null && 'clientId' in op;

/** A request to the shard controller moves shards, so it joins no series. */
const isSmall = ({ op }: Action): boolean => op !== null && isKvOp(op);

const isRandom = ({ actions }: Pick<Episode, 'actions'>): boolean =>
  actions.length > 0 && actions.every(({ by }) => by === 'nemesis');

const isRoutine = ({ outcomes }: Episode): boolean =>
  outcomes.every((outcome) => weightOf(outcome.kind) === 'minor' && !isLateAnswer(outcome));

const earlierEpisodes = ({ episodes, story }: StorySource): Episode[] =>
  toArray(episodes).filter(({ step }) => step < story.step);

/** Joins neighbours of the same kind, unless that is null or a note stands between them. */
function seriesOf<T extends Pick<Episode, 'step'>>(
  episodes: readonly T[],
  kindOf: (episode: T) => string | null,
  notes: readonly PlacedNote[],
): [T, ...T[]][] {
  const all: [T, ...T[]][] = [];
  let lastKind: string | null = null;
  for (const episode of episodes) {
    const [last, kind] = [all.at(-1), kindOf(episode)];
    const hasNote = last && notes.some(({ step }) => step >= last[0].step && step < episode.step);
    if (last && kind !== null && kind === lastKind && !hasNote) last.push(episode);
    else all.push([episode]);
    lastKind = kind;
  }
  return all;
}

function actionContext(source: StorySource, answerTo: (action: Action) => Answer | undefined): ActionContext {
  const hasLeftQueue = (action: Action): boolean => {
    const { op } = action;
    const clerk = isClientOp(op) ? nodeOf(source.world, op.clientId) : undefined;
    const isPending = isClientOp(op) && clerk?.kind === 'clerk' && clerk.pending?.op.requestId === op.requestId;
    return isPending || answerTo(action) !== undefined;
  };
  return { ...source, hasLeftQueue };
}

function answersIn(episodes: readonly Episode[]): (action: Action) => Answer | undefined {
  const answers = new Map<string, Answer>();
  for (const { outcomes } of episodes)
    for (const one of outcomes) if (one.kind === 'answered' || one.kind === 'retried') answers.set(idOf(one.op), one);
  return ({ op }) => (isClientOp(op) ? answers.get(idOf(op)) : undefined);
}

export const noteRow = ({ step, tick, text }: PlacedNote): StoryRow => ({
  key: `note ${step} ${tick} ${text}`,
  kind: 'note',
  text,
  step,
  tick,
});

/** Puts the notes from step `from` to before step `to` among the rows. */
function withNotes(
  rows: readonly StoryRow[],
  notes: readonly PlacedNote[],
  from: StepIndex,
  to: StepIndex,
): StoryRow[] {
  const all = [...rows];
  for (const note of notes.filter(({ step }) => step >= from && step < to)) {
    const next = all.findIndex(({ kind, step }) => kind !== 'action' && step !== null && step > note.step);
    all.splice(next < 0 ? all.length : next, 0, noteRow(note));
  }
  return all;
}

function openingRows({ actions, step }: Episode, { story, episodes, lacksStart }: StorySource): StoryRow[] {
  if (lacksStart || step > (at(episodes, 0)?.step ?? step)) return [];
  const text = story.opening ? t`The servers began with the drawn logs.` : t`The run began.`;
  return actions.length > 0 ? [] : [{ key: 'start', kind: 'action', text, step }];
}

function randomRow(series: readonly [Pick<Episode, 'step' | 'actions'>, ...Pick<Episode, 'actions'>[]]): StoryRow {
  const { step } = series[0];
  const actions = series.flatMap((one) => one.actions);
  const text = t`${actions.length} random faults and repairs happened.`;
  return { key: `${step} random`, kind: 'action', text, step: actions.at(-1)?.ref.step ?? step };
}

/** Returns all that a shrunk series tells: the answers that earlier requests refer to. */
function lateAnswerRows(series: Series, world: World): StoryRow[] {
  const outcomes = series.flatMap((episode) => episode.outcomes.filter(isLateAnswer));
  return outcomes.length > 0 ? outcomeRows({ ...series[0], standing: null, outcomes }, world, 'brief') : [];
}

/**
 * Returns the blocks before the current one, shrunk unless their step is in `opened`. Only the last `limit` are told, and those with
 * a note or a bug.
 */
export function earlierBlocks(source: StorySource, opened: ReadonlySet<StepIndex>, limit: number): StoryBlock[] {
  const { story, world, notes } = source;
  const episodes = arrangeEpisodes([...earlierEpisodes(source), story]).slice(0, -1);
  const answerTo = answersIn([...episodes, story]);
  const context = actionContext(source, answerTo);
  const isPlain = (episode: Episode): boolean =>
    hasOnlyRequests(episode) &&
    isRoutine(episode) &&
    (episode.request?.clerk === null
      ? episode.request.done.commit !== undefined
      : episode.actions.every((one) => isSmall(one) && answerTo(one)?.kind === 'answered' && answerTo(one)?.result.ok));
  const allActions = [...episodes, story].flatMap((episode) => episode.actions);
  const nextSteps = new Map(allActions.map((one, i) => [one, allActions[i + 1]?.ref.step]));
  /** Whether an answer to these actions has its line below a later action. */
  const isBelow = (answer: Answer | undefined, actions: readonly Action[]): boolean =>
    answer !== undefined &&
    isLateAnswer(answer) &&
    answer.ref.step >= (nextSteps.get(actions.at(-1) as Action) ?? Number.POSITIVE_INFINITY);
  const countAnswersBelow = (actions: readonly Action[]): number =>
    actions.map(answerTo).filter((answer) => isBelow(answer, actions)).length;
  // A series has one remark, so requests that are answered below don't join those that were answered at once.
  const kindOf = (episode: Episode): string | null => {
    if (isRandom(episode)) return 'random';
    return isPlain(episode) ? `${episode.actions[0]?.command.type} ${countAnswersBelow(episode.actions) > 0}` : null;
  };

  /** For answered requests of which only some have a line below. "Here" means before the next fault or repair. */
  function mixedRemark(actions: readonly Action[], below: number): string {
    const sent = actions.at(-1)?.ref.step ?? 0;
    const next = allActions.find(({ op, ref }) => op === null && ref.step > sent);
    const isHere = (answer: Answer | undefined): boolean =>
      answer !== undefined && !isBelow(answer, actions) && answer.ref.step < (next?.ref.step ?? Infinity);
    const here = actions.map(answerTo).filter(isHere).length;
    return here + below === actions.length
      ? t`${here} answered here, ${below} below`
      : t`all answered, ${below} of them below`;
  }

  /** Says what has become of the requests of one sentence, unless the lines of their own block do. */
  function remarkOf(actions: readonly Action[], hasAllLines: boolean): string {
    const [answer, ...others] = actions.map(answerTo);
    const ops = actions.map(({ op }) => op).filter(isClientOp);
    const below = countAnswersBelow(actions);
    if (ops.some((op) => isAwaited(world, op))) {
      const answered = ops.filter((op) => isAnswered(world, op)).length;
      if (below > 0 && below < answered) return t`${answered} of ${ops.length} answered, partly below`;
      if (below > 0) return t`${answered} of ${ops.length} answered, see below`;
      return answered === 0 ? t`no answer yet` : t`${answered} of ${ops.length} answered`;
    }
    if (!answer || others.includes(undefined)) return '';
    if (below > 0) return below < ops.length ? mixedRemark(actions, below) : t`answered below`;
    const hasLine = (told: Answer | undefined): boolean =>
      told !== undefined && (hasAllLines || told.kind === 'retried' || isLateAnswer(told));
    if ([answer, ...others].every(hasLine)) return '';
    return others.length > 0 ? t`all answered` : answerText(answer.op, answer.result);
  }

  function headingOf(series: Series, hasAllLines = false): StoryRow[] {
    const [first] = series;
    if (series.length > 1 && isRandom(first)) return [randomRow(series)];
    const actions = series.flatMap((one) => one.actions);
    const rows = actionRows({ step: first.step, actions }, context).map((row, i, all) => {
      const own = actions.filter(({ ref }) => ref.step > (all[i - 1]?.step ?? 0) && ref.step <= (row.step ?? 0));
      const isCommitted = first.request?.clerk === null && isPlain(first);
      return { ...row, remark: isCommitted ? t`committed [as remark]` : remarkOf(own, hasAllLines) };
    });
    return [...openingRows(first, source), ...rows];
  }

  function bodyOf(series: Series, isOpen: boolean): StoryRow[] {
    const [first] = series;
    if (series.length > 1)
      return isOpen
        ? series.flatMap((one) => [...headingOf([one]), ...bodyOf([one], !isPlain(one))])
        : lateAnswerRows(series, world);
    if (isOpen) return outcomeRows(first, world, 'past');
    // The remark has the answer.
    const areAnswered = hasOnlyRequests(first) && first.actions.every(answerTo);
    const rows = outcomeRows(first, world, 'brief');
    return isPlain(first) || (areAnswered && isRoutine(first)) ? [] : rows;
  }

  const hasNews = ({ step, actions, outcomes }: Episode, i: number): boolean =>
    actions.length + outcomes.length > 0 ||
    (i === 0 && story.opening !== null && !source.lacksStart) ||
    hasNote(i === 0 ? 0 : step, (episodes[i + 1] ?? story).step);
  const hasNote = (from: StepIndex, to: StepIndex): boolean => notes.some(({ step }) => step >= from && step < to);
  const all = seriesOf(episodes.filter(hasNews), kindOf, notes);
  let skips = 0;
  return all.flatMap((series, i) => {
    const [{ step, actions }] = series;
    const end = (all[i + 1]?.[0] ?? story).step;
    if (i < all.length - limit && !hasNote(step, end) && !actions.some(({ command }) => command.type === 'bug')) {
      skips += series.reduce((sum, one) => sum + Math.max(1, one.actions.length), 0);
      return [];
    }
    const isOpen = opened.has(step);
    const rows = bodyOf(series, isOpen);
    const hasMore = isOpen || series.length > 1 || bodyOf(series, true).length > rows.length;
    const block = {
      step,
      actions: headingOf(series, isOpen && series.length === 1),
      rows: withNotes(rows, notes, step, end),
      skips,
    };
    skips = 0;
    return { ...block, isOpen: hasMore ? isOpen : null };
  });
}

/** Returns the block of the last action, told in full. `notes` must end at the moment shown. */
export function currentBlock(source: StorySource): StoryBlock {
  const [episode = source.story] = arrangeEpisodes([source.story]);
  return fullBlock(episode, source);
}

function fullBlock(episode: Episode, source: StorySource): StoryBlock {
  const { story, world, notes } = source;
  const rows = withNotes(outcomeRows(episode, world, 'full'), notes, story.step, Number.POSITIVE_INFINITY);
  // A cluster that has only just been made needs no word about that.
  const opening = rows.length > 0 || story.opening ? openingRows(story, source) : [];
  const actions = [...opening, ...actionRows(episode, actionContext(source, answersIn([story])))];
  return { step: story.step, actions, rows, isOpen: null, skips: 0 };
}

const MAX_STAGE_ACTIONS = 2;

export interface StageBlock extends StoryBlock {
  /** The keys of the rows that matter most. The others give way first if the stage is short of room. */
  readonly major: readonly string[];
}

/** Returns the current block for the stage. A fault stays named there while requests follow it during its election. */
export function stageBlock(source: StorySource): StageBlock {
  const story = arrangeAlone(source.story);
  const block = fullBlock(story, { ...source, notes: [] });
  const needsFault = hasOnlyRequests(story) && story.outcomes.some(isOfElection);
  const fault = needsFault ? earlierEpisodes(source).findLast((one) => !hasOnlyRequests(one)) : undefined;
  const actions = [...(fault ? actionRows(fault, source).slice(-1) : []), ...block.actions].slice(-MAX_STAGE_ACTIONS);
  const lines = outcomeRows(story, source.world, 'brief');
  const latestStep = block.rows.find(({ isNext }) => isNext) ?? block.rows.findLast(({ kind }) => kind === 'step');
  return { ...block, actions, major: [...lines, ...(latestStep ? [latestStep] : [])].map(({ key }) => key) };
}

/** Returns the first `limit` actions and notes after `step`, as far as the run has been played. `notes` must begin there. */
export function laterRows(source: StorySource, step: StepIndex, limit: number): StoryRow[] {
  const { episodes, lastEpisode, story, notes } = source;
  const played = lastEpisode ? [...toArray(episodes), lastEpisode] : [];
  const later = arrangeEpisodes(played.filter((episode) => episode.step >= story.step))
    .map((one) => ({ step: one.step, actions: one.actions.filter(({ ref }) => ref.step > step) }))
    .filter(({ actions }) => actions.length > 0);
  const rows = seriesOf(later, kindOfActions, notes)
    .slice(0, limit)
    .flatMap((series) => seriesRows(series, source));
  return [...rows, ...notes.map(noteRow)].sort((a, b) => (a.step ?? 0) - (b.step ?? 0));
}

/** A question is often about one of a few requests, so up to so many in a row are each named. */
const NAMED_REQUESTS = 3;

/** Returns all actions so far as one block, without anything that has followed them. */
export function actionsBlock(source: StorySource): Pick<StoryBlock, 'actions' | 'rows'> {
  const episodes = arrangeEpisodes([...earlierEpisodes(source), source.story]);
  const context = actionContext(source, answersIn(episodes));
  const acted = episodes.filter(({ actions }) => actions.length > 0);
  const rows = seriesOf(acted, kindOfActions, []).flatMap((series) => {
    const actions = series.flatMap((one) => one.actions);
    return hasOnlyRequests({ actions }) && actions.length <= NAMED_REQUESTS
      ? actions.flatMap((one) => actionRows({ step: series[0].step, actions: [one] }, context))
      : seriesRows(series, context);
  });
  const opening = source.story.opening || rows.length === 0 ? openingRows(episodes[0] ?? source.story, source) : [];
  return { actions: [...opening, ...rows], rows: [] };
}

type Acted = Pick<Episode, 'step' | 'actions'>;

const kindOfActions = (one: Acted): string | null =>
  isRandom(one) ? 'random' : hasOnlyRequests(one) ? 'requests' : null;

const seriesRows = (series: readonly [Acted, ...Acted[]], context: ActionContext): StoryRow[] =>
  series.length > 1 && isRandom(series[0])
    ? [randomRow(series)]
    : actionRows({ step: series[0].step, actions: series.flatMap(({ actions }) => actions) }, context);
