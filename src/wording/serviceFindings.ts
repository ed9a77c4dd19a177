// What is wrong in a recorded service: for each kind of finding a title, and sentences with its values. And the names of their rules.
import type { GroupId, ShardId, Tick } from '../model/ids.ts';
import type {
  Application,
  Asked,
  Contradiction,
  Held,
  Repeats,
  ServiceLack,
  ServiceLogicFacts,
  ServiceRule,
  Standstill,
} from '../model/serviceFacts.ts';
import { groupName, groupsTitle, groupTitle, shardsText, shardsTitle } from './groupWords.ts';
import { clip, opPhrase, resultText, wordText } from './op.ts';
import { count, listed, plural, secondsText, sentences } from './richText.ts';

type Code = ServiceLogicFacts['code'];
type FactsOf<C extends Code> = Extract<ServiceLogicFacts, { readonly code: C }>;

export const SERVICE_FINDINGS: {
  readonly [C in Code]: { readonly title: string; readonly detail: (facts: FactsOf<C>) => string };
} = {
  'answers-contradict': {
    title: 'The history is not linearizable',
    detail: ({ key, piece, why }) =>
      sentences(
        plural(
          piece.length,
          `A single store could never give this answer for the key ${wordText(key)}: ${pieceText(piece)}.`,
          `No order of these operations on the key ${wordText(key)} explains their answers: ${pieceText(piece)}.`,
        ),
        why && contradictionText(why),
      ),
  },
  'replicas-differ': {
    title: 'Replicas differ after the same entry',
    detail: ({ node, index, own, other, theirs, isConfig }) =>
      sentences(
        `After entry ${index}, ${own.field} is ${valueText(own.value)} on ${node}, and ${valueText(theirs)} on ${other}.`,
        isConfig
          ? 'Each replica must compute the same configuration. Go ranges over a map in another order each time, so sort its keys first.'
          : 'The data may change only when an entry is applied, and in the same way on every server (§2).',
      ),
  },
  'request-applied-twice': {
    title: 'A request was applied twice',
    detail: ({ write, first, second, why }) =>
      sentences(
        first.group === second.group
          ? `${second.node} applied ${requestText(write)} at index ${second.index}, although it had taken effect at index ${first.index}.`
          : `${second.node} applied ${requestText(write)} at index ${second.index} of group ${second.group}, although it had taken effect at index ${first.index} of group ${first.group}.`,
        WHY_TWICE[why ?? 'untold'],
      ),
  },
  'answered-before-applied': {
    title: 'A write was confirmed before it was committed',
    detail: ({ node, write, index, isReplaced }) => {
      const confirmed = `${node} confirmed ${requestText(write)}`;
      if (index === null)
        return `${confirmed}, but no server had put it in the log. It may have been taken for a repeat of an earlier request (§8).`;
      return isReplaced
        ? `${confirmed}, which it had proposed for index ${index}. But another command was committed there. A waiting handler has to check that the applied entry is its own (§8).`
        : `${confirmed} while its entry ${index} wasn’t committed. A new leader could still drop it, so the answer has to wait until it’s applied (§5.3, §8).`;
    },
  },
  'write-dropped': {
    title: 'A confirmed write had no effect',
    detail: ({ write, applied }) =>
      `${applied.node} applied ${requestText(write)} at index ${applied.index} without changing the key, and the client was told that it’s done. It never took effect anywhere. The entry may have been taken for a repeat, or refused without telling the handler (§8).`,
  },
  'snapshot-loses-data': {
    title: 'A snapshot has lost data',
    detail: ({ node, index, own, other, theirs, since }) =>
      sentences(
        `${node} went on from a snapshot, and after entry ${index} its ${own.field} is ${valueText(own.value)}.`,
        `On ${other} it was ${valueText(theirs)} after entry ${since}.`,
        'A snapshot must have exactly the state after its last entry, and replace all of the server’s (§7).',
      ),
  },
  'snapshot-loses-sessions': {
    title: 'A snapshot has lost the sessions',
    detail: ({ node, index, field, again }) =>
      sentences(
        again
          ? `${node} went on from a snapshot, and then applied ${requestText(again)} a second time, at index ${index}.`
          : `${node} went on from a snapshot, and at index ${index} it has forgotten which requests were applied.`,
        `The snapshot must include ${field ?? 'the last request of each client'}, so that a repeated request is recognised (§8).`,
      ),
  },
  'shard-served-by-wrong-group': {
    title: 'A shard was served by the wrong group',
    detail: (facts) =>
      sentences(
        wrongGroupText(facts),
        facts.lost === null
          ? 'No client has missed the write in this run.'
          : facts.lost.offset === facts.served.offset
            ? `The client was told that it’s done, but group ${facts.other} went on without it.`
            : `It lacked ${requestText(facts.lost)}.`,
        'A group has to check that it has the shard when it applies the entry, and not only when the request arrives.',
      ),
  },
  'shard-lost-write': {
    title: 'A shard moved without a confirmed write',
    detail: ({ shard, write, applied, arrival, missedBy }) =>
      sentences(
        `${groupTitle(applied.group)} applied ${requestText(write)} ${whereText(applied)}.`,
        `${groupTitle(arrival.group)} got a copy of ${shardText(shard)} without it ${whereText(arrival)}, and ${requestText(missedBy)} missed it.`,
        arrival.group === applied.group
          ? 'An old copy has replaced the newer one. A copy can get into the log twice, so check when you apply it that the shard is still awaited.'
          : 'A shard may be copied only after its group has stopped serving it, and an old copy must not replace a newer one.',
      ),
  },
  'wrong-config-answered': {
    title: 'A query got another configuration',
    detail: ({ node, asker, asked, answered }) =>
      `${asker} asked for configuration ${asked}, which ${node} has, and got configuration ${answered}. Only a query for -1, or beyond the last one, gets the newest.`,
  },
  'config-skipped': {
    title: 'A group skipped a configuration',
    detail: ({ node, group, from, to, shards }) =>
      to < from
        ? `${node} of group ${group} went back from configuration ${from} to ${to}. A group may only apply the next one, also when an old entry is repeated.`
        : `${node} of group ${group} went from configuration ${from} straight to ${to}. In between, the group gets or loses ${shardsText(shards)}. Unless it then fetches each shard from the group that had it last, it has to take the configurations one by one.`,
  },
  'move-never-ends': {
    title: 'A shard’s move never ends',
    detail: (facts) => {
      const { shards, from, to, num, newest, states, standstill, stalled, waiting, waited } = facts;
      return sentences(
        plural(
          shards.length,
          `${shardsTitle(shards)} has to move from group ${from} to group ${to} for configuration ${num}, and the move never ends.`,
          `${shardsTitle(shards)} have to move from group ${from} to group ${to} for configuration ${num}, and the move never ends.`,
        ),
        states.length > 0 && `At the end, ${listed(states.map(stateText))}.`,
        standstillText(standstill),
        stalled &&
          `Besides, ${stalled.node} applies nothing more: its service has been busy with entry ${stalled.index} since ${seconds(stalled.since)}.`,
        stalled?.repeats && repeatsText(stalled.repeats),
        newest > num && `The controller is at configuration ${newest}.`,
        `${requestText(waiting)} has waited for ${seconds(waited)}.`,
      );
    },
  },
  'refused-put-took-effect': {
    title: 'A put took effect although it was refused',
    detail: ({ write, tries, applied, readBy }) =>
      sentences(
        `${requestText(write)} ended with ${write.result?.error ?? 'a refusal'}, which says that it had no effect.`,
        applied
          ? `But ${applied.node} had applied it ${whereText(applied)}.`
          : readBy && `But ${requestText(readBy)} read its value.`,
        tries > 1 &&
          `The client had sent it ${tries} times. After any earlier try that may have run, also one answered with ErrWrongLeader, it has to return ErrMaybe.`,
      ),
  },
};

