import { describe, expect, it } from 'vitest';
import { DEFAULT_SETUP } from '../../../model/setup.ts';
import { worldOf } from '../../sampleWorld.fixture.ts';
import { TEST_TABS } from '../../store/areas.ts';
import { pageStore } from '../../store/store.ts';
import { tabsOn } from '../../store/tabs.ts';
import { entriesFor } from './entries.ts';

const state = { ...pageStore.getInitialState(), world: worldOf() };
const labels = (typed: string) => entriesFor(state, typed).map(({ label }) => label);

describe('the palette', () => {
  it('opens every tab', () => {
    for (const { label } of tabsOn(false, DEFAULT_SETUP)) expect(labels(label)).toContain(`Show ${label}`);
  });

  it('opens every tab of the tests', () => {
    for (const { label, command } of TEST_TABS) expect(labels(label)).toContain(command);
  });

  it('finds what people call by another name', () => {
    const meant = {
      help: /help/,
      learn: /./,
      kill: /^Crash/,
      rewind: /beginning|back/,
      speed: /^Faster/,
      'kill leader': /^Crash the leader$/m,
      'add a server': /^Add a server to the cluster$/m,
      learner: /^Add a server as a learner$/m,
    };
    for (const [typed, label] of Object.entries(meant)) expect(labels(typed).join('\n'), typed).toMatch(label);
  });

  it('offers no scenario to who types an action that isn’t possible now', () => {
    expect(labels('crash the leader')).not.toContain('The leader crashes');
    expect(labels('leader crashes')).toContain('The leader crashes');
  });

  it('names first what is called as it was typed', () => {
    expect(labels('back')[0]).toMatch(/back/);
    expect(labels('bug')[0]).toBe('Add a bug');
  });
});
