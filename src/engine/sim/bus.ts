// The bus: every message between processes, ordered by when it is due. Pure functions over the list of those in flight.
import type { LinkRule } from '../../model/command.ts';
import type { NodeId, Tick } from '../../model/ids.ts';
import { kvBytes, opBytes } from '../../model/kv.ts';
import type { OpResult } from '../../model/kvState.ts';
import type { Envelope, Message } from '../../model/message.ts';
import { configBytes } from '../../model/shard.ts';
import { between, chance, rand } from '../base/rand.ts';
import { jobMessageBytes } from './jobBytes.ts';

/** Is one message due before another? Ties go by `seq`, which no two messages share. */
export function isBefore(a: Envelope, b: Envelope): boolean {
  return a.deliverAt < b.deliverAt || (a.deliverAt === b.deliverAt && a.seq < b.seq);
}

/**
 * The messages in flight without the one that is taken off, and with some more among them, in the order in which they are due.
 * Usually the first message is taken off and one is added. Then the new one takes the free place, and those due before it move up.
 */
export function merge(
  bus: readonly Envelope[],
  taken: Envelope | null,
  posted: readonly Envelope[],
): readonly Envelope[] {
  const free = taken === null ? -1 : bus[0] === taken ? 0 : bus.indexOf(taken);
  if (posted.length === 0) return free < 0 ? bus : free === 0 ? bus.slice(1) : bus.toSpliced(free, 1);
  const merged = bus.slice();
  for (let i = 0; i < posted.length; i++) {
    const late = posted[i] as Envelope;
    let place = free;
    if (i > 0 || free < 0) place = merged.push(late) - 1;
    for (; place + 1 < merged.length && isBefore(merged[place + 1] as Envelope, late); place++)
      merged[place] = merged[place + 1] as Envelope;
    for (; place > 0 && isBefore(late, merged[place - 1] as Envelope); place--)
      merged[place] = merged[place - 1] as Envelope;
    merged[place] = late;
  }
  return merged;
}

/** How long the n-th message of a direction at an instant travels, in ms: drawn from the message's own name. */
export function delayOf(
  seed: number,
  rule: LinkRule,
  from: NodeId,
  to: NodeId,
  sentAt: Tick,
  n: number,
  copy: number,
): Tick {
  const lo = rule.latency[0]; // taken apart with brackets a pair costs an iterator
  const hi = rule.latency[1];
  if (lo === hi) return lo;
  return between(rand(seed, copy > 0 ? 'latency of copy' : 'latency', from, to, sentAt, n), lo, hi);
}

/** The same message once more, with its fields in the same order: otherwise, code that reads messages is slower. */
export function again(
  { from, to, sentAt, n, message, cause, leftAt }: Envelope,
  copy: number,
  deliverAt: Tick,
  seq: number,
): Envelope {
  const envelope: Envelope = { from, to, sentAt, n, copy, deliverAt, seq, message, cause };
  return leftAt === undefined ? envelope : { ...envelope, leftAt };
}

/** The number of the next copy of a message, given those that are on their way. */
export function nextCopy(messages: readonly Envelope[], { from, to, sentAt, n }: Envelope): number {
  const copies = messages.filter((e) => e.from === from && e.to === to && e.sentAt === sentAt && e.n === n);
  return Math.max(...copies.map(({ copy }) => copy)) + 1;
}

/** Does the bus deliver this message twice? Decided when it is sent. */
export function isDuplicated(seed: number, rule: LinkRule, e: Envelope): boolean {
  return rule.duplicate > 0 && chance(rand(seed, 'duplicate', e.from, e.to, e.sentAt, e.n), rule.duplicate);
}

/** Is this message lost to chance? Decided when it is due, by the rule that the link has then. */
export function isLost(seed: number, rule: LinkRule, e: Envelope): boolean {
  return (
    rule.loss > 0 && chance(rand(seed, e.copy > 0 ? 'loss of copy' : 'loss', e.from, e.to, e.sentAt, e.n), rule.loss)
  );
}

function resultBytes({ value, config, shard }: OpResult): number {
  return (value?.length ?? 0) + (config ? configBytes(config) : 0) + (shard ? 8 + kvBytes(shard.kv) : 0);
}

/** Canonical size of a message in bytes: integers 8, verdicts 1, texts their UTF-8 length, entries and snapshots theirs. */
export function messageBytes(message: Message): number {
  switch (message.type) {
    case 'RequestVote':
      return message.isTransfer ? 33 : 32;
    case 'PreVote':
      return 32;
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return 17;
    case 'TimeoutNow':
    case 'HeartbeatReply':
      return 8;
    case 'Heartbeat':
      return 24;
    case 'AppendEntries': {
      let bytes = message.round === undefined ? 40 : 48;
      for (const entry of message.entries) bytes += entry.bytes;
      return bytes;
    }
    case 'AppendEntriesReply':
      return message.round === undefined ? 41 : 49;
    case 'ReadIndex':
      return 8 + opBytes(message.op);
    case 'ReadIndexReply':
      return 24 + message.clientId.length;
    case 'InstallSnapshot':
      return message.part ? 49 + message.part.bytes : 32 + message.snapshot.bytes;
    case 'InstallSnapshotReply':
      return message.received === undefined ? 16 : 24;
    case 'ClerkRequest':
      return opBytes(message.op);
    case 'ClerkReply':
      return 17 + (message.result ? resultBytes(message.result) : 0);
    case 'InstallShard':
      return 24 + kvBytes(message.kv);
    case 'InstallShardReply':
      return 17;
    case 'ForeignMessage':
      return 0; // not known
    default:
      return jobMessageBytes(message);
  }
}
