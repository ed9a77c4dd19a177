// Play's table for the servers of one group: an index axis, and a row for each with its snapshot, entries and store.
// biome-ignore-all lint/a11y/useSemanticElements: the cells are placed on an axis, which those of a <table> cannot be
// biome-ignore-all lint/a11y/useFocusableInteractive: only the entries take the focus

import { type ReactNode, useLayoutEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { GroupId, LogIndex } from '../../../../model/base/ids.ts';
import { groupStores } from '../../../../model/kv/stores.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { scrollIntoSight } from '../../../browser/scrollIntoSight.ts';
import { rootFontScale, useSize } from '../../../browser/useSize.ts';
import { selectKeepsSessions } from '../../../store/keepsSessions.ts';
import { selectReplacedEntries } from '../../../store/replacedEntries.ts';
import { selectHasImpliedLogs, selectSelectedNode, selectSelection } from '../../../store/selectors.ts';
import { selectSkippedEntries } from '../../../store/skippedEntries.ts';
import { type PageState, usePage } from '../../../store/store.ts';
import { useThrottled } from '../../../store/throttle.ts';
import { useUnspokenWhileBusy } from '../../../widgets/useUnspokenWhileBusy.ts';
import { columnAt, isSingle } from '../axis/columns.ts';
import { rem } from '../axis/logAxis.ts';
import { type CellPosition, cellPositionOf, findCellElement, listedFoldOf, tableHandlers } from '../cellNavigation.ts';
import { leaderIndexesFor } from '../cells.ts';
import { tableGrid } from '../grids.ts';
import { Legend, legendLooks } from '../Legend.tsx';
import { Decisions } from '../lazyDecisions.ts';
import { serverFaults } from '../serverFaults.ts';
import { StoreHead } from '../stores/StoreCells.tsx';
import { DeletedEntries } from './DeletedEntries.tsx';
import { gridColumnOf } from './gridColumns.ts';
import { HiddenCount } from './HiddenCount.tsx';
import { captionServers, hiddenRows, pinnedRows } from './hiddenRows.ts';
import { IndexHeadings } from './IndexHeadings.tsx';
import { LogRow } from './LogRow.tsx';
import { layoutTable, type TableContent, tableRow } from './layoutTable.ts';
import { indexOfRequest, pickedKey, pickedRequest, selectNamedIndex } from './picked.ts';
import { isNearSight } from './rowsInSight.ts';
import { useHeldColumns } from './useHeldColumns.ts';
import './logs.css';

interface Props {
  readonly world: World;
  readonly group: GroupId;
  /** All servers of the group, or some. */
  readonly servers: readonly ServerNode[];
  /** The group's name. It's null for the only group, whose table has the legend. */
  readonly name: string | null;
  /** The available width in px, including any scrollbar. */
  readonly room: number;
  /** These entries show their commands if there is room. */
  readonly notable?: readonly LogIndex[];
  readonly hasStores?: boolean;
  /** The entries that are steps of the selected shard's move. */
  readonly numbered?: readonly { readonly index: LogIndex; readonly number: number }[];
}

/** A focused entry keeps its own column, and a focused fold stays folded. */
interface Focus extends CellPosition {
  readonly isInFold?: boolean;
}

function focusOn(target: EventTarget): Focus | null {
  const fold = listedFoldOf(target);
  return fold ? { node: fold.node, index: fold.first, isInFold: true } : cellPositionOf(target);
}

/** The leaders' matchIndex and nextIndex are marked while a server is selected. */
export const selectIsMarked = (state: PageState): boolean => selectSelectedNode(state)?.kind === 'server';

export function LogTable({
  world,
  group,
  servers,
  name,
  room,
  hasStores = true,
  numbered = [],
  notable = [],
}: Props): ReactNode {
  const selection = usePage(selectSelection);
  const named = useThrottled('tab', selectNamedIndex);
  const isMarked = usePage(selectIsMarked);
  const isImplied = usePage(selectHasImpliedLogs);
  const [scroller, inner] = useSize<HTMLDivElement>();
  const [overlay, body] = useSize<HTMLDivElement>();
  const [headRow, head] = useSize<HTMLDivElement>();
  const unspoken = useUnspokenWhileBusy();
  const [scrolled, setScrolled] = useState(0);
  const [focus, setFocus] = useState<Focus | null>(null);
  const { held, hold, release } = useHeldColumns();

  const unit = rootFontScale();
  const request = pickedRequest(world, selection);
  const selected = selection?.kind === 'entry' && servers.some(({ id }) => id === selection.node) ? selection : null;
  const content: TableContent = {
    world,
    servers,
    stores: useMemo(() => (hasStores ? groupStores(world, group) : null), [world, group, hasStores]),
    markedKey: pickedKey(world, selection),
    keepsSessions: useThrottled('tab', selectKeepsSessions),
    replaced: useThrottled('tab', selectReplacedEntries),
    skipped: useThrottled('tab', selectSkippedEntries),
    required: [named ?? [], numbered.map(({ index }) => index)].flat(),
    wanted: [
      numbered.map(({ index }) => index),
      selected?.index ?? indexOfRequest(servers, request) ?? [],
      notable,
    ].flat(),
    focused: focus?.isInFold ? undefined : focus?.index,
    held,
  };
  const layout = layoutTable(content, (inner.width || room) / unit);
  const { columns, storeColumns, isNarrow, leader } = layout;
  const tailColumn = gridColumnOf(layout.shape.newest + 1);
  const storeColumn = tailColumn + (world.setup.snapshot > 0 ? 1 : 0);

  const pitch = body.height / servers.length;
  const fitting = (inner.height - head.height) / pitch;
  const scrolls = name === null && fitting < servers.length;
  const pinned = scrolls ? pinnedRows(servers, [captionServers(world), leader?.id ?? []].flat(), fitting) : [];
  const hidden = scrolls ? hiddenRows(servers.length, pinned, scrolled, fitting) : [];
  const pinAt = (above: number) => (above < 0 ? null : { above, below: pinned.length - 1 - above });
  const isDrawn = (server: ServerNode, i: number): boolean =>
    server === leader ||
    pinned.includes(i) ||
    server.id === focus?.node ||
    isNearSight(i, servers.length, Math.floor(scrolled), inner.height / pitch);
  const rows = servers.map((server, i) => (isDrawn(server, i) ? tableRow(server, content, layout) : null));
  const faults = serverFaults(world, servers, false);
  const storeOwner = (leader ?? servers.find(({ health }) => health !== 'down') ?? servers[0])?.id;
  const homes = {
    entry: rows.findIndex((row) => row?.cells.length),
    snapshot: rows.findIndex((row) => row?.snapshotWidth),
    store: rows.findIndex(Boolean),
  };
  const homeIndex = (i: number): LogIndex | undefined => {
    if (!focus) return i === homes.entry ? rows[i]?.cells.at(-1)?.index : undefined;
    if (focus.node !== servers[i]?.id) return undefined;
    return rows[i]?.cells.find(({ first, index }) => first <= focus.index && focus.index <= index)?.index;
  };
  // A browser sends no blur event for a cell that is removed.
  if (focus && !rows.some((row, i) => row?.cells.some(({ index }) => index === homeIndex(i)))) setFocus(null);

  // A link can select a part of a row that is below the pane's edge.
  const owner = selection && 'node' in selection ? selection.node : null;
  useLayoutEffect(() => {
    if (inner.height > 0) scrollIntoSight(scroller.current?.querySelector(`[data-row="${owner}"] .log-server`));
  }, [scroller, owner, inner.height]);

  /** Focuses an entry, or the fold that has it. */
  function reveal(place: CellPosition): void {
    const column = columnAt(columns, place.index);
    flushSync(() => {
      release();
      setFocus({ ...place, isInFold: column !== undefined && !isSingle(column) });
    });
    findCellElement(scroller.current, place)?.focus();
  }
  /** Scrolls down by the rows in sight, or from the end back to the top. */
  function scrollOn(): void {
    const isAtEnd = hidden.every((row) => row < scrolled + fitting / 2);
    scroller.current?.scrollTo({
      top: isAtEnd ? 0 : (scrolled + Math.max(1, Math.floor(fitting) - pinned.length)) * pitch,
    });
  }
  // A small column has room for a step's number or for its index.
  const headed = columns.filter(
    ({ kind, first }) => kind !== 'small' || !numbered.some(({ index }) => index === first),
  );
  // A request or a count of copies needs the other servers' rows. Looking for one would cost each group time at every step.
  const isClosedGroup = name !== null && servers.length === 1;
  const handlers = tableHandlers(servers, reveal);

  return (
    <div
      className={isNarrow ? 'log-scroller narrow' : 'log-scroller'}
      ref={scroller}
      role="grid"
      aria-label={name === null ? t`Logs of the servers` : t`Logs, ${name}`}
      aria-rowcount={servers.length + 1}
      aria-colcount={-1}
      tabIndex={homes.entry < 0 ? 0 : -1}
      {...handlers}
      {...unspoken}
      onScroll={({ currentTarget }) => setScrolled(Math.round((4 * currentTarget.scrollTop) / pitch) / 4)}
      onFocus={({ target }) => setFocus(focusOn(target))}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setFocus(null)}
      onPointerMove={(event) => hold(event, layout)}
      onPointerLeave={release}
      style={{ '--log-server': rem(layout.names), '--log-tail': rem(layout.tail), '--rows': servers.length }}
    >
      <div role="row" aria-rowindex={1} className="log-head" ref={headRow}>
        <div role="columnheader" className="log-server corner" aria-colindex={1}>
          <span className="unseen">{t`server`}</span>
          <HiddenCount ids={hidden.flatMap((row) => servers[row]?.id ?? [])} onScroll={scrollOn} />
        </div>
        <div className="log-cells" role="presentation">
          <IndexHeadings layout={{ ...layout, columns: headed }} />
          {numbered.map(({ index, number }) => {
            const column = columnAt(columns, index);
            return (
              column &&
              isSingle(column) && (
                <span key={number} className="step-number" aria-hidden="true" style={{ left: rem(column.left) }}>
                  {number}
                </span>
              )
            );
          })}
        </div>
        <div className="log-tail" role="presentation">
          {world.setup.snapshot > 0 && (
            <div role="columnheader" className="log-gauge" aria-colindex={tailColumn}>
              <span className={isNarrow ? 'unseen' : undefined}>{t`log size`}</span>
            </div>
          )}
          {storeColumns && storeOwner && (
            <StoreHead columns={storeColumns} node={storeOwner} gridColumn={storeColumn} />
          )}
        </div>
      </div>
      <div className="log-body" role="presentation">
        <div className="log-background" aria-hidden="true">
          {columns.map(
            ({ first, left, width, hasConflict }) =>
              hasConflict && <span key={first} style={{ left: rem(left), width: rem(width) }} />,
          )}
        </div>
        {servers.map((server, i) => (
          <LogRow
            key={server.id}
            server={server}
            row={rows[i] ?? null}
            rowIndex={i + 2}
            tailColumn={rows[i] ? tailColumn : 0}
            snapshotLimit={world.setup.snapshot}
            marks={faults[i]}
            beliefs={isMarked ? { columns, indexes: leaderIndexesFor(server.id, servers) } : null}
            storeColumns={rows[i] ? storeColumns : null}
            request={request}
            markedKey={content.markedKey}
            named={named}
            selection={(selection?.kind === 'node' ? selection.id : owner) === server.id ? selection : null}
            pin={pinAt(pinned.indexOf(i))}
            home={{ index: homeIndex(i), isSnapshot: i === homes.snapshot, isStore: i === homes.store }}
          />
        ))}
        <div className="log-overlay" ref={overlay}>
          {!isClosedGroup && (
            <Decisions grid={{ ...tableGrid(servers, body.height / unit, columns, layout.axis), isBesideRing: true }} />
          )}
          <DeletedEntries servers={servers} layout={layout} setup={world.setup} />
        </div>
      </div>
      {name === null && (
        <Legend
          looks={legendLooks(
            servers,
            rows.flatMap((row) => row?.cells.map(({ state }) => state) ?? []),
          )}
          led={isMarked && leader !== undefined}
          isImplied={isImplied}
          hasTerms={!isNarrow && columns.some(({ kind }) => kind === 'small' || kind === 'fold')}
          hasConflicts={layout.shape.firstConflict !== undefined}
          isBehind={storeColumns !== null && rows.some((row) => row?.store?.status === 'behind')}
        />
      )}
    </div>
  );
}
