// Parses selectors, which choose processes: `n3`, `leader`, `any 2 followers`, and lists of them.

import { JOB_LIMITS } from '../model/jobs/mapreduce.ts';
import { MEMBER_LISTS, type Selector, type SelectorList } from '../model/scenario/command.ts';
import { SCENARIO_LIMITS, SETUP_OPTIONS } from '../model/scenario/setup.ts';
import type { Bounds } from '../model/scenario/setupOption.ts';
import { SYNTAX_LIMITS } from './bounds.ts';
import type { MissingProcess } from './errors.ts';
import type { NumberContext } from './expected.ts';
import { isNounBefore, judgeNounAfter } from './nouns.ts';
import {
  acceptSymbol,
  errorAt,
  expectWord,
  isNext,
  ParseError,
  peek,
  peekSecond,
  type Reader,
  recordPhrase,
  refusePhrase,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { parseWholeNumber, readInteger } from './readValues.ts';
import { readGroup } from './shards.ts';
import { suggestWords } from './synonyms.ts';
import type { Token } from './tokens.ts';

type SelectorWord = Exclude<Selector['kind'], 'id' | 'any' | 'name' | 'of' | 'with' | 'without'>;

/** The words that select processes by their kind or current state. */
export const SELECTOR_WORDS: readonly SelectorWord[] = [
  'leader',
  'old leader',
  'new leader',
  'leaders',
  'followers',
  'servers',
  ...MEMBER_LISTS,
  'workers',
  'coordinator',
  'store',
  'clerks',
  'all',
  'up',
  'down',
  'connected',
  'disconnected',
  'majority',
  'minority',
  'rest',
];

/** Maps the singular forms, which are allowed after `any`, to their plurals. */
const SINGULAR: Readonly<Record<string, SelectorWord>> = {
  follower: 'followers',
  server: 'servers',
  voter: 'voters',
  learner: 'learners',
  witness: 'witnesses',
  clerk: 'clerks',
  worker: 'workers',
  client: 'clerks',
};

const ALIASES: Readonly<Record<string, SelectorWord>> = { clients: 'clerks' };

function selectorWordOf(word: string): SelectorWord | undefined {
  return Object.hasOwn(ALIASES, word) ? ALIASES[word] : SELECTOR_WORDS.find((kind) => kind === word);
}

const MAX_ANY_COUNT = SCENARIO_LIMITS.allServers + SETUP_OPTIONS.clerks.bounds[1];

/** Reads one selector, with the nouns that only describe it, as in `all followers` or `server n3`. */
export function readSelector(reader: Reader): Selector {
  while (isNounBefore(peek(reader).text, peekSecond(reader).text)) {
    const noun = takeToken(reader);
    recordPhrase(reader, noun, { kind: 'joined' });
  }
  const first = peek(reader);
  const selector = readBareSelector(reader);
  const noun = peek(reader);
  const inner = selector.kind === 'any' ? selector.of : selector;
  const word = inner.kind === 'id' ? inner.id : inner.kind;
  const role = judgeNounAfter(word, noun.text);
  if (noun.kind !== 'word' || role === 'selector') return selector;
  recordPhrase(reader, first, { kind: 'joined' });
  if (role === 'unclear') refusePhrase(reader, noun, { code: 'two-selectors', first: word, second: noun.text });
  else takeToken(reader);
  return selector;
}

export function readBareSelector(reader: Reader): Selector {
  const counts = readAnyCounts(reader);
  const token = peek(reader);
  if (!isSelectorStart(token)) throw unexpectedToken(reader, 'selector', [...SELECTOR_WORDS, 'any']);
  const aged = acceptLeaderAge(reader);
  if (aged) expectWord(reader, 'leader');
  else takeToken(reader);
  if (token.text === 'group')
    return wrapInAny(byEntry(reader, { kind: 'of', group: readGroup(reader), of: { kind: 'servers' } }), counts);
  const named = inGroup(reader, aged ?? selectorOfWord(reader, token, token.text, counts.length > 0));
  return wrapInAny(byEntry(reader, named), counts);
}

/** Consumes the first word of `old leader` or `new leader`, and returns that selector. */
export function acceptLeaderAge(reader: Reader): Selector | null {
  const { text } = peek(reader);
  if (text !== 'old' && text !== 'new') return null;
  // A variable of that name has probably lost its `$`.
  if (reader.names?.has(text) && !/^leader\b/.test(peekSecond(reader).text)) return null;
  takeToken(reader);
  return { kind: `${text} leader` };
}

/** Reads an optional `with entry 4` or `without entry $i` after a selector. */
function byEntry(reader: Reader, of: Selector): Selector {
  const kind = isNext(reader, 'with') ? 'with' : isNext(reader, 'without') ? 'without' : null;
  if (kind === null) return of;
  const entry = peekSecond(reader);
  if (entry.kind !== 'word' || entry.text !== 'entry') return of;
  takeToken(reader);
  takeToken(reader);
  return { kind, index: readIntegerOrVariable(reader, 'entry-index', SYNTAX_LIMITS.index), of };
}

/** Reads an integer within `bounds`, or a `$variable`, whose name it returns. */
export function readIntegerOrVariable(reader: Reader, use: NumberContext, bounds: Bounds): number | string {
  const token = peek(reader);
  if (token.kind !== 'word' || !token.text.startsWith('$')) return readInteger(reader, use, bounds);
  const name = checkVariable(reader, token);
  takeToken(reader);
  return name;
}

/** Reads an optional group after a selector, as in `leader of 101`. */
function inGroup(reader: Reader, of: Selector): Selector {
  if (of.kind === 'id' || of.kind === 'name' || !isNext(reader, 'of')) return of;
  if (parseWholeNumber(peekSecond(reader).text) === null) return of;
  takeToken(reader);
  return { kind: 'of', group: readGroup(reader), of };
}

/** Reads a list of selectors, separated by commas or spaces. */
export function readSelection(reader: Reader): SelectorList {
  const first = peek(reader);
  const selection = [readSelector(reader)];
  while (acceptSymbol(reader, ',') || isSelectorStart(peek(reader))) selection.push(readSelector(reader));
  recordPhrase(reader, first, { kind: 'selection', selection });
  return selection;
}

/** Where only clients can stand, `all` means all clients. */
export const asClients = (selector: Selector): Selector => (selector.kind === 'all' ? { kind: 'clerks' } : selector);

/** Reads the servers to add to the cluster. For an unknown server, the error suggests more `spares`, not more `nodes`. */
export function readNewMembers(reader: Reader): SelectorList {
  const role = peek(reader);
  // Here the noun isn't idle: `add learner n6` would add a voter.
  if (/^(learner|witness)/.test(role.text) && isNounBefore(role.text, peekSecond(reader).text))
    refusePhrase(reader, role, { code: 'role-first' });
  try {
    return readSelection(reader);
  } catch (problem) {
    const error = problem instanceof ParseError ? problem.error : null;
    const { servers, spares, groups } = reader.counts;
    if (error?.code !== 'missing-process' || error.letter !== 'n' || groups > 0) throw problem;
    const needed = spares + Number(error.id.slice(1)) - servers;
    const [, most] = SETUP_OPTIONS.spares.bounds;
    const remedy = needed > most ? { most: servers - spares + most } : { setupLine: `spares ${needed}` };
    throw new ParseError({ ...error, remedy });
  }
}

/** Reads a list of selectors if one comes next, otherwise returns null. */
export function readOptionalSelection(reader: Reader): SelectorList | null {
  return isSelectorStart(peek(reader)) ? readSelection(reader) : null;
}

/** Reads the `any` and `any 2` prefixes of a selector. Returns their counts from left to right. */
export function readAnyCounts(reader: Reader): number[] {
  const counts: number[] = [];
  while (isNext(reader, 'any')) {
    const any = takeToken(reader);
    if (counts.length === SYNTAX_LIMITS.depth) throw errorAt(reader, any, { code: 'any-twice' });
    const token = peek(reader);
    const count = token.kind === 'word' ? parseWholeNumber(token.text) : null;
    if (count !== null) takeToken(reader);
    if (count !== null && (count < 1 || count > MAX_ANY_COUNT)) {
      throw errorAt(reader, token, { code: 'bad-draw', most: MAX_ANY_COUNT });
    }
    counts.push(count ?? 1);
  }
  return counts;
}

/** Wraps a selector in one `any` selector per count. The last count is the innermost. */
export function wrapInAny(of: Selector, counts: readonly number[]): Selector {
  return counts.reduceRight<Selector>((inner, count) => ({ kind: 'any', count, of: inner }), of);
}

/** Converts a word to a selector, or throws an error at `token`. `drawn` is true if the word follows `any`. */
export function selectorOfWord(reader: Reader, token: Token, word: string, drawn = false): Selector {
  if (word.startsWith('$')) return { kind: 'name', name: checkVariable(reader, { ...token, text: word }) };
  const plural = Object.hasOwn(SINGULAR, word) ? SINGULAR[word] : undefined;
  if (plural !== undefined && drawn) return { kind: plural };
  if (plural !== undefined)
    throw errorAt(reader, token, { code: 'singular', word, plural: word === 'client' ? 'clients' : plural });
  const group = selectorWordOf(word);
  return group === undefined ? { kind: 'id', id: checkProcessId(reader, token, word) } : { kind: group };
}

/** Returns a variable's name without the `$`. Throws if no earlier line defines the variable. */
export function checkVariable(reader: Reader, token: Token): string {
  const name = token.text.slice(1);
  if (!VARIABLE_NAME.test(name)) throw errorAt(reader, token, { code: 'bad-name', found: token.text });
  if (reader.names === null || reader.names.has(name)) return name;
  const known = [...reader.names].map((n) => `$${n}`);
  throw errorAt(reader, token, { code: 'unknown-name', name, meant: suggestWords(token.text, known) });
}

/** Matches the names that `let` and `agree` can define. */
export const VARIABLE_NAME = /^[a-z][a-zA-Z0-9]{0,30}$/;

/** Returns `word` if the scenario has a process with that id. Otherwise throws a parse error. */
export function checkProcessId(reader: Reader, token: Token, word: string): string {
  const { serverNames } = reader.counts;
  if (serverNames) {
    if (serverNames.includes(word)) return word;
    throw errorAt(reader, token, { code: 'unknown-server', found: word, servers: serverNames });
  }
  const match = /^([ncswmf])([1-9]\d{0,3})$/.exec(word);
  if (!match && reader.names?.has(word))
    throw errorAt(reader, token, { code: 'unknown-process', found: word, meant: [`$${word}`] });
  if (!match)
    throw errorAt(reader, token, { code: 'unknown-process', found: word, meant: suggestWords(word, SELECTOR_WORDS) });
  const { servers, clerks, controllers, workers, coordinators, stores } = reader.counts;
  const letter = match[1] as keyof typeof KINDS;
  const count = { n: servers, c: clerks, s: controllers, w: workers, m: coordinators, f: stores }[letter];
  if (Number(match[2]) <= count) return word;
  // The Raft paper calls its servers S1 to S5. Only a sharded store has a shard controller.
  if (letter === 's' && reader.counts.shards === 0) {
    const meant = Number(match[2]) <= servers ? [`n${match[2]}`] : [];
    throw errorAt(reader, token, { code: 'unknown-process', found: word, meant });
  }
  const remedy = remedyFor(reader, letter, Number(match[2]));
  throw errorAt(reader, token, {
    code: 'missing-process',
    id: word,
    kind: KINDS[letter].kind,
    letter,
    count,
    remedy,
  });
}

/** Returns the setup line that would create the missing process, or the limit that prevents it. */
function remedyFor({ counts }: Reader, letter: keyof typeof KINDS, number: number): MissingProcess['remedy'] {
  const { line, most } = KINDS[letter];
  if (line === 'job wordcount') return number > most ? null : { setupLine: line };
  // In a sharded store, `nodes` is the number of servers per group.
  const groups = letter === 'n' && counts.groups > 0 ? counts.groups : 1;
  const maxPerGroup = groups === 1 ? most : Math.min(most, Math.floor(SCENARIO_LIMITS.allServers / groups));
  const each = Math.ceil(number / groups);
  return each > maxPerGroup ? { most: maxPerGroup * groups } : { setupLine: `${line} ${each}` };
}

/** For the first letter of each id: the kind of process, the setup keyword that creates it, and the maximum count. */
const KINDS = {
  n: { kind: 'server', line: 'nodes', most: SETUP_OPTIONS.servers.bounds[1] },
  c: { kind: 'client', line: 'clients', most: SETUP_OPTIONS.clerks.bounds[1] },
  s: { kind: 'server', line: 'controllers', most: SETUP_OPTIONS.controllers.bounds[1] },
  w: { kind: 'worker', line: 'job wordcount workers', most: JOB_LIMITS.workers[1] },
  m: { kind: 'coordinator', line: 'job wordcount', most: 1 },
  f: { kind: 'store', line: 'job wordcount', most: 1 },
} as const;

/** Whether the token can start a selector. Singular words count too, so that they get a specific error without `any`. */
export function isSelectorStart(token: Token): boolean {
  if (token.kind !== 'word') return false;
  const { text } = token;
  return (
    text === 'any' ||
    text.startsWith('$') ||
    text === 'group' ||
    text === 'old' ||
    text === 'new' ||
    /^[ncswmf]\d+$/.test(text) ||
    Object.hasOwn(SINGULAR, text) ||
    selectorWordOf(text) !== undefined
  );
}
