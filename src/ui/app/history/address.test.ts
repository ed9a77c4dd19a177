import { expect, it } from 'vitest';
import { decodeLink } from '../../../links/link.ts';
import { FOR_STUDENTS_LINE } from '../../../scenario/forStudents.ts';
import { pageOf, read, testSession } from '../../session/page.fixture.ts';
import type { PageState } from '../../store/store.ts';
import { currentLink, openLink, sharedLink } from '../permalink.ts';
import { addressFragment, MAX_ADDRESS_CHARS } from './address.ts';

function stateAt(step: number, script = 'timeout n1'): PageState {
  const scenario = read(`raft 1\n${script}\n`);
  const { ask, state } = pageOf(scenario);
  ask({ type: 'load', scenario, cursor: { step } });
  return state();
}

function linkIn(state: PageState) {
  const decoded = decodeLink(addressFragment(state));
  return decoded.ok ? decoded.link : null;
}

it('names the step, the selection and the panel of the step', () => {
  const state: PageState = { ...stateAt(5), selection: { kind: 'event', ref: { step: 9, n: 2 } } };
  expect(linkIn(state)).toMatchObject({ cursor: { step: 5 }, view: { tab: 'logs', selection: 'why9.2' } });
  expect(linkIn({ ...state, isStepOpen: true })?.view.tab).toBe('step');
  expect(linkIn({ ...state, isStepOpen: true, tab: 'history' })?.view.tab).toBe('history');
});

it.each([
  { playing: true },
  { searching: 'a leader' },
  { world: null },
  { screen: { kind: 'debugStart' } },
  { recording: {} },
  { isPreview: true },
])('names no moment with %o', (change) => {
  expect(addressFragment({ ...stateAt(5), ...change } as PageState)).toBe('');
});

it('names no moment if the link is too long', () => {
  const noise = Array.from({ length: MAX_ADDRESS_CHARS / 4 }, (_, i) => `# ${Math.sin(i).toString(36)}`);
  expect(addressFragment(stateAt(1, noise.join('\n')))).toBe('');
});

it.each([
  ['lesson', 'stop Look.', false],
  ['play', 'stop Look.', true],
  ['play', `stop Look.\n${FOR_STUDENTS_LINE}`, false],
  ['lesson', 'heal', true],
] as const)('on the screen %s, has the comments of %j: %s', (kind, script, hasComments) => {
  const state = { ...stateAt(0, `wait 1 # secret\n${script}`), screen: { kind } };
  for (const link of [linkIn(state), sharedLink(state)]) expect(link!.text.includes('secret')).toBe(hasComments);
  // A reload must lose nothing.
  expect(currentLink(state).text).toContain('secret');
});

it('keeps the link that a teacher gave out', () => {
  const state = stateAt(3, `stop Look.\n${FOR_STUDENTS_LINE}`);
  expect(linkIn({ ...state, playing: true })).toMatchObject({ stop: 1, cursor: null, view: { tab: null } });
});

it.each([
  { tab: 'spacetime', isStepOpen: true, dialog: null },
  { tab: 'spacetime', isStepOpen: false, dialog: 'compare' },
  { tab: 'history', isStepOpen: true, dialog: 'compare' },
  { tab: 'history', sideTab: 'scenario', isStepOpen: false, dialog: null },
] as const)('shows its reader %o', async (view) => {
  const { session, state } = testSession();
  await openLink(session, addressFragment({ ...stateAt(5), ...view }));
  expect(state()).toMatchObject(view);
});
