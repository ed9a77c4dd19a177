// Tells a noun that only describes its neighbour, as in `all followers` or `servers n1, n2`, from a selector of its own.
import type { SelectorList } from '../model/scenario/command.ts';

const SERVER_NOUN = /^((server|follower|voter|learner)s?|witness(es)?)$/;
const CLIENT_NOUN = /^(client|clerk)s?$/;
const WORKER_NOUN = /^workers?$/;

const isNoun = (word: string): boolean => [SERVER_NOUN, CLIENT_NOUN, WORKER_NOUN].some((noun) => noun.test(word));

/** The words that can stand before a noun, as in `down servers`. */
const ADJECTIVES: readonly string[] = ['up', 'down', 'connected', 'disconnected', 'majority', 'minority', 'rest'];

/** Whether `word` adds nothing before `next`. Before an id of another kind, as in `followers c1`, a noun is a selector. */
export function isNounBefore(word: string, next: string): boolean {
  if (word === 'all') return isNoun(next) || ADJECTIVES.includes(next) || /^leaders?$/.test(next);
  if (word === 'server' && next === 'leader') return true;
  if (next.startsWith('$')) return isNoun(word);
  if (/^[ns]\d+$/.test(next)) return SERVER_NOUN.test(word);
  if (/^c\d+$/.test(next)) return CLIENT_NOUN.test(word);
  return /^w\d+$/.test(next) && WORKER_NOUN.test(word);
}

/**
 * Says what `next` is after a selector. `word` is its kind, or its id. `up followers` is unclear: with the noun it has
 * all followers, and without it the leader.
 */
export function judgeNounAfter(word: string, next: string): 'noun' | 'selector' | 'unclear' {
  const isAdjective = ADJECTIVES.includes(word);
  const isServer = /^[ns]\d+$/.test(word);
  if (/^servers?$/.test(next))
    return isAdjective || isServer || SERVER_NOUN.test(word) || /leaders?$/.test(word) ? 'noun' : 'selector';
  if (isAdjective && WORKER_NOUN.test(next)) return 'unclear';
  return (isAdjective || isServer) && SERVER_NOUN.test(next) ? 'unclear' : 'selector';
}

/** Whether the servers and the value of a `start` read like a restart, as in `start all servers`. */
export const readsLikeRestart = (nodes: SelectorList, value: string): boolean =>
  nodes.every(({ kind }) => kind === 'all' || kind === 'down') && (value === 'nodes' || SERVER_NOUN.test(value));
