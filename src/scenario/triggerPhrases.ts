// Reads one phrase of a breakpoint as people type it: `n2.term == 3`, `n2 votes`, `commitIndex changes`, `RequestVote`, `line 20`.
import {
  type MessageKind,
  type Subject,
  type Trigger,
  type Verb,
  WATCHED_FIELDS,
} from '../model/scenario/breakpoint.ts';
import type { LineByHand } from '../model/scenario/byHand.ts';
import { ROLE_WORDS, type Scenario } from '../model/scenario/scenario.ts';
import { statementLines } from '../model/scenario/walkScript.ts';
import { CONDITION_WORDS, readCondition } from './conditions.ts';
import { FIELD_ALIASES } from './fieldAliases.ts';
import { readAlone } from './parse.ts';
import { QUANTITY_WORDS } from './quantities.ts';
import { expectedKeywords } from './reader.ts';
import { readSelector } from './selectors.ts';
import { findIgnoringCase, normalizeCharacters } from './spelling.ts';
import { conditionTrigger, withEveryLeader } from './triggerSelectors.ts';
import { endOf, errorAtWord, phraseOf, readWords, rewritten, type TypedWord, unexpectedWord } from './typedWords.ts';

/** What a breakpoint can name. */
export interface TriggerContext extends Pick<Scenario, 'setup' | 'script'> {
  readonly lineByHand?: (line: number) => LineByHand | undefined;
}

export interface PhraseContext extends TriggerContext {
  /** Returns the server for a phrase that names none. */
  readonly anyServer: () => string;
}

type Words = readonly TypedWord[];

/** The ways to type each verb, without articles. */
const VERBS: Readonly<Record<Verb, RegExp>> = {
  votes: /^(vote[sd]?|grants (request)?vote)$/,
  refuses: /^(refuse[sd]?|reject(s|ed)?)$/,
  'refuses RequestVote': /^(refuse[sd]?|reject(s|ed)?|denies) (request)?vote$/,
  'refuses AppendEntries': /^(refuse[sd]?|reject(s|ed)?) (append)?entries$/,
  crashes: /^(crash(es|ed)?|dies|fails|goes down)$/,
  restarts: /^(restart(s|ed)?|recovers|reboots)$/,
  'times out': /^(time[sd]? ?out)$/,
  'becomes candidate': /^(bec[oa]mes? candidate|(starts )?(new )?election)$/,
  'becomes leader':
    /^(bec[oa]mes? (new )?leader|(wins?|won)( election)?|(is |gets )?elected( (as )?leader)?|new leader( (is )?elected)?)$/,
  'steps down': /^(steps? down|(bec[oa]mes?|(reverts|converts|returns) to) follower)$/,
  commits: /^commits?$/,
  applies: /^appl(y|ies)$/,
  truncates: /^truncates?( log)?$/,
  snapshots: /^(snapshots?|takes snapshot)$/,
  steps: /^steps$/,
};

// biome-ignore format: a list of words
const MESSAGE_KINDS = Object.keys({
  RequestVote: 0, RequestVoteReply: 0, PreVote: 0, PreVoteReply: 0, AppendEntries: 0, AppendEntriesReply: 0, heartbeat: 0,
  HeartbeatReply: 0, InstallSnapshot: 0, InstallSnapshotReply: 0, TimeoutNow: 0, ReadIndex: 0, ReadIndexReply: 0, ClerkRequest: 0,
  ClerkReply: 0, InstallShard: 0, InstallShardReply: 0, TaskRequest: 0, RegisterWorker: 0, TaskDone: 0, ReadFiles: 0, WriteFiles: 0,
  RenameFiles: 0, NoTaskYet: 0, WorkerNoted: 0, TurnedAway: 0, TaskNoted: 0, FilesRead: 0, FilesWritten: 0, FilesRenamed: 0,
  AssignTask: 0, JobOver: 0, message: 0,
} satisfies Record<MessageKind, 0>) as readonly MessageKind[];

const COMPARISON = /^([<>]=?|!?=|is)$/;
const ARTICLES = ['a', 'an', 'the', 'its'];

/**
 * Whether a breakpoint reads these words otherwise than a script. Its `leader != down` compares a role, and its
 * `new leader` is every election that is won, with or without a fault before.
 */
export const hasOwnReading = (words: Words): boolean =>
  /^(not )*leader !?= (leader|down)$|(^| and | or )(not )*new leader($| and | or )/.test(phraseOf(words));

