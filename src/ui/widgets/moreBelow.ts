// A click on the arrow that says "there's more below" (`.more-below` in controls.css) scrolls down. CSS draws the arrow, so it has no
// handler of its own.

/** How far from the arrow's tip a click counts, in em. */
const REACH = 1.25;

/** Starts to watch. Call it once. */
export function watchMoreBelow(): void {
  addEventListener('click', scrollIfOnArrow, true);
}

function scrollIfOnArrow(click: MouseEvent): void {
  const box = click.target instanceof Element ? click.target.closest('.more-below') : null;
  if (!box) return;
  const { opacity, fontSize } = getComputedStyle(box, '::after');
  const { left, bottom } = box.getBoundingClientRect();
  const far = Math.hypot(click.clientX - left - box.clientWidth / 2, click.clientY - bottom);
  if (Number(opacity) < 0.5 || far > REACH * Number.parseFloat(fontSize)) return;
  // The click is for the arrow, not for what is under it.
  click.stopPropagation();
  click.preventDefault();
  box.scrollBy({ top: box.clientHeight * 0.7, behavior: 'smooth' });
}
