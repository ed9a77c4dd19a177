// Hit testing and keyboard navigation in the space-time diagram. Coordinates are as in layout.ts.
import type { EventRef, StepIndex } from '../../../model/base/ids.ts';
import { distanceToLine } from '../../figures/geometry.ts';
import type { Selection } from '../../store/store.ts';
import type { Diagram, MessageArrow } from './layout.ts';
import type { EventMark } from './marks.ts';

/** An arrow or a mark that the user can select. */
export type DiagramItem =
  { readonly kind: 'arrow'; readonly arrow: MessageArrow } | { readonly kind: 'mark'; readonly mark: EventMark };

/** The pointer hits an arrow within this distance. */
const ARROW_HIT_PX = 7;
/** Marks get a larger hit distance, because they are small. */
const MARK_HIT_PX = 10;

/** Returns the item nearest to a point, preferring marks to arrows. Returns null if nothing is near. */
export function diagramItemAt({ marks, arrows }: Diagram, u: number, v: number): DiagramItem | null {
  let found: DiagramItem | null = null;
  let min = MARK_HIT_PX;
  for (const mark of marks) {
    const off = mark.v === null ? Math.abs(mark.u - u) + ARROW_HIT_PX / 2 : Math.hypot(mark.u - u, mark.v - v);
    if (off >= min) continue;
    min = off;
    found = { kind: 'mark', mark };
  }
  if (found) return found;
  min = ARROW_HIT_PX;
  for (const arrow of arrows) {
    const off = distanceToLine({ x: u, y: v }, { x: arrow.u1, y: arrow.v1 }, { x: arrow.u2, y: arrow.v2 });
    if (off >= min) continue;
    min = off;
    found = { kind: 'arrow', arrow };
  }
  return found;
}

/** Returns the step at which the message was sent or the event happened. */
export function itemStartStep(item: DiagramItem): StepIndex {
  return item.kind === 'arrow' ? item.arrow.flight.sentStep : item.mark.event.step;
}

/** Converts an item to a `Selection` for the page's store. */
export function itemSelection(item: DiagramItem): Selection {
  if (item.kind === 'arrow') return { kind: 'message', id: item.arrow.flight.id };
  const { step, n } = item.mark.event;
  return { kind: 'event', ref: { step, n } };
}

export function isItemSelected(item: DiagramItem, selection: Selection | null): boolean {
  if (item.kind === 'arrow') return selection?.kind === 'message' && selection.id === item.arrow.flight.id;
  return selection?.kind === 'event' && isSame(selection.ref, item.mark.event);
}

function isSame(a: EventRef, b: EventRef): boolean {
  return a.step === b.step && a.n === b.n;
}

/** Returns all selectable items, in step order. */
export function diagramItems({ marks, arrows }: Diagram): readonly DiagramItem[] {
  const items: DiagramItem[] = [
    ...marks.map((mark): DiagramItem => ({ kind: 'mark', mark })),
    ...arrows.map((arrow): DiagramItem => ({ kind: 'arrow', arrow })),
  ];
  return items.sort((a, b) => itemStartStep(a) - itemStartStep(b));
}

/** Returns the item after or before `from`. Without `from`, the search starts at `step`. */
export function adjacentItem(
  items: readonly DiagramItem[],
  from: DiagramItem | null,
  step: StepIndex,
  forward: boolean,
): DiagramItem | null {
  const here = from ? items.findIndex((item) => isSameItem(item, from)) : -1;
  if (here >= 0) return items[here + (forward ? 1 : -1)] ?? null;
  const at = from ? itemStartStep(from) : step;
  return (
    (forward ? items.find((item) => itemStartStep(item) >= at) : items.findLast((item) => itemStartStep(item) <= at)) ??
    null
  );
}

/** Finds the same item in a newer diagram. Returns null if the item is no longer in view. */
export function findInDiagram({ marks, arrows }: Diagram, item: DiagramItem | null): DiagramItem | null {
  if (item?.kind === 'mark') {
    const mark = marks.find(({ event }) => isSame(event, item.mark.event));
    return mark ? { kind: 'mark', mark } : null;
  }
  const arrow = item && arrows.find(({ flight }) => flight.id === item.arrow.flight.id);
  return arrow ? { kind: 'arrow', arrow } : null;
}

/** Whether two items are the same message or event, even in different diagrams. */
export function isSameItem(a: DiagramItem, b: DiagramItem): boolean {
  if (a.kind === 'arrow') return b.kind === 'arrow' && a.arrow.flight.id === b.arrow.flight.id;
  return b.kind === 'mark' && isSame(a.mark.event, b.mark.event);
}
