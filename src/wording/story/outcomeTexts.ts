// The sentences of a story, in the past tense. They say what followed an action, and claim no cause that the events don't have.

import { taskName } from '../../model/jobs/mapreduce.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { type Outcome, type OutcomeKind, type OutcomeOf, type Tally, totalTimes } from '../../model/story.ts';
import { t } from '../../translations/translate.ts';
import { reactionSentence } from '../events/arrival.ts';
import { describeEvent } from '../events/sentence.ts';
import { invariantName } from '../rules/invariants.ts';
import { commandText } from '../scenario/commandText.ts';
import { shardsText } from '../shards/groupNames.ts';
import { truncatedOpText } from '../text/op.ts';
import { plural, sentences, toPlainText } from '../text/richText.ts';
import { splitOutsideValues } from '../text/valueSentences.ts';
import { isLateAnswer } from './arrange.ts';
import { sentMessageText } from './commandSentences.ts';
import { waitedText } from './obstacleText.ts';
import { defeatText, deletionText, memberText, voteCountText } from './reasons.ts';
import { answerText } from './requestSteps.ts';
import { type Subject, subjectOf } from './subject.ts';

/** `raft` happens within one group. `work` is about shards and tasks. */
type Topic = 'raft' | 'commands' | 'work';

/** Only a major line stays when its episode shrinks. */
type Weight = 'major' | 'minor';

interface Wording<K extends OutcomeKind> {
  readonly topic: Topic;
  readonly weight: Weight;
  /** Outcomes with equal values differ only in their process or shard, and `alike` tells them. */
  readonly likeness: (outcome: OutcomeOf<K>) => unknown;
  readonly alike: (first: OutcomeOf<K>, subject: Subject, all: readonly OutcomeOf<K>[]) => string;
  /** Tells any `times` outcomes of the kind. Without it, all are alike. */
  readonly mixed?: (subject: Subject, times: number, all: readonly OutcomeOf<K>[]) => string;
}

const SAME = (): null => null;
const shardsOf = (all: readonly { readonly shard: number }[]): string =>
  shardsText([...new Set(all.map(({ shard }) => shard))].sort((a, b) => a - b));

