// Commands that change links: cut, mend, partition, heal, and a link's latency, loss and duplication.

import type { CopyOf } from '../../model/base/copyOf.ts';
import type { LinkId, NodeId } from '../../model/base/ids.ts';
import { linkId } from '../../model/base/ids.ts';
import type { PartitionCaveat } from '../../model/network/linkFacts.ts';
import type { CommandRefusal } from '../../model/problems/commandRefusal.ts';
import type { Command, LinkRule, SelectorList } from '../../model/scenario/command.ts';
import { withoutHiddenSpares } from '../../model/scenario/hiddenSpares.ts';
import type { WorldDraft } from './draft.ts';
import { resolveLinkEnds, resolvePartitionSides, resolveSelection, type SelectorScope } from './selectors.ts';

/** The result of a command: the processes that it affected, or the reason why it was ignored. */
export type CommandOutcome = { readonly nodes: readonly NodeId[] } | { readonly ignored: CommandRefusal };

type LinkCommand = Extract<
  Command,
  { type: 'cut' | 'mend' | 'link' | 'partition' | 'heal' | 'disconnect' | 'connect' | 'network' }
>;

export function performLinkCommand(draft: WorldDraft, command: LinkCommand, scope: SelectorScope): CommandOutcome {
  switch (command.type) {
    case 'heal': {
      const links: Record<LinkId, LinkRule> = {};
      for (const [id, rule] of Object.entries(draft.world.links)) links[id] = withCut(rule, false);
      draft.world.links = links;
      draft.world.unplugged = [];
      return { nodes: [] };
    }
    case 'disconnect':
    case 'connect': {
      const nodes = resolveSelection(scope, command.nodes);
      if (nodes.length === 0) return { ignored: { code: 'nobody' } };
      const others = draft.world.unplugged.filter((id) => !nodes.includes(id));
      draft.world.unplugged = command.type === 'connect' ? others : [...others, ...nodes];
      return { nodes };
    }
    case 'network':
      if (!draft.world.labrpc) return { ignored: { code: 'needs-labrpc' } };
      draft.world.labrpc = {
        unreliable: command.unreliable ?? draft.world.labrpc.unreliable,
        reordering: command.reordering ?? draft.world.labrpc.reordering,
        longDelays: command.longDelays ?? draft.world.labrpc.longDelays,
        failed: draft.world.labrpc.failed,
      };
      return { nodes: [] };
    case 'partition':
      return applyPartition(draft, resolvePartitionSides(scope, command.sides), scope);
    case 'link':
      return changeLinkSettings(draft, command, scope);
    default:
      return setCut(draft, command, scope);
  }
}

/** Returns all ordered pairs of different processes from two sets, in both directions if `both`. */
export function directions(from: readonly NodeId[], to: readonly NodeId[], both: boolean): [NodeId, NodeId][] {
  const pairs: [NodeId, NodeId][] = [];
  for (const a of from) {
    for (const b of to) {
      if (a === b) continue;
      pairs.push([a, b]);
      if (both) pairs.push([b, a]);
    }
  }
  return pairs;
}

function setCut(
  draft: WorldDraft,
  command: Extract<Command, { type: 'cut' | 'mend' }>,
  scope: SelectorScope,
): CommandOutcome {
  const [from, to] = resolveLinkEnds(scope, command);
  const pairs = directions(from, to, command.both);
  if (pairs.length === 0) return { ignored: { code: 'no-link-matches' } };
  change(draft, pairs, (rule) => withCut(rule, command.type === 'cut'));
  return { nodes: [...new Set([...from, ...to])] };
}

/** A literal, not a spread, so that all rules have one shape in V8. Every message reads a rule. */
const withCut = ({ latency, loss, duplicate }: LinkRule, cut: boolean): CopyOf<LinkRule> => ({
  cut,
  loss,
  duplicate,
  latency,
});

function change(draft: WorldDraft, pairs: readonly [NodeId, NodeId][], edit: (rule: LinkRule) => LinkRule): void {
  const links = { ...draft.world.links };
  for (const [a, b] of pairs) links[linkId(a, b)] = edit(links[linkId(a, b)] ?? draft.world.link);
  draft.world.links = links;
}

function changeLinkSettings(
  draft: WorldDraft,
  command: Extract<Command, { type: 'link' }>,
  scope: SelectorScope,
): CommandOutcome {
  const edit = (rule: LinkRule): LinkRule => ({
    cut: rule.cut,
    loss: command.loss ?? rule.loss,
    duplicate: command.duplicate ?? rule.duplicate,
    latency: command.latency ?? rule.latency,
  });
  const isAll = (side: typeof command.from) => side.length === 1 && side[0]?.kind === 'all';
  if (isAll(command.from) && isAll(command.to)) {
    draft.world.link = edit(draft.world.link);
    draft.world.links = Object.fromEntries(Object.entries(draft.world.links).map(([id, rule]) => [id, edit(rule)]));
    return { nodes: [] };
  }
  const [from, to] = resolveLinkEnds(scope, command);
  const pairs = directions(from, to, command.both);
  if (pairs.length === 0) return { ignored: { code: 'no-link-matches' } };
  change(draft, pairs, edit);
  return { nodes: [...new Set([...from, ...to])] };
}

/** Cuts all links between sides and mends those within a side. A clerk on no side reaches everyone. */
function applyPartition(
  draft: WorldDraft,
  sides: readonly (readonly NodeId[])[],
  scope: SelectorScope,
): CommandOutcome {
  const sideOf = (id: NodeId) => sides.findIndex((side) => side.includes(id));
  const links = { ...draft.world.links };
  for (const a of scope.nodes) {
    for (const b of scope.nodes) {
      if (a === b) continue;
      const [sideA, sideB] = [sideOf(a.id), sideOf(b.id)];
      const free = (a.kind === 'clerk' && sideA < 0) || (b.kind === 'clerk' && sideB < 0);
      const rule = draft.world.links[linkId(a.id, b.id)] ?? draft.world.link;
      const cut = !free && sideA !== sideB;
      if (rule.cut !== cut) links[linkId(a.id, b.id)] = withCut(rule, cut);
    }
  }
  draft.world.links = links;
  return { nodes: sides.flat() };
}

/** Returns null if a partition makes just the sides that it lists, and several of them. */
export function findPartitionCaveat(scope: SelectorScope, written: readonly SelectorList[]): PartitionCaveat | null {
  const sides = resolvePartitionSides(scope, written).map((side) => withoutHiddenSpares(scope, side, (id) => id));
  if (sides.filter((side) => side.length > 0).length < 2) return { kind: 'no-cut' };
  const nodes = sides[written.length];
  if (nodes) return { kind: 'no-side', nodes };
  const namedTwice = written.flatMap((side, i) => {
    const names = side.filter(({ kind }) => kind === 'id' || kind === 'name' || kind.endsWith('leader'));
    return resolveSelection(scope, names).filter((id) => !sides[i]?.includes(id));
  });
  return namedTwice.length > 0 ? { kind: 'two-sides', nodes: namedTwice } : null;
}
