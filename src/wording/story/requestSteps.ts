// Tells a request as its steps. Their words stay the same from the call on, but the last one gains the answer.

import type { EventRef } from '../../model/base/ids.ts';
import { last } from '../../model/base/list.ts';
import { committedAt } from '../../model/ghost.ts';
import { isKvOp, type Op } from '../../model/kv/kv.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import { isKvRead, KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import { holdersOf } from '../../model/kv/requestTrail.ts';
import { actingLeaders, reachesMajority } from '../../model/raft/group.ts';
import { hasFastReads } from '../../model/raft/reads.ts';
import type { RequestProgress, RequestStepKind } from '../../model/story.ts';
import { isCut, nodeOf, type ServerNode, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { keyOrValueText, opTextInQuotes, storedValueText, truncate } from '../text/op.ts';
import { opResultText } from '../text/opResult.ts';
import { andList, plural } from '../text/richText.ts';

export interface RequestStep {
  readonly kind: RequestStepKind;
  readonly text: string;
  /** The event that completed the step, or null. */
  readonly ref: EventRef | null;
  /** What holds up this step, or ''. */
  readonly obstacle: string;
}

export function requestSteps(request: RequestProgress, world: World): RequestStep[] {
  const { op, clerk, entry, done, result } = request;
  const skipsLog = isKvRead(op) && hasFastReads(world.setup) && entry === null;
  const texts: Partial<Record<RequestStepKind, string>> = {
    ...(!skipsLog && {
      append: appendStepText(request),
      copy: t`Copy to a majority`,
      commit: t`Commit [as step of a request]`,
      apply: applyStepText(request),
    }),
    ...(clerk !== null && { answer: answerStepText(clerk, result && answerText(op, result), skipsLog) }),
  };
  const steps = Object.entries(texts) as [RequestStepKind, string][];
  const [waiting] = done.answer ? [] : (steps.find(([kind]) => !done[kind]) ?? []);
  return steps.map(([kind, text]) => ({
    kind,
    text,
    ref: done[kind] ?? null,
    obstacle:
      kind === waiting
        ? clientObstacle(request, world) || entryObstacle(request, world, kind) || leaderObstacle(request, world, kind)
        : '',
  }));
}

function appendStepText({ op, clerk, entry }: RequestProgress): string {
  if (!entry) return t`Reach the leader`;
  const value = opTextInQuotes(op);
  return clerk === null ? t`Append “${value}” to ${entry.leader}’s log` : t`Reach leader ${entry.leader}`;
}

/** Without a client, this is the last step, which the story may show alone. */
function applyStepText({ op, clerk }: RequestProgress): string {
  const value = opTextInQuotes(op);
  return clerk === null ? t`Apply “${value}”` : t`Apply [as step of a request]`;
}

function answerStepText(clerk: string, answer: string | null, skipsLog: boolean): string {
  if (skipsLog) return answer ? t`Answer ${clerk} without an entry: ${answer}` : t`Answer ${clerk} without an entry`;
  return answer ? t`Answer ${clerk}: ${answer}` : t`Answer ${clerk} [as step of a request]`;
}

/** Returns `ok`, `pet is hamster` or `failed, pet is hamster`. */
export function answerText(op: Op, result: OpResult): string {
  if (!isKvOp(op)) return opResultText(op, result);
  const key = truncate(keyOrValueText(op.key));
  const found =
    result.value === null ? t`${key} doesn’t exist` : t`${key} is ${truncate(storedValueText(result.value))}`;
  if (isKvRead(op)) return found;
  if (result.ok) return result.wasMissing ? t`there was no such key` : 'ok';
  if (KV_OP_TRAITS[op.type].condition === 'value') return t`failed, ${found}`;
  if (result.value === 'version') return t`failed, ${key} has another version`;
  return result.value === 'nokey' ? t`failed, ${key} doesn’t exist` : t`maybe it was executed`;
}

function clientObstacle({ op }: RequestProgress, world: World): string {
  if (!isKvOp(op)) return '';
  const id = op.clientId;
  const clerk = nodeOf(world, id);
  if (clerk?.kind !== 'clerk') return '';
  if (clerk.health !== 'up') return clerk.health === 'down' ? t`${id} has crashed.` : t`${id} is paused.`;
  if (clerk.queue.some((one) => one.op.requestId === op.requestId)) return t`${id} waits for an earlier answer.`;
  return clerk.pending?.op.requestId === op.requestId ? '' : t`${id} no longer waits.`;
}

/** No client sends an entry again that was proposed straight to a leader, so its fate is up to the next leader. */
function entryObstacle({ clerk, entry }: RequestProgress, world: World, step: RequestStepKind): string {
  const proposer = entry && nodeOf(world, entry.leader);
  if (clerk !== null || !entry || proposer?.kind !== 'server' || (step !== 'copy' && step !== 'commit')) return '';
  const { index, term } = entry;
  const committed = committedAt(world.ghost, proposer.group, index)?.entry;
  if (committed && committed.term !== term) return t`Another entry was committed at index ${index}.`;
  const holders = holdersOf(world, proposer.group, entry);
  if (holders.length === 0) return t`No log has the entry any more.`;
  const [leader] = actingLeaders(world, proposer.group);
  if (step !== 'commit' || !leader || !holders.includes(leader) || leader.raft.currentTerm === term) return '';
  // §5.4.2: a leader commits an entry of an earlier term only together with one of its own.
  return last(leader.raft.log.entries)?.term === leader.raft.currentTerm
    ? t`It waits until ${leader.id} commits an entry of its own term.`
    : t`Leader ${leader.id} has no entry of its own term yet.`;
}

/** Says only what lasts. A client that looks for the leader asks another server every few ms. */
function leaderObstacle({ clerk: id, entry }: RequestProgress, world: World, step: RequestStepKind): string {
  const clerk = id === null ? undefined : nodeOf(world, id);
  const pending = clerk?.kind === 'clerk' ? clerk.pending : null;
  const holder = entry ? nodeOf(world, entry.leader) : undefined;
  if (
    entry &&
    holder?.kind === 'server' &&
    (step === 'copy' || step === 'commit') &&
    !canCommit(world, holder, entry.term)
  ) {
    if (step === 'commit') return t`${holder.id} can’t commit it now.`;
    const ids = holdersOf(world, holder.group, entry).map((one) => one.id);
    if (ids.length === 0) return t`No log has the entry any more.`;
    return plural(ids.length, t`Only ${andList(ids)} has the entry.`, t`Only ${andList(ids)} have the entry.`);
  }
  if (!pending || id === null || (step !== 'append' && step !== 'answer')) return '';
  const [leader] = actingLeaders(world, pending.group);
  if (!leader) return t`No server leads.`;
  if (leader.health === 'paused') return t`Leader ${leader.id} is paused.`;
  if (isCut(world, id, leader.id)) return t`${id} is cut off from ${leader.id}.`;
  const isMisdirected = pending.via !== null && pending.via !== leader.id && step === 'append';
  return isMisdirected ? t`The request is only for ${pending.via}.` : '';
}

function canCommit(world: World, leader: ServerNode, term: number): boolean {
  const { health, raft } = leader;
  return health === 'up' && raft.role.kind === 'leader' && raft.currentTerm === term && reachesMajority(world, leader);
}
