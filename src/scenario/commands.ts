// Parses commands, such as `crash n3`. The first word selects the parsing function.

import { KV_OP_TYPES } from '../model/kv/kv.ts';
import { KV_OP_TRAITS } from '../model/kv/opTraits.ts';
import { MAX_RULE_CODE_CHARS, USER_RULE_IDS } from '../model/raft/userRule.ts';
import {
  type ClientCall,
  type Command,
  type CommandType,
  DISK_HEALTHS,
  FAULT_KINDS,
  type FaultKind,
  type KvCall,
  type Nemesis,
  type Selector,
  type SelectorList,
  type Workload,
} from '../model/scenario/command.ts';
import { CHANGEABLE_OPTIONS, SWITCHABLE_OPTIONS } from '../model/scenario/runtimeOptions.ts';
import { BUG_IDS, SETUP_OPTIONS, type Setup, type SetupField } from '../model/scenario/setup.ts';
import type { PriorityOrder } from '../model/scenario/setupOption.ts';
import { DEFAULT_NEMESIS, DEFAULT_WORKLOAD, SYNTAX_LIMITS } from './bounds.ts';
import { readMessage } from './messages.ts';
import { readsLikeRestart } from './nouns.ts';
import { readPartition } from './partition.ts';
import {
  acceptSwitch,
  acceptSymbol,
  acceptWord,
  errorAt,
  expectSymbol,
  expectWord,
  isAtEnd,
  isNext,
  ParseError,
  peek,
  peekValue,
  type Reader,
  readOneOf,
  readString,
  readStringOrNone,
  recordPhrase,
  refusePhrase,
  takeCode,
  takeToken,
} from './reader.ts';
import { readInteger, readOption, readPercent, readRange, readTicks, type UnresolvedServer } from './readValues.ts';
import {
  asClients,
  checkProcessId,
  readBareSelector,
  readIntegerOrVariable,
  readNewMembers,
  readOptionalSelection,
  readSelection,
  readSelector,
} from './selectors.ts';
import { CONTROLLER_CALL_WORDS, readControllerCall } from './shards.ts';
import { findFirstSpare, isAimedCommand } from './undoCommands.ts';

/** For each command, the function that reads its arguments. */
const COMMAND_READERS: { readonly [T in CommandType]: (reader: Reader) => Command } = {
  call: (reader) => readRequest(reader, asClients(readSelector(reader))),
  'give-up': (reader) => ({ type: 'give-up', nodes: readSelection(reader).map(asClients) }),
  start: readStart,
  workload: readWorkload,
  nemesis: readNemesis,
  crash: (reader) => ({ type: 'crash', nodes: readSelection(reader) }),
  restart: (reader) => ({ type: 'restart', nodes: readSelection(reader) }),
  pause: (reader) => ({ type: 'pause', nodes: readSelection(reader) }),
  resume: (reader) => ({ type: 'resume', nodes: readSelection(reader) }),
  timeout: (reader) => ({ type: 'timeout', nodes: readSelection(reader) }),
  heartbeat: (reader) => ({ type: 'heartbeat', nodes: readSelection(reader) }),
  sync: (reader) => ({ type: 'sync', nodes: readSelection(reader) }),
  transfer: (reader) => ({ type: 'transfer', to: readSelector(reader) }),
  add: readAdd,
  remove: readRemove,
  promote: (reader) => ({ type: 'promote', nodes: readSelection(reader) }),
  demote: (reader) => ({ type: 'demote', nodes: readSelection(reader) }),
  replace: readReplace,
  recover: (reader) => ({ type: 'recover', nodes: readSelection(reader) }),
  switch: readSwitch,
  snapshot: (reader) => ({ type: 'snapshot', nodes: readSelection(reader) }),
  wipe: (reader) => ({ type: 'wipe', nodes: readSelection(reader) }),
  backup: (reader) => ({ type: 'backup', nodes: readSelection(reader) }),
  restore: (reader) => ({ type: 'restore', nodes: readSelection(reader) }),
  disk: readDisk,
  apply: readApply,
  change: readChange,
  clock: (reader) => ({
    type: 'clock',
    nodes: readSelection(reader),
    rate: readPercent(reader, 'clock-rate', SYNTAX_LIMITS.rate),
  }),
  cut: (reader) => ({ type: 'cut', ...readDirections(reader) }),
  mend: (reader) => ({ type: 'mend', ...readDirections(reader) }),
  link: readLink,
  partition: readPartition,
  heal: () => ({ type: 'heal' }),
  disconnect: (reader) => ({ type: 'disconnect', nodes: readSelection(reader) }),
  connect: (reader) => ({ type: 'connect', nodes: readSelection(reader) }),
  network: readNetworkChange,
  drop: (reader) => ({ type: 'drop', message: readMessage(reader) }),
  duplicate: (reader) => ({ type: 'duplicate', message: readMessage(reader) }),
  deliver: (reader) => ({ type: 'deliver', message: readMessage(reader) }),
  delay: (reader) => ({ type: 'delay', message: readMessage(reader), by: readTicks(reader, 'delay', 1) }),
  bug: readBug,
  rule: readRule,
};

