// The card of a clerk (a client): its request, the server that it asks, and the answer.

import { memo } from 'react';
import type { NodeId, ShardId } from '../../../../model/base/ids.ts';
import { at } from '../../../../model/base/list.ts';
import { hasFailed } from '../../../../model/kv/hasFailed.ts';
import { isUnanswered, type OpResult } from '../../../../model/kv/kvState.ts';
import type { Operation } from '../../../../model/kv/operation.ts';
import type { Timer } from '../../../../model/nodeBase.ts';
import type { ClerkNode, Reconfiguration, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { pendingRequestText } from '../../../../wording/events/clerks.ts';
import { isShardServed, neededShard } from '../../../../wording/shards/shardSummary.ts';
import { fitCallText } from '../../../../wording/text/fitOp.ts';
import { keyOrValueText, opText } from '../../../../wording/text/op.ts';
import { fullResultText, opResultText } from '../../../../wording/text/opResult.ts';
import { joinWithCommas } from '../../../../wording/text/richText.ts';
import { setAttributeIfChanged, useAnimatedRef } from '../../../store/useAnimatedRef.ts';
import { textWidth, truncateToWidth, widthInLetters } from '../../../theme/textWidth.ts';
import { joinToFit } from '../layout/joinToFit.ts';
import type { CardPlace } from '../layout/layoutTypes.ts';
import { useCanvasShare } from '../messages/canvasShare.ts';
import { RETRY_LINE_INSET, retryLineLength } from '../servers/timers.ts';
import './clerk.css';

/** The shard that a client's open request needs. `isBlocked`: no group can serve it now. */
interface ShardNeed {
  readonly shard?: ShardId;
  readonly isBlocked?: boolean;
}

/** A lesson's open question may ask whether the request has to wait. */
export function shardNeedOf(world: World, clerk: ClerkNode, isAsking: boolean): ShardNeed {
  const shard = clerk.health === 'up' ? neededShard(world, clerk) : null;
  return shard === null ? {} : { shard, isBlocked: !isAsking && !isShardServed(world, shard) };
}

interface Props extends ShardNeed {
  readonly place: CardPlace;
  readonly clerk: ClerkNode;
  /** The clerk's latest operation. */
  readonly last: Operation | undefined;
  /** That operation is a read that got an old value. */
  readonly isStale: boolean;
  readonly selected: boolean;
  readonly marked: boolean;
  /** Its workload is playing, so its requests change too fast for a screen reader. */
  readonly isBusy: boolean;
  readonly tabIndex: 0 | -1;
}

/** The width of one letter of the request, in stage units. */
const LETTER_WIDTH = 7.8;
/** A card with room for fewer letters shows only the verb of an open request, if that fits. */
const MIN_CALL_LETTERS = 5;
const CHECK_MARK_WIDTH = 22;
const PADDING = 5.5;
/** The font size of the status (clerk.css). */
export const STATUS_FONT_SIZE = 12;

const CROSS = 'm1 3l6.5-6.5m0 6.5l-6.5-6.5';

/** A check mark and a cross, as relative paths. */
const MARKS: Partial<Record<ClerkCardContent['state'], string>> = {
  answered: 'l3 3l5.5-6.5',
  failed: CROSS,
  stale: CROSS,
};

/** A small card shows only the request. A larger card shows the status on a second line. */
const isSmall = ({ height }: Pick<CardPlace, 'height'>) => height < 40;

/** A small card of this width has the status at its right, in at most half of its room. */
const MIN_WIDTH_FOR_STATUS = 230;
const MIN_WIDTH_FOR_SHARD = 165;

/** Returns where a card's text starts, how many letters of the request fit, and the width for the status. */
export function clerkCardTextLayout(place: Pick<CardPlace, 'width' | 'height'>, id: NodeId, isAnswered: boolean) {
  const small = isSmall(place);
  // The name `c10` is wider than `c9`.
  const callX = 33 + 8 * (id.length - 2);
  const right = place.width - PADDING;
  const last = isAnswered ? place.width - CHECK_MARK_WIDTH : right;
  return {
    callX,
    letters: Math.floor(((small ? last : right) - callX) / LETTER_WIDTH),
    statusRoom: last - callX,
  };
}

export const ClerkCard = memo(function ClerkCard(props: Props) {
  const { place, clerk, last, isStale, selected, marked, tabIndex, shard, isBlocked } = props;
  const { state, op, status, got } = clerkCardContent(clerk, last, isStale, props);
  const mark = MARKS[state];
  const retry = clerk.retryTimer;
  const { id, x, y, width, height } = place;
  const small = isSmall(place);
  const line = small ? height / 2 + 4 : op ? 18 : 26.5;
  const { callX, letters, statusRoom } = clerkCardTextLayout(place, id, mark !== undefined);
  const isRow = small && width >= (shard === undefined ? MIN_WIDTH_FOR_STATUS : MIN_WIDTH_FOR_SHARD);
  const room = isRow ? statusRoom / 2 : statusRoom;
  const statusText =
    joinToFit(status, room, STATUS_FONT_SIZE) ||
    (isBlocked && joinToFit([t`waits [as request]`], room, STATUS_FONT_SIZE)) ||
    truncateToWidth(shard === undefined ? (status[0] ?? '') : t`shard ${shard}`, room, STATUS_FONT_SIZE);
  const taken = isRow
    ? Math.ceil(textWidth(statusText, STATUS_FONT_SIZE) / LETTER_WIDTH) + (shard === undefined ? 2 : 1)
    : 0;
  // Without room for both, it matters more that the client isn't running than what it has asked.
  const showsOnlyState = small && !isRow && (state === 'crashed' || state === 'paused');
  const call = op === null || showsOnlyState ? noRequestText(state, small && !isRow) : fitCallText(op, letters - taken);
  const whole = small && !isRow && got !== undefined ? withAnswer(call, got, letters) : call;
  const verb = state === 'waiting' && op && op.type.length <= letters ? op.type : '';
  const callText = letters >= MIN_CALL_LETTERS ? whole : verb;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a shape in a picture cannot be a <button>
    <g
      className={`clerk ${state}${marked ? ' marked' : ''}`}
      transform={`translate(${x} ${y})`}
      role="button"
      tabIndex={tabIndex}
      aria-label={clerkAriaLabel(
        id,
        props.isBusy && clerk.health === 'up' ? { op: null, status: [t`runs a workload`] } : { op, status },
      )}
      aria-pressed={selected}
      data-node={id}
    >
      <rect className="focus-ring" x={-6} y={-6} width={width + 12} height={height + 12} rx={14} />
      <rect className="card" width={width} height={height} rx={8} />
      {selected && <rect className="selected-ring" x={-3} y={-3} width={width + 6} height={height + 6} rx={11} />}
      <text className="name" x={10} y={line}>
        {id}
      </text>
      {callText && (
        <text aria-hidden className="call" x={callX} y={line}>
          {callText}
        </text>
      )}
      {!small && op && (
        <text aria-hidden className="status" x={callX} y={34}>
          {statusText}
        </text>
      )}
      {isRow && op && (
        <text aria-hidden className="status" x={callX + statusRoom - 4} y={line} textAnchor="end">
          {statusText}
        </text>
      )}
      {state === 'waiting' && retry && <RetryLine timer={retry} width={width} height={height} />}
      {mark && <path className="tick" d={`M${width - 19} ${(small ? line : 34) - 4}${mark}`} />}
    </g>
  );
});

