import { describe, expect, it } from 'vitest';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import { DEFAULT_SETUP, defaultSetupFor, type Setup } from '../../model/scenario/setup.ts';
import { availableTabs, type TabId, tabForNewRun } from './tabs.ts';

it('shows what is wrong in a recording only with the recording, not with what our own Raft makes of it', () => {
  const recorded = { ...DEFAULT_SETUP, isRecorded: true as const };
  const ids = (isContinued: boolean) => availableTabs(false, { ...recorded, isContinued }).map(({ id }) => id);
  expect(ids(false)).toEqual(['findings', 'prints', ...ids(true)]);
});

it('shows nothing of the servers’ state where a recording has none', () => {
  const run = { ...DEFAULT_SETUP, isRecorded: true as const, untold: ['state'] as const };
  expect(availableTabs(false, run).map(({ id }) => id)).toEqual(['findings', 'prints', 'spacetime']);
});

it('shows no empty logs for a recording that doesn’t have them', () => {
  const run = { ...DEFAULT_SETUP, isRecorded: true as const, untold: ['logs'] as const };
  expect(availableTabs(false, run).map(({ id }) => id)).toEqual([
    'findings',
    'prints',
    'spacetime',
    'overview',
    'checks',
    'figure2',
  ]);
});

describe('the tab with which a run begins', () => {
  const tabsFor = (run: Setup, ...open: TabId[]) => open.map((tab) => tabForNewRun(tab, run));
  const job = defaultSetupFor(DEFAULT_JOB);
  const replicated = defaultSetupFor({ ...DEFAULT_JOB, coordinator: 'replicated' });

  it('is that of the job, where there is one and the other has nothing to say of it', () => {
    expect(tabsFor(job, 'logs', 'history', 'events', 'checks')).toEqual(['mapreduce', 'mapreduce', 'events', 'checks']);
    expect(tabsFor(replicated, 'logs', 'history')).toEqual(['mapreduce', 'history']);
  });

  it('is that of the logs where what was open has nothing to show', () => {
    expect(tabsFor(DEFAULT_SETUP, 'mapreduce', 'checks')).toEqual(['logs', 'checks']);
  });
});
