// Sentences that describe the actual state when a scenario's condition is false.
import type {
  ClientMismatch,
  ClusterMismatch,
  ConditionMismatch,
  JobMismatch,
  ShardMismatch,
} from '../../model/problems/mismatch.ts';
import { t } from '../../translations/translate.ts';
import { violationText } from '../breaches/violation.ts';
import { missingInputText } from '../jobs/missingInput.ts';
import { timesText } from '../jobs/timesText.ts';
import { keyOrValueText, opText, truncate } from '../text/op.ts';
import { andList, plural, sentences } from '../text/richText.ts';
import { formatterByCode, type TextsByCode } from '../text/textsByCode.ts';

const CLUSTER: TextsByCode<ClusterMismatch> = {
  'no-leader': ({ group }) => (group === null ? t`There is no leader.` : t`Group ${group} has no leader.`),
  'other-leader': ({ node, group }) =>
    group === null ? t`The leader is ${node}.` : t`The leader of group ${group} is ${node}.`,
  leads: ({ node, term, areSomeDisconnected }) =>
    areSomeDisconnected ? t`${node} is connected and leads term ${term}.` : t`${node} leads term ${term}.`,
  'committed-by': ({ servers }) =>
    servers.length === 0
      ? t`No server has committed it.`
      : plural(
          servers.length,
          t`Only ${andList(servers)} has committed it.`,
          t`Only ${andList(servers)} have committed it.`,
        ),
  'no-single-write': ({ node }) =>
    t`${node} has this value, but no single entry that it has committed writes it. To check a store, use “value”.`,
  'applied-by'({ count, wanted, index }) {
    if (count === 0) return t`No servers have applied entry ${index}.`;
    return count < wanted
      ? plural(
          count,
          t`Only 1 server has applied entry ${index}.`,
          t`Only ${count} servers have applied entry ${index}.`,
        )
      : plural(count, t`1 server has applied entry ${index}.`, t`${count} servers have applied entry ${index}.`);
  },
  'not-applied-in-time': ({ index, servers, within }) =>
    plural(
      servers,
      t`Entry ${index} was not applied by 1 server within ${within} ms.`,
      t`Entry ${index} was not applied by ${servers} servers within ${within} ms.`,
    ),
  'not-applied': () => t`The entry was not applied.`,
  'no-connected-leader': () => t`There is no connected leader.`,
  'terms-differ': ({ terms }) => t`The terms are ${andList(terms.map(String))}.`,
  'logs-differ'({ node, other, index, term, otherTerm }) {
    const start = t`The logs of ${node} and ${other} first differ at index ${index}.`;
    if (term === null || otherTerm === null) {
      const shorter = term === null ? node : other;
      return sentences(start, t`${shorter} has no entry there.`);
    }
    return sentences(
      start,
      term !== otherTerm && t`${node} has term ${term} there, and ${other} has term ${otherTerm}.`,
    );
  },
  'too-few-logs': ({ members }) => t`The logs can’t be compared, because too few of ${andList(members)} are running.`,
  'too-few': ({ nodes, wanted }) =>
    nodes.length === 0
      ? t`It’s true for none of them.`
      : t`It’s true only for ${andList(nodes)}, and ${wanted} are needed.`,
  compared: ({ left, op, right }) =>
    ({
      '!=': t`Both are ${left}.`,
      '=': t`It is ${left}, not ${right}.`,
      '<': t`It is ${left}, not less than ${right}.`,
      '<=': t`It is ${left}, not at most ${right}.`,
      '>': t`It is ${left}, not more than ${right}.`,
      '>=': t`It is ${left}, not at least ${right}.`,
    })[op],
  'servers-differ': ({ field, values }) =>
    t`The servers differ in ${field} (${andList(values.map(String))}), so the amount has no value now.`,
  'side-has-no-value': () => t`One side has no value now.`,
  'index-has-no-value': () => t`The index has no value now.`,
  'progress-needs-leader': () => t`Only a leader has a nextIndex and a matchIndex for the others.`,
  'no-such-server': () => t`There is no such server.`,
  'no-such-server-now': () => t`There is no such server now.`,
  'not-a-server': ({ node }) => t`${node} is not a server. To check every server, write “on servers”.`,
  crashed: ({ node }) => t`${node} has crashed.`,
  'field-is': ({ node, field, value }) => t`${node}.${field} is ${value}.`,
  'key-is'({ node, ...found }) {
    const [key, value] = [keyOrValueText(found.key), found.value === null ? null : keyOrValueText(found.value)];
    return value === null ? t`${node} has no key ${key}.` : t`${node} has ${key}=${value}.`;
  },
  'part-is': ({ node, part }) =>
    ({
      voter: t`${node} is a voter, as far as it knows.`,
      learner: t`${node} is a learner, as far as it knows.`,
      witness: t`${node} is a witness, as far as it knows.`,
      none: t`${node} isn’t a member, as far as it knows.`,
    })[part],
  'members-are': ({ list, members }) =>
    members.length === 0
      ? { voters: t`There are no voters.`, learners: t`There are no learners.`, witnesses: t`There are no witnesses.` }[
          list
        ]
      : {
          voters: t`The voters are ${andList(members)}.`,
          learners: t`The learners are ${andList(members)}.`,
          witnesses: t`The witnesses are ${andList(members)}.`,
        }[list],
  'change-under-way': () => t`A change is still under way.`,
  'is-true': ({ condition }) => t`“${condition}” is true.`,
  'no-harm': () => t`The cluster doesn’t show this harm.`,
  'not-joint': () => t`No change by joint consensus is under way.`,
  'rule-broken': ({ violation }) =>
    t`${violation.invariant} was broken at step ${violation.step}: ${violationText(violation)}`,
  'broken-rules': ({ invariants }) =>
    invariants.length === 0 ? t`No guarantee was broken.` : t`Only ${andList(invariants)} was broken.`,
};

