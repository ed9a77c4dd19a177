// Short texts for the results of operations.

import type { JobResult } from '../../model/jobs/jobOps.ts';
import { taskName } from '../../model/jobs/mapreduce.ts';
import type { Op } from '../../model/kv/kv.ts';
import { isUnanswered, type OpResult, type VersionedPutError } from '../../model/kv/kvState.ts';
import { isShardOp, parseShardConfig } from '../../model/kv/shard.ts';
import type { ShardConfig } from '../../model/kv/shardConfig.ts';
import { later, t, type Untranslated } from '../../translations/translate.ts';
import { keyOrValueText, shardConfigText, truncate } from './op.ts';

/** Returns the shard configuration in a result, also if it is encoded in the value. Null if there is none. */
export function configInResult({ config, value }: OpResult): ShardConfig | null {
  return config ?? (value === null ? null : parseShardConfig(value));
}

/** Formats a result in a word or two: the value read, `none`, `ok`, the value that a cas found, or why a vput failed. */
export function opResultText(op: Pick<Op, 'type'>, result: OpResult): string {
  if (result.refusal) return t`wrong group`;
  if (result.error !== undefined && op.type !== 'get') return keyOrValueText(result.error);
  if (isUnanswered(result)) {
    const error = result.error ?? (result.lacks === 'answer' ? t`failed [as result]` : t`unknown [as result]`);
    // A numeric error code alone would look like a value.
    return /^\d+$/.test(error) ? t`error ${error}` : keyOrValueText(error);
  }
  if (result.lacks === 'value' && !result.ok) return t`no [as result]`;
  if (result.job) return jobResultText(result.job);
  const config = configInResult(result);
  if (config) return t`config ${shardConfigText(config)}`;
  const valueText = result.value === null ? t`none [as value]` : keyOrValueText(result.value);
  if (op.type === 'get') return valueText;
  if (isShardOp(op) || isChange(op)) return result.ok ? 'ok' : t`no change`;
  return result.ok ? 'ok' : op.type === 'vput' ? valueText : t`no, ${valueText}`;
}

/** Like `opResultText`, but also says that a delete has found no key. The history and transcripts have only what is checked. */
export const fullResultText = (op: Pick<Op, 'type'>, result: OpResult): string =>
  result.wasMissing ? t`no such key` : opResultText(op, result);

function isChange({ type }: Pick<Op, 'type'>): boolean {
  return type === 'join' || type === 'leave' || type === 'move' || type === 'recover' || type === 'change';
}

const REFUSALS: { readonly [R in VersionedPutError]: Untranslated } = {
  version: later`changes nothing, because the key has a different version`,
  nokey: later`changes nothing, because there is no such key`,
  maybe: later`may have been executed: the client can’t tell whether an earlier copy of the request succeeded`,
};

/**
 * Describes a result with a verb: `returns 1`, `finds no such key`, `changes nothing, because the value is 3`. The phrase must
 * make sense alone in every language, so translations set it off with punctuation.
 */
export function opOutcomeText(op: Pick<Op, 'type'>, result: OpResult): string {
  if (result.refusal) return t`isn’t executed, because the group doesn’t serve its shard`;
  if (result.lacks === 'outcome') return t`ends without a result, so it may have been executed`;
  if (result.lacks === 'answer') return t`fails, and changes nothing`;
  if (result.lacks === 'value' && !result.ok) return t`changes nothing, because the key has a different value`;
  if (result.job) return t`returns: ${jobResultText(result.job)}`;
  const config = configInResult(result);
  if (config) return t`returns configuration ${shardConfigText(config)}`;
  const valueText = result.value === null ? null : truncate(keyOrValueText(result.value));
  if (op.type === 'get') return valueText === null ? t`finds no such key` : t`returns ${valueText}`;
  if (result.ok) return result.wasMissing ? t(REFUSALS.nokey) : t`is done`;
  if (isShardOp(op) || isChange(op)) return t`changes nothing`;
  if (result.isCopy) return t`changes nothing, because it repeats an earlier request`;
  if (op.type === 'vput') return t(REFUSALS[result.value as VersionedPutError]);
  return valueText === null ? t(REFUSALS.nokey) : t`changes nothing, because the value is ${valueText}`;
}

/** Describes the job coordinator's answer: `map 3, assignment 7`, `no task available yet`, `accepted`. */
export function jobResultText(result: JobResult): string {
  switch (result.type) {
    case 'task':
      return t`${taskName(result.given.task)}, assignment ${result.given.attempt.id}`;
    case 'wait':
      return t`no task available yet`;
    case 'over':
      return t`the job is done`;
    case 'stale':
      return t`an old request`;
    case 'result':
      return result.verdict === 'unknown'
        ? t`unknown assignment`
        : result.verdict === 'completed'
          ? t`already done`
          : t`accepted`;
    case 'begun':
      return t`the job has started`;
    case 'given up':
      return t`another worker can get the task`;
    case 'nothing':
      return t`nothing [as result]`;
  }
}
