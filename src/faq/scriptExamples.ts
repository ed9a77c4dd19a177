// Finds the lines of the quick reference that share words with a line that the parser has refused.
import { synonymsOf } from '../scenario/synonyms.ts';
import { inEnglish } from '../translations/translate.ts';
import { type Example, listExamples } from '../wording/scenario/reference.ts';
import { isFiller, termsOf, wordsOf } from './terms.ts';

const MAX_EXAMPLES = 3;

/** An example fits if its score is at least this share of the best one's. */
const MIN_SHARE = 0.6;

/** A word that only the explanation has counts for this share of one that the line has. */
const EXPLANATION_WEIGHT = 0.8;

/** The weight of a check for a line that isn't one or the other way round, and of a bug for a line that names none. */
const OTHER_KIND_WEIGHT = 0.45;

/** Most lines have such words, so an example that shares no others doesn't fit. */
const COMMON_TERMS = new Set(termsOf('server leader follower client call set'));

const CHECK = /^\s*(?:[@+]\S+ +)?(await|expect|always|if|assert|check|verify|wait +(?:for|until))\b/i;

/**
 * Leaves out numbers, variables and ids such as `n3`, which say nothing about the subject. A name such as MapReduce
 * counts whole and in parts.
 */
function termsIn(text: string): string[] {
  const words = text.replace(/\bc\d+\b/g, 'client').replace(/\$\w+|\b[a-z]?\d+(?:ms|s)?\b|\b[a-z]\b/gi, ' ');
  return termsOf(`${words} ${words.toLowerCase()}`);
}

/** In a line of a script, words such as `get` and `done` are no filler. */
const termsInCode = (code: string): string[] => [
  ...termsIn(code),
  ...wordsOf(code.toLowerCase()).filter((word) => word.length > 2 && isFiller(word)),
];

interface IndexedExample {
  readonly kind: Example['kind'];
  readonly weights: ReadonlyMap<string, number>;
}

/** The English texts are matched in every language, so that all users get the same examples. */
function indexExamples(): IndexedExample[] {
  return inEnglish(listExamples).map(({ kind, line, about = '' }) => {
    const [code = '', explanation = ''] = line.split('  # ');
    const weigh = (terms: string[], weight: number) => terms.map((term) => [term, weight] as const);
    const explained = weigh(termsIn(`${explanation} ${about}`), EXPLANATION_WEIGHT);
    return { kind, weights: new Map([...explained, ...weigh(termsInCode(code), 1)]) };
  });
}

let index: readonly IndexedExample[] | undefined;

/** Returns up to three examples, the best first. A rare word counts for more than a frequent one. */
export function findExamples(typed: string): string[] {
  index ??= indexExamples();
  const examples = index;
  const verb = CHECK.exec(typed)?.[1]?.toLowerCase();
  const code = typed.replace(CHECK, '').replace(/#.*/, '');
  const terms = new Set(termsInCode(`${code} ${wordsOf(code).flatMap(synonymsOf).join(' ')}`));
  const rarities = [...terms].map((term) => {
    const count = examples.filter(({ weights }) => weights.has(term)).length;
    return [term, Math.log(examples.length / Math.max(1, count))] as const;
  });
  const wanted = verb ? 'condition' : terms.has('bug') ? 'bug' : 'statement';
  const scores = examples.map(({ kind, weights }) => {
    const shared = rarities.filter(([term]) => weights.has(term));
    if (shared.every(([term]) => COMMON_TERMS.has(term) || term === 'bug') || (verb && kind === 'bug')) return 0;
    const sum = shared.reduce((total, [term, rarity]) => total + rarity * (weights.get(term) ?? 0), 0);
    // Of two examples with the same words, the one with fewer others is closer.
    return (kind === wanted ? sum : OTHER_KIND_WEIGHT * sum) - weights.size / 100;
  });
  const least = MIN_SHARE * Math.max(...scores);
  return listExamples()
    .map((example, i) => ({ ...example, score: scores[i] ?? 0 }))
    .filter(({ score }) => score > 0 && score >= least)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_EXAMPLES)
    .map(({ kind, line }) =>
      kind === 'condition' && !/^(await|if) /.test(line) ? `${verb === 'await' ? verb : 'expect'} ${line}` : line,
    );
}
