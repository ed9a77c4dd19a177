// The network between somebody's servers: it cuts links, and loses, delays and duplicates messages.

import { between, chance, rand } from '../engine/base/rand.ts';
import type { LinkRule, MessageKind } from '../model/command.ts';
import { linkId, type NodeId } from '../model/ids.ts';
import { numberOf } from '../recordings/import/cast.ts';
import { requestNameOf } from '../recordings/import/oneWay.ts';
import type { Agenda } from './agenda.ts';
import type { Message } from './protocol.ts';
import { createOpenRequests, type RaftMessage, raftMessageIn } from './raftMessage.ts';
import type { Server } from './server.ts';
import type { TraceWriter } from './traceWriter.ts';

/** Messages of one kind in one direction. */
export interface Way {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: MessageKind;
}

export type MessageFault = { readonly type: 'drop' | 'duplicate' } | { readonly type: 'delay'; readonly by: number };

export interface Network {
  /** `from` is the process that wrote the message, whatever its `src` says. */
  readonly send: (from: NodeId, message: Message) => void;
  readonly change: (from: NodeId, to: NodeId, change: Partial<LinkRule>) => void;
  /** Applies a fault to the first such message that is on its way, or else to the next that is sent. */
  readonly hit: (ways: readonly Way[], fault: MessageFault) => void;
  /** Whether a fault is still waiting for such a message. */
  readonly isAimedAt: (way: Way) => boolean;
  /** Makes all links as they were at the start. */
  readonly repair: () => void;
  /** How many messages were sent, and the ways of the last few. */
  readonly traffic: () => { readonly count: number; readonly latest: readonly Way[] };
  /** The server that has sent AppendEntries with the highest term. */
  readonly leader: () => NodeId | null;
}

export interface NetworkSettings {
  readonly seed: number;
  readonly link: LinkRule;
  /** Latencies have an exponential distribution, with the mean of a link's range. */
  readonly isExponential: boolean;
}

interface Flight extends Way {
  readonly id: number;
  readonly message: Message;
  /** Its `send` line. */
  readonly line: Readonly<Record<string, unknown>>;
  readonly raft: RaftMessage | null;
  arrivesAt: number;
}

const LATEST = 8;