export function readPhrase(typed: Words, context: PhraseContext): Trigger {
  const plain = readAlone(typed.map(({ text }) => text).join(' '), context.setup, readCondition);
  if (plain.ok && !hasOwnReading(typed)) return conditionTrigger(plain.value, context.setup);
  if (/^(bugs?|wrong( decision)?|mistake)$/.test(phraseOf(typed))) return { kind: 'wrong decision' };
  // In these conditions, a word such as `a` or `term` is a key or a value.
  if (/^(committed|value|answer) /.test(phraseOf(typed))) return conditionOf(typed, context);
  const words = withOwnerFirst(typed.filter(({ key }, i) => !ARTICLES.includes(key) || i === typed.length - 1));
  return (
    readLine(words, context) ??
    readMoment(words, context) ??
    readKeyValue(typed, context) ??
    readVerb(words, context) ??
    readMessage(words, context) ??
    readChange(words, context) ??
    readComparison(words, context)
  );
}

/** Turns `term of n2` into `n2.term`. */
function withOwnerFirst(words: Words): Words {
  const [field, of, owner, ...rest] = words;
  if (!field || !owner || of?.key !== 'of' || !fieldNamed(field.text)) return words;
  return [rewritten(owner, `${owner.text}.${field.text}`), ...rest];
}

function conditionOf(words: Words, { setup }: PhraseContext): Trigger {
  return conditionTrigger(readWords(words, setup, readCondition), setup);
}

function readLine(words: Words, { script, lineByHand }: PhraseContext): Trigger | null {
  const found = /^(?:line|l) ?:? ?(\d+)$/.exec(phraseOf(words))?.[1];
  if (found === undefined) return null;
  const line = Number(found);
  if (statementLines(script).has(line)) return { kind: 'line', line };
  const byHand = lineByHand?.(line);
  if (byHand !== undefined) return { kind: 'line', line, byHand };
  throw errorAtWord(words.at(-1) as TypedWord, { code: 'no-statement', found });
}

/** Reads a condition that stands for a phrase. Its errors point at the word `at`. */
function conditionFrom(texts: readonly string[], at: TypedWord, context: PhraseContext): Trigger {
  return conditionOf(
    texts.map((text) => rewritten(at, text)),
    context,
  );
}

/** Reads `step 40`, `entry 2 committed`, `split vote`, `two leaders` or `t > 500ms`. */
function readMoment(words: Words, context: PhraseContext): Trigger | null {
  const phrase = phraseOf(words);
  const first = words[0] as TypedWord;
  const step = /^(?:at )?step (?:= )?(\d+)$/.exec(phrase)?.[1];
  if (step) return { kind: 'step', step: Number(step) };
  if (/^((there is )?split[ -]?votes?|votes? (is |are )?(splits?|tied)|tie)$/.test(phrase))
    return { kind: 'split vote' };
  if (/^(there are )?(two|2) leaders( at (once|same time))?$/.test(phrase))
    return conditionFrom(['count', 'of', 'leaders', '>=', '2'], first, context);
  const index = /^(?:entry|index) (\d+) (?:is )?commit(?:ted|s)$/.exec(phrase)?.[1];
  // This stops for the first server only.
  if (index) return { kind: 'not', part: conditionFrom(['servers.commitIndex', '<', index], first, context) };
  const time = /^(?:t|time|now|at) (?:([<>]=?) |= )?(\d+(?:\.\d+)?) ?(ms|s)?$/.exec(phrase);
  if (!time) return null;
  // Most milliseconds have no step, so `=` means the first step from then on.
  const [, operator = '>=', amount = '', unit] = time;
  const ms = unit === 's' ? String(Math.round(Number(amount) * 1000)) : amount;
  return conditionFrom(['now', operator, ms], first, context);
}

/** Reads `x == 1`. A longer key has to be in the script, or a misspelt field would become a breakpoint that never stops. */
function readKeyValue(words: Words, context: PhraseContext): Trigger | null {
  const [key, operator, value] = words;
  if (!key || !value || operator?.key !== '=' || words.length > 3) return null;
  const isTaken = fieldNamed(key.text) || /^[ncs]\d+$/.test(key.key) || key.key === 'leader';
  const isKey = /^[a-z]\d*$/.test(key.key) || JSON.stringify(context.script).includes(`"key":"${key.text}"`);
  if (isTaken || !isKey) return null;
  return conditionFrom(
    ['value', key.text, '=', value.text.replace(/^'(.*)'$/, '"$1"'), 'on', context.anyServer()],
    value,
    context,
  );
}

