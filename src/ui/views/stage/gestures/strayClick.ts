// Ignores clicks that were meant for what stood at their place before: the mouse events that a browser sends after a
// tap, and the second half of a double click.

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

/** How far apart the halves of a double click or tap may land. */
const DOUBLE_CLICK_PX = 12;

/** Makes a double click count once. `release` ends its first half. Pointer events don't count clicks themselves. */
export function ignoreSecondClick(release: PointerEvent): void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const ignore = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
  };
  function judge(press: PointerEvent): void {
    const isNear = Math.hypot(press.clientX - release.clientX, press.clientY - release.clientY) < DOUBLE_CLICK_PX;
    if (isNear && press.button === 0 && press.timeStamp - release.timeStamp < MAX_CLICK_DELAY_MS) {
      ignore(press);
      for (const type of ['pointerup', 'click']) window.addEventListener(type, ignore, { ...options, once: true });
    } else listening.abort();
  }
  window.addEventListener('pointerdown', judge, options);
  window.addEventListener('keydown', () => listening.abort(), options);
}
