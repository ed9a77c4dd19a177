// Ops, their results and places in a log, each as one short text.
import type { ClientCall } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import type { JobOp, JobResult } from '../model/jobOps.ts';
import type { Op } from '../model/kv.ts';
import { isUnanswered, type OpResult, type Refusal } from '../model/kvState.ts';
import { taskName } from '../model/mapreduce.ts';
import { type Configuration, everyone } from '../model/members.ts';
import type { LogEnd } from '../model/raft.ts';
import { type ConfigChange, type ConfigQuery, configIn, gidsOf, isShardOp } from '../model/shard.ts';
import type { ShardConfig } from '../model/shardConfig.ts';
import { count } from './richText.ts';

/** Words that are clear without quotes: visible characters only. */
const BARE = /^[^\s"\p{Cc}\p{Cf}\p{Cs}]+$/u;

/** A key or value: as it is, or in quotes if it wouldn't be clear where it begins and ends. */
export function wordText(word: string): string {
  return BARE.test(word) && !word.endsWith('.') && word !== 'none' ? word : JSON.stringify(word);
}

/** The value of a key: a text, or the configuration that clerks store as a text: `1`, `config 3: 100 has 5, 101 has 5`. */
export function heldText(value: string): string {
  const config = configIn(value);
  return config ? `config ${configText(config)}` : wordText(value);
}

/** The value within an op: `1`, `(config 3)`. */
function writtenText(value: string): string {
  const config = configIn(value);
  return config ? `(config ${config.num})` : wordText(value);
}

/** An op of a log, or a call in a scenario, whose version may be a name. */
export type Asked = Op | ClientCall | ConfigChange | ConfigQuery;

/** An op the way a scenario writes it: `put x 1`, `append x a`, `cas x 1 2`, `vput x 1 0`, `get x`; also `no-op`, `members n1 n2`, `101`. */
export function opText(op: Asked): string {
  switch (op.type) {
    case 'noop':
      return 'no-op';
    case 'untold':
      return '?';
    case 'config':
      return `members ${membersText(op)}`;
    case 'value':
      return typeof op.means === 'object' ? opText(op.means) : (op.means ?? wordText(op.value));
    case 'join':
      return `join ${joining(op).join(', ')}`;
    case 'leave':
      return `leave ${op.gids.join(', ')}`;
    case 'move':
      return `move ${op.shard} to ${op.gid}`;
    case 'query':
      return op.num < 0 ? 'query' : `query ${op.num}`;
    case 'recover':
      return 'recover';
    case 'reconfigure':
      return `config ${op.config.num}`;
    case 'change':
      return `change to config ${op.config.num}`;
    case 'freezeShard':
      return `freeze shard ${op.shard} (config ${op.num})`;
    case 'installShard':
      return `install shard ${op.shard} (config ${op.num})`;
    case 'deleteShard':
      return `delete shard ${op.shard} (config ${op.num})`;
    case 'beginJob':
    case 'askTask':
    case 'endTask':
    case 'giveUpTask':
      return jobOpText(op);
    case 'get':
      return `get ${wordText(op.key)}`;
    case 'put':
    case 'append':
      return `${op.type} ${wordText(op.key)} ${writtenText(op.value)}`;
    case 'vput':
      return `vput ${wordText(op.key)} ${writtenText(op.value)} ${typeof op.version === 'string' ? '$' : ''}${op.version}`;
    case 'cas':
      return `cas ${wordText(op.key)} ${op.expected === null ? 'none' : wordText(op.expected)} ${wordText(op.value)}`;
  }
}

function joining({ groups }: Extract<Asked, { type: 'join' }>): string[] {
  return Array.isArray(groups) ? groups.map(({ gid }) => `${gid}`) : Object.keys(groups);
}

/** A configuration in a few words: `3: 100 has 5, 101 has 5`. */
export function configText(config: ShardConfig): string {
  const owners = gidsOf(config).map(
    (gid) => `${gid} has ${count(config.shards.filter((owner) => owner === gid).length, 'shard')}`,
  );
  return `${config.num}: ${owners.length === 0 ? 'no groups' : owners.join(', ')}`;
}

/** Most characters of an op or value in a sentence. */
const LONGEST = 40;

/** The text, shortened if it's too long for a sentence. */
export function clip(text: string, longest = LONGEST): string {
  if (text.length <= longest) return text;
  return `${[...text].slice(0, longest - 1).join('')}…`;
}

/** An op in a sentence. */
export function opPhrase(op: Op): string {
  return clip(opText(op));
}

/** The servers of a configuration: `n1 n2 n3, learner n4`. */
export function membersText({ voters, outgoing, learners = [], witnesses = [] }: Configuration): string {
  const parts = [voters.join(' '), ...learners.map((id) => `learner ${id}`), ...witnesses.map((id) => `witness ${id}`)];
  if (outgoing) parts.push(`old ${outgoing.join(' ')}`);
  return parts.join(', ');
}

/**
 * What a configuration changes, for a cell of a log: `+n4`, `−n2`, `n5 learner`, `+n4 +n5 −n2`. At the end of joint consensus, its
 * voters: `n1 n4 n5`. The other texts are for where the first doesn't fit. The last one leaves out who: `+2 −1`, `learner`, `final`.
 * Before it, at the beginning of joint consensus, comes what the voters will be: `→ n1 n4 n5`.
 */
export function membersChangeTexts(before: Configuration, after: Configuration): readonly string[] {
  const added = (now: readonly NodeId[] = [], then: readonly NodeId[] = []) => now.filter((id) => !then.includes(id));
  const { voters, learners = [], witnesses = [] } = after;
  const anew = added(voters, before.voters);
  const groups = [
    { ids: anew.filter((id) => !witnesses.includes(id)), sign: '+', part: '' },
    { ids: anew.filter((id) => witnesses.includes(id)), sign: '', part: 'witness' },
    { ids: added(learners, before.learners), sign: '', part: 'learner' },
    { ids: added(everyone(before), [...voters, ...learners]), sign: '−', part: '' },
  ].filter(({ ids }) => ids.length > 0);
  const whole = [voters.join(' '), count(voters.length, 'voter')];
  if (before.outgoing && !after.outgoing) return [...whole, 'final'];
  if (groups.length === 0) return whole;
  return [
    groups
      .flatMap(({ ids, sign, part }) => ids.map((id) => (part === '' ? `${sign}${id}` : `${id} ${part}`)))
      .join(' '),
    ...(after.outgoing ? [`→ ${voters.join(' ')}`] : []),
    groups.map(({ ids, sign, part }) => (part === '' ? `${sign}${ids.length}` : part)).join(' '),
  ];
}

/** An op in as few characters as possible, for a log on one line: `x=1`, `x+a`, `x?`, `x:1=2`, `x@0=1`, `-`, `{n1 n2}`, `#3` (a configuration of shards), `*s4`, `+s4`, `-s4` (a shard is frozen, comes, goes). */
export function opShort(op: Op): string {
  switch (op.type) {
    case 'noop':
      return '-';
    case 'untold':
      return '?';
    case 'config':
      return `{${membersText(op)}}`;
    case 'value':
      return typeof op.means === 'object' ? opShort(op.means) : opText(op);
    case 'join':
    case 'leave':
    case 'move':
    case 'query':
    case 'recover':
      return opText(op);
    case 'reconfigure':
    case 'change':
      return `#${op.config.num}`;
    case 'freezeShard':
      return `*s${op.shard}`;
    case 'installShard':
      return `+s${op.shard}`;
    case 'deleteShard':
      return `-s${op.shard}`;
    case 'beginJob':
      return 'begin';
    case 'askTask':
      return `${op.worker}?`;
    case 'endTask':
      return `${op.worker}:${op.task.kind.charAt(0)}${op.task.number}`;
    case 'giveUpTask':
      return `late${op.attempt}`;
    case 'get':
      return `${wordText(op.key)}?`;
    case 'put':
      return `${wordText(op.key)}=${wordText(op.value)}`;
    case 'append':
      return `${wordText(op.key)}+${wordText(op.value)}`;
    case 'vput':
      return `${wordText(op.key)}@${op.version}=${writtenText(op.value)}`;
    case 'cas':
      return `${wordText(op.key)}:${op.expected === null ? 'none' : wordText(op.expected)}=${wordText(op.value)}`;
  }
}

/**
 * An op as it stands in a cell of a log, what differs first: `x = 1`, `x += a` (append), `x = 2 if 1` (cas), `x = 1 if v0` (vput).
 * Shards are frozen, come and go as `*shard 4`, `+shard 4`, `−shard 4`, and a clerk writes a configuration as `next #3`. Of a job:
 * `start job`, `w1 asks`, `M3 done`, `#7 late`.
 */
export function opCell(op: Op): string {
  switch (op.type) {
    case 'value':
      return typeof op.means === 'object' ? opCell(op.means) : opText(op);
    case 'put':
      return `${wordText(op.key)} = ${writtenText(op.value)}`;
    case 'append':
      return `${wordText(op.key)} += ${/^-?[\d.]+$/.test(op.value) ? `"${op.value}"` : wordText(op.value)}`; // not a sum
    case 'cas':
      return `${wordText(op.key)} = ${wordText(op.value)} if ${op.expected === null ? 'none' : wordText(op.expected)}`;
    case 'vput': {
      const config = configIn(op.value);
      return config ? `${op.key} #${config.num}` : `${wordText(op.key)} = ${wordText(op.value)} if v${op.version}`;
    }
    case 'freezeShard':
      return `*shard ${op.shard}`;
    case 'installShard':
      return `+shard ${op.shard}`;
    case 'deleteShard':
      return `−shard ${op.shard}`;
    case 'beginJob':
      return 'start job';
    case 'askTask':
      return `${op.worker} asks`;
    case 'endTask':
      return `${op.task.kind === 'map' ? 'M' : 'R'}${op.task.number} done`;
    case 'giveUpTask':
      return `#${op.attempt} late`;
    default:
      return opText(op);
  }
}

/**
 * The op of a cell in at most `most` characters. It leaves out the spaces first, then the condition, then the last semicolon or a
 * number's quotes, and then the middle: ops mostly differ at their ends.
 */
export function opWithin(op: Op, most: number): string {
  if (op.type === 'value' && typeof op.means === 'object') return opWithin(op.means, most);
  if (op.type === 'value' && op.means !== undefined) return clip(opText(op), most);
  const whole = opCell(op);
  const close = whole.replace(/ (\+?=) /, '$1');
  const isConditional = op.type === 'cas' || (op.type === 'vput' && configIn(op.value) === null);
  const bare = isConditional ? `${wordText(op.key)}=${wordText(op.value)}` : close;
  const found = [whole, close, bare, bare.replace(/;$/, ''), bare.replace(/"(-?[\d.]+)"$/, '$1')].find(
    (text) => text.length <= most,
  );
  return found ?? cutWithin(bare, most);
}

/** What a client was called for, in at most so many letters: as a scenario writes it, or else as a cell of a log does. */
export function callWithin(op: Op | ConfigChange | ConfigQuery, most: number): string {
  const whole = opText(op);
  if (whole.length <= most) return whole;
  if (op.type === 'move') return cutWithin(`${op.shard} to ${op.gid}`, most);
  if (op.type === 'join') {
    const counted = `join ${count(joining(op).length, 'group')}`;
    return counted.length <= most ? counted : 'join';
  }
  return 'clientId' in op ? opWithin(op, most) : cutWithin(whole, most);
}

/** A text in at most so many letters: of a long one the middle is left out. */
function cutWithin(text: string, most: number): string {
  const letters = [...text];
  if (letters.length <= most) return text;
  const end = Math.max(1, Math.floor((most - 1) / 2));
  return `${letters.slice(0, Math.max(1, most - 1 - end)).join('')}…${letters.slice(-end).join('')}`;
}

/** The configuration in an answer, if any: a real one, or one that clerks store as a text. */
export function configInResult({ config, value }: OpResult): ShardConfig | null {
  return config ?? (value === null ? null : configIn(value));
}

/** An answer in one or two words: the value read, `none`, `ok`, what a cas found instead, or why a vput wasn't done. */
export function resultText(op: Pick<Op, 'type'>, result: OpResult): string {
  if (result.refusal) return 'wrong group';
  if (result.error !== undefined && op.type !== 'get') return wordText(result.error);
  if (isUnanswered(result)) {
    const error = result.error ?? (result.lacks === 'answer' ? 'failed' : 'unknown');
    // A bare code would look like a value.
    return /^\d+$/.test(error) ? `error ${error}` : wordText(error);
  }
  if (result.lacks === 'value' && !result.ok) return 'no';
  if (result.job) return jobResultText(result.job);
  const config = configInResult(result);
  if (config) return `config ${configText(config)}`;
  const held = result.value === null ? 'none' : wordText(result.value);
  if (op.type === 'get') return held;
  if (isShardOp(op) || isChange(op)) return result.ok ? 'ok' : 'no change';
  return result.ok ? 'ok' : op.type === 'vput' ? held : `no, ${held}`;
}

function isChange({ type }: Pick<Op, 'type'>): boolean {
  return type === 'join' || type === 'leave' || type === 'move' || type === 'recover' || type === 'change';
}

const REFUSALS: { readonly [R in Refusal]: string } = {
  version: 'changes nothing, because the key has a different version',
  nokey: 'changes nothing, because there is no such key',
  maybe: 'may have been executed: an earlier attempt got no answer',
};

/** A label for an op's answer, shown after the op: `returns 1`, `finds no such key`, `changes nothing, because the value is 3`. */
export function outcomeText(op: Pick<Op, 'type'>, result: OpResult): string {
  if (result.refusal) return 'isn’t executed, because the group doesn’t serve its shard';
  if (result.lacks === 'outcome') return 'ends without a result, so it may have been executed';
  if (result.lacks === 'answer') return 'fails, and changes nothing';
  if (result.lacks === 'value' && !result.ok) return 'changes nothing, because the value is another';
  if (result.job) return `returns: ${jobResultText(result.job)}`;
  const config = configInResult(result);
  if (config) return `returns configuration ${configText(config)}`;
  const held = result.value === null ? null : clip(wordText(result.value));
  if (op.type === 'get') return held === null ? 'finds no such key' : `returns ${held}`;
  if (result.ok) return 'is done';
  if (isShardOp(op) || isChange(op)) return 'changes nothing';
  if (op.type === 'vput') return REFUSALS[result.value as Refusal];
  return held === null ? REFUSALS.nokey : `changes nothing, because the value is ${held}`;
}

/** An index with its term: `6(t3)`. */
export function placeText({ index, term }: LogEnd): string {
  return `${index}(t${term})`;
}

/** The last entry of a log: `entry 7, term 2`, or `empty`. */
export function endText({ index, term }: LogEnd): string {
  return index === 0 ? 'empty' : `entry ${index}, term ${term}`;
}

/** `w1 asks for a task`, `w2 has finished map 3`, `assignment 7 is late`, `start a job with 8 maps and 10 reduces`. */
export function jobOpText(op: JobOp): string {
  switch (op.type) {
    case 'beginJob':
      return `start a job with ${count(op.maps, 'map')} and ${count(op.reduces, 'reduce')}`;
    case 'askTask':
      return `${op.worker} asks for a task`;
    case 'endTask':
      return `${op.worker} has finished ${taskName(op.task)}`;
    case 'giveUpTask':
      return `assignment ${op.attempt} is late`;
  }
}

/** `map 3, assignment 7`, `no task available yet`, `accepted`. */
export function jobResultText(result: JobResult): string {
  switch (result.type) {
    case 'task':
      return `${taskName(result.given.task)}, assignment ${result.given.attempt.id}`;
    case 'wait':
      return 'no task available yet';
    case 'over':
      return 'the job is done';
    case 'stale':
      return 'an old request';
    case 'result':
      return result.verdict === 'unknown'
        ? 'unknown assignment'
        : result.verdict === 'completed'
          ? 'already done'
          : 'accepted';
    case 'begun':
      return 'the job has started';
    case 'given up':
      return 'another worker can get the task';
    case 'nothing':
      return 'nothing';
  }
}
