// For tests: finds out what could happen in a world, by sending messages through the engine in a copy of it.
import { deliverEnvelope } from '../../engine/world/deliver.ts';
import { beginDraft } from '../../engine/world/draft.ts';
import { runProcess } from '../../engine/world/runProcess.ts';
import type { Message } from '../../model/network/message.ts';
import { type Node, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { isQuorum, leads, voterLists } from './storyFacts.fixture.ts';

/** A link that loses so many messages in a row carries none. */
const PROBES = 100;

const heartbeat = (leaderId: string, term: number): Message => ({
  type: 'AppendEntries',
  term,
  leaderId,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  refusals: 0,
});

/** Sends a message in a copy of the world, in which the receiver has the given health. */
function send(world: World, from: string, to: string, health: Node['health'], message: Message) {
  const nodes = world.nodes.map((node) => (node.id === to ? { ...node, health } : node));
  const draft = beginDraft({ ...world, nodes }, world.now, null);
  runProcess(draft, from, () => {
    draft.sends = [{ to, message, cause: null }];
  });
  return draft;
}

/** Whether the network gets a message into the receiver's inbox, whatever the health of the two. */
export function carries(world: World, from: string, to: string): boolean {
  const draft = send(world, from, to, 'paused', heartbeat(from, 0));
  const [envelope] = draft.posted;
  for (let n = 1; envelope && n <= PROBES; n++) {
    deliverEnvelope(draft, { ...envelope, n }, false);
    if (draft.events.at(-1)?.type === 'MessageHeld') return true;
  }
  return false;
}

/** Returns the other running voters that get the server's messages. */
export const listeners = (world: World, server: ServerNode): string[] =>
  [...new Set(voterLists(server).flat())].filter(
    (id) => id !== server.id && nodeOf(world, id)?.health === 'up' && carries(world, server.id, id),
  );

/** Returns those of the listeners whose answers arrive. */
export const answerers = (world: World, server: ServerNode): string[] =>
  listeners(world, server).filter((id) => carries(world, id, server.id));

export const getsQuorum = (world: World, server: ServerNode): boolean =>
  isQuorum(server, [server.id, ...answerers(world, server)]);

/** Whether the server is a leader that a majority would follow, if they ran and got its heartbeat. */
export function wouldBeFollowed(world: World, server: ServerNode): boolean {
  const follows = (id: string): boolean => {
    const draft = send(world, server.id, id, 'up', heartbeat(server.id, server.raft.currentTerm));
    const sent = draft.events.find((event) => 'envelope' in event);
    deliverEnvelope(draft, sent!.envelope, true);
    return (nodeOf(draft.world, id) as ServerNode).raft.currentTerm === server.raft.currentTerm;
  };
  const group = serversOf(world)
    .filter((other) => other.group === server.group)
    .map(({ id }) => id);
  return (
    leads(server) &&
    isQuorum(
      server,
      group.filter((id) => id === server.id || follows(id)),
    )
  );
}