/** `nextId` numbers the messages of the trace. */
export function createNetwork(
  { seed, link, isExponential }: NetworkSettings,
  servers: ReadonlyMap<NodeId, Server>,
  agenda: Agenda,
  trace: TraceWriter,
  nextId: () => number,
): Network {
  const rules = new Map<string, LinkRule>();
  const flying = new Set<Flight>();
  let aimed: { readonly ways: readonly Way[]; readonly fault: MessageFault }[] = [];
  const requests = createOpenRequests();
  const traffic = { count: 0, latest: [] as Way[] };
  const leader = { id: null as NodeId | null, term: -1 };
  const burst = { at: -1, counts: new Map<string, number>() };
  const ruleOf = (from: NodeId, to: NodeId) => rules.get(linkId(from, to)) ?? link;

  /** A draw depends on the link and the time alone, so that leaving out one message doesn't change what happens to the others. */
  function draws(from: NodeId, to: NodeId): (purpose: string) => number {
    const [at, way] = [Math.floor(agenda.now()), linkId(from, to)];
    if (at !== burst.at) Object.assign(burst, { at, counts: new Map() });
    const count = (burst.counts.get(way) ?? 0) + 1;
    burst.counts.set(way, count);
    return (purpose) => rand(seed, purpose, way, at, count);
  }

  /** At least 1 ms, so that two servers that answer each other can't stop virtual time. */
  function latencyOf([least, most]: LinkRule['latency'], draw: number): number {
    const exponential = (-Math.log(1 - draw / 2 ** 32) * (least + most)) / 2;
    return Math.max(1, isExponential ? Math.round(exponential) : between(draw, least, most));
  }

  function takeOff(flight: Omit<Flight, 'id' | 'arrivesAt'>, draw: (purpose: string) => number): Flight {
    const flown = { ...flight, id: nextId(), arrivesAt: 0 };
    trace.write('send', { id: flown.id, ...flight.line });
    flying.add(flown);
    landAt(flown, agenda.now() + latencyOf(ruleOf(flight.from, flight.to).latency, draw('latency')));
    return flown;
  }

  function landAt(flight: Flight, time: number): void {
    flight.arrivesAt = time;
    agenda.at(time, () => flight.arrivesAt === time && flying.has(flight) && land(flight));
  }

  function land(flight: Flight): void {
    const { id, from, to, message, raft } = flight;
    const server = servers.get(to);
    if (ruleOf(from, to).cut || !server?.isUp()) return lose(flight);
    flying.delete(flight);
    server.hand(message, () => {
      trace.write('recv', { id });
      if (raft && !raft.isReply) requests.add({ id, from, to, kind: raft.kind, message });
    });
  }

  function lose(flight: Flight): void {
    if (flying.delete(flight)) trace.write('back', { id: flight.id, ok: false });
  }

  function apply(flight: Flight, fault: MessageFault): void {
    if (fault.type === 'delay') landAt(flight, flight.arrivesAt + fault.by);
    else if (fault.type === 'drop') lose(flight);
    else takeOff({ ...flight, line: { copy: flight.id } }, draws(flight.from, flight.to));
  }

  function send(from: NodeId, message: Message): void {
    const { dest: to, body } = message;
    const request = requests.take(from, message);
    const raft = raftMessageIn(body, request?.kind);
    const kind = raft ? (`${raft.kind}${raft.isReply ? 'Reply' : ''}` as MessageKind) : 'message';
    if (kind === 'AppendEntries' && (raft?.term ?? 0) >= leader.term)
      Object.assign(leader, { id: from, term: raft?.term });
    // In a trace, a reply shows by `answers`, or else by its name.
    const needsName = raft?.isReply && !request && requestNameOf(raft.name) === null;
    const content = raft
      ? {
          m: needsName ? `${raft.kind} reply` : raft.name,
          args: trace.fieldsOf(raft.fields, kind === 'AppendEntries'),
          answers: request?.id,
        }
      : { m: String(body.type), args: body, service: true };
    const line = { from: numberOf(from), to: numberOf(to), ...content };
    const [draw, rule] = [draws(from, to), ruleOf(from, to)];
    const flight = takeOff({ from, to, kind, message, line, raft }, draw);
    // A message to itself, such as a timer's, doesn't cross the network.
    if (from === to) return;
    traffic.count++;
    traffic.latest = [...traffic.latest.slice(1 - LATEST), { from, to, kind }];
    const waiting = aimed.find(({ ways }) => ways.some((way) => goes(flight, way)));
    if (waiting) {
      aimed = aimed.filter((one) => one !== waiting);
      apply(flight, waiting.fault);
    }
    // Maelstrom never duplicates. So a program may rely on it that a request which it passes on arrives at most once.
    if (raft && chance(draw('duplicate'), rule.duplicate)) apply(flight, { type: 'duplicate' });
    if (rule.cut || chance(draw('loss'), rule.loss)) lose(flight);
  }

  function change(from: NodeId, to: NodeId, news: Partial<LinkRule>): void {
    const [old, rule] = [ruleOf(from, to), { ...ruleOf(from, to), ...news }];
    if (from === to) return;
    rules.set(linkId(from, to), rule);
    if (rule.cut !== old.cut) trace.write('link', { from: numberOf(from), to: numberOf(to), up: !rule.cut });
  }

  return {
    send,
    change,
    hit(ways, fault) {
      const fitting = [...flying].filter((flight) => ways.some((way) => goes(flight, way)));
      const [first] = fitting.sort((a, b) => a.arrivesAt - b.arrivesAt);
      if (first) apply(first, fault);
      else aimed.push({ ways, fault });
    },
    isAimedAt: ({ from, to, kind }) =>
      aimed.some(({ ways }) => ways.some((way) => way.from === from && way.to === to && way.kind === kind)),
    repair() {
      aimed = [];
      for (const from of servers.keys())
        for (const to of servers.keys()) change(from, to, { ...link, loss: 0, duplicate: 0 });
    },
    traffic: () => traffic,
    leader: () => leader.id,
  };
}

const goes = (flight: Flight, { from, to, kind }: Way): boolean =>
  flight.from === from &&
  flight.to === to &&
  (kind === 'message' || kind === flight.kind || (kind === 'heartbeat' && isHeartbeat(flight)));

const isHeartbeat = ({ kind, raft }: Flight): boolean =>
  kind === 'AppendEntries' && !Object.values(raft?.fields ?? {}).some((one) => Array.isArray(one) && one.length > 0);
