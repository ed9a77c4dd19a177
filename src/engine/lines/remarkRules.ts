// Decides whether one execution of a line gets a remark. A line gets at most one.

import type { EventOf } from '../../model/event.ts';
import { hasRunningMajority } from '../../model/raft/group.ts';
import type { Command, Selector, SelectorList } from '../../model/scenario/command.ts';
import type { Remark } from '../../model/scenario/lineRemark.ts';
import type { ScriptAction } from '../../model/scenario/scenario.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { hasCuts, type World } from '../../model/world.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { printSelection } from '../../scenario/printValues.ts';
import { drawsAfter } from '../world/draws.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolveSelection, resolveWrittenSides, type SelectorScope } from '../world/selectors.ts';
import { listFaults } from './faults.ts';
import { judgeRepair } from './missedRepairs.ts';
import { neededRepairs } from './repairs.ts';

type CommandEvent = EventOf<'CommandPerformed' | 'CommandIgnored'>;

/** `command` is the one that was written. The event's has ids in place of variables. */
export function judgeCommand(command: Command, event: CommandEvent, before: World, after: World): Remark | null {
  // In this scope, random selectors draw what they drew in the step.
  const scope = selectorScopeOf(before, drawsAfter(before, event.at), command);
  if (command.type === 'recover') return judgeRecovery(command.nodes, scope, before);
  if (command.type !== 'partition') return judgeRepair(command, scope, before, after);
  const cutsNothing = event.type === 'CommandPerformed' && event.caveat?.kind === 'no-cut';
  return cutsNothing && !isHeal(command.sides, before) ? judgeWholeNetwork(command.sides, scope) : null;
}

const isLeader = (selector: Selector): boolean => (selector.kind === 'of' ? selector.of : selector).kind === 'leader';

/** Other selectors, such as `down`, may well be empty. But a comparison with a leader that was never stored tests nothing. */
export function judgeLet({ name, nodes }: Extract<ScriptAction, { do: 'let' }>, after: World): Remark | null {
  const stored = after.director.names[name];
  if (nodes?.length !== 1 || !nodes.every(isLeader) || typeof stored !== 'object' || stored.length > 0) return null;
  const selector = printSelection(nodes);
  return { code: 'no-leader-stored', selector, instead: `await leader; let ${name} = ${selector}` };
}

/** Whether a partition ends earlier cuts by putting `servers` or `all` on its only side, as one of MIT's tests does. */
const isHeal = ([only, other]: readonly SelectorList[], before: World): boolean =>
  !other && hasCuts(before) && (only ?? []).some(({ kind }) => kind === 'servers' || kind === 'all');

const printPartition = (...sides: SelectorList[]): string => printCommand({ type: 'partition', sides });

/** Explains a partition that cuts nothing. */
function judgeWholeNetwork(sides: readonly SelectorList[], scope: SelectorScope): Remark {
  const resolved = resolveWrittenSides(scope, sides);
  const empty = sides.find((side, i) => resolved[i]?.length === 0 && resolveSelection(scope, side).length === 0);
  const whole = sides.find((_, i) => resolved[i]?.length !== 0) ?? [];
  const half = whole.every(({ kind }) => kind === 'id') ? Math.floor(whole.length / 2) : 0;
  const leader = empty?.find(({ kind }) => kind === 'leader' || kind === 'new leader');
  const instead = leader
    ? `await ${leader.kind}; ${printPartition(...sides)}`
    : half > 0
      ? printPartition(whole.slice(0, half), whole.slice(half))
      : printPartition([{ kind: 'minority' }], [{ kind: 'rest' }]);
  return { code: 'no-cut', emptySide: empty ? printSelection(empty) : null, instead };
}

/** This also holds for a `recover` that was refused, because the refusal doesn't mention the repair. */
function judgeRecovery(selection: SelectorList, scope: SelectorScope, before: World): Remark | null {
  if (!hasRunningMajority(before, MAIN_GROUP)) return null;
  const faults = listFaults(before);
  const findRepairs = (some: SelectorList): Command[] =>
    neededRepairs({ type: 'recover', nodes: resolveSelection(scope, some) }, faults);
  const own = findRepairs(selection);
  const repairs = own.length > 0 ? own : findRepairs([{ kind: 'servers' }]);
  return { code: 'needless-recovery', instead: repairs.map(printCommand).join('; ') || null };
}
