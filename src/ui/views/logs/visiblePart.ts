// Leaves out the parts of a decision that a lesson's stop doesn't speak of, that would answer its question, or that the ring shows.

import type { LogIndex, MessageId, NodeId } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import { messageId } from '../../../model/network/message.ts';
import { currentPuzzle, type LessonStop } from '../../../model/scenario/director.ts';
import { eventsOfStep } from '../../../model/stepEvents.ts';
import type { ServerNode, World } from '../../../model/world.ts';
import { type Decision, decisionAt, NO_DECISION } from '../../figures/decision.ts';
import { areVerdictsHidden } from '../../figures/hiddenVerdicts.ts';
import type { Selection } from '../../store/store.ts';
import { partAbout } from './stopSubject.ts';

/** With `onlyIndex`, the stop doesn't speak of messages. Then only a decided count of that entry's copies stays. */
export function visiblePart(
  decision: Decision,
  world: World,
  events: readonly Event[],
  onlyIndex?: LogIndex | null,
): Decision {
  const { exchange, tally } = decision;
  // A card would travel by its message's own time, and cover the entries that the next move depends on.
  if (currentPuzzle(world.director)) return NO_DECISION;
  if (areVerdictsHidden(world, events))
    return onlyIndex === undefined && exchange && !exchange.hasArrived && !exchange.lost
      ? { ...NO_DECISION, exchange }
      : NO_DECISION;
  if (onlyIndex === undefined) return decision;
  return tally?.outcome && tally.index === onlyIndex ? { ...NO_DECISION, tally } : NO_DECISION;
}

/** Leaves out what the ring shows: votes, a commit that is withheld, and the two counts of joint consensus. */
export function partBesideRing(decision: Decision): Decision | null {
  const exchange = decision.exchange?.card.kind === 'vote' ? null : decision.exchange;
  const tally = decision.tally?.outcome?.isCommitted && decision.tally.voters !== null ? decision.tally : null;
  return exchange || tally ? { ...decision, exchange, tally, otherVotes: [] } : null;
}

interface TableFocus {
  readonly servers: readonly ServerNode[];
  /** The servers that a lesson's stop names. */
  readonly named: readonly NodeId[];
  /** What a lesson's stop is about. */
  readonly about?: LessonStop['about'] | undefined;
  readonly selection: Selection | null;
  readonly isRecording: boolean;
  readonly hasStory?: boolean | undefined;
  readonly onlyIndex: LogIndex | null | undefined;
  /** The ring beside the table has the step's marks. */
  readonly isStepMarked?: boolean | undefined;
}

/** Returns the decision that a table of logs shows, if any. */
export function shownDecision(world: World, events: readonly Event[], focus: TableFocus): Decision | null {
  const { servers, named, about, selection, isRecording, hasStory, onlyIndex } = focus;
  const nodes = selection?.kind === 'node' ? [selection.id] : named;
  const message = selection?.kind === 'message' ? selection.id : null;
  // What the reader has selected comes before the step's message and the stop's subject.
  const isChosen = selection?.kind === 'node' || message !== null;
  // In a recording, the receiver decides in a later step than the arrival, so the arrival has no verdict to show.
  const arrived = focus.isStepMarked && !isChosen && !isRecording ? findArrivedMessage(world, events) : undefined;
  const whole = decisionAt(world, events, { servers, nodes, message, isRecording, hasStory, arrived });
  const visible = visiblePart(whole, world, events, onlyIndex);
  const decision = about && !isChosen ? partAbout(visible, { about, named, servers }) : visible;
  return decision.exchange || decision.tally ? decision : null;
}

function findArrivedMessage(world: World, events: readonly Event[]): MessageId | undefined {
  const arrival = eventsOfStep(events, world.step).find((event) => event.type === 'MessageDelivered');
  return arrival?.type === 'MessageDelivered' ? messageId(arrival.envelope) : undefined;
}
