// Finds a repair by role that has missed its fault. After `pause leader`, `resume leader` selects the next leader.
import { type LinkId, linkId, type NodeId } from '../../model/base/ids.ts';
import { isRemovedAndDown } from '../../model/raft/group.ts';
import { slowParts } from '../../model/raft/slowParts.ts';
import type { Command, LinkRule, Selector, SelectorList } from '../../model/scenario/command.ts';
import { baseSelector, commandSelections, isShare } from '../../model/scenario/commandTargets.ts';
import { findCommandHit, NORMAL_CLOCK_RATE } from '../../model/scenario/faultCommands.ts';
import type { Remark } from '../../model/scenario/lineRemark.ts';
import { cutLinkIds, type Node, type World } from '../../model/world.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { directions } from '../world/links.ts';
import { resolveLinkEnds, resolveSelection, type SelectorScope } from '../world/selectors.ts';
import { named } from '../world/settledCommand.ts';

type NodeCommand = Extract<Command, { readonly nodes: SelectorList }>;
type LinkCommand = Extract<Command, { readonly from: SelectorList }>;

/** These select other servers as the roles change. */
const ROLES: readonly Selector['kind'][] = [
  'leader',
  'old leader',
  'new leader',
  'leaders',
  'followers',
  'majority',
  'minority',
];

/** A server that is drawn by its health, as in `any down`, is chosen on purpose. */
const HEALTH_WORDS: readonly Selector['kind'][] = ['up', 'down', 'connected', 'disconnected', 'name'];

function isByRole(selector: Selector): boolean {
  const { kind } = baseSelector(selector);
  return ROLES.includes(kind) || (selector.kind === 'any' && !HEALTH_WORDS.includes(kind));
}

export function judgeRepair(command: Command, scope: SelectorScope, before: World, after: World): Remark | null {
  const hasRole = commandSelections(command).all.some((selection) => selection.some(isByRole));
  if (command.type === 'disk' && 'health' in command && command.health === 'reliable') {
    const slowDisk = judgeSlowDisk(command, scope, before);
    if (slowDisk) return slowDisk;
  }
  if (!hasRole) return null;
  if ('from' in command) return judgeLinkRepair(command, scope, before, after);
  if (!('nodes' in command) || !command.nodes) return null;
  const missed = judgeNodeRepair({ ...command, nodes: command.nodes } as NodeCommand, scope, before);
  // `connect leader` after a partition means to end it.
  const mayMeanCuts = command.type === 'connect' && before.unplugged.length === 0;
  return missed ?? (mayMeanCuts ? missedLinks(cutLinkIds(after), { type: 'heal' }) : null);
}

/** Returns the test for the fault that a command repairs, or null if it repairs none. */
function findFaultTest(command: NodeCommand, world: World): ((node: Node) => boolean) | null {
  switch (command.type) {
    case 'restart':
      return (node) => node.health === 'down' && !(node.kind === 'server' && isRemovedAndDown(world, node));
    case 'resume':
      return ({ health }) => health === 'paused';
    case 'connect':
      return ({ id }) => world.unplugged.includes(id);
    case 'clock':
      return command.rate === NORMAL_CLOCK_RATE ? ({ rate }) => rate !== NORMAL_CLOCK_RATE : null;
    case 'disk':
    case 'apply': {
      if (findCommandHit(command, world.setup) || ('delay' in command && command.delay === 'now')) return null;
      if ('health' in command) return (node) => node.kind === 'server' && node.disk.fault !== undefined;
      return (node) => node.kind === 'server' && slowParts(node, world.setup).includes(command.type);
    }
    default:
      return null;
  }
}

const groupOf = (node: Node): number | null => (node.kind === 'server' ? node.group : null);

