// Changes the list of breakpoints, and writes the texts of those that a click sets.
import type { NodeId } from '../../model/base/ids.ts';
import { BREAKPOINT_LIMITS, type Breakpoint, WATCHED_FIELDS } from '../../model/scenario/breakpoint.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { notify } from '../session/notices.ts';
import { pageStore } from '../store/store.ts';

export const lineBreakpoint = (line: number): string => verbatim`line ${line}`;

/** Returns null for any other kind of breakpoint. */
export const lineOfBreakpoint = ({ text }: Breakpoint): number | null => Number(/^line (\d+)$/.exec(text)?.[1]) || null;

/** Gives the breakpoints of lines their new numbers. One whose line is gone is removed. */
export function withMovedLines(
  breakpoints: readonly Breakpoint[],
  move: (line: number) => number | null,
): readonly Breakpoint[] {
  const moved = breakpoints.flatMap((one) => {
    const line = lineOfBreakpoint(one);
    if (line === null) return one;
    const to = move(line);
    return to === null ? [] : { ...one, text: lineBreakpoint(to) };
  });
  return moved.filter((one, i) => moved.findIndex(({ text }) => text === one.text) === i);
}

/** Returns null for a value that no breakpoint can watch. */
export const changeBreakpoint = (id: NodeId, field: string): string | null =>
  WATCHED_FIELDS.some((watched) => watched === field) ? verbatim`${id}.${field} changes` : null;

export const messageBreakpoint = (type: string): string => type;

/** Adds a breakpoint, or switches it on. Returns false if the list is full. */
export function addBreakpoint(text: string): boolean {
  const { breakpoints } = pageStore.getState();
  const most = BREAKPOINT_LIMITS.count;
  if (breakpoints.some((one) => one.text === text)) switchBreakpoint(text, true);
  else if (breakpoints.length < most) pageStore.setState({ breakpoints: [...breakpoints, { text, isOn: true }] });
  else {
    const detail = t`A run can have ${most} breakpoints. Remove one first.`;
    notify(pageStore, { tone: 'warning', title: t`Nothing changed`, detail, action: null });
    return false;
  }
  return true;
}

export function removeBreakpoint(text: string): void {
  pageStore.setState(({ breakpoints }) => ({ breakpoints: breakpoints.filter((one) => one.text !== text) }));
}

export function switchBreakpoint(text: string, isOn: boolean): void {
  pageStore.setState(({ breakpoints }) => ({
    breakpoints: breakpoints.map((one) => (one.text === text ? { text, isOn } : one)),
  }));
}

/** Removes a breakpoint that is on, and otherwise adds it. */
export function toggleBreakpoint(text: string): void {
  if (pageStore.getState().breakpoints.some((one) => one.text === text && one.isOn)) removeBreakpoint(text);
  else addBreakpoint(text);
}
