// Keeps a swipe that begins on a slider from moving it. Chromium sets a slider's value as soon as a finger touches it.
import { hasMovedSideways, mayScrollPage } from '../../browser/guest.ts';

interface UndecidedPress {
  readonly press: PointerEvent;
  readonly slider: HTMLInputElement;
  readonly valueBefore: number;
  /** The value under the finger, which the page hasn't been told yet. */
  value: number | null;
}

/** Holds back a slider's changes until the press is a tap or a sideways drag. Call it once. */
export function watchSliderSwipes(): void {
  let undecided: UndecidedPress | null = null;

  function begin(press: PointerEvent): void {
    const { target: slider } = press;
    if (slider instanceof HTMLInputElement && slider.type === 'range' && mayScrollPage(press))
      undecided = { press, slider, valueBefore: slider.valueAsNumber, value: null };
  }

  function holdBack(change: Event): void {
    if (change.target !== undecided?.slider) return;
    undecided.value = undecided.slider.valueAsNumber;
    change.stopPropagation();
  }

  function accept(): void {
    if (!undecided) return;
    const { slider, value } = undecided;
    undecided = null;
    if (value === null) return;
    slider.valueAsNumber = value;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  }

  function reject(): void {
    if (undecided) undecided.slider.valueAsNumber = undecided.valueBefore;
    undecided = null;
  }

  addEventListener('pointerdown', begin, true);
  addEventListener('input', holdBack, true);
  addEventListener('pointermove', (move) => undecided && hasMovedSideways(undecided.press, move) && accept(), true);
  addEventListener('pointerup', accept, true);
  addEventListener('pointercancel', reject, true);
}