function judgeNodeRepair(command: NodeCommand, scope: SelectorScope, before: World): Remark | null {
  const hasFault = findFaultTest(command, before);
  if (!hasFault) return null;
  const selected = resolveSelection(scope, command.nodes);
  const met = before.nodes.filter(({ id }) => selected.includes(id));
  // A restart ends a pause too.
  const isRepaired = (node: Node): boolean => hasFault(node) || (command.type === 'restart' && node.health !== 'up');
  // Two majorities always share a server, so that one proves nothing.
  const isMajority = command.nodes.some((selector) => isShare(selector) && baseSelector(selector).kind === 'majority');
  if (isMajority ? met.every(isRepaired) : met.some(isRepaired)) return null;
  const isAlike = (node: Node): boolean =>
    met.length === 0
      ? node.kind === 'server'
      : met.some((other) => other.kind === node.kind && groupOf(other) === groupOf(node));
  const faulty = before.nodes.filter((node) => hasFault(node) && isAlike(node)).map(({ id }) => id);
  const nodes = faulty.filter((id) => !selected.includes(id));
  if (nodes.length === 0) return null;
  return {
    code: 'missed-repair',
    nodes,
    instead: printCommand({ ...command, nodes: selectExactly(faulty, command, scope) }),
  };
}

/** Prefers a word to the servers' ids, because those change with the seed. */
function selectExactly(ids: readonly NodeId[], { type }: NodeCommand, scope: SelectorScope): SelectorList {
  const byHealth = type === 'restart' ? 'down' : type === 'connect' ? 'disconnected' : 'old leader';
  const words: SelectorList = [{ kind: byHealth }, { kind: 'old leader' }];
  const exact = words.find((word) => resolveSelection(scope, [word]).join() === ids.join());
  return exact ? [exact] : named(ids);
}

/** `reliable` doesn't make a slow disk fast, however the line selects it. */
function judgeSlowDisk(command: NodeCommand, scope: SelectorScope, before: World): Remark | null {
  const selected = resolveSelection(scope, command.nodes);
  const servers = before.nodes.filter((node) => node.kind === 'server').filter(({ id }) => selected.includes(id));
  const nodes = servers.filter((server) => slowParts(server, before.setup).includes('disk')).map(({ id }) => id);
  if (nodes.length === 0 || servers.some(({ disk }) => disk.fault)) return null;
  const instead = printCommand({ type: 'disk', nodes: command.nodes, delay: before.setup.disk });
  return { code: 'missed-repair', nodes, instead };
}

const ALL: SelectorList = [{ kind: 'all' }];

/** Returns the links with the fault that a command repairs. There are none if it repairs nothing. */
function listFaultyLinks(command: LinkCommand, world: World): LinkId[] {
  if (command.type !== 'link') return command.type === 'mend' ? cutLinkIds(world) : [];
  const given = { loss: command.loss, duplicate: command.duplicate, latency: command.latency?.[1] ?? null };
  const levelsOf = ({ loss, duplicate, latency }: LinkRule): typeof given => ({ loss, duplicate, latency: latency[1] });
  const fields = (['loss', 'duplicate', 'latency'] as const).filter((field) => given[field] !== null);
  const isWorse = (levels: typeof given): boolean =>
    fields.some((field) => Number(levels[field]) > Number(levelsOf(world.link)[field]));
  if (isWorse(given)) return [];
  return Object.entries(world.links)
    .filter(([, rule]) => isWorse(levelsOf(rule)))
    .map(([id]) => id);
}

function judgeLinkRepair(command: LinkCommand, scope: SelectorScope, before: World, after: World): Remark | null {
  const faulty = new Set(listFaultyLinks(command, before));
  const selected = directions(...resolveLinkEnds(scope, command), command.both);
  const repaired = selected.filter(([from, to]) => faulty.has(linkId(from, to)));
  if (repaired.length > 0 && repaired.length === selected.length) return null;
  // After `cut leader <> rest`, the next leader's `mend` repairs one link of the old leader, and leaves the others.
  const ends = repaired.flat();
  const isRelated = (link: LinkId): boolean => ends.length === 0 || link.split('>').some((id) => ends.includes(id));
  const remaining = listFaultyLinks(command, after).filter(isRelated);
  const mayHeal = command.type === 'mend' && after.unplugged.length === 0;
  return missedLinks(
    remaining,
    mayHeal ? { type: 'heal' } : { ...command, from: ALL, to: ALL, both: command.type === 'mend' },
  );
}

/** Names the processes that all the links share, or else all their ends. */
function missedLinks(links: readonly LinkId[], repair: Command): Remark | null {
  if (links.length === 0) return null;
  const pairs = links.map((link) => link.split('>'));
  const ends = [...new Set(pairs.flat())];
  const shared = ends.filter((id) => pairs.every((pair) => pair.includes(id)));
  return { code: 'missed-repair', nodes: shared.length > 0 ? shared : ends, instead: printCommand(repair) };
}
