// The network between the servers of a user's cluster. It cuts links, and drops, delays and duplicates messages.

import { chance, rand, randomInRange } from '../../engine/base/rand.ts';
import { linkId, type NodeId } from '../../model/base/ids.ts';
import { TOTAL_LOSS } from '../../model/network/reach.ts';
import type { LinkRule, ScriptMessageKind } from '../../model/scenario/command.ts';
import { requestNameForReply } from '../importers/matchReplies.ts';
import { recordedServerNumber } from '../importers/participants.ts';
import type { MaelstromMessage } from './protocol.ts';
import { createOpenRequests, type RecognizedRaftMessage, recognizeRaftMessage } from './raftMessage.ts';
import type { Scheduler } from './scheduler.ts';
import type { ProgramServer } from './server.ts';
import type { RunTraceWriter } from './traceWriter.ts';

/** A sender, a receiver and a kind of message. */
export interface MessageRoute {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: ScriptMessageKind;
}

export type MessageFault = { readonly type: 'drop' | 'duplicate' } | { readonly type: 'delay'; readonly by: number };

export interface ClusterNetwork {
  /** `from` is the process that really wrote the message. The message's `src` field is ignored. */
  readonly send: (from: NodeId, message: MaelstromMessage) => void;
  readonly change: (from: NodeId, to: NodeId, change: Partial<LinkRule>) => void;
  /** Applies a fault to the first matching message in flight, or else to the next matching message sent. */
  readonly injectFault: (routes: readonly MessageRoute[], fault: MessageFault) => void;
  /** Whether a fault is still waiting for a message on this route. */
  readonly hasPendingFault: (route: MessageRoute) => boolean;
  /** Restores every link, with no loss or duplication, and drops pending faults. */
  readonly repair: () => void;
  /** Returns the number of messages sent and the routes of the last few. */
  readonly traffic: () => { readonly count: number; readonly latest: readonly MessageRoute[] };
  /** Returns the server that has sent AppendEntries with the highest term. */
  readonly leader: () => NodeId | null;
  /** Whether messages can pass between two servers in both directions. */
  readonly canExchange: (a: NodeId, b: NodeId) => boolean;
}

export interface NetworkSettings {
  readonly seed: number;
  readonly link: LinkRule;
  /** If true, latencies follow an exponential distribution whose mean is the middle of the link's range. */
  readonly isExponential: boolean;
}

interface InFlightMessage extends MessageRoute {
  readonly id: number;
  readonly message: MaelstromMessage;
  /** The fields of the message's `send` line in the trace. */
  readonly line: Readonly<Record<string, unknown>>;
  readonly raft: RecognizedRaftMessage | null;
  arrivesAt: number;
}

const RECENT_ROUTE_COUNT = 8;

