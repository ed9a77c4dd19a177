// Rewrites a link, a lesson or moves from before engine 10, so that the run stays the same. Several lines had other meanings
// then, and each becomes a line that spells its old meaning out. docs/reference/upgrading.md lists them.

import type { Process } from '../model/base/ids.ts';
import { FIRST_ENGINE, needsMigration } from '../model/base/version.ts';
import type { Command, Selector, SelectorList } from '../model/scenario/command.ts';
import {
  baseSelector,
  commandSelections,
  hasRest,
  isOneProcess,
  isShare,
  mayBeClient,
} from '../model/scenario/commandTargets.ts';
import { listUncountedDraws } from '../model/scenario/countedCheck.ts';
import { countStops } from '../model/scenario/director.ts';
import { processesOf } from '../model/scenario/processes.ts';
import type { Setup } from '../model/scenario/setup.ts';
import { withNamesForDraws } from '../scenario/conditions.ts';
import { listCommandPhrases, listPhrases, parseAnyLength, setupsOf } from '../scenario/parse.ts';
import { printCommand } from '../scenario/printCommand.ts';
import { printCondition } from '../scenario/printCondition.ts';
import { printSelection } from '../scenario/printValues.ts';
import { type Phrase, setupCounts } from '../scenario/reader.ts';
import { applyEdits, type Edit, withoutComments } from '../scenario/sourceText.ts';
import { hasInexactLine, INEXACT_LINE, listVariables, textBefore, type Variables } from './formerRun.ts';
import { type Link, textOfLink } from './link.ts';
import { formerRevision, textRevision, withFormerRevision, withKeptRevision } from './studentLink.ts';

/** The last engine that accepted `answered n1`. */
const LAST_ANSWERED_ENGINE = 10;

/** The link must have gone through `upgradeLink`. No built-in text needs a rewrite, so a preset keeps its id. */
export function migrateLink(link: Link): Link {
  const { engine, preset, text } = link;
  if (engine < FIRST_ENGINE || engine > LAST_ANSWERED_ENGINE || text === '') return link;
  if (preset === null) {
    const answered = migrateAnswered(text);
    return { ...link, text: needsMigration(engine) ? migrateLesson(answered) : answered };
  }
  const answered = withoutAnsweredServers(textOfLink(link));
  const lines = (needsMigration(engine) ? migrateText(answered) : answered).split('\n');
  return { ...link, text: lines.slice(textOfLink({ preset, text: '' }).split('\n').length).join('\n') };
}

/**
 * Rewrites `answered n1`, which was always true. It's an error since engine 11, which would keep the whole text from
 * opening. A lesson stays the same homework.
 */
export function migrateAnswered(text: string): string {
  const migrated = withoutAnsweredServers(text);
  const read = migrated === text ? null : parseAnyLength(migrated);
  if (!read?.ok || countStops(read.scenario.script) === 0) return migrated;
  return withKeptRevision(read.scenario, unparsedRevision(text));
}

/** Returns the revision of a lesson that has a line which is an error today. */
const unparsedRevision = (text: string): string => textRevision(text.split(/^\s*by\s+hand\b/im)[0] ?? '');

function withoutAnsweredServers(text: string): string {
  if (!/answered/i.test(text)) return text;
  const edits = listPhrases(text).flatMap((phrase): Edit[] => {
    const word = /\banswered\s+$/i.exec(textBefore(phrase, text))?.[0];
    if (phrase.kind !== 'selection' || !word || phrase.selection.every(mayBeClient)) return [];
    const clients = phrase.selection.filter(mayBeClient);
    const check = clients.length > 0 ? word + printSelection(clients) : 'now >= 0';
    return [{ start: phrase.start - word.length, end: phrase.end, text: check }];
  });
  return edits.length === 0 ? text : withoutAnsweredServers(withSendersWords(applyEdits(text, edits), text));
}

/** Like `migrateText`, but a lesson that changes also names its former revision, which its students' files have. */
export function migrateLesson(text: string): string {
  const migrated = migrateText(text);
  const read = migrated === text ? null : parseAnyLength(migrated);
  if (!read?.ok || countStops(read.scenario.script) === 0) return migrated;
  const original = parseAnyLength(text);
  const former = original.ok ? formerRevision(original.scenario) : unparsedRevision(text);
  const marked = withFormerRevision(read.scenario, former).source ?? migrated;
  return hasInexactLine(text) ? `${marked.trimEnd()}\n${INEXACT_LINE}\n` : marked;
}

/** Whether this text runs today as it did before engine 10, or as the text that it was migrated from. */
export const keepsFormerRun = (text: string): boolean => migrateText(text) === text && !hasInexactLine(text);

/** Migrates a student's moves, which are lines of `by hand`. */
export function migrateMoves(moves: readonly string[], engine: number, setup: Setup): string[] {
  if (!needsMigration(engine)) return [...moves];
  return moves.map((move) => {
    const [, time, command = ''] = /^(@\S+ )(.*)$/s.exec(move) ?? [];
    return time ? time + rewrite(command, { setup, hasRows: false }, (text) => listCommandPhrases(text, setup)) : move;
  });
}

