// Tells the grader whether a run has met one of the faults that engine 11 has corrected. Its student may have seen
// another run.

import { findLogDifference, findLoneLog } from '../../model/raft/logDifference.ts';
import { findNewLeader, findOldLeader } from '../../model/raft/oldLeader.ts';
import type { Command } from '../../model/scenario/command.ts';
import { nextStatement } from '../../model/scenario/director.ts';
import type { Condition } from '../../model/scenario/scenario.ts';
import { mentions } from '../../model/scenario/walkScript.ts';
import { serversOf, type World } from '../../model/world.ts';
import { evaluateCondition } from '../world/conditions.ts';

const CORRECTED_PHRASES = ['old leader', 'new leader', 'logs agree'];

/** Whether a condition is false, and was so in engine 10. */
const isUnmetInBoth = (world: World, condition: Condition): boolean =>
  !CORRECTED_PHRASES.some((phrase) => mentions(condition, phrase)) && !evaluateCondition(world, condition).holds;

/** Returns the command or the conditions that steer the step from `before` to `world`. An `expect` doesn't. */
function findSteeringLine(before: World, world: World): object | undefined {
  const { action } = nextStatement(before.director, before.script) ?? {};
  if (action?.do === 'await') return action;
  if (action?.do === 'goal')
    return action.reach.some((condition) => isUnmetInBoth(world, condition)) ? undefined : action.reach;
  if (world.director === before.director) return undefined;
  if (action?.do === 'reveal') return before.director.stop?.action;
  if (action?.do === 'if') return action.condition;
  return action?.do === 'command' ? action.command : action?.do === 'let' ? action : undefined;
}

/** Whether engine 10 may have drawn otherwise so far, or read this step's line or `move` in another way. */
export function meetsCorrection(before: World, world: World, move: Command | undefined): boolean {
  if (world.director.draws.isCorrected) return true;
  const line = move ?? findSteeringLine(before, world);
  if (!line) return false;
  const { oldLeaders } = before.director;
  const servers = serversOf('type' in line ? before : world);
  const [latest] = oldLeaders;
  if (mentions(line, 'old leader')) {
    const isTransfer = 'type' in line && line.type === 'transfer';
    if (isTransfer || (!latest?.isHit && findOldLeader(oldLeaders, servers))) return true;
  }
  if (mentions(line, 'new leader') && latest)
    if (!latest.isHit || findNewLeader(oldLeaders, servers, world.unplugged)?.id === latest.id) return true;
  if (!mentions(line, 'logs agree')) return false;
  return findLogDifference(world) === null && (world.setup.shards > 0 || findLoneLog(world) !== null);
}