/** The first words of all commands. */
export const COMMAND_WORDS = Object.keys(COMMAND_READERS) as readonly CommandType[];

/** The operations of the key/value store. */
const KV_WORDS = [...KV_OP_TYPES, 'del'] as const;

export function readCommand(reader: Reader): Command {
  const misplaced = missingClientError(reader);
  if (misplaced) throw misplaced;
  const first = peek(reader);
  const word = readOneOf(reader, COMMAND_WORDS, 'command');
  try {
    const command = COMMAND_READERS[word](reader);
    recordPhrase(reader, first, { kind: 'command', command });
    return command;
  } catch (problem) {
    if (!(problem instanceof ParseError) || problem.error.code !== 'singular' || !isAimedCommand(word)) throw problem;
    throw new ParseError({ ...problem.error, aim: { command: word, spare: findFirstSpare(reader.counts) } });
  }
}

/** Returns the error for a request without `call` and a client, such as `put x 1`. Returns null for other input. */
export function missingClientError(reader: Reader): ParseError | null {
  const token = peek(reader);
  const word = [...KV_WORDS, ...CONTROLLER_CALL_WORDS].find((word) => token.kind === 'word' && token.text === word);
  if (!word) return null;
  if (word === 'recover') {
    if (reader.counts.shards === 0) return null;
    return errorAt(reader, token, { code: 'recover-with-shards' });
  }
  return errorAt(reader, token, { code: 'no-client', word });
}

/** Reads what follows `call c1`, such as `put x 1 to n3`. */
export function readRequest(reader: Reader, clerk: Selector): Extract<Command, { type: 'call' }> {
  const call = readClientCall(reader);
  if (acceptWord(reader, 'to')) return { type: 'call', clerk, call, via: null, first: readSelector(reader) };
  return { type: 'call', clerk, call, via: acceptWord(reader, 'via') ? readSelector(reader) : null };
}

function readClientCall(reader: Reader): ClientCall {
  const control = CONTROLLER_CALL_WORDS.find((word) => isNext(reader, word));
  if (!control) return readKvCall(reader);
  const token = takeToken(reader);
  if (reader.counts.shards > 0) return readControllerCall(reader, control);
  if (control === 'recover') throw errorAt(reader, token, { code: 'recover-without-shards' });
  throw errorAt(reader, token, { code: 'no-shards', word: control });
}

function readKvCall(reader: Reader): KvCall {
  const word = readOneOf(reader, KV_WORDS, 'request');
  const type = word === 'del' ? 'delete' : word;
  const key = readString(reader, 'key');
  const { hasValue, replaces, condition } = KV_OP_TRAITS[type];
  if (!hasValue) return { type, key, value: '', expected: null };
  if (replaces && condition !== 'value') skipEqualsSign(reader);
  const expected = condition === 'value' ? readStringOrNone(reader, 'old-value') : null;
  const value = readString(reader, condition === 'value' ? 'new-value' : 'value');
  const isLiteral = value.endsWith('*') && (acceptWord(reader, 'literal') || reader.isRequestLine);
  const call: KvCall = { type, key, value, expected, ...(isLiteral && { isLiteral }) };
  if (condition !== 'version') return call;
  return { ...call, version: readIntegerOrVariable(reader, 'version', SYNTAX_LIMITS.version) };
}

/** Skips the sign in `put x=1`. It looks at the next value, because a full-width `＝` is part of one. */
function skipEqualsSign(reader: Reader): void {
  if (peekValue(reader).kind === 'mark') acceptSymbol(reader, '=');
}

/** Reads `start leader 101`. A value follows the servers, so only commas separate them, and no noun belongs to them. */
function readStart(reader: Reader): Command {
  const nodes = [readBareSelector(reader)];
  while (acceptSymbol(reader, ',')) nodes.push(readBareSelector(reader));
  const token = peek(reader);
  const value = readString(reader, 'value');
  if (token.kind === 'word' && readsLikeRestart(nodes, value)) {
    recordPhrase(reader, token, { kind: 'unquoted', text: value });
    refusePhrase(reader, token, { code: 'start-of-servers' });
  }
  return { type: 'start', nodes, value };
}