/** What the rewrites need to know of the whole text. */
interface Context {
  /** The setup with the most processes. The rows of a `vary` line may have others. */
  readonly setup: Setup;
  readonly hasRows: boolean;
  readonly variables: Variables;
}

/** Returns the text with explicit lines. All lines keep their numbers, and a second migration changes nothing. */
export function migrateText(text: string): string {
  const setups = setupsOf(text).toSorted((a, b) => processesOf(b).length - processesOf(a).length);
  const setup = setups[0] as Setup;
  const hasRows = setups.some((row) => JSON.stringify(processesOf(row)) !== JSON.stringify(processesOf(setup)));
  const explicit = rewrite(text, { setup, hasRows }, listPhrases);
  return explicit === text ? text : withSendersWords(explicit, text);
}

/** Ends each rewritten line with a comment that has the sender's line. */
function withSendersWords(explicit: string, sent: string): string {
  const lines = explicit.split('\n');
  const bareLines = withoutComments(explicit).split('\n');
  const commented = sent.split('\n').map((sentLine, i) => {
    const line = lines[i] ?? '';
    const words = sentLine.slice(0, sentLine.length - (line.length - (bareLines[i]?.length ?? 0))).trim();
    return line === sentLine ? line : `${line.trimEnd()}  # was: ${words}`;
  });
  return commented.join('\n');
}

function rewrite(text: string, given: Omit<Context, 'variables'>, list: (text: string) => readonly Phrase[]): string {
  let current = text;
  let phrases = list(current);
  // Each pass needs the text that the one before has left, because phrases contain each other.
  for (const findEdits of [separateWords, replaceDraws, spellOutSelections]) {
    const edits = findEdits(phrases, { ...given, variables: listVariables(phrases, current) }, current);
    if (edits.length === 0) continue;
    current = applyEdits(current, edits);
    phrases = list(current);
  }
  return current;
}

/** A space always separated two selectors, and `stop the leader` showed a text. */
function separateWords(phrases: readonly Phrase[]): Edit[] {
  return phrases.flatMap((phrase): Edit[] => {
    if (phrase.kind === 'joined') return [{ start: phrase.end, end: phrase.end, text: ',' }];
    return phrase.kind === 'unquoted' ? [{ ...phrase, text: `"${phrase.text}"` }] : [];
  });
}

/** A check drew its servers, which no line can do now. One that can't count gets names. */
function replaceDraws(phrases: readonly Phrase[], { setup }: Context): Edit[] {
  return phrases
    .filter((phrase) => phrase.kind === 'check')
    .filter(({ condition }) => listUncountedDraws(condition).length > 0)
    .map((check) => ({ ...check, text: printCondition(withNamesForDraws(check.condition, setupCounts(setup))) }));
}

function spellOutSelections(phrases: readonly Phrase[], context: Context, text: string): Edit[] {
  const edits: Edit[] = [];
  /** The command or check around the phrase. Backwards, it comes before those inside it. */
  let outer: Phrase | undefined;
  for (const phrase of phrases.toReversed()) {
    const within = outer && outer.start <= phrase.start ? outer.kind : null;
    if (phrase.kind === 'command' || phrase.kind === 'check') outer = phrase;
    if (phrase.kind === 'command') {
      const explicit = printCommand(spellOutCommand(phrase.command, context, text.slice(phrase.start, phrase.end)));
      if (explicit !== printCommand(phrase.command)) edits.push({ ...phrase, text: explicit });
    } else if (phrase.kind === 'selection' && within !== 'command') {
      const whole = withClients(phrase.selection, context);
      const explicit = printSelection(within === 'check' ? whole : (withOwnDraws([whole], context)[0] ?? whole));
      if (explicit !== printSelection(phrase.selection)) edits.push({ ...phrase, text: explicit });
    }
  }
  return edits;
}

function spellOutCommand(command: Command, context: Context, written: string): Command {
  if (command.type === 'call') {
    // `all` began with a server, so nobody sent.
    const clerk: Selector = /^call\s+all\s/i.test(written) ? { kind: 'servers' } : firstClient(command.clerk, context);
    return { ...command, clerk };
  }
  const { all, put } = commandSelections(command);
  if ('message' in command) return put(withOwnDraws(all, context));
  if ('from' in command) {
    const { from, to } = command;
    return put(withOwnDraws([withWholeRest(from, to, context), withWholeRest(to, from, context)], context));
  }
  const selections = all.map((selection) => withClients(selection, context));
  const isPartition = command.type === 'partition';
  return put(withOwnDraws(isPartition ? withLoneSides(withEachIdOnce(selections), context) : selections, context));
}

const idSelector = ({ id }: Process): Selector => ({ kind: 'id', id });

/** Only the first of several clients sent the request. */
function firstClient(clerk: Selector, { setup, variables }: Context): Selector {
  const [stored, other] = clerk.kind === 'name' ? (variables.get(clerk.name) ?? []) : [];
  const [first = clerk, second] = stored && !other ? stored : [];
  if (first.kind === 'clerks') return setup.clerks > 1 ? { kind: 'id', id: 'c1' } : clerk;
  return first.kind === 'id' && second ? first : clerk;
}

