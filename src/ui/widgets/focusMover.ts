// How the focus got where it is: by pointer or by keyboard. After a click, Space should play or pause the run, not press the
// clicked button again. `:focus-visible` can't tell the two apart: it matches as soon as a key is down.

/** `escape`: closing a menu or dialog returned the focus to the button that opened it. */
type Mover = 'pointer' | 'key' | 'escape';

let latest: Mover = 'key';
let mover: Mover = 'key';

/** Starts to watch. Call it once. */
export function watchFocus(): void {
  addEventListener('pointerdown', () => (latest = mover = 'pointer'), true);
  addEventListener('keydown', ({ key }) => (latest = key === 'Escape' ? 'escape' : 'key'), true);
  addEventListener('focusin', () => (mover = latest), true);
}

/** How the focus got where it is. */
export const focusMover = (): Mover => mover;
