// What is wrong in a recording: for each kind of finding a title, and sentences with its values and the section of the paper.
import type { FindingFacts } from '../model/findingFacts.ts';
import type { LogIndex, Tick } from '../model/ids.ts';
import { majority } from '../model/quorum.ts';
import type { Finding } from '../model/recording.ts';
import { opText } from './op.ts';
import { listed, secondsText, sentences } from './richText.ts';
import { SERVICE_FINDINGS } from './serviceFindings.ts';

type Code = FindingFacts['code'];
type FactsOf<C extends Code> = Extract<FindingFacts, { readonly code: C }>;

/** A few words: `Two leaders in one term`. */
export function findingTitle(code: Code): string {
  return FINDINGS[code].title;
}

export function findingDetail({ facts }: Pick<Finding, 'facts'>): string {
  const detail = FINDINGS[facts.code].detail as (facts: FindingFacts) => string;
  return detail(facts);
}

const FINDINGS: { readonly [C in Code]: { readonly title: string; readonly detail: (facts: FactsOf<C>) => string } } = {
  // ---- elections
  'two-leaders': {
    title: 'Two leaders in one term',
    detail: ({ node, term, first }) =>
      `${first.by} became the leader of term ${term} at ${seconds(first.at)}, and now ${node} leads the same term. A term has at most one leader (§5.2).`,
  },
  'leader-without-majority': {
    title: 'Leader without a majority',
    detail: ({ node, term, votes, voters }) =>
      `${node} leads term ${term} with ${votes} of ${voters} votes. It needs ${majority(voters)} (§5.2).`,
  },
  'voted-twice': {
    title: 'Voted twice in one term',
    detail: (facts) =>
      sentences(
        twoVotes(facts),
        whyOneVote(facts),
        facts.isShown ? null : 'The picture may show this vote only some steps later.',
      ),
  },
  'term-forgotten': {
    title: 'Term forgotten in a restart',
    detail: ({ node, term, earlierTerm, earlierAt }) =>
      `${node} was in term ${earlierTerm} at ${seconds(earlierAt)}, and is back in term ${term} after a restart. The term has to be saved before any answer (§5.1, Figure 2).`,
  },
  'vote-for-older-log': {
    title: 'Vote for an older log',
    detail: ({ node, term, candidate, own, theirs }) =>
      sentences(
        `${node} voted for ${candidate} in term ${term}, although its own log is newer (term ${own.term}, index ${own.index}).`,
        theirs.index === 0
          ? `${candidate}’s log is empty.`
          : `${candidate}’s log ends with term ${theirs.term}, index ${theirs.index}.`,
        'It should have refused (§5.4.1).',
      ),
  },
  'vote-not-saved': {
    title: 'Vote not saved',
    detail: ({ node, term, candidate }) =>
      `${node} voted for ${candidate} in term ${term} without saving the vote first. After a crash it could vote again (§5.1, Figure 2).`,
  },
  'won-without-leading': {
    title: 'Won an election and didn’t lead',
    detail: ({ node, term, votes, voters }) =>
      `${node} had ${votes} of ${voters} votes in term ${term}, but sent no AppendEntries and stands again in term ${term + 1}. A majority is enough to lead (§5.2).`,
  },

  // ---- logs
  'two-commands-in-one-place': {
    title: 'Two commands in one place',
    detail: ({ node, term, index, op, other, otherOp }) =>
      `Entry ${index} of term ${term} is ${opText(otherOp)} on ${other}, and ${opText(op)} on ${node}. An index and a term must name one entry (§5.3).`,
  },
  'taken-from-old-leader': {
    title: 'Entries taken from an old leader',
    detail: ({ node, term, from, to, leader, leaderTerm }) =>
      `${node} was in term ${term}, but took ${entries(from, to)} from ${leader}, which still led term ${leaderTerm}. It should have refused (§5.1).`,
  },
  'taken-despite-conflict': {
    title: 'Entries taken although the logs differ',
    detail: ({ node, from, to, leader, prevLogIndex, prevLogTerm, ownTerm }) =>
      `${node} took ${entries(from, to)} from ${leader}, although its own entry ${prevLogIndex} is from term ${ownTerm} and the leader’s from term ${prevLogTerm}. It should have refused (§5.3).`,
  },
  'entries-not-saved': {
    title: 'Entries not saved',
    detail: ({ node, from, to, leader }) =>
      sentences(
        from === to
          ? `${node} confirmed entry ${from} to ${leader} without saving it first.`
          : `${node} confirmed ${entries(from, to)} to ${leader} without saving them first.`,
        'After a crash the leader would count copies that are gone (§5.3, Figure 2).',
      ),
  },
  'leader-changed-log': {
    title: 'Leader changed its own log',
    detail: ({ node, term, from, to }) =>
      `${node}, the leader of term ${term}, changed ${entries(from, to)} of its own log. A leader only adds entries (§5.3).`,
  },
  'deleted-without-conflict': {
    title: 'Entries deleted without a conflict',
    detail: (facts) =>
      sentences(
        deletion(facts),
        facts.request?.isOvertaken ? 'A newer message had overtaken that one.' : null,
        `Nothing in the leader’s log contradicts ${entries(facts.from, facts.to)}, and only entries that conflict may go (§5.3).`,
      ),
  },
  'old-term-committed': {
    title: 'Entry of an old term committed by counting copies',
    detail: ({ node, term, index, entryTerm }) =>
      `${node}, the leader of term ${term}, committed entry ${index} from term ${entryTerm}, because a majority has it. A later leader could still overwrite it (§5.4.2, Figure 8).`,
  },
  'committed-without-majority': {
    title: 'Committed without a majority',
    detail: ({ node, index, holders, voters }) =>
      `${node} committed entry ${index}, but only ${listed(holders)} had it. It needs ${majority(voters)} of ${voters} servers (§5.3).`,
  },
  'committed-other-entry': {
    title: 'Committed an entry that the leader doesn’t have',
    detail: ({ node, index, ownTerm, leaderTerm }) =>
      `${node} committed its own entry ${index} from term ${ownTerm}, but the leader’s is from term ${leaderTerm}. A follower may only commit as far as its log is known to match (§5.3, Figure 2).`,
  },
  'committed-entry-missing': {
    title: 'Committed entry missing in a new leader’s log',
    detail: ({ node, term, index, value, applied, own, end, deletions }) =>
      sentences(
        `${node} leads term ${term} without entry ${index} (${value}), which ${applied.by} applied at ${seconds(applied.at)}.`,
        own ? `Its own entry ${index} is ${opText(own)}.` : `Its log ends at ${end}.`,
        'Every later leader must have what is committed (§5.4).',
        deletions.length === 0
          ? null
          : `Entry ${index} was deleted without a conflict by ${listed(deletions.map(({ by, at }) => `${by} at ${seconds(at)}`))}.`,
      ),
  },

  // ---- the service
  ...SERVICE_FINDINGS,
  'two-commands-applied': {
    title: 'Two commands applied at one index',
    detail: ({ node, index, logIndex, value, first }) =>
      sentences(
        `${node} applied ${value} at index ${index}, where ${first.by} had applied ${first.value} at ${seconds(first.at)}. All servers must apply the same commands (§5.4.3).`,
        otherNumber(index, logIndex),
      ),
  },
  'two-commands-committed': {
    title: 'Two commands committed at one index',
    detail: ({ node, index, value, first }) =>
      `${node} committed ${value} at index ${index}, where ${first.by} had committed ${first.value} at ${seconds(first.at)}. All servers must commit the same commands (§5.4.3).`,
  },
  'applied-out-of-order': {
    title: 'Applied out of order',
    detail: ({ node, index, logIndex, expected, isSnapshotOwed }) =>
      sentences(
        `${node} applied index ${index}, but ${expected} was next.`,
        otherNumber(index, logIndex),
        isSnapshotOwed
          ? 'A snapshot from the leader had replaced the entries in between, but the service hadn’t got it yet (§7).'
          : 'Entries must be applied one by one, in order (§5.3).',
      ),
  },
  'not-linearizable': {
    title: 'The history is not linearizable',
    detail: ({ operation }) =>
      `The tester found no order of the clients’ operations that explains all answers. The first one that doesn’t fit is ${operation} (§8).`,
  },
  'refused-again-and-again': {
    title: 'Asks for the same place again and again',
    detail: (facts) =>
      sentences(
        `${facts.node} keeps asking ${facts.follower} whether its entry ${facts.prevLogIndex} is from term ${facts.prevLogTerm ?? '?'}, and is refused every time.`,
        refusalSays(facts),
        'After a refusal, nextIndex has to go back (§5.3).',
      ),
  },
  'never-answered': {
    title: 'A request is never answered',
    detail: ({ node, request, sender }) =>
      `${node} got ${request} from ${sender} and didn’t answer for the rest of the run, though it hadn’t crashed. It may be waiting for a lock.`,
  },
};

