// What can be awaited and expected: `leader n3`, `committed x=1 on 3`, `n3.commitIndex >= 5`, `no violation`.
import { MEMBER_LISTS, type Selection } from '../model/command.ts';
import { CHECKED_INVARIANTS } from '../model/invariants.ts';
import { type Amount, type Comparison, type Condition, ROLE_WORDS, VIEW_FIELDS } from '../model/scenario.ts';
import { readWhole } from './amounts.ts';
import { JOB_CONDITION_WORDS, readJobCondition } from './jobConditions.ts';
import { isAmountStart, nextFieldName, QUANTITY_WORDS, readAmount, readNodeField, WORD_FIELDS } from './quantities.ts';
import {
  accept,
  acceptMark,
  anyText,
  anyTextOrNone,
  expectMark,
  expectWord,
  isAtEnd,
  isNext,
  oneOf,
  peek,
  problemAt,
  type Reader,
  serverCount,
  take,
  unexpected,
} from './reader.ts';
import { knownId, readOptionalSelection, readSelection, readSelector } from './selectors.ts';
import { readShardCondition, SHARD_CONDITION_WORDS } from './shards.ts';
import { wordIn } from './spelling.ts';
import { tokenAt } from './tokens.ts';

/** The words that begin a condition, but for those that begin an amount. */
export const CONDITION_WORDS = [
  'leader',
  'no',
  'committed',
  'applied',
  'value',
  'answered',
  'answer',
  'violation',
  'linearizable',
  'not',
  'terms',
  ...MEMBER_LISTS,
  'joint',
  'appends',
  ...SHARD_CONDITION_WORDS,
  ...JOB_CONDITION_WORDS,
] as const;

const COMPARISONS: readonly Comparison[] = ['=', '!=', '<', '<=', '>', '>='];

/** Whether the word after the next one is this. */
function isSecond(reader: Reader, word: string): boolean {
  const { offset, length } = peek(reader);
  return tokenAt(reader.source, offset + length).text === word;
}

/** Reads a condition. */
export function readCondition(reader: Reader): Condition {
  const token = peek(reader);
  const field = nextFieldName(reader);
  if (field !== null) return wordIn(VIEW_FIELDS, field) ? readView(reader) : readComparison(reader);
  const isAmount = token.text === 'moved' && !isSecond(reader, 'least');
  const word = CONDITION_WORDS.find((known) => token.kind === 'word' && known === token.text && !isAmount);
  if (word === undefined) {
    if (isAmountStart(reader)) return readComparison(reader);
    throw unexpected(reader, 'condition', [...CONDITION_WORDS, ...QUANTITY_WORDS]);
  }
  take(reader);
  switch (word) {
    case 'leader':
      return { kind: 'leader', nodes: readOptionalSelection(reader) };
    case 'no':
      return { kind: `no ${oneOf(reader, ['leader', 'violation'])}` };
    case 'committed':
      return readCommitted(reader);
    case 'applied':
      return readApplied(reader);
    case 'value':
      return readValue(reader);
    case 'answered':
      return { kind: 'answered', clerks: readOptionalSelection(reader) };
    case 'answer': {
      const clerk = readSelector(reader);
      expectMark(reader, '=');
      return { kind: 'answer', clerk, value: anyTextOrNone(reader, 'answer-or-none') };
    }
    case 'violation':
      return { kind: 'violation', invariant: readInvariant(reader) };
    case 'linearizable':
      return { kind: 'linearizable' };
    case 'not':
      oneOf(reader, ['linearizable'], 'linearizable');
      return { kind: 'not linearizable' };
    case 'terms':
      expectWord(reader, 'agree');
      return { kind: 'terms agree' };
    case 'voters':
    case 'learners':
    case 'witnesses':
      expectMark(reader, '=');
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

/** Reads `n3.voters = n1, n2` or `n3.leader != none`. */
function readView(reader: Reader): Condition {
  const { node, field } = readNodeField(reader, VIEW_FIELDS);
  const token = peek(reader);
  const op = readOperator(reader);
  if (op !== '=' && op !== '!=') throw problemAt(reader, token, { code: 'servers-ordered', field });
  return { kind: 'view', node, field, op, nodes: readSelectionOrNone(reader) };
}

function readSelectionOrNone(reader: Reader): Selection {
  return accept(reader, 'none') ? [] : readSelection(reader);
}

function readCommitted(reader: Reader): Condition {
  const first = anyText(reader, 'committed');
  const pair = acceptMark(reader, '=') ? { key: first, value: anyText(reader, 'value') } : { key: null, value: first };
  expectWord(reader, 'on');
  return {
    kind: 'committed',
    ...pair,
    servers: readWhole(reader, 'servers', [1, serverCount(reader.counts)]),
  };
}

function readApplied(reader: Reader): Condition {
  const index = readAmount(reader);
  expectWord(reader, 'on');
  const exactly = accept(reader, 'exactly');
  return {
    kind: 'applied',
    index,
    servers: readWhole(reader, 'servers', [0, serverCount(reader.counts)]),
    exactly,
  };
}

function readValue(reader: Reader): Condition {
  const key = anyText(reader, 'key');
  expectMark(reader, '=');
  const value = anyTextOrNone(reader, 'value-or-none');
  expectWord(reader, 'on');
  return { kind: 'value', nodes: readSelection(reader), key, value };
}

function readInvariant(reader: Reader): string | null {
  const token = peek(reader);
  const opensBlock = token.kind === 'mark' && token.text === '{';
  if (isAtEnd(reader) || opensBlock || isNext(reader, 'within')) return null;
  const id = token.kind === 'word' ? wordIn(CHECKED_INVARIANTS, token.text) : undefined;
  if (id === undefined) throw unexpected(reader, 'invariant');
  take(reader);
  return id;
}

/** Reads two amounts with a comparison between, of which a field against a number or a word is the commonest. */
function readComparison(reader: Reader): Condition {
  const left = readAmount(reader, true);
  const op = readOperator(reader);
  const lone = loneQuantity(left);
  if (lone?.kind === 'field' && WORD_FIELDS.includes(lone.field)) {
    return { ...lone, op: equality(reader, op, lone.field), value: readFieldWord(reader, lone.field) };
  }
  const right = readAmount(reader);
  const number = loneQuantity(right);
  if (lone?.kind === 'field' && number?.kind === 'number') return { ...lone, op, value: number.value };
  return { kind: 'amounts', left, op, right };
}

function readOperator(reader: Reader): Comparison {
  const token = peek(reader);
  const op = COMPARISONS.find((known) => token.kind === 'mark' && known === token.text);
  if (op === undefined) throw unexpected(reader, 'comparison', COMPARISONS);
  take(reader);
  const next = peek(reader);
  if (next.kind === 'mark') {
    throw problemAt(reader, token, { code: 'bad-comparison', found: op + next.text, words: COMPARISONS });
  }
  return op;
}

function equality(reader: Reader, op: Comparison, field: string): '=' | '!=' {
  if (op === '=' || op === '!=') return op;
  throw problemAt(reader, peek(reader), { code: 'word-ordered', field });
}

function loneQuantity(amount: Amount) {
  return amount.length === 1 && amount[0]?.factor === 1 ? amount[0].quantity : undefined;
}

function readFieldWord(reader: Reader, field: string): string {
  if (field === 'role') return oneOf(reader, ROLE_WORDS, 'role');
  const token = peek(reader);
  if (token.kind !== 'word') throw unexpected(reader, 'server-or-none');
  if (accept(reader, 'none')) return 'none';
  knownId(reader, token, token.text);
  return take(reader).text;
}
