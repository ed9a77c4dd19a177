// Random faults for somebody's cluster: of links and servers, and of single messages.
import { between } from '../engine/base/rand.ts';
import type { Command, FaultKind, Nemesis, Selection } from '../model/command.ts';
import type { NodeId } from '../model/ids.ts';
import { type Actor, actorOn } from './actor.ts';
import type { Activity } from './agenda.ts';
import type { Cluster } from './cluster.ts';
import type { MessageFault } from './network.ts';
import { scenariosName } from './protocol.ts';
import { byId, some } from './selectors.ts';

const REST: Selection = [{ kind: 'rest' }];

/** One fault at a time, for as long as `goesOn`. Half of the times that one ends, the next begins at once. */
export function* nemesis(cluster: Cluster, { every, kinds }: Nemesis, goesOn: () => boolean): Activity {
  const actor = actorOn(cluster, 'nemesis');
  const faults = kinds.filter((kind) => kind !== 'heal');
  let cure: Command | null = null;
  for (;;) {
    yield between(actor.draw(), every[0], every[1]);
    const isDue: boolean = goesOn() && (!cure || actor.draw() % 2 === 0);
    const kind: FaultKind | undefined = isDue ? some(faults, 1, actor.draw)[0] : undefined;
    const both: readonly Command[] = kind ? faultOf(kind, actor) : [];
    const [fault] = both;
    // A partition replaces the one before it.
    if (cure && !(cure.type === 'heal' && fault?.type === 'partition')) actor.act(cure);
    yield 0;
    if (fault) actor.act(fault);
    cure = both[1] ?? null;
    if (!goesOn() && !cure) return;
  }
}

/** A fault and its cure. Most hit the leader, because most bugs show when the leader changes. */
function faultOf(kind: FaultKind, { look, draw }: Actor): readonly [Command, Command] {
  const { servers, leader } = look();
  const first = leader !== null && draw() % 3 > 0 ? leader : (some(servers, 1, draw)[0] as NodeId);
  const others = some(
    servers.filter((id) => id !== first),
    servers.length,
    draw,
  ).map(byId);
  const nodes = [byId(first)];
  if (kind === 'pause')
    return [
      { type: 'pause', nodes },
      { type: 'resume', nodes },
    ];
  if (kind === 'crash' || kind === 'restart')
    return [
      { type: 'crash', nodes },
      { type: 'restart', nodes },
    ];
  const heal = { type: 'heal' } as const;
  if (kind === 'partition') {
    const companions = draw() % Math.max(1, Math.floor((servers.length - 1) / 2));
    return [{ type: 'partition', sides: [[...nodes, ...others.slice(0, companions)], REST] }, heal];
  }
  const peers = draw() % 2 === 0 ? others : others.slice(0, 1);
  const [from, to] = draw() % 2 === 0 ? [nodes, peers] : [peers, nodes];
  return [{ type: 'cut', from, to, both: peers.length === 1 && draw() % 2 === 0 }, heal];
}

/** In ms: the longest pause between two faults of messages, and the longest delay. A delay may outlast a short election timeout. */
const LONGEST = { pause: 300, delay: 1500 };
/** At most one of so many messages is hit. */
const SPARED = 8;

/** Faults of single messages, on the links that are in use. Each is a command, so that a run can be shrunk to those that matter. */
export function* messageFaults(
  cluster: Cluster,
  types: readonly MessageFault['type'][],
  goesOn: () => boolean,
): Activity {
  const { network, setup } = cluster;
  const { draw, act } = actorOn(cluster, 'messages');
  const select = (id: NodeId) => [byId(scenariosName(id, setup.servers))];
  let sent = 0;
  while (goesOn()) {
    const { count, latest } = network.traffic();
    const [[way], [type]] = [some(latest, 1, draw), some(types, 1, draw)];
    // Only Raft's own messages are duplicated, see network.ts.
    const isFair = way && type && !network.isAimedAt(way) && (type !== 'duplicate' || way.kind !== 'message');
    if (isFair && count >= sent + SPARED) {
      sent = count;
      const message = { next: way.kind, from: select(way.from), to: select(way.to) };
      act(type === 'delay' ? { type, message, by: between(draw(), 50, LONGEST.delay) } : { type, message });
    }
    yield between(draw(), 1, LONGEST.pause);
  }
}
