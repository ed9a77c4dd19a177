// The store does what its clients were told, whatever the keys and the network, and the checks agree.

import { describe, expect, it } from 'vitest';
import { byBreadth, bySuite } from '../../../scripts/suites.ts';
import { toArray } from '../../model/base/list.ts';
import { KV_OP_TYPES } from '../../model/kv/kv.ts';
import { KV_OP_TRAITS } from '../../model/kv/opTraits.ts';
import { parse } from '../../scenario/parse.ts';
import { rand } from '../base/rand.ts';
import { runTrial } from '../trials/trial.ts';
import { evaluateCondition } from '../world/conditions.ts';
import { scenarioFailures } from './scenarioFailures.fixture.ts';

const PLAIN = 'nodes 3  clients 2  latency 10; timeout n1; await applied 1 on 3';
const SHARDED = 'shards 2  groups 2  controllers 1  nodes 3  clients 2; await leader; call c1 join 100; await answered';
const LATE_COPY = 'duplicate next message c1 > n1; delay next message c1 > n1 300';

/** A request and the answer that it must get. */
const ask = (request: string, answer: string, client = 'c1'): string =>
  `call ${client} ${request}; await answered ${client}; expect answer ${client} = ${answer}`;

const failuresOf = (...lines: string[]): string[] =>
  scenarioFailures([...lines, 'expect linearizable', 'expect appends once', 'end'].join('\n'));

describe('a second copy of a vput', () => {
  it('is answered with maybe if the first has written', () => {
    const faults = 'duplicate next message c1 > n1; drop next answer n1 > c1';
    expect(failuresOf(PLAIN, faults, ask('vput x a 0', 'maybe'), ask('get x', 'a'))).toEqual([]);
  });

  it('doesn’t write after the first was refused', () => {
    const requests = [ask('vput x a 1', 'nokey'), ask('vput x b 0', 'ok'), 'snapshot servers; wait 500'];
    expect(failuresOf(PLAIN, LATE_COPY, ...requests, 'expect n1.lastIndex = 4', ask('get x', 'b'))).toEqual([]);
  });

  it('doesn’t bring back a deleted key', () => {
    const requests = [ask('vput x a 0', 'ok'), ask('delete x', 'ok'), 'wait 500; expect n1.lastIndex = 4'];
    expect(failuresOf(PLAIN, LATE_COPY, ...requests, ask('get x', 'none'), ask('vput x b 1', 'ok'))).toEqual([]);
  });
});

it('runs an abandoned vput after later writes of its client', () => {
  const abandon = 'delay next message c1 > n1 250; call c1 vput x old 0 to n1; +10 give-up c1';
  const later = [ask('put x new', 'ok'), ask('vput y a 0', 'ok')];
  expect(failuresOf(PLAIN, abandon, ...later, 'wait 500', ask('get x', 'old'))).toEqual([]);
});

const ADDING_TYPES = KV_OP_TYPES.filter((type) => KV_OP_TRAITS[type].writes && !KV_OP_TRAITS[type].replaces);

describe.each(ADDING_TYPES)('%s, like every operation that adds to a value,', (type) => {
  const retried = `drop next answer n1 > c1; call c1 ${type} x a; await answered; wait 200`;

  it('is committed with its text, and runs once and in order', () => {
    const later = [`call c1 put x b; call c1 ${type} x c; call c1 ${type} x d`, 'await answered; wait 200'];
    const checks = 'expect committed x=a on 3; expect not harm double-append';
    expect(failuresOf(PLAIN, retried, checks, ...later)).toEqual([]);
  });

  it('is reported if a bug runs it again', () => {
    const checks =
      'expect harm double-append; expect not linearizable; expect not appends once; expect violation I32; expect violation I25';
    expect(scenarioFailures(['bug no-dedup', PLAIN, retried, checks, 'end'].join('\n'))).toEqual([]);
  });
});