export function clerkAriaLabel(id: NodeId, { op, status }: Pick<ClerkCardContent, 'op' | 'status'>): string {
  const description = joinWithCommas(op && opText(op), ...status);
  return t`client ${id}: ${description}`;
}

/** Appends a read's result to the request (`get x → 1`), in `letters` letters. The verb is the first to go. */
function withAnswer(call: string, got: string, letters: number): string {
  const whole = `${call} → ${got}`;
  return (
    [whole, whole.replace(/^get /, ''), `→ ${got}`].find((text) => widthInLetters(text, 'code') <= letters) ?? call
  );
}

/** Returns the text for a card that shows no request. */
function noRequestText(state: ClerkCardContent['state'], small: boolean): string {
  if (state === 'crashed') return t`crashed`;
  if (state === 'paused') return t`paused`;
  return small ? '' : t`idle`;
}

/** A line that shows the time until the clerk retries with the next server. With many messages, the canvas paints it. */
function RetryLine({ timer, width, height }: { timer: Timer; width: number; height: number }) {
  const isOnCanvas = useCanvasShare() !== 'nothing';
  const ref = useAnimatedRef<SVGPathElement>((path, shownAt) => {
    // Changes the dash length, because changing the path would cause a new layout. Steps below half a unit aren't visible.
    setAttributeIfChanged(
      path,
      'stroke-dasharray',
      `${Math.round(retryLineLength(timer, { width }, shownAt) * 2) / 2} ${width}`,
    );
  });
  if (isOnCanvas) return null;
  return <path ref={ref} className="retry-line" d={`M${RETRY_LINE_INSET} ${height}h${width - 2 * RETRY_LINE_INSET}`} />;
}

interface ClerkCardContent {
  readonly state: 'idle' | 'waiting' | 'answered' | 'unchanged' | 'failed' | 'unsure' | 'stale' | 'crashed' | 'paused';
  /** The clerk's current or last operation, or null if it has had none. */
  readonly op: Parameters<typeof fitCallText>[0] | null;
  /** Short status texts, most important first, such as `asks n4`, `1 waiting`, `attempt 3`. */
  readonly status: readonly string[];
  /** The answer, if it says more than a check mark: the value that was read, or a failure. */
  readonly got?: string;
}

