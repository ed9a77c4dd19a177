// For tests: judges the English of a story's reasons by a run's worlds and raw events.

import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import type { Event } from '../../model/event.ts';
import type { Op } from '../../model/kv/kv.ts';
import { shardOf } from '../../model/kv/shard.ts';
import type { Envelope } from '../../model/network/message.ts';
import { clerksOf, nodeOf, type ServerNode, serversOf, type World } from '../../model/world.ts';
import { idsIn, leads, names, type ToldStep, voterLists } from './storyFacts.fixture.ts';
import { answerers, carries, getsQuorum, listeners, wouldBeFollowed } from './storyProbe.fixture.ts';

/** Judges a sentence about what held right after an action. */
export function isStandingTrue(world: World, text: string): boolean {
  const leaders = serversOf(world).filter(leads);
  const [working, all] = (text.match(/\d+/g) ?? []).map(Number);
  if (text.endsWith('workers ran.')) {
    const workers = world.nodes.filter(({ kind }) => kind === 'worker');
    return workers.length === all && workers.filter(({ health }) => health === 'up').length === working;
  }
  const isFollowed = (server: ServerNode) => wouldBeFollowed(world, server);
  if (text.includes(' groups ')) {
    const able = leaders.filter((server) => server.health === 'up' && getsQuorum(world, server) && isFollowed(server));
    const countStores = (servers: readonly ServerNode[]) =>
      new Set(servers.filter(({ machine }) => machine.kind === 'shardKv').map(({ group }) => group)).size;
    const hasController = able.some(({ machine }) => machine.kind !== 'shardKv');
    return (
      countStores(able) === working &&
      countStores(serversOf(world)) === all &&
      hasController !== text.endsWith('had none.')
    );
  }
  if (text === 'No server led.') return !leaders.some(isFollowed);
  const leader = leaders.find(({ id }) => id === idsIn(text)[0]);
  if (!leader || !isFollowed(leader)) return false;
  if (text.includes('send nothing')) return leader.health === 'paused';
  const reached = [leader.id, ...answerers(world, leader)];
  if (text.includes('every voter'))
    return voterLists(leader)
      .flat()
      .every((id) => reached.includes(id));
  if (text.includes('reach a majority')) return names(text, reached) && getsQuorum(world, leader);
  return isMinorityTrue(world, leader, text);
}

/** The text names the leader, and either all voters that get its messages, or all whose answers arrive. */
const isMinorityTrue = (world: World, leader: ServerNode, text: string): boolean =>
  names(text, [leader.id, ...(text.includes('answer') ? answerers : listeners)(world, leader)]) &&
  !getsQuorum(world, leader);

/** Judges a sentence about where a request went, by a message that hasn't arrived in these steps. */
export function isAttemptTrue(steps: readonly ToldStep[], op: Op, sentence: string): boolean {
  const [server = '', client] = idsIn(sentence.replace(/“.*”/, ''));
  return steps.some(({ world, events }) =>
    events.some((event) => {
      if ((event.type !== 'MessageLost' && event.type !== 'MessageHeld') || !('clientId' in op)) return false;
      const { from, to, message } = event.envelope;
      if (sentence.includes('whose answers'))
        return (
          message.type === 'ClerkReply' &&
          message.requestId === op.requestId &&
          from === server &&
          to === client &&
          !carries(world, from, to)
        );
      if (
        message.type !== 'ClerkRequest' ||
        from !== op.clientId ||
        message.op.requestId !== op.requestId ||
        to !== server
      )
        return false;
      if (sentence.endsWith('couldn’t reach.')) return from === client && !carries(world, from, to);
      if (sentence.endsWith('was paused.')) return event.type === 'MessageHeld';
      // A restart crashes and starts a server in one step.
      const hasCrashed = events.some((other) => other.type === 'NodeCrashed' && other.node === to);
      return sentence.endsWith('had crashed.') && (hasCrashed || nodeOf(world, to)?.health === 'down');
    }),
  );
}