const WORDINGS: { readonly [K in OutcomeKind]: Wording<K> } = {
  campaigned: {
    topic: 'raft',
    weight: 'minor',
    likeness: ({ round, trigger }) => [round, trigger],
    alike: ({ term, trigger }, { who }) => {
      if (trigger === 'command') return t`${who} ran for leader in term ${term}.`;
      return trigger === 'transfer'
        ? t`${who} was told to take over, and ran for leader in term ${term}.`
        : t`${who} timed out, and ran for leader in term ${term}.`;
    },
    mixed: ({ who }) => t`${who} ran for leader.`,
  },
  failed: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ defeat, nodes, round }) => [defeat, nodes, defeat.reason === 'split' && round],
    alike: (first, _, all) => (totalTimes(all) > 1 ? repeatedFailureText(first, totalTimes(all)) : failureText(first)),
    mixed: ({ who }, times, all) => sentences(t`${who} lost ${times} elections.`, ...all.slice(-1).map(failureText)),
  },
  failedPreVote: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ defeat, nodes }) => [defeat, nodes],
    alike: preVoteText,
    mixed: ({ who, size }, _, all) =>
      size > 1
        ? t`${who} timed out, but got too few pre-votes for an election.`
        : sentences(...all.slice(-1).map(preVoteText)),
  },
  elected: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ ref }) => ref.step,
    alike: ({ term, voters }, { who }) => {
      if (voters.length === 0) return t`${who} won term ${term} with its own vote.`;
      const others = subjectOf(voters).who;
      return plural(
        voters.length,
        t`${who} won term ${term}, with the vote of ${others}.`,
        t`${who} won term ${term}, with the votes of ${others}.`,
      );
    },
    mixed: ({ who, size }, times) =>
      size === times ? t`${who} each won an election.` : t`${who} won ${times} elections.`,
  },
  steppedDown: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ reason, term, by }) => [reason, term, by],
    alike: ({ reason, term, by: server }, { who }) => {
      if (reason === 'higher-term') return t`${who} heard of term ${term} from ${server}, and stepped down.`;
      if (reason === 'removed') return t`${who} stepped down after its removal.`;
      const isAlone = reason === 'no-majority' || reason === 'no-joint-majority';
      return isAlone ? t`${who} heard from too few servers, and stepped down.` : t`${who} stepped down.`;
    },
    mixed: ({ who }) => t`${who} stepped down.`,
  },
  cameBack: {
    topic: 'raft',
    weight: 'minor',
    likeness: ({ leader, term }) => [leader, term],
    alike: ({ leader, term }, { who }) => t`${who} came back, and followed ${leader} in term ${term}.`,
    mixed: ({ who }) => t`${who} came back.`,
  },
  stopped: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ reason }) => reason,
    alike: ({ reason }, { who }) =>
      reason === 'disk' ? t`${who} stopped after a failed disk write.` : t`${who} stopped after the removal.`,
    mixed: ({ who }) => t`${who} stopped.`,
  },
  lostUnwritten: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ ref }) => ref,
    alike: ({ entries }, { who }) =>
      plural(
        entries,
        t`${who} lost 1 entry that wasn’t on its disk.`,
        t`${who} lost ${entries} entries that weren’t on its disk.`,
      ),
    mixed: ({ who }) => t`${who} lost entries that weren’t on disk.`,
  },
  deleted: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ from, ops, committed, isWithinCommitIndex, leader, isBySnapshot }) => [
      from,
      ops,
      committed,
      isWithinCommitIndex,
      leader,
      isBySnapshot,
    ],
    alike: deletionText,
    mixed: ({ who }) => t`${who} deleted entries.`,
  },
  installed: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ leader, index }) => [leader, index],
    alike: ({ leader, index }, { who }) => t`${who} installed ${leader}’s snapshot, up to entry ${index}.`,
    mixed: ({ who }, times) => t`${who} installed ${times} snapshots.`,
  },
  compacted: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ index }) => index,
    alike: ({ index }, { who }) => t`${who} replaced the entries up to ${index} with a snapshot.`,
    mixed: ({ who }, times) => t`${who} took ${times} snapshots.`,
  },
  caughtUp: {
    topic: 'raft',
    weight: 'minor',
    likeness: ({ leader }) => leader,
    alike: ({ leader }, { who }) => t`${who} caught up with ${leader}’s log.`,
    mixed: ({ who }) => t`${who} caught up.`,
  },
  joint: {
    topic: 'raft',
    weight: 'minor',
    likeness: SAME,
    alike: () => t`The old and the new voters committed a joint configuration.`,
  },
  member: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ becomes, ref }) => [becomes, ref.step],
    alike: memberText,
    mixed: ({ who }) => t`The membership of ${who} changed.`,
  },
  waited: {
    topic: 'commands',
    weight: 'major',
    likeness: ({ op, obstacle }) => [op, obstacle.kind],
    alike: ({ op, obstacle }) => waitedText(op, obstacle),
    mixed: (_, times, all) =>
      sentences(
        t`${times} requests had to wait.`,
        ...all.slice(-1).map(({ op, obstacle }) => waitedText(op, obstacle)),
      ),
  },
  answered: {
    topic: 'raft',
    weight: 'minor',
    likeness: ({ op }) => op,
    alike: ({ op, result, server, skipsLog }, { who }) =>
      skipsLog
        ? t`${who} got its answer to “${truncatedOpText(op)}” from ${server}, without an entry: ${answerText(op, result)}.`
        : t`${who} got its answer to “${truncatedOpText(op)}”: ${answerText(op, result)}.`,
    mixed: ({ who }, times, all) => {
      const earlier = all.filter((answer) => answer.isEarlier && isLateAnswer(answer)).length;
      if (earlier === times) return t`${who} got ${times} answers to earlier requests.`;
      return earlier > 0
        ? t`${who} got ${times} answers, ${earlier} of them to earlier requests.`
        : t`${who} got ${times} answers.`;
    },
  },
  retried: {
    topic: 'commands',
    weight: 'major',
    likeness: ({ op }) => op,
    alike: ({ op, result, server }, { who }) =>
      t`${who} sent “${truncatedOpText(op)}” again, and ${server} answered: ${answerText(op, result)}.`,
    mixed: ({ who }, times) => t`${who} sent ${times} requests again, and got their answers.`,
  },
  broken: {
    topic: 'commands',
    weight: 'major',
    likeness: SAME,
    // One fault breaks many guarantees. Like the alarm, this names the most serious of those that broke first.
    alike: (first, _, all) => {
      const [{ invariant } = first] = sortBySeverity(all.filter(({ ref }) => ref.step === first.ref.step));
      return t`The guarantee “${invariantName(invariant)}” was broken.`;
    },
  },
  ignored: {
    topic: 'commands',
    weight: 'major',
    likeness: ({ command, isByHand }) => [command, isByHand],
    // The line stands under an earlier action, which may be the same command.
    alike: ({ command, isByHand }) =>
      isByHand
        ? t`“${commandText(command)}” had no effect.`
        : t`The scenario then tried “${commandText(command)}”, which had no effect.`,
    mixed: (_, times) => t`${times} further commands had no effect.`,
  },
  transferFailed: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ to }) => to,
    alike: ({ to }, { who }) => t`${who} gave up handing the lead to ${to}.`,
    mixed: ({ who }) => t`${who} gave up handing over the lead.`,
  },
  inherited: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ entry }) => entry,
    alike: ({ entry: { leader, index, term, op } }, { who }) =>
      who === leader
        ? t`${who} committed its entry ${index} (${truncatedOpText(op)}) from term ${term}.`
        : t`${who} committed ${leader}’s entry ${index} (${truncatedOpText(op)}).`,
    mixed: ({ who }) => t`${who} committed entries from earlier terms.`,
  },
  entryLost: {
    topic: 'raft',
    weight: 'major',
    likeness: ({ entry }) => entry,
    alike: ({ entry: { leader, index, op } }) =>
      t`${leader}’s entry ${index} (${truncatedOpText(op)}) was lost: a later leader’s log was committed without it.`,
    mixed: ({ who }) => t`Uncommitted entries of ${who} were lost.`,
  },
  arrived: {
    topic: 'commands',
    weight: 'major',
    likeness: ({ ref }) => ref,
    alike: arrivedText,
    mixed: (_, times) => t`${times} delayed or duplicated messages arrived.`,
  },
  skipped: {
    topic: 'commands',
    weight: 'major',
    likeness: ({ op }) => op,
    alike: ({ op, index }, _, all) =>
      plural(
        all.length,
        t`Entry ${index}, a copy of ${op.clientId}’s request, was skipped.`,
        t`${all.length} copies of ${op.clientId}’s request were skipped.`,
      ),
    mixed: (_, times) => t`${times} copies of requests were skipped.`,
  },
  shardAssigned: {
    topic: 'work',
    weight: 'minor',
    likeness: ({ group, num }) => [group, num],
    alike: ({ group, num }, _, all) => t`Configuration ${num} gave ${shardsOf(all)} to group ${group}.`,
    mixed: () => t`Shards got new owners.`,
  },
  shardFrozen: {
    topic: 'work',
    weight: 'minor',
    likeness: ({ group }) => group,
    alike: ({ group }, _, all) => t`Group ${group} froze ${shardsOf(all)}.`,
    mixed: () => t`Old owners froze shards.`,
  },
  shardServed: {
    topic: 'work',
    weight: 'major',
    likeness: ({ group, wasReceived }) => [group, wasReceived],
    alike: ({ group, wasReceived }, _, all) =>
      wasReceived
        ? t`Group ${group} installed ${shardsOf(all)}.`
        : t`Group ${group} took on ${shardsOf(all)}, with no data to receive.`,
    mixed: () => t`New owners took on shards.`,
  },
  shardDeleted: {
    topic: 'work',
    weight: 'minor',
    likeness: ({ group }) => group,
    alike: ({ group }, _, all) => t`Group ${group} deleted its copy of ${shardsOf(all)}.`,
    mixed: () => t`Old owners deleted their copies.`,
  },
  taskLost: {
    topic: 'work',
    weight: 'major',
    likeness: ({ task }) => task,
    alike: ({ task }, { who }) => t`${who} left ${taskName(task)} unfinished.`,
    mixed: ({ who }) => t`${who} left tasks unfinished.`,
  },
  taskTimedOut: {
    topic: 'work',
    weight: 'minor',
    likeness: ({ task }) => task,
    alike: ({ task }, { who }) => t`The coordinator stopped waiting for ${who} to do ${taskName(task)}.`,
    mixed: ({ who }) => t`The coordinator stopped waiting for ${who}.`,
  },
  taskRepeated: {
    topic: 'work',
    weight: 'major',
    likeness: ({ task, isBackup }) => [task, isBackup],
    alike: ({ task, isBackup }, { who }) =>
      isBackup ? t`${who} got ${taskName(task)} too, as a backup.` : t`${who} got ${taskName(task)}, to do it again.`,
    mixed: ({ who }) => t`${who} got tasks to do again.`,
  },
  taskFinished: {
    topic: 'work',
    weight: 'minor',
    likeness: ({ task }) => task,
    alike: ({ task }, { who }) => t`${who} finished ${taskName(task)}.`,
    mixed: ({ who }) => t`${who} finished tasks that were given out again.`,
  },
  resultIgnored: {
    topic: 'work',
    weight: 'major',
    likeness: ({ task }) => task,
    alike: ({ task }, { who }) => t`The coordinator ignored a result of ${who} for ${taskName(task)}.`,
    mixed: ({ who }) => t`The coordinator ignored results of ${who}.`,
  },
  mapsEnded: { topic: 'work', weight: 'minor', likeness: SAME, alike: () => t`The last map task ended.` },
  jobEnded: { topic: 'work', weight: 'major', likeness: SAME, alike: () => t`The last reduce task ended the job.` },
  keptMajority: {
    topic: 'raft',
    weight: 'minor',
    likeness: ({ group }) => group,
    alike: ({ reached, voters }, { who }) => t`${who} kept a majority: ${reached} of ${voters} voters.`,
    mixed: ({ who }) => t`${who} kept their majorities.`,
  },
  missedNothing: {
    topic: 'raft',
    weight: 'minor',
    likeness: SAME,
    alike: (_, { who }) => t`${who} had missed no entry.`,
  },
  wasIdle: { topic: 'work', weight: 'minor', likeness: SAME, alike: (_, { who }) => t`${who} had no task.` },
};

