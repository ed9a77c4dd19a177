// The decisions of Raft that users can write themselves, in JavaScript: the names of what each gets, in order.
import type { Coded, NoValues } from './coded.ts';
import type { CodeFault } from './codeFault.ts';
import type { LogIndex, NodeId } from './ids.ts';

export const OWN_RULES = {
  electionQuorum: { params: ['servers'] },
  adoptTerm: { params: ['server', 'term'] },
  grantVote: { params: ['server', 'request'] },
  countVote: { params: ['server', 'reply'] },
  acceptAppend: { params: ['log', 'request'] },
  findConflict: { params: ['log', 'entries'] },
  backUpNext: { params: ['log', 'reply'] },
  followCommit: { params: ['server', 'request'] },
  majorityStores: { params: ['stored'] },
  mayCommit: { params: ['server', 'entryTerm'] },
  acceptSnapshot: { params: ['server', 'snapshot'] },
  applyOnce: { params: ['last', 'request'] },
  isStale: { params: ['server', 'term'] },
  advanceMatch: { params: ['matchIndex', 'reply'] },
  keepSuffix: { params: ['log', 'snapshot'] },
  persistBeforeReply: { params: [] },
  readThroughLog: { params: [] },
} as const satisfies Readonly<Record<string, { readonly params: readonly string[] }>>;

/** Scenarios and links contain it, so it never changes. */
export type OwnRuleId = keyof typeof OWN_RULES;

export const OWN_RULE_IDS = Object.keys(OWN_RULES) as readonly OwnRuleId[];

/** Longest code of a rule, in characters. */
export const MOST_CODE = 4000;

/** The bodies of the functions that a server uses in place of Raft's own. */
export type OwnRules = Readonly<Partial<Record<OwnRuleId, string>>>;

/** Code that couldn't decide. */
export interface RuleFailure {
  readonly ownRule: OwnRuleId;
  readonly fault: RuleFault;
}

/** `value` is what the code returned, as JSON. `end` is the last index of the log. */
export type RuleFault = Coded<{
  threw: { error: Extract<Called, { readonly ok: false }> };
  'wrong-value': { value: string; wanted: WantedValue };
  'leaves-gap': { index: LogIndex; end: LogIndex };
}>;

/** What the code of a rule should return. */
export type WantedValue = Coded<{
  'yes-or-no': NoValues;
  count: NoValues;
  index: NoValues;
  'index-in-log': { end: LogIndex };
  conflict: { first: LogIndex; end: LogIndex };
  'index-before-refusal': { refused: LogIndex };
}>;

/** A failure, and the server that had to decide. */
export interface FailedRule extends RuleFailure {
  readonly node: NodeId;
}

/** What calling a user's code gave: a plain value, or why there is none. */
export type Called =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly fault: CodeFault; readonly line: number | null };

/** Calls the code of a rule with plain values. The same code and values always give the same. */
export type CallRule = (rule: OwnRuleId, code: string, args: readonly unknown[]) => Called;
