// The pace of free play. The messages of the user's request, and those that lead to a line of the story, get as much time for each
// hop as in a lesson.
import { isMessageOfRequest } from '../../model/kv/requestTrail.ts';
import { isShardOp } from '../../model/kv/shard.ts';
import type { Envelope } from '../../model/network/message.ts';
import { countOutcomes, type Story } from '../../model/story.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { followedRequestOf } from '../store/followedRequest.ts';
import type { PageState } from '../store/store.ts';
import { createMessagePace } from './lessonPace.ts';
import { speedFor } from './speed.ts';

type Pace = (state: PageState, world: World) => number;

/** Creates a function that gives the factor for the speed in each frame. It never changes a speed that the user has chosen. */
export function createPlayPace(): (state: PageState) => number {
  const paces = [createRequestPace(), createStoryPace()];
  return (state) => {
    const { world, speed } = state;
    return world && speed === speedFor(world.setup) ? Math.min(1, ...paces.map((pace) => pace(state, world))) : 1;
  };
}

function createRequestPace(): Pace {
  let attempt = '';
  let messagePace = createMessagePace();
  return (state, world) => {
    const request = followedRequestOf(state);
    if (!request?.clerk.pending) return 1;
    const { op, attempts } = request.clerk.pending;
    // After a redirect, the way to the leader is new to the user too.
    const current = `${request.operation.calledStep} ${attempts}`;
    if (current !== attempt) [attempt, messagePace] = [current, createMessagePace()];
    const own = world.bus.filter((one) => isMessageOfRequest(world, one, op));
    // Once the answer has left, the slower followers no longer matter.
    const answers = own.filter(({ message }) => message.type === 'ClerkReply');
    return messagePace(world, answers.length > 0 ? answers : own);
  };
}

/** After this many failed elections, the reader knows what the next one looks like. */
const SLOW_FAILURES = 2;

function createStoryPace(): Pace {
  let last = { step: -1, world: null as World | null, pace: 1 };
  let messagePace = createMessagePace();
  return ({ story }, world) => {
    // Random faults come too often to follow each, and a job's tasks take much longer than its messages.
    if (!story || world.nemesis || world.job) return 1;
    if (world === last.world) return last.pace;
    if (story.step !== last.step) messagePace = createMessagePace();
    const isElectionNew = countOutcomes(story, 'failed') + countOutcomes(story, 'failedPreVote') < SLOW_FAILURES;
    const leading = world.bus.filter(
      (one) => leadsToLine(world, story, one, isElectionNew) || copiesOwnEntry(story, one),
    );
    last = { step: story.step, world, pace: messagePace(world, leading) };
    return last.pace;
  };
}

/** Whether the message carries or confirms an uncommitted entry that the user has put straight into a leader's log. */
function copiesOwnEntry({ request, actions }: Story, { from, to, message }: Envelope): boolean {
  const entry = request?.clerk === null && !request.done.commit ? request.entry : null;
  if (!entry || actions.findLast(({ op }) => op !== null)?.by !== 'hand') return false;
  if (message.type === 'AppendEntries')
    return from === entry.leader && message.entries.some(({ index }) => index === entry.index);
  return (
    message.type === 'AppendEntriesReply' && to === entry.leader && message.success && message.matchIndex >= entry.index
  );
}

function leadsToLine(
  world: World,
  { rounds, behind }: Story,
  { from, to, message }: Envelope,
  isElectionNew: boolean,
): boolean {
  const receiver = nodeOf(world, to);
  const isLeader = receiver?.kind === 'server' && receiver.raft.role.kind === 'leader';
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
      return isElectionNew && rounds.some(({ candidates }) => candidates.some((candidate) => candidate.id === from));
    case 'PreVoteReply':
    case 'RequestVoteReply':
      return isElectionNew && rounds.some(({ candidates }) => candidates.some((candidate) => candidate.id === to));
    case 'AppendEntries':
      if (message.entries.some(({ op }) => op.type === 'config' || isShardOp(op))) return true;
      return behind.includes(to) || (isLeader && message.term > receiver.raft.currentTerm);
    case 'AppendEntriesReply':
      return !message.success && isLeader && message.term >= receiver.raft.currentTerm;
    case 'TimeoutNow':
    case 'InstallSnapshot':
    case 'InstallShard':
      return true;
    default:
      return false;
  }
}
