// The parts of the page that belong to the run. A press on one takes the cursor from an editor's text.
import { restFocusOn } from './keepFocus.ts';

/** The picture, and what stands in for it in a lesson's preview and in Build. */
const PICTURES = ['.stage', '.write-preview', '.build-cluster'];
const VIEWS = '[data-pane=view] .panel, .side-details, .side-step, .why-main';
const RUN_PARTS = [...PICTURES, '.stage-frame', '.tool-row', '.timeline', VIEWS].join();

/** Returns the part of the run around an element. A narrow page shows the script as a view, which doesn't count. */
export function findRunPart(element: Element | null): Element | null {
  const part = element?.closest(RUN_PARTS);
  return part && !part.querySelector('[data-editor]') ? part : null;
}

/** If a large panel hides the picture, the timeline stands in. Returns false if neither can take the focus. */
export const focusPicture = (): boolean =>
  [...PICTURES, '.timeline'].some((picture) => restFocusOn(document.querySelector<HTMLElement>(picture)));

/** Moves the focus to a pressed part of the run. Browsers don't for a background, and Safari doesn't for a button. */
export function focusPressedPart({ target, button }: PointerEvent): void {
  if (button !== 0 || !(target instanceof Element)) return;
  // The nearest box, because the arrow keys scroll what is around the focus.
  if (findRunPart(target)?.contains(document.activeElement) === false)
    restFocusOn(target.closest<HTMLElement>('div, section'));
}
