// Notes the arrival of a message that a command has delayed or duplicated. A network's own copies are too many to be news.

import { isEqual } from '../../model/base/isEqual.ts';
import type { EventOf } from '../../model/event.ts';
import { type Envelope, messageId } from '../../model/network/message.ts';
import type { Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { outcomeAt, refOf, type Step, withOutcomes } from './outcomes.ts';

/** Remembers a copy that a command has made. */
export function afterCopying(story: Story, { envelope, cause }: EventOf<'MessageDuplicated'>, { events }: Step): Story {
  // The network copies a message as part of sending it, so the two events have the same cause.
  const sending = events.find((event) => isEqual(refOf(event), envelope.cause));
  if (sending && isEqual(sending.cause, cause)) return story;
  return { ...story, copies: [...story.copies, messageId(envelope)] };
}

/** Forgets a copy that has arrived, or is lost. */
export function withoutCopy(story: Story, envelope: Envelope): Story {
  if (envelope.copy === 0 || !story.copies.includes(messageId(envelope))) return story;
  return { ...story, copies: story.copies.filter((id) => id !== messageId(envelope)) };
}

export function afterArrival(story: Story, event: EventOf<'MessageSent' | 'MessageDelivered'>, world: World): Story {
  const { envelope, reaction } = event;
  if (!reaction || (envelope.delayedBy === undefined && !story.copies.includes(messageId(envelope)))) return story;
  const outcome = outcomeAt(world, event, [envelope.to], { kind: 'arrived', envelope, reaction });
  return withOutcomes(withoutCopy(story, envelope), outcome);
}