/** Reads the processes that a phrase is about. `any follower` means whichever does it, not one drawn at random. */
function readSubject(typed: Words, { setup, anyServer }: PhraseContext): Subject {
  const words = typed.filter(({ key }) => key !== 'any' && key !== 'some');
  if (/^(server|node|peer|replica|someone|somebody|anyone|anybody|rf|)$/.test(phraseOf(words)))
    return { kind: 'id', id: anyServer() };
  if (/^candidates?$/.test(phraseOf(words))) return { kind: 'candidates' };
  if (phraseOf(words) === 'witness') return { kind: 'witnesses' };
  const plural = (word: TypedWord) =>
    /^(follower|learner|voter|client|clerk|worker)$/.test(word.key) ? rewritten(word, `${word.key}s`) : word;
  return withEveryLeader(readWords(words.map(plural), setup, readSelector));
}

/** Reads `RequestVote`, `RequestVote from n1 to n2 is lost`, `n1 sends RequestVote` or `n2 receives RequestVote`. */
function readMessage(words: Words, context: PhraseContext): Trigger | null {
  const kindOf = ({ key }: TypedWord) => findIgnoringCase(MESSAGE_KINDS, key.replace(/^client/, 'clerk'));
  const at = words.findIndex(kindOf);
  const message = words[at] && kindOf(words[at]);
  if (!message) return null;
  const ends: Record<'from' | 'to', Subject | null> = { from: null, to: null };
  let event: Extract<Trigger, { kind: 'message' }>['event'] = 'MessageDelivered';
  const verb = words[at - 1];
  if (verb && verb.key !== 'any') {
    if (!/^(sends?|receives?|gets?)$/.test(verb.key))
      throw unexpectedWord(verb, expectedKeywords(['sends', 'receives']));
    if (verb.key.startsWith('send')) event = 'MessageSent';
    ends[event === 'MessageSent' ? 'from' : 'to'] = readSubject(words.slice(0, at - 1), context);
  }
  for (let i = at + 1; i < words.length; i++) {
    const word = words[i] as TypedWord;
    const { key } = word;
    if (key === 'from' || key === 'to') {
      const end = words[++i];
      if (!end) throw unexpectedWord(endOf(words), 'selector');
      ends[key] = readSubject([end], context);
    } else if (key === 'sent') event = 'MessageSent';
    else if (key === 'lost' || key === 'dropped') event = 'MessageLost';
    else if (!/^(is|rpc|arrives|received|delivered)$/.test(key))
      throw unexpectedWord(word, expectedKeywords(['from', 'to', 'sent', 'arrives', 'lost']));
  }
  // Whoever asks for votes is a candidate, but may have become one in that very step.
  if (ends.from?.kind === 'candidates' && (message === 'RequestVote' || message === 'PreVote')) ends.from = null;
  return { kind: 'message', message, event, ...ends };
}

/** Returns a field's name in the scenario language, or undefined if there is no such field. */
function fieldNamed(name: string): string | undefined {
  const key = name.toLowerCase().replaceAll('_', '');
  return FIELD_ALIASES.get(key) ?? findIgnoringCase(WATCHED_FIELDS, key);
}

/** Splits `n2.term` into its owner and its field. The owner of `term` is empty. */
function splitField({ text }: TypedWord): readonly [owner: string, name: string] {
  const plain = normalizeCharacters(text);
  const dot = plain.toLowerCase() === 'log.length' ? -1 : plain.indexOf('.');
  return [plain.slice(0, Math.max(0, dot)), plain.slice(dot + 1)];
}

