// The inspector panel for a fold: the list of its entries, or one of them with the way back.

import { ChevronLeft } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { LogIndex } from '../../../../model/base/ids.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { moveFocus } from '../../../browser/moveFocus.ts';
import type { Fold } from '../../../store/store.ts';
import { setSelection } from '../../../store/view.ts';
import { PanelHeader } from '../Facts.tsx';
import { FoldList, type ListPlace } from './FoldList.tsx';
import { type FoldRow, foldRows } from './foldRows.ts';
import './fold.css';

interface Props {
  readonly fold: Fold;
  readonly world: World;
  /** The index of the entry whose details are shown in place of the list. */
  readonly picked: LogIndex | null;
  /** Those details. */
  readonly children: ReactNode;
}

export default function FoldPanel({ fold: { node, first, last }, world, picked, children }: Props): ReactNode {
  const fold = useMemo(() => ({ node, first, last }), [node, first, last]);
  const rows = useMemo(() => foldRows(world, fold), [world, fold]);
  const [place, setPlace] = useState<ListPlace>({ top: 0, active: rows.rowOf(picked ?? first) });
  const [opener] = useState(document.activeElement);
  const back = useRef<HTMLButtonElement>(null);
  // The list has gone, and the focus with it.
  useEffect(() => {
    if (picked !== null && document.hasFocus()) moveFocus(back.current);
  }, [picked]);
  const title = t`Entries ${first} to ${last}`;

  function pick({ entry, holders }: FoldRow): void {
    const holder = holders.find(({ id }) => id === node) ?? holders[0];
    setSelection({ kind: 'entry', node: holder?.id ?? node, index: entry.index, fold });
  }
  if (picked !== null)
    return (
      <>
        <button
          type="button"
          className="text-button fold-back"
          ref={back}
          onClick={() => setSelection({ kind: 'fold', ...fold })}
        >
          <ChevronLeft aria-hidden />
          {t`Back to entries ${first} to ${last}`}
        </button>
        {children}
      </>
    );
  return (
    <>
      <PanelHeader name={title} phrase="" />
      {rows.count === 0 ? (
        <p className="secondary">{t`No log has these entries at this moment.`}</p>
      ) : (
        <FoldList
          {...{ world, rows, place, title }}
          onMove={setPlace}
          onPick={pick}
          onLeave={() => opener instanceof HTMLElement && opener.focus()}
        />
      )}
    </>
  );
}