const answerText = (answer: string | null): string => (answer === null ? 'none' : keyOrValueText(answer));

const CLIENTS: TextsByCode<ClientMismatch> = {
  'still-waiting': ({ node }) => t`${node} is still waiting for an answer.`,
  'no-answer-yet': () => t`It hasn’t got an answer yet.`,
  'answer-was': ({ answer }) => t`The answer was ${answerText(answer)}.`,
  'request-open': ({ node, op, isWaiting, last }) =>
    sentences(
      isWaiting
        ? t`${node} is still waiting for the answer to “${opText(op)}”.`
        : t`${node} got no answer to “${opText(op)}”.`,
      last && t`Its last answer, ${answerText(last.answer)}, was to an earlier request, “${opText(last.op)}”.`,
    ),
  linearizable: () => t`One order of the requests explains all answers.`,
  'not-linearizable': ({ key, piece }) =>
    t`No order of these requests for ${key} explains the answers: ${piece.map(({ clerk, op }) => `${clerk} ${opText(op)}`).join(', ')}.`,
  'too-many-orders': ({ key, budget }) =>
    t`The requests for ${key} can be ordered in too many ways (the search stopped after ${budget} steps).`,
  'appended-twice': ({ key, piece }) => t`${key} has "${piece}" twice.`,
  'appended-out-of-order': ({ node, key, piece }) => t`${key} has "${piece}" after a later append by ${node}.`,
  'append-ran-twice': ({ node, key, piece }) => t`One request of ${node} appended "${piece}" to ${key} twice.`,
  'append-ran-late': ({ node, key, piece }) => t`"${piece}" was appended to ${key} after a later append by ${node}.`,
  'append-missing': ({ node, key, piece }) =>
    t`"${piece}" is missing from ${key}, although ${node} was told it was appended.`,
};

const SHARDS: TextsByCode<ShardMismatch> = {
  'no-shards': () => t`There are no shards (the setup line “shards 10” makes some).`,
  'shard-arriving': ({ shard }) => t`Shard ${shard} is still arriving.`,
  'shard-leaving': ({ shard }) => t`Shard ${shard} is still leaving.`,
  'shard-elsewhere': ({ group }) => t`Group ${group} doesn’t have it.`,
  'shard-belongs-to': ({ shard, group }) =>
    group === null ? t`Shard ${shard} belongs to no group.` : t`Shard ${shard} belongs to group ${group}.`,
  'no-such-group': ({ group }) => t`There is no group ${group}.`,
  'servers-are': ({ servers }) => t`Its servers are ${servers.join(' ')}.`,
  'groups-are': ({ groups }) =>
    groups.length === 0 ? t`There are no groups.` : t`The groups are ${andList(groups.map(String))}.`,
  'shard-counts': ({ counts }) => t`They have ${andList(counts.map(String))} shards.`,
  'config-unchanged': () => t`The configuration hasn’t changed yet.`,
  'moved-too-many': ({ moved, least }) =>
    least === 0
      ? plural(moved, t`1 shard moved and none had to.`, t`${moved} shards moved and none had to.`)
      : t`${moved} shards moved and ${least} had to.`,
  'controller-not-ready': () => t`The shard controller has no leader that’s ready.`,
  'change-unfinished': () => t`A client has started a configuration change and not finished it.`,
  'group-not-ready': ({ group }) => t`Group ${group} has no leader that’s ready.`,
  'group-behind': ({ group, num, newest }) => t`Group ${group} is still at configuration ${num}, not ${newest}.`,
  'group-moving': ({ group }) => t`Group ${group} is still moving shards.`,
  'wrong-config': ({ node, asked, got }) => t`${node} asked for configuration ${asked} and got ${got}.`,
  'configs-differ': ({ num }) => t`Clients got two different versions of configuration ${num}.`,
  'no-queries': () => t`No client has asked for a configuration yet.`,
};

const JOBS: TextsByCode<JobMismatch> = {
  'no-job': () => t`There is no job.`,
  'no-input': () => t`The job has no input.`,
  'input-missing': ({ missing }) => missingInputText(missing),
  'tasks-left': ({ mapsDone, maps, reducesDone, reduces }) =>
    t`Only ${mapsDone} of ${maps} map tasks and ${reducesDone} of ${reduces} reduce tasks are done.`,
  'line-missing': ({ line, found }) =>
    found ? wrongLineText(found, line) : t`“${outputLine(line)}” is missing from the output.`,
  'line-unexpected': ({ line, expected }) =>
    expected ? wrongLineText(line, expected) : t`“${outputLine(line)}” shouldn’t be in the output.`,
  'line-count': ({ line, found, expected }) =>
    t`“${outputLine(line)}” is in the output ${timesText(found)} instead of ${timesText(expected)}.`,
};

/** Shortens a line of a job's output to fit into a sentence. */
function outputLine(line: string): string {
  return truncate(line.replace(/\n$/, '').replace('\t', ' '), 60);
}

export const conditionMismatchText = formatterByCode<ConditionMismatch>({ ...CLUSTER, ...CLIENTS, ...SHARDS, ...JOBS });

function wrongLineText(foundLine: string, expectedLine: string): string {
  const [found, expected] = [outputLine(foundLine), outputLine(expectedLine)];
  return t`The output has “${found}” instead of “${expected}”.`;
}
