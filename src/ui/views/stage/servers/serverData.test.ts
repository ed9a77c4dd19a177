import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { listOf } from '../../../../model/base/list.ts';
import type { Op } from '../../../../model/kv/kv.ts';
import type { Operation } from '../../../../model/kv/operation.ts';
import { groupStores, valueOfKey } from '../../../../model/kv/stores.ts';
import type { LessonStop } from '../../../../model/scenario/director.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { possibleKeysInStop, selectedKeys, shownKey } from '../../../figures/shownKey.ts';
import { read } from '../../../session/page.fixture.ts';
import { clerk, entry, logOf, put, server, worldOf } from '../../../tests/sampleWorld.fixture.ts';
import { clerksInLesson, highlightedProcesses } from '../lessonFocus.ts';
import { fitServerData, fitValue, serverDataOf } from './serverData.ts';

const holding = (id: string, data: Record<string, string>) =>
  server(id, {}, { machine: { kind: 'kv', data, sessions: {} } });
const asked = (...keys: string[]) => listOf(keys.map((key) => ({ op: put(key, '1') }) as Operation));
const stopWith = (text: string) => ({ action: { do: 'stop', about: null, text }, about: null }) as LessonStop;

describe('the key that servers show', () => {
  const world = worldOf([holding('n1', { a: '0', x: '1', y: '2' }), holding('n2', {})], {
    operations: asked('x', 'y', 'z'),
  });
  const named = (text: string) => shownKey(world, 1, possibleKeysInStop(stopWith(text)));

  it('is none before there is any', () => expect(shownKey(worldOf(), 1, ['x'])).toBeNull());

  it('is the one that a stop names, else the last one asked for that a server has', () => {
    expect(['Now x is 1.', 'A client asks a server.', 'It sets a to 0.', 'Its constructor'].map(named)).toEqual([
      'x',
      'y',
      'a',
      'y',
    ]);
    expect(named('Nobody has z yet.')).toBe('z');
    expect(shownKey(worldOf([holding('n1', {})], { operations: asked('z') }), 1, [])).toBe('z');
  });

  it('is that of the operation that is selected', () => {
    expect(shownKey(world, 1, selectedKeys(world, { kind: 'operation', offset: 1 }))).toBe('y');
  });
});

describe('the data of a server', () => {
  it('is what it has applied itself, and nothing while it is down', () => {
    const n1 = holding('n1', { x: '1' });
    expect([n1, holding('n2', {}), { ...n1, health: 'down' as const }].map((one) => serverDataOf(one, 'x'))).toEqual([
      { key: 'x', value: '1' },
      { key: 'x', value: null },
      null,
    ]);
    expect(serverDataOf(n1, 'toString')?.value).toBeNull();
  });

  it.each([1, 2])('equals its store at every step of a run with restarts and snapshots (seed %i)', (seed) => {
    const scenario = read(`raft 1; nodes 3  seed ${seed}  snapshot 300; workload c1 keys 2 gap 1..20 put 1 append 1
      repeat 8 { wait 300..500; restart any server }; end`);
    let fromSnapshots = 0;
    runTrial(scenario, {
      until: null,
      onEvents(_, world) {
        for (const one of serversOf(world)) {
          const stored = valueOfKey(groupStores(world, one.group)?.byServer.get(one.id)?.data ?? {}, 'k0');
          expect(serverDataOf(one, 'k0')?.value ?? null).toBe(stored);
          if (stored !== null && one.incarnation > 1 && one.raft.lastApplied === one.raft.log.base) fromSnapshots++;
        }
      },
    });
    expect(fromSnapshots).toBeGreaterThan(0);
  });

  it('is marked while a restarted server has yet to apply its log again', () => {
    const log = { ...logOf(1), entries: listOf([entry(1, 1, put('x', '1'))]) };
    const data = (incarnation: number, key: string) => serverDataOf(server('n1', { log }, { incarnation }), key);
    expect([data(2, 'x'), data(2, 'y'), data(1, 'x')]).toEqual([
      { key: 'x', value: null, awaitsReplay: true },
      { key: 'y', value: null },
      { key: 'x', value: null },
    ]);
  });

  it('shows no value for a key that it has yet to apply again', () => {
    const limits = { width: 60, height: 40, min: 12, max: 20 };
    expect(fitServerData({ key: 'x', value: null, awaitsReplay: true }, limits)?.lines).toEqual(['no x']);
  });

  it('without keys is the last value applied, if that is known', () => {
    const ops: Op[] = [
      { type: 'value', value: 'a' },
      { type: 'noop' },
      { type: 'untold' },
      { type: 'value', value: 'b' },
    ];
    const log = { base: 0, baseTerm: 0, entries: listOf(ops.map((op, i) => entry(i + 1, 1, op))), bytes: 0 };
    const values = [0, 1, 2, 3, 4].map((lastApplied) => serverDataOf(server('n1', { log, lastApplied }), null)?.value);
    expect(values).toEqual([undefined, 'a', 'a', undefined, 'b']);
  });

  it.each([
    ['x', '1', 60, 40, ['x = 1']],
    ['x', null, 60, 40, ['no x']],
    ['x', '', 60, 40, ['x = ""']],
    ['name', 'Alexander', 60, 40, ['name =', 'Alexand…']],
    ['x', 'abcdefgh', 40, 20, ['x=ab…']],
    ['username', '7', 40, 40, ['user…', '7']],
    ['city', 'rome', 26, 20, ['ro…']],
    ['year', '2024', 26, 20, ['20…']],
    ['name', '7', 20, 15, ['=7']],
    [null, '2', 40, 20, ['"2"']],
    ['x', '日本語日本語', 45, 40, ['x =', '日本…']],
    ['x', '1', 5, 4, undefined],
    [null, 'hello world', 40, 20, ['hell…']],
    [null, 'command 101', 40, 20, ['…d 101']],
  ])('%s = %j in %i x %i is %j', (key, value, width, height, lines) => {
    const fitted = fitServerData({ key, value }, { width, height, min: 12, max: 20 });
    expect(fitted?.lines).toEqual(lines);
    expect(fitted?.fontSize ?? 12).toBeGreaterThanOrEqual(12);
  });
});

