// The rules that a server decides by: the paper's, but for its bugs and what the user has written.

import type { BugId, Setup } from '../../model/setup.ts';
import type { ServerNode } from '../../model/world.ts';
import { BUGS_OF_SHARDS } from '../machine/shardBugs.ts';
import { jobRulesWith } from '../mapreduce/bugs.ts';
import { BUGS } from './bugs.ts';
import { ETCD } from './etcd.ts';
import { ownDecisions } from './ownRules.ts';
import { PAPER, type Rules } from './rules.ts';

/** A job's bugs replace no rule of Raft, so they have no entry. */
const REPLACED: Partial<Record<BugId, Partial<Rules>>> = { ...BUGS, ...BUGS_OF_SHARDS };

const made = new Map<string, Rules>();

export function rulesOf({ bugs, ownRules }: Pick<ServerNode, 'bugs' | 'ownRules'>, profile: Setup['profile']): Rules {
  const rules = rulesWith(bugs, profile);
  return ownRules === undefined ? rules : (ownDecisions()?.withOwnRules(rules, ownRules) ?? rules);
}

/** The rules with some of them replaced. The same bugs give the same record. */
export function rulesWith(bugs: readonly BugId[], profile: Setup['profile'] = 'paper'): Rules {
  const base = profile === 'etcd' ? ETCD : PAPER;
  if (bugs.length === 0) return base;
  const key = `${profile} ${bugs.join(' ')}`;
  let rules = made.get(key);
  if (!rules) {
    rules = Object.assign({}, base, ...bugs.map((bug) => REPLACED[bug]), { ofJob: jobRulesWith(bugs) }) as Rules;
    made.set(key, rules);
  }
  return rules;
}
