// Which processes are meant: `n3`, `leader`, `any 2 followers`, and several of these with commas.

import { MEMBER_LISTS, type Selection, type Selector } from '../model/command.ts';
import { JOB_LIMITS } from '../model/mapreduce.ts';
import { LIMITS, SETUP_OPTIONS } from '../model/setup.ts';
import { readWhole, wholeNumber } from './amounts.ts';
import { BOUNDS } from './bounds.ts';
import type { MissingProcess } from './errors.ts';
import { acceptMark, isNext, Problem, peek, problemAt, type Reader, take, unexpected } from './reader.ts';
import { readGroup } from './shards.ts';
import { wordsMeant } from './synonyms.ts';
import { type Token, tokenAt } from './tokens.ts';

type GroupKind = Exclude<Selector['kind'], 'id' | 'any' | 'name' | 'of' | 'with' | 'without'>;

/** The words that mean processes by what they are when the line runs. */
export const GROUPS: readonly GroupKind[] = [
  'leader',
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

/** The forms that read better after `any`, and what they are short for. */
const SINGULAR: Readonly<Record<string, GroupKind>> = {
  follower: 'followers',
  server: 'servers',
  voter: 'voters',
  learner: 'learners',
  witness: 'witnesses',
  clerk: 'clerks',
  worker: 'workers',
  client: 'clerks',
};

/** Other words for the same processes. */
const OTHER_WORDS: Readonly<Record<string, GroupKind>> = { clients: 'clerks' };

function groupNamed(word: string): GroupKind | undefined {
  return Object.hasOwn(OTHER_WORDS, word) ? OTHER_WORDS[word] : GROUPS.find((kind) => kind === word);
}

const MOST = LIMITS.allServers + SETUP_OPTIONS.clerks.bounds[1];

/** Reads one selector. */
export function readSelector(reader: Reader): Selector {
  const counts = readDraws(reader);
  const token = peek(reader);
  if (!isSelectorStart(token)) {
    throw unexpected(reader, 'selector', [...GROUPS, 'any']);
  }
  take(reader);
  if (token.text === 'group')
    return drawnFrom(byEntry(reader, { kind: 'of', group: readGroup(reader), of: { kind: 'servers' } }), counts);
  const named = inGroup(reader, namedSelector(reader, token, token.text, counts.length > 0));
  return drawnFrom(byEntry(reader, named), counts);
}

/** Reads the ` with entry 4` or ` without entry $i` behind a word that means servers. */
function byEntry(reader: Reader, of: Selector): Selector {
  const kind = isNext(reader, 'with') ? 'with' : isNext(reader, 'without') ? 'without' : null;
  if (kind === null) return of;
  const { offset, length } = peek(reader);
  const entry = tokenAt(reader.source, offset + length);
  if (entry.kind !== 'word' || entry.text !== 'entry') return of;
  take(reader);
  take(reader);
  const token = peek(reader);
  const isName = token.kind === 'word' && token.text.startsWith('$');
  if (!isName) return { kind, index: readWhole(reader, 'entry-index', BOUNDS.index), of };
  const name = knownName(reader, token);
  take(reader);
  return { kind, index: name, of };
}

/** Reads the ` of 101` behind a word that means servers by what they are. */
function inGroup(reader: Reader, of: Selector): Selector {
  if (of.kind === 'id' || of.kind === 'name' || !isNext(reader, 'of')) return of;
  const { offset, length } = peek(reader);
  if (wholeNumber(tokenAt(reader.source, offset + length).text) === null) return of;
  take(reader);
  return { kind: 'of', group: readGroup(reader), of };
}

/** Reads selectors separated by commas or, unless `commas` are demanded, by blanks alone. */
export function readSelection(reader: Reader, commas: 'optional' | 'demanded' = 'optional'): Selection {
  const selection = [readSelector(reader)];
  while (acceptMark(reader, ',') || (commas === 'optional' && isSelectorStart(peek(reader)))) {
    selection.push(readSelector(reader));
  }
  return selection;
}

/** Reads the servers that join the cluster. If one is missing, it takes a spare server: `nodes` would make it a member already. */
export function readNewcomers(reader: Reader): Selection {
  try {
    return readSelection(reader);
  } catch (problem) {
    const error = problem instanceof Problem ? problem.error : null;
    const { servers, spares, groups } = reader.counts;
    if (error?.code !== 'missing-process' || error.letter !== 'n' || groups > 0) throw problem;
    const needed = spares + Number(error.id.slice(1)) - servers;
    const [, most] = SETUP_OPTIONS.spares.bounds;
    const remedy = needed > most ? { most: servers - spares + most } : { setupLine: `spares ${needed}` };
    throw new Problem({ ...error, remedy });
  }
}

/** Reads a selection if one comes next. */
export function readOptionalSelection(reader: Reader): Selection | null {
  return isSelectorStart(peek(reader)) ? readSelection(reader) : null;
}

/** Reads what may stand before a name or group: `any`, `any 2`. The counts of these, in the order written. */
export function readDraws(reader: Reader): number[] {
  const counts: number[] = [];
  while (isNext(reader, 'any')) {
    const any = take(reader);
    if (counts.length === BOUNDS.depth) throw problemAt(reader, any, { code: 'any-twice' });
    const token = peek(reader);
    const count = token.kind === 'word' ? wholeNumber(token.text) : null;
    if (count !== null) take(reader);
    if (count !== null && (count < 1 || count > MOST)) {
      throw problemAt(reader, token, { code: 'bad-draw', most: MOST });
    }
    counts.push(count ?? 1);
  }
  return counts;
}

/** The selector that draws so many of `of`; the last count is the innermost. */
export function drawnFrom(of: Selector, counts: readonly number[]): Selector {
  return counts.reduceRight<Selector>((inner, count) => ({ kind: 'any', count, of: inner }), of);
}

/** The selector that a word of the text stands for; a Problem at `token` when it is none. `drawn`: it comes after `any`. */
export function namedSelector(reader: Reader, token: Token, word: string, drawn = false): Selector {
  if (word.startsWith('$')) return { kind: 'name', name: knownName(reader, { ...token, text: word }) };
  const plural = Object.hasOwn(SINGULAR, word) ? SINGULAR[word] : undefined;
  if (plural !== undefined && drawn) return { kind: plural };
  if (plural !== undefined)
    throw problemAt(reader, token, { code: 'singular', word, plural: word === 'client' ? 'clients' : plural });
  const group = groupNamed(word);
  return group === undefined ? { kind: 'id', id: knownId(reader, token, word) } : { kind: group };
}

/** The name behind `$`, if an earlier line has kept something under it. */
export function knownName(reader: Reader, token: Token): string {
  const name = token.text.slice(1);
  if (!NAME.test(name)) throw problemAt(reader, token, { code: 'bad-name', found: token.text });
  if (reader.names === null || reader.names.has(name)) return name;
  const known = [...reader.names].map((n) => `$${n}`);
  throw problemAt(reader, token, { code: 'unknown-name', name, meant: wordsMeant(token.text, known) });
}

/** What `let` and `agree` may name. */
export const NAME = /^[a-z][a-zA-Z0-9]{0,30}$/;

/** The word, if it names a process that this scenario has. */
export function knownId(reader: Reader, token: Token, word: string): string {
  const { serverNames } = reader.counts;
  if (serverNames) {
    if (serverNames.includes(word)) return word;
    throw problemAt(reader, token, { code: 'unknown-server', found: word, servers: serverNames });
  }
  const match = /^([ncswmf])([1-9]\d{0,3})$/.exec(word);
  if (!match) throw problemAt(reader, token, { code: 'unknown-process', found: word, meant: wordsMeant(word, GROUPS) });
  const { servers, clerks, controllers, workers, coordinators, stores } = reader.counts;
  const letter = match[1] as keyof typeof KINDS;
  const count = { n: servers, c: clerks, s: controllers, w: workers, m: coordinators, f: stores }[letter];
  if (Number(match[2]) <= count) return word;
  const remedy = remedyFor(reader, letter, Number(match[2]));
  throw problemAt(reader, token, {
    code: 'missing-process',
    id: word,
    kind: KINDS[letter].kind,
    letter,
    count,
    remedy,
  });
}

/** What would make a process of this number, or that nothing would. */
function remedyFor({ counts }: Reader, letter: keyof typeof KINDS, number: number): MissingProcess['remedy'] {
  const { line, most } = KINDS[letter];
  if (line === 'job wordcount') return number > most ? null : { setupLine: line };
  // Of a sharded store the setup counts the servers of one group.
  const groups = letter === 'n' && counts.groups > 0 ? counts.groups : 1;
  const mostEach = groups === 1 ? most : Math.min(most, Math.floor(LIMITS.allServers / groups));
  const each = Math.ceil(number / groups);
  return each > mostEach ? { most: mostEach * groups } : { setupLine: `${line} ${each}` };
}

/** What each letter of an id stands for, the setup line that makes such processes (a number follows), and the most there can be. */
const KINDS = {
  n: { kind: 'server', line: 'nodes', most: SETUP_OPTIONS.servers.bounds[1] },
  c: { kind: 'client', line: 'clerks', most: SETUP_OPTIONS.clerks.bounds[1] },
  s: { kind: 'server', line: 'controllers', most: SETUP_OPTIONS.controllers.bounds[1] },
  w: { kind: 'worker', line: 'job wordcount workers', most: JOB_LIMITS.workers[1] },
  m: { kind: 'coordinator', line: 'job wordcount', most: 1 },
  f: { kind: 'store', line: 'job wordcount', most: 1 },
} as const;

/** Singulars count, so that one which stands alone gets an error of its own. */
export function isSelectorStart(token: Token): boolean {
  if (token.kind !== 'word') return false;
  const { text } = token;
  return (
    text === 'any' ||
    text.startsWith('$') ||
    text === 'group' ||
    /^[ncswmf]\d+$/.test(text) ||
    Object.hasOwn(SINGULAR, text) ||
    groupNamed(text) !== undefined
  );
}
