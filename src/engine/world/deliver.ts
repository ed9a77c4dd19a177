// A message is due: the link is looked at now, not when it was sent (but in the labs' network), and then the receiver.
import { NEVER } from '../../model/ids.ts';
import type { FailedCall, Labrpc } from '../../model/labrpc.ts';
import type { Envelope, LossReason } from '../../model/message.ts';
import { isRequest } from '../../model/messageTraits.ts';
import { linkRule, type Node } from '../../model/world.ts';
import { found } from '../base/assert.ts';
import { latest, note, recordMessage } from '../base/recorder.ts';
import { hearOfFailure, receiveMessage } from '../process/process.ts';
import { isLost } from '../sim/bus.ts';
import { labrpcLoses } from '../sim/labrpc.ts';
import { failed, tellLater } from './calls.ts';
import { type Draft, openProcess } from './draft.ts';
import { settleProcess } from './runProcess.ts';

/** Delivers a message that has been taken off the bus. `certain`: by the user's hand, so neither chance nor a cut stops it. */
export function deliver(draft: Draft, envelope: Envelope, certain: boolean): void {
  const place = found(draft.world.nodeIndex[envelope.to], envelope.to);
  const receiver = draft.world.nodes[place] as Node;
  const isSafe = certain || envelope.received;
  const reason = receiver.health === 'down' ? 'down' : isSafe ? null : lossOf(draft, envelope);
  if (reason !== null) {
    note(draft, { type: 'MessageLost', envelope, reason });
    if (draft.world.labrpc) failed(draft, envelope, reason, draft.now);
  } else if (receiver.health === 'paused') {
    note(draft, { type: 'MessageHeld', envelope });
    const node = openProcess(draft, place);
    count(node, envelope);
    node.inbox = [...node.inbox, envelope];
    settleProcess(draft, node);
  } else {
    recordMessage(draft, 'MessageDelivered', envelope);
    draft.cause = latest(draft);
    const node = openProcess(draft, place);
    count(node, envelope);
    receiveMessage(node, draft, envelope);
    settleProcess(draft, node);
  }
}

/** The network tells a caller of its failed call, the first of those that are known. One that is paused hears of it later. */
export function tellCaller(draft: Draft, net: Labrpc, call: FailedCall): void {
  const { caller, server, lost, message, reason } = call;
  draft.world.labrpc = { ...net, failed: net.failed.slice(1) };
  const place = found(draft.world.nodeIndex[caller], caller);
  const { health } = draft.world.nodes[place] as Node;
  if (health === 'paused') tellLater(draft, { ...call, at: NEVER });
  if (health !== 'up') return;
  note(draft, { type: 'CallFailed', node: caller, server, lost, message, reason });
  const node = openProcess(draft, place);
  hearOfFailure(node, draft, server, message);
  settleProcess(draft, node);
}

function count(receiver: Node, { message }: Envelope): void {
  receiver.received += 1;
  if (isRequest(message)) receiver.receivedRequests += 1;
}

/** How the network loses the message; null: it does not. */
function lossOf(draft: Draft, e: Envelope): LossReason | null {
  const { seed } = draft.setup;
  if (draft.world.labrpc !== null)
    return labrpcLoses(seed, draft.world.labrpc, e.from, e.to, e.sentAt, e.n) ? 'loss' : null;
  const rule = linkRule(draft.world, e.from, e.to);
  if (rule.cut) return 'cut';
  return isLost(seed, rule, e) ? 'loss' : null;
}