/** Judges a sentence about why a request has waited. */
export function isWaitTrue(world: World, op: Op, sentence: string): boolean {
  const text = sentence.replace(/“.*”/, 'it');
  const [first = '', ...others] = idsIn(text);
  const clerk = clerksOf(world).find(({ id }) => 'clientId' in op && id === op.clientId);
  const pending = clerk?.pending;
  const servers = serversOf(world).filter(({ group }) => !pending || group === pending.group);
  const leaders = servers.filter((server) => wouldBeFollowed(world, server));
  const server = nodeOf(world, first) as ServerNode;
  const copies = servers.flatMap(({ raft }) => toArray(raft.log.entries).filter((one) => isEqual(one.op, op)));
  if (text.includes('couldn’t commit')) {
    const ledTerms = toArray(world.ghost.groups[server.group]!.terms);
    const terms = copies.map(({ term }) => term).filter((term) => ledTerms[term]?.leader === first);
    if (terms.length === 0) return false;
    if (text.endsWith('had crashed.')) return server.health === 'down';
    if (text.endsWith('was paused.')) return server.health === 'paused';
    const isLeader = server.raft.role.kind === 'leader' && server.raft.currentTerm === Math.max(...terms);
    if (text.endsWith('no longer led.')) return !isLeader;
    return isLeader && isMinorityTrue(world, server, text);
  }
  if (text.includes('for shard')) {
    const shard = Number(/shard (\d+)/.exec(text)?.[1]);
    const phases = Object.values(world.ghost.store.furthest).map(
      ({ machine }) => machine.kind === 'shardKv' && machine.shards[shard]?.phase,
    );
    return (
      'key' in op &&
      shardOf(op.key, world.setup.shards) === shard &&
      phases.some(Boolean) &&
      !phases.includes('serving')
    );
  }
  if (text.startsWith('No log had')) return copies.length === 0;
  if (text.startsWith('Another entry')) {
    const committed = toArray(Object.values(world.ghost.groups)[0]!.committed)[Number(/\d+/.exec(text)) - 1];
    return committed !== undefined && !isEqual(committed.entry.op, op);
  }
  if (text.endsWith('its own term.'))
    return leaders.includes(server) && copies.some(({ term }) => term < server.raft.currentTerm);
  if (text.includes('could confirm')) return op.type === 'get' && leads(server) && !getsQuorum(world, server);
  if (text.endsWith('had crashed.')) return server.health === 'down';
  if (text.endsWith('was paused.'))
    return server.health === 'paused' && (first === clerk?.id || leaders.includes(server));
  const isLater = pending && 'requestId' in op && pending.op.requestId < op.requestId;
  if (text.includes('an earlier request')) return Boolean(isLater);
  if (text.includes('stopped waiting')) return !isLater && !isEqual(pending?.op, op);
  if (/no server led|had no leader/.test(text)) return leaders.length === 0;
  const [, answerer = '', asker = ''] = /because (\w+)’s answers couldn’t reach (\w+)/.exec(text) ?? [];
  if (answerer) return carries(world, asker, answerer) && !carries(world, answerer, asker);
  if (text.includes('cut off'))
    return leaders.some(({ id }) => id === others[0] && !(carries(world, first, id) && carries(world, id, first)));
  return text.includes('only for') && pending?.via === first && leaders.some(({ id }) => id !== first);
}

export const arrivals = (events: readonly Event[]): Envelope[] =>
  events.flatMap((one) => (one.type === 'MessageDelivered' ? one.envelope : []));

/** Whether the client had to send a request again. Being sent on by a server that hasn't appended it doesn't count. */
export function wasSentAgain(events: readonly Event[], op: Op): boolean {
  if (!('clientId' in op)) return false;
  const appended = events.findIndex((one) => one.type === 'EntryProposed' && isEqual(one.entry.op, op));
  return events.some(
    (one, i) =>
      one.type === 'OperationRetried' &&
      one.clerk === op.clientId &&
      one.requestId === op.requestId &&
      (['no-answer', 'call-failed'].includes(one.reason) ||
        (one.reason === 'not-leader' && appended >= 0 && appended < i)),
  );
}

/** Whether `id` has missed or refused entries of a leader since that one's election. Getting them as usual is no catching up. */
export function hasLagged(events: readonly Event[], id: string, leader: string | undefined): boolean {
  const won = events.findLastIndex((one) => one.type === 'BecameLeader' && one.node === leader);
  return events.slice(won + 1).some((one) => {
    if (one.type === 'AppendRefused' || one.type === 'SnapshotInstalled')
      return one.node === id && one.leader === (leader ?? one.leader);
    if (one.type !== 'MessageLost' && one.type !== 'MessageHeld') return false;
    const { from, to, message } = one.envelope;
    const hasEntries =
      message.type === 'InstallSnapshot' || (message.type === 'AppendEntries' && message.entries.length > 0);
    return to === id && from === (leader ?? from) && hasEntries;
  });
}
