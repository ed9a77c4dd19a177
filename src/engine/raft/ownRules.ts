// The rules that the user has written, as servers have them. What calls their code is ownDecisions.ts, which is loaded with the first one.
import type { Called, OwnRuleId, OwnRules, RuleFailure } from '../../model/ownRule.ts';
import type { Rules } from './rules.ts';

/** Decides by the user's code. */
export interface OwnDecisions {
  /** The rules with the user's own in their places. */
  readonly withOwnRules: (before: Rules, own: OwnRules) => Rules;
  /** The first failure since the last call. Every step asks for it, so it belongs to the server that acts. */
  readonly takeFailure: () => RuleFailure | null;
  /** Calls the code of a rule outside of a run, once for each list of arguments, up to the first that fails. */
  readonly call: (rule: OwnRuleId, code: string, calls: readonly (readonly unknown[])[]) => readonly Called[];
}

let decisions: OwnDecisions | null = null;

/** A thread or a test does this before the first command that brings code. Null: no code runs. */
export function setOwnDecisions(made: OwnDecisions | null): void {
  decisions = made;
}

export const ownDecisions = () => decisions;

const shared = new Map<string, OwnRules>();

/** With one rule changed; `code` null: it's the paper's again. The same rules are the same object, so servers can share results. */
export function changeOwnRule(own: OwnRules | undefined, rule: OwnRuleId, code: string | null): OwnRules | undefined {
  const { [rule]: _old, ...others } = own ?? {};
  const now: OwnRules = code === null ? others : { ...others, [rule]: code };
  if (Object.keys(now).length === 0) return undefined;
  const key = JSON.stringify(Object.entries(now).sort());
  const same = shared.get(key) ?? now;
  shared.set(key, same);
  return same;
}
