// Commands on a single message: drop, duplicate, deliver or delay. A command can wait for a message that is not sent yet.

import type { Tick } from '../../model/base/ids.ts';
import { type Envelope, messageId } from '../../model/network/message.ts';
import { scriptMessageKind } from '../../model/network/messageTraits.ts';
import type { MessageCommand } from '../../model/scenario/command.ts';
import { type AwaitedMessage, nodeOf } from '../../model/world.ts';
import { lastEventRef, recordCause } from '../base/eventRecorder.ts';
import { isAwaitedAnswer } from '../process/clerk.ts';
import { isDueBefore, nextCopyNumber } from '../sim/bus.ts';
import { deliverEnvelope } from './deliver.ts';
import { postEnvelope, type WorldDraft } from './draft.ts';
import { failCall } from './labrpcCalls.ts';
import type { CommandOutcome } from './links.ts';
import { resolveLinkEnd, type SelectorScope } from './selectors.ts';

/** Applies a command to a message in flight, or saves the command for the next matching message. */
export function performMessageCommand(
  draft: WorldDraft,
  command: MessageCommand,
  scope: SelectorScope,
): CommandOutcome {
  const { message } = command;
  if (typeof message === 'string') {
    const envelope = firstOf(draft, (e) => messageId(e) === message);
    if (!envelope) return { ignored: { code: 'no-such-message', message } };
    act(draft, command, envelope);
    return { nodes: [envelope.from, envelope.to] };
  }
  const from = resolveLinkEnd(scope, message.from);
  const to = resolveLinkEnd(scope, message.to, from);
  if (from.length === 0 || to.length === 0) return { ignored: { code: 'nobody' } };
  const awaited: AwaitedMessage = { command, kind: message.next, from, to, cause: lastEventRef(draft) };
  const envelope = firstOf(draft, (e) => isAwaited(draft, awaited, e));
  if (envelope) act(draft, command, envelope);
  else draft.world.nextMessages = [...(draft.world.nextMessages ?? []), awaited];
  return { nodes: [...from, ...to] };
}

/** Applies saved commands to matching messages sent in this step. Each command affects one message. */
export function applyPendingMessageCommands(draft: WorldDraft): void {
  const { nextMessages } = draft.world;
  if (nextMessages === undefined || draft.posted.length === 0) return;
  const left: AwaitedMessage[] = [];
  for (const awaited of nextMessages) {
    const envelope = firstOf(draft, (e) => isAwaited(draft, awaited, e));
    if (envelope) {
      draft.cause = awaited.cause;
      act(draft, awaited.command, envelope);
    } else left.push(awaited);
  }
  if (left.length > 0) draft.world.nextMessages = left;
  else delete draft.world.nextMessages;
}

function isAwaited(draft: WorldDraft, { kind, from, to }: AwaitedMessage, e: Envelope): boolean {
  if (!from.includes(e.from) || !to.includes(e.to)) return false;
  if (kind !== 'answer') return kind === 'message' || kind === scriptMessageKind(e.message);
  const clerk = nodeOf(draft.world, e.to);
  return clerk?.kind === 'clerk' && e.message.type === 'ClerkReply' && isAwaitedAnswer(clerk, draft, e.from, e.message);
}

/** Returns the matching message that arrives first, including the messages sent in this step. */
function firstOf({ world, taken, posted }: WorldDraft, isMeant: (e: Envelope) => boolean): Envelope | undefined {
  const sent = world.bus.find((e) => e !== taken && isMeant(e));
  return posted.reduce((first, e) => (isMeant(e) && (!first || isDueBefore(e, first)) ? e : first), sent);
}

/** Takes a message off the bus. */
function remove(draft: WorldDraft, envelope: Envelope): void {
  draft.world.bus = draft.world.bus.filter((e) => e !== envelope);
  draft.posted = draft.posted.filter((e) => e !== envelope);
}

/** A message that is delivered early keeps only the part of its delay that has passed. */
function dueAt({ delayedBy = 0, ...envelope }: Envelope, now: Tick): Envelope {
  const passed = delayedBy - (envelope.deliverAt - now);
  return { ...envelope, deliverAt: now, ...(passed > 0 && { delayedBy: passed }) };
}

function act(draft: WorldDraft, command: MessageCommand, envelope: Envelope): void {
  const { now, world } = draft;
  if (command.type === 'duplicate') {
    const number = nextCopyNumber([...world.bus, ...draft.posted], envelope);
    const copy = { ...envelope, copy: number, seq: world.nextSeq };
    world.nextSeq += 2;
    postEnvelope(draft, copy);
    recordCause(draft, { type: 'MessageDuplicated', envelope: copy });
    return;
  }
  remove(draft, envelope);
  if (command.type === 'delay') {
    const delayedBy = (envelope.delayedBy ?? 0) + command.by;
    postEnvelope(draft, { ...envelope, deliverAt: envelope.deliverAt + command.by, delayedBy });
    recordCause(draft, { type: 'MessageDelayed', envelope, by: command.by });
  } else if (command.type === 'deliver') deliverEnvelope(draft, dueAt(envelope, now), true);
  else {
    recordCause(draft, { type: 'MessageLost', envelope, reason: 'dropped' });
    if (world.labrpc) failCall(draft, envelope, 'dropped', now);
  }
}
