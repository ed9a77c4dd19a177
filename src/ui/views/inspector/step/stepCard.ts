// Computes the rows of a step's card: what set the step off, what it changed, and what it sent.
import type { NodeId } from '../../../../model/base/ids.ts';
import type { Event, EventOf } from '../../../../model/event.ts';
import { isInHistory, nextStatement } from '../../../../model/scenario/director.ts';
import type { Statement } from '../../../../model/scenario/scenario.ts';
import { eventsOfStep, findActor } from '../../../../model/stepEvents.ts';
import { printAction } from '../../../../scenario/print.ts';
import { printCommand } from '../../../../scenario/printCommand.ts';
import { later, t, type Untranslated } from '../../../../translations/translate.ts';
import { durationText } from '../../../../wording/text/amounts.ts';
import type { LastStep } from '../useLastStep.ts';
import { findChanges, type ProcessChanges, type RecordedData } from './stepChanges.ts';
import { groupMessages, type MessageGroup } from './stepMessages.ts';

/** What sets a step off in place of a message, such as a timer or a line of the script. */
export interface Occasion {
  readonly label: string;
  readonly text: string;
  /** The text is in the scenario language. */
  readonly isCode?: true;
}

export interface StepCard {
  /** The events of this step alone. */
  readonly events: readonly Event[];
  /** The process that takes the step; null if none does, or several. */
  readonly actor: NodeId | null;
  readonly occasion: Occasion | null;
  readonly got: readonly MessageGroup[];
  /** Messages that have reached a paused process. */
  readonly held: readonly MessageGroup[];
  readonly changed: readonly ProcessChanges[];
  readonly sent: readonly MessageGroup[];
  readonly lost: readonly MessageGroup[];
}

/** `recording` is null in a simulated run. */
export function buildStepCard(last: LastStep, recording: RecordedData | null): StepCard {
  const events = eventsOfStep(last.events, last.world.step);
  const step = { ...last, events };
  const isRecording = recording !== null;
  const changed = findChanges(step, recording);
  return {
    events,
    actor: findActor(events, isRecording ? changed.map(({ id }) => id) : []),
    occasion: isRecording || last.world.step === 0 ? null : findOccasion(step),
    got: groupMessages(step, 'MessageDelivered', isRecording),
    held: groupMessages(step, 'MessageHeld', isRecording),
    changed,
    sent: groupMessages(step, 'MessageSent', isRecording),
    lost: groupMessages(step, 'MessageLost', isRecording),
  };
}

const TIMERS: Readonly<Record<EventOf<'TimerFired'>['timer'], Untranslated>> = {
  election: later`election timeout`,
  quorum: later`check for a majority`,
  heartbeat: later`heartbeat`,
  mover: later`check for shards to move`,
  retry: later`retry`,
  load: later`next request`,
  ask: later`next request`,
};

function findOccasion(step: LastStep): Occasion | null {
  const [first] = step.events;
  if (first && 'command' in first && first.line <= 0)
    return { label: t`command [as label]`, text: firstLine(printCommand(first.command)), isCode: true };
  const statement = statementRun(step);
  if (statement) return { label: t`line ${statement.line}`, text: statementText(statement), isCode: true };
  switch (first?.type) {
    case 'TimerFired': {
      const timer = t(TIMERS[first.timer]);
      const waited = first.at - first.armedAt;
      return { label: t`timer [as label]`, text: waited === 0 ? timer : t`${timer}, after ${durationText(waited)}` };
    }
    case 'WriteDone':
      return { label: t`disk`, text: t`a write has finished` };
    case 'WriteFailed':
      return { label: t`disk`, text: t`a write has failed` };
    case 'CallFailed':
      return { label: t`got [as label]`, text: t`no answer from ${first.server}` };
    default:
      return null;
  }
}

/** Returns the statement that the script ran in this step. Events don't tell, because a line such as `wait` has none. */
function statementRun({ before: { director, script }, world }: LastStep): Statement | undefined {
  if (director.wakeAt > world.now || director === world.director) return undefined;
  return isInHistory(director, script) ? script[0] : nextStatement(director, script);
}

/** Leaves out a caption's words, which the stage shows. */
function statementText({ action }: Statement): string {
  return action.do === 'note' || 'about' in action ? `${action.do} …` : firstLine(printAction(action).join('\n'));
}

const firstLine = (code: string): string => code.replace(/\n.*/s, ' …');
