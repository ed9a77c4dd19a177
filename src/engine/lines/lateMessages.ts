// Finds the messages that outlast a fault. The network decides a message's fate when it's due, so one that was sent into a cut, or
// to a crashed server, arrives if the fault ends before that.

import type { NodeId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { type Envelope, messageId } from '../../model/network/message.ts';
import { scriptMessageKind } from '../../model/network/messageTraits.ts';
import { canReach } from '../../model/network/reach.ts';
import { nodeOf, type World } from '../../model/world.ts';
import type { LateMessages } from '../../wire/lines.ts';

const isDown = (world: World, id: NodeId): boolean => nodeOf(world, id)?.health === 'down';

const isBlocked = (world: World, envelope: Envelope): boolean =>
  !canReach(world, envelope.from, envelope.to) || isDown(world, envelope.to);

interface LateMessageWatch {
  onStep(events: readonly Event[], world: World): void;
  /** A line has led from one world to the other. */
  onLine(line: number, before: World, after: World): void;
  readonly byLine: ReadonlyMap<number, LateMessages>;
}

export function watchLateMessages(): LateMessageWatch {
  /** The messages in flight that were sent during a fault, with the line that has ended it. */
  const inFlight = new Map<string, { readonly envelope: Envelope; readonly wasCut: boolean; line: number | null }>();
  const byLine = new Map<number, LateMessages>();

  function arrive(line: number, { message, from, to }: Envelope, { now }: World): void {
    const { total = 0, first = { type: message.type, from, to, at: now } } = byLine.get(line) ?? {};
    byLine.set(line, { total: total + 1, first });
  }

  return {
    byLine,
    onStep(events, world) {
      for (const event of events) {
        if (event.type === 'MessageSent') {
          const { envelope } = event;
          if (isBlocked(world, envelope) && scriptMessageKind(envelope.message) !== 'heartbeat')
            inFlight.set(messageId(envelope), {
              envelope,
              wasCut: !canReach(world, envelope.from, envelope.to),
              line: null,
            });
        } else if (inFlight.size > 0 && (event.type === 'MessageDelivered' || event.type === 'MessageLost')) {
          const id = messageId(event.envelope);
          const { line, wasCut } = inFlight.get(id) ?? {};
          // It's no surprise that a restarted server hears from a running one.
          const isSurprise = wasCut || isDown(world, event.envelope.from);
          if (line && isSurprise && event.type === 'MessageDelivered') arrive(line, event.envelope, world);
          inFlight.delete(id);
        }
      }
    },
    onLine(line, before, after) {
      for (const message of inFlight.values())
        if (isBlocked(before, message.envelope) && !isBlocked(after, message.envelope)) message.line = line;
    },
  };
}
