// Turns a run's events into its story, one step at a time.

import type { Event } from '../../model/event.ts';
import { shownMembers } from '../../model/raft/group.ts';
import { isInHistory, nextStatement } from '../../model/scenario/director.ts';
import { groupIds } from '../../model/scenario/processes.ts';
import type { Episode, Story } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { afterCommand, afterIgnoring, currentEpisode, emptyEpisode, recordHits } from './actions.ts';
import { afterArrival, afterCopying, withoutCopy } from './arrivals.ts';
import {
  afterCandidacy,
  afterDecision,
  afterUnanswered,
  afterVote,
  afterWin,
  closeRounds,
  markCandidateAsCrashed,
} from './elections.ts';
import { followEntry, settleEntries } from './entries.ts';
import { afterJobEvent } from './jobs.ts';
import { afterAccepting, afterDeleting, afterHearing, afterInstalling, afterLoss, markAsBehind } from './logs.ts';
import { afterCommit } from './members.ts';
import { outcomeAt, type Step, withOutcomes } from './outcomes.ts';
import {
  afterAnswer,
  afterProposal,
  afterRetry,
  afterSkipping,
  afterUndelivered,
  recordWaits,
  withProgress,
} from './requests.ts';
import { withShardChanges } from './shards.ts';

/** The story of a run's start. */
export function firstStory(world: World): Story {
  return {
    ...emptyEpisode(world.step, world.now),
    entries: [],
    orders: [],
    lastFaults: {},
    rounds: [],
    behind: [],
    returning: [],
    requests: [],
    copies: [],
    members: Object.fromEntries(groupIds(world.processes).map((group) => [group, shownMembers(world, group)])),
    opening: null,
  };
}

/** Returns the story after a step. Most steps add nothing, and then it's the same object. */
export function nextStory(before: Story, step: Step): Story {
  if (finishesDrawnLogs(step)) return storyOfDrawnLogs(step.world);
  // An episode begins with its step, so a hit comes before the step's outcomes. It follows the
  // command that has sent its message.
  const hitsFirst = before.orders.length > 0 && !step.events.some(({ type }) => type === 'CommandPerformed');
  let story = hitsFirst ? recordHits(before, step) : before;
  for (const event of step.events) story = withProgress(afterEvent(story, event, step), event, step);
  if (before.orders.length > 0 && !hitsFirst) story = recordHits(story, step);
  if (story.rounds.length > 0) story = closeRounds(story, step);
  return step.world.setup.shards > 0 ? withShardChanges(story, step) : story;
}

/**
 * Returns the episode that a step has ended, if it has. `world` and `story` are from before that step. The history that leads to
 * drawn logs is nobody's doing, and has no episodes.
 */
export function endedEpisode(world: World, story: Story, next: Story): Episode | null {
  const isPreparing = isInHistory(world.director, world.script) && world.director.handStep === null;
  return next.step === story.step || isPreparing ? null : currentEpisode(recordWaits(story, world));
}

const finishesDrawnLogs = ({ before, world: { director, script } }: Step): boolean =>
  isInHistory(before.director, script) && !isInHistory(director, script) && director.handStep === null;

/** The story begins anew. If the script begins with a note, the run opens with it, in place of the history's caption. */
function storyOfDrawnLogs(world: World): Story {
  const next = nextStatement(world.director, world.script);
  const hasNote = next?.action.do === 'note' && next.when === null;
  return { ...firstStory(world), opening: { step: world.step + (hasNote ? 1 : 0), tick: world.now } };
}

function afterEvent(story: Story, event: Event, step: Step): Story {
  const { world } = step;
  switch (event.type) {
    case 'CommandPerformed':
      return afterCommand(story, event, step);
    case 'CommandIgnored':
      return afterIgnoring(story, event, world);
    case 'BecameCandidate':
    case 'PreVoteStarted':
      return afterCandidacy(story, event, step);
    case 'VoteGranted':
    case 'VoteRefused':
    case 'PreVoteAnswered':
    case 'CandidateIgnored':
      return afterDecision(story, event, step);
    case 'ReplyIgnored': {
      const arrival = event.reason === 'old-sender' && step.events.find((other) => other.type === 'MessageDelivered');
      return arrival && 'envelope' in arrival ? afterUnanswered(story, event, arrival.envelope, 'old-term') : story;
    }
    case 'VoteCounted':
    case 'PreVoteCounted':
      return afterVote(story, event);
    case 'BecameLeader':
      return afterWin(story, event, world);
    case 'BecameFollower': {
      const { node, was, reason, term, by } = event;
      if (was !== 'leader') return story;
      return withOutcomes(story, outcomeAt(world, event, [node], { kind: 'steppedDown', reason, term, by }));
    }
    case 'TransferAbandoned':
      return withOutcomes(story, outcomeAt(world, event, [event.node], { kind: 'transferFailed', to: event.to }));
    case 'WriteFailed':
      if (!event.stops) return story;
      return withOutcomes(story, outcomeAt(world, event, [event.node], { kind: 'stopped', reason: 'disk' }));
    case 'NodeCrashed': {
      const { node, nodeKind, isRemoved, lostEntries: entries } = event;
      if (nodeKind) return afterJobEvent(story, event, step);
      const next = settleEntries(markCandidateAsCrashed(story, node), event, world);
      if (isRemoved) return withOutcomes(next, outcomeAt(world, event, [node], { kind: 'stopped', reason: 'removed' }));
      return entries ? withOutcomes(next, outcomeAt(world, event, [node], { kind: 'lostUnwritten', entries })) : next;
    }
    case 'NodeRestarted':
      return event.nodeKind ? story : { ...story, returning: [...new Set([...story.returning, event.node])] };
    case 'MessageDuplicated':
      return afterCopying(story, event, step);
    case 'MessageDelivered':
      return afterArrival(story, event, world);
    case 'MessageLost':
    case 'MessageHeld': {
      const { envelope } = event;
      const next = afterUndelivered(event.type === 'MessageLost' ? withoutCopy(story, envelope) : story, event, world);
      return afterLoss(afterUnanswered(next, event, envelope, 'lost'), envelope, world);
    }
    case 'AppendRefused':
      return event.reason === 'old-term' ? story : markAsBehind(afterHearing(story, event, world), event.node);
    case 'AppendAccepted':
      return afterAccepting(afterHearing(story, event, world), event, world);
    case 'SnapshotTaken':
      return withOutcomes(
        story,
        outcomeAt(world, event, [event.node], { kind: 'compacted', index: event.lastIncludedIndex }),
      );
    case 'EntriesTruncated': {
      // The server has heard from its leader by now, although that event comes later in the step.
      const accepted = step.events.find((other) => other.type === 'AppendAccepted');
      return afterDeleting(accepted ? afterHearing(story, accepted, world) : story, event, step);
    }
    case 'SnapshotInstalled':
      return afterInstalling(afterHearing(story, event, world), event, step);
    case 'CommitAdvanced':
      return settleEntries(afterCommit(story, event, step), event, world);
    case 'ClusterRecovered':
      return afterCommit(story, event, step);
    case 'EntryApplied':
      return event.repeated ? afterSkipping(story, event, world) : story;
    case 'InvariantViolated':
      return withOutcomes(story, outcomeAt(world, event, [], { kind: 'broken', invariant: event.violation.invariant }));
    case 'EntryProposed':
      return followEntry(afterProposal(story, event), event, world);
    case 'OperationRetried':
      return afterRetry(story, event, step);
    case 'OperationReturned':
      return afterAnswer(story, event, step);
    default:
      return world.job ? afterJobEvent(story, event, step) : story;
  }
}
