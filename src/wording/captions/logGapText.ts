// Says why a follower needs the leader's snapshot.

import type { NodeId } from '../../model/base/ids.ts';
import { canArrive } from '../../model/network/reach.ts';
import { type LogGap, logGap } from '../../model/raft/logGap.ts';
import { type ServerNode, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';

export function logGapText(leader: NodeId, follower: NodeId, { needed, base, hasEntries, differs }: LogGap): string {
  if (needed === null) return t`${leader} has discarded entry ${base}, and doesn’t know that ${follower} has it.`;
  if (differs) return t`${follower} has a different entry ${base}, and ${leader} has discarded its own.`;
  const first = base + 1;
  return hasEntries
    ? t`${follower} needs entry ${needed}, but ${leader}’s log begins at entry ${first}.`
    : t`${follower} needs entry ${needed}, but ${leader}’s log begins after entry ${base}.`;
}

interface SnapshotNeed {
  readonly follower: NodeId;
  readonly reason: string;
  /** The snapshot is on its way, and the follower can get it. */
  readonly isSent: boolean;
}

/** Returns a follower that lacks a discarded entry, preferably one that is about to get the snapshot. */
export function snapshotNeed(world: World, leader: ServerNode): SnapshotNeed | undefined {
  if (world.setup.isRecorded) return undefined; // a recording may lack parts of the logs
  const needs = serversOf(world).flatMap(({ id, health, raft }): SnapshotNeed[] => {
    const gap = logGap(leader.raft, id, raft.log);
    if (!gap?.needed) return [];
    const arriving = world.bus
      .filter((one) => health === 'up' && one.from === leader.id && one.to === id && canArrive(world, one))
      .map(({ message }) => message);
    const isReceiving = raft.role.kind === 'follower' && raft.role.receiving !== undefined;
    const isSent =
      arriving.some(({ type }) => type === 'InstallSnapshot') ||
      (isReceiving && world.bus.some(({ from, message }) => from === id && message.type === 'InstallSnapshotReply'));
    // The entry may have left just before the leader discarded it.
    const isComing = arriving.some(
      (one) => one.type === 'AppendEntries' && one.entries.some(({ index }) => index === gap.needed),
    );
    return isComing && !isSent ? [] : [{ follower: id, reason: logGapText(leader.id, id, gap), isSent }];
  });
  return needs.find(({ isSent }) => isSent) ?? needs[0];
}
