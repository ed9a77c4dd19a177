// Tells a shard's move step by step, and what its next step waits for.
import type { GroupId } from '../../model/base/ids.ts';
import { committedAt } from '../../model/ghost.ts';
import type { Handover, HandoverStep } from '../../model/kv/handover.ts';
import { CONTROLLER_GROUP, isSettled, NO_OWNER } from '../../model/kv/shard.ts';
import { announcedConfig } from '../../model/kv/worldShardConfigs.ts';
import { actingLeaders, groupMachine } from '../../model/raft/group.ts';
import { isCut, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';
import { finishText } from './clientChangeCaption.ts';
import { capitalGroupName } from './groupNames.ts';
import { cutText, goneText } from './moveCaption.ts';
import { OUTAGE_TITLES } from './outageCaption.ts';
import { activeShardMoves, clerksApplyingConfig, cutBetween, groupOutageReason, isShardLost } from './shardSummary.ts';

export interface ToldStep extends HandoverStep {
  readonly text: string;
  /** Only a bug makes a step `skipped`. */
  readonly state: 'done' | 'waiting' | 'later' | 'skipped';
  /** Why the step isn't done, or ''. */
  readonly reason: string;
}

export function tellHandover(world: World, move: Handover): readonly ToldStep[] {
  const next = move.steps.find((step) => step.moment === null && !skipText(world, move, step));
  return move.steps.map((step) => {
    const told = { ...step, text: stepText(move, step, world.setup.handover === 'clerk') };
    const reason = skipText(world, move, step);
    if (reason) return { ...told, state: 'skipped', reason };
    if (step === next) return { ...told, state: 'waiting', reason: waitText(world, move, step) };
    return { ...told, state: step.moment === null ? 'later' : 'done', reason };
  });
}

function stepText({ num, from, to }: Handover, { kind }: HandoverStep, isByClerk: boolean): string {
  switch (kind) {
    case 'assign':
      if (to === NO_OWNER) return t`The last group leaves.`;
      if (to === null) return t`A client announces its new owner.`;
      return isByClerk ? t`A client assigns it to group ${to}.` : t`The controller assigns it to group ${to}.`;
    case 'freeze':
      return t`Group ${from} freezes it.`;
    case 'install':
      if (to === null) return t`Its new owner installs it.`;
      return from === NO_OWNER ? t`Group ${to} starts with it empty.` : t`Group ${to} installs it.`;
    case 'delete':
      return t`Group ${from} deletes its copy.`;
    case 'publish':
      return t`A client publishes configuration ${num}.`;
  }
}

function skipText(world: World, { shard, num }: Handover, { kind, group, moment }: HandoverStep): string {
  if (kind === 'assign' && moment === null) return t`The controller’s log has no entry for this change.`;
  const machine = group === null ? undefined : groupMachine(world, group);
  if (group === null || machine?.kind !== 'shardKv') return '';
  const phase = machine.shards[shard]?.phase;
  if (kind === 'delete' && moment !== null && machine.nums?.[shard] === num && phase === 'leaving')
    return t`Group ${group} has applied the entry, but still has its copy.`;
  return moment === null && machine.config.num > num
    ? t`Group ${group} has switched to configuration ${machine.config.num} without this step.`
    : '';
}

function outageText(world: World, gid: GroupId): string {
  const reason = groupOutageReason(world, gid);
  return reason ? OUTAGE_TITLES[reason](capitalGroupName(gid)) : '';
}

function waitText(world: World, move: Handover, step: HandoverStep): string {
  const { group, index } = step;
  if (index === null && isShardLost(world, move)) return goneText([move]);
  if (group === null) return t`No client is working on this move.`;
  const outage = outageText(world, group);
  if (outage) return outage;
  if (index !== null)
    return committedAt(world.ghost, group, index)
      ? t`Its entry ${index} is committed, but not applied yet.`
      : t`Its entry ${index} isn’t committed yet.`;
  return world.setup.handover === 'clerk' ? clerkWaitText(world, move, group) : groupWaitText(world, move, group);
}

function clerkWaitText(world: World, move: Handover, group: GroupId): string {
  const [clerk] = clerksApplyingConfig(world, move);
  if (!clerk?.pending?.reconfiguration)
    return sentences(t`No client is working on this move.`, announcedConfig(world) !== null && finishText(world));
  const { stage, shard } = clerk.pending.reconfiguration;
  const [leader] = actingLeaders(world, clerk.pending.group);
  const isAtOther = ['freezes', 'installs', 'deletes'].includes(stage) && shard !== move.shard;
  return sentences(
    isAtOther
      ? t`${clerk.id} is moving shard ${shard} first.`
      : t`${capitalGroupName(group)} waits for the request of ${clerk.id}.`,
    outageText(world, clerk.pending.group),
    leader !== undefined &&
      isCut(world, clerk.id, leader.id) &&
      t`The link between ${clerk.id} and the leader ${leader.id} is cut.`,
  );
}

function groupWaitText(world: World, { num, from, to }: Handover, group: GroupId): string {
  const linkText = (other: GroupId): string => outageText(world, other) || cutText([cutBetween(world, group, other)]);
  const machine = groupMachine(world, group);
  if (machine?.kind === 'shardKv' && machine.config.num < num) {
    if (isSettled(machine))
      return sentences(t`Group ${group} hasn’t switched to configuration ${num} yet.`, linkText(CONTROLLER_GROUP));
    const partners = activeShardMoves(world)
      .filter((move) => move.num === machine.config.num)
      .flatMap((move) => (move.from === group ? move.to : move.to === group ? move.from : []));
    return sentences(
      t`Group ${group} has to finish the moves of configuration ${machine.config.num} first.`,
      partners.map(linkText).find(Boolean) ?? '',
    );
  }
  return group === to || to === null
    ? sentences(t`Group ${group} waits for the data from group ${from}.`, linkText(from))
    : sentences(t`Group ${group} waits for group ${to} to confirm.`, linkText(to));
}
