// Ranks the entries for a question, and decides whether they answer it.
import { type Entry, type EntryKind, entryKey } from './entry.ts';
import { type EntryIndex, type IndexedEntry, plainText } from './entryIndex.ts';
import { keysOfFigure } from './paperFigures.ts';
import { entriesOfProject } from './projects.ts';
import { type Query, readQuery, totalWeight, unknownTerms } from './query.ts';
import { type Subject, subjectOf } from './subject.ts';
import { asksWhy, hasChinese, isOtherSubject, termsOfWords } from './terms.ts';

const MAX_ANSWERS = 8;

/** This leaves room for lessons and scenarios below the questions. */
const MAX_OF_ONE_KIND = 5;

/** Only this many entries are compared with the question name by name, which takes longer than the index. */
const MAX_CANDIDATES = 80;

/** An answer has at least this share of the best score. */
const MIN_SHARE_OF_BEST = 0.15;

const MIN_SHARE_FOR_FUNCTION = 0.35;

/** An answer has at least this share of the weight of the question's known words. */
const MIN_COVERAGE = 0.25;

/** The first result is a good match if one of its texts has this share of the question. Signs of Raft lower it. */
const MIN_SHARE_IN_ONE_TEXT: Readonly<Record<Subject, number>> = {
  raft: 0.5,
  possible: 0.65,
  unclear: 0.7,
};

/** Unknown words that are less than this share of a question's terms are taken for asides. */
const MIN_SHARE_OF_MAIN_WORDS = 0.25;

/** From this `likeness` on, two questions are the same. */
const SAME_QUESTION = 0.9;

/** A question is a sure answer if its title or a wording has this `likeness`. The same terms in any order reach it. */
const MIN_SURE_LIKENESS = 0.8;

/** An answer, or all wordings together, have more words than a title, so more of them match by chance. */
const LONG_TEXT_FACTOR = 0.75;

/** A question was written as an answer. A caption only tells what happens in its run. */
const KIND_WEIGHTS: Readonly<Record<EntryKind, number>> = {
  question: 1,
  tool: 0.9,
  guide: 0.85,
  action: 1,
  setting: 0.85,
  failure: 0.8,
  lesson: 0.55,
  quiz: 0.55,
  preset: 0.55,
  measurement: 0.55,
  bug: 0.4,
  exercise: 0.4,
  lab: 0.3,
  stop: 0.35,
  caption: 0.3,
};

/** "What happens if the leader crashes?" has the terms of "Crash the leader", but Enter shouldn't crash it. */
const CONTROL_KINDS: readonly EntryKind[] = ['action', 'setting', 'guide'];
const CONTROL_FACTOR = 0.5;

