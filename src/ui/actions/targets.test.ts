import { describe, expect, it } from 'vitest';
import type { World } from '../../model/world.ts';
import { clerk, envelope, logOf, server, worldOf } from '../tests/sampleWorld.fixture.ts';
import { contextMenuFor, findAction, type MenuTarget, type TargetActionId } from './targets.ts';

const cut = { cut: true, loss: 0, duplicate: 0, latency: [10, 30] as const };

function action(world: World, target: MenuTarget, id: TargetActionId) {
  const found = findAction(contextMenuFor(world, target), id);
  if (!found) throw new Error(`no action ${id}`);
  return found;
}

describe('actions of a server', () => {
  const world = worldOf([
    server('n1', { role: { kind: 'leader', peers: [] }, lastApplied: 2, log: logOf(1, 1) }),
    server('n2', {}, { health: 'down' }),
    server('n3', {}, { health: 'paused' }),
    clerk('c1', { nextRequestId: 7 }),
  ]);
  const on = (id: string, what: TargetActionId) => action(world, { kind: 'node', id }, what);

  it('name themselves in full and in short, and carry the command', () => {
    expect(on('n1', 'crash')).toMatchObject({ fullLabel: 'Crash n1', label: 'Crash', unavailable: null });
    expect(on('n1', 'crash').command).toEqual({ type: 'crash', nodes: [{ kind: 'id', id: 'n1' }] });
  });
  it('say why they cannot be done', () => {
    expect(on('n2', 'crash').unavailable).toBe('n2 is already down');
    expect(on('n1', 'timeout').unavailable).toBe('n1 is the leader, so it can’t time out');
    expect(on('n2', 'timeout').unavailable).toBe('n2 is down');
    expect(on('n3', 'snapshot').unavailable).toBe('n3 is paused');
    expect(on('n1', 'transfer').unavailable).toBe('n1 is already the leader');
    expect(on('n2', 'transfer').unavailable).toBe('n2 is down');
    expect(on('n1', 'wipe').unavailable).toBe('crash n1 first');
  });
  it('offer leadership only to those that can lead', () => {
    const members = { index: 0, voters: ['n1', 'n2'], learners: ['n3'] };
    const group = worldOf([
      server('n1', { role: { kind: 'leader', peers: [] }, members }),
      server('n3', { members }),
      server('n4', { members }),
    ]);
    const why = (id: string, what: TargetActionId) => action(group, { kind: 'node', id }, what).unavailable;
    expect([why('n3', 'transfer'), why('n3', 'timeout')]).toEqual(Array(2).fill('n3 is a learner, so it can’t lead'));
    expect([why('n4', 'transfer'), why('n4', 'timeout')]).toEqual([
      'n1 doesn’t count n4 as a member',
      'n4 isn’t a member, so it can’t lead',
    ]);
  });
  it('are open when their time has come', () => {
    for (const [id, what] of [
      ['n2', 'wipe'],
      ['n3', 'resume'],
      ['n1', 'snapshot'],
      ['n2', 'restart'],
    ] as const) {
      expect(on(id, what).unavailable).toBeNull();
    }
  });
  it('offer to restore a backup only where there is one', () => {
    const disk = (health: 'up' | 'down') => {
      const one = server('n1', {}, { health });
      const copied = { ...one, disk: { ...one.disk, backup: one.disk.durable } };
      return findAction(contextMenuFor(worldOf([copied]), { kind: 'node', id: 'n1' }), 'restore')?.unavailable;
    };
    expect(findAction(contextMenuFor(world, { kind: 'node', id: 'n1' }), 'restore')).toBeFalsy();
    expect([disk('up'), disk('down')]).toEqual(['crash n1 first', null]);
  });
  it('undo only what has been done, in the place of the action that did it', () => {
    const paused = { ...server('n1', {}, { health: 'paused' }), rate: 500 };
    const changed = worldOf([paused, server('n2')], { unplugged: ['n1'] });
    const ids = (of: World) =>
      contextMenuFor(of, { kind: 'node', id: 'n1' }).flatMap(({ actions }) => actions.map((one) => one.id));
    const undoing = ['resume', 'reconnect', 'clock-true'];
    expect(ids(world).filter((one) => undoing.includes(one))).toEqual([]);
    expect(ids(changed).filter((one) => undoing.includes(one))).toEqual(undoing);
    expect(ids(changed)).not.toContain('pause');
  });
  it('send an op to this server first', () => {
    expect(on('n3', 'send').command).toMatchObject({
      type: 'call',
      clerk: { id: 'c1' },
      via: null,
      first: { id: 'n3' },
    });
  });
  it('know when a server is cut off wholly, partly or not at all', () => {
    const cutOff = (links: Record<string, typeof cut>) => {
      const net = worldOf([server('n1'), server('n2')], { links });
      return [
        action(net, { kind: 'node', id: 'n1' }, 'isolate').unavailable,
        findAction(contextMenuFor(net, { kind: 'node', id: 'n1' }), 'reconnect')?.unavailable,
      ];
    };
    expect(cutOff({})).toEqual([null, undefined]);
    expect(cutOff({ 'n1>n2': cut })).toEqual([null, null]);
    expect(cutOff({ 'n1>n2': cut, 'n2>n1': cut })).toEqual(['n1 is already disconnected', null]);
  });
  it('put a server back in the way in which it was cut off', () => {
    const node = { kind: 'node', id: 'n1' } as const;
    expect(action(worldOf([], { unplugged: ['n1'] }), node, 'reconnect').command.type).toBe('connect');
    expect(action(worldOf([], { links: { 'n1>n2': cut } }), node, 'reconnect').command.type).toBe('mend');
  });
});

