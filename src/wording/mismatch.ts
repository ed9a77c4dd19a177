// What is the case when a condition doesn't hold, in sentences.
import type { ClientMismatch, ClusterMismatch, JobMismatch, Mismatch, ShardMismatch } from '../model/mismatch.ts';
import { byCode, type Texts } from './coded.ts';
import { missingInputText } from './missingInput.ts';
import { opText } from './op.ts';
import { listed, plural } from './richText.ts';
import { violationText } from './violation.ts';

const CLUSTER: Texts<ClusterMismatch> = {
  'no-leader': ({ group }) => (group === null ? 'There is no leader.' : `Group ${group} has no leader.`),
  'other-leader': ({ node, group }) =>
    group === null ? `The leader is ${node}.` : `The leader of group ${group} is ${node}.`,
  leads: ({ node, term, areSomeDisconnected }) =>
    areSomeDisconnected ? `${node} is connected and leads term ${term}.` : `${node} leads term ${term}.`,
  'committed-by': ({ servers }) =>
    servers.length === 0
      ? 'No server has committed it.'
      : plural(
          servers.length,
          `Only ${listed(servers)} has committed it.`,
          `Only ${listed(servers)} have committed it.`,
        ),
  'applied-by'({ count, wanted, index }) {
    if (count === 0) return `No servers have applied entry ${index}.`;
    return count < wanted
      ? plural(count, `Only 1 server has applied entry ${index}.`, `Only ${count} servers have applied entry ${index}.`)
      : plural(count, `1 server has applied entry ${index}.`, `${count} servers have applied entry ${index}.`);
  },
  'not-applied-in-time': ({ index, servers, within }) =>
    plural(
      servers,
      `Entry ${index} was not applied by 1 server within ${within} ms.`,
      `Entry ${index} was not applied by ${servers} servers within ${within} ms.`,
    ),
  'not-applied': () => 'The entry was not applied.',
  'no-connected-leader': () => 'There is no connected leader.',
  'terms-differ': ({ terms }) => `The terms are ${listed(terms.map(String))}.`,
  compared: ({ left, op, right }) =>
    ({
      '!=': `Both are ${left}.`,
      '=': `It is ${left}, not ${right}.`,
      '<': `It is ${left}, not less than ${right}.`,
      '<=': `It is ${left}, not at most ${right}.`,
      '>': `It is ${left}, not more than ${right}.`,
      '>=': `It is ${left}, not at least ${right}.`,
    })[op],
  'side-has-no-value': () => 'One side has no value now.',
  'index-has-no-value': () => 'The index has no value now.',
  'progress-needs-leader': () => 'Only a leader has a nextIndex and a matchIndex for the others.',
  'no-such-server': () => 'There is no such server.',
  'no-such-server-now': () => 'There is no such server now.',
  'not-a-server': ({ node }) => `${node} is not a server.`,
  crashed: ({ node }) => `${node} has crashed.`,
  'field-is': ({ node, field, value }) => `${node}.${field} is ${value}.`,
  'key-is': ({ node, key, value }) => (value === null ? `${node} has no key ${key}.` : `${node} has ${key}=${value}.`),
  'part-is': ({ node, part }) =>
    ({
      voter: `${node} is a voter, as far as it knows.`,
      learner: `${node} is a learner, as far as it knows.`,
      witness: `${node} is a witness, as far as it knows.`,
      none: `${node} isn’t a member, as far as it knows.`,
    })[part],
  'members-are': ({ list, members }) =>
    members.length === 0
      ? { voters: 'There are no voters.', learners: 'There are no learners.', witnesses: 'There are no witnesses.' }[
          list
        ]
      : {
          voters: `The voters are ${listed(members)}.`,
          learners: `The learners are ${listed(members)}.`,
          witnesses: `The witnesses are ${listed(members)}.`,
        }[list],
  'change-under-way': () => 'A change is still under way.',
  'not-joint': () => 'No change by joint consensus is under way.',
  'rule-broken': ({ violation }) =>
    `${violation.invariant} was broken at step ${violation.step}: ${violationText(violation)}`,
  'broken-rules': ({ invariants }) =>
    invariants.length === 0 ? 'No rule was broken.' : `Only ${listed(invariants)} was broken.`,
};

