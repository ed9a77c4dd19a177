// Lets a process act in a step, and puts the messages that it sends on the bus.
import type { LinkRule } from '../../model/command.ts';
import type { NodeId, Tick } from '../../model/ids.ts';
import type { Envelope, Message } from '../../model/message.ts';
import { isRequest } from '../../model/messageTraits.ts';
import { linkRule, type Node } from '../../model/world.ts';
import { found } from '../base/assert.ts';
import { record, recordMessage } from '../base/recorder.ts';
import { NO_SENDS, type ProcessContext, type Send } from '../process/context.ts';
import { wakeAtOf } from '../process/process.ts';
import { again, delayOf, isDuplicated, messageBytes } from '../sim/bus.ts';
import { labrpcDelay } from '../sim/labrpc.ts';
import { launch } from './calls.ts';
import { type Draft, openProcess, post } from './draft.ts';

/** Lets one process act on a copy of itself, and carries out what it asks for. */
export function runProcess(draft: Draft, id: NodeId, act: (node: Node, ctx: ProcessContext) => void): void {
  const node = openProcess(draft, found(draft.world.nodeIndex[id], id));
  act(node, draft);
  settleProcess(draft, node);
}

/** Carries out what a process has asked for. */
export function settleProcess(draft: Draft, node: Node): void {
  node.wakeAt = wakeAtOf(node);
  const { sends } = draft;
  if (sends.length === 0) return;
  for (const send of sends) postMessage(draft, node, send);
  draft.sends = NO_SENDS;
}

/** How many of the messages were sent in one direction at this instant, duplicates not counted. */
function sentNow(messages: readonly Envelope[], now: Tick, from: NodeId, to: NodeId): number {
  let count = 0;
  for (const e of messages) {
    if (e.sentAt === now && e.from === from && e.to === to && e.copy === 0) count += 1;
  }
  return count;
}

/** Sends a message, and its duplicate if the link makes one. */
function postMessage(draft: Draft, sender: Node, { to, message, cause }: Send): void {
  const { id: from } = sender;
  const { before, world, now, setup } = draft;
  const { labrpc } = world;
  const earlier = now > before.now ? 0 : sentNow(world.bus, now, from, to);
  const n = 1 + earlier + sentNow(draft.posted, now, from, to);
  const rule = linkRule(world, from, to);
  const leftAt = setup.bandwidth > 0 && labrpc === null ? departure(draft, from, to, messageBytes(message)) : now;
  const deliverAt = leftAt + travelTime(draft, rule, from, to, n, message, 0);
  const sent: Envelope = {
    from,
    to,
    sentAt: now,
    n,
    copy: 0,
    deliverAt,
    seq: world.nextSeq,
    message,
    cause: { step: draft.step, n: draft.events.length }, // its MessageSent, noted next
  };
  const envelope = leftAt > now ? { ...sent, leftAt } : sent;
  const chain = draft.cause;
  draft.cause = cause;
  world.nextSeq += 2;
  sender.sent += 1;
  sender.sentBytes += messageBytes(message);
  if (isRequest(message)) sender.sentRequests += 1;
  recordMessage(draft, 'MessageSent', envelope);
  if (labrpc === null || launch(draft, labrpc, envelope)) post(draft, envelope);
  if (labrpc === null && isDuplicated(setup.seed, rule, envelope)) {
    const arrival = leftAt + travelTime(draft, rule, from, to, n, message, 1);
    const copy = again(envelope, 1, arrival, envelope.seq + 1);
    post(draft, copy);
    record(draft, { type: 'MessageDuplicated', envelope: copy });
  }
  draft.cause = chain;
}

/** With limited bandwidth: when a message has left its sender. It waits for those sent before it in the same direction. */
function departure({ world, posted, now, setup }: Draft, from: NodeId, to: NodeId, bytes: number): Tick {
  let free = now;
  for (const messages of [world.bus, posted])
    for (const e of messages) if (e.from === from && e.to === to && (e.leftAt ?? 0) > free) free = e.leftAt as Tick;
  return free + Math.floor(bytes / setup.bandwidth);
}

/** How long a message travels: by the link's figures, or by the labs' network where the setup asks for that. */
function travelTime(
  draft: Draft,
  rule: LinkRule,
  from: NodeId,
  to: NodeId,
  n: number,
  message: Message,
  copy: number,
): Tick {
  const { now, setup } = draft;
  const { labrpc } = draft.world;
  if (labrpc !== null) return labrpcDelay(setup.seed, labrpc, from, to, now, n, isRequest(message));
  return delayOf(setup.seed, rule, from, to, now, n, copy);
}
