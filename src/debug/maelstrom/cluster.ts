// Runs a user's program as a cluster: servers, network, clients, and the commands that act on them.

import type { NodeId, Tick } from '../../model/base/ids.ts';
import { majority } from '../../model/raft/quorum.ts';
import type { Command, KvCall, LinkRule, SelectorList } from '../../model/scenario/command.ts';
import { findCommandHit } from '../../model/scenario/faultCommands.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { createKvClients, type KvClients } from './clients.ts';
import { type ClusterNetwork, createClusterNetwork } from './network.ts';
import type { ProgramRunProblem } from './problems.ts';
import type { LaunchProgram } from './program.ts';
import { type MaelstromMessage, toMaelstromId } from './protocol.ts';
import { createScheduler, type Scheduler } from './scheduler.ts';
import { idsInSelection } from './selectors.ts';
import { createProgramServer, type ProgramServer } from './server.ts';
import { createRunTraceWriter, type RunTraceWriter } from './traceWriter.ts';

/** A command and the time at which it was given. The command names processes by their scenario ids. */
export interface TimedCommand {
  readonly at: Tick;
  readonly command: Command;
}

export interface ClusterSettings {
  readonly setup: Setup;
  readonly isVirtual: boolean;
  readonly isExponential: boolean;
  readonly hasRestarts: boolean;
}

export interface ProgramCluster {
  readonly setup: Setup;
  readonly scheduler: Scheduler;
  readonly trace: RunTraceWriter;
  /** The servers, keyed by their Maelstrom ids (n0, n1, ...). */
  readonly servers: ReadonlyMap<NodeId, ProgramServer>;
  readonly network: ClusterNetwork;
  readonly clients: KvClients;
  /** Carries out a command that names its processes by id. */
  readonly perform: (command: Command) => void;
  /** Returns the Maelstrom id of the server that led when a command last hit the leader. */
  readonly oldLeader: () => NodeId | null;
  /** Every command given to `perform`. Replayed as a script, these commands repeat the run. */
  readonly commands: readonly TimedCommand[];
  /** Stops the run with a problem. Only the first problem is kept. */
  readonly fail: (problem: ProgramRunProblem) => void;
  readonly problem: () => ProgramRunProblem | null;
}

const MAX_TRACE_MB = 64;

export function createProgramCluster(
  launch: LaunchProgram,
  { setup, isVirtual, isExponential, hasRestarts }: ClusterSettings,
): ProgramCluster {
  const { seed, latency, loss, duplicate } = setup;
  const scheduler = createScheduler(isVirtual);
  const trace = createRunTraceWriter(scheduler.now);
  const ids = Array.from({ length: setup.servers }, (_, n) => `n${n}`);
  const servers = new Map<NodeId, ProgramServer>();
  let messages = 0;
  const nextId = () => ++messages;
  const link = { cut: false, latency, loss, duplicate };
  const network = createClusterNetwork({ seed, link, isExponential }, servers, scheduler, trace, nextId);
  // The client timeout is Maelstrom's: one second, or ten times the mean latency if that is longer.
  const clients = createKvClients(Math.max(1000, 5 * (latency[0] + latency[1])), servers, scheduler, trace, nextId);
  const commands: TimedCommand[] = [];
  let problem: ProgramRunProblem | null = null;
  let oldLeader: NodeId | null = null;

  function fail(what: ProgramRunProblem): void {
    problem ??= what;
    scheduler.stop();
  }

  function send(from: NodeId, message: MaelstromMessage): boolean {
    if (trace.size() > MAX_TRACE_MB * 2 ** 20)
      fail({ code: 'trace-full', megabytes: MAX_TRACE_MB, at: scheduler.now() });
    else if (servers.has(message.dest)) network.send(from, message);
    else if (/^c\d+$/.test(message.dest)) clients.receive(from, message);
    else return false;
    return true;
  }

  for (const id of ids)
    servers.set(
      id,
      createProgramServer(id, { launch, ids, seed, isVirtual, hasRestarts, scheduler, trace, send, fail }),
    );

  function perform(command: Command): void {
    commands.push({ at: Math.floor(scheduler.now()), command });
    const leader = network.leader();
    const hit = findCommandHit(command, setup);
    if (leader === null || hit === null || !servers.get(leader)?.isUp()) return applyCommand(cluster, command);
    const reachedBefore = countReached(leader);
    applyCommand(cluster, command);
    const selected = 'nodes' in command ? idsInSelection(command.nodes ?? []) : [];
    const isSelected = selected.some((id) => toMaelstromId(id, setup.servers) === leader);
    const isCutOff = hit !== 'servers' && countReached(leader) < Math.min(reachedBefore, majority(ids.length));
    if (isSelected || isCutOff) oldLeader = leader;
  }

  /** Counts the running servers that exchange messages with one, including itself. */
  function countReached(server: NodeId): number {
    return ids.filter((id) => id === server || (servers.get(id)?.isUp() && network.canExchange(server, id))).length;
  }

  const cluster = {
    setup,
    scheduler,
    trace,
    servers,
    network,
    clients,
    perform,
    oldLeader: () => oldLeader,
    commands,
    fail,
    problem: () => problem,
  };
  return cluster;
}

function applyCommand({ setup, servers, network, clients }: ProgramCluster, command: Command): void {
  const all = [...servers.keys()];
  const named = (selection: SelectorList) => idsInSelection(selection).map((id) => toMaelstromId(id, setup.servers));
  const change = (from: readonly NodeId[], to: readonly NodeId[], both: boolean, changes: Partial<LinkRule>) => {
    for (const a of from) for (const b of to) network.change(a, b, changes);
    if (both) change(to, from, false, changes);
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
      const changes = {
        ...(loss !== null && { loss }),
        ...(duplicate !== null && { duplicate }),
        ...(latency && { latency }),
      };
      return change(named(command.from), named(command.to), command.both, changes);
    }
    case 'drop':
    case 'duplicate':
    case 'delay': {
      if (typeof command.message === 'string') return;
      const { next: kind, from, to } = command.message;
      const routes = named(from).flatMap((a) => named(to).map((b) => ({ from: a, to: b, kind })));
      return network.injectFault(routes, command.type === 'delay' ? command : { type: command.type });
    }
    default:
      return;
  }
}
