// A click on the arrow that says "there's more below" (`.more-below` in controls.css) scrolls down. CSS draws the arrow, so it has no
// handler of its own.

/** The largest distance from the arrow's tip at which a click counts. */
const CLICK_RADIUS_EM = 1.25;

/** Returns the height in px that the arrow and its shade cover at a box's lower edge. */
export const scrollHintHeight = (box: Element): number =>
  Number.parseFloat(getComputedStyle(box).scrollPaddingBottom) || 0;

/** Installs the click handler. Call it once. */
export function watchScrollHintClicks(): void {
  addEventListener('click', scrollIfOnArrow, true);
}

function scrollIfOnArrow(click: MouseEvent): void {
  const target = click.target instanceof Element ? click.target : null;
  const box = target?.closest('.more-below');
  // A phone's line of the story opens all of it, which shows more than scrolling would.
  if (!box || target?.closest('.story-newest')) return;
  const { opacity, fontSize } = getComputedStyle(box, '::after');
  const { left, bottom } = box.getBoundingClientRect();
  const distance = Math.hypot(click.clientX - left - box.clientWidth / 2, click.clientY - bottom);
  if (Number(opacity) < 0.5 || distance > CLICK_RADIUS_EM * Number.parseFloat(fontSize)) return;
  // The click is for the arrow, not for what is under it.
  click.stopPropagation();
  click.preventDefault();
  box.scrollBy({ top: box.clientHeight * 0.7, behavior: 'smooth' });
}
