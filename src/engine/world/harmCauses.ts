// Relates a harm to the moves that led to it.
import type { NodeId } from '../../model/base/ids.ts';
import type { Event } from '../../model/event.ts';
import { committedAt } from '../../model/ghost.ts';
import type { Envelope } from '../../model/network/message.ts';
import type { Entry } from '../../model/raft/raft.ts';
import type { Harm } from '../../model/scenario/harm.ts';
import type { StaleReadCause } from '../../model/scenario/puzzleReview.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { mayHave } from './harms.ts';

const serverOf = (world: World, node: NodeId | undefined): ServerNode | undefined =>
  serversOf(world).find(({ id }) => id === node);

/** Whether an event is a wrong decision about the harm's own term, entry, request or server. */
export function isAboutHarm(harm: Harm, event: Event, before: World): boolean {
  const server = serverOf(before, event.wrong?.node);
  if (!server) return false;
  switch (harm.kind) {
    case 'two-leaders':
      return server.raft.currentTerm === harm.term;
    case 'double-append':
      return server.id === harm.node;
    case 'stale-read':
      return before.ghost.clients.reads[harm.clerk]?.requestId === harm.requestId;
    default:
      return (
        (mayHave(server, harm.entry) || isAuthor(server, harm.entry, event)) && isAboutEntry(harm.entry, event, before)
      );
  }
}

/** A leader that commits alone does so in the step in which it adds the entry, so it doesn't have the entry before. */
const isAuthor = ({ raft }: ServerNode, entry: Entry, event: Event): boolean =>
  event.type === 'CommitAdvanced' && raft.role.kind !== 'follower' && raft.currentTerm === entry.term;

function isAboutEntry(entry: Entry, event: Event, before: World): boolean {
  if (event.type === 'EntriesTruncated') return event.from <= entry.index;
  if (event.type === 'CommitAdvanced') return event.from < entry.index && entry.index <= event.to;
  const candidate = event.type === 'VoteGranted' && serverOf(before, event.candidate);
  return !candidate || !mayHave(candidate, entry);
}

/** Returns null unless the message is a read, and its receiver a leader that doesn't know of the last confirmed write's commit. */
export function staleReadCause(before: World, { from, to, message }: Envelope): StaleReadCause | null {
  const read = before.ghost.clients.reads[from];
  const raft = serverOf(before, to)?.raft;
  if (message.type !== 'ClerkRequest' || read?.requestId !== message.op.requestId || raft?.role.kind !== 'leader')
    return null;
  const { group, index } = read.newest;
  const commitTerm = committedAt(before.ghost, group, index)?.commitTerm;
  if (commitTerm === undefined || raft.commitIndex >= index) return null;
  return { kind: commitTerm > raft.currentTerm ? 'replaced' : 'commit-unknown', node: to, index, commitTerm };
}
