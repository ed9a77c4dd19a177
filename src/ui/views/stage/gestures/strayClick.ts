// A browser sends a tap's mouse events after the finger has left, to whatever is at that place by then.

/** Browsers may wait about 350 ms for a second tap. */
const MAX_CLICK_DELAY_MS = 500;

/** Keeps the tap that ends with `release` from also pressing a control that it brings under the finger. */
export function ignoreStrayClick(release: PointerEvent): void {
  if (release.pointerType === 'mouse') return;
  const { target, timeStamp } = release;
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const ignore = (event: Event): void => {
    if (event.target === target || event.timeStamp - timeStamp > MAX_CLICK_DELAY_MS) return;
    event.preventDefault();
    event.stopPropagation();
  };
  for (const type of ['mousedown', 'mouseup', 'click']) window.addEventListener(type, ignore, options);
  for (const type of ['click', 'pointerdown', 'keydown'])
    window.addEventListener(type, () => listening.abort(), options);
}