interface Match {
  readonly found: IndexedEntry;
  readonly score: number;
  /** The share of the weight of the question's known words that the entry has, from 0 to 1. */
  readonly coverage: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

const bestFirst = (a: Match, b: Match): number => b.score - a.score;

/** Whether the question has all terms of a title or wording of some length, as a pasted error message does. */
const quotes = ({ terms }: Query, { names }: IndexedEntry): boolean =>
  names.some(
    (name) => new Set(name).size >= 3 && name.every((term) => terms.some(({ forms }) => forms.includes(term))),
  );

/** Returns every entry that has a term of the question. */
function matchesOf({ terms, wantsExplanation }: Query): Match[] {
  const total = totalWeight(terms.filter(({ scores }) => scores.size > 0));
  return [...new Set(terms.flatMap(({ scores }) => [...scores.keys()]))].map((found) => {
    const coverage = totalWeight(terms.filter(({ scores }) => scores.has(found))) / total;
    const relevance = sum(terms.map(({ scores }) => scores.get(found) ?? 0));
    const { kind } = found.entry;
    const weight = KIND_WEIGHTS[kind] * (wantsExplanation && CONTROL_KINDS.includes(kind) ? CONTROL_FACTOR : 1);
    return { found, coverage, score: Math.sqrt(relevance * Math.sqrt(coverage)) * weight };
  });
}

/** How alike the question and a title are, from 0 to 1: mostly the cosine of their terms, and a little their order. */
function likeness(index: EntryIndex, { terms }: Query, name: readonly string[]): number {
  const places = terms.map(({ forms }) => name.findIndex((term) => forms.includes(term)));
  const shared = totalWeight(terms.filter((_, i) => places[i] !== -1));
  if (shared === 0) return 0;
  const lengths = totalWeight(terms) * sum([...new Set(name)].map(index.weightOf));
  const neighbours = places.filter((place, i) => place > 0 && places[i - 1] === place - 1).length;
  return 0.8 * Math.min(1, shared / Math.sqrt(lengths)) + (0.2 * neighbours) / Math.max(1, terms.length - 1);
}

/** Whether an answer has four or more typed terms in a row. Such a user remembers a sentence, and wants its place. */
const hasPhrase = ({ terms }: Query, answer: readonly string[]): boolean =>
  terms.length >= 4 &&
  answer.some((_, start) => terms.every(({ forms }, i) => forms.includes(answer[start + i] ?? '')));

/** Prefers the entries with a title, wording or answer that is like the whole question. */
function reranked(index: EntryIndex, query: Query, matches: readonly Match[]): Match[] {
  return matches
    .map((match) => {
      const { names, answer, defines } = match.found;
      const [title = 0, ...others] = [...names, answer].map((name) => likeness(index, query, name));
      const bonus = Math.max(title, ...others) + 0.4 * title;
      const exactBonus = hasPhrase(query, answer) || defines.includes(query.defined) ? 3 : 0;
      return { ...match, score: match.score * (0.6 + bonus + exactBonus) };
    })
    .sort(bestFirst);
}

/** A lesson or preset is one result, however many of its stops match. So is a test that several labs have. */
function groupOf({ kind, id, title, target }: Entry): string {
  if (target && 'scenario' in target) return target.scenario;
  return `${kind} ${kind === 'lab' ? title : id}`;
}

/** The largest share of a question in one text of an entry. Scattered over all its texts, everyday words match by chance. */
function shareInOneText({ terms }: Query, { names, answer, details }: IndexedEntry): number {
  const weightIn = (text: readonly string[]) =>
    totalWeight(terms.filter(({ forms }) => forms.some((form) => text.includes(form))));
  const inLongText = LONG_TEXT_FACTOR * Math.max(...[names.flat(), answer, details].map(weightIn));
  return Math.max(...names.map(weightIn), inLongText) / totalWeight(terms);
}

/** Returns the matches that have enough of the question. If it's about another system, they have to name that. */
function coveringMatches(query: Query, subject: Subject): Match[] {
  const otherNames = subject === 'raft' ? [] : termsOfWords(query.words.filter(isOtherSubject));
  const required = query.terms.filter(({ forms }) => forms.some((form) => otherNames.includes(form)));
  return matchesOf(query)
    .filter(({ found }) => required.every(({ scores }) => scores.has(found)))
    .filter(({ found, coverage }) => coverage >= MIN_COVERAGE || quotes(query, found));
}

/**
 * Whether a word that we don't know may be what the question is about. It's only an aside if it stands among many known words,
 * or if these ask one of the entry's questions without it: "How on earth is a leader elected?"
 */
function lacksMainWord(index: EntryIndex, query: Query, { names }: IndexedEntry): boolean {
  const unknown = unknownTerms(query);
  if (unknown.length < MIN_SHARE_OF_MAIN_WORDS * query.terms.length) return false;
  const rest = { ...query, terms: query.terms.filter((term) => !unknown.includes(term)) };
  return names.every((name) => likeness(index, rest, name) < SAME_QUESTION);
}

const isGoodMatch = (index: EntryIndex, query: Query, subject: Subject, found: IndexedEntry): boolean =>
  (shareInOneText(query, found) >= MIN_SHARE_IN_ONE_TEXT[subject] && !lacksMainWord(index, query, found)) ||
  quotes(query, found) ||
  hasPhrase(query, found.answer);

/** Whether the typed text asks an entry's own question, recalls a phrase of its answer, or has one of its error messages. */
function asksTheSame(index: EntryIndex, query: Query, { names, whyNames, answer, messages }: IndexedEntry): boolean {
  const typed = query.words.join(' ');
  return (
    (asksWhy(typed) ? whyNames : names).some((name) => likeness(index, query, name) >= MIN_SURE_LIKENESS) ||
    hasPhrase(query, answer) ||
    messages.some((message) => plainText(typed).includes(message))
  );
}

/**
 * Dozens of questions share the words of "crash a follower", and crowd out the function that does it. So `count` functions get
 * a place among the first three, unless they're far weaker.
 */
function withFunctionsInSight(ranked: readonly Match[], count: number): Match[] {
  const functions = ranked
    .filter(({ found: { entry } }) => entry.kind === 'tool' || CONTROL_KINDS.includes(entry.kind))
    .filter(({ score }) => score >= MIN_SHARE_FOR_FUNCTION * (ranked[0]?.score ?? 0))
    .slice(0, count);
  const firstThree = [...new Set([...functions, ...ranked])].slice(0, 3).sort(bestFirst);
  return [...new Set([...firstThree, ...ranked])];
}

/** All quizzes have the same wordings, so their scores say nothing. Those of the first chapters come first. */
const namedQuizzes = (index: EntryIndex, { defined }: Query): IndexedEntry[] =>
  index
    .all()
    .filter(({ entry, names }) => entry.kind === 'quiz' && names.some((name) => name.join(' ') === defined))
    .slice(0, MAX_OF_ONE_KIND);

export interface Answers {
  /** Best first. */
  readonly entries: readonly Entry[];
  /** Whether the first entry has enough of the typed text to come before a request with the same words. */
  readonly hasGoodMatch: boolean;
  /** False if the entries are only the closest ones, and may be about something else. It never changes their order. */
  readonly isSure: boolean;
}

/** An entry with exactly the typed title is the first. Next are those for a figure of the paper or a project, and quizzes. */
export function bestAnswers(index: EntryIndex, typed: string): Answers {
  const query = readQuery(index, typed);
  const subject = subjectOf(index, query);
  const candidates = coveringMatches(query, subject)
    .sort(bestFirst)
    .filter(({ found }, i) => i < MAX_CANDIDATES || hasPhrase(query, found.answer));
  const ranked = reranked(index, query, candidates);
  const good = ranked.filter(({ score }) => score >= MIN_SHARE_OF_BEST * (ranked[0]?.score ?? 0));
  // Tests have names such as Crash and Backup. In other case, these are ordinary words.
  const titled = index
    .withTitle(typed)
    .filter(({ entry }) => entry.kind !== 'lab' || [entry.title, entry.id].includes(typed.trim()));
  const ofFigure = keysOfFigure(typed).flatMap((key) => index.all().filter(({ entry }) => entryKey(entry) === key));
  const named = [...titled, ...ofFigure, ...entriesOfProject(index, query.words), ...namedQuizzes(index, query)];
  const [best] = good;
  const hasGoodMatch = named.length > 0 || (best !== undefined && isGoodMatch(index, query, subject, best.found));
  const isOtherQuestion =
    named.length === 0 && best?.found.entry.kind === 'question' && !asksTheSame(index, query, best.found);
  const functionCount = hasGoodMatch || subject === 'raft' ? 1 : 2;
  const ordered = query.wantsExplanation ? good : withFunctionsInSight(good, functionCount);
  const entries = [...named, ...ordered.map(({ found }) => found)].map(({ entry }) => entry);
  const groups = entries.map(groupOf);
  const shown = entries
    .filter((entry, i) => groups.indexOf(groupOf(entry)) === i)
    .filter(
      ({ kind }, i, all) =>
        i < named.length || all.slice(0, i).filter((one) => one.kind === kind).length < MAX_OF_ONE_KIND,
    )
    .slice(0, MAX_ANSWERS);
  return { entries: shown, hasGoodMatch, isSure: hasGoodMatch && !isOtherQuestion };
}

/**
 * Returns all entries of a kind that have every word, best first. Filler alone filters nothing. Chinese can't be completed
 * word by word, so a part of a title matches too.
 */
export function listMatches(index: EntryIndex, typed: string, kind: EntryKind): Entry[] {
  const query = readQuery(index, typed, true);
  const isOfKind = ({ entry }: IndexedEntry) => entry.kind === kind;
  const matches = matchesOf(query).filter(
    ({ found }) => isOfKind(found) && query.terms.every(({ scores }) => scores.has(found)),
  );
  const ranked = query.terms.length === 0 ? index.all() : reranked(index, query, matches).map(({ found }) => found);
  const part = plainText(typed);
  const byPart = hasChinese(part) ? index.all().filter(({ titles }) => titles.some((one) => one.includes(part))) : [];
  return [...new Set([...index.withTitle(typed), ...ranked, ...byPart])].filter(isOfKind).map(({ entry }) => entry);
}
