import { describe, expect, it } from 'vitest';
import { printCommand } from '../../scenario/printCommand.ts';
import { CONFIGS, OLD_OWNER_STATE, sampleGroupServers, storeWorld } from '../tests/sampleStore.fixture.ts';
import { worldOf } from '../tests/sampleWorld.fixture.ts';
import { moveShardOffer } from './groupActions.ts';
import { contextMenuFor, findAction, type MenuTarget, type TargetActionId } from './targets.ts';

const GROUP: MenuTarget = { kind: 'group', group: 100 };

function on(world: ReturnType<typeof storeWorld>, id: TargetActionId, target: MenuTarget = GROUP) {
  const found = findAction(contextMenuFor(world, target), id);
  if (!found) throw new Error(`no action ${id}`);
  return found;
}

describe('actions of a group', () => {
  it('are lines that a scenario could hold', () => {
    const lines = contextMenuFor(storeWorld(), GROUP).flatMap(({ actions }) =>
      actions.map((a) => printCommand(a.command)),
    );
    expect(lines).toEqual([
      'crash group 100',
      'restart down of 100',
      'crash leader of 100',
      'partition group 100 | rest',
      'call c2 join 100',
      'call c2 leave 100',
    ]);
  });

  it('say why they cannot be done now', () => {
    const store = storeWorld();
    expect(on(store, 'restart-group').unavailable).toBe('none of its servers has crashed');
    expect(on(store, 'join-group').unavailable).toBe('it has already joined');
    const dead = storeWorld({}, { 100: sampleGroupServers(100, OLD_OWNER_STATE, { health: 'down' }) });
    expect(on(dead, 'crash-group').unavailable).toBe('all its servers are already down');
    expect(on(dead, 'crash-leader-of').unavailable).toBe('it has no leader');
    expect(on(dead, 'restart-group').unavailable).toBeNull();
  });

  it('reckon with the change that a clerk has announced', () => {
    const data = { config: JSON.stringify(CONFIGS[1]), next: JSON.stringify(CONFIGS[2]) };
    const controller = { kind: 'kv', data, versions: { config: 1, next: 2 }, sessions: {} } as const;
    const store = storeWorld({}, { 0: sampleGroupServers(0, controller) });
    const second: MenuTarget = { kind: 'group', group: 101 };
    expect(on(store, 'join-group', second).unavailable).toBe('it’s already joining');
    expect(on(store, 'leave-group', second).unavailable).toBeNull();
    const back = { ...controller, data: { ...data, next: JSON.stringify({ ...CONFIGS[1], num: 2, groups: {} }) } };
    expect(on(storeWorld({}, { 0: sampleGroupServers(0, back) }), 'leave-group').unavailable).toBe(
      'it’s already leaving',
    );
  });

  it('stand in the menus of its servers, too; a cluster has no groups', () => {
    expect(on(storeWorld(), 'crash-group', { kind: 'node', id: 'n3' }).fullLabel).toBe('Crash group 101');
    expect(findAction(contextMenuFor(worldOf(), { kind: 'node', id: 'n1' }), 'crash-group')).toBeUndefined();
  });

  it('of the shard controller have its requests in place of Join and Leave', () => {
    const ids = contextMenuFor(storeWorld(), { kind: 'group', group: 0 }).flatMap(({ actions }) =>
      actions.map((a) => a.id),
    );
    expect(ids).toEqual(['crash-group', 'restart-group', 'crash-leader-of', 'part-group', 'query-config']);
  });

  it('move a shard to any group that has joined and doesn’t own it', () => {
    const owner = CONFIGS.at(-1)?.shards[0];
    const offers = [100, 101, 102].map((gid) => moveShardOffer(storeWorld(), 0, gid));
    expect(offers.map(({ unavailable }) => unavailable)).toEqual([
      `group ${owner} already owns it`,
      null,
      'group 102 hasn’t joined',
    ]);
    expect(printCommand(on(storeWorld(), 'move-to-101', { kind: 'shard', shard: 0 }).command)).toBe(
      'call c2 move 0 to 101',
    );
  });

  it('take the place of those of "the leader", of which there are several', () => {
    expect(on(storeWorld(), 'crash-leader', { kind: 'cluster' }).unavailable).toBe('each group has its own leader');
  });
});
