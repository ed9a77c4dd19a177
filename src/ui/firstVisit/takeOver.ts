// Replaces the poster by the live page, and repeats a tap that the poster has got.
import { prefersReducedMotion } from '../browser/useMedia.ts';
import { glidePictures } from './glide.ts';
import { TAP_TARGETS } from './poster.ts';
import './poster.css';

/** After this time, the page shows what it has. */
const MAX_WAIT_MS = 10_000;
const FADE_MS = 200;

const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

/** Call this when the page has opened its address. */
export async function takeOver(root: HTMLElement): Promise<void> {
  const poster = document.getElementById('poster');
  if (poster === null) return;
  const deadline = (await nextFrame()) + MAX_WAIT_MS;
  // A press that begins on the poster and ends on the page would be no click on either.
  while ((!isDrawn(root) || poster.hasAttribute('data-pressed')) && performance.now() < deadline) await nextFrame();
  const [tapped, focused] = ['[data-tapped]', ':focus'].map((which) => twinOf(poster.querySelector(which), root));
  poster.inert = true;
  focused?.focus({ preventScroll: true });
  if (tapped) tap(tapped);
  if (!prefersReducedMotion()) {
    glidePictures(poster, root, FADE_MS);
    await poster.animate({ opacity: 0 }, FADE_MS).finished;
  }
  poster.remove();
}

function isDrawn(root: Element): boolean {
  const has = (selector: string): boolean => root.querySelector(selector) !== null;
  if (has('.fault, .learn-grid > .empty')) return true;
  return has('.learn:not(.text-only)') ? has('.stage, .board') && !has(':is(.stage, .board):empty') : has('main');
}

const nameOf = (element: Element): string | null =>
  element.getAttribute('data-node') ?? element.getAttribute('aria-label') ?? element.textContent;

function twinOf(element: Element | null, root: Element): HTMLElement | SVGElement | undefined {
  const all = [...root.querySelectorAll<HTMLElement | SVGElement>(`${TAP_TARGETS}, a, input`)];
  return all.find((one) => one.tagName === element?.tagName && nameOf(one) === nameOf(element));
}

function tap(element: Element): void {
  const { x, y, width, height } = element.getBoundingClientRect();
  const pointerType = matchMedia('(pointer: coarse)').matches ? 'touch' : 'mouse';
  const fields = { bubbles: true, clientX: x + width / 2, clientY: y + height / 2, pointerType, detail: 1 };
  for (const type of ['pointerdown', 'pointerup', 'click']) element.dispatchEvent(new PointerEvent(type, fields));
}