/** `all` included the clients. They came before the processes of a job. */
function withClients(selection: SelectorList, { setup }: Context): SelectorList {
  if (setup.clerks === 0 || selection.some(({ kind }) => kind === 'clerks')) return selection;
  const clerks: Selector = { kind: 'clerks' };
  return selection.flatMap((selector): SelectorList => {
    if (selector.kind !== 'all') return [selector];
    return setup.job ? [{ kind: 'servers' }, clerks, selector] : [selector, clerks];
  });
}

/** `majority` and `minority` ignored the other selectors of their command. Inside `any`, they still do. */
function withOwnDraws(selections: readonly SelectorList[], { setup }: Context): readonly SelectorList[] {
  if (selections.flat().filter(({ kind }) => kind !== 'rest').length < 2) return selections;
  const count = Math.max(1, setupCounts(setup).servers + setupCounts(setup).controllers);
  const wrap = (selector: Selector): Selector => (isShare(selector) ? { kind: 'any', count, of: selector } : selector);
  return selections.map((selection) => selection.map(wrap));
}

/** Whether a selection has at most one process besides clients, in any run. */
function hasOneHost(selection: SelectorList, { variables }: Context): boolean {
  const isClient = (selector: Selector): boolean => {
    const base = baseSelector(selector);
    return base.kind === 'clerks' || (base.kind === 'id' && base.id.startsWith('c'));
  };
  if (selection.every(isClient)) return true;
  const [only] = selection;
  const stored = only?.kind === 'name' ? variables.get(only.name) : [selection];
  return selection.length === 1 && (stored?.every(isOneProcess) ?? false);
}

/** At the end of a link, `rest` included the other end. With one server there, that made no difference. */
function withWholeRest(end: SelectorList, other: SelectorList, context: Context): SelectorList {
  if (hasOneHost(other, context) || (other.length === 1 && end.length === 1 && hasRest(other) && hasRest(end)))
    return end;
  const hosts = listHosts(context);
  const further = hosts.filter((host) => host.kind !== 'server' || isHidden(host, context)).map(idSelector);
  const asServers = (selector: Selector): Selector =>
    'of' in selector ? { ...selector, of: asServers(selector.of) } : { kind: 'servers' };
  return end.flatMap((selector): SelectorList => {
    if (selector.kind === 'rest') return [{ kind: 'servers' }, ...further];
    return [baseSelector(selector).kind === 'rest' ? asServers(selector) : selector];
  });
}

const listHosts = ({ setup }: Context): Process[] => processesOf(setup).filter(({ kind }) => kind !== 'clerk');

function isHidden(process: Process, context: Context): boolean {
  const spares = listHosts(context).filter((host) => host.kind === 'server' && host.isSpare);
  return spares.slice(Math.max(0, spares.length - context.setup.hiddenSpares)).some(({ id }) => id === process.id);
}

/** An id that two sides named was on the first. */
function withEachIdOnce(sides: readonly SelectorList[]): SelectorList[] {
  const placed = new Set<string>();
  const kept = sides.map((side) => {
    const own = side.filter((selector) => selector.kind !== 'id' || !placed.has(selector.id));
    for (const selector of own) if (selector.kind === 'id') placed.add(selector.id);
    return own;
  });
  return kept.filter((side) => side.length > 0);
}

/** Returns the processes that a selector has in every run, or null if it may have further ones. */
function listFixed(selector: Selector, context: Context): Process[] | null {
  const hosts = listHosts(context);
  switch (selector.kind) {
    case 'id':
      return hosts.filter(({ id }) => id === selector.id);
    case 'all':
    case 'rest':
      return hosts;
    case 'servers':
      return hosts.filter((host) => host.kind === 'server' && !isHidden(host, context));
    case 'workers':
    case 'coordinator':
    case 'store':
      return hosts.filter(({ kind }) => selector.kind.startsWith(kind));
    case 'of':
      return listFixed(selector.of, context)?.filter(({ group }) => group === selector.group) ?? null;
    default:
      return baseSelector(selector).kind === 'clerks' ? [] : null;
  }
}

const LONE_SIDE: SelectorList = [{ kind: 'any', count: 1, of: { kind: 'rest' } }];

/** A server on no side was alone. Where only the run tells which those are, each `any rest` takes one of them. */
function withLoneSides(sides: readonly SelectorList[], context: Context): readonly SelectorList[] {
  const hosts = listHosts(context);
  const written = sides.map(printSelection);
  if (written.join() === 'leader' && !context.hasRows) return hosts.map((host) => [idSelector(host)]);
  const fixed = sides.flat().map((selector) => listFixed(selector, context));
  const placed = new Set(fixed.flatMap((processes) => processes ?? []).map(({ id }) => id));
  const missing = hosts.filter(({ id }) => !placed.has(id));
  if (!fixed.includes(null) && !context.hasRows) return [...sides, ...missing.map((host) => [idSelector(host)])];
  const taken = written.filter((side) => side === printSelection(LONE_SIDE)).length;
  return [...sides, ...missing.slice(taken).map(() => LONE_SIDE)];
}
