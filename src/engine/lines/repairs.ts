// Finds the commands that were meant, when `heal`, `mend` or `connect` has changed nothing and another fault remains.

import type { LinkId, NodeId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import type { Command, SelectorList } from '../../model/scenario/command.ts';
import type { World } from '../../model/world.ts';
import { named } from '../world/settledCommand.ts';
import type { Faults } from './faults.ts';

type Repair = Pick<EventOf<'CommandPerformed'>, 'command' | 'nodes'>;

/** `heal` is about all links, `mend` about those between `nodes`, and `connect` about all links of `nodes`. */
export interface RepairScope {
  readonly type: Repair['command']['type'];
  readonly nodes: readonly NodeId[];
}

const faultCount = ({ links, unplugged }: World): number =>
  Object.values(links).filter(({ cut }) => cut).length + unplugged.length;

export const isRepair = ({ type }: Repair['command']): boolean =>
  type === 'heal' || type === 'mend' || type === 'connect';

export const repairsNothing = ({ command }: Repair, before: World, after: World): boolean =>
  isRepair(command) && faultCount(before) === faultCount(after);

const ALL: SelectorList = [{ kind: 'all' }];

type LinkEnds = { readonly from: SelectorList; readonly to: SelectorList; readonly both: boolean };

/** Selects the links exactly if they join two processes. Otherwise it selects all links that the repair is about. */
function selectLinks(links: readonly LinkId[], { type, nodes }: RepairScope): LinkEnds {
  const [from, to, third] = new Set(links.flatMap((link) => link.split('>')));
  if (from && to && !third) return { from: named([from]), to: named([to]), both: links.length > 1 };
  return { from: type === 'heal' ? ALL : named(nodes), to: type === 'mend' ? named(nodes) : ALL, both: true };
}

const setLoss = (ends: LinkEnds, loss: number): Command => ({
  type: 'link',
  ...ends,
  loss,
  duplicate: null,
  latency: null,
});

/** Returns the commands that end all faults in a repair's scope. */
export function neededRepairs(scope: RepairScope, faults: Faults): Command[] {
  const { type, nodes } = scope;
  const isNamed = (id: NodeId): boolean => type === 'heal' || nodes.includes(id);
  const isMeant = (link: LinkId): boolean =>
    type === 'mend' ? link.split('>').every(isNamed) : link.split('>').some(isNamed);
  const cuts = faults.cuts.filter(isMeant);
  const unplugged = faults.unplugged.filter(isNamed);
  const lossy = faults.lossy.filter(isMeant);
  const down = nodes.filter((id) => faults.down.includes(id));
  const paused = nodes.filter((id) => faults.paused.includes(id));

  const commands: Command[] = [];
  const mayHealAll = type !== 'mend' && cuts.length === faults.cuts.length && faults.unplugged.length === 0;
  if (cuts.length > 0) commands.push(mayHealAll ? { type: 'heal' } : { type: 'mend', ...selectLinks(cuts, scope) });
  if (unplugged.length > 0) commands.push({ type: 'connect', nodes: named(unplugged) });
  if (faults.losesAll) commands.push(setLoss({ from: ALL, to: ALL, both: true }, 0));
  if (lossy.length > 0) commands.push(setLoss(selectLinks(lossy, scope), faults.usualLoss));
  if (down.length > 0) commands.push({ type: 'restart', nodes: named(down) });
  if (paused.length > 0) commands.push({ type: 'resume', nodes: named(paused) });
  return commands;
}
