// Computes what a group's panel shows: its status, and its shards with their keys.

import type { GroupId, ShardId } from '../../../../model/base/ids.ts';
import { slice } from '../../../../model/base/list.ts';
import { appendedKeys } from '../../../../model/kv/appended.ts';
import { isKvWrite } from '../../../../model/kv/opTraits.ts';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import type { StoreData } from '../../../../model/kv/stores.ts';
import { announcedConfig, newestShardConfig } from '../../../../model/kv/worldShardConfigs.ts';
import { isCutBothWays, partitionSides } from '../../../../model/network/sides.ts';
import { actingLeaders, groupMachine, hasRunningMajority, serversInGroup } from '../../../../model/raft/group.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { ABSENCE_WORDS, absenceOf } from '../../../../wording/shards/absence.ts';
import { groupName } from '../../../../wording/shards/groupNames.ts';
import { copyStateText, shardViolations } from '../../../../wording/shards/shardCopies.ts';
import { faultsOfGroup } from '../../../../wording/shards/shardFaults.ts';
import { type StoredShard, storedShardsOf } from '../../../../wording/shards/shardSummary.ts';
import { truncate } from '../../../../wording/text/op.ts';
import { count, joinWithCommas } from '../../../../wording/text/richText.ts';
import { joinToFit } from '../layout/joinToFit.ts';
import { sideHeading } from '../network/sideHeading.ts';
import type { NetworkState } from '../network/sides.ts';
import { serverDataText } from '../servers/serverData.ts';

/** A group's copy of a shard. */
export interface ShardBoxContent {
  readonly shard: ShardId;
  readonly phase: StoredShard['phase'];
  readonly isServed: boolean;
  /** The word for its state, or ''. */
  readonly state: string;
  readonly data: StoreData;
  /** The keys whose last write was an append. */
  readonly appended: readonly string[];
  readonly isBroken: boolean;
}

export interface GroupPanelContent {
  readonly group: GroupId;
  /** in: the group is in the newest configuration or still has shards. out: neither. lost: no majority is running. */
  readonly look: 'in' | 'out' | 'lost';
  /** Status texts beside the group's name, most important first. Only the texts that fit are shown. */
  readonly remarks: readonly string[];
  /** Ever shorter forms of the first status text, in case it doesn't fit. */
  readonly briefs?: readonly string[];
  /** Why the group isn't in the newest configuration. */
  readonly absence?: string;
  readonly shards: readonly ShardBoxContent[];
  /** The keys that the group has written last, newest first. */
  readonly written: readonly string[];
  /** For the controller, the owner of each shard. */
  readonly owners: readonly GroupId[];
}

type PanelWorld = Pick<World, 'processes' | 'nodes' | 'ghost' | 'operations'> & NetworkState;

export function groupLook(world: PanelWorld, group: GroupId, hidesVerdicts: boolean): GroupPanelContent['look'] {
  if (!hidesVerdicts && !hasRunningMajority(world, group)) return 'lost';
  const isIn = group === CONTROLLER_GROUP || Object.hasOwn(newestShardConfig(world).groups, group);
  return isIn || storedShardsOf(world, group).length > 0 ? 'in' : 'out';
}

/** The shard controller's panel shows the newest configuration. */
export function groupPanelContent(world: PanelWorld, group: GroupId, hidesVerdicts = false): GroupPanelContent {
  const newest = newestShardConfig(world);
  const members = serversInGroup(world, group);
  const look = groupLook(world, group, hidesVerdicts);
  const isLost = look === 'lost';
  const leader = actingLeaders(world, group)[0];
  const state = isLost
    ? [members.some(({ health }) => health === 'up') ? t`no majority` : t`down [as state of a group]`]
    : world.ghost.services?.withoutRaft.includes(group)
      ? []
      : [leader ? t`term ${leader.raft.currentTerm}` : t`no leader`];
  const isCutOff = serversOf(world).every(
    (other) => other.group === group || members.every(({ id }) => isCutBothWays(world, id, other.id)),
  );
  const cut = [...splitRemarks(world, group, hidesVerdicts), ...(isCutOff ? [t`cut off`] : [])];
  if (group === CONTROLLER_GROUP) {
    const next = announcedConfig(world);
    const config = t`config ${next ? `${newest.num} → ${next.num}` : newest.num}`;
    return { group, look, remarks: [...cut, config, ...state], shards: [], written: [], owners: newest.shards };
  }
  const machine = groupMachine(world, group);
  const hasOwnConfig = machine?.kind === 'shardKv' && machine.nums === undefined;
  const num = hasOwnConfig ? machine.config.num : newest.num;
  const alarms = shardViolations(world);
  const faults = faultsOfGroup(world, group);
  const shards = storedShardsOf(world, group).map((copy): ShardBoxContent => {
    const { shard, phase, kv, isServed } = copy;
    const state = copyStateText(world, group, copy, faults);
    return {
      shard,
      phase,
      isServed,
      state,
      data: kv.data,
      appended: appendedKeys(world.operations, kv.data),
      isBroken: alarms.has(shard),
    };
  });
  // When clerks move the shards, a group has no configuration of its own.
  const config = !hasOwnConfig ? [] : [num < newest.num ? t`config ${num} of ${newest.num}` : t`config ${num}`];
  const owned = shards.filter(({ phase }) => phase === 'serving' || phase === 'arriving').length;
  const remarks = isLost ? [...state, ...cut, ...config] : [...cut, ...config, ...state, count(owned, 'shard')];
  const isOnlyBehind = num < newest.num && !isLost && cut.length === 0;
  const briefs = isOnlyBehind && { briefs: [t`config ${num}/${newest.num}`, `${num}/${newest.num}`] };
  const absence = absenceOf(world, group);
  return {
    group,
    look,
    remarks,
    ...briefs,
    ...(absence && { absence: t(ABSENCE_WORDS[absence]) }),
    shards,
    written: writtenKeys(world, group),
    owners: [],
  };
}