const wordingOf = (kind: OutcomeKind): Wording<OutcomeKind> => WORDINGS[kind] as Wording<OutcomeKind>;

export const topicOf = (kind: OutcomeKind): Topic => WORDINGS[kind].topic;

export const weightOf = (kind: OutcomeKind): Weight => WORDINGS[kind].weight;

export const likenessOf = (outcome: Outcome): string => JSON.stringify(wordingOf(outcome.kind).likeness(outcome));

/** Tells outcomes of one kind in a sentence. `tally` has older ones of that kind. */
export function outcomesText(outcomes: readonly Outcome[], tally?: Tally): string {
  const [first] = outcomes;
  if (!first) return '';
  const { alike, mixed } = wordingOf(first.kind);
  const subject = subjectOf([...(tally?.nodes ?? []), ...outcomes.flatMap(({ nodes }) => nodes)]);
  const areAlike = !tally && outcomes.every((one) => likenessOf(one) === likenessOf(first));
  return mixed && !areAlike
    ? mixed(subject, totalTimes(outcomes) + (tally?.count ?? 0), outcomes)
    : alike(first, subject, outcomes);
}

function failureText({ term, defeat, nodes }: OutcomeOf<'failed'>): string {
  const { who } = subjectOf(nodes);
  if (defeat.reason === 'split') return t`The vote in term ${term} was split between ${who}.`;
  if (defeat.reason !== 'short') return t`${who} lost term ${term}: ${defeatText(defeat)}`;
  const votes = voteCountText(defeat);
  return t`${who} lost term ${term} with ${votes}: ${defeatText(defeat)}`;
}

