import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runningSetup } from '../../../model/scenario/runningSetup.ts';
import { BUG_IDS, DEFAULT_SETUP, type Setup } from '../../../model/scenario/setup.ts';
import { setupArbitrary } from '../../../scenario/arbitrary.fixture.ts';
import { parse } from '../../../scenario/parse.ts';
import { BLANK_SCENARIO } from '../../store/store.ts';
import { server, worldOf } from '../../tests/sampleWorld.fixture.ts';
import { changesNeedingNewRun, scenarioWithSetup, setupChangeCommands, withoutScriptChanges } from './changes.ts';
import { bugTarget, parseSettingsDraft, settingsDraftOf, withBug, withSettingsChange } from './draft.ts';
import { setupWarnings } from './warnings.ts';

const typed = (change: Partial<ReturnType<typeof settingsDraftOf>>) =>
  parseSettingsDraft({ ...settingsDraftOf(DEFAULT_SETUP), ...change });
const errors = (change: Partial<ReturnType<typeof settingsDraftOf>>) => {
  const read = typed(change);
  return read.ok ? {} : read.errors;
};

describe('settings as they are typed', () => {
  it('give back the setup they were made from', async () => {
    await fc.assert(
      fc.property(setupArbitrary, (setup) => {
        expect(parseSettingsDraft(settingsDraftOf(setup))).toEqual({ ok: true, setup });
      }),
      { seed: 5304, numRuns: 200 },
    );
  });
  it('follow another profile, except where they have been changed', () => {
    const draft = { ...settingsDraftOf(DEFAULT_SETUP), heartbeat: '70' };
    const etcd = withSettingsChange(draft, { profile: 'etcd' });
    expect(etcd).toMatchObject({ profile: 'etcd', prevote: true, election: ['1000', '1900'], heartbeat: '70' });
    expect(withSettingsChange(etcd, { profile: 'paper' })).toEqual(draft);
  });
  it('say at the field what is wrong', () => {
    expect(errors({ servers: '26' })).toEqual({ servers: 'Enter a whole number from 1 to 25.' });
    expect(errors({ heartbeat: '0' })).toEqual({ heartbeat: 'Enter a whole number from 1 to 1000000000.' });
    expect(errors({ latency: ['fast', '30'] })).toHaveProperty('latency');
    expect(errors({ election: ['300', '150'] })).toEqual({ election: 'The second number must be at least 300.' });
    expect(errors({ loss: '101', duplicate: '1.25' })).toEqual({
      loss: 'Enter a number from 0 to 100 with at most one decimal.',
      duplicate: 'Enter a number from 0 to 100 with at most one decimal.',
    });
  });
  it('say how many servers there can be in all groups together', () => {
    expect(errors({ shards: '10', groups: '9', servers: '7' })).toEqual({
      groups: '9 groups of 7 are 63 servers, but at most 50 are possible.',
    });
    expect(errors({ shards: '0', groups: '9', servers: '7' })).toEqual({});
    expect(errors({ shards: '65', controllers: '0' })).toEqual({
      shards: 'Enter a whole number from 0 to 64.',
      controllers: 'Enter a whole number from 1 to 7.',
    });
  });
  it('keep replaced rules of servers in any group, and of the shard controller', () => {
    const bugs = ['n6', 's3', 'n7'].map((node, i) => ({ bug: BUG_IDS[i] ?? 'no-dedup', node }));
    const read = typed({ shards: '4', groups: '2', servers: '3', bugs });
    expect(read).toMatchObject({ setup: { bugs: [{ node: 'n6' }, { node: 's3' }] } });
  });
  it('take an order of servers, if they exist', () => {
    expect(typed({ priorities: 'n3 n1, n3' })).toMatchObject({ setup: { priorities: ['n3', 'n1'] } });
    expect(typed({ priorities: ' ' })).toMatchObject({ setup: { priorities: true } });
    expect(errors({ priorities: 'n3, n6' })).toEqual({ priorities: 'There is no server n6.' });
    expect(errors({ priorities: 'n1 = n2, n3' }).priorities).toContain('No two have the same priority');
  });
  it('take a percentage as people write it', () => {
    for (const text of ['12.5', '12,5', '12.5 %'])
      expect(typed({ loss: text })).toMatchObject({ setup: { loss: 125 } });
  });
  it('drop replaced rules of servers that are no longer there', () => {
    expect(
      typed({
        servers: '3',
        bugs: [
          { bug: 'vote-twice', node: 'n5' },
          { bug: 'no-dedup', node: 'n3' },
        ],
      }),
    ).toMatchObject({
      setup: { bugs: [{ bug: 'no-dedup', node: 'n3' }] },
    });
  });
  it('replace a rule at one place at a time', () => {
    const on = withBug(withBug([], 'vote-twice', 'n1'), 'vote-twice', '*');
    expect(on).toEqual([{ bug: 'vote-twice', node: '*' }]);
    expect(bugTarget(on, 'vote-twice')).toBe('*');
    expect(withBug(on, 'vote-twice', '')).toEqual([]);
  });
});

