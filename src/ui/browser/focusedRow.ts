// Lets the next row of a list take over the element of a focused row that leaves, so that the focus doesn't move. A screen reader
// says a new focus at once, which is before the result of the key press.

/** The row that had the focus last. */
export interface FocusedRow {
  readonly id: string;
  readonly index: number;
  /** The React key of its element. */
  readonly key: string;
  /** It got the focus from a row that left, and still has it. */
  readonly isInherited: boolean;
}

/** Follows the row through a change of the list. Returns the same object if its place is the same. */
export function followRow(row: FocusedRow | null, ids: readonly string[], hasFocus: boolean): FocusedRow | null {
  if (row === null || ids[row.index] === row.id) return row;
  if (ids.includes(row.id)) return { ...row, index: ids.indexOf(row.id) };
  const index = Math.min(row.index, ids.length - 1);
  const id = ids[index];
  return hasFocus && id !== undefined ? { id, index, key: row.key, isInherited: true } : null;
}

/** The two rows swap their keys, because Undo can bring back the one that left. */
export function rowKey(id: string, focused: FocusedRow | null): string {
  return id === focused?.id ? focused.key : id === focused?.key ? focused.id : id;
}
