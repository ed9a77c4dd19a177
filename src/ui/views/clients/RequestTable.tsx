// A table of the clients' requests, newest first. A click on a row opens the request in the inspector.
import { memo, useState } from 'react';
import type { Tick } from '../../../model/base/ids.ts';
import { at } from '../../../model/base/list.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import { requestSendCount } from '../../../model/kv/sendCount.ts';
import { type ClerkNode, clerksOf, hasActiveWorkload, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { pendingRequestText } from '../../../wording/events/clerks.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import { opText } from '../../../wording/text/op.ts';
import { fullResultText } from '../../../wording/text/opResult.ts';
import { count, secondsText, sentences } from '../../../wording/text/richText.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { selectSelection, selectShownTick } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button } from '../../widgets/Button.tsx';
import './requestTable.css';

const PAGE_SIZE = 100;

export function RequestTable({ world }: { readonly world: World }) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const rows = callRows(world, limit);
  const selection = usePage(selectSelection);
  if (rows.length === 0) {
    const clerks = clerksOf(world);
    const canSend =
      !world.ghost.services && clerks.length > 0 && !clerks.some((clerk) => hasActiveWorkload(clerk, world.now));
    return (
      <p className="empty">
        {sentences(t`No requests yet.`, canSend && t`Type one into the request field, or start a load.`)}
      </p>
    );
  }
  return (
    <div className="history-scroll">
      <table className="history">
        <thead>
          <tr>
            <th scope="col">{t`Sent [as column]`}</th>
            <th scope="col">{t`Client`}</th>
            <th scope="col">{t`Request`}</th>
            <th scope="col">{t`Answer [as to a client]`}</th>
            <th scope="col">{t`Took`}</th>
            <th scope="col">{t`Tries`}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <HistoryRow
              key={row.key}
              row={row}
              isSelected={row.offset !== null && selection?.kind === 'operation' && selection.offset === row.offset}
            />
          ))}
        </tbody>
      </table>
      {world.operations.size > limit ? (
        <Button className="small bare" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {count(world.operations.size - limit, 'older request')}
        </Button>
      ) : null}
    </div>
  );
}

const HistoryRow = memo(
  function HistoryRow({ row, isSelected }: { readonly row: CallRow; readonly isSelected: boolean }) {
    const { offset, clerk, op, calledAt, state, text, took, tries } = row;
    const pick = () => inspectSelection(offset === null ? { kind: 'node', id: clerk } : { kind: 'operation', offset });
    return (
      <tr className={`call-row ${state}`} aria-selected={isSelected} onClick={pick}>
        <td className="code number">{calledAt === null ? '' : secondsText(calledAt)}</td>
        <td>{clerk}</td>
        <td>
          <button type="button" className="call-op code" onClick={pick}>
            {op}
          </button>
        </td>
        <td>{text}</td>
        <td className="number">
          {took === null ? (
            state === 'waiting' && calledAt !== null ? (
              <Waiting since={calledAt} />
            ) : null
          ) : (
            durationText(took)
          )}
        </td>
        <td className="number">{tries ?? ''}</td>
      </tr>
    );
  },
  (a, b) =>
    a.isSelected === b.isSelected &&
    a.row.offset === b.row.offset &&
    a.row.state === b.row.state &&
    a.row.text === b.row.text &&
    a.row.op === b.row.op &&
    a.row.took === b.row.took &&
    a.row.tries === b.row.tries &&
    a.row.calledAt === b.row.calledAt,
);

function Waiting({ since }: { readonly since: number }) {
  const now = useThrottled('tab', selectShownTick);
  return <span className="faint">{t`${durationText(now - since)} so far`}</span>;
}

/** `queued`: the clerk is still busy with an earlier call. `lost`: the call gets no answer, usually because its clerk crashed. */
type CallState = 'waiting' | 'queued' | 'lost' | 'answered';

/** One row of the request table. */
interface CallRow {
  /** The call's index in world.operations; null while the call is queued. */
  readonly offset: number | null;
  /** The row's React key. */
  readonly key: string;
  readonly clerk: string;
  readonly op: string;
  /** null while the call is queued. */
  readonly calledAt: Tick | null;
  readonly state: CallState;
  /** The answer, or a description of what the call waits for. */
  readonly text: string;
  /** The call's duration in ms; null if the call has not returned. */
  readonly took: Tick | null;
  /** How many times the request was sent; null if unsent or unknown. */
  readonly tries: number | null;
}

/** Returns rows for the queued calls, followed by the newest `limit` started calls, newest first. */
export function callRows(world: Pick<World, 'operations' | 'nodes' | 'ghost'>, limit: number): CallRow[] {
  const clerks = clerksOf(world);
  const rows = clerks.flatMap(queuedRows).reverse();
  const { size } = world.operations;
  for (let offset = size - 1; offset >= Math.max(0, size - limit); offset--) {
    const operation = at(world.operations, offset);
    if (operation)
      rows.push({
        ...callRow(clerks, operation, offset, !!world.ghost.services),
        tries: requestSendCount(world, offset),
      });
  }
  return rows;
}

function queuedRows({ id, queue }: ClerkNode): CallRow[] {
  return queue.map(({ op }, i) => ({
    offset: null,
    key: `${id}+${i}`,
    clerk: id,
    op: opText(op),
    calledAt: null,
    state: 'queued',
    text: t`queued: ${id} is busy`,
    took: null,
    tries: null,
  }));
}

function callRow(
  clerks: readonly ClerkNode[],
  operation: Operation,
  offset: number,
  isRecorded: boolean,
): Omit<CallRow, 'tries'> {
  const { clerk: id, op, calledAt, returnedAt, result, server } = operation;
  const common = { offset, key: String(offset), clerk: id, op: opText(op), calledAt };
  if (returnedAt !== null) {
    const answer = result ? fullResultText(op, result) : t`refused [as answer]`;
    const text = server ? t`${answer}, by ${server}` : answer;
    return { ...common, state: 'answered', text, took: returnedAt - calledAt };
  }
  if (operation.givenUpAt !== undefined) return { ...common, state: 'lost', text: t`given up`, took: null };
  const clerk = clerks.find((c) => c.id === id);
  if (clerk?.pending?.operation === offset) {
    return { ...common, state: 'waiting', text: pendingRequestText(clerk.pending), took: null };
  }
  return {
    ...common,
    state: 'lost',
    text: clerk?.health === 'up' && isRecorded ? t`no answer [as to a client]` : t`${id} crashed`,
    took: null,
  };
}

/** Statistics of client calls. `median` is the median duration in ms; null if no call was answered. */
interface CallStats {
  readonly calls: number;
  readonly answered: number;
  readonly median: Tick | null;
}

/** Returns statistics of the newest `limit` calls. */
export function callStats(world: Pick<World, 'operations'>, limit = 500): CallStats {
  const { size } = world.operations;
  const took: number[] = [];
  let examined = 0;
  for (let offset = size - 1; offset >= 0 && examined < limit; offset--, examined++) {
    const operation = at(world.operations, offset);
    if (operation?.returnedAt != null) took.push(operation.returnedAt - operation.calledAt);
  }
  took.sort((a, b) => a - b);
  return { calls: examined, answered: took.length, median: medianOf(took) };
}

/** Returns the rounded median of sorted numbers; null for an empty list. */
function medianOf(sorted: readonly number[]): number | null {
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? null : Math.round((low + high) / 2);
}
