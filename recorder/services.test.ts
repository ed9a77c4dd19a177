// Records our own key/value and sharded labs, right and with each bug, and judges the traces as the page does.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { LONG } from '../scripts/suites.ts';
import { analyzeTrace, emptyFolder, once, record } from './go.fixture.ts';
import { makeServiceLab, SERVICE_BUGS, type ServiceBug, type ServiceLab } from './serviceLab.ts';

/** A lab that is written and recorded when a test first needs it. */
function serviceLab(name: ServiceLab, testCount: number) {
  const folder = once(() => makeServiceLab(emptyFolder(name), name));
  /** Returns the trace of each test that has run. */
  function traces(options: readonly string[], bug = ''): Map<string, Buffer> {
    const out = emptyFolder('traces of services');
    const { status, output } = record(folder(), ['-o', out, ...options], bug);
    expect(status, output).toBe(bug ? 1 : 0);
    return new Map(
      readdirSync(out)
        .filter((file) => file.endsWith('.ndjson'))
        .map((file) => [file.replace('.ndjson', ''), readFileSync(join(out, file))]),
    );
  }
  return { testCount, traces, withoutBug: once(() => traces(['-fast', '1'])) };
}

const LABS = {
  kvraft: serviceLab('kvraft', 5),
  shardkv: serviceLab('shardkv', 4),
  kvraft1: serviceLab('kvraft1', 1),
  shardkv1: serviceLab('shardkv1', 2),
};

/** The trace of a test without a bug. */
const correct = (lab: ServiceLab, test: string) => LABS[lab].withoutBug().get(test);

interface Line {
  readonly e: string;
  readonly n?: number;
  readonly index?: number;
  readonly set?: Readonly<Record<string, unknown>>;
  readonly gone?: readonly string[];
  readonly [field: string]: unknown;
}

function linesOf(file: Buffer | undefined, ...kinds: string[]): Line[] {
  const lines: Line[] = `${file}`
    .trim()
    .split('\n')
    .map((text) => JSON.parse(text));
  return lines.filter(({ e }) => kinds.includes(e));
}

/** The leaves of a server's service at the end of a trace. */
function lastState(file: Buffer | undefined, n: number): Record<string, unknown> {
  let state: Record<string, unknown> = {};
  for (const line of linesOf(file, 'boot', 'service').filter((one) => one.n === n)) {
    state = line.e === 'boot' ? {} : { ...state, ...line.set };
    for (const pointer of line.gone ?? []) delete state[pointer];
  }
  return state;
}

const like = (fields: Record<string, unknown>) => expect.objectContaining(fields);

