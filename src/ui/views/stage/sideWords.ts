// What the heading of a side says: how many servers it has, and whether those can elect a leader and commit.
import { listsOf, membersInUse } from '../../../model/group.ts';
import type { GroupId, NodeId } from '../../../model/ids.ts';
import { everyVoter, votingLists } from '../../../model/members.ts';
import { countOf, hasMajority } from '../../../model/quorum.ts';
import { serversOf, type World } from '../../../model/world.ts';
import type { Side } from './places.ts';

export interface SideWords {
  /** `2 of 5 running`, and then the same in fewer letters. */
  readonly counts: readonly string[];
  readonly verdict: 'a majority' | 'no majority';
}

/** The words of one side. It counts the voters that run, by the configuration that the side itself goes by. */
export function sideWords(world: Pick<World, 'nodes'>, group: GroupId, side: Side): SideWords {
  const servers = serversOf(world).filter((server) => server.group === group && side.includes(server.id));
  const own = membersInUse({ nodes: servers }, group);
  // Spare servers, and those of some recordings, know no configuration.
  const lists = everyVoter(own).length > 0 ? votingLists(own) : listsOf(world, group);
  const runs = (id: NodeId) => servers.some((server) => server.id === id && server.health === 'up');
  const hasVote = (id: NodeId) => lists.some((voters) => voters.includes(id));
  const [count = '', old] = lists.map((voters) => `${countOf(voters, runs)} of ${voters.length}`);
  const voters = servers.every(({ id }) => hasVote(id)) ? '' : ' voters';
  const running = servers.some(({ id }) => hasVote(id) && !runs(id)) ? ' running' : '';
  const counts =
    old === undefined
      ? [`${count}${voters}${running}`, `${count}${running}`, `${count}${running && ' up'}`]
      : [`${old} old, ${count} new${running}`, `${old} old, ${count} new`, `${old}, ${count}`.replaceAll(' of ', '/')];
  return { counts, verdict: hasMajority(lists, runs) ? 'a majority' : 'no majority' };
}

/** The words of a column. The small sides that share one are named together. */
export function columnWords(world: Pick<World, 'nodes'>, group: GroupId, sides: readonly Side[]): SideWords {
  const all = sides.map((side) => sideWords(world, group, side));
  if (all.length === 1 && all[0]) return all[0];
  const counts = sides.every((side) => side.length === 1) ? ['each alone'] : [`${sides.length} sides`];
  const strong = all.find(({ verdict }) => verdict === 'a majority');
  return strong ? { ...strong, counts: [`one of ${sides.length} sides`] } : { counts, verdict: 'no majority' };
}