describe('actions of messages, links and the cluster', () => {
  const message = envelope('n1', 'n2', 100, { type: 'ClerkReply', requestId: 1, result: null, leaderId: null });

  it('refuse a message that has arrived', () => {
    const world = worldOf([], { bus: [message] });
    expect(action(world, { kind: 'message', id: 'n1>n2@100' }, 'drop').unavailable).toBeNull();
    expect(action(world, { kind: 'message', id: 'n1>n2@99' }, 'drop').unavailable).toBe('it’s no longer in flight');
  });
  it('tell one direction of a link from both', () => {
    const world = worldOf([], { links: { 'n1>n2': cut } });
    const link = { kind: 'link', from: 'n1', to: 'n2' } as const;
    expect(action(world, link, 'cut').unavailable).toBe('this direction is already cut');
    expect(action(world, { ...link, from: 'n2', to: 'n1' }, 'cut').unavailable).toBeNull();
    expect(action(world, link, 'cut-back')).toMatchObject({
      label: 'Cut n2 → n1',
      command: { from: [{ id: 'n2' }], to: [{ id: 'n1' }], both: false },
      unavailable: null,
    });
    expect(action(world, link, 'cut-both').unavailable).toBeNull();
    expect(action(world, link, 'mend').unavailable).toBeNull();
  });
  it('offer to heal only where something is cut', () => {
    const cluster = { kind: 'cluster' } as const;
    expect(action(worldOf(), cluster, 'heal').unavailable).toBe('no link is cut');
    expect(action(worldOf([], { links: { 'n1>n2': cut } }), cluster, 'heal').unavailable).toBeNull();
    expect(action(worldOf([], { unplugged: ['n1'] }), cluster, 'heal').unavailable).toBeNull();
    expect(action(worldOf([], { link: { ...cut, cut: false, loss: 10 } }), cluster, 'heal').unavailable).toBe(
      'no link is cut',
    );
  });
  it('offer nothing for what can only be looked at', () => {
    expect(contextMenuFor(worldOf(), { kind: 'event', ref: { step: 1, n: 0 } })).toEqual([]);
  });
  it('have ids that are unique within a target', () => {
    const world = worldOf();
    for (const target of [
      { kind: 'node', id: 'n1' },
      { kind: 'node', id: 'c1' },
      { kind: 'cluster' },
      { kind: 'link', from: 'n1', to: 'n2' },
    ] as const) {
      const ids = contextMenuFor(world, target).flatMap((group) => group.actions.map((a) => a.id));
      expect(new Set(ids).size).toBe(ids.length);
    }
  });
});