const withoutQuotes = (word: TypedWord): TypedWord => rewritten(word, word.text.replace(/^["'“‘](\w+)["'”’]$/, '$1'));

const withoutPossessive = (word: TypedWord): TypedWord => rewritten(word, word.text.replace(/['’]s$/i, ''));

/** Reads `n2.currentTerm changes`, `n2 term changes` or `term changes`. */
function readChange(words: Words, context: PhraseContext): Trigger | null {
  const last = words.at(-2);
  if (!last || !/ change[sd]?$/.test(phraseOf(words))) return null;
  if (/^leader \S+$/.test(phraseOf(words)))
    return { kind: 'does', node: readSubject([], context), verb: 'becomes leader' };
  const [owner, name] = splitField(last);
  const field = findIgnoringCase(WATCHED_FIELDS, fieldNamed(name) ?? null);
  if (!field) throw unexpectedWord(rewritten(last, name), 'field', WATCHED_FIELDS);
  const subject = [...words.slice(0, -2).map(withoutPossessive), ...(owner ? [rewritten(last, owner)] : [])];
  return { kind: 'changes', node: readSubject(subject, context), field };
}

/** Reads `n1 crashes`, `n3 becomes leader` or `n2 votes for n1`. */
function readVerb(words: Words, context: PhraseContext): Trigger | null {
  if (words.some(({ key }) => key !== 'is' && COMPARISON.test(key))) return null;
  const forAt = words.findIndex(({ key }, i) => key === 'for' && i < words.length - 1);
  for (let at = 0; at < words.length; at++) {
    const phrase = phraseOf(words.slice(at, forAt < 0 ? undefined : forAt));
    const verb = (Object.keys(VERBS) as Verb[]).find((one) => VERBS[one].test(phrase));
    if (!verb || (forAt >= 0 && verb !== 'votes')) continue;
    const node = readSubject(words.slice(0, at), context);
    // In `a leader is elected`, the server doesn't lead before the step. A lone voter isn't even a candidate then.
    if (verb === 'becomes leader' && (node.kind === 'leaders' || node.kind === 'candidates'))
      return { kind: 'does', node: { kind: 'servers' }, verb };
    // In `a candidate starts an election`, it may be a follower before the step.
    if (verb === 'becomes candidate' || / for (it)?self$/.test(phraseOf(words)))
      return { kind: 'does', node: node.kind === 'candidates' ? { kind: 'servers' } : node, verb: 'becomes candidate' };
    return { kind: 'does', node, verb, ...(forAt >= 0 && { candidate: readSubject(words.slice(forAt + 1), context) }) };
  }
  return null;
}

/** Rewrites a comparison in the scenario language, and reads that. */
function readComparison(typed: Words, context: PhraseContext): Trigger {
  const words = typed.flatMap((word, i) => {
    if (word.key === 'is') return rewritten(word, typed[i + 1]?.key === 'not' ? '!=' : '=');
    if (word.key === 'reaches') return rewritten(word, '>=');
    if (word.key === 'not' && typed[i - 1]?.key === 'is') return [];
    return /^(null|nil)$/.test(word.key) ? rewritten(word, 'none') : withoutQuotes(word);
  });
  const [first, second, third] = words;
  if (!first || !second) return conditionOf(words, context);
  if (first.key === 'leader' && /^!?=$/.test(second.key) && third && !findIgnoringCase(ROLE_WORDS, third.key))
    return conditionOf(words, context);
  const owner = withoutPossessive(first);
  const isOwner = /^([ncs]\d+|leader)$/.test(owner.key);
  if (isOwner && COMPARISON.test(second.key))
    return conditionOf([rewritten(first, `${owner.text}.role`), ...words.slice(1)], context);
  const hasField = isOwner && third !== undefined && COMPARISON.test(third.key);
  if (isOwner && !hasField && owner.key !== 'leader')
    throw unexpectedWord(second, expectedKeywords(Object.keys(VERBS)), Object.keys(VERBS));
  const joined = hasField ? [rewritten(second, `${owner.text}.${second.text}`), ...words.slice(2)] : words;
  return conditionOf(
    joined.map((word, i) => withFullField(word, joined[i + 1]?.key ?? '', i === 0, context)),
    context,
  );
}

/** Gives a field its owner and its name in the scenario language. An unknown word before a comparison is taken for a field. */
function withFullField(word: TypedWord, next: string, isFirst: boolean, { anyServer }: PhraseContext): TypedWord {
  const [owner, name] = splitField(word);
  const field = fieldNamed(name);
  if (owner !== '') return rewritten(word, `${owner === 'rf' ? anyServer() : owner}.${field ?? name}`);
  const isCompared = isFirst && COMPARISON.test(next);
  const isKeyword = findIgnoringCase([...QUANTITY_WORDS, ...CONDITION_WORDS], name) !== undefined;
  const isField = isKeyword
    ? isCompared && FIELD_ALIASES.has(word.key)
    : field !== undefined || (isCompared && /^[a-z]/.test(word.key));
  return isField ? rewritten(word, `${anyServer()}.${field ?? name}`) : word;
}