function readWorkload(reader: Reader): Command {
  const clerks: SelectorList = readOptionalSelection(reader)?.map(asClients) ?? [{ kind: 'clerks' }];
  if (acceptSwitch(reader, 'off')) return { type: 'workload', clerks, load: null };
  const words = ['keys', 'gap', ...KV_OP_TYPES, 'until', 'words'] as const;
  let load: Workload = DEFAULT_WORKLOAD;
  let mixAt = peek(reader);
  while (!isAtEnd(reader)) {
    const at = peek(reader);
    const word = readOneOf(reader, words, 'off-or-one-of');
    if (word === 'keys') {
      load = { ...load, keys: acceptWord(reader, 'own') ? 'own' : readInteger(reader, 'keys', SYNTAX_LIMITS.keys) };
    } else if (word === 'gap') load = { ...load, gap: readRange(reader, 'call-gap', 1) };
    else if (word === 'words') load = { ...load, words: true };
    else if (word === 'until') load = { ...load, until: readTicks(reader, 'workload-end') };
    else {
      mixAt = at;
      load = {
        ...load,
        mix: { ...load.mix, [word]: readInteger(reader, { kind: 'share', word }, SYNTAX_LIMITS.share) },
      };
    }
  }
  if (Object.values(load.mix).every((share) => share === 0)) throw errorAt(reader, mixAt, { code: 'no-shares' });
  return { type: 'workload', clerks, load };
}

function readNemesis(reader: Reader): Command {
  if (acceptSwitch(reader, 'off')) return { type: 'nemesis', nemesis: null };
  const words = [...FAULT_KINDS, 'every', 'until'] as const;
  const kinds: FaultKind[] = [];
  let nemesis: Nemesis = DEFAULT_NEMESIS;
  while (!isAtEnd(reader)) {
    const at = peek(reader);
    const word = readOneOf(reader, words, 'off-or-one-of');
    if (word === 'every') nemesis = { ...nemesis, every: readRange(reader, 'fault-gap', 1) };
    else if (word === 'until') nemesis = { ...nemesis, until: readTicks(reader, 'faults-end') };
    else if (kinds.includes(word)) throw errorAt(reader, at, { code: 'listed-twice', word });
    else {
      kinds.push(word);
      acceptSymbol(reader, ',');
    }
  }
  return { type: 'nemesis', nemesis: kinds.length === 0 ? nemesis : { ...nemesis, kinds } };
}

/** Reads `disk n3 5..10` or `disk n3 failing`. */
function readDisk(reader: Reader): Command {
  const nodes = readSelection(reader);
  const token = peek(reader);
  const isTime = token.kind === 'word' && /^\d/.test(token.text);
  if (isTime) return { type: 'disk', nodes, delay: readRange(reader, 'disk-write') };
  const health = readOneOf(reader, DISK_HEALTHS, 'disk-state');
  return { type: 'disk', nodes, health };
}

/** Reads `apply n3 5..10` or `apply n3 now`. */
function readApply(reader: Reader): Command {
  const nodes = readSelection(reader);
  return { type: 'apply', nodes, delay: acceptWord(reader, 'now') ? 'now' : readRange(reader, 'apply-time') };
}

/** Reads `a > b` (one direction) or `a <> b` (both). */
function readDirections(reader: Reader): { from: SelectorList; to: SelectorList; both: boolean } {
  const from = readSelection(reader);
  const both = acceptSymbol(reader, '<>');
  if (!both) expectSymbol(reader, '>', 'direction');
  return { from, to: readSelection(reader), both };
}

function readLink(reader: Reader): Command {
  const from = readSelection(reader);
  const both = acceptSymbol(reader, '<>');
  const isEvery = !both && from.length === 1 && from[0]?.kind === 'all' && peek(reader).kind === 'word';
  if (!both && !isEvery) expectSymbol(reader, '>', 'direction');
  const to = isEvery ? from : readSelection(reader);
  const words = ['loss', 'duplicate', 'latency'] as const;
  let settings: Pick<Extract<Command, { type: 'link' }>, (typeof words)[number]> = {
    loss: null,
    duplicate: null,
    latency: null,
  };
  do {
    const word = readOneOf(reader, words, 'one-of');
    if (word === 'latency') settings = { ...settings, latency: readRange(reader, 'latency', 1) };
    else settings = { ...settings, [word]: readPercent(reader, { kind: 'link-chance', word }) };
  } while (!isAtEnd(reader));
  return { type: 'link', from, to, both, ...settings };
}