const seconds = (at: Tick): string => `${secondsText(at)} s`;

/** `c2’s “append x a”`. */
const requestText = ({ clerk, op }: Asked): string => `${clerk}’s “${opPhrase(op)}”`;

const valueText = (value: string | null): string => (value === null ? 'missing' : clip(wordText(value), 64));
const shardText = (shard: ShardId | null): string => (shard === null ? 'the shard' : `shard ${shard}`);
const whereText = ({ index, at }: Application): string => `at index ${index} (${seconds(at)})`;

const stateText = ({ group, field, value }: Held & { readonly group: GroupId }): string =>
  `${field} is ${valueText(value)} in ${groupName(group)}`;

/** So many operations are listed. The last ones complete the contradiction. */
const SHOWN = 6;

/** Where a value is longer, its end is shown: appends change it there. */
const LONGEST = 40;

function pieceText(piece: readonly Asked[]): string {
  const texts = piece.slice(-SHOWN).map((one) => {
    const { op, result, calledAt, returnedAt } = one;
    if (result === null || returnedAt === null) return `${requestText(one)} (from ${seconds(calledAt)}, no answer)`;
    const answer = resultText(op, result);
    const end = answer.length > LONGEST ? `…${answer.slice(-LONGEST)}` : answer;
    return `${requestText(one)} → ${end} (${secondsText(calledAt)} to ${seconds(returnedAt)})`;
  });
  return [...(piece.length > SHOWN ? [count(piece.length - SHOWN, 'earlier operation')] : []), ...texts].join('; ');
}

