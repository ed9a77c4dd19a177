// Records our own key/value and sharded labs, right and with each bug, and judges the traces as the page does.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RecordingInfo } from '../src/model/recording.ts';
import { open } from '../src/recordings/import/open.ts';
import { examine } from '../src/recordings/replay/examine.ts';
import { makeServiceLab, SERVICE_BUGS, type ServiceBug, type ServiceLab } from './serviceLab.ts';

const LABS: readonly ServiceLab[] = ['kvraft', 'shardkv', 'kvraft1', 'shardkv1'];
const root = mkdtempSync(join(tmpdir(), 'raft-services-'));
const recorder = join(root, 'raft-trace');
/** The traces of the labs without a bug, by test. */
const correct = new Map<string, Buffer>();

/** Returns the trace of each test that has run. */
function record(lab: ServiceLab, options: readonly string[], bug = ''): Map<string, Buffer> {
  const out = mkdtempSync(join(root, 'traces-'));
  const { status, stdout, stderr } = spawnSync(recorder, ['-o', out, ...options], {
    cwd: join(root, lab, 'src', lab),
    env: { ...process.env, LAB_BUG: bug },
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(bug ? 1 : 0);
  return new Map(readdirSync(out).map((name) => [name.replace('.ndjson', ''), readFileSync(join(out, name))]));
}

beforeAll(() => {
  execFileSync('go', ['build', '-o', recorder, join(import.meta.dirname, 'raft-trace.go')]);
  for (const lab of LABS) {
    makeServiceLab(join(root, lab), lab);
    for (const [test, file] of record(lab, ['-fast', '1'])) correct.set(test, file);
  }
});
afterAll(() => rmSync(root, { recursive: true }));

function infoOf(file: Uint8Array = new Uint8Array()): RecordingInfo {
  const opening = open('a trace');
  opening.push(file);
  const work = examine(opening);
  let next = work.next();
  while (!next.done) next = work.next();
  return next.value.info;
}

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

const lines = (test: string, ...kinds: string[]) => linesOf(correct.get(test), ...kinds);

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

describe('a lab without a bug', () => {
  it('passes each test without a finding', () => {
    expect(correct.size).toBe(10);
    for (const [title, file] of correct)
      expect(infoOf(file)).toMatchObject({ title, verdict: { passed: true }, skipped: 0, findings: [] });
  });

  it('has its groups, and each operation once, with its shard', () => {
    expect(lines('TestJoin', 'boot').map(({ n, group, me, serves }) => [n, group, me, serves])).toEqual(
      [0, 100, 101].flatMap((group, i) => [0, 1, 2].map((me) => [3 * i + me, group, me, i ? 'shards' : 'controller'])),
    );
    const operations = lines('TestJoin', 'op').map(({ is }) => is);
    // Two joins, eight appends and four gets. The queries of clerks and servers are only RPCs.
    expect(operations).toHaveLength(14);
    expect(operations.slice(0, 2)).toEqual([
      { type: 'join', groups: { 100: [3, 4, 5] } },
      { type: 'append', key: '0', value: 'a0', shard: 8 },
    ]);
    expect(lines('TestJoin', 'call')).toEqual(
      expect.arrayContaining([
        like({ m: 'Query', client: 1, op: 2, service: true }),
        like({ m: 'InstallShard', from: expect.any(Number), service: true }),
      ]),
    );
  });

  it("has the services' state, with the names of its constants and without what has moved away", () => {
    const [giver, taker] = [3, 6].map((n) => lastState(correct.get('TestJoin'), n));
    expect(giver).toMatchObject({ '/config/Num': 2, '/shards/9/Status': 'Absent', '/shards/8/Data/0': 'a0b0' });
    expect(giver).not.toHaveProperty(['/shards/9/Data/1']);
    expect(taker).toMatchObject({ '/gid': 101, '/shards/9/Status': 'Serving', '/shards/9/Data/1': 'a1b1' });
    expect(Object.keys(taker ?? {}).filter((pointer) => /^\/(rf|mu|waiters|controller)\b/.test(pointer))).toEqual([]);
  });

  it.each([
    ['has no index', 'TestJoin'],
    ['is offered twice, and refused once by CondInstallSnapshot', 'TestSnapshots'],
  ])('restores a snapshot that %s', (_, test) => {
    const all = lines(test, 'snapshot', 'restore', 'service');
    const restores = all.filter(({ e }) => e === 'restore');
    expect(restores.length).toBeGreaterThan(0);
    for (const { n, index } of restores) {
      expect(restores.filter((other) => other.n === n && other.index === index)).toHaveLength(1);
      expect(all).toContainEqual(like({ e: 'snapshot', index }));
      expect(all).toContainEqual(like({ e: 'service', n, index, restored: true }));
    }
  });

  it("has the controller's work since 2025, and its server without Raft", () => {
    expect(lines('TestMove', 'boot')[0]).toMatchObject({ group: 0, serves: 'controller', raft: false });
    const operations = lines('TestMove', 'op');
    const config = { num: 2, shards: [1, 2, 1, 1], groups: { 1: [1, 2, 3], 2: [4, 5, 6] } };
    const change = operations.find(({ is }) => isDeepStrictEqual(is, { type: 'change', config }));
    expect(operations).toContainEqual(like({ within: change?.id, is: like({ type: 'vput', key: 'config' }) }));
    expect(lines('TestMove', 'call')).toContainEqual(like({ m: 'FreezeShard', op: change?.id }));
    expect(JSON.parse(`${lastState(correct.get('TestMove'), 0)['/store/config/Value']}`)).toMatchObject({ Num: 2 });
    expect(lines('TestVersions', 'done')[0]).toEqual(like({ result: 'ok', error: 'ErrNoKey' }));
  });

  it('counts the RPCs that only repeat, in place of writing them', () => {
    // The first operation asks each server in turn until one is elected.
    expect(lines('TestSpeed', 'call')).toContainEqual(like({ op: 1, repeats: expect.any(Number) }));
  });

  it('is recorded in real time too, where the recorder causes no data race', () => {
    const file = record('kvraft1', ['-race']).get('TestVersions');
    expect(infoOf(file)).toMatchObject({ verdict: { passed: true }, skipped: 0 });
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

it.each(Object.keys(SERVICE_BUGS) as ServiceBug[])('the bug %s is found', (bug) => {
  const { lab, test } = SERVICE_BUGS[bug];
  const { findings, explanation } = infoOf(record(lab, ['-fast', '5', '-run', `^${test}$`], bug).get(test));
  const codes = [...findings, explanation?.cause].map((found) => found?.facts.code);
  expect(codes).toContainEqual(expect.stringMatching(FINDINGS[bug]));
});
