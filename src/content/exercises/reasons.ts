// Says why a small input has its answer: the rule that decides it and, if that may surprise, why the input can occur.
import { later } from '../../translations/translate.ts';

export const REASONS = {
  quorum: later`A majority is the smallest number that is more than half of the servers.`,
  laterTerm: later`A server moves on to every later term, and to no other, whatever its role and its log are.`,
  oldTerm: later`A request from an old term is refused, whoever sends it.`,
  oneVote: later`The server has voted for somebody else, and it has only one vote in each term.`,
  sameVote: later`The server has voted for this candidate. An answer can get lost, so the candidate may ask again.`,
  newerLog: later`The vote is free, so the logs decide. The later last term is newer, and with equal terms the longer log. The candidate’s must be at least as new.`,
  ownElection: later`Only a candidate counts answers, and only those for its current election, whether they say yes or no.`,
  logStart: later`No entry comes before the first one, so every log matches at index 0.`,
  sameEntry: later`The server accepts if its entry at prevLogIndex is from exactly prevLogTerm. Its own may be from an earlier or a later term, or be missing.`,
  firstConflict: later`The server deletes from its first entry whose term differs from the new one’s, be it earlier or later. Otherwise nothing goes, as in a heartbeat without entries.`,
  shortLog: later`The follower’s log is too short, so the leader goes on where it ends: at conflictIndex.`,
  skipTerm: later`The leader goes on after its last entry of conflictTerm. If it has none, or only in its snapshot, it goes back to conflictIndex.`,
  confirmed: later`The follower commits up to leaderCommit, but only as far as the logs are known to match: to prevLogIndex + entries.length. That holds for a heartbeat, too.`,
  onMajority: later`The answer is the highest index that more than half of the servers have stored. Any server can be the slowest, even the leader.`,
  ownTerm: later`A leader commits an entry by counting copies if it’s from the leader’s current term, and only then.`,
  newSnapshot: later`A snapshot that goes beyond commitIndex is installed, even if the log is longer or ends in a later term. A refusal confirms only commitIndex, so the leader would send the snapshot again and again.`,
  oldSnapshot: later`A snapshot that doesn’t go beyond commitIndex has nothing new. It can arrive late.`,
  newRequest: later`Every number above the last one is new. Numbers can be skipped, because reads and requests that were given up have theirs, too.`,
  oldRequest: later`A request whose number isn’t above the last one counts as applied. Its copy can arrive however late.`,
} as const;
