// Tells the grader whether a run has met one of the faults that engine 11 has corrected. Its student may have seen another run.

import { findLogDifference, findLoneLog } from '../../model/raft/logDifference.ts';
import { findNewLeader, findOldLeader } from '../../model/raft/oldLeader.ts';
import { nextStatement } from '../../model/scenario/director.ts';
import { mentions } from '../../model/scenario/walkScript.ts';
import { serversOf, type World } from '../../model/world.ts';

/** Whether engine 10 may have drawn otherwise on the way to `world`, or read the line that runs there in another way. */
export function meetsCorrection(before: World, world: World): boolean {
  if (world.director.draws.isCorrected) return true;
  const { oldLeaders, stop } = before.director;
  const { action } = nextStatement(before.director, before.script) ?? {};
  // Only the line's own conditions and commands count. The result of an `expect` doesn't steer the run.
  const line = action?.do === 'reveal' ? stop?.action : { ...action, body: null, options: null };
  if (!action || action.do === 'expect' || action.do === 'always') return false;
  if (action.do !== 'await' && action.do !== 'goal' && world.director === before.director) return false;
  const servers = serversOf(world);
  const [latest] = oldLeaders;
  if (mentions(line, 'old leader')) {
    const isTransfer = action.do === 'command' && action.command.type === 'transfer';
    if (isTransfer || (!latest?.isHit && findOldLeader(oldLeaders, servers))) return true;
  }
  if (mentions(line, 'new leader') && latest)
    if (!latest.isHit || findNewLeader(oldLeaders, servers, world.unplugged)?.id === latest.id) return true;
  if (!mentions(line, 'logs agree')) return false;
  return findLogDifference(world) === null && (world.setup.shards > 0 || findLoneLog(world) !== null);
}
