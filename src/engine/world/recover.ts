// The command `recover`: the survivors are stopped, get new disks that name only them as members, and are started again.
import { groupMembers } from '../../model/group.ts';
import type { NodeId, Term } from '../../model/ids.ts';
import { isRaftMessage } from '../../model/raft.ts';
import { CLUSTER } from '../../model/setup.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { latest, note } from '../base/recorder.ts';
import { bestSurvivor, keptThrough, knownCommit, recoveredDisk } from '../process/recovery.ts';
import { restartServer } from '../process/server.ts';
import { crashServer, replaceDisk } from '../process/serverCrash.ts';
import { lastIndex } from '../raft/log.ts';
import { persistedOf } from '../raft/raft.ts';
import { recallDisk } from '../sim/disk.ts';
import { crashCalls } from './calls.ts';
import type { Draft } from './draft.ts';
import type { Outcome } from './links.ts';
import { runProcess } from './runProcess.ts';

export function recover(draft: Draft, ids: readonly NodeId[]): Outcome {
  const { world } = draft;
  const { profile, shards } = world.setup;
  if (shards > 0) return { ignored: { code: 'groups-are-fixed' } };
  const survivors = groupMembers(world, CLUSTER).filter(({ id }) => ids.includes(id));
  const voters = survivors.map(({ id }) => id);
  const stranger = ids.find((id) => !voters.includes(id));
  if (stranger !== undefined) return { ignored: { code: 'not-a-server', node: stranger } };
  if (survivors.length === 0) return { ignored: { code: 'no-server-matches' } };
  const source = bestSurvivor(survivors, profile);
  const end = lastIndex(source.raft.log);
  // Nearly always, the wrong server was named. RecoverCluster refuses an empty disk, too.
  if (end === 0) return { ignored: { code: 'nothing-to-recover', node: source.id } };

  const term = highestTerm(world) + 1;
  const kept = keptThrough(source, profile);
  const disk = recoveredDisk(source, voters, term, profile);
  const { cause } = draft;
  for (const { id, health } of survivors) {
    draft.cause = cause;
    if (health !== 'down') runProcess(draft, id, (node) => stop(draft, node as ServerNode));
  }
  draft.cause = cause;
  const commitIndex = knownCommit(source);
  note(draft, { type: 'ClusterRecovered', node: source.id, voters, term, kept, lastIndex: end, commitIndex });
  const recovered = latest(draft);
  for (const id of voters) {
    draft.cause = recovered;
    runProcess(draft, id, (node, ctx) => {
      replaceDisk(node as ServerNode, ctx, disk);
      restartServer(node as ServerNode, ctx);
    });
  }
  return { nodes: voters };
}

/** An operator's stop is no power cut: the server writes out what it has first. */
function stop(draft: Draft, node: ServerNode): void {
  node.disk = recallDisk(node.disk, persistedOf(node.raft));
  crashServer(node, draft);
  if (draft.world.labrpc) crashCalls(draft, node.id);
}

/**
 * The lost servers count too, although a real operator would have to guess their terms. So index and term still identify an entry
 * (§5.3), and what the old leader has sent is out of date when it arrives.
 */
function highestTerm(world: World): Term {
  const envelopes = [...world.bus, ...world.nodes.flatMap(({ inbox }) => inbox)];
  const sent = envelopes.reduce((most, { message }) => Math.max(most, isRaftMessage(message) ? message.term : 0), 0);
  return Math.max(sent, ...serversOf(world).map(({ raft }) => raft.currentTerm));
}
