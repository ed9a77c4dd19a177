// Firefox opens its context menu after Shift+F10, even if the page has cancelled the key.

/** Cancels that menu whenever the page has used the key. Returns the function that stops this. */
export function cancelMenuOfUsedKey(): () => void {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let latest: KeyboardEvent | null = null;
  const cancel = (menu: Event): void => {
    if (latest?.key !== 'F10' || !latest.shiftKey || !latest.defaultPrevented) return;
    latest = null;
    menu.preventDefault();
    menu.stopPropagation();
  };
  addEventListener('keydown', (press) => (latest = press), options);
  addEventListener('pointerdown', () => (latest = null), options);
  addEventListener('contextmenu', cancel, options);
  return () => listening.abort();
}
