// Facts about the cluster, for the view Overview.

import { nextStatement, waitingLine } from '../../../model/director.ts';
import { actingLeaders, clusterMembers, groupMembers, leadersOf } from '../../../model/group.ts';
import { NEVER, type Term } from '../../../model/ids.ts';
import { groupIds } from '../../../model/processes.ts';
import { CLUSTER } from '../../../model/setup.ts';
import { CONTROLLER_GROUP } from '../../../model/shard.ts';
import { clerksOf, cutWays, type World } from '../../../model/world.ts';
import { count, unitsKept } from '../../../wording/amounts.ts';
import { committed, names } from '../../../wording/clusterSummary.ts';
import { conditionText } from '../../../wording/condition.ts';
import { lostText } from '../../../wording/lostEntries.ts';
import { secondsText } from '../../../wording/timeText.ts';
import { type Fact, fact } from './Facts.tsx';
import { jobOverviewFacts } from './jobFacts.ts';

function leadership(world: World): string {
  const acting = actingLeaders(world, CLUSTER);
  const old = leadersOf(world).filter((server) => !acting.includes(server));
  const terms = [...new Set(acting.map((s) => s.raft.currentTerm))];
  const leaders = terms.map((term) => `${names(acting.filter((s) => s.raft.currentTerm === term))}, term ${term}`);
  const others = old.map((s) => `${s.id} still thinks it is, in term ${s.raft.currentTerm}`);
  return [leaders.join('. ') || 'none', ...others].join('. ');
}

/** Servers that have been removed may go on with elections, in terms that the members never hear of. */
function highestText(world: World, term: Term): string {
  const highest = Math.max(...groupMembers(world, CLUSTER).map(({ raft }) => raft.currentTerm));
  return highest > term ? `${term}. Removed servers: ${highest}` : `${term}`;
}

/** Who leads, then what's different from a healthy cluster, then the most important numbers: a low panel hides the last ones. */
export function overviewFacts(world: World, isPlaying = false): Fact[] {
  const [leader] = leadersOf(world);
  const term = Math.max(0, ...clusterMembers(world).map((s) => s.raft.currentTerm));
  // The facts of the job contain the crashed workers.
  const notUp = world.nodes.filter(
    (node) => node.health === 'paused' || (node.health === 'down' && node.kind !== 'worker'),
  );
  const waiting = clerksOf(world).filter((clerk) => clerk.pending);
  return [
    ...(world.setup.job ? jobOverviewFacts(world) : []),
    ...(world.setup.servers === 0
      ? []
      : world.setup.shards > 0
        ? groupFacts(world)
        : [
            fact('leader', leadership(world)),
            ...(term === (leader?.raft.currentTerm ?? 0) ? [] : [fact('highest term', highestText(world, term))]),
          ]),
    ...(notUp.length > 0 ? [fact('not running', notUp.map((node) => `${node.id} (${node.health})`).join(', '))] : []),
    ...linkFacts(world),
    ...(world.setup.servers > 0 && world.setup.shards === 0
      ? [fact('committed', committedText(world), 'The most that any leader has committed')]
      : []),
    ...scriptFacts(world),
    ...(waiting.length > 0
      ? [fact('waiting', waiting.map(({ id }) => id).join(', '), 'Clients that are waiting for an answer')]
      : []),
    // While time runs, this number would never be the one in the picture.
    ...(isPlaying ? [] : [fact('in flight', world.bus.length === 0 ? 'nothing' : count(world.bus.length, 'message'))]),
  ];
}

/** What the script waits for may never come once the user has taken the run another way. Then the scenario ends after a while. */
function scriptFacts({ director, script, now }: World): Fact[] {
  const { awaitUntil, handStep } = director;
  const line = waitingLine(director, script, now);
  if (handStep === null || awaitUntil === null || line === null) return [];
  const action = nextStatement(director, script)?.action;
  const awaited = action?.do === 'await' ? conditionText(action.condition, director.names) : null;
  const what = awaited === null ? `waits at line ${line}` : `waits until ${awaited}`;
  const end = awaitUntil === NEVER ? '' : `. If not, it ends at ${secondsText(awaitUntil)} s`;
  return [fact('scenario', unitsKept(what + end), `It’s line ${line} in the view Scenario`)];
}

function linkFacts(world: World): Fact[] {
  const { unplugged } = world;
  // On the stage, both directions are one line.
  const cut = cutWays(world).map((way) => way.split('>').sort().join());
  return [
    ...(cut.length > 0 ? [fact('cut links', new Set(cut).size)] : []),
    ...(unplugged.length > 0 ? [fact('disconnected', unplugged.join(', '))] : []),
  ];
}

export function overviewTitle({ setup }: World): string {
  if (setup.job !== null) return 'The job';
  return setup.shards > 0 ? 'The sharded store' : 'The cluster';
}

/** For each group, its leader and term. */
function groupFacts(world: World): Fact[] {
  const { services } = world.ghost;
  const gids = services
    ? services.groups.filter((gid) => !services.withoutRaft.includes(gid))
    : groupIds(world.processes);
  return gids.map((gid) => {
    const [leader] = actingLeaders(world, gid);
    const said = leader ? `${leader.id} leads, term ${leader.raft.currentTerm}` : 'no leader';
    return fact(gid === CONTROLLER_GROUP ? 'controller' : `group ${gid}`, said);
  });
}

/** How many entries leaders have committed: the highest index. */
function committedText(world: World): string {
  const { index, known } = committed(world);
  const remark = lostText(world, CLUSTER) || (known < index ? `running servers know of ${known || 'none'}` : '');
  return index === 0 ? 'nothing yet' : `${count(index, 'entry', 'entries')}${remark && `, ${remark}`}`;
}
