// Tells one episode as rows: its actions, and below them its lines and the steps of its request.

import type { EventRef, NodeId, StepIndex } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Moment } from '../../model/scenario/moment.ts';
import { type Episode, isDefeat, type Outcome, type RequestProgress } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { opTextInQuotes } from '../text/op.ts';
import { arrangeAlone } from './arrange.ts';
import { type ActionContext, actionSentences } from './commandSentences.ts';
import { isOfElection, type StoryLine, storyLines } from './lines.ts';
import { standingText } from './reasons.ts';
import { type RequestStep, requestSteps } from './requestSteps.ts';

export interface StoryRow {
  readonly key: string;
  readonly kind: 'caption' | 'action' | 'line' | 'step' | 'note';
  readonly text: string;
  /** The step from which on it's true. Null for a request's step that is still to come. */
  readonly step: StepIndex | null;
  /** The step that a click shows, if that is an earlier one. */
  readonly target?: StepIndex;
  /** A note's moment can lie between two steps. */
  readonly tick?: Moment['tick'];
  /** The event whose causes explain it. */
  readonly why?: EventRef;
  /** What has become of an action's request. */
  readonly remark?: string;
  /** The number of a request's step. */
  readonly number?: number;
  /** The step that the request has come to. */
  readonly isNext?: boolean;
}

/** `brief` has only what matters, and at least one line. `past` has all lines, and `full` also a request's steps. */
export type Detail = 'brief' | 'past' | 'full';

export function actionRows({ actions, step }: Pick<Episode, 'actions' | 'step'>, context: ActionContext): StoryRow[] {
  return actionSentences(actions, context).map(({ text, actions: own }) => ({
    key: `${step} action ${own[0].ref.step}.${own[0].ref.n}`,
    kind: 'action',
    text,
    step: (own.at(-1) ?? own[0]).ref.step,
  }));
}

/** Returns the rows below an episode's actions. `world` is the one shown. */
export function outcomeRows(episode: Episode, world: World, detail: Detail): StoryRow[] {
  const { request, standing, actions, step } = episode;
  const all = storyLines(episode, world);
  const rowsOf = (lines: readonly StoryLine[]): StoryRow[] => {
    // "Meanwhile" marks the first line of an election that was due before the action, unless that is a defeat which the
    // action may have caused. The mark then doesn't pass to a later line.
    const first = lines.find(({ last }) => isAside(last, episode, world, episode.dueCandidates));
    const isMarked = first && (!isDefeat(first.last) || isAside(first.last, episode, world, episode.unhindered));
    return lines.map((line) => lineRow(step, line, line === first && Boolean(isMarked)));
  };
  if (request && detail === 'full') {
    const rows = withSteps(request, all, world, rowsOf);
    // Below another action, a client's first step says which request it's about.
    const isApart = request.clerk !== null && actions.at(-1)?.op === null;
    return rows.map((row) =>
      isApart && row.number === 1 ? { ...row, text: t`“${opTextInQuotes(request.op)}”: ${row.text}` } : row,
    );
  }
  // A late answer says nothing about a fault or repair, so it doesn't take the place of a line that does.
  const isOwnNews = ({ last, matters }: StoryLine): boolean =>
    hasOnlyRequests(episode) || last.kind !== 'answered' || !matters;
  const hasMajorNews = all.some((line) => line.matters && isOwnNews(line));
  // In brief, a plain answer is a remark on its request.
  const minor = hasMajorNews ? undefined : all.findLast(({ last }) => last.kind !== 'answered');
  const lines = detail === 'brief' ? all.filter((line) => line.matters || line === minor) : all;
  if (lines.some(isOwnNews) || !standing) return rowsOf(lines);
  const text = request?.done.commit ? committedText(request) : standingText(standing);
  const ref = request?.done.commit ?? actions.at(-1)?.ref;
  return [{ key: `${step} standing`, kind: 'line', text, step: ref?.step ?? step }, ...rowsOf(lines)];
}

