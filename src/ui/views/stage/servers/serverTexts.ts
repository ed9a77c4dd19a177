// The texts of a server on the stage: its role, its term badge, and its description for screen readers.

import type { NodeId } from '../../../../model/base/ids.ts';
import { actingLeaders, leadersOf, memberKindsOf } from '../../../../model/raft/group.ts';
import type { MemberKind } from '../../../../model/raft/members.ts';
import { slowParts } from '../../../../model/raft/slowParts.ts';
import type { BugId, Setup } from '../../../../model/scenario/setup.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { isPreCandidate } from '../../../../wording/captions/clusterSummary.ts';
import { MEMBERSHIP_LABELS } from '../../../../wording/text/membershipLabels.ts';
import { truncate } from '../../../../wording/text/op.ts';
import { joinWithCommas } from '../../../../wording/text/richText.ts';
import { downLabel, roleName } from '../../../figures/names.ts';
import type { ServerPlace } from '../layout/layoutTypes.ts';
import { type ServerData, serverDataText } from './serverData.ts';

/** Returns the servers that think they lead, although a majority is in a later term. */
export function oldLeaders(world: Pick<World, 'nodes'>): ReadonlySet<NodeId> {
  return new Set(
    leadersOf(world)
      .filter((server) => !actingLeaders(world, server.group).includes(server))
      .map(({ id }) => id),
  );
}

/** Returns each server's kind of membership (such as voter or learner), as its group's leader sees it. */
export function membershipByServer(
  world: Pick<World, 'nodes'>,
  servers: readonly ServerNode[],
): ReadonlyMap<NodeId, MemberKind> {
  const groups = new Set(servers.map(({ group }) => group));
  return new Map([...groups].flatMap((group) => [...memberKindsOf(world, group)]));
}

/** Returns the text beside a server's name. A removed server is labelled as such even while it is a candidate. */
export function roleLabel(server: ServerNode, stale: boolean, part: MemberKind = 'voter'): string {
  const { kind } = server.raft.role;
  if (server.health === 'down') return downLabel(server);
  // Only two words fit. The server's figure already shows a candidate's role and an old leader's pause.
  if (stale) return t`old leader`;
  const member = kind === 'leader' ? undefined : MEMBERSHIP_LABELS[part];
  const role = member ? t(member) : isPreCandidate(server) ? t`pre-candidate` : roleName(server);
  if (server.health !== 'paused') return role;
  const isLong = member !== undefined && (part === 'outgoing' || part === 'none');
  return kind === 'candidate' || isLong ? t`paused` : t`paused ${role} [as role]`;
}

/** Whether a server's label would only say "follower". */
export function isPlainFollower(server: ServerNode, part: MemberKind): boolean {
  return (
    server.health === 'up' &&
    server.raft.role.kind === 'follower' &&
    !isPreCandidate(server) &&
    !MEMBERSHIP_LABELS[part]
  );
}

/** On a dense stage, the minimum radius for the badge `term 2`, and a follower's minimum radius for `t2`. */
const [MIN_RADIUS_FOR_FULL_BADGE, MIN_RADIUS_FOR_BADGE] = [18, 12];

/**
 * Returns the text of a server's term badge, or null for no badge. On a dense stage, badges are short, and a server in its
 * leader's term has none. `leaders` are the leaders of all groups, highest term first.
 */
export function termBadgeText(
  server: ServerNode,
  { dense, label, radius }: ServerPlace,
  leaders: readonly ServerNode[],
): string | null {
  const term = server.raft.currentTerm;
  if (!dense) return t`term ${term}`;
  const leader = leaders.find(({ group }) => group === server.group);
  if (label === 'none' || term === 0 || server.health === 'down') return null;
  const isWide = radius >= MIN_RADIUS_FOR_FULL_BADGE && (label === 'above' || label === 'below');
  if (leader === server) return isWide ? t`term ${term}` : `t${term}`;
  if (radius < MIN_RADIUS_FOR_BADGE && server.raft.role.kind === 'follower') return null;
  return leader?.raft.currentTerm === term ? null : `t${term}`;
}

/** Describes waiting messages and an unusual clock rate. Returns null if there is neither. */
export function serverRemarkText(server: ServerNode): string | null {
  const remarks = [
    server.inbox.length > 0 ? t`${server.inbox.length} waiting [as messages]` : null,
    server.rate === 1000 ? null : t`clock ${server.rate / 1000}×`,
  ].filter((r) => r !== null);
  return remarks.length > 0 ? remarks.join(' · ') : null;
}

export function slowText(server: ServerNode, setup: Setup): string {
  const slow = setup.isRecorded ? [] : slowParts(server, setup);
  return joinWithCommas(...slow.map((one) => (one === 'apply' ? t`applies slowly` : t`slow disk`)));
}

/** What the picture shows of a server. */
interface ShownOfServer {
  readonly isOldLeader?: boolean;
  readonly part?: MemberKind;
  readonly hasTerm?: boolean;
  readonly hasLogEnd?: boolean;
  readonly hasCommitIndex?: boolean;
  /** The time at which the election timer is read. Null leaves it out. */
  readonly timerAt?: number | null;
  readonly data?: ServerData | null;
}

/** Returns a server's screen reader text: `n4, leader of term 3, log to index 6, commit 6, x = 1`. */
export function serverAriaLabel(server: ServerNode, shown: ShownOfServer): string {
  const { isOldLeader = false, part = 'voter', hasTerm = true, timerAt = null, data } = shown;
  const { commitIndex, log, role } = server.raft;
  const member = MEMBERSHIP_LABELS[part];
  const timer = server.health === 'down' || role.kind === 'leader' ? null : server.electionTimer;
  const ms = timer && timerAt !== null ? Math.max(0, Math.ceil(timer.firesAt - timerAt)) : null;
  return joinWithCommas(
    server.id,
    hasTerm ? roleInTerm(server, isOldLeader) : roleWithoutTerm(server, isOldLeader),
    server.health !== 'down' && isPreCandidate(server) && t`pre-candidate`,
    member !== undefined && t(member),
    server.health === 'paused' && t`paused`,
    server.bugs.length > 0 && t`has a bug`,
    ms !== null && t`${ms} ms left on its election timer`,
    shown.hasLogEnd && t`log to index ${log.base + log.entries.size}`,
    shown.hasCommitIndex && t`commit ${commitIndex} [as commitIndex]`,
    serverRemarkText(server),
    data && truncate(serverDataText(data)),
  );
}

function roleWithoutTerm(server: ServerNode, stale: boolean): string {
  if (server.health === 'down') return downLabel(server);
  return stale ? t`old leader` : roleName(server);
}

function roleInTerm({ health, isStopped, raft: { role, currentTerm: term } }: ServerNode, stale: boolean): string {
  if (isStopped) return t`stopped [as server]`;
  if (health === 'down') return t`crashed, term ${term} on disk`;
  if (stale) return t`leader of the old term ${term}`;
  if (role.kind === 'follower') return t`follower in term ${term}`;
  return role.kind === 'leader' ? t`leader of term ${term}` : t`candidate of term ${term}`;
}

/** Returns each active bug with the processes that have it (`n1 n3`). `where` is null if all processes have it. */
export function replacedRules(
  processes: readonly { readonly id: NodeId; readonly bugs: readonly BugId[] }[],
): readonly { readonly bug: BugId; readonly where: string | null }[] {
  return [...new Set(processes.flatMap(({ bugs }) => bugs))].map((bug) => {
    const having = processes.filter(({ bugs }) => bugs.includes(bug));
    return { bug, where: having.length === processes.length ? null : having.map(({ id }) => id).join(' ') };
  });
}