/** The arguments of the `network` command, which changes the labs' network during a run. */
export const NETWORK_CHANGES = [
  'reliable',
  'unreliable',
  'ordered',
  'reordering',
  'short-delays',
  'long-delays',
] as const;

/** A command such as `network unreliable` or `network reliable ordered`. */
type NetworkChange = Extract<Command, { type: 'network' }>;

function readNetworkChange(reader: Reader): Command {
  const change: { -readonly [K in keyof NetworkChange]: NetworkChange[K] } = {
    type: 'network',
    unreliable: null,
    reordering: null,
    longDelays: null,
  };
  do {
    const word = readOneOf(reader, NETWORK_CHANGES, 'one-of');
    if (word === 'reliable' || word === 'unreliable') change.unreliable = word === 'unreliable';
    else if (word === 'ordered' || word === 'reordering') change.reordering = word === 'reordering';
    else change.longDelays = word === 'long-delays';
  } while (!isAtEnd(reader));
  return change;
}

/** Reads `add n6 as learner`. */
function readAdd(reader: Reader): Command {
  const nodes = readNewMembers(reader);
  const isPlain = !acceptWord(reader, 'as');
  return { type: 'add', nodes, as: isPlain ? 'voter' : readOneOf(reader, ADD_AS_WORDS, 'one-of') };
}

const ADD_AS_WORDS = ['voter', 'learner', 'witness'] as const;

function readRemove(reader: Reader): Command {
  const nodes = readSelection(reader);
  if (!acceptWord(reader, 'then')) return { type: 'remove', nodes };
  expectWord(reader, 'stop');
  return { type: 'remove', nodes, thenStop: true };
}

/** Reads `replace n2, n3 by n6, n7`. */
function readReplace(reader: Reader): Command {
  const nodes = readSelection(reader);
  expectWord(reader, 'by');
  return { type: 'replace', nodes, by: readNewMembers(reader) };
}

function readOptionName<Field extends SetupField>(reader: Reader, fields: readonly Field[]): Field {
  const words: string[] = fields.map((field) => SETUP_OPTIONS[field].keyword);
  return fields[words.indexOf(readOneOf(reader, words, 'one-of'))] as Field;
}

/** Reads `switch prevote on` or `switch priorities n3, n1`. */
function readSwitch(reader: Reader): Command {
  const option = readOptionName(reader, [...SWITCHABLE_OPTIONS, 'noop']);
  const named: UnresolvedServer[] = [];
  const on = readOption(reader, SETUP_OPTIONS[option], named) as PriorityOrder;
  for (const { token, id } of named) checkProcessId(reader, token, id);
  return { type: 'switch', option, on };
}

/** Reads `change window 8` or `change election 150..300`. */
function readChange(reader: Reader): Command {
  const option = readOptionName(reader, [...CHANGEABLE_OPTIONS, 'batch', 'election']);
  if (option === 'election')
    return { type: 'change', option, value: readOption(reader, SETUP_OPTIONS[option], []) as Setup['election'] };
  const { keyword, bounds } = SETUP_OPTIONS[option];
  return { type: 'change', option, value: readInteger(reader, { kind: 'option', word: keyword }, bounds) };
}

function readBug(reader: Reader): Command {
  const next = peek(reader);
  if (BUG_IDS.some((id) => id === next.text)) throw errorAt(reader, next, { code: 'bug-without-on', word: next.text });
  const on = readOneOf(reader, ['on', 'off'], 'bug-switch') === 'on';
  const bug = readOneOf(reader, BUG_IDS, 'bug');
  if (isAtEnd(reader)) return { type: 'bug', bug, nodes: null, on };
  expectWord(reader, 'on');
  return { type: 'bug', bug, nodes: readSelection(reader), on };
}

function readRule(reader: Reader): Command {
  const rule = readOneOf(reader, USER_RULE_IDS, 'rule');
  if (acceptWord(reader, 'paper')) return { type: 'rule', rule, code: null };
  const brace = peek(reader);
  expectSymbol(reader, '{', 'code-or-paper');
  const code = takeCode(reader, brace);
  if (code.length <= MAX_RULE_CODE_CHARS) return { type: 'rule', rule, code };
  throw errorAt(reader, brace, { code: 'long-code', most: MAX_RULE_CODE_CHARS, count: code.length });
}
