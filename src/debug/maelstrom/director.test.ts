// Scripts on a mock cluster: whom their selectors find, when their lines run, and what their conditions see.
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { KvCall } from '../../model/scenario/command.ts';
import { type Answer, mockCluster } from './mock.fixture.ts';

describe('of five servers, with n2 as the leader and n4 down,', () => {
  async function deedsOf(script: string) {
    const mock = mockCluster('nodes 5 clients 2');
    mock.lead('n2');
    await mock.script(`crash n4\n${script}`);
    return mock
      .deeds()
      .map((line) => line.replace('@0 ', ''))
      .slice(1);
  }

  it.each([
    ['pause n3', 'pause n3'],
    ['pause leader', 'pause n2'],
    ['pause followers', 'pause n1, n3, n5'],
    ['pause up', 'pause n1, n2, n3, n5'],
    ['restart down', 'restart n4'],
    ['disconnect servers', 'disconnect n1, n2, n3, n4, n5'],
    ['disconnect all', 'disconnect n1, n2, n3, n4, n5'],
    ['pause n2, leader', 'pause n2'],
    ['partition n1, n2', 'partition n1, n2 | n3, n4, n5'],
    ['partition leader | followers', 'partition n2 | n1, n3, n5, n4'],
    ['pause all followers', 'pause n1, n3, n5'],
    ['call clients get 1', 'call c2 get 1 via n2'],
    ['crash leader; restart old leader', 'restart n2'],
    ['cut n2 <> n1, n3; pause old leader', 'pause n2'],
    ['cut n2 <> n1; pause old leader', 'cut n2 <> n1'],
    ['pause new leader', 'pause n2'],
    ['cut leader > rest', 'cut n2 > n1, n3, n4, n5'],
    ['partition leader, n1 | down | rest', 'partition n2, n1 | n4 | n3, n5'],
    ['drop next message leader > followers', 'drop next message n2 > n1, n3, n5'],
    ['call c2 get 1', 'call c2 get 1 via n2'],
    ['call c2 get 1 via n4', 'call c2 get 1 via n4'],
    ['crash n2; crash n1; call c1 get 1', 'call c1 get 1 via n3'],
    ['crash servers; call c1 get 1', 'call c1 get 1 via n1'],
    ['crash n2; pause followers', 'pause n1, n3, n5'],
    ['crash n2; pause leader', 'crash n2'],
    ['crash n2; cut n1 > leader', 'crash n2'],
  ])('“%s” ends with “%s”', async (script, deed) => {
    expect((await deedsOf(script)).at(-1)).toBe(deed);
  });

  it.each([
    ['disconnect majority', 3, 'n1 n2 n3 n4 n5'],
    ['disconnect minority', 2, 'n1 n2 n3 n4 n5'],
    ['pause any follower', 1, 'n1 n3 n5'],
    ['pause any 2 up', 2, 'n1 n2 n3 n5'],
    ['call any clerk get 1', 2, 'c1 c2 n2'],
    ['cut n1 <> any 3 up', 4, 'n1 n2 n3 n5'],
  ])('“%s” names %i of %s at random', async (line, count, all) => {
    const drawn = (await deedsOf(`repeat 20 { ${line} }`)).map((deed) => deed.match(/\b[nc]\d/g));
    expect(new Set(drawn.map((ids) => new Set(ids).size))).toEqual(new Set([count]));
    expect([...new Set(drawn.flat())].sort().join(' ')).toBe(all);
  });
});

it.each([
  ['leader | any 2 servers | rest', [1, 2, 2]],
  ['any 2 servers | any 2 servers | leader', [2, 2, 1]],
  ['leader, any server | followers', [2, 3]],
])('“partition %s” puts each server on one side, with 100 seeds', LONG, async (sides, sizes) => {
  for (let seed = 1; seed <= 100; seed++) {
    const mock = mockCluster(`nodes 5 seed ${seed}`);
    mock.lead('n2');
    await mock.script(`partition ${sides}`);
    const found = (mock.deeds()[0] ?? '').split('|').map((side) => side.match(/n\d/g) ?? []);
    expect([found.map((ids) => ids.length), found.flat().sort().join(' ')]).toEqual([sizes, 'n1 n2 n3 n4 n5']);
    expect(found[sides.split('|').findIndex((side) => side.includes('leader'))]).toContain('n2');
  }
});

it('the program’s n0 is the scenario’s last server, and half of four is no majority', async () => {
  const mock = mockCluster('nodes 4');
  mock.lead('n0');
  await mock.script('disconnect majority; disconnect minority; crash leader');
  expect(mock.deeds().map((line) => line.match(/n\d/g)?.length)).toEqual([3, 1, 1]);
  expect([mock.deeds()[2], mock.events('crash')]).toEqual(['@0 crash n4', [{ t: 0, e: 'crash', n: 0 }]]);
});

