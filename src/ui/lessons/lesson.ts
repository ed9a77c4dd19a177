// Derives a lesson's state from its run: the current text, the reader's options and the progress.

import type { StepIndex } from '../../model/base/ids.ts';
import { type Director, isAsWritten, isGoalOpen, type LessonStop, stopsOf } from '../../model/scenario/director.ts';
import type { Statement, StopAction } from '../../model/scenario/scenario.ts';
import { LESSON_STOP_KINDS, type Milestone, type MilestoneKind } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { KEY_EVENTS } from '../session/playbackStops.ts';

/** The kinds of milestones at which a lesson waits for its reader. */
export const LESSON_WAIT_KINDS: readonly MilestoneKind[] = [...LESSON_STOP_KINDS, 'answer', 'reached'];

/** The kinds of milestones at which an ordinary scenario shows a caption. */
const CAPTIONS: readonly MilestoneKind[] = ['note', 'violation', 'failure', 'end'];

/** Returns the milestone kinds at which a presented scenario pauses: its captions, or else all key events. */
export function presentationPauseKinds(
  script: readonly Statement[],
  director: Director,
  forward: boolean,
): readonly MilestoneKind[] {
  const has = (lines: readonly Statement[], ...kinds: string[]) =>
    lines.some(({ action }) => kinds.includes(action.do));
  const isDescribed = isAsWritten(director) && has(script, 'note');
  const ahead = script.slice(director.frames[0]?.offset ?? script.length);
  return isDescribed && (!forward || has(ahead, 'note', 'end')) ? CAPTIONS : KEY_EVENTS;
}

/**
 * free: the run isn't a lesson. intro: before the first stop. read: at a text. ask: at an open question. answered: the answer is
 * shown. act: at an open goal. solved: one move has solved the goal, and the run is on its way to the next stop.
 * reached: any other goal is reached. left: the reader has changed the run, so the lesson no longer applies.
 */
export type LessonPhase = 'free' | 'intro' | 'read' | 'ask' | 'answered' | 'act' | 'solved' | 'reached' | 'left';

export interface LessonState {
  readonly phase: LessonPhase;
  /** The last lesson stop that the run has reached. */
  readonly stop: LessonStop | null;
  /** How many stops the lesson has. */
  readonly total: number;
  /** True if the lesson or scenario has shown its last text. */
  readonly isOver: boolean;
}

/** `isSolved` comes from `selectIsGoalSolved`, because a world doesn't have the reader's commands. */
export function lessonState({ director }: Pick<World, 'director'>, total: number, isSolved = false): LessonState {
  const { stop, handStep } = director;
  const phase = total === 0 ? 'free' : handStep === null ? phaseOf(stop, isGoalOpen(director), isSolved) : 'left';
  const isStopDone = phase === 'read' || phase === 'answered' || phase === 'reached';
  const isOver = phase === 'free' ? director.ended && handStep === null : isStopDone && stop?.number === total;
  return { phase, stop, total, isOver };
}

function phaseOf(stop: LessonStop | null, isOpen: boolean, isSolved: boolean): LessonPhase {
  if (stop === null) return 'intro';
  if (stop.action.do === 'stop') return 'read';
  if (stop.action.do === 'question') return stop.right === null ? 'ask' : 'answered';
  if (isSolved) return 'solved';
  return isOpen ? 'act' : 'reached';
}

/** Returns the stop that playback leads to. Null while a question or goal is open, because the next text could give it away. */
export function comingStop({ phase, stop }: LessonState, script: readonly Statement[]): StopAction | null {
  if (phase === 'free' || phase === 'left' || phase === 'ask' || phase === 'act') return null;
  return stopsOf(script)[stop?.number ?? 0] ?? null;
}

/** Returns a lesson's text, untranslated: a note since the last stop, or else the text of the coming or the last stop. */
export function lessonText({ caption, stop }: Director, coming: StopAction | null): string | null {
  const note = caption === stop?.action.text ? null : caption;
  if (coming) return note ?? coming.text;
  return stop?.action.do === 'question' ? stop.action.text : caption;
}

/** Whether the run is moving between lesson stops, where no text describes it. The lesson's last text stays visible. */
export function isBetweenStops({ phase, stop, isOver }: LessonState, { now }: Pick<World, 'now'>): boolean {
  return (phase === 'intro' || (phase === 'read' && !isOver)) && now > (stop?.at ?? 0);
}

/** Returns the label of the lesson's forward button. `hints` is the number of hints that the reader has seen. */
export function forwardButtonLabel({ phase, stop, isOver }: LessonState, hints: number, playing: boolean): string {
  if (phase === 'left') return t`Back to the lesson`;
  if (phase === 'free' && isOver) return t`Start again`;
  if (stop?.action.do === 'goal' && phase === 'act') {
    const { length } = stop.action.hints;
    return hints < length ? t`Hint` : hints > length && playing ? t`Skip [as in a lesson]` : t`Show me`;
  }
  if (playing) return t`Skip [as in a lesson]`;
  if (phase === 'ask') return t`Show the answer`;
  return isOver ? t`Next [as in a lesson]` : t`Continue [as in a lesson]`;
}

/** Returns the step of the last milestone of these kinds before `step`, or 0. The Back button goes there. */
export function previousMilestoneStep(
  kinds: readonly MilestoneKind[],
  step: StepIndex,
  milestones: readonly Milestone[],
): StepIndex {
  return milestones.findLast((one) => kinds.includes(one.kind) && one.step < step)?.step ?? 0;
}
