// What happens in a run, for the report of a search.
import type { GroupHistory } from '../../model/ghost.ts';
import { at } from '../../model/list.ts';
import type { Sight } from '../../model/sight.ts';
import { type Node, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import type { Kind } from './occurrence.ts';

const baseOf = (node: Node | undefined) => (node as ServerNode).raft.log.base;

const leads = (node: Node | undefined) =>
  node?.kind === 'server' && node.health === 'up' && node.raft.role.kind === 'leader';

/** Remembers what only the moment shows. */
export function look(sights: Set<Sight>, before: World, world: World, kind: Kind, place: number): void {
  if (kind === 'restart') sights.add('restarted');
  if (kind !== 'deliver' && kind !== 'duplicate') return;
  const { message, to } = before.bus[place] as World['bus'][number];
  const { type } = message;
  if (type === 'InstallSnapshot' && baseOf(nodeOf(world, to)) > baseOf(nodeOf(before, to))) sights.add('installed');
  // An election that is won changes the ghost. Most votes don't win one.
  if (type !== 'RequestVoteReply' || world.ghost === before.ghost) return;
  if (leads(nodeOf(world, to)) && !leads(nodeOf(before, to)) && before.nodes.some(leads)) sights.add('rivals');
}

/** Remembers what the end of a run still shows. */
export function lookAtEnd(sights: Set<Sight>, { ghost: { groups } }: World): void {
  for (const group in groups) {
    const { terms, committed, configs } = groups[group] as GroupHistory;
    let leaders = 0;
    for (let term = 0; term < terms.size; term++) if (at(terms, term)?.leader) leaders++;
    if (leaders > 0) sights.add('elected');
    if (leaders > 1) sights.add('replaced');
    if (committed.size > 0) sights.add('committed');
    if (configs.size > 0) sights.add('changed');
  }
}