function repeatedFailureText({ defeat, nodes }: OutcomeOf<'failed'>, times: number): string {
  const { who } = subjectOf(nodes);
  if (defeat.reason !== 'short') return t`${who} lost ${times} elections: ${defeatText(defeat)}`;
  const votes = voteCountText(defeat);
  return t`${who} lost ${times} elections with ${votes}: ${defeatText(defeat)}`;
}

function preVoteText({ defeat, nodes }: OutcomeOf<'failedPreVote'>): string {
  const { who } = subjectOf(nodes);
  if (defeat.reason !== 'short') return t`${who} got too few pre-votes: ${defeatText(defeat)}`;
  const votes = voteCountText(defeat);
  return t`${who} lost its pre-vote with ${votes}: ${defeatText(defeat)}`;
}

/** Events has the message's fields and the receiver's reasons too, for which a phone's story has no room. */
function arrivedText({ envelope, reaction }: OutcomeOf<'arrived'>): string {
  const { copy, delayedBy = 0 } = envelope;
  const message = sentMessageText(envelope);
  const [made = ''] = splitOutsideValues(toPlainText(reactionSentence(envelope, reaction, describeEvent)), envelope);
  return sentences(
    copy > 0 ? t`A copy of ${message} arrived.` : t`${message} arrived ${delayedBy} ms late.`,
    made.trimEnd(),
  );
}
