// Formats a scenario's condition as a clause: `x = 1 is committed on 5 servers`.
import type { SelectorList } from '../../model/scenario/command.ts';
import type { Director } from '../../model/scenario/director.ts';
import type { Condition, ROLE_WORDS, ServerField, ServerListField } from '../../model/scenario/scenario.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { invariantName } from '../rules/invariants.ts';
import { keyOrValueText } from '../text/op.ts';
import { selectionText, selectorText } from './selectorText.ts';

type Names = Director['names'];
type RoleWord = (typeof ROLE_WORDS)[number];

/** Replaces the script variables in a selection with the ids that they hold. */
const resolveNames = (selection: SelectorList, names: Names): SelectorList =>
  selection.flatMap((selector): SelectorList => {
    const ids = selector.kind === 'name' ? names[selector.name] : undefined;
    return typeof ids === 'object' ? ids.map((id) => ({ kind: 'id', id })) : [selector];
  });

const COMPARISON_TEXTS: Record<Extract<Condition, { kind: 'field' }>['op'], (what: string, value: string) => string> = {
  '=': (what, value) => t`${what} is ${value} [as comparison]`,
  '!=': (what, value) => t`${what} is not ${value}`,
  '<': (what, value) => t`${what} is below ${value}`,
  '<=': (what, value) => t`${what} is at most ${value}`,
  '>': (what, value) => t`${what} is above ${value}`,
  '>=': (what, value) => t`${what} is at least ${value}`,
};

/** Labels for the fields that have a different name on the page than in a scenario. */
const FIELD_LABELS: Partial<Record<ServerField, Untranslated>> = {
  lastIndex: later`last index`,
  snapshotIndex: later`snapshot index`,
  config: later`configuration`,
};

/** Texts for the values that a server's `role` can be compared with. */
const ROLES: Readonly<Record<RoleWord, Untranslated>> = {
  follower: later`a follower`,
  candidate: later`a candidate`,
  leader: later`the leader`,
  down: later`down [as role in a condition]`,
  voter: later`a voter`,
  learner: later`a learner`,
  witness: later`a witness`,
};

const VIEWS: Readonly<Record<ServerListField, Untranslated>> = {
  voters: later`voters`,
  learners: later`learners`,
  witnesses: later`witnesses`,
  members: later`members`,
  leader: later`leader`,
};

/** Returns a clause to follow "waits until". `names` holds the script's `let` variables. Null if the condition has no text. */
export function conditionText(condition: Condition, names: Names): string | null {
  const who = (selection: SelectorList) => selectionText(resolveNames(selection, names));
  switch (condition.kind) {
    case 'leader': {
      if (!condition.nodes) return t`a server leads`;
      const [only, ...others] = resolveNames(condition.nodes, names);
      return only?.kind === 'id' && others.length === 0 ? t`${only.id} leads` : t`one of ${who(condition.nodes)} leads`;
    }
    case 'leader !=':
      return resolveNames(condition.nodes, names).length === 0
        ? t`a server leads`
        : t`a server other than ${who(condition.nodes)} leads`;
    case 'new leader':
      return t`a new leader is elected`;
    case 'logs agree':
      return t`all running servers have the same log`;
    case 'no leader':
      return t`no server leads`;
    case 'committed': {
      const { key, value, servers } = condition;
      const what =
        key === null
          ? keyOrValueText(value)
          : `${keyOrValueText(key)} = ${value === null ? t`none [as value]` : keyOrValueText(value)}`;
      return servers > 1 ? t`${what} is committed on ${servers} servers` : t`${what} is committed`;
    }
    case 'value':
      return condition.value === null
        ? t`${keyOrValueText(condition.key)} has no value on ${who(condition.nodes)}`
        : t`${keyOrValueText(condition.key)} is ${keyOrValueText(condition.value)} on ${who(condition.nodes)}`;
    case 'field': {
      const { node, field, op, value } = condition;
      if (field === 'role') return COMPARISON_TEXTS[op](who([node]), t(ROLES[value as RoleWord]));
      const name = FIELD_LABELS[field];
      return COMPARISON_TEXTS[op](t`${who([node])}’s ${name ? t(name) : field}`, `${value}`);
    }
    case 'answered':
      return condition.clerks ? t`all requests of ${who(condition.clerks)} are answered` : t`all requests are answered`;
    case 'answer':
      return t`${selectorText(condition.clerk)} gets the answer ${condition.value === null ? t`“no such key”` : keyOrValueText(condition.value)}`;
    case 'voters':
    case 'learners':
    case 'witnesses':
      return condition.nodes.length === 0
        ? t`there are no ${t(VIEWS[condition.kind])}`
        : t`the ${t(VIEWS[condition.kind])} are ${who(condition.nodes)}`;
    case 'view': {
      const { node, field, op, nodes } = condition;
      const [server, part] = [who([node]), t(VIEWS[field])];
      if (nodes.length > 0)
        return op === '='
          ? t`${server} takes ${who(nodes)} for the ${part}`
          : t`${server} doesn’t take ${who(nodes)} for the ${part}`;
      if (op === '=') return t`${server} knows of no ${part}`;
      return field === 'leader' ? t`${server} knows of a leader` : t`${server} knows of ${part}`;
    }
    case 'not linearizable':
      return t`the clients’ answers contradict each other`;
    case 'joint':
      return t`joint consensus begins`;
    case 'terms agree':
      return t`all servers are in the same term`;
    case 'violation':
      return condition.invariant === null
        ? t`a guarantee is broken`
        : t`“${invariantName(condition.invariant)}” is broken`;
    case 'shard':
      return t`group ${condition.gid} serves shard ${condition.shard}`;
    case 'settled':
      return t`every group has a leader, and all shards have moved`;
    case 'job done':
      return t`the job is done`;
    default:
      return null;
  }
}