/** Returns a text such as `split 2 | 1` if a partition splits the group. */
function splitRemarks(world: Pick<World, 'nodes'> & NetworkState, group: GroupId, hidesVerdict: boolean): string[] {
  const sides = partitionSides(
    world,
    serversInGroup(world, group).map(({ id }) => id),
  );
  if (sides.length < 2) return [];
  const isStuck = sides.every((side) => sideHeading(world, group, side).verdict === 'no majority');
  return [
    t`split ${sides.map((side) => side.length).join(' | ')} [as state of a group]`,
    ...(isStuck && !hidesVerdict ? [t`no side has a majority`] : []),
  ];
}

/** This many of a group's last entries are searched for writes. */
const RECENT_ENTRIES = 24;

function writtenKeys({ ghost }: Pick<World, 'ghost'>, group: GroupId): readonly string[] {
  const committed = ghost.groups[group]?.committed;
  const recent = committed ? slice(committed, Math.max(0, committed.size - RECENT_ENTRIES), committed.size) : [];
  const keys = recent.flatMap(({ entry: { op }, failure }) => (isKvWrite(op) && !failure ? op.key : []));
  return [...new Set(keys.reverse())];
}

/** The font size of a group's name and status (groupPanels.css). */
export const NAME_SIZE = 12;
const MAX_OVERFLOW = 2;

/** Joins the status texts that fit in `width` stage units. */
export function groupStatusLine(
  { remarks, briefs = [] }: Pick<GroupPanelContent, 'remarks' | 'briefs'>,
  width: number,
): string {
  const lines = [remarks, ...briefs.map((brief) => [brief])];
  return lines.map((texts) => joinToFit(texts, width + MAX_OVERFLOW, NAME_SIZE)).find(Boolean) ?? '';
}

/** Returns a panel's screen reader text: `group 101, config 2, serves 1, 4, waits for 7`. */
export function groupAriaLabel({ group, absence, remarks, shards: copies }: GroupPanelContent): string {
  const parts = WORDS.flatMap(([applies, describe]) => {
    const shards = copies.filter(applies).map(({ shard }) => shard);
    return shards.length === 0 ? [] : [describe(shards.join(', '))];
  });
  return joinWithCommas(groupName(group), absence ?? false, ...remarks, ...parts);
}

export const isRefused = ({ phase, isServed }: ShardBoxContent): boolean => phase === 'serving' && !isServed;

const WORDS: readonly (readonly [(copy: ShardBoxContent) => boolean, (shards: string) => string])[] = [
  [({ isServed }) => isServed, (shards) => t`serves ${shards} [as shards]`],
  [isRefused, (shards) => t`refuses ${shards} [as shards]`],
  [({ phase }) => phase === 'arriving', (shards) => t`waits for ${shards} [as shards]`],
  [({ phase }) => phase === 'leaving', (shards) => t`hands over ${shards} [as shards]`],
  [({ phase }) => phase === 'deleting', (shards) => t`deletes ${shards} [as shards]`],
];

/** A shard's details have its other keys. */
const MAX_SPOKEN_KEYS = 8;

/** Returns a shard's screen reader text: `Shard 2, group 100, frozen, color = red`. */
export function shardAriaLabel(group: GroupId, { shard, state, data, isBroken }: ShardBoxContent): string {
  const pairs = Object.entries(data);
  return joinWithCommas(
    t`Shard ${shard}`,
    groupName(group),
    state || false,
    pairs.length > MAX_SPOKEN_KEYS && count(pairs.length, 'key'),
    ...pairs.slice(0, MAX_SPOKEN_KEYS).map(([key, value]) => truncate(serverDataText({ key, value }))),
    isBroken && t`a guarantee is broken`,
  );
}