const CLIENTS: Texts<ClientMismatch> = {
  'still-waiting': ({ node }) => `${node} is still waiting for an answer.`,
  'no-answer-yet': () => 'It hasn’t got an answer yet.',
  'answer-was': ({ answer }) => `The answer was ${answer}.`,
  linearizable: () => 'One order of the requests explains all answers.',
  'not-linearizable': ({ key, piece }) =>
    `No order of these requests for ${key} explains the answers: ${piece.map(({ clerk, op }) => `${clerk} ${opText(op)}`).join(', ')}.`,
  'too-many-orders': ({ key, budget }) =>
    `The requests for ${key} can be ordered in too many ways (the search stopped after ${budget} steps).`,
  'appended-twice': ({ key, piece }) => `${key} has "${piece}" twice.`,
  'appended-out-of-order': ({ node, key, piece }) => `${key} has "${piece}" after a later append by ${node}.`,
  'append-missing': ({ node, key, piece }) =>
    `"${piece}" is missing from ${key}, although ${node} was told it was appended.`,
};

const SHARDS: Texts<ShardMismatch> = {
  'no-shards': () => 'There are no shards (the setup line “shards 10” makes some).',
  'shard-arriving': ({ shard }) => `Shard ${shard} is still arriving.`,
  'shard-leaving': ({ shard }) => `Shard ${shard} is still leaving.`,
  'shard-elsewhere': ({ group }) => `Group ${group} doesn’t have it.`,
  'shard-belongs-to': ({ shard, group }) =>
    group === null ? `Shard ${shard} belongs to no group.` : `Shard ${shard} belongs to group ${group}.`,
  'no-such-group': ({ group }) => `There is no group ${group}.`,
  'servers-are': ({ servers }) => `Its servers are ${servers.join(' ')}.`,
  'groups-are': ({ groups }) =>
    groups.length === 0 ? 'There are no groups.' : `The groups are ${listed(groups.map(String))}.`,
  'shard-counts': ({ counts }) => `They have ${listed(counts.map(String))} shards.`,
  'config-unchanged': () => 'The configuration hasn’t changed yet.',
  'moved-too-many': ({ moved, least }) =>
    least === 0
      ? plural(moved, '1 shard moved and none had to.', `${moved} shards moved and none had to.`)
      : `${moved} shards moved and ${least} had to.`,
  'controller-not-ready': () => 'The shard controller has no leader that’s ready.',
  'change-unfinished': () => 'A client has started a configuration change and not finished it.',
  'group-not-ready': ({ group }) => `Group ${group} has no leader that’s ready.`,
  'group-behind': ({ group, num, newest }) => `Group ${group} is still at configuration ${num}, not ${newest}.`,
  'group-moving': ({ group }) => `Group ${group} is still moving shards.`,
  'wrong-config': ({ node, asked, got }) => `${node} asked for configuration ${asked} and got ${got}.`,
  'configs-differ': ({ num }) => `Clients got two different versions of configuration ${num}.`,
  'no-queries': () => 'No client has asked for a configuration yet.',
};

const JOBS: Texts<JobMismatch> = {
  'no-job': () => 'There is no job.',
  'no-input': () => 'The job has no input.',
  'input-missing': ({ missing }) => missingInputText(missing),
  'tasks-left': ({ mapsDone, maps, reducesDone, reduces }) =>
    `Only ${mapsDone} of ${maps} map tasks and ${reducesDone} of ${reduces} reduce tasks are done.`,
  'line-missing': ({ line }) => `“${outputLine(line)}” is missing from the output.`,
  'line-unexpected': ({ line }) => `“${outputLine(line)}” shouldn’t be in the output.`,
};

/** A line of a job's output, short enough for a sentence. */
function outputLine(line: string): string {
  const text = line.replace(/\n$/, '').replace('\t', ' ');
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

export const mismatchText = byCode<Mismatch>({ ...CLUSTER, ...CLIENTS, ...SHARDS, ...JOBS });
