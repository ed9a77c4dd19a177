// The pace of a lesson: slow while a new kind of message is on its way, and fast through repeats and waits.
import type { Tick } from '../../model/base/ids.ts';
import type { Envelope, Message } from '../../model/network/message.ts';
import { isHeartbeat } from '../../model/network/messageTraits.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { linkRule, nodeOf, type World } from '../../model/world.ts';
import { speedFor } from './speed.ts';

// These times are real time at the default speed. The reader's own speed scales them.
/** How long a message that matters is seen at least: the first of its kind on the way to a stop, and the second or a routine one. */
const MESSAGE_MS = [1200, 400];
/** Playback speeds up after this long without such a message. */
const QUIET_MS = 700;
const SPEEDUP = 5;
/** A long way to a stop is mostly a story that the reader knows, such as an election. Its later messages get this share of their time. */
const LONG_WAY = { afterMs: 4000, share: 0.6 };

/** Whether the message can change something at its receiver. */
function matters(world: World, { from, to, message }: Envelope): boolean {
  const receiver = nodeOf(world, to);
  if (receiver?.health !== 'up' || linkRule(world, from, to).cut) return false;
  if (!isHeartbeat(message)) return true;
  if (message.type !== 'AppendEntries' || receiver.kind !== 'server') return false;
  const { currentTerm, role, log, commitIndex } = receiver.raft;
  const isFollowing = currentTerm === message.term && role.kind === 'follower' && role.leaderId === from;
  return !isFollowing || message.prevLogIndex > log.base + log.entries.size || message.leaderCommit > commitIndex;
}

/** Messages of one kind lead to the same decision. A request that follows a refusal is of a new kind. */
function kindOf(message: Message): string {
  if (message.type === 'ClerkRequest') return message.op.type;
  if (message.type === 'ClerkReply') return `${message.type} ${message.result !== null}`;
  return [
    message.type,
    isHeartbeat(message),
    'term' in message && message.term,
    'refusals' in message && message.refusals,
  ].join();
}

/** A heartbeat tells of a decision that was already made, and a client that looks for the right server decides nothing. */
function isRoutine(message: Message): boolean {
  if (message.type === 'ClerkRequest') return message.op.type === 'query';
  return message.type === 'ClerkReply' ? message.result === null : isHeartbeat(message);
}

/** Creates a function that gives the highest factor for the default speed at which these messages can be followed. */
export function createMessagePace(): (world: World, messages: readonly Envelope[]) => number {
  /** When each round of a kind of message ends. A round is what was sent before its first message arrived. */
  const rounds = new Map<string, Tick[]>();
  const wantedMs = ({ message, sentAt, deliverAt }: Envelope): number => {
    const kind = kindOf(message);
    const ends = rounds.get(kind) ?? [];
    if (ends.every((end) => end <= sentAt)) rounds.set(kind, [...ends, deliverAt].slice(0, MESSAGE_MS.length));
    return MESSAGE_MS[ends.filter((end) => end <= sentAt).length + Number(isRoutine(message))] ?? 0;
  };
  return (world, messages) => {
    const usual = speedFor(world.setup);
    const watched = messages.filter((one) => matters(world, one));
    return Math.min(...watched.map((one) => Math.max(1, one.deliverAt - one.sentAt) / (usual * wantedMs(one))));
  };
}

/** Gives the factor for the reader's speed. It's called for each frame, with the virtual time that is shown. */
export type LessonPace = (world: World, shownAt: number) => number;

/** Creates the pace for playback that begins at this virtual time. An answer's clip has no steps that only prepare. */
export function createLessonPace(start: number, isClip = false): LessonPace {
  let last = { shownAt: start, pace: 1 };
  let playedMs = 0;
  let quietSince = start;
  const messagePace = createMessagePace();
  return (world, shownAt) => {
    const usual = speedFor(world.setup);
    playedMs += (shownAt - last.shownAt) / (usual * last.pace);
    const share = playedMs > LONG_WAY.afterMs ? LONG_WAY.share : 1;
    // The steps before the first stop only prepare the cluster, and a job's tasks take much longer than its messages.
    const maySlow = (isClip || world.director.stop !== null) && world.setup.job === null;
    const pace = messagePace(world, maySlow ? world.bus : []) / share;
    if (pace <= 1) quietSince = shownAt;
    const isWaiting = (shownAt - quietSince) / usual > QUIET_MS && !isGoalOpen(world.director);
    last = { shownAt, pace: Math.min(isWaiting ? SPEEDUP : 1, pace) };
    return last.pace;
  };
}
