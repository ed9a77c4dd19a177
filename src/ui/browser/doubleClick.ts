// A double click counts once, unless the same control is still under the pointer. Otherwise its second click would press
// whatever the first has brought there: the next row of a list, a dialog, or a button with a new label.

const CONTROLS = 'button, a, label, summary, [role^=menuitem], [role=option], .stage-handle';
/** Marks controls whose second click would do something else, although they stay. Taps count, for a reader in a hurry. */
const ONCE = '[data-once]';

/** Further clicks belong to the double click for so long. Later ones count, so that steady clicking gets through a list. */
const SERIES_MS = 500;
/** Browsers also count taps on neighbouring controls as a series. */
const SAME_PLACE_PX = 24;

interface Aim {
  readonly element: Element;
  /** The text of a control, unless `data-once` says already that its action changes. */
  readonly label?: string | null | undefined;
}

/** The last click that has counted. */
let last: (Aim & { readonly click: MouseEvent }) | undefined;

/** A picture counts as one element, and a label as its field. */
function aimOf(click: MouseEvent): Aim {
  const target = click.target as Element;
  const control = target.closest(CONTROLS);
  if (control instanceof HTMLLabelElement) return { element: control.control ?? control };
  if (!control) return { element: target.closest('svg') ?? target };
  return { element: control, label: control.closest(ONCE) ? undefined : control.textContent };
}

/** Whether a `click` or `mousedown` repeats the last click, and wasn't meant for what it hits. */
export function isStrayRepeat(click: MouseEvent): boolean {
  if (!last || click.detail < 2) return false;
  if (click.detail > 2 && click.timeStamp - last.click.timeStamp > SERIES_MS) return false;
  if (Math.hypot(click.clientX - last.click.clientX, click.clientY - last.click.clientY) > SAME_PLACE_PX) return false;
  const { element, label } = aimOf(click);
  if (element !== last.element || label !== last.label) return true;
  return click.detail === 2 && (click as PointerEvent).pointerType !== 'touch' && element.closest(ONCE) !== null;
}

/** Call it once. */
export function watchDoubleClicks(): void {
  function judge(click: MouseEvent): void {
    if (isStrayRepeat(click)) {
      click.preventDefault();
      click.stopImmediatePropagation();
    } else if (click.detail > 0) last = { ...aimOf(click), click };
  }
  addEventListener('click', judge, true);
}
