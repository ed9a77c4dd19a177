// Judges a check that counts, such as `value x=1 on majority`, for the simulation and for a user's cluster.

import type { NodeId } from '../../model/base/ids.ts';
import { majority } from '../../model/raft/quorum.ts';
import type { Selector } from '../../model/scenario/command.ts';
import type { CountedCheck } from '../../model/scenario/countedCheck.ts';
import type { Condition } from '../../model/scenario/scenario.ts';
import { CONDITION_MET, type ConditionResult, conditionUnmet } from './conditionResult.ts';

/** `select` returns the processes that count for a selector, and `judge` evaluates a condition that counts nothing. */
export function judgeCountedCheck(
  { least, among, fixed, about }: CountedCheck,
  select: (selector: Selector) => readonly NodeId[],
  judge: (condition: Condition) => ConditionResult,
): ConditionResult {
  const unmet = fixed.map((selector) => judge(about(selector))).find(({ holds }) => !holds);
  if (unmet) return unmet;
  // As in a command, `any` means further processes, while a majority includes the named ones.
  const named = least === 'majority' ? [] : fixed.flatMap(select);
  const candidates = select(among).filter((id) => !named.includes(id));
  const wanted = least === 'majority' ? majority(candidates.length) : least;
  const nodes = candidates.filter((id) => judge(about({ kind: 'id', id })).holds);
  return nodes.length >= wanted ? CONDITION_MET : conditionUnmet({ code: 'too-few', nodes, wanted });
}