function contradictionText(why: Contradiction): string {
  switch (why.code) {
    case 'finding':
      return `It began at ${seconds(why.at)}: ${SERVICE_FINDINGS[why.finding as Code].title.toLowerCase()}.`;
    case 'read-outside-log':
      return sentences(
        why.isProposed
          ? `${why.node} answered the read although its entry hadn’t been committed.`
          : `${why.node} answered the read without an entry in the log.`,
        why.leader !== null && `It lacked a write that ${why.leader} had got committed.`,
        'Before a read, a server must know that it still leads and has applied all that is committed (§8).',
      );
    case 'text-twice':
      return `The value has the text of ${requestText(why.write)} twice.`;
    case 'text-missing':
      return `The value lacks the text of ${requestText(why.write)}, which was confirmed at ${seconds(why.write.returnedAt ?? 0)}.`;
  }
}

const WHY_TWICE = {
  'new-id': 'The client’s two messages differ. A repeat must have the same id as the first try (§8).',
  moved: 'The sessions have to move with the shard, so that its new owner recognises a repeat (§8).',
  snapshot: 'The server knew the first one only from a snapshot, which must include the sessions (§8).',
  overtaken:
    'A later request of this client was applied in between. The server has to recognise every older request, not only the last (§8).',
  untold: 'A repeat can get into the log, so it has to be recognised when the entry is applied (§8).',
} as const;

function wrongGroupText({
  node,
  group,
  shard,
  served,
  why,
  num,
  other,
}: FactsOf<'shard-served-by-wrong-group'>): string {
  const deed = `${node} of group ${group} served ${requestText(served)}`;
  if (why === 'not-owner')
    return `${deed}, although by its own configuration ${num}, ${shardText(shard)} belongs to ${other === 0 ? 'no group' : `group ${other}`}.`;
  return why === 'handed-over'
    ? `${deed}, although it had already begun to hand ${shardText(shard)} to group ${other}.`
    : `${deed}, although it hadn’t got ${shardText(shard)} from group ${other}, which had it last.`;
}

function repeatsText({ from, to, name, times, answer }: Repeats): string {
  return answer === null
    ? `${from} has sent ${name} ${count(times, 'time')}, and ${to} doesn’t answer.`
    : `${from} has sent ${name} ${count(times, 'time')}, and ${to} keeps answering ${clip(answer, 100)}.`;
}

function standstillText(standstill: Standstill): string {
  if (standstill.code === 'repeats') return repeatsText(standstill);
  const { since, last, restarted, deposed } = standstill;
  const isInterrupted = restarted.length + deposed.length > 0;
  return sentences(
    last
      ? `Neither group has sent a request for it since ${last.from} sent ${last.name} at ${seconds(last.at)}.`
      : `Neither group has sent a request for it since the move began at ${seconds(since)}.`,
    restarted.length > 0 && `${groupsTitle(restarted)} restarted during the move.`,
    deposed.length > 0 && `${groupsTitle(deposed)} got a new leader during the move.`,
    isInterrupted && 'Whoever leads has to take up an unfinished move again.',
  );
}

export const SERVICE_RULE_NAMES: Readonly<Record<ServiceRule, string>> = {
  'replicas-agree': 'replicas hold the same data',
  'applied-once': 'a request takes effect once',
  'answer-after-commit': 'a write is confirmed after its commit',
  'snapshot-complete': 'snapshots keep data and sessions',
  'refusal-true': 'a refused put has no effect',
  'shard-owner': 'only the group that has a shard serves it',
  'query-answered': 'a query gets the configuration that it asks for',
  'configs-in-order': 'groups take configurations in order',
  'moves-end': 'shards’ moves end',
};

export const SERVICE_LACK_TEXTS: Readonly<Record<ServiceLack, string>> = {
  'no-data': 'The services’ state is missing, or no field of it holds what the clients wrote.',
  'no-entries': 'It isn’t known which log entry belongs to which operation.',
  'no-configs': 'No field tells which configuration a group has reached.',
  'no-shards': 'The configurations, or the shards of the keys, aren’t known.',
  undecided: 'There are too many possible orders of the operations, so the search has given up.',
};