/** `3.912 s`: as exact as the list of events, so that their order is the same. */
const seconds = (at: Tick): string => `${secondsText(at)} s`;

function entries(from: LogIndex, to: LogIndex): string {
  if (from >= to) return `entry ${from}`;
  return to === from + 1 ? `entries ${from} and ${to}` : `entries ${from} to ${to}`;
}

function twoVotes({ node, term, first, firstAt, second }: FactsOf<'voted-twice'>): string {
  const then = seconds(firstAt);
  if (first === node)
    return `${node} voted for itself in term ${term} at ${then}, and now votes for ${second} in the same term.`;
  if (second === node)
    return `${node} voted for ${first} in term ${term} at ${then}, and now votes for itself in the same term.`;
  return `${node} voted for ${first} in term ${term} at ${then}, and now votes for ${second} in the same term.`;
}

function whyOneVote({ node, first, forgot }: FactsOf<'voted-twice'>): string {
  if (forgot === null) return 'A server has one vote per term (§5.2).';
  if (forgot === 'vote') {
    return first === node
      ? 'It restarted in between and had forgotten its vote, which has to be saved before it asks for votes (§5.1, Figure 2).'
      : 'It restarted in between and had forgotten its vote, which has to be saved before it answers (§5.1, Figure 2).';
  }
  return first === node
    ? 'It restarted in between and had forgotten its term and its vote, which have to be saved before it asks for votes (§5.1, Figure 2).'
    : 'It restarted in between and had forgotten its term and its vote, which have to be saved before it answers (§5.1, Figure 2).';
}

function deletion({ node, term, from, to, request }: FactsOf<'deleted-without-conflict'>): string {
  const gone = entries(from, to);
  if (!request) return `${node} deleted ${gone} of the current term ${term}.`;
  return request.end === null
    ? `${node} deleted ${gone} of the current term ${term} when it got an AppendEntries from ${request.leader}.`
    : `${node} deleted ${gone} of the current term ${term} when it got an AppendEntries from ${request.leader} that only went up to entry ${request.end}.`;
}

function otherNumber(index: LogIndex, logIndex: LogIndex): string | null {
  return logIndex === index
    ? null
    : `The log also has entries that the service never gets, so there this is entry ${logIndex}.`;
}

/** What a refusal tells the leader to go by. It may be this that is wrong. */
function refusalSays({ follower, conflictIndex, conflictTerm }: FactsOf<'refused-again-and-again'>): string | null {
  const fields = Object.entries({ conflictIndex, conflictTerm }).flatMap(([name, value]) =>
    value === null ? [] : [`${name} ${value}`],
  );
  return fields.length === 0 ? null : `${follower} answers ${listed(fields)}: check whether that fits its log.`;
}