describe('delete', () => {
  it.each([PLAIN, SHARDED])('releases a lock (%#)', (start) => {
    const taken = [ask('cas delete none del', 'ok'), ask('cas delete none you', 'refused', 'c2')];
    const released = [ask('del delete', 'ok'), ask('delete delete', 'ok'), ask('cas delete none you', 'ok', 'c2')];
    expect(failuresOf(start, ...taken, ...released)).toEqual([]);
  });

  it.each([PLAIN, SHARDED])('says whether the key was missing, also to a retry (%#)', (start) => {
    const lost = 'drop next answer servers > c1';
    const requests = [
      ask('delete x', 'ok'),
      ask('put x 1', 'ok'),
      lost,
      ask('delete x', 'ok'),
      lost,
      ask('delete x', 'ok'),
    ];
    const parsed = parse(['raft 1', start, ...requests, 'end'].join('\n'));
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
    const deletes = toArray(runTrial(parsed.scenario, { until: null }).world.operations).filter(
      ({ op }) => op.type === 'delete',
    );
    expect(deletes.map(({ result }) => result?.wasMissing)).toEqual([true, undefined, true]);
    expect(failuresOf(start, ...requests)).toEqual([]);
  });

  it('runs once, and is reported if a bug runs it again', () => {
    const script = [PLAIN, LATE_COPY, ask('delete x', 'ok'), ask('put x=1', 'ok', 'c2'), 'wait 500', ask('get x', '1')];
    expect(failuresOf(...script)).toEqual([]);
    expect(failuresOf('bug no-dedup', ...script).join()).toMatch(/linearizable.*I32/);
  });
});

describe.each([PLAIN, SHARDED])('committed x=none (%#)', (start) => {
  const isCommitted = (value: string) => `await committed x=${value} on 3`;
  const isNot = (value: string) => `expect not committed x=${value} on 1`;

  it('sees a delete of that key, which is no write of a text', () => {
    const before = [ask('get x', 'none'), ask('put x 1', 'ok'), ask('delete y', 'ok'), isNot('none')];
    const after = [isCommitted('none'), isNot('"none"'), isNot('""')];
    expect(failuresOf(start, ...before, ask('delete x', 'ok'), ...after)).toEqual([]);
  });

  it.each(['put x none', 'append x none', 'cas x none none', 'vput x none 0'])(
    'sees the text that %s stores',
    (write) => {
      const refused = [ask('cas x 1 none', 'refused'), isNot('none')];
      const after = [isCommitted('none'), isCommitted('"none"'), ask('get x', '"none"')];
      expect(failuresOf(start, ...refused, `call c1 ${write}; await answered`, ...after)).toEqual([]);
    },
  );
});

it('tells a text from a missing key, and shows an empty one, when a check fails', () => {
  const failure = (value: string, condition: string) =>
    failuresOf(PLAIN, ask(`put x ${value}`, 'ok'), 'call c1 get x; await answered', `expect ${condition}`).join();
  expect(failure('none', 'value x=none on n1')).toContain('n1 has x="none"');
  expect(failure('""', 'value x=none on n1')).toContain('n1 has x=""');
  expect(failure('none', 'answer c1 = none')).toContain('answer was "none"');
});

describe('appends once', () => {
  const APPEND = 'call c1 append x a; await answered';
  const RETRIED = `drop next answer n1 > c1; ${APPEND}`;

  it.each([
    [PLAIN, `${APPEND}; ${RETRIED}`],
    [PLAIN, 'workload until 3s; wait 4s'],
    [SHARDED, 'call c1 append k1 a; call c1 join 101; await answered; await leader of 100.config = 2'],
  ])('holds on correct servers (%#)', (start, script) => {
    expect(failuresOf(start, script)).toEqual([]);
  });

  const CUT_OFF = `${APPEND}; await value x=a on servers; partition n1 | rest; ${APPEND}; crash n1; await leader; wait 1s`;
  it.each([
    ['commits-alone', CUT_OFF, '"a" is missing from x'],
    ['commits-alone', `${CUT_OFF}; ${ask('put x aa', 'ok')}`, '"a" is missing from x'],
    ['no-dedup', `${APPEND}; ${RETRIED}`, 'x has "a" twice'],
    ['no-dedup', `${RETRIED}; bug off no-dedup; ${ask('delete x', 'ok')}`, 'appended "a" to x twice'],
    ['puts-repeat', `${LATE_COPY}; call c1 put x b; ${APPEND}; wait 500`, '"a" is missing from x'],
    [
      'only-last-known',
      `delay next message c1 > n1 250; call c1 append x b; +10 give-up c1; ${APPEND}; wait 500; ${ask('put x c', 'ok')}`,
      '"b" was appended to x after a later append by c1',
    ],
  ])('finds the bug %s (%#)', (bug, script, message) => {
    expect(failuresOf(`bug ${bug}`, PLAIN, script).join()).toContain(message);
  });

  it('doesn’t blame a bug for a retry that was skipped before it was switched on', () => {
    expect(failuresOf(PLAIN, RETRIED, ask('put x b', 'ok'), 'wait 300; bug on no-dedup')).toEqual([]);
  });
});

