// The list of a fold's entries. Only the rows near the visible part exist.
// biome-ignore-all lint/a11y/useFocusableInteractive: the list keeps the focus, because rows come and go
// biome-ignore-all lint/a11y/useKeyWithClickEvents: the list handles the keys
import {
  type KeyboardEvent,
  type ReactNode,
  type UIEvent,
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
} from 'react';
import type { World } from '../../../../model/world.ts';
import { later, t, type Untranslated } from '../../../../translations/translate.ts';
import { fitOpText } from '../../../../wording/text/fitOp.ts';
import { joinWithCommas } from '../../../../wording/text/richText.ts';
import { useMedia } from '../../../browser/useMedia.ts';
import { rootFontScale, useSize } from '../../../browser/useSize.ts';
import { EntryFigure, type EntryState } from '../../../figures/EntryFigure.tsx';
import { clamp } from '../../../figures/geometry.ts';
import { appliedState } from '../../../store/appliedState.ts';
import { selectKeepsSessions } from '../../../store/keepsSessions.ts';
import { selectReplacedEntries } from '../../../store/replacedEntries.ts';
import { usePage } from '../../../store/store.ts';
import type { FoldRow, FoldRows } from './foldRows.ts';

export interface ListPlace {
  /** The list's scrollTop. */
  readonly top: number;
  /** The row that Enter selects. */
  readonly active: number;
}

interface Props {
  readonly world: World;
  readonly rows: FoldRows;
  readonly title: string;
  readonly place: ListPlace;
  readonly onMove: (place: ListPlace) => void;
  readonly onPick: (row: FoldRow) => void;
  /** Escape is about to close the list. */
  readonly onLeave: () => void;
}

/** In page units. */
const ROW_HEIGHT = { mouse: 26, touch: 44 };
/** Browsers limit an element's height. A longer list scrolls by more than a pixel for each pixel. */
const MAX_HEIGHT_PX = 8_000_000;
const SPARE_ROWS = 8;
/** The entry's details have the whole command. */
const MAX_LETTERS = 48;

export function FoldList({ world, rows, title, place, onMove, onPick, onLeave }: Props): ReactNode {
  const [list, { height }] = useSize<HTMLDivElement>();
  const id = useId();
  const pitch = Math.round(ROW_HEIGHT[useMedia('(pointer: coarse)') ? 'touch' : 'mouse'] * rootFontScale());
  const { count } = rows;
  const total = Math.min(count * pitch, MAX_HEIGHT_PX);
  const speed = total < MAX_HEIGHT_PX ? 1 : (count * pitch - height) / (total - height);
  const top = clamp(place.top, 0, Math.max(0, total - height));
  const active = Math.min(place.active, count - 1);
  const from = Math.max(0, Math.floor((top * speed) / pitch) - SPARE_ROWS);
  const to = Math.min(count, Math.ceil((top * speed + height) / pitch) + SPARE_ROWS);
  const near = Array.from({ length: to - from }, (_, i) => from + i);

  function moveTo(wanted: number): void {
    const row = clamp(wanted, 0, count - 1);
    const next = clamp(top * speed, (row + 1) * pitch - (list.current?.clientHeight ?? 0), row * pitch) / speed;
    list.current?.scrollTo(0, next);
    onMove({ top: next, active: row });
  }
  /** The active row stays in sight, so that the keys act on what the user sees. */
  function onScroll({ currentTarget: { scrollTop, clientHeight } }: UIEvent): void {
    const first = Math.round((scrollTop * speed) / pitch);
    const last = Math.round((scrollTop * speed + clientHeight) / pitch) - 1;
    onMove({ top: scrollTop, active: clamp(active, first, Math.max(first, last)) });
  }
  const restore = useEffectEvent(() => moveTo(active));
  useLayoutEffect(() => restore(), []);
  useEffect(() => {
    if (document.hasFocus()) list.current?.focus({ preventScroll: true });
  }, [list]);

  function onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const page = Math.max(1, Math.floor(height / pitch) - 1);
    const step = { ArrowUp: -1, ArrowDown: 1, PageUp: -page, PageDown: page, Home: -count, End: count }[event.key];
    const row = rows.rowAt(active);
    if (event.key === 'Escape') onLeave();
    if (step) moveTo(active + step);
    else if (event.key === 'Enter' && row) onPick(row);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
  return (
    <div
      className="fold-list"
      ref={list}
      role="listbox"
      aria-label={title}
      aria-activedescendant={near.includes(active) ? `${id}${active}` : undefined}
      tabIndex={0}
      style={{ '--digits': `${rows.rowAt(count - 1)?.entry.index}`.length }}
      onKeyDown={onKeyDown}
      onScroll={onScroll}
    >
      <div role="presentation" style={{ height: total }}>
        {near.map((n) => {
          const row = rows.rowAt(n);
          return (
            row && (
              <div
                key={n}
                id={`${id}${n}`}
                role="option"
                aria-selected={n === active}
                aria-posinset={n + 1}
                aria-setsize={count}
                style={{ top: n * pitch - top * (speed - 1), height: pitch }}
                onClick={() => {
                  onMove({ top, active: n });
                  onPick(row);
                }}
              >
                <RowContent row={row} world={world} />
              </div>
            )
          );
        })}
      </div>
    </div>
  );
}

const OUTCOMES: Readonly<Record<EntryState, Untranslated>> = {
  stored: later`stored [as state of an entry]`,
  committed: later`committed`,
  applied: later`applied [as state of an entry]`,
  skipped: later`skipped [as entry]`,
  failed: later`changed nothing [as outcome]`,
};

/** The outcome is that on the server which has got furthest with the entry. */
function RowContent({
  row: { entry, holders, others },
  world,
}: {
  readonly row: FoldRow;
  readonly world: World;
}): ReactNode {
  const keepsSessions = usePage(selectKeepsSessions);
  const replaced = usePage(selectReplacedEntries);
  const { index, term, op } = entry;
  const current = holders.filter(({ id }) => !replaced[id]?.includes(index));
  const applier = current.find(({ raft }) => index <= raft.lastApplied);
  const unapplied = current.some(({ raft }) => index <= raft.commitIndex) ? 'committed' : 'stored';
  const state = applier ? appliedState(applier, entry, world.ghost, keepsSessions) : unapplied;
  const [missing, present] = [joinWithCommas(...others), joinWithCommas(...holders.map(({ id }) => id))];
  const servers = others.length < holders.length ? t`not on ${missing} [as servers]` : t`on ${present} [as servers]`;
  return (
    <>
      <span className="fold-index">{index}</span> <EntryFigure term={term} state={state} hasTerm />{' '}
      <code translate="no">{fitOpText(op, MAX_LETTERS)}</code>{' '}
      <span className="fold-outcome">
        {others.length > 0 && <span title={servers}>{servers} </span>}
        <span>{t(OUTCOMES[state])}</span>
      </span>
    </>
  );
}
