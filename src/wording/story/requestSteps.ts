// Tells a request as its steps. Their words stay the same from the call on, but the last one gains the answer.

import type { EventRef } from '../../model/base/ids.ts';
import { isKvOp, type Op } from '../../model/kv/kv.ts';
import type { OpResult } from '../../model/kv/kvState.ts';
import { isKvRead, KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import { isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { hasFastReads } from '../../model/raft/reads.ts';
import type { RequestProgress, RequestStepKind } from '../../model/story.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { keyOrValueText, opTextInQuotes, storedValueText, truncate } from '../text/op.ts';
import { opResultText } from '../text/opResult.ts';
import { obstacleText } from './obstacleText.ts';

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
  const skipsLog = isKvRead(op) && entry === null && (hasFastReads(world.setup) || done.answer !== undefined);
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
  const obstacle = waiting && requestObstacle(world, op, entry);
  return steps.map(([kind, text]) => ({
    kind,
    text,
    ref: done[kind] ?? null,
    obstacle: kind === waiting && obstacle && isLasting(obstacle) ? obstacleText(obstacle) : '',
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
