// What a command does to one message: drop, duplicate, deliver or delay it. A message that hasn't been sent yet is awaited.
import type { MessageCommand } from '../../model/command.ts';
import { type Envelope, messageId } from '../../model/message.ts';
import { kindOf } from '../../model/messageTraits.ts';
import type { AwaitedMessage } from '../../model/world.ts';
import { latest, note } from '../base/recorder.ts';
import { isBefore, nextCopy } from '../sim/bus.ts';
import { failed } from './calls.ts';
import { deliver } from './deliver.ts';
import { type Draft, post } from './draft.ts';
import type { Outcome } from './links.ts';
import { resolveAll, type Scene } from './selectors.ts';

/** Carries out a command on a message that is on its way, or remembers it for the next one. */
export function onMessage(draft: Draft, command: MessageCommand, scene: Scene): Outcome {
  const { message } = command;
  if (typeof message === 'string') {
    const envelope = firstOf(draft, (e) => messageId(e) === message);
    if (!envelope) return { ignored: { code: 'no-such-message', message } };
    act(draft, command, envelope);
    return { nodes: [envelope.from, envelope.to] };
  }
  const from = resolveAll(scene, message.from);
  const to = resolveAll(scene, message.to, from);
  if (from.length === 0 || to.length === 0) return { ignored: { code: 'nobody' } };
  const awaited: AwaitedMessage = { command, kind: message.next, from, to, cause: latest(draft) };
  const envelope = firstOf(draft, (e) => isAwaited(awaited, e));
  if (envelope) act(draft, command, envelope);
  else draft.world.nextMessages = [...(draft.world.nextMessages ?? []), awaited];
  return { nodes: [...from, ...to] };
}

/** Carries out the commands that have waited for a message of this step. Each acts on one message. */
export function onNextMessages(draft: Draft): void {
  const { nextMessages } = draft.world;
  if (nextMessages === undefined || draft.posted.length === 0) return;
  const left: AwaitedMessage[] = [];
  for (const awaited of nextMessages) {
    const envelope = firstOf(draft, (e) => isAwaited(awaited, e));
    if (envelope) {
      draft.cause = awaited.cause;
      act(draft, awaited.command, envelope);
    } else left.push(awaited);
  }
  if (left.length > 0) draft.world.nextMessages = left;
  else delete draft.world.nextMessages;
}

function isAwaited({ kind, from, to }: AwaitedMessage, e: Envelope): boolean {
  return (kind === 'message' || kind === kindOf(e.message)) && from.includes(e.from) && to.includes(e.to);
}

/** Of the messages on their way, those that this step sends among them, the first to arrive for which this is true. */
function firstOf({ world, taken, posted }: Draft, isMeant: (e: Envelope) => boolean): Envelope | undefined {
  const sent = world.bus.find((e) => e !== taken && isMeant(e));
  return posted.reduce((first, e) => (isMeant(e) && (!first || isBefore(e, first)) ? e : first), sent);
}

/** Takes a message off the bus. */
function remove(draft: Draft, envelope: Envelope): void {
  draft.world.bus = draft.world.bus.filter((e) => e !== envelope);
  draft.posted = draft.posted.filter((e) => e !== envelope);
}

function act(draft: Draft, command: MessageCommand, envelope: Envelope): void {
  const { now, world } = draft;
  if (command.type === 'duplicate') {
    const number = nextCopy([...world.bus, ...draft.posted], envelope);
    const copy = { ...envelope, copy: number, seq: world.nextSeq };
    world.nextSeq += 2;
    post(draft, copy);
    note(draft, { type: 'MessageDuplicated', envelope: copy });
    return;
  }
  remove(draft, envelope);
  if (command.type === 'delay') {
    post(draft, { ...envelope, deliverAt: envelope.deliverAt + command.by });
    note(draft, { type: 'MessageDelayed', envelope, by: command.by });
  } else if (command.type === 'deliver') deliver(draft, { ...envelope, deliverAt: now }, true);
  else {
    note(draft, { type: 'MessageLost', envelope, reason: 'dropped' });
    if (world.labrpc) failed(draft, envelope, 'dropped', now);
  }
}
