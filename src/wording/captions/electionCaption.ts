// The caption during an election: who asks for votes, how many each has, and why nobody wins.

import type { Tick } from '../../model/base/ids.ts';
import { reachesMajority } from '../../model/raft/group.ts';
import type { ServerNode } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { andList, count, plural, sentences } from '../text/richText.ts';
import type { CaptionText } from './captionText.ts';
import {
  type ClusterSummary,
  candidacyTerm,
  candidateVotes,
  currentTermOf,
  isPreCandidate,
  missingVotesText,
  removedServersText,
  serverListText,
  votersNeededToWin,
} from './clusterSummary.ts';
import { voteWaitText } from './waiting.ts';

/**
 * Returns null if there is no candidate, or no candidate can replace the leader. `nextTimeout` says who times out next, and is
 * called only if no candidate can win.
 */
export function electionCaption(summary: ClusterSummary, at: Tick, nextTimeout: () => string): CaptionText | null {
  const { world, leader, candidates, beaten, promising } = summary;
  const [first] = candidates;
  const hopeless = !promising && leader?.health === 'up';
  if (!first || (leader && (hopeless || candidacyTerm(first) <= currentTermOf(leader)))) return null;
  const tally = tallyText(candidates);
  if (!promising) {
    const apart = candidates.filter((one) => !reachesMajority(world, one));
    const why =
      candidates.length === 1
        ? missingVotesText(world, first)
        : apart.length === candidates.length && t`None of them can exchange messages with a majority.`;
    const isSplit = candidates.length > 1 && apart.length === 0;
    return { title: failedTitle(summary, first, isSplit), detail: sentences(tally, why, nextTimeout()) };
  }
  const wanted = candidacyTerm(first);
  const others = sentences(
    beaten.length > 0 && t`${serverListText(beaten)} can’t win any more.`,
    leader && t`${leader.id} still leads term ${currentTermOf(leader)}.`,
    removedServersText(world), // removed servers may ask for votes too
  );
  if (isPreCandidate(first)) {
    const title = plural(
      candidates.length,
      t`${serverListText(candidates)} asks who would vote for it in term ${wanted}.`,
      t`${serverListText(candidates)} ask who would vote for them in term ${wanted}.`,
    );
    return { title, detail: sentences(tally, others) };
  }
  const asking = candidates.filter((s) => voteWaitText(s, at) === null);
  const waiting = candidates.find((s) => !asking.includes(s));
  const wait = waiting && voteWaitText(waiting, at);
  if (asking.length === 0)
    return {
      title: t`${serverListText(candidates)} can’t ask for votes in term ${wanted} yet.`,
      detail: sentences(wait, others),
    };
  const title = plural(
    asking.length,
    t`Election: ${serverListText(asking)} asks for votes in term ${wanted}.`,
    t`Election: ${serverListText(asking)} ask for votes in term ${wanted}.`,
  );
  const split =
    asking.length > 1 && t`If nobody gets that many, the vote is split, and the next server to time out tries again.`;
  return { title, detail: sentences(tally, wait, split, others) };
}

/** Says why a single candidate can't win, or that candidates wait for their disks. '' if neither holds. */
export function electionWaitText(summary: ClusterSummary, at: Tick): string {
  const [first, second] = summary.candidates;
  if (summary.promising) return summary.candidates.map((one) => voteWaitText(one, at)).find(Boolean) ?? '';
  return first && !second ? sentences(failedTitle(summary, first, false), missingVotesText(summary.world, first)) : '';
}

/** The caption's title when no candidate can win. */
function failedTitle({ world, candidates }: ClusterSummary, first: ServerNode, isSplit: boolean): string {
  const who = serverListText(candidates);
  const wanted = candidacyTerm(first);
  if (isPreCandidate(first)) return t`${who} can’t get a majority for an election in term ${wanted} for now.`;
  if (isSplit) return t`The vote in term ${wanted} is split between ${who}.`;
  const paused = votersNeededToWin('paused', world, candidates);
  if (paused.length > 0) {
    return plural(
      paused.length,
      t`${who} can’t win the election in term ${wanted} while ${andList(paused)} is paused.`,
      t`${who} can’t win the election in term ${wanted} while ${andList(paused)} are paused.`,
    );
  }
  // The running servers are a majority, so the crashed servers are never the only reason.
  return votersNeededToWin('down', world, candidates).length > 0
    ? t`${who} can’t win the election in term ${wanted} for now.`
    : t`${who} can’t win the election in term ${wanted}.`;
}

/** Says how many votes each candidate has. Equal counts share one sentence. */
function tallyText(candidates: readonly ServerNode[]): string {
  const tallies = candidates.map((server) => ({ id: server.id, ...candidateVotes(server) }));
  const [first] = tallies;
  if (!first) return '';
  if (tallies.length === 1) return t`It has ${votesText(first)}. [as votes]`;
  const isSame = tallies.every(
    ({ have, needed, old }) =>
      have === first.have &&
      needed === first.needed &&
      old?.have === first.old?.have &&
      old?.needed === first.old?.needed,
  );
  return isSame
    ? t`Each has ${votesText(first)}.`
    : sentences(...tallies.map((one) => t`${one.id} has ${votesText(one)}. [as votes]`));
}

/** Returns a phrase such as `1 of the 3 votes it needs`. */
function votesText({ have, needed, old }: ReturnType<typeof candidateVotes>): string {
  const votes = count(needed, 'vote');
  return old
    ? t`${have} of the ${votes} it needs from the new voters, and ${old.have} of ${old.needed} from the old ones`
    : t`${have} of the ${votes} it needs`;
}
