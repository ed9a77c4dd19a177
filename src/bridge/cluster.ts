// Somebody's program as a cluster: its servers, the network between them, its clients, and the commands that act on them.
import type { Command, KvCall, LinkRule, Selection } from '../model/command.ts';
import type { NodeId, Tick } from '../model/ids.ts';
import type { Trouble } from '../model/program.ts';
import type { Setup } from '../model/setup.ts';
import { type Agenda, createAgenda } from './agenda.ts';
import { type Clients, createClients } from './clients.ts';
import { createNetwork, type Network } from './network.ts';
import type { Launch } from './program.ts';
import { type Message, programsName } from './protocol.ts';
import { idsIn } from './selectors.ts';
import { createServer, type Server } from './server.ts';
import { createTraceWriter, type TraceWriter } from './traceWriter.ts';

/** A command that names its processes by their ids in a scenario, and when it was given. */
export interface Deed {
  readonly at: Tick;
  readonly command: Command;
}

export interface ClusterSettings {
  readonly setup: Setup;
  readonly isVirtual: boolean;
  readonly isExponential: boolean;
  readonly hasRestarts: boolean;
}

export interface Cluster {
  readonly setup: Setup;
  readonly agenda: Agenda;
  readonly trace: TraceWriter;
  /** By the program's names. */
  readonly servers: ReadonlyMap<NodeId, Server>;
  readonly network: Network;
  readonly clients: Clients;
  /** Carries out a command that names its processes by id. */
  readonly perform: (command: Command) => void;
  /** All that `perform` was given. As a script, they make the same run. */
  readonly deeds: readonly Deed[];
  /** Ends the run. Only the first trouble counts. */
  readonly fail: (trouble: Trouble) => void;
  readonly trouble: () => Trouble | null;
}

const LARGEST_TRACE_MB = 64;

export function createCluster(
  launch: Launch,
  { setup, isVirtual, isExponential, hasRestarts }: ClusterSettings,
): Cluster {
  const { seed, latency, loss, duplicate } = setup;
  const agenda = createAgenda(isVirtual);
  const trace = createTraceWriter(agenda.now);
  const ids = Array.from({ length: setup.servers }, (_, n) => `n${n}`);
  const servers = new Map<NodeId, Server>();
  let messages = 0;
  const nextId = () => ++messages;
  const link = { cut: false, latency, loss, duplicate };
  const network = createNetwork({ seed, link, isExponential }, servers, agenda, trace, nextId);
  // As in Maelstrom: a second, or ten times the mean latency.
  const clients = createClients(Math.max(1000, 5 * (latency[0] + latency[1])), servers, agenda, trace, nextId);
  const deeds: Deed[] = [];
  let trouble: Trouble | null = null;

  function fail(what: Trouble): void {
    trouble ??= what;
    agenda.stop();
  }

  function send(from: NodeId, message: Message): boolean {
    if (trace.size() > LARGEST_TRACE_MB * 2 ** 20)
      fail({ code: 'trace-full', megabytes: LARGEST_TRACE_MB, at: agenda.now() });
    else if (servers.has(message.dest)) network.send(from, message);
    else if (/^c\d+$/.test(message.dest)) clients.receive(from, message);
    else return false;
    return true;
  }

  for (const id of ids)
    servers.set(id, createServer(id, { launch, ids, seed, isVirtual, hasRestarts, agenda, trace, send, fail }));

  function perform(command: Command): void {
    deeds.push({ at: Math.floor(agenda.now()), command });
    carryOut(cluster, command);
  }

  const cluster = { setup, agenda, trace, servers, network, clients, perform, deeds, fail, trouble: () => trouble };
  return cluster;
}

function carryOut({ setup, servers, network, clients }: Cluster, command: Command): void {
  const all = [...servers.keys()];
  const named = (selection: Selection) => idsIn(selection).map((id) => programsName(id, setup.servers));
  const change = (from: readonly NodeId[], to: readonly NodeId[], both: boolean, news: Partial<LinkRule>) => {
    for (const a of from) for (const b of to) network.change(a, b, news);
    if (both) change(to, from, false, news);
  };
  switch (command.type) {
    case 'call':
      for (const via of named(command.via ? [command.via] : []))
        for (const client of named([command.clerk])) clients.call(client, command.call as KvCall, via);
      return;
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      for (const server of named(command.nodes).flatMap((id) => servers.get(id) ?? [])) {
        if (command.type === 'pause' || command.type === 'resume') server.pause(command.type === 'pause');
        else server.crash();
        if (command.type === 'restart') server.boot();
      }
      return;
    case 'cut':
    case 'mend':
      return change(named(command.from), named(command.to), command.both, { cut: command.type === 'cut' });
    case 'disconnect':
    case 'connect':
      return change(named(command.nodes), all, true, { cut: command.type === 'disconnect' });
    case 'heal':
      return change(all, all, false, { cut: false });
    case 'partition': {
      const sides = command.sides.map(named);
      for (const from of all)
        for (const to of all)
          network.change(from, to, { cut: !sides.some((side) => side.includes(from) && side.includes(to)) });
      return;
    }
    case 'link': {
      const { loss, duplicate, latency } = command;
      const news = {
        ...(loss !== null && { loss }),
        ...(duplicate !== null && { duplicate }),
        ...(latency && { latency }),
      };
      return change(named(command.from), named(command.to), command.both, news);
    }
    case 'drop':
    case 'duplicate':
    case 'delay': {
      if (typeof command.message === 'string') return;
      const { next: kind, from, to } = command.message;
      const ways = named(from).flatMap((a) => named(to).map((b) => ({ from: a, to: b, kind })));
      return network.hit(ways, command.type === 'delay' ? command : { type: command.type });
    }
    default:
      return;
  }
}
