// Keeps the address bar a link to what is shown, without adding to the browser's history.
import { replaceUrlFragment } from '../../store/saved/storage.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { addressFragment } from './address.ts';

/** The least time between two updates. Safari, the strictest browser, has allowed as few as 100 in 30 s. */
const UPDATE_INTERVAL_MS = 400;

let writtenFragment = '';

/** Whether the address stays as it was typed, because the page says what is wrong with it, or asks about its code. */
const keepsTypedAddress = ({ fault, dialog }: PageState): boolean => fault !== null || dialog === 'code';

/** Whether the address bar already had this fragment for what is shown, so that going to it has added no history entry. */
export function isShownFragment(hash: string): boolean {
  const state = pageStore.getState();
  return hash !== '' && !keepsTypedAddress(state) && hash === writtenFragment && hash === addressFragment(state);
}

/** Whether the address links to something other than what is shown. Unlike `isShownFragment`, this needs no earlier update. */
export const isAddressOutdated = (): boolean =>
  location.hash !== '' && location.hash !== addressFragment(pageStore.getState());

/** Starts the updates, and returns a function that asks for one. None is made while `mayUpdate` is false. */
export function watchAddressBar(mayUpdate: () => boolean): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;

  function update(): void {
    clearTimeout(timer);
    timer = undefined;
    const state = pageStore.getState();
    if (!mayUpdate() || keepsTypedAddress(state)) return;
    writtenFragment = addressFragment(state);
    replaceUrlFragment(writtenFragment);
  }

  function schedule(): void {
    timer ??= setTimeout(update, UPDATE_INTERVAL_MS);
  }

  pageStore.subscribe(schedule);
  // The user may be on the way to the address bar.
  addEventListener('blur', () => timer !== undefined && update());
  schedule();
  return schedule;
}
