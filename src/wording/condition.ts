// What a scenario waits for, in words: `x = 1 is committed on 5 servers`.
import type { Selection } from '../model/command.ts';
import type { Director } from '../model/director.ts';
import type { Condition, ServerField } from '../model/scenario.ts';
import { all, one } from './command.ts';
import { invariantOf } from './invariants.ts';
import { wordText } from './op.ts';

type Names = Director['names'];

/** The processes that the names in a selection stand for. */
const meant = (selection: Selection, names: Names): Selection =>
  selection.flatMap((selector): Selection => {
    const ids = selector.kind === 'name' ? names[selector.name] : undefined;
    return typeof ids === 'object' ? ids.map((id) => ({ kind: 'id', id })) : [selector];
  });

/** A clause for each comparison. */
const COMPARED: Record<Extract<Condition, { kind: 'field' }>['op'], (what: string, value: string) => string> = {
  '=': (what, value) => `${what} is ${value}`,
  '!=': (what, value) => `${what} is not ${value}`,
  '<': (what, value) => `${what} is below ${value}`,
  '<=': (what, value) => `${what} is at most ${value}`,
  '>': (what, value) => `${what} is above ${value}`,
  '>=': (what, value) => `${what} is at least ${value}`,
};

/** The fields that the page calls something else than the scenario does. */
const FIELDS: Partial<Record<ServerField, string>> = {
  lastIndex: 'last index',
  snapshotIndex: 'snapshot index',
  config: 'configuration',
};

/** A clause for "waits until …". `names`: what the script's `let` lines have kept. Null: only the script's own line can say it. */
export function conditionText(condition: Condition, names: Names): string | null {
  const who = (selection: Selection) => all(meant(selection, names));
  switch (condition.kind) {
    case 'leader': {
      if (!condition.nodes) return 'a server leads';
      const [only, ...others] = meant(condition.nodes, names);
      return only?.kind === 'id' && others.length === 0 ? `${only.id} leads` : `one of ${who(condition.nodes)} leads`;
    }
    case 'no leader':
      return 'no server leads';
    case 'committed': {
      const { key, value, servers } = condition;
      const what = key === null ? wordText(value) : `${wordText(key)} = ${wordText(value)}`;
      return servers > 1 ? `${what} is committed on ${servers} servers` : `${what} is committed`;
    }
    case 'value':
      return condition.value === null
        ? `${wordText(condition.key)} has no value on ${who(condition.nodes)}`
        : `${wordText(condition.key)} is ${wordText(condition.value)} on ${who(condition.nodes)}`;
    case 'field': {
      const { node, field, op, value } = condition;
      if (field === 'role') return COMPARED[op](who([node]), value === 'leader' ? 'the leader' : `a ${value}`);
      return COMPARED[op](`${who([node])}’s ${FIELDS[field] ?? field}`, `${value}`);
    }
    case 'answered':
      return condition.clerks ? `all requests of ${who(condition.clerks)} are answered` : 'all requests are answered';
    case 'answer':
      return `${one(condition.clerk)} gets the answer ${condition.value === null ? '“no such key”' : wordText(condition.value)}`;
    case 'voters':
    case 'learners':
    case 'witnesses':
      return condition.nodes.length === 0
        ? `there are no ${condition.kind}`
        : `the ${condition.kind} are ${who(condition.nodes)}`;
    case 'view': {
      const { node, field, op, nodes } = condition;
      const server = who([node]);
      if (nodes.length > 0)
        return op === '='
          ? `${server} takes ${who(nodes)} for the ${field}`
          : `${server} doesn’t take ${who(nodes)} for the ${field}`;
      if (op === '=') return `${server} knows of no ${field}`;
      return field === 'leader' ? `${server} knows of a leader` : `${server} knows of ${field}`;
    }
    case 'not linearizable':
      return 'the clients’ answers contradict each other';
    case 'joint':
      return 'joint consensus begins';
    case 'terms agree':
      return 'all servers are in the same term';
    case 'violation':
      return condition.invariant === null
        ? 'a rule is broken'
        : `“${invariantOf(condition.invariant)?.name}” is broken`;
    case 'shard':
      return `group ${condition.gid} serves shard ${condition.shard}`;
    case 'settled':
      return 'every group has a leader, and all shards have moved';
    case 'job done':
      return 'the job is done';
    default:
      return null;
  }
}