const KEYS = ['__proto__', 'constructor', 'toString', '""', 'delete', 'config', '0', '"a b"', '键'];
const VALUES = ['a', 'a', 'aa', '""', 'version', 'nokey', 'maybe', '"none"', '__proto__'];
const SHARDS = 'shards 2  groups 2  controllers 1';

/** Every third seed has a plain store. In the others, the groups or a client move the shards. */
function randomScript(seed: number): string {
  let draws = 0;
  const pick = <T>(items: readonly T[]): T => items[rand(seed, 'store script', draws++) % items.length] as T;
  const shards = ['', SHARDS, `${SHARDS}  handover clerk`][seed % 3];
  const keys = [pick(KEYS), pick(KEYS)];
  const lines = Array.from({ length: 60 }, () => {
    const [client, type, value] = [pick(['c1', 'c2', 'c3']), pick(KV_OP_TYPES), pick(VALUES)];
    const cas = `${pick(['none', ...VALUES])} ${value}`;
    const rest = { get: '', delete: '', put: value, append: value, cas, vput: `${value} ${pick([0, 0, 1, 1, 2])}` };
    const trouble = pick([
      `give-up ${client}`,
      `duplicate next message ${client} > servers; delay next message ${client} > servers ${pick([30, 150, 600])}`,
      `drop next answer servers > ${client}`,
      pick(['snapshot any server', 'restart any server']),
      shards ? `call c4 move ${pick([0, 1])} to ${pick([100, 101])}` : 'snapshot servers',
    ]);
    return `call ${client} ${type} ${pick(keys)} ${rest[type]}; ${trouble}; wait 1..150`;
  });
  return `raft 1
    seed ${seed}  nodes 3  clients 4  ${shards}  profile ${pick(['paper', 'etcd'])}  election 150..300  heartbeat 50  retry 100
    latency 1..15  loss 5%  duplicate ${pick([0, 15])}%  disk 0..3  snapshot-every ${pick([0, 1, 5])}
    await leader
    ${shards ? 'call c4 join 100, 101; await answered' : ''}
    ${lines.join('\n')}
    await answered within 60s; wait 600
    ${keys.map((key) => `call c4 get ${key}`).join('; ')}
    await answered; end`;
}

const SEEDS = Array.from({ length: byBreadth({ sample: 4, full: 15 }) }, (_, i) => i + 1);

for (const [seeds, suite] of bySuite(SEEDS, (seed) => seed === 3)) {
  it.each(seeds)('correct Raft passes every check at every step of random requests (seed %i)', suite, (seed) => {
    const parsed = parse(randomScript(seed));
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
    let history: unknown;
    const { world, failures, violations } = runTrial(parsed.scenario, {
      until: null,
      onEvents(_, now) {
        const kinds =
          now.operations === history ? (['appends once'] as const) : (['appends once', 'linearizable'] as const);
        history = now.operations;
        for (const kind of kinds) {
          const result = evaluateCondition(now, { kind });
          if (!result.holds) expect.fail(`${kind} at step ${now.step}: ${JSON.stringify(result.mismatch)}`);
        }
      },
    });
    expect([failures, violations]).toEqual([[], []]);
    expect(toArray(world.operations).filter(({ result }) => result).length).toBeGreaterThan(30);
    expect(JSON.stringify(structuredClone(world))).toBe(JSON.stringify(world));
  });
}
