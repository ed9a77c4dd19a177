// Parses the conditions of `await` and `expect`: `leader n3`, `committed x=1 on 3`, `n3.commitIndex >= 5`.

import { CHECKED_INVARIANTS } from '../model/raft/invariants.ts';
import { majority } from '../model/raft/quorum.ts';
import { MEMBER_LISTS, type Selector, type SelectorList } from '../model/scenario/command.ts';
import { baseSelector, mayBeClient } from '../model/scenario/commandTargets.ts';
import { listUncountedDraws } from '../model/scenario/countedCheck.ts';
import { HARM_KINDS } from '../model/scenario/harm.ts';
import {
  type Amount,
  type ComparisonOperator,
  type Condition,
  negated,
  ROLE_WORDS,
  SERVER_LIST_FIELDS,
} from '../model/scenario/scenario.ts';
import { JOB_CONDITION_WORDS, readJobCondition } from './jobConditions.ts';
import { printCondition } from './printCondition.ts';
import { printSelector } from './printValues.ts';
import {
  isAmountStart,
  NON_NUMERIC_FIELDS,
  nextFieldName,
  QUANTITY_WORDS,
  readAmount,
  readNodeField,
} from './quantities.ts';
import {
  acceptSymbol,
  acceptWord,
  errorAt,
  expectSymbol,
  expectWord,
  isAtEnd,
  isNext,
  peek,
  peekSecond,
  type Reader,
  readOneOf,
  readString,
  readStringOrNone,
  recordPhrase,
  refusePhrase,
  type SetupCounts,
  serverCount,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { readInteger } from './readValues.ts';
import { asClients, checkProcessId, readOptionalSelection, readSelection, readSelector } from './selectors.ts';
import { readShardCondition, SHARD_CONDITION_WORDS } from './shards.ts';
import { findIgnoringCase } from './spelling.ts';

/** The first words of all conditions, except comparisons of amounts. */
export const CONDITION_WORDS = [
  'leader',
  'new',
  'no',
  'committed',
  'applied',
  'value',
  'answered',
  'answer',
  'violation',
  'harm',
  'linearizable',
  'not',
  'terms',
  'logs',
  ...MEMBER_LISTS,
  'joint',
  'appends',
  ...SHARD_CONDITION_WORDS,
  ...JOB_CONDITION_WORDS,
] as const;

const COMPARISONS: readonly ComparisonOperator[] = ['=', '!=', '<', '<=', '>', '>='];

/** Reads the condition of a line. It may count servers, but never draws them. */
export function readCheck(reader: Reader): Condition {
  const first = peek(reader);
  const condition = readCondition(reader);
  recordPhrase(reader, first, { kind: 'check', condition });
  const [draw] = listUncountedDraws(condition);
  if (draw) {
    const keyword = /(\w+\s+)?$/.exec(reader.source.slice(reader.lineStart, first.offset).slice(-20))?.[0] ?? '';
    const instead = keyword + printCondition(withNamesForDraws(condition, reader.counts));
    refusePhrase(reader, first, { code: 'random-check', found: printSelector(draw), instead });
  }
  return condition;
}

/** Returns the condition with the first servers or clients in place of each selector that would have to draw. */
export function withNamesForDraws(condition: Condition, counts: SetupCounts): Condition {
  const draws: readonly unknown[] = listUncountedDraws(condition);
  const replace = (_key: string, value: unknown): unknown => {
    if (Array.isArray(value))
      return value.flatMap((item) => (draws.includes(item) ? listFirstIds(item, counts) : [item]));
    return draws.includes(value) ? listFirstIds(value as Selector, counts)[0] : value;
  };
  return JSON.parse(JSON.stringify(condition, replace));
}

function listFirstIds(draw: Selector, { servers, spares, clerks, workers }: SetupCounts): Selector[] {
  const { kind } = baseSelector(draw);
  const members = servers - spares;
  const share = draw.kind === 'majority' ? majority(members) : members - majority(members);
  const letter =
    kind === 'clerks' && clerks > 0 ? 'c' : (kind === 'workers' || servers === 0) && workers > 0 ? 'w' : 'n';
  const length = Math.min(draw.kind === 'any' ? draw.count : share, { c: clerks, w: workers, n: members }[letter]);
  return Array.from({ length: Math.max(1, length) }, (_, i) => ({ kind: 'id', id: `${letter}${i + 1}` }));
}

/** A breakpoint reads its conditions with this, because it has a reading of its own for `any`. */
export function readCondition(reader: Reader): Condition {
  const token = peek(reader);
  const field = nextFieldName(reader);
  if (field !== null) return findIgnoringCase(SERVER_LIST_FIELDS, field) ? readView(reader) : readComparison(reader);
  const isAmount = token.text === 'moved' && peekSecond(reader).text !== 'least';
  const word = CONDITION_WORDS.find((known) => token.kind === 'word' && known === token.text && !isAmount);
  if (word === undefined) {
    if (isAmountStart(reader)) return readComparison(reader);
    throw unexpectedToken(reader, 'condition', [...CONDITION_WORDS, ...QUANTITY_WORDS]);
  }
  if (word === 'new') return readNewLeader(reader);
  takeToken(reader);
  switch (word) {
    case 'leader':
      if (acceptSymbol(reader, '!=')) return { kind: 'leader !=', nodes: readSelection(reader) };
      return {
        kind: 'leader',
        nodes: acceptSymbol(reader, '=') ? readSelection(reader) : readOptionalSelection(reader),
      };
    case 'no':
      return { kind: `no ${readOneOf(reader, ['leader', 'violation'])}` };
    case 'committed':
      return readCommitted(reader);
    case 'applied':
      return readApplied(reader);
    case 'value':
      return readValue(reader);
    case 'answered':
      return readAnswered(reader);
    case 'answer': {
      const clerk = asClients(readSelector(reader));
      expectSymbol(reader, '=');
      return { kind: 'answer', clerk, value: readStringOrNone(reader, 'answer-or-none') };
    }
    case 'violation':
      return { kind: 'violation', invariant: readInvariant(reader) };
    case 'harm':
      return {
        kind: 'harm',
        harm: readOneOf(reader, HARM_KINDS),
        ...(acceptWord(reader, 'strictly') && { isStrict: true }),
      };
    case 'linearizable':
      return { kind: 'linearizable' };
    case 'not':
      return readDenied(reader);
    case 'terms':
    case 'logs':
      expectWord(reader, 'agree');
      return { kind: `${word} agree` };
    case 'voters':
    case 'learners':
    case 'witnesses':
      expectSymbol(reader, '=');
      return { kind: word, nodes: readSelectionOrNone(reader) };
    case 'joint':
      return { kind: 'joint' };
    case 'appends':
      expectWord(reader, 'once');
      return { kind: 'appends once' };
    case 'moved':
      expectWord(reader, 'least');
      return { kind: 'moved least' };
    case 'job':
    case 'output':
      return readJobCondition(reader, word);
    default:
      return readShardCondition(reader, word);
  }
}

/** Reads the clients after `answered`. No server waits for an answer, so the check would always pass for one. */
function readAnswered(reader: Reader): Condition {
  const first = peek(reader);
  const clerks = readOptionalSelection(reader)?.map(asClients) ?? null;
  if (!clerks || clerks.every(mayBeClient)) return { kind: 'answered', clerks };
  throw errorAt(reader, first, { code: 'answered-server', clients: reader.counts.clerks });
}

/** Reads `new leader`, or `new leader of 101`, which is true if that selector finds a leader. */
function readNewLeader(reader: Reader): Condition {
  const selector = readSelector(reader);
  return selector.kind === 'new leader' ? { kind: 'new leader' } : { kind: 'leader', nodes: [selector] };
}

/** Reads what follows `not`. It loops over further ones, because a long text could have enough of them to overflow the stack. */
function readDenied(reader: Reader): Condition {
  let isDenied = true;
  while (acceptWord(reader, 'not')) isDenied = !isDenied;
  const condition = readCondition(reader);
  return isDenied ? negated(condition) : condition;
}

/** Reads `n3.voters = n1, n2` or `n3.leader != none`. */
function readView(reader: Reader): Condition {
  const { node, field } = readNodeField(reader, SERVER_LIST_FIELDS);
  const token = peek(reader);
  const op = readOperator(reader);
  if (op !== '=' && op !== '!=') throw errorAt(reader, token, { code: 'servers-ordered', field });
  return { kind: 'view', node, field, op, nodes: readSelectionOrNone(reader) };
}

function readSelectionOrNone(reader: Reader): SelectorList {
  return acceptWord(reader, 'none') ? [] : readSelection(reader);
}

function readCommitted(reader: Reader): Condition {
  const first = readString(reader, 'committed');
  const pair = acceptSymbol(reader, '=')
    ? { key: first, value: readStringOrNone(reader, 'value') }
    : { key: null, value: first };
  expectWord(reader, 'on');
  return {
    kind: 'committed',
    ...pair,
    servers: readInteger(reader, 'servers', [1, serverCount(reader.counts)]),
  };
}

function readApplied(reader: Reader): Condition {
  const index = readAmount(reader);
  expectWord(reader, 'on');
  const exactly = acceptWord(reader, 'exactly');
  return {
    kind: 'applied',
    index,
    servers: readInteger(reader, 'servers', [0, serverCount(reader.counts)]),
    exactly,
  };
}

function readValue(reader: Reader): Condition {
  const key = readString(reader, 'key');
  expectSymbol(reader, '=');
  const value = readStringOrNone(reader, 'value-or-none');
  expectWord(reader, 'on');
  if (!/^\d/.test(peek(reader).text)) return { kind: 'value', nodes: readSelection(reader), key, value };
  const count = readInteger(reader, 'servers', [1, serverCount(reader.counts)]);
  return { kind: 'value', nodes: [{ kind: 'any', count, of: { kind: 'servers' } }], key, value };
}

function readInvariant(reader: Reader): string | null {
  const token = peek(reader);
  const opensBlock = token.kind === 'mark' && token.text === '{';
  if (isAtEnd(reader) || opensBlock || isNext(reader, 'within')) return null;
  const id = token.kind === 'word' ? findIgnoringCase(CHECKED_INVARIANTS, token.text) : undefined;
  if (id === undefined) throw unexpectedToken(reader, 'invariant');
  takeToken(reader);
  return id;
}

/** Reads a comparison of two amounts, or of a server's field with a number or word. */
function readComparison(reader: Reader): Condition {
  const left = readAmount(reader, true);
  const op = readOperator(reader);
  const lone = loneQuantity(left);
  if (lone?.kind === 'field' && NON_NUMERIC_FIELDS.includes(lone.field)) {
    return { ...lone, op: equality(reader, op, lone.field), value: readFieldWord(reader, lone.field) };
  }
  const right = readAmount(reader);
  const number = loneQuantity(right);
  if (lone?.kind === 'field' && number?.kind === 'number') return { ...lone, op, value: number.value };
  return { kind: 'amounts', left, op, right };
}

function readOperator(reader: Reader): ComparisonOperator {
  const token = peek(reader);
  const op = COMPARISONS.find((known) => token.kind === 'mark' && known === token.text);
  if (op === undefined) throw unexpectedToken(reader, 'comparison', COMPARISONS);
  takeToken(reader);
  const next = peek(reader);
  if (next.kind === 'mark') {
    throw errorAt(reader, token, { code: 'bad-comparison', found: op + next.text, words: COMPARISONS });
  }
  return op;
}

function equality(reader: Reader, op: ComparisonOperator, field: string): '=' | '!=' {
  if (op === '=' || op === '!=') return op;
  throw errorAt(reader, peek(reader), { code: 'word-ordered', field });
}

function loneQuantity(amount: Amount) {
  return amount.length === 1 && amount[0]?.factor === 1 ? amount[0].quantity : undefined;
}

function readFieldWord(reader: Reader, field: string): string {
  if (field === 'role') return readOneOf(reader, ROLE_WORDS, 'role');
  const token = peek(reader);
  if (token.kind !== 'word') throw unexpectedToken(reader, 'server-or-none');
  if (acceptWord(reader, 'none')) return 'none';
  checkProcessId(reader, token, token.text);
  return takeToken(reader).text;
}
