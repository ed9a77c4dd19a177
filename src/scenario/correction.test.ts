// What people type: times with units, and mistakes that one edit corrects.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { correctionOf } from './correction.ts';
import { parseErrorsOf } from './errors.fixture.ts';
import { parse } from './parse.ts';
import { print } from './print.ts';
import { SETUP_WORDS } from './setupLines.ts';

function printed(script: string) {
  const read = parse(`raft 1\n${script}`);
  if (!read.ok) throw new Error(`${script}: ${JSON.stringify(read.errors)}`);
  return print(read.scenario);
}

function corrected(text: string) {
  const read = parse(text);
  const edit = read.ok ? null : correctionOf(text, read.errors[0]);
  return edit && 'text' in edit ? edit.text : null;
}

it.each([
  'wait T',
  '@T heal',
  '+T heal',
  'await leader within T',
  'heartbeat T  retry T  latency T  election T  disk T  apply T',
  'apply n1 T; disk n1 T; link all latency T; change election T',
  'workload until T; nemesis every T until T',
  'delay next message n1 > n2 T',
  'expect now < T; expect T > now',
  'job wordcount task-timeout T',
  'about leader; +T stop Look.',
  'goal Go. { reach leader; solve +T heal }',
  'by hand; @T heal; @T expect leader',
])('takes a unit in %s', async (script) => {
  const isSame = fc.property(fc.integer({ min: 1, max: 9999 }), (ms) => {
    for (const time of [`${ms}ms`, `${ms} ms`, `${ms / 1000}s`, `${ms / 1000} seconds`])
      expect(printed(script.replaceAll('T', time))).toBe(printed(script.replaceAll('T', String(ms))));
  });
  await fc.assert(isSame, { numRuns: 5 });
});

it('takes units in a range', () => {
  for (const range of ['0.5..2s', '500..2s', '500ms..2s', '500..2000 ms', '0.5s..2S'])
    expect(printed(`wait ${range}`)).toContain('wait 500..2000');
});

it.each(['wait 1.5', 'wait 0.5ms', 'wait 0.0001s', 'wait 2h', 'wait 9999999s', 'nodes 3s', 'repeat 2s { heal }'])(
  'refuses %s',
  (line) => expect(parseErrorsOf(`raft 1\n${line}`)).toMatchObject([{ line: 2 }]),
);

it.each([
  ['kill leader', 'crash leader'],
  ['heal; +5 crsh n1 # 😀', 'heal; +5 crash n1 # 😀'],
  ['c1 put x 2', 'call c1 put x 2'],
  ['put x 2', 'call c1 put x 2'],
  ['call c1 set x 2', 'call c1 put x 2'],
  ['set x 2', 'call c1 put x 2'],
  ['set nodes2 3', 'call c1 put nodes2 3'],
  ['call c1 set nodes 3', 'call c1 put nodes 3'],
  ['set nodes 3; await leader', 'nodes 3; await leader'],
  ['set prevote on', 'prevote on'],
  ['set seed = 7', 'seed 7'],
  ['Set loss to 10%', 'loss 10%'],
  ['set check quorum on', 'check-quorum on'],
  ['set snapshot-every 10', 'snapshot-every 10'],
  ['set election timeout 300..600', 'election 300..600'],
  ['await leader\nset prevote on', 'await leader\nswitch prevote on'],
  ['sleep 2s', 'wait 2s'],
  ['crash leder', 'crash leader'],
  ['crash follower', 'crash any follower'],
  ['expect n1.comitIndex = 2', 'expect n1.commitIndex = 2'],
  ['expect x = 2', 'expect value x = 2 on leader'],
  ['expect x=2 on n1', 'expect value x=2 on n1'],
  ['n1.role = leader', 'expect n1.role = leader'],
  ['let old = leader; crash $odl', 'let old = leader; crash $old'],
  ['heal; bug no-dedup', 'heal; bug on no-dedup'],
  ['election 150-300', 'election 150..300'],
  ['wait 10 30', 'wait 10..30'],
  ['wait 30..10', 'wait 10..30'],
  ['by hand\n@5 c1 get x', 'by hand\n@5 call c1 get x'],
  ['by hand\n@5.2 heal\nexpect leader', 'by hand\n@5.2 heal\n@1005 expect leader'],
  ['by hand\n@5.2 heal\nexpect leader\n@9 heal', 'by hand\n@5.2 heal\n@5.2 expect leader\n@9 heal'],
  ['by hand\n@5 heal\ncheck', 'by hand\n@5 heal\n@1005 expect '],
  ['by hand\n@5 heal\nAssert leader', 'by hand\n@5 heal\n@1005 expect leader'],
  ['by hand\n@5 heal\ncheck x = 2', 'by hand\n@5 heal\n@1005 expect value x = 2 on leader'],
  ['by hand\n@5 check leader', 'by hand\n@5 expect leader'],
  ['assert x=2 on n1', 'expect value x=2 on n1'],
])('corrects %j', (wrong, right) => expect(corrected(`raft 1\n${wrong}`)).toBe(`raft 1\n${right}`));

it('never turns `set` before an option into a write', () => {
  for (const option of SETUP_WORDS)
    for (const line of [`set ${option} 3`, `set ${option} on`, `nodes 5\nheal\nset ${option} = 999999`])
      expect(corrected(`raft 1\n${line}`) ?? '', line).not.toContain('put');
});

it('adds a missing header, and offers nothing that leaves the line wrong', () => {
  expect(corrected('nodes 3')).toBe('raft 1\nnodes 3');
  expect(corrected('raft1\nnodes 3')).toBe('raft 1\nnodes 3');
  for (const text of ['heal\nraft 1', 'raft 1\nkill n9', 'raft 1\nc1 dances']) expect(corrected(text)).toBeNull();
});

it.each(['', 'heal;', 'nodes 3', 'expect', 'expect now <', 'expect violation', 'crash', 'bug', 'rule', 'by hand; @1'])(
  'keeps the error short for an unknown word after "%s"',
  (start) => {
    const [{ message = '', hint = '' } = {}] = parseErrorsOf(`raft 1\n${start} zzzzzzzz`);
    expect(message).toContain('zzzzzzzz');
    expect(`${message} ${hint}`.split(' ').length).toBeLessThan(36);
  },
);