describe('warnings', () => {
  const ids = (change: Partial<Setup>) => setupWarnings({ ...DEFAULT_SETUP, ...change }).map(({ id }) => id);
  it('are silent about the default setup', () => expect(ids({})).toEqual([]));
  it('come when heartbeats are slower than the patience of followers', () => {
    expect(ids({ heartbeat: 150 })).toEqual(['heartbeat']);
    expect(ids({ heartbeat: 149 })).toEqual(['late']);
    expect(ids({ heartbeat: 120 })).toEqual(['late']);
    expect(ids({ heartbeat: 119 })).toEqual([]);
  });
  it('come when votes cannot come back in time', () => expect(ids({ latency: [10, 75] })).toContain('broadcast'));
  it('come when all timers run equally long', () => expect(ids({ election: [150, 160] })).toEqual(['spread']));
  it('come for impatient clerks and even numbers', () => {
    expect(ids({ retry: 60 })).toEqual(['retry']);
    expect(ids({ servers: 4 })).toEqual(['even']);
    expect(ids({ servers: 1, heartbeat: 500 })).toEqual([]);
  });
});

describe('warnings about a sharded store', () => {
  it('come when groups cannot own anything, or nobody can let them join', () => {
    const ids = (change: Partial<Setup>) =>
      setupWarnings({ ...DEFAULT_SETUP, shards: 2, ...change }).map(({ id }) => id);
    expect(ids({ groups: 2 })).toEqual([]);
    expect(ids({ groups: 3 })).toEqual(['shards']);
    expect(ids({ groups: 2, clerks: 0 })).toEqual(['no-clerk']);
  });
});

describe('changes', () => {
  it('are told apart into those that need a new run and those that commands can make', () => {
    const wanted: Setup = { ...DEFAULT_SETUP, seed: 2, loss: 100, disk: [5, 9] };
    expect(changesNeedingNewRun(DEFAULT_SETUP, wanted)).toEqual(['seed']);
    expect(setupChangeCommands(DEFAULT_SETUP, wanted)).toEqual([
      {
        type: 'link',
        from: [{ kind: 'all' }],
        to: [{ kind: 'all' }],
        both: true,
        loss: 100,
        duplicate: null,
        latency: null,
      },
      { type: 'disk', nodes: [{ kind: 'servers' }], delay: [5, 9] },
    ]);
    expect(setupChangeCommands(DEFAULT_SETUP, { ...DEFAULT_SETUP, checkQuorum: true })).toEqual([
      { type: 'switch', option: 'checkQuorum', on: true },
    ]);
    expect(setupChangeCommands(DEFAULT_SETUP, DEFAULT_SETUP)).toEqual([]);
  });
  it('move a replaced rule from one server to all by putting it back first', () => {
    const at = (node: string): Setup => ({ ...DEFAULT_SETUP, bugs: [{ bug: 'no-dedup', node }] });
    expect(setupChangeCommands(at('n1'), at('*'))).toEqual([
      { type: 'bug', bug: 'no-dedup', nodes: [{ kind: 'id', id: 'n1' }], on: false },
      { type: 'bug', bug: 'no-dedup', nodes: null, on: true },
    ]);
  });
  it('start from what runs now, which commands may have changed', () => {
    const disk = { ...server('n1').disk, delay: [1, 2] as const };
    const world = worldOf([server('n1', {}, { disk, bugs: ['no-dedup'] }), server('n2', {}, { disk })], {
      link: { cut: false, loss: 50, duplicate: 0, latency: [1, 3] },
    });
    expect(runningSetup(world)).toMatchObject({
      loss: 50,
      latency: [1, 3],
      disk: [1, 2],
      bugs: [{ bug: 'no-dedup', node: 'n1' }],
    });
  });
});

describe('starting again', () => {
  const script = [
    {
      line: 1,
      when: null,
      action: {
        do: 'command' as const,
        command: { type: 'crash' as const, nodes: [{ kind: 'id' as const, id: 'n5' }] },
      },
    },
  ];
  const scenario = { ...BLANK_SCENARIO, script };
  it('keeps the script where every name in it still means something', () => {
    const again = scenarioWithSetup(scenario, { ...DEFAULT_SETUP, seed: 9 }, true);
    expect(again).toMatchObject({
      ok: true,
      scenario: { setup: { seed: 9 }, script: [{ action: script[0]?.action }] },
    });
  });
  it('keeps the comments of its writer, and names lines as they stand in the text then', () => {
    const read = parse('raft 1\n\n# why\nheal  # at once\n');
    const again = scenarioWithSetup(read.ok ? read.scenario : BLANK_SCENARIO, { ...DEFAULT_SETUP, seed: 9 }, true);
    const source = 'raft 1\nseed 9\n\n# why\nheal  # at once\n';
    expect(again).toMatchObject({ ok: true, scenario: { source, script: [{ line: 5 }] } });
  });
  it('undoes what the script has changed, and keeps what the user has', () => {
    const running = { ...DEFAULT_SETUP, snapshotKeep: 5, batch: 7 };
    const setup = withoutScriptChanges(DEFAULT_SETUP, running, { ...running, batch: 9 });
    expect(setup).toEqual({ ...DEFAULT_SETUP, batch: 9 });
  });
  it('says why the script does not fit fewer servers, and can leave it out', () => {
    const three = { ...DEFAULT_SETUP, servers: 3 };
    expect(scenarioWithSetup(scenario, three, true)).toMatchObject({ ok: false });
    expect(scenarioWithSetup(scenario, three, false)).toMatchObject({ ok: true, scenario: { script: [] } });
  });
});
