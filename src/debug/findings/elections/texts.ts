// Texts for mistakes in the votes and elections of a recorded Raft.

import { majority } from '../../../model/raft/quorum.ts';
import type { LogEnd } from '../../../model/raft/raft.ts';
import { later, t } from '../../../translations/translate.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { type FindingFactsOf, type FindingTexts, timestampText } from '../findingTexts.ts';
import type { ElectionFacts } from './facts.ts';

export const ELECTION_FINDING_TEXTS: FindingTexts<ElectionFacts> = {
  'two-leaders': {
    title: later`Two leaders in one term`,
    describe: ({ node, term, first }) => ({
      what: t`${first.by} became the leader of term ${term} at ${timestampText(first.at)}, and now ${node} leads the same term.`,
      more: t`A term has at most one leader (§5.2).`,
      advice: t`Check that a server votes once per term, and that only the votes of this term count.`,
    }),
  },
  'leader-without-majority': {
    title: later`Leader without a majority`,
    describe: ({ node, term, votes, voters }) => ({
      what: t`${node} leads term ${term} with ${votes} of ${voters} votes.`,
      more: t`It needs ${majority(voters)} (§5.2).`,
      advice: t`Count each voter once, and start a new count for each election.`,
    }),
  },
  'old-votes-counted': {
    title: later`Votes of an earlier term counted`,
    describe: ({ node, term, votes, voters, voter, earlierTerm }) => ({
      what: t`${node} became the leader of term ${term} with ${votes} of ${voters} votes of that term, just after it got the vote of ${voter} for term ${earlierTerm}.`,
      advice: t`Count a vote only while the server is a candidate in the term that it asked for (§5.2).`,
    }),
  },
  'no-step-down': {
    title: later`Leader didn’t step down`,
    describe: ({ node, term, earlierTerm }) => ({
      what: t`${node} led term ${earlierTerm}, moved on to term ${term}, and goes on leading without an election.`,
      advice: t`A server that sees a higher term has to become a follower (§5.1).`,
    }),
  },
  'acts-without-leading': {
    title: later`Acts as the leader of a term that it didn’t win`,
    describe: ({ node, term, request, ledTerm, hasLed }) =>
      request !== null && !hasLed
        ? {
            what: t`${node} sent ${request} in term ${term}, which it doesn’t lead.`,
            more: t`It hasn’t been the leader before.`,
            advice: t`Check that a server skips this code unless it’s the leader (§5.2).`,
          }
        : {
            what:
              request === null
                ? t`${node} took a command in term ${term}, which it doesn’t lead.`
                : t`${node} sent ${request} in term ${term}, which it doesn’t lead.`,
            more: ledTerm === null || request === null ? null : t`It had led term ${ledTerm} until a moment before.`,
            advice:
              ledTerm === null || request === null
                ? t`It has to check that it’s the leader, and use the term that it had at that check (§5.2).`
                : t`Look for an Unlock between the check of its role and the code that builds the request, and check the role again after it (§5.2).`,
          },
  },
  'voted-twice': {
    title: later`Voted twice in one term`,
    describe: (facts) => ({
      what: twoVotes(facts),
      more: sentences(
        facts.clearedAt === null
          ? null
          : t`It had cleared votedFor at ${timestampText(facts.clearedAt)}, without a new term.`,
        whyOneVote(facts),
        facts.isShown ? null : t`The picture may show this vote only some steps later.`,
      ),
      advice: t`Clear votedFor only when the term rises, and check and save it before each vote.`,
    }),
  },
  'late-vote-for-leader': {
    title: later`Second vote, for the leader of the term`,
    describe: (facts) => ({
      what: twoVotes(facts),
      more: t`That does no harm here, because ${facts.second} has already won.`,
      advice: t`Change votedFor only with the term (§5.2).`,
    }),
  },
  'vote-cleared': {
    title: later`Vote cleared within a term`,
    describe: ({ node, term, votedFor }) => ({
      what: t`${node} had voted for ${votedFor} in term ${term}, and cleared votedFor in the same term.`,
      more: t`Now it could vote again, and the term could get two leaders.`,
      advice: t`Clear votedFor only when the term rises (§5.2).`,
    }),
  },
  'vote-for-older-log': {
    title: later`Vote for an older log`,
    describe: ({ node, term, candidate, own, theirs }) => ({
      what: t`${node} voted for ${candidate} in term ${term}, although its own log is newer (term ${own.term}, index ${own.index}).`,
      more:
        theirs.index === 0
          ? t`${candidate}’s log is empty.`
          : t`${candidate}’s log ends with term ${theirs.term}, index ${theirs.index}.`,
      advice: t`Refuse a candidate whose last term is lower, or equal with a shorter log (§5.4.1).`,
    }),
  },
  'vote-refused': {
    title: later`Vote wrongly refused`,
    describe: ({ node, term, candidate, own, theirs, oldVote }) => ({
      what: t`${node} refused ${candidate} its vote in term ${term}, although it hadn’t voted in that term.`,
      more: sentences(
        t`Its own log has ${lastEntry(own)}, and that of ${candidate} has ${lastEntry(theirs)}, so the candidate is up to date.`,
        oldVote === null
          ? t`The later last term decides, and only with equal terms the length. An equal log is enough (§5.4.1).`
          : t`Its votedFor says ${oldVote}, which has to be cleared when the term rises (§5.2).`,
      ),
      advice: t`Check that a new term clears votedFor, and how the logs are compared.`,
    }),
  },
  'candidate-misdescribes-log': {
    title: later`Candidate describes its log wrongly`,
    describe: ({ node, term, claimed, own }) => ({
      what: t`${node} asks for votes in term ${term} with lastLogIndex ${claimed.index} and lastLogTerm ${claimed.term}, but its log has ${lastEntry(own)}.`,
      advice: t`Send the index and the term of the last entry, because voters decide by them (§5.4.1).`,
    }),
  },
  'candidate-without-last-term': {
    title: later`Candidate sends no lastLogTerm`,
    describe: ({ node, term, lastLogTerm }) => ({
      what: t`${node} asks for votes in term ${term} with lastLogTerm ${lastLogTerm}, although its log isn’t empty.`,
      more: t`Voters take that log for older than it is (§5.4.1).`,
      advice: t`Set lastLogTerm to the term of the last entry.`,
    }),
  },
  'won-without-leading': {
    title: later`Won an election and didn’t lead`,
    describe: ({ node, term, votes, voters }) => ({
      what: t`${node} had ${votes} of ${voters} votes in term ${term}, but sent no AppendEntries and stands again in term ${term + 1}.`,
      advice: t`Become the leader as soon as a majority has voted, without waiting for the others (§5.2).`,
    }),
  },
};