it.each([
  ['250000', 33, 20, ['250000']],
  [null, 33, 20, ['–']],
  ['Alexandria', 46, 30, ['Alexa', 'ndria']],
  ['a;b;c;d;e;f;', 33, 20, ['a;b;c…']],
])('the value %j alone, in %i x %i, is %j', (value, width, height, lines) => {
  expect(fitValue(value, { width, height, min: 12, max: 20 }).lines).toEqual(lines);
});

it('a server never shows only a digit', async () => {
  const key = fc.option(fc.stringMatching(/^[a-z]{1,12}$/));
  await fc.assert(
    fc.property(key, fc.nat(9), fc.integer({ min: 5, max: 70 }), fc.nat(40), (key, digit, width, height) => {
      const fitted = fitServerData({ key, value: `${digit}` }, { width, height, min: 12, max: 20 });
      expect(fitted?.lines.join('') ?? '').not.toMatch(/^\d$/);
    }),
    { seed: 1 },
  );
});

it('a value in a server keeps its beginning, or its end after an append', async () => {
  const value = fc.stringMatching(/^[a-z][a-z0-9]{0,30}$/);
  await fc.assert(
    fc.property(value, fc.integer({ min: 30, max: 70 }), fc.integer({ min: 15, max: 40 }), (text, width, height) => {
      const shown = (isAppended: boolean) =>
        fitValue(text, { width, height, min: 12, max: 20 }, isAppended).lines.join('');
      expect(text.startsWith(shown(false).replace(/…$/, ''))).toBe(true);
      expect(text.endsWith(shown(true).replace(/^…/, ''))).toBe(true);
    }),
    { seed: 1 },
  );
});

describe('a lesson', () => {
  const nodes = [server('n1'), server('n2'), server('n3'), clerk('c1'), clerk('c2')];
  const at = (text: string, all = nodes, script: World['script'] = []) =>
    clerksInLesson({ nodes: all, script, director: { ...worldOf().director, stop: stopWith(text) } });

  it('shows a client once it has asked for something, or is spoken of', () => {
    expect([at('Three servers.'), at('A client comes.'), at('Here is c2.')]).toEqual([[], ['c1'], ['c2']]);
    expect(at('Three servers.', [clerk('c1'), clerk('c2', { nextRequestId: 2 })])).toEqual(['c2']);
  });

  it('leaves out a client that only sets the scene, in a lesson that never speaks of one', () => {
    const used = [clerk('c1', { nextRequestId: 2 })];
    const withLastStop = (text: string) => at('Five servers.', used, read(`raft 1\nstop ${text}\n`).script);
    expect([withLastStop('That was all.'), withLastStop('The client is glad.')]).toEqual([[], ['c1']]);
  });

  it('points at the servers that it is about, at what sets have in common, and not at all of them', () => {
    const pointed = (...sets: string[]) =>
      highlightedProcesses({ kind: 'nodes', sets: sets.map((set) => set.split(' ')) }, { nodes });
    expect([pointed('n1 c1'), pointed('n1 n2', 'n2 n3'), pointed('n1 n2 n3')]).toEqual([['n1', 'c1'], ['n2'], []]);
  });
});
