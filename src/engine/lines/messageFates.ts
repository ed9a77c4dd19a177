// Follows the messages that `next` commands have hit, until they arrive or are lost.

import type { Tick } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import type { Envelope } from '../../model/network/message.ts';
import { canArrive } from '../../model/network/reach.ts';
import type { MessageFate } from '../../model/scenario/messageHit.ts';
import { isLostAtCut, nodeOf, type World } from '../../model/world.ts';

interface FateWatch {
  /** Call it before `onEvent` gets the event of the hit, which may be the message's end too. */
  follow(envelope: Envelope): void;
  onEvent(event: Event & { readonly envelope: Envelope }): void;
  /** Call it before each step's events. `world` has lasted until the time `now`. */
  onTime(world: World, now: Tick): void;
  fateOf(envelope: Envelope): MessageFate;
}

/** Unlike `messageId`, this tells apart the messages of two steps in one ms. */
export const sendingKey = ({ cause, copy }: Envelope): string => `${cause.step}.${cause.n}*${copy}`;

/** A leader updates `leaderCommit` and `round` whenever it sends the same entries again. */
const contentOf = ({ message }: Envelope): string => JSON.stringify({ ...message, leaderCommit: 0, round: 0 });

/** A copy that the network has made is no resend. */
function isResend(later: Envelope, first: Envelope): boolean {
  const isAlike = later.from === first.from && later.to === first.to && later.message.type === first.message.type;
  return isAlike && later.cause.step > first.cause.step && contentOf(later) === contentOf(first);
}

/** Returns what would stop a message that is due now. */
function findBarrier(world: World, envelope: Envelope): MessageFate['barrier'] {
  if (nodeOf(world, envelope.to)?.health === 'down') return 'down';
  if (canArrive(world, envelope)) return undefined;
  return isLostAtCut(world, envelope) ? 'cut' : 'loss';
}

export function watchMessageFates(): FateWatch {
  const fates = new Map<string, MessageFate>();
  const open = new Map<string, Envelope>();
  /** The dropped messages that wouldn't be due yet. */
  const dropped = new Set<Envelope>();
  const note = (id: string, news: MessageFate): void => void fates.set(id, { ...fates.get(id), ...news });

  return {
    follow: (envelope) => void open.set(sendingKey(envelope), envelope),
    fateOf: (envelope) => fates.get(sendingKey(envelope)) ?? {},
    onTime(world, now) {
      for (const envelope of dropped) {
        if (envelope.deliverAt >= now) continue;
        const barrier = findBarrier(world, envelope);
        if (barrier) note(sendingKey(envelope), { barrier });
        dropped.delete(envelope);
      }
    },
    onEvent(event) {
      if (open.size === 0 || event.type === 'MessageSent') return;
      const { envelope, step, at } = event;
      const id = sendingKey(envelope);
      if (event.type === 'MessageDelivered')
        for (const [other, first] of open)
          if (!fates.get(other)?.resend && isResend(envelope, first)) note(other, { resend: { step, at } });
      if (!open.has(id)) return;
      if (event.type === 'MessageHeld') note(id, { held: { step, at } });
      if (event.type === 'MessageLost') note(id, { lost: { step, at, reason: event.reason } });
      if (event.type === 'MessageLost' && event.reason === 'dropped' && envelope.deliverAt > at) dropped.add(envelope);
      if (event.type === 'MessageDelivered')
        note(id, { arrived: { step, at, ...(event.reaction && { reaction: event.reaction }) } });
      if (event.type === 'MessageLost' || event.type === 'MessageDelivered') open.delete(id);
    },
  };
}