describe('a lab without a bug', LONG, () => {
  for (const [name, { testCount, withoutBug }] of Object.entries(LABS))
    it(`passes each test of ${name} without a finding`, () => {
      expect(withoutBug().size).toBe(testCount);
      for (const [title, file] of withoutBug())
        expect(analyzeTrace(file)).toMatchObject({ title, verdict: { passed: true }, skipped: 0, findings: [] });
    });

  it('has its groups, and each operation once, with its shard', () => {
    expect(
      linesOf(correct('shardkv', 'TestJoin'), 'boot').map(({ n, group, me, serves }) => [n, group, me, serves]),
    ).toEqual(
      [0, 100, 101].flatMap((group, i) => [0, 1, 2].map((me) => [3 * i + me, group, me, i ? 'shards' : 'controller'])),
    );
    const operations = linesOf(correct('shardkv', 'TestJoin'), 'op').map(({ is }) => is);
    // Two joins, eight appends and four gets. The queries of clerks and servers are only RPCs.
    expect(operations).toHaveLength(14);
    expect(operations.slice(0, 2)).toEqual([
      { type: 'join', groups: { 100: [3, 4, 5] } },
      { type: 'append', key: '0', value: 'a0', shard: 8 },
    ]);
    expect(linesOf(correct('shardkv', 'TestJoin'), 'call')).toEqual(
      expect.arrayContaining([
        like({ m: 'Query', client: 1, op: 2, service: true }),
        like({ m: 'InstallShard', from: expect.any(Number), service: true }),
      ]),
    );
  });

  it("has the services' state, with the names of its constants and without what has moved away", () => {
    const [giver, taker] = [3, 6].map((n) => lastState(correct('shardkv', 'TestJoin'), n));
    expect(giver).toMatchObject({ '/config/Num': 2, '/shards/9/Status': 'Absent', '/shards/8/Data/0': 'a0b0' });
    expect(giver).not.toHaveProperty(['/shards/9/Data/1']);
    expect(taker).toMatchObject({ '/gid': 101, '/shards/9/Status': 'Serving', '/shards/9/Data/1': 'a1b1' });
    expect(Object.keys(taker ?? {}).filter((pointer) => /^\/(rf|mu|waiters|controller)\b/.test(pointer))).toEqual([]);
  });

  it.each([
    ['has no index', 'shardkv', 'TestJoin'],
    ['is offered twice, and refused once by CondInstallSnapshot', 'kvraft', 'TestSnapshots'],
  ] as const)('restores a snapshot that %s', (_, lab, test) => {
    const all = linesOf(correct(lab, test), 'snapshot', 'restore', 'service');
    const restores = all.filter(({ e }) => e === 'restore');
    expect(restores.length).toBeGreaterThan(0);
    for (const { n, index } of restores) {
      expect(restores.filter((other) => other.n === n && other.index === index)).toHaveLength(1);
      expect(all).toContainEqual(like({ e: 'snapshot', index }));
      expect(all).toContainEqual(like({ e: 'service', n, index, restored: true }));
    }
  });

  it("has the controller's work since 2025, and its server without Raft", () => {
    expect(linesOf(correct('shardkv1', 'TestMove'), 'boot')[0]).toMatchObject({
      group: 0,
      serves: 'controller',
      raft: false,
    });
    const operations = linesOf(correct('shardkv1', 'TestMove'), 'op');
    const config = { num: 2, shards: [1, 2, 1, 1], groups: { 1: [1, 2, 3], 2: [4, 5, 6] } };
    const change = operations.find(({ is }) => isDeepStrictEqual(is, { type: 'change', config }));
    expect(operations).toContainEqual(like({ within: change?.id, is: like({ type: 'vput', key: 'config' }) }));
    expect(linesOf(correct('shardkv1', 'TestMove'), 'call')).toContainEqual(like({ m: 'FreezeShard', op: change?.id }));
    expect(JSON.parse(`${lastState(correct('shardkv1', 'TestMove'), 0)['/store/config/Value']}`)).toMatchObject({
      Num: 2,
    });
    expect(linesOf(correct('kvraft1', 'TestVersions'), 'done')[0]).toEqual(like({ result: 'ok', error: 'ErrNoKey' }));
  });

  it('counts the RPCs that only repeat, in place of writing them', () => {
    // The first operation asks each server in turn until one is elected.
    expect(linesOf(correct('kvraft', 'TestSpeed'), 'call')).toContainEqual(
      like({ op: 1, repeats: expect.any(Number) }),
    );
  });

  it('is recorded in real time too, where the recorder causes no data race', () => {
    const file = LABS.kvraft1.traces(['-race']).get('TestVersions');
    expect(analyzeTrace(file)).toMatchObject({ verdict: { passed: true }, skipped: 0 });
    expect([0, 1, 2].map((n) => lastState(file, n))).toContainEqual(like({ '/store/0/Version': 12 }));
  });
});

/** The finding for each bug, or the cause in the explanation of its failed test. */
const FINDINGS: Readonly<Record<ServiceBug, string | RegExp>> = {
  'no-duplicate-check': 'request-applied-twice',
  'early-answer': 'answered-before-applied',
  'get-skips-log': 'answers-contradict',
  'snapshot-without-sessions': 'snapshot-loses-sessions',
  'no-snapshots': 'no-snapshot',
  'waits-for-heartbeat': 'time-goes-to',
  'map-order': 'replicas-differ',
  'no-owner-check': 'shard-served-by-wrong-group',
  'newest-config': 'config-skipped',
  'push-once': 'move-never-ends',
  'no-maybe': 'refused-put-took-effect',
  // The second if the Put comes after the new owner has installed the shard. That depends on the version of Go.
  'frozen-accepts-puts': /^(shard-lost-write|shard-served-by-wrong-group)$/,
};

for (const bug of Object.keys(SERVICE_BUGS) as ServiceBug[]) {
  const { lab, test } = SERVICE_BUGS[bug];
  it(`the bug ${bug} is found`, LONG, () => {
    const { findings, explanation } = analyzeTrace(
      LABS[lab].traces(['-fast', '5', '-run', `^${test}$`], bug).get(test),
    );
    const codes = [...findings, explanation?.cause].map((found) => found?.facts.code);
    expect(codes).toContainEqual(expect.stringMatching(FINDINGS[bug]));
  });
}