/**
 * Whether this is an election's outcome that the episode's actions haven't caused, because it's that of `due`
 * candidates. A request causes none.
 */
function isAside(outcome: Outcome, episode: Episode, { setup }: World, due: readonly NodeId[]): boolean {
  if (!isOfElection(outcome)) return false;
  const isForced = 'isForced' in outcome && outcome.isForced;
  const wasDue = !isForced && outcome.nodes.every((id) => due.includes(id));
  return wasDue || (hasOnlyRequests(episode) && setup.shards === 0);
}

const committedText = ({ op }: RequestProgress): string => t`“${opTextInQuotes(op)}” was committed.`;

/** Beside other lines, a client's finished request needs only the line of its answer. */
function withSteps(
  request: RequestProgress,
  all: readonly StoryLine[],
  world: World,
  rowsOf: (lines: readonly StoryLine[]) => StoryRow[],
): StoryRow[] {
  const steps = requestSteps(request, world);
  const isOwn = ({ last }: StoryLine): boolean => 'op' in last && isEqual(last.op, request.op);
  if (request.done.answer)
    return all.every((line) => isOwn(line) && line.last.kind === 'answered') ? stepRows(steps) : rowsOf(all);
  const stuck = steps.findIndex(({ obstacle }) => obstacle !== '');
  // The stuck step says why the request waits, and those after it say nothing.
  const lines = all.filter((line) => stuck < 0 || !isOwn(line) || line.last.kind !== 'waited');
  // An entry without a client has no answer to end its steps, so what happens after its commit stands below them.
  const end = (request.clerk === null && request.done.commit?.step) || Number.POSITIVE_INFINITY;
  const above = lines.filter(({ ref }) => ref.step <= end).length;
  return rowsOf(lines).toSpliced(above, 0, ...stepRows(stuck < 0 ? steps : steps.slice(0, stuck + 1)));
}

function stepRows(steps: readonly RequestStep[]): StoryRow[] {
  const next = steps.at(-1)?.ref ? undefined : steps.find(({ ref }) => ref === null);
  return steps.map((step, i) => ({
    key: `step ${step.kind}`,
    kind: 'step',
    text: step.obstacle ? t`${step.text}. ${step.obstacle}` : step.text,
    step: step.ref?.step ?? null,
    ...(step.ref && { why: step.ref }),
    number: i + 1,
    isNext: step === next,
  }));
}

export const hasOnlyRequests = ({ actions }: Pick<Episode, 'actions'>): boolean =>
  actions.length > 0 && actions.every(({ op }) => op !== null);

function lineRow(episode: StepIndex, { key, text, last, ref }: StoryLine, isMeanwhile: boolean): StoryRow {
  return {
    key: `${episode} ${key}`,
    kind: 'line',
    text: isMeanwhile ? t`Meanwhile: ${text}` : text,
    step: last.ref.step,
    why: last.cause ?? last.ref,
    // After a deletion, the logs no longer show what differed.
    ...(last.kind === 'deleted' && { target: ref.step - 1 }),
  };
}

/** Returns the newest news of an episode, in words that make sense alone. Null if nothing has followed its action. */
export function newestText(episode: Episode, world: World): string | null {
  const { request } = episode;
  const lines = storyLines(arrangeAlone(episode), world);
  const line = lines.toSorted((a, b) => a.last.ref.step - b.last.ref.step).at(-1);
  if (!request || request.done.answer) return line?.text ?? null;
  const steps = stepRows(requestSteps(request, world));
  const next = steps.find(({ isNext }) => isNext);
  const reached = Math.max(episode.step, ...steps.map(({ step }) => step ?? 0));
  if (line && line.last.kind !== 'waited' && line.last.ref.step > reached) return line.text;
  if (!next) return committedText(request);
  const [number, all, step] = [next.number ?? 0, steps.length, next.text];
  return t`“${opTextInQuotes(request.op)}”, step ${number} of ${all}: ${step}`;
}