/** `nextId` numbers the messages of the trace. */
export function createClusterNetwork(
  { seed, link, isExponential }: NetworkSettings,
  servers: ReadonlyMap<NodeId, ProgramServer>,
  scheduler: Scheduler,
  trace: RunTraceWriter,
  nextId: () => number,
): ClusterNetwork {
  const rules = new Map<string, LinkRule>();
  const flying = new Set<InFlightMessage>();
  let pendingFaults: { readonly ways: readonly MessageRoute[]; readonly fault: MessageFault }[] = [];
  const requests = createOpenRequests();
  const traffic = { count: 0, latest: [] as MessageRoute[] };
  const leader = { id: null as NodeId | null, term: -1 };
  const burst = { at: -1, counts: new Map<string, number>() };
  const ruleOf = (from: NodeId, to: NodeId) => rules.get(linkId(from, to)) ?? link;

  /** Random numbers depend only on the link and the time, so removing one message doesn't affect the others. */
  function draws(from: NodeId, to: NodeId): (purpose: string) => number {
    const [at, route] = [Math.floor(scheduler.now()), linkId(from, to)];
    if (at !== burst.at) Object.assign(burst, { at, counts: new Map() });
    const count = (burst.counts.get(route) ?? 0) + 1;
    burst.counts.set(route, count);
    return (purpose) => rand(seed, purpose, route, at, count);
  }

  /** Returns at least 1 ms, so that two servers that keep answering each other can't stop virtual time. */
  function latencyOf([min, max]: LinkRule['latency'], draw: number): number {
    const exponential = (-Math.log(1 - draw / 2 ** 32) * (min + max)) / 2;
    return Math.max(1, isExponential ? Math.round(exponential) : randomInRange(draw, min, max));
  }

  function transmit(
    flight: Omit<InFlightMessage, 'id' | 'arrivesAt'>,
    draw: (purpose: string) => number,
  ): InFlightMessage {
    const flown = { ...flight, id: nextId(), arrivesAt: 0 };
    trace.write('send', { id: flown.id, ...flight.line });
    flying.add(flown);
    scheduleArrival(flown, scheduler.now() + latencyOf(ruleOf(flight.from, flight.to).latency, draw('latency')));
    return flown;
  }

  function scheduleArrival(flight: InFlightMessage, time: number): void {
    flight.arrivesAt = time;
    scheduler.at(time, () => flight.arrivesAt === time && flying.has(flight) && arrive(flight));
  }

  function arrive(flight: InFlightMessage): void {
    const { id, from, to, message, raft } = flight;
    const server = servers.get(to);
    if (ruleOf(from, to).cut || !server?.isUp()) return lose(flight);
    flying.delete(flight);
    server.deliver(message, () => {
      trace.write('recv', { id });
      if (raft && !raft.isReply) requests.add({ id, from, to, kind: raft.kind, message });
    });
  }

  function lose(flight: InFlightMessage): void {
    if (flying.delete(flight)) trace.write('back', { id: flight.id, ok: false });
  }

  function apply(flight: InFlightMessage, fault: MessageFault): void {
    if (fault.type === 'delay') scheduleArrival(flight, flight.arrivesAt + fault.by);
    else if (fault.type === 'drop') lose(flight);
    else transmit({ ...flight, line: { copy: flight.id } }, draws(flight.from, flight.to));
  }

  function send(from: NodeId, message: MaelstromMessage): void {
    const { dest: to, body } = message;
    const request = requests.take(from, message);
    const raft = recognizeRaftMessage(body, request?.kind);
    const kind = raft ? (`${raft.kind}${raft.isReply ? 'Reply' : ''}` as ScriptMessageKind) : 'message';
    if (kind === 'AppendEntries' && (raft?.term ?? 0) >= leader.term)
      Object.assign(leader, { id: from, term: raft?.term });
    // The trace marks a reply by its `answers` field. If the request is unknown, the name must mark the reply.
    const needsName = raft?.isReply && !request && requestNameForReply(raft.name) === null;
    const content = raft
      ? {
          m: needsName ? `${raft.kind} reply` : raft.name,
          args: trace.fieldsOf(raft.fields, kind === 'AppendEntries'),
          answers: request?.id,
        }
      : { m: String(body.type), args: body, service: true };
    const line = { from: recordedServerNumber(from), to: recordedServerNumber(to), ...content };
    const [draw, rule] = [draws(from, to), ruleOf(from, to)];
    const flight = transmit({ from, to, kind, message, line, raft }, draw);
    // A message from a server to itself, such as a timer message, gets no faults.
    if (from === to) return;
    traffic.count++;
    traffic.latest = [...traffic.latest.slice(1 - RECENT_ROUTE_COUNT), { from, to, kind }];
    const waiting = pendingFaults.find(({ ways: routes }) => routes.some((route) => matchesRoute(flight, route)));
    if (waiting) {
      pendingFaults = pendingFaults.filter((one) => one !== waiting);
      apply(flight, waiting.fault);
    }
    // Duplicate only Raft messages. Maelstrom never duplicates, so programs may assume that a forwarded request arrives once.
    if (raft && chance(draw('duplicate'), rule.duplicate)) apply(flight, { type: 'duplicate' });
    if (rule.cut || chance(draw('loss'), rule.loss)) lose(flight);
  }

  function change(from: NodeId, to: NodeId, changes: Partial<LinkRule>): void {
    const [old, rule] = [ruleOf(from, to), { ...ruleOf(from, to), ...changes }];
    if (from === to) return;
    rules.set(linkId(from, to), rule);
    if (rule.cut !== old.cut)
      trace.write('link', { from: recordedServerNumber(from), to: recordedServerNumber(to), up: !rule.cut });
  }

  return {
    send,
    change,
    injectFault(routes, fault) {
      const fitting = [...flying].filter((flight) => routes.some((route) => matchesRoute(flight, route)));
      const [first] = fitting.sort((a, b) => a.arrivesAt - b.arrivesAt);
      if (first) apply(first, fault);
      else pendingFaults.push({ ways: routes, fault });
    },
    hasPendingFault: ({ from, to, kind }) =>
      pendingFaults.some(({ ways: routes }) =>
        routes.some((route) => route.from === from && route.to === to && route.kind === kind),
      ),
    repair() {
      pendingFaults = [];
      for (const from of servers.keys())
        for (const to of servers.keys()) change(from, to, { ...link, loss: 0, duplicate: 0 });
    },
    traffic: () => traffic,
    leader: () => leader.id,
    canExchange: (a, b) => [ruleOf(a, b), ruleOf(b, a)].every(({ cut, loss }) => !cut && loss < TOTAL_LOSS),
  };
}

const matchesRoute = (flight: InFlightMessage, { from, to, kind }: MessageRoute): boolean =>
  flight.from === from &&
  flight.to === to &&
  (kind === 'message' || kind === flight.kind || (kind === 'heartbeat' && isHeartbeat(flight)));

const isHeartbeat = ({ kind, raft }: InFlightMessage): boolean =>
  kind === 'AppendEntries' && !Object.values(raft?.fields ?? {}).some((one) => Array.isArray(one) && one.length > 0);