const lastEntry = ({ index, term }: LogEnd): string =>
  index === 0 ? t`no entries [as what a log has]` : t`the last entry ${index} from term ${term}`;

function twoVotes({
  node,
  term,
  first,
  firstAt,
  second,
}: FindingFactsOf<'voted-twice' | 'late-vote-for-leader'>): string {
  const then = timestampText(firstAt);
  if (first === node)
    return t`${node} voted for itself in term ${term} at ${then}, and now votes for ${second} in the same term.`;
  if (second === node)
    return t`${node} voted for ${first} in term ${term} at ${then}, and now votes for itself in the same term.`;
  return t`${node} voted for ${first} in term ${term} at ${then}, and now votes for ${second} in the same term.`;
}

function whyOneVote({ node, first, forgot }: FindingFactsOf<'voted-twice'>): string {
  if (forgot === null) return t`A server has one vote per term (§5.2).`;
  if (forgot === 'vote') {
    return first === node
      ? t`It restarted in between and had forgotten its vote, which has to be saved before it asks for votes (§5.1, Figure 2).`
      : t`It restarted in between and had forgotten its vote, which has to be saved before it answers (§5.1, Figure 2).`;
  }
  return first === node
    ? t`It restarted in between and had forgotten its term and its vote, which have to be saved before it asks for votes (§5.1, Figure 2).`
    : t`It restarted in between and had forgotten its term and its vote, which have to be saved before it answers (§5.1, Figure 2).`;
}