describe('a script', () => {
  it.each([
    ['@100 heal\n@250 heal', [100, 250], 250],
    ['wait 70\nheal\nwait 30', [70], 100],
    ['@100 heal\n+20 heal', [100, 120], 120],
    ['wait 300\n@100 heal', [300], 300],
    ['repeat 3 { wait 10; heal }', [10, 20, 30], 30],
    ['heal\n@50 end\n@90 heal', [0], 50],
    ['call c1 get 1\nend', [0], 0],
    ['call c1 get 1', [0], 5],
    ['call c1 get 1\nawait answered c2\nheal\nawait answered\nheal', [0, 0, 5], 5],
  ])('%j acts at %j and ends at %i', async (script, times, end) => {
    const mock = mockCluster();
    expect([await mock.script(script), mock.cluster.commands.map(({ at }) => at)]).toEqual([end, times]);
  });

  it('draws each wait from its range, and writes its notes', async () => {
    const mock = mockCluster();
    await mock.script('repeat 40 { heal; wait 3..5 }\nnote Done');
    const times = mock.cluster.commands.map(({ at }) => at);
    expect(new Set(times.slice(1).map((at, i) => at - Number(times[i])))).toEqual(new Set([3, 4, 5]));
    expect(mock.events('note')).toMatchObject([{ text: 'Done' }]);
  });

  const store: Answer = ({ type, key }) =>
    ({ 1: { type: `${type}_ok`, value: 7 }, 2: { type: 'error', code: 20 }, 3: { type: 'error', code: 11 } })[
      String(key)
    ] ?? null;
  const answered = (call: string, condition: string) => `call c1 ${call}; await answered; expect ${condition}`;

  it.each([
    ['expect leader', null],
    ['expect leader n1, n2', null],
    ['expect leader n1', 0],
    ['crash n2; expect leader', 0],
    ['crash n2; await leader within 200', 200],
    ['call c1 get 1; expect answered', 0],
    ['call c1 get 1; expect answered c2', null],
    ['expect answer c1 = none', 0],
    [answered('get 1', 'answer c1 = 7'), null],
    [answered('get 1', 'answer c1 = 8'), 5],
    [answered('get 1', 'answer c1 = ok'), 5],
    [answered('get 1', 'answer c2 = 7'), 5],
    [answered('put 1 9', 'answer c1 = ok'), null],
    [answered('get 2', 'answer c1 = none'), null],
    [answered('cas 2 1 2', 'answer c1 = ok'), 5],
    [answered('get 3', 'answer c1 = none'), 5],
    ['expect no violation; expect linearizable', null],
  ])('“%s”, with n2 as the leader, is unmet at %s', async (script, at) => {
    const mock = mockCluster(undefined, store);
    mock.lead('n2');
    await mock.script(script);
    expect(mock.cluster.problem()).toEqual(at === null ? null : { code: 'unmet', line: 3, at });
  });

  it.each([
    ['workload c1 gap 95', 350, [95, 195, 295], 350],
    ['workload c1 gap 95 until 295', 900, [95, 195], 295],
    ['workload c1 gap 95 until 296', 900, [95, 195, 295], 300],
    ['workload c1 gap 95\n@250 workload off', 900, [95, 195], 250],
    ['workload c1 gap 95\n@150 workload c1 gap 195', 400, [95, 345], 400],
    ['workload c1 gap 95\n@250 end', 900, [95, 195], 250],
    ['workload gap 95', 100, [95, 95], 100],
    ['nemesis pause every 100\n@150 nemesis off', 900, [100, 200], 150],
    ['nemesis pause every 100 until 100', 900, [], 100],
  ])('%j with the limit %i acts at %j and ends at %i', async (script, limit, times, end) => {
    const mock = mockCluster();
    expect([await mock.script(script, limit), mock.cluster.commands.map(({ at }) => at)]).toEqual([end, times]);
  });
});

describe('a workload', () => {
  async function callsOf(words: string, answer?: Answer) {
    const mock = mockCluster(undefined, answer);
    await mock.script(`workload ${words} gap 5`, 1002);
    return mock.cluster.commands.flatMap(({ command }) =>
      command.type === 'call' && command.via?.kind === 'id' ? { ...(command.call as KvCall), via: command.via.id } : [],
    );
  }
  const valuesOf = (calls: (KvCall & { via: string })[], field: 'type' | 'key' | 'via') =>
    [...new Set(calls.map((call) => call[field]))].sort().join(' ');

  it.each([
    ['get 1 put 0 append 0 cas 0', 'get'],
    ['get 0 put 1 append 0 cas 0', 'put'],
    ['get 0 put 0 append 0 cas 1', 'cas'],
    ['get 1 put 0 append 1 cas 0', 'get put'],
    ['get 1 put 0 append 0 cas 0 vput 1', 'get put'],
    ['get 1 put 1 append 0 cas 1', 'cas get put'],
  ])('with %s sends %s, to any server', async (mix, types) => {
    const calls = await callsOf(`c1 ${mix}`);
    expect([valuesOf(calls, 'type'), valuesOf(calls, 'via')]).toEqual([types, 'n1 n2 n3']);
  });

  it('takes new keys after 40 operations, unless each client has its own', async () => {
    expect((await callsOf('c1 keys 1')).map(({ key }) => key).join('')).toMatch(/^0{40}1{40}2{20}$/);
    const calls = await callsOf('c1 keys 2');
    expect([valuesOf(calls.slice(0, 40), 'key'), valuesOf(calls.slice(40, 80), 'key')]).toEqual(['0 1', '2 3']);
    expect(valuesOf(await callsOf('c2 keys own'), 'key')).toBe('2');
  });

  it('writes each value once, and expects the last known value of the key', async () => {
    const answer: Answer = ({ to }) => (to === 2 ? { type: 'error', code: 22 } : { type: 'cas_ok' });
    const calls = await callsOf('c1 keys 1 get 0 put 0 append 0 cas 1', answer);
    const pairs = [0, 1, 2, 3, 40].map((i) => `${calls[i]?.expected}>${calls[i]?.value}`);
    expect(pairs).toEqual(['0>1', '1>2', '1>3', '3>4', '0>41']);
  });
});