/** The search for a clerk's last operation stops after this many operations. */
const MAX_OPERATIONS_SEARCHED = 400;

/** Returns the last operation of each clerk that has a recent operation. */
export function lastOperations(operations: World['operations'], clerks: readonly NodeId[]): Record<NodeId, Operation> {
  const found: Record<NodeId, Operation> = {};
  let missing = clerks.length;
  const end = Math.max(0, operations.size - MAX_OPERATIONS_SEARCHED);
  for (let offset = operations.size - 1; offset >= end && missing > 0; offset--) {
    const operation = at(operations, offset);
    if (!operation || found[operation.clerk]) continue;
    found[operation.clerk] = operation;
    missing--;
  }
  return found;
}

/** `last` is the clerk's latest operation. */
export function clerkCardContent(
  clerk: ClerkNode,
  last: Operation | undefined,
  isStale = false,
  { shard, isBlocked }: ShardNeed = {},
): ClerkCardContent {
  const { pending, queue } = clerk;
  const op = pending ? (pending.reconfiguration?.call ?? pending.op) : (last?.op ?? null);
  const more = queue.length > 0 ? [t`${queue.length} waiting [as requests]`] : [];
  if (clerk.health === 'down') return { state: 'crashed', op, status: [t`crashed`] };
  if (clerk.health === 'paused') return { state: 'paused', op, status: [t`paused`] };
  if (pending) {
    const need = shard === undefined ? [] : [isBlocked ? t`waits for shard ${shard}` : t`shard ${shard}`];
    const tries = pending.attempts > 1 && !pending.backingOff ? [t`attempt ${pending.attempts}`] : [];
    return {
      state: 'waiting',
      op,
      status: [
        ...need,
        ...reconfigurationStepText(pending.reconfiguration),
        pendingRequestText(pending),
        ...more,
        ...tries,
      ],
    };
  }
  if (last?.result && isUnanswered(last.result))
    return { state: 'idle', op, status: [opResultText(last.op, last.result)] };
  if (last?.result) {
    const answer = fullResultText(last.op, last.result);
    const rest = [...(last.server ? [last.server] : []), ...more];
    if (isStale) return { state: 'stale', op, status: [t`stale: ${answer} [as value read]`, ...rest], got: answer };
    if (last.op.type === 'vput' && last.result.value === 'maybe')
      return { state: 'unsure', op, status: [answer, ...rest], got: answer };
    if (last.result.wasMissing) return { state: 'unchanged', op, status: [answer, ...rest], got: answer };
    if (hasFailed(last.op, last.result))
      return { state: 'failed', op, status: [...failureTexts(last.op, last.result), ...rest], got: answer };
    return last.op.type === 'get' && last.result.value !== null
      ? { state: 'answered', op, status: [t`got ${answer} [as value read]`, ...rest], got: answer }
      : { state: 'answered', op, status: [answer, ...rest], ...(!last.result.ok && { got: answer }) };
  }
  if (last?.givenUpAt !== undefined) return { state: 'idle', op, status: [t`given up`] };
  // A question can hide the last request.
  if (!last && clerk.nextRequestId > 1) return { state: 'idle', op, status: [t`idle`] };
  return { state: 'idle', op, status: [last ? t`no answer` : t`no requests yet`] };
}

/** Says that a request has failed, and why. */
function failureTexts(op: Operation['op'], result: OpResult): readonly string[] {
  const failed = t`failed [as result]`;
  if (op.type === 'vput') return [failed, opResultText(op, result)];
  if (op.type !== 'cas' || result.error !== undefined || result.refusal) return [opResultText(op, result)];
  if (result.lacks === 'value') return [failed];
  const value = result.value === null ? t`none [as value]` : keyOrValueText(result.value);
  return [failed, t`was ${value} [as value that a cas found]`];
}

/** Returns the clerk's current step in a shard reconfiguration, such as `freezes 2`. Empty if there is none. */
function reconfigurationStepText(reconfiguration: Reconfiguration | null): string[] {
  if (reconfiguration === null) return [];
  const { stage, shard, next } = reconfiguration;
  switch (stage) {
    case 'freezes':
      return [t`freezes ${String(shard)}`];
    case 'installs':
      return [t`installs ${String(shard)}`];
    case 'deletes':
      return [t`deletes ${String(shard)} [as shards]`];
    case 'announces':
      return [t`announces ${String(next?.num)}`];
    case 'publishes':
      return [t`publishes ${String(next?.num)}`];
    default:
      return [];
  }
}
