// Judges the corrections that put two selectors side by side. In English, `follower n3` is one server. In a selection,
// a space is a comma.
import { SELECTOR_WORDS, SINGULAR_WORDS } from '../selectors.ts';
import { addsDraw, type Judgement, type Proposal } from './proposal.ts';

const WORD = `(?:${[...SELECTOR_WORDS, ...SINGULAR_WORDS, 'clients'].join('|')})`;
const NAME = String.raw`(?:[a-z]\d+|\$\w+)`;
const ANY_NOUN = `any (?:${SINGULAR_WORDS.join('|')})`;

/** Matches the nouns that only describe their neighbour: `all followers`, `servers n1, n2`, `down servers`. */
const PLURAL_NOUN = new RegExp(
  String.raw` (?:all(?= +${WORD}\b)|(?:servers|followers|clients|workers)(?= +${NAME})|(?<=\b(?:up|down|connected|disconnected) )servers\b)`,
  'gi',
);

/** The same for a singular noun, to which the correction has added `any`: `follower n3`, `leader server`. */
const SINGULAR_NOUN = new RegExp(
  String.raw` (?:${ANY_NOUN}(?= +(?:${NAME}|leader)\b)|(?<=\bleader )any server\b)`,
  'gi',
);

/** Returns the statement without such a noun. */
export function dropNoun(proposal: Proposal): Judgement {
  const { text } = proposal.statement;
  const shorter = (addsDraw(proposal) ? text.replace(SINGULAR_NOUN, '') : text).replace(PLURAL_NOUN, '');
  return shorter === text ? null : shorter;
}

/** Matches two selectors with only a space between them, unless both are names. */
const SIDE_BY_SIDE = new RegExp(
  String.raw`(?<![\w$])(?:((?:any )?${WORD}) +((?:any )?${WORD}|${NAME})|(${NAME}) +((?:any )?${WORD}))\b`,
);

export function judgeNeighbours({ statement }: Proposal): Judgement {
  const [first, second] = SIDE_BY_SIDE.exec(statement.rest)?.slice(1).filter(Boolean) ?? [];
  return first && second ? { code: 'side-by-side', first, second } : null;
}
