import { afterEach, expect, it, vi } from 'vitest';
import { OPENING_FAILURE } from '../../session/loadFailure.ts';
import { pageOf, read } from '../../session/page.fixture.ts';
import { pageStore } from '../../store/store.ts';
import { addressFragment } from './address.ts';
import { isShownFragment, watchAddressBar } from './addressBar.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
  pageStore.setState(pageStore.getInitialState());
});

it.each([{ fault: OPENING_FAILURE }, { dialog: 'code' as const }])(
  'opens the run’s own address again while another address is in question (%#)',
  (question) => {
    vi.useFakeTimers();
    vi.stubGlobal('addEventListener', () => {});
    vi.stubGlobal('document', { baseURI: '' });
    vi.stubGlobal('location', { href: '', search: '' });
    // Other tests share the store, and must not get this subscriber.
    vi.spyOn(pageStore, 'subscribe').mockReturnValue(() => {});
    const { ask, state } = pageOf(read('raft 1'));
    ask({ type: 'load', scenario: state().scenario, cursor: { step: 5 } });
    pageStore.setState(state());
    watchAddressBar(() => true);
    vi.runAllTimers();
    expect(isShownFragment(addressFragment(state()))).toBe(true);
    pageStore.setState(question);
    expect(isShownFragment(addressFragment(state()))).toBe(false);
  },
);
