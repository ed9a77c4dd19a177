// The end of a row in Play's table: the log's size, and the store.
// biome-ignore-all lint/a11y/useSemanticElements: these are cells of the grid in LogTable.tsx
// biome-ignore-all lint/a11y/useFocusableInteractive: only the cells that open something take the focus
import type { ComponentProps, ReactNode } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { hasData, type Store, valueOfKey } from '../../../../model/kv/stores.ts';
import { SNAPSHOT_AT_PERCENT } from '../../../../model/raft/raft.ts';
import { t } from '../../../../translations/translate.ts';
import { exactSizeText } from '../../../../wording/text/amounts.ts';
import { keyOrValueText } from '../../../../wording/text/op.ts';
import { joinWithCommas } from '../../../../wording/text/richText.ts';
import { inspectSelection } from '../../../actions/inspect.ts';
import { storeStatusText } from '../../../figures/names.ts';
import { pairText, shortened, shortValueText } from '../../../figures/valueTexts.ts';
import { showMenu } from '../../../menu/showMenu.ts';
import type { Selection } from '../../../store/store.ts';
import type { StoreColumns } from './storeColumns.ts';
import './store.css';

/** The longest text of a tooltip or for a screen reader. The inspector has the whole value. */
const MAX_LABEL_LETTERS = 80;

const widthStyle = (units: number): { readonly width: string } => ({ width: `${units / 16}rem` });

interface InGrid {
  /** The `aria-colindex` of the first cell. */
  readonly gridColumn: number;
}

/** The store's own column comes before those of its keys, if there is room for it or there are no keys. */
const titleColumns = ({ status, keys }: StoreColumns): number => (status > 0 || keys.length === 0 ? 1 : 0);

export function Gauge({
  bytes,
  limit,
  gridColumn,
}: InGrid & { readonly bytes: number; readonly limit: number }): ReactNode {
  const percent = SNAPSHOT_AT_PERCENT;
  const text = t`The log has ${exactSizeText(bytes)} of ${exactSizeText(limit)}. At ${percent} %, a snapshot replaces the applied entries.`;
  return (
    <div role="gridcell" className="log-gauge" aria-colindex={gridColumn} aria-label={text} title={text}>
      <i style={{ '--fill': `${Math.min(100, (100 * bytes) / limit)}%`, '--mark': `${percent}%` }} />
    </div>
  );
}

/** The button for the hidden keys opens the store of `node`. */
export function StoreHead({
  columns,
  node,
  gridColumn,
}: InGrid & { readonly columns: StoreColumns; readonly node: NodeId }): ReactNode {
  const { status, keys, hidden, width } = columns;
  const isEmpty = keys.length === 0;
  const keyColumn = gridColumn + titleColumns(columns);
  const total = keys.length + hidden;
  return (
    <div className="log-store" role="presentation" style={widthStyle(width)}>
      {keyColumn > gridColumn && (
        <div
          className="store-title"
          aria-colindex={gridColumn}
          role="columnheader"
          style={widthStyle(isEmpty ? width : status)}
        >
          {isEmpty && status > 0 ? t`Key/value store` : t`Store [as key/value store]`}
        </div>
      )}
      {keys.map(({ key, letters, width: own }, i) => (
        <div
          key={key}
          className="store-key"
          aria-colindex={keyColumn + i}
          role="columnheader"
          translate="no"
          title={key}
          style={widthStyle(own)}
        >
          {shortened(keyOrValueText(key), letters)}
        </div>
      ))}
      {hidden > 0 && (
        <div role="columnheader" className="store-more" aria-colindex={keyColumn + keys.length}>
          <button
            type="button"
            className="text-button"
            aria-label={`+${hidden} ${t`Show all ${total} keys`}`}
            title={t`Show all ${total} keys`}
            onClick={() => inspectSelection({ kind: 'store', node })}
          >{`+${hidden}`}</button>
        </div>
      )}
    </div>
  );
}

interface Props extends InGrid {
  readonly node: NodeId;
  readonly store: Store;
  readonly columns: StoreColumns;
  readonly markedKey: string | null;
  /** The selection, if it's a part of this server. */
  readonly selection: Selection | null;
  /** The Tab key focuses this row's first cell, and the arrow keys move on from it. */
  readonly isHome: boolean;
}

function cellProps(target: Selection, label: string, isHome: boolean): ComponentProps<'button'> {
  return {
    'aria-label': label,
    title: label,
    'aria-description': '', // or the title would be read after the same label
    tabIndex: isHome ? 0 : -1,
    onClick: () => inspectSelection(target),
    onContextMenu(event): void {
      event.preventDefault();
      const { left, bottom } = event.currentTarget.getBoundingClientRect();
      void showMenu(target, { x: left, y: bottom });
    },
  };
}

export function StoreCells({ node, store, columns, markedKey, selection, isHome, gridColumn }: Props): ReactNode {
  const { data, differing, appended } = store;
  const status = storeStatusText(store);
  // Without values, the status takes the whole width.
  const keys = hasData(store) ? columns.keys : [];
  const isBehind = store.status === 'behind';
  const progress = isBehind ? storeStatusText({ ...store, status: 'current' }) : status;
  const text = hasData(store) && keys.length === 0 ? t`empty [as store]` : progress;
  const hasStatus = columns.status > 0 || keys.length === 0;
  // Only the keys that have a column, so a large store costs no more than a small one.
  const pairs = keys.map(({ key }) =>
    valueOfKey(data, key) === null
      ? t`no ${keyOrValueText(key)} [as missing key]`
      : pairText(data, key, MAX_LABEL_LETTERS, appended),
  );
  const rest = keys.length > 0 && columns.hidden > 0 && t`other keys are in its details`;
  return (
    <div className="log-store" role="presentation" data-status={store.status} style={widthStyle(columns.width)}>
      {hasStatus && (
        <button
          type="button"
          role="gridcell"
          className="store-status"
          aria-colindex={gridColumn}
          aria-colspan={keys.length === 0 ? titleColumns(columns) + columns.keys.length : undefined}
          style={widthStyle(keys.length === 0 ? columns.width : columns.status)}
          {...cellProps(
            { kind: 'store', node },
            joinWithCommas(t`Store of ${node}`, text, isBehind && status, ...pairs, rest),
            isHome,
          )}
        >
          {text}
        </button>
      )}
      {keys.map(({ key, letters, width }, i) => {
        const differs = differing.includes(key);
        const label = joinWithCommas(pairs[i], differs && status);
        return (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: a cell keeps the focus when another key takes its column
            key={i}
            type="button"
            role="gridcell"
            translate="no"
            className={differs ? 'store-value differs' : 'store-value'}
            aria-colindex={gridColumn + titleColumns(columns) + i}
            data-selected={(selection?.kind === 'store' && selection.key === key) || undefined}
            data-marked={key === markedKey || undefined}
            style={widthStyle(width)}
            {...cellProps({ kind: 'store', node, key }, label, isHome && !hasStatus && i === 0)}
          >
            {shortValueText(data, key, letters, appended)}
          </button>
        );
      })}
    </div>
  );
}
