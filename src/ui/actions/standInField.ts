// An invisible field that has the focus while the search is loading. Pasting, input methods and a phone's keyboard need one.
import { t } from '../../translations/translate.ts';

let standIn: { readonly field: HTMLInputElement; readonly opener: HTMLElement | null } | null = null;

export const hasStandInField = (): boolean => standIn !== null;

/** The element that had the focus before the field took it. */
export const standInOpener = (): HTMLElement | null => standIn?.opener ?? null;

export function addStandInField(onText: (text: string) => void): void {
  if (standIn) return;
  const field = document.createElement('input');
  field.className = 'stand-in-field';
  field.ariaLabel = t`Ask or search`;
  // iOS zooms in on a field with a font below 16px.
  field.style.cssText = 'position: fixed; top: 0; opacity: 0; font-size: 16px; pointer-events: none';
  const passOn = () => {
    onText(field.value);
    field.value = '';
  };
  field.addEventListener('input', (input) => (input as InputEvent).isComposing || passOn());
  field.addEventListener('compositionend', passOn);
  field.addEventListener('blur', passOn);
  standIn = { field, opener: document.activeElement as HTMLElement | null };
  document.body.append(field);
  field.focus({ preventScroll: true });
}

export function removeStandInField(): void {
  if (!standIn) return;
  const { field, opener } = standIn;
  standIn = null;
  if (document.activeElement === field) {
    field.blur();
    opener?.focus({ preventScroll: true });
  }
  field.remove();
}
