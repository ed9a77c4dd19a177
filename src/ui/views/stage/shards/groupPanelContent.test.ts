import { describe, expect, it } from 'vitest';
import { EMPTY_GHOST } from '../../../../model/ghost.ts';
import { initialShardConfig, type ShardKvState } from '../../../../model/kv/shard.ts';
import type { ShardConfig } from '../../../../model/kv/shardConfig.ts';
import { DEFAULT_SETUP } from '../../../../model/scenario/setup.ts';
import { violationOf } from '../../../../model/violation.fixture.ts';
import { server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { groupAriaLabel, groupPanelContent, groupStatusLine } from './groupPanelContent.ts';

const SETUP = { ...DEFAULT_SETUP, shards: 4, groups: 3, servers: 1, controllers: 1, clerks: 0 };
const KV = { kind: 'kv', data: {}, sessions: {} } as const;
const CONFIG: ShardConfig = { num: 2, shards: [100, 100, 101, 0], groups: { 100: ['n1'], 101: ['n2'] } };
const BEFORE: ShardConfig = { num: 1, shards: [100, 100, 100, 0], groups: { 100: ['n1'] } };
const FIRST: ShardKvState = {
  kind: 'shardKv',
  gid: 100,
  config: CONFIG,
  shards: { 0: { phase: 'serving', kv: KV }, 1: { phase: 'serving', kv: KV }, 2: { phase: 'leaving', kv: KV } },
};
const only = (id: string) => ({ members: { voters: [id], index: 0 } });
const leads = (id: string) => ({ ...only(id), role: { kind: 'leader', peers: [] }, currentTerm: 3 }) as const;

/** Group 100 hands shard 2 over, 101 has not come so far, 102 has not joined. */
function store(health: 'up' | 'down' = 'up') {
  const machine = { kind: 'shardController', configs: [initialShardConfig(4), BEFORE, CONFIG], sessions: {} } as const;
  const forgotten: ShardKvState = { ...FIRST, config: initialShardConfig(4), shards: {} };
  return worldOf(
    [
      server('n1', leads('n1'), { group: 100, health, machine: health === 'up' ? FIRST : forgotten }),
      server('n2', leads('n2'), { group: 101, machine: { ...FIRST, gid: 101, config: BEFORE, shards: {} } }),
      server('n3', only('n3'), { group: 102, machine: { ...FIRST, gid: 102, config: CONFIG, shards: {} } }),
      server('s1', leads('s1'), { group: 0, machine }),
    ],
    {
      setup: SETUP,
      ghost: { ...EMPTY_GHOST, store: { furthest: { 100: { index: 7, machine: FIRST } }, ran: {}, deviations: {} } },
    },
  );
}

describe('what a panel shows', () => {
  it('is the shards that its group has, each as it stands', () => {
    expect(groupPanelContent(store(), 100)).toEqual({
      group: 100,
      look: 'in',
      remarks: ['config 2', 'term 3', '2 shards'],
      written: [],
      owners: [],
      shards: [
        { shard: 0, phase: 'serving', isServed: true, state: '', data: {}, appended: [], isBroken: false },
        { shard: 1, phase: 'serving', isServed: true, state: '', data: {}, appended: [], isBroken: false },
        { shard: 2, phase: 'leaving', isServed: false, state: 'frozen', data: {}, appended: [], isBroken: false },
      ],
    });
  });

  it('is what its logs hold when all its servers are down', () => {
    expect(groupPanelContent(store('down'), 100)).toMatchObject({ look: 'lost', remarks: ['down', 'config 2'] });
    expect(groupPanelContent(store('down'), 100).shards).toEqual(groupPanelContent(store(), 100).shards);
  });

  it('counts the shards on its shelf, not what the newest configuration promises', () => {
    for (const group of [100, 101, 102]) {
      const { shards, remarks } = groupPanelContent(store(), group);
      const staying = shards.filter(({ phase }) => phase !== 'leaving');
      expect(remarks.at(-1)).toBe(`${staying.length} shards`);
    }
  });

  it('tells who is behind, and who has not joined', () => {
    expect(groupPanelContent(store(), 101)).toMatchObject({
      look: 'in',
      remarks: ['config 1 of 2', 'term 3', '0 shards'],
    });
    expect(groupPanelContent(store(), 102)).toMatchObject({
      look: 'out',
      absence: 'hasn’t joined',
      remarks: ['config 2', 'no leader', '0 shards'],
    });
  });

  it('is of the shard controller the newest configuration', () => {
    const { owners, remarks } = groupPanelContent(store(), 0);
    expect(remarks).toEqual(['config 2', 'term 3']);
    expect(owners).toEqual([100, 100, 101, 0]);
  });

  it('is said in words', () => {
    expect(groupAriaLabel(groupPanelContent(store(), 100))).toBe(
      'group 100, config 2, term 3, 2 shards, serves 0, 1, hands over 2',
    );
    expect(groupAriaLabel(groupPanelContent(store(), 0))).toBe('the shard controller, config 2, term 3');
  });

  it('marks a shard whose guarantee is broken, and none for other alarms', () => {
    const world = store();
    const violations = [
      violationOf({ invariant: 'I35', breach: { code: 'shard-lost', group: 101, owner: 100, shard: 2, num: 2 } }),
      violationOf({ invariant: 'I1', key: '100/1' }),
    ];
    const { shards } = groupPanelContent({ ...world, ghost: { ...world.ghost, violations } }, 100);
    expect(shards.map(({ isBroken }) => isBroken)).toEqual([false, false, true]);
  });
});

describe('the line beside a name', () => {
  it('has as much as fits, and at least the configuration of a group that is behind', () => {
    const behind = groupPanelContent(store(), 101);
    expect(groupStatusLine(behind, 140)).toBe('config 1 of 2 · term 3');
    expect(groupStatusLine(behind, 80)).toBe('config 1 of 2');
    expect(groupStatusLine(behind, 60)).toBe('config 1/2');
    expect(groupStatusLine(behind, 30)).toBe('1/2');
    expect(groupStatusLine(groupPanelContent(store(), 100), 30)).toBe('');
  });
});
