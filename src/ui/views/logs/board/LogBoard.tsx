// The log table of a lesson. It is as large as fits, and shows only what the lesson has introduced.

import { type CSSProperties, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useShallow } from 'zustand/react/shallow';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import type { ServerNode, World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { rootFontScale, useSize } from '../../../browser/useSize.ts';
import type { EntryAppearance } from '../../../figures/EntryFigure.tsx';
import { areVerdictsHidden, isHiddenByTest } from '../../../figures/hiddenVerdicts.ts';
import { isPlainPicture } from '../../../lessons/plainPicture.ts';
import type { LessonSceneSpec } from '../../../lessons/sceneSpec.ts';
import { selectLessonGroup } from '../../../store/groupInFocus.ts';
import { selectKeepsSessions } from '../../../store/keepsSessions.ts';
import { selectReplacedEntries } from '../../../store/replacedEntries.ts';
import { selectLessonFocus } from '../../../store/selectors.ts';
import { selectSkippedEntries } from '../../../store/skippedEntries.ts';
import { usePage } from '../../../store/store.ts';
import type { Size } from '../../../theme/sizes.ts';
import { isSingle, rangeText } from '../axis/columns.ts';
import { rem } from '../axis/logAxis.ts';
import { type CellPosition, findCellElement, tableHandlers } from '../cellNavigation.ts';
import { entryAt } from '../cells.ts';
import { boardGrid } from '../grids.ts';
import { Legend } from '../Legend.tsx';
import { Decisions } from '../lazyDecisions.ts';
import { type LogGroup, logGroups } from '../logGroups.ts';
import { RowMarks } from '../RowMarks.tsx';
import { serverFaults } from '../serverFaults.ts';
import { EntryCell, FoldCell, ServerHead, SnapshotCell } from './BoardCells.tsx';
import { isSplitAbove, recentDeletions, replicaCountText, roleText, sortByPartitionSide } from './boardFacts.ts';
import { boardTable, hasTermsInLogs } from './boardTable.ts';
import { laneMargins, PACKED_MARGIN, tableWidth } from './layoutBoard.ts';
import { columnHeading } from './variableTexts.ts';
import './board.css';

interface Props {
  readonly world: World;
  readonly scene: LessonSceneSpec;
  readonly isCramped?: boolean;
  readonly isInert?: boolean;
}

/** In a sharded store, the board shows one group at a time. */
export default function LogBoard({ world, scene, isCramped = false, isInert = false }: Props) {
  const [container, size] = useSize<HTMLDivElement>('board');
  const inFocus = usePage(selectLessonGroup);
  const groups = logGroups(world);
  const group = groups.find((one) => one.group === inFocus) ?? groups[0];
  // The next stop folds the table again, so that what it names is in sight.
  const stop = world.director.stop?.action ?? world.script;
  const [unfoldedAt, setUnfoldedAt] = useState<typeof stop | null>(null);
  const folding = { isUnfolded: unfoldedAt === stop, onUnfold: (): void => setUnfoldedAt(stop) };
  // An inert table has no Tab stop from which the keys could scroll it, and no button that unfolds it.
  const scroller = isInert &&
    isCramped && { tabIndex: 0, role: 'group', 'aria-label': t`The logs`, onFocus: folding.onUnfold };
  return (
    <div className="board" ref={container} {...scroller}>
      {group && size.width > 0 && <Board {...{ world, scene, group, size, isCramped, isInert }} {...folding} />}
    </div>
  );
}

const LOOKS: readonly EntryAppearance[] = ['memory', 'stored', 'committed', 'applied', 'skipped', 'failed'];

/** Applied entries are committed too. A narrow legend has no room for that word beside `changed nothing`. */
function explainedLooks(drawn: readonly EntryAppearance[], isNarrow: boolean): readonly EntryAppearance[] {
  const looks = LOOKS.filter((look) => drawn.includes(look) || (look === 'committed' && drawn.includes('applied')));
  return isNarrow && looks.includes('failed') ? looks.filter((look) => look !== 'committed') : looks;
}

interface BoardProps extends Props {
  readonly group: LogGroup;
  readonly size: Size;
  readonly isUnfolded: boolean;
  readonly onUnfold: () => void;
}

function Board({ world, scene, group, size, isCramped = false, isInert, isUnfolded, onUnfold }: BoardProps) {
  const { name } = group;
  const about = usePage(selectLessonFocus);
  const pointed = about?.kind === 'entry' ? about : null;
  const isAlone = scene.shown === 'logs';
  const servers = isAlone ? sortByPartitionSide(world, group.servers) : group.servers;
  const hasTerms = hasTermsInLogs(scene, world);
  const isPlain = isPlainPicture(world);
  const keepsSessions = usePage(selectKeepsSessions);
  const replaced = usePage(selectReplacedEntries);
  const skipped = usePage(selectSkippedEntries);
  const deletions = usePage(useShallow(({ events }) => recentDeletions(world, events)));
  const isAsking = usePage(({ events }) => areVerdictsHidden(world, events));
  const hidesOld = usePage(({ events }) => isHiddenByTest('old leader', world, events));
  const hidesApplied = usePage(({ events }) => isHiddenByTest('applied', world, events));
  const selected = usePage(({ selection }) => (selection?.kind === 'entry' ? selection.index : null));
  const splits = servers.filter((_, i) => isAlone && isSplitAbove(world, servers, i));
  const unit = rootFontScale();
  const { rows, layout } = boardTable(
    {
      world,
      scene,
      group: group.group,
      servers,
      splits: splits.length,
      pointed: pointed?.index ?? null,
      selected,
      keepsSessions,
      replaced,
      skipped,
      deletions,
      isAsking,
      hidesApplied,
      isCramped,
      isUnfolded,
    },
    { width: size.width / unit, height: size.height / unit },
  );
  const { columns, isTall, isNarrow, isDense } = layout;
  // A row's log may end early, so these columns are placed from the right.
  const dataColumns = layout.dataWidths.map((_, i, all) => ({
    part: scene.columns?.[i],
    className: all.length > 1 ? 'board-data paired' : 'board-data',
    place: { gridColumn: i - all.length - 1 },
  }));
  const scrolls = (isCramped || isUnfolded) && tableWidth(layout) + PACKED_MARGIN > size.width / unit + 1;
  const unfolded = columns.filter(isSingle).map(({ first }) => first);
  const looks = rows
    .flatMap(({ cells }) => cells.filter(({ column }) => column.kind !== 'mixed'))
    .map(({ unsafe, state }) => (unsafe ? 'memory' : state));
  // If all rows are highlighted, no row gets a frame.
  const highlighted = about?.kind === 'log' || (isAlone && about?.kind === 'nodes') ? pointedRows(about, servers) : [];
  const holders = servers.filter(({ id }) => pointed?.nodes.includes(id));
  /** Returns the CSS classes of a row's frame. Adjacent rows share one frame. */
  const frameOf = (framed: readonly ServerNode[], row: number) => {
    const [above, here, below] = [-1, 0, 1].map((by) => framed.find((one) => one === servers[row + by]));
    if (!here) return '';
    return `pointed${above && !splits.includes(here) ? '' : ' top'}${below && !splits.includes(below) ? '' : ' bottom'}`;
  };
  // Drawn logs have no commands, so they look like the paper's figures.
  const isBare = rows.every(({ entries }) => entries.every(({ text }) => text === ''));
  const marks = serverFaults(world, servers, isAlone);
  const copies = isAlone && pointed && replicaCountText(world, servers, pointed);
  const lastHolder = holders.findLast((one) => pointed && entryAt(one, pointed.index));
  const style = {
    '--columns': [layout.head, ...columns.map(({ width }) => width), layout.spare, ...layout.dataWidths]
      .map(rem)
      .join(' '),
    '--lane': `${rem(layout.head)} ${rem(layout.data)}`,
    '--pitch': rem(layout.pitch),
    '--row-gap': rem(layout.lane),
    '--above': rem(laneMargins(isNarrow).top),
    '--below': rem(laneMargins(isNarrow).bottom),
    fontSize: rem(layout.font),
  } as CSSProperties;
  const home = servers.flatMap((one) =>
    unfolded.flatMap((index) => (entryAt(one, index) ? [`${one.id}@${index}`] : [])),
  )[0];
  const table = useRef<HTMLTableElement>(null);
  function focusEntry(cell: CellPosition): void {
    if (!unfolded.includes(cell.index)) flushSync(onUnfold);
    findCellElement(table.current, cell)?.focus();
  }
  const handlers = tableHandlers(servers, focusEntry);
  return (
    <div
      className={`board-whole${isAlone ? ' alone' : ''}${isTall ? ' tall' : ''}${isNarrow ? ' narrow' : ''}${layout.lane > 0 ? ' lanes' : ''}${layout.isPacked ? ' packed' : ''}${layout.isDense ? ' dense' : ''}`}
      style={{ '--table': rem(tableWidth(layout)) }}
      inert={isInert}
      data-scrolls={scrolls || undefined}
    >
      {!isPlain && (
        <Decisions
          className="board-overlay"
          grid={boardGrid(layout, servers, splits, {
            width: scrolls ? tableWidth(layout) + PACKED_MARGIN : size.width / unit,
            hasTerms,
            isAlone,
            lastMarks: marks.at(-1)?.map(({ text }) => text) ?? [],
          })}
          named={scene.named.flatMap((one) => (one.kind === 'node' ? [one.id] : []))}
          onlyIndex={scene.hides.includes('messages') ? (pointed?.index ?? null) : undefined}
        />
      )}
      <table
        ref={table}
        style={style}
        aria-label={name === null ? t`Logs of the servers` : t`Logs, ${name}`}
        {...handlers}
      >
        <thead>
          <tr>
            <th scope="col">
              {name === null ? t`log` : group.group === CONTROLLER_GROUP ? t`controller` : t`group ${group.group}`}
            </th>
            {columns.map(({ first, last }) => (
              <th key={first} scope="col" className="board-index">
                {rangeText({ first, last })}
              </th>
            ))}
            {dataColumns.map(({ part, className, place }) => (
              <th key={place.gridColumn} scope="col" className={className} style={place}>
                {part ? columnHeading(part) : t`data`}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ server, snapshot, entries, cells, data, isBehind }, i) => (
            <tr
              key={server.id}
              data-row={server.id}
              data-compacted={server.raft.log.base > 0 || undefined}
              style={{ '--marks': marks[i]?.length ?? 0 }}
              className={`${frameOf(highlighted, i)}${splits.includes(server) ? ' split' : ''}`}
            >
              <ServerHead
                server={server}
                role={isAlone ? roleText(world, server, servers, hidesOld) : null}
                hasTerm={hasTerms}
              >
                <RowMarks marks={marks[i]} hasWords={layout.lane > 0} />
              </ServerHead>
              {snapshot && (
                <SnapshotCell
                  node={server.id}
                  snapshot={snapshot}
                  layout={layout}
                  isHome={i === rows.findIndex((row) => row.snapshot?.base)}
                />
              )}
              {columns
                .filter(({ last }) => last > server.raft.log.base)
                .map((column) =>
                  !isSingle(column) ? (
                    <FoldCell
                      key={column.first}
                      node={server.id}
                      cell={cells.find((one) => one.column === column)}
                      hasTerm={hasTerms}
                      wordyWidth={layout.wordyFold}
                    />
                  ) : (
                    <EntryCell
                      key={column.first}
                      cell={cells.find((one) => one.column === column)}
                      shown={entries.find(({ index }) => index === column.first)}
                      copies={layout.lane > 0 && pointed?.index === column.first && server === lastHolder && copies}
                      node={server.id}
                      hasTerm={hasTerms}
                      {...{ isTall, isDense, isBare }}
                      frame={pointed?.index === column.first ? frameOf(holders, i) : ''}
                      isHome={home === `${server.id}@${column.first}`}
                    />
                  ),
                )}
              {snapshot && snapshot.index > snapshot.base && (
                <td
                  className="board-covered"
                  style={{ gridColumn: `2 / span ${columns.filter(({ first }) => first <= snapshot.index).length}` }}
                  aria-hidden
                >
                  <span>{t`snapshot through ${snapshot.index}`}</span>
                </td>
              )}
              {dataColumns.map(({ part, className, place }, at) => (
                <td
                  key={place.gridColumn}
                  className={part || data[at]?.includes('=') ? className : `${className} none`}
                  style={place}
                >
                  <span
                    translate="no"
                    className={part === 'disk' ? 'on-disk' : isBehind ? 'behind' : undefined}
                    title={isBehind ? t`data is behind` : undefined}
                  >
                    {data[at]}
                  </span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        {isAlone && (
          <tfoot>
            <tr>
              <td style={{ gridColumn: columns.findIndex(({ first }) => first === pointed?.index) + 2 }}>
                {layout.lane === 0 && copies}
              </td>
            </tr>
          </tfoot>
        )}
      </table>
      {!isPlain && (
        <Legend isBehind={!isNarrow && rows.some(({ isBehind }) => isBehind)} looks={explainedLooks(looks, isNarrow)} />
      )}
    </div>
  );
}

type About = NonNullable<ReturnType<typeof selectLessonFocus>>;

function pointedRows(about: Extract<About, { kind: 'log' | 'nodes' }>, servers: readonly ServerNode[]): ServerNode[] {
  const ids = about.kind === 'log' ? about.nodes : about.sets.flat();
  const rows = servers.filter(({ id }) => ids.includes(id));
  return rows.length < servers.length ? rows : [];
}
