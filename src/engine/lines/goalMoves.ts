// Lists the moves to try at a lesson's open goal, to learn whether it judges students as its author thinks.

import type { NodeId } from '../../model/base/ids.ts';
import { isEqual } from '../../model/base/isEqual.ts';
import type { Command, Selector } from '../../model/scenario/command.ts';
import { withTargets } from '../../model/scenario/commandTargets.ts';
import type { LessonStop } from '../../model/scenario/director.ts';
import { knownNodes } from '../../model/scenario/hiddenSpares.ts';
import { canMean, commandOfClick, currentStatus, singleCommand } from '../../model/scenario/oneClick.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { drawsAfter } from '../world/draws.ts';
import { selectorScopeOf } from '../world/measure.ts';
import { resolveSelection } from '../world/selectors.ts';

/** Returns the processes of a command's list, as they would be selected now. */
function listedProcesses(world: World, command: Command): NodeId[] {
  const scope = selectorScopeOf(world, drawsAfter(world, world.now), command);
  return 'nodes' in command && command.nodes ? resolveSelection(scope, command.nodes) : [];
}

/** Returns the parts of a solution: each server of a list, and then each of several lines. */
export function partsOfSolution(world: World, solution: readonly Command[]): Command[] {
  const singles = solution.flatMap((command) => {
    const ids = listedProcesses(world, command);
    return ids.length > 1 ? ids.map((id) => withTargets(command, [id])) : [];
  });
  const parts = solution.length > 1 ? [...singles, ...solution] : singles;
  return parts.filter((part) => !restartsRunningServer(world, part));
}

/** Such a restart also crashes the server, so it does more than the line does in the solution. */
function restartsRunningServer(world: World, command: Command): boolean {
  return (
    command.type === 'restart' && listedProcesses(world, command).some((id) => nodeOf(world, id)?.health !== 'down')
  );
}

/** A click that only shows the hint. `move` is the solution with this server in place of its last one. */
export interface RefusedClick {
  readonly id: NodeId;
  readonly move: Command;
}

/** Returns the servers that the goal's single `crash` or `restart` would change. */
function clickableServers(world: World): ServerNode[] {
  const isRestart = singleCommand(world.director)?.type === 'restart';
  return serversOf({ nodes: knownNodes(world) }).filter(({ health }) => (health === 'down') === isRestart);
}

const idsOf = (servers: readonly ServerNode[]): NodeId[] => servers.map(({ id }) => id);

export const acceptedClicks = (world: World): NodeId[] =>
  idsOf(clickableServers(world)).filter((id) => commandOfClick(world, id));

/** Returns the clicks that the page refuses, although nothing tells a student to prefer the accepted servers. */
export function refusedClicks(world: World): RefusedClick[] {
  const { stop } = world.director;
  const solution = singleCommand(world.director);
  const accepted = acceptedClicks(world);
  if (!solution || accepted.length === 0 || stop?.action.do !== 'goal' || stop.action.hints.length === 0) return [];
  // An author who writes a role or a variable means that one, and finding it may be the task.
  if (solution.nodes.some(({ kind }) => kind !== 'id')) return [];
  const sentences = [stop.action.text, ...stop.action.hints].flatMap((text) => text.split(/[.!?:;。！？：；]/));
  const pointers = [...highlightedSets(stop), ...sentences.flatMap((sentence) => namedSets(world, sentence))];
  // A set tells two servers apart if it has just one of them, as in "restart n3" and in "any server but the leader".
  const isAlike = (id: NodeId): boolean =>
    pointers.every((set) => set.includes(id) === accepted.some((other) => set.includes(other)));
  const kept = listedProcesses(world, solution).slice(0, -1);
  return idsOf(clickableServers(world))
    .filter((id) => !accepted.includes(id) && isAlike(id))
    .map((id) => ({ id, move: withTargets(solution, [...kept, id]) }));
}

function highlightedSets({ about }: LessonStop): readonly (readonly NodeId[])[] {
  if (!about) return [];
  if (about.kind === 'nodes') return about.sets;
  return ['nodes' in about ? about.nodes : [...(about.from ?? []), ...(about.to ?? [])]];
}

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[a-z\d]+/g) ?? [];

const OLD_LEADER = /\b(old|former|previous|last|first|crashed|was|was the) leader|\bled\b|[旧原老前的] ?(leader|领导)/i;

/** Returns the sets of servers that a sentence names: by their ids, by their group, and by their role. */
function namedSets(world: World, sentence: string): NodeId[][] {
  const words = wordsOf(sentence.replace(/(?:server|node|节点) ?(?=\d)/gi, ' n'));
  const isNamedRole = (server: ServerNode): boolean => {
    const status = currentStatus(server, world);
    // A server that has led its last term has voted for itself.
    if (status === 'down') return OLD_LEADER.test(sentence) && server.raft.votedFor === server.id;
    return (status === 'follower' ? /follow|[跟追]随/i : /\blead|领导/i).test(sentence);
  };
  const servers = serversOf(world);
  return [
    servers.filter(({ id }) => words.includes(id)),
    servers.filter(({ group }) => words.includes(String(group))),
    servers.filter(isNamedRole),
  ].map(idsOf);
}

/** Whether a command, a condition or a text below the goal names one of these servers. */
export function isNamedLater({ script, director }: World, ids: readonly NodeId[]): boolean {
  const later = script.slice(script.findIndex(({ action }) => action === director.stop?.action) + 1);
  return wordsOf(JSON.stringify(later)).some((word) => ids.includes(word));
}

/** Returns the goal's solution with a selector that accepts a click on exactly these servers, or null if none does. */
export function solutionAccepting(world: World, ids: readonly NodeId[]): Command | null {
  const solution = singleCommand(world.director);
  const servers = clickableServers(world);
  const wanted = servers.filter(({ id }) => ids.includes(id));
  const group = wanted[0]?.group;
  if (!solution || group === undefined) return null;
  const count = listedProcesses(world, solution).length;
  const plain: readonly Selector[] = [{ kind: 'down' }, { kind: 'followers' }, { kind: 'up' }];
  const selector = [...plain, ...plain.map((of): Selector => ({ kind: 'of', group, of }))].find((candidate) => {
    const meant = servers.filter((server) => canMean(candidate, server, currentStatus(server, world), world));
    return isEqual(idsOf(meant), idsOf(wanted));
  });
  return selector ? { ...solution, nodes: [{ kind: 'any', count, of: selector }] } : null;
}
