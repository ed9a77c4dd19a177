// Names the processes that a selector picks, such as `the leader`.

import type { Selector, SelectorList } from '../../model/scenario/command.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { groupName } from '../shards/groupNames.ts';
import { andList, plural } from '../text/richText.ts';

/** The singular and the plural noun for a kind of process. */
type Nouns<Text = string> = readonly [one: Text, several: Text];

const SELECTOR_NOUNS = {
  leaders: [later`leader`, later`leaders`],
  followers: [later`follower`, later`followers`],
  servers: [later`server`, later`servers`],
  voters: [later`voter`, later`voters`],
  learners: [later`learner`, later`learners`],
  witnesses: [later`witness`, later`witnesses`],
  workers: [later`worker`, later`workers`],
  clerks: [later`client`, later`clients`],
  all: [later`process`, later`processes`],
  up: [later`running server`, later`running servers`],
  down: [later`crashed server`, later`crashed servers`],
  connected: [later`connected server`, later`connected servers`],
  disconnected: [later`disconnected server`, later`disconnected servers`],
} as const satisfies Partial<Record<Selector['kind'], Nouns<Untranslated>>>;

/** The wording of a random pick: 'open' gives `any follower` (an instruction), 'made' gives `a follower` (an event). */
type Article = 'open' | 'made';

/** Formats a selector: `n3`, `the leader`, `any 2 followers`. */
export function selectorText(selector: Selector, choice: Article = 'open'): string {
  switch (selector.kind) {
    case 'id':
      return selector.id;
    case 'name':
      return selector.name;
    case 'leader':
      return t`the leader`;
    case 'old leader':
      return t`the old leader`;
    case 'new leader':
      return t`the new leader`;
    case 'all':
      return t`all processes but the clients`;
    case 'coordinator':
      return t`the coordinator`;
    case 'store':
      return t`the store`;
    case 'majority':
      return t`a majority`;
    case 'minority':
      return t`a minority`;
    case 'rest':
      return t`the rest`;
    case 'of':
      return selector.of.kind === 'servers'
        ? groupName(selector.group)
        : narrowed(selectorText(selector.of, choice), selector);
    case 'with':
    case 'without':
      return narrowed(selectorText(selector.of, choice), selector);
    case 'any': {
      const n = selector.count;
      const [single, several] = nounsOf(selector.of);
      return choice === 'open'
        ? plural(n, t`any ${single} [as selection]`, t`any ${n} ${several} [as selection]`)
        : plural(n, t`a ${single} [as selection]`, t`${n} ${several} [as selection]`);
    }
    default:
      return t`all ${t(SELECTOR_NOUNS[selector.kind][1])} [as selection]`;
  }
}

/** Adds a selector's filter to a noun: `followers of group 101`, `followers without entry 4`. */
function narrowed(who: string, by: Extract<Selector, { kind: 'of' | 'with' | 'without' }>): string {
  if (by.kind === 'of') return t`${who} of ${groupName(by.group)} [as selection]`;
  return by.kind === 'with' ? t`${who} with entry ${by.index}` : t`${who} without entry ${by.index}`;
}

const isKind = (kind: Selector['kind']): kind is keyof typeof SELECTOR_NOUNS => kind in SELECTOR_NOUNS;

/** Returns the singular and plural noun for a selector's processes, such as `follower of group 101`. */
function nounsOf(selector: Selector): Nouns {
  if (isKind(selector.kind)) {
    const [single, several] = SELECTOR_NOUNS[selector.kind];
    return [t(single), t(several)];
  }
  if (selector.kind === 'of' || selector.kind === 'with' || selector.kind === 'without') {
    const [single, several] = nounsOf(selector.of);
    return [narrowed(single, selector), narrowed(several, selector)];
  }
  return [t`server of ${selectorText(selector)}`, t`servers of ${selectorText(selector)}`];
}

/** Returns the number that picks a singular or plural verb: 2 for `all servers`, 1 for `a majority` or `group 101`. */
export function grammaticalNumber(selection: SelectorList): number {
  const [only] = selection;
  if (!only || selection.length > 1) return Math.max(1, selection.length);
  if (only.kind === 'any') return only.count;
  if (only.kind === 'of' && only.of.kind === 'servers') return 1;
  if ('of' in only) return grammaticalNumber([only.of]);
  return isKind(only.kind) ? 2 : 1;
}

export function selectionText(selection: SelectorList): string {
  return selection.length === 0 ? t`no server` : andList(selection.map((selector) => selectorText(selector)));
}

/** Like `selectionText`, but for an event, where the random pick has been made: `a follower and 2 clients`. */
export function pickedSelectionText(selection: SelectorList): string {
  return selection.length === 0 ? t`no server` : andList(selection.map((selector) => selectorText(selector, 'made')));
}

/** Like `selectionText`, but for an end of a link, where `all` includes the clients. */
export function linkEndText(end: SelectorList): string {
  return end.some(({ kind }) => kind === 'all') ? t`all processes` : selectionText(end);
}
