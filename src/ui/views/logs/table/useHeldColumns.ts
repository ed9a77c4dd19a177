// Remembers the columns up to the mouse pointer, so that a new entry moves nothing away from under it.
import { type PointerEvent, useState } from 'react';
import { rootFontScale } from '../../../browser/useSize.ts';
import type { AxisColumn } from '../axis/logAxis.ts';
import type { TableLayout } from './layoutTable.ts';

interface HeldColumns {
  readonly held: readonly AxisColumn[];
  /** For the pointer's moves over the table. */
  readonly hold: (event: PointerEvent, layout: TableLayout) => void;
  readonly release: () => void;
}

const NONE: readonly AxisColumn[] = [];

export function useHeldColumns(): HeldColumns {
  const [held, setHeld] = useState(NONE);
  function hold({ pointerType, clientX, currentTarget }: PointerEvent, { columns, names }: TableLayout): void {
    if (pointerType === 'touch') return;
    const x = (clientX - currentTarget.getBoundingClientRect().left) / rootFontScale() - names;
    const count = columns.findIndex(({ left, width }) => left <= x && x < left + width) + 1;
    if (count !== held.length || columns[count - 1]?.first !== held.at(-1)?.first) setHeld(columns.slice(0, count));
  }
  return { held, hold, release: () => setHeld(NONE) };
}
