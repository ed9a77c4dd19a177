import { describe, expect, it } from 'vitest';
import type { ShardConfig } from '../../../model/kv/shardConfig.ts';
import type { PendingOp } from '../../../model/world.ts';
import { nodeOf, type ServerNode, type World } from '../../../model/world.ts';
import {
  CONFIGS,
  NEW_OWNER_STATE,
  OLD_OWNER_STATE,
  sampleGroupServers,
  storeWorld,
} from '../../tests/sampleStore.fixture.ts';
import { clerk, entry, put } from '../../tests/sampleWorld.fixture.ts';
import { deadlinesOf } from './Countdowns.tsx';
import { replicasOfEntry } from './EntryPanel.tsx';
import type { Fact } from './Facts.tsx';
import { sessionsOf } from './KeyList.tsx';
import { clerkPanelFacts } from './OperationPanel.tsx';
import { machineFacts, serverFacts, serverProcessFacts } from './ServerPanel.tsx';
import { opFacts } from './shardFacts.ts';

/** The facts as one text each: `hands over: 2 to 101 3 to 101`. */
const textsOf = (facts: readonly Fact[]) =>
  Object.fromEntries(
    facts.map(({ label, parts }) => [
      label,
      parts.map(({ name, text }) => [name, text].filter((t) => t !== null).join(' ')).join(' '),
    ]),
  );
const serverOf = (world: World, id: string) => nodeOf(world, id) as ServerNode;

describe('a server of a group', () => {
  it('tells its configuration, and how its group stands to each shard', () => {
    const world = storeWorld();
    expect(textsOf(serverFacts(serverOf(world, 'n1'), world.setup))).toMatchObject({
      config: '2',
      serves: '0, 1',
      'hands over': '2 to 101 3 to 101',
    });
    expect(textsOf(serverFacts(serverOf(world, 'n3'), world.setup))).toMatchObject({
      serves: 'nothing',
      'waiting for': '2, 3',
    });
    expect(textsOf(serverFacts(serverOf(world, 's1'), world.setup)).newest).toBe(
      '2: 100 has 2 shards, 101 has 2 shards',
    );
  });

  it('says whom its leader asks, and when it looks again', () => {
    const timer = { armedAt: 100, firesAt: 200, cause: null };
    const mover = { timer, asks: { 0: 's1', 101: 'n4' }, silent: [101], sweeps: {} };
    const [leader] = sampleGroupServers(100, OLD_OWNER_STATE, { mover }) as [ServerNode];
    expect(textsOf(serverFacts(leader, { snapshot: 0 })).asks).toBe('controller s1 101 n4, no answer yet');
    expect(deadlinesOf(leader)).toMatchObject([{ label: 'shard check', at: 200 }]);
  });

  it('has the keys of each shard in its machine, and sessions that travel with them', () => {
    const world = storeWorld();
    expect(textsOf(machineFacts(serverOf(world, 'n1')))).toMatchObject({ 'shard 0': 'k0 a', 'shard 2': 'k2 a' });
    expect(textsOf(machineFacts(serverOf(world, 'n3')))).toEqual({
      'shard 2': 'not here yet',
      'shard 3': 'not here yet',
    });
    expect(textsOf(machineFacts(serverOf(world, 's1')))['1']).toBe('100 has 4 shards');
    expect(new Map(sessionsOf(serverOf(world, 'n1').machine)).get('c1, shard 1')?.requestId).toBe(2);
    expect(sessionsOf(serverOf(world, 'n3').machine)).toEqual([]);
  });

  it('is one of its own group alone', () => {
    const world = storeWorld();
    expect(replicasOfEntry(world, 101, entry(1, 1)).map(({ id }) => id)).toEqual(['n3', 'n4']);
    const voters = { members: { voters: ['s1'], index: 0 } };
    const [controller] = sampleGroupServers(0, NEW_OWNER_STATE) as [ServerNode];
    const odd = { ...controller, raft: { ...controller.raft, ...voters } };
    expect(textsOf(serverProcessFacts(odd, world.setup)).members).toBeUndefined();
  });
});

describe('entries of the hand-over', () => {
  const config = CONFIGS[2] as ShardConfig;
  it('show what they carry', () => {
    expect(textsOf(opFacts({ type: 'reconfigure', config }))).toEqual({
      config: '2',
      'group 100': '0, 1',
      'group 101': '2, 3',
    });
    const kv = OLD_OWNER_STATE.shards[2]?.kv;
    if (!kv) throw new Error('no shard 2');
    expect(textsOf(opFacts({ type: 'installShard', num: 2, shard: 2, kv, from: 'n1' }))).toMatchObject({
      shard: '2',
      from: 'n1',
      data: '14 B · 1 key',
      keys: 'k2 a',
      sessions: 'c1 request 2',
    });
    const write = { ...put('next', JSON.stringify(config)), type: 'vput', version: 1 } as const;
    expect(textsOf(opFacts(write))).toMatchObject({ op: 'vput next (config 2) 1', 'group 101': '2, 3' });
    expect(textsOf(opFacts(entry(1, 1).op))).toEqual({ op: 'put x 1' });
  });
});

describe('a clerk of the sharded store', () => {
  it('tells where its key lies as far as it knows, and whom it asks in each group', () => {
    const busy = clerk('c1', {
      config: CONFIGS[1] as ShardConfig,
      leaders: { 0: 's1', 100: 'n2' },
      pending: { ...PENDING, backingOff: 'wrong-group' },
    });
    expect(textsOf(clerkPanelFacts(busy))).toMatchObject({
      'asked last': 'n2 of group 100, which refused',
      shard: '3, owned by group 100 in configuration 1',
      'asks first': 'controller s1 100 n2',
      config: '1: 100 has 4 shards',
    });
  });
});

/** A request that has been sent once. */
const PENDING: PendingOp = {
  op: put('k3', '1'),
  operation: 0,
  server: 'n2',
  group: 100,
  via: null,
  attempts: 1,
  askedHere: 1,
  sweeps: {},
  mayHaveRun: false,
  reconfiguration: null,
  backingOff: null,
};
