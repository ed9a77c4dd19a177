// Hangs, costs, crashes and wrong results.
import { describe, expect, it } from 'vitest';
import { runsOf } from '../import/examine.fixture.ts';
import { linesOf, smallRun, type TraceObject, TraceWriter } from '../import/trace.fixture.ts';
import { at, explained, HANG, repeat, told } from './failed.fixture.ts';

const stacks = (trace: TraceWriter, ...goroutines: TraceObject[]) =>
  trace.add({ e: 'stacks', why: 'deadline', goroutines: goroutines.map((one) => ({ n: 0, since: 50_000, ...one })) });

const hung = (...goroutines: TraceObject[]) => explained(stacks(smallRun().wait(5000), ...goroutines), HANG);

const holding = (lock: number, place: number, since = 40_000) => ({ holds: [{ lock, at: place, since }] });
const locking = (lock: number, ...frames: number[]) => ({ waits: 'lock', lock, frames });

/** A leader that goes on for three seconds. `each` is called ten times a second. */
function running(trace: TraceWriter, each: (i: number) => void = () => {}, prev = 1): TraceWriter {
  repeat(30, (i) => {
    for (const to of [1, 2])
      trace.reply(trace.append(0, to, { term: 1, prev, prevTerm: 1, commit: prev }), { Term: 1, Success: true });
    each(i);
    trace.wait(100);
  });
  return trace;
}

function ask(trace: TraceWriter, id: string, call: TraceObject): TraceWriter {
  return trace.add({ e: 'call', id, to: 0, m: 'KV.Get', args: {}, service: true, ...call }).add({ e: 'recv', id });
}

const answer = (trace: TraceWriter, id: string, Err: string) =>
  trace.add({ e: 'reply', id, is: { Err, Value: '' }, at: { return: at('KV.Get') } }).add({ e: 'back', id, ok: true });

const get = (trace: TraceWriter, id: number) => trace.add({ e: 'op', id, client: 0, is: { type: 'get', key: 'k' } });

it('a test that has passed has no explanation', () => {
  expect(runsOf(linesOf(smallRun().verdict(true).lines))[0]?.explanation).toBeNull();
});

describe('a hang is explained by', () => {
  it('a lock that is held during a send, with whoever should receive', () => {
    const sender = { waits: 'send', frames: [at('Raft.applier')], ...holding(1, at('Raft.Start')) };
    expect(told(hung(locking(1, at('KV.Get')), locking(1, at('Raft.Snapshot'), at('KV.applyLoop')), sender))).toMatch(
      /^cause: A lock is held while sending.* On n0, Raft\.Start took a lock .* holds up Raft\.Snapshot and KV\.Get.* raft\/raft\.go:10 raft\/raft\.go:30 raft\/raft\.go:20$/,
    );
  });

  it('a cycle of locks, whoever else waits', () => {
    const [one, other] = [
      { ...locking(2, at('Raft.Start')), ...holding(1, at('KV.Get')) },
      { ...locking(1, at('KV.applyLoop')), ...holding(2, at('Raft.applier')) },
    ];
    const { cause, signs } = hung(locking(2, at('Raft.Snapshot')), one, other);
    expect(cause?.facts).toMatchObject({
      code: 'lock-cycle',
      cycle: ['Raft.Start', 'KV.applyLoop'],
      blocked: ['Raft.Snapshot'],
    });
    expect([cause?.code.map(({ did }) => did), signs]).toEqual([['waits', 'locked', 'waits', 'locked'], []]);
  });

  it('a lock whose goroutine has ended, before another server’s call that waits for it', () => {
    const caller = { n: 1, waits: 'call', frames: [at('KV.move')], ...holding(2, at('KV.move'), 10) };
    const ended = { waits: 'ended', frames: [], ...holding(1, at('Raft.Snapshot')) };
    const explanation = hung({ ...locking(2, at('KV.Get')), n: 1 }, caller, locking(1, at('Raft.Start')), ended);
    expect(told(explanation)).toMatch(
      /^cause: A lock is never released.* Raft\.Snapshot took.* raft\/raft\.go:20 raft\/raft\.go:30$/,
    );
  });

  it('no lock that was taken just now', () => {
    const trace = running(smallRun());
    const since = Number(trace.lines.at(-1)?.t) + 90_000;
    stacks(
      trace,
      { ...locking(1, at('KV.Get')), since },
      { waits: 'sleep', frames: [], ...holding(1, at('Raft.Start'), since) },
    );
    expect(explained(trace, HANG)).toMatchObject({ cause: null, ruledOut: expect.arrayContaining(['deadlock']) });
  });

  it.each([
    [600, 'calls-again', 'lock-held'],
    [2900, 'lock-held', 'calls-again'],
  ])('what began the standstill, if a lock has been held for %i ms of its 3 s', (span, first, second) => {
    const trace = smallRun();
    running(trace, (i) =>
      answer(ask(trace, `m${i}`, { from: 0, to: 1, m: 'KV.Move', at: at('KV.move') }), `m${i}`, ''),
    );
    const since = Number(trace.lines.at(-1)?.t) - span * 1000;
    const caller = { waits: 'call', frames: [at('KV.move')], ...holding(1, at('KV.move'), since) };
    const { cause, signs } = explained(stacks(trace, caller, locking(1, at('KV.Get'))), HANG);
    expect([cause?.facts.code, signs[0]?.facts.code]).toEqual([first, second]);
  });

  it('an apply loop that repeats a call', () => {
    const trace = smallRun();
    const y = trace.entry(1, 'y');
    trace.state(0, { log: { '@': `1-${y}` } }).save(0);
    for (const to of [1, 2]) {
      const id = trace.append(0, to, { term: 1, prev: 1, prevTerm: 1, log: `${y}`, commit: 1 });
      trace
        .state(to, { log: { '@': `1-${y}` } })
        .save(to)
        .reply(id, { Term: 1, Success: true });
    }
    trace.state(0, { commitIndex: 2 });
    running(
      trace,
      (i) => {
        if (i === 0)
          for (const n of [1, 2]) trace.state(n, { commitIndex: 2 }).add({ e: 'apply', n, index: 2, command: 'y' });
        answer(ask(trace, `m${i}`, { from: 0, to: 1, m: 'KV.Move', at: at('KV.move') }), `m${i}`, '');
      },
      2,
    );
    stacks(
      trace,
      { waits: 'send', frames: [at('Raft.applier')] },
      { waits: 'call', frames: [at('KV.move'), at('KV.applyLoop')] },
    );
    const explanation = explained(trace, HANG);
    expect(told(explanation)).toMatch(
      /^cause: The service has stopped reading.* entry 2 .*KV\.applyLoop is busy: KV\.move waits for the reply.* kv\/server\.go:60 /,
    );
    expect(explanation.signs[0]?.facts).toMatchObject({
      code: 'calls-again',
      times: 30,
      replies: [{ fields: [['Err', '""']] }],
    });
  });

  it('a handler that nobody wakes', () => {
    const trace = running(ask(get(smallRun(), 1), 'a', { client: 0, op: 1 }));
    const explanation = explained(stacks(trace, { waits: 'receive', frames: [at('KV.Get')] }), HANG);
    expect(told(explanation)).toMatch(
      /^cause: A server doesn’t answer.* KV\.Get waits to receive.* kv\/server\.go:50$/,
    );
  });

  it('a handler whose entry has been applied', () => {
    const trace = ask(get(smallRun(), 1), 'a', { client: 0, op: 1 });
    trace.add({ e: 'start', n: 0, index: 2, term: 1, command: 'y', at: at('Raft.Start') });
    const y = trace.entry(1, 'y');
    trace.state(0, { log: { '@': `1-${y}` } }).save(0);
    for (const to of [1, 2]) {
      const id = trace.append(0, to, { term: 1, prev: 1, prevTerm: 1, log: `${y}`, commit: 1 });
      trace
        .state(to, { log: { '@': `1-${y}` } })
        .save(to)
        .reply(id, { Term: 1, Success: true });
    }
    const apply = (n: number) => trace.state(n, { commitIndex: 2 }).add({ e: 'apply', n, index: 2, command: 'y' });
    running(apply(0), (i) => i === 0 && [1, 2].map(apply), 2);
    expect(told(explained(stacks(trace, { waits: 'select', frames: [at('KV.Get')] }), HANG))).toMatch(
      /^cause: A handler waits for an entry that has been applied.* entry 2 .* raft\/raft\.go:30 kv\/server\.go:50$/,
    );
  });

  it('no server that keeps a client waiting while it’s cut off', () => {
    const trace = running(ask(get(smallRun(), 1), 'a', { client: 0, op: 1, to: 2 }));
    for (const from of [0, 1]) trace.add({ e: 'link', from, to: 2, up: false });
    const { cause } = explained(stacks(trace, { n: 2, waits: 'receive', frames: [at('KV.Get')] }), HANG);
    expect(cause).toBeNull();
  });

  it('a call from the test that sends to nobody', () => {
    const trace = running(smallRun()).add({ e: 'place', id: 99, file: 'kv/kv_test.go', line: 1, func: 'TestShutdown' });
    expect(told(explained(stacks(trace, { n: null, waits: 'send', frames: [at('KV.Get'), 99] }), HANG))).toMatch(
      /^cause: A call from the test doesn’t return.* KV\.Get waits to send.* kv\/server\.go:50$/,
    );
  });

  it('what the servers keep answering, if nothing else', () => {
    const trace = get(smallRun(), 1);
    running(trace, (i) =>
      answer(ask(trace, `a${i}`, { client: 0, op: 1, to: i % 3 }), `a${i}`, i % 3 ? 'ErrWrongLeader' : 'ErrWrongGroup'),
    );
    expect(told(explained(trace, HANG))).toMatch(
      /^sign: An operation never returns.* get of key “k”\. The last replies: Err ErrWrongGroup \(10\); Err ErrWrongLeader \(20\)\. kv\/server\.go:50$/,
    );
  });
});

/** A client's commands go through the log. `before` runs ahead of each phase. */
function commands(
  count: number,
  before: (trace: TraceWriter, phase: string) => unknown = () => {},
  resend = false,
): TraceWriter {
  const trace = new TraceWriter().elect(0, 1, [1]);
  repeat(count, (i) => {
    const [index, entry] = [i + 1, trace.entry(1, i)];
    const log = { '@': `1-${entry}` };
    ask(get(trace, index), `a${i}`, { client: 0, op: index }).state(0, { log }).save(0);
    trace.add({ e: 'start', n: 0, index, term: 1, command: i, at: at('KV.Get') });
    before(trace, 'send');
    for (const to of [1, 2]) {
      const from = resend ? { log: `2-${entry}` } : { prev: i, prevTerm: Math.min(i, 1), log: `${entry}` };
      const id = trace.append(0, to, { term: 1, ...from, commit: i });
      trace.state(to, { currentTerm: 1, log }).save(to).reply(id, { Term: 1, Success: true });
    }
    before(trace.state(0, { commitIndex: index }), 'apply');
    trace.add({ e: 'apply', n: 0, index, command: i, at: at('Raft.applier') });
    answer(trace, `a${i}`, 'OK').add({ e: 'done', id: index, result: 'ok' });
  });
  return trace;
}

describe('too much is explained by', () => {
  it.each([
    [
      'send',
      /^cause: New entries wait for the next heartbeat.* 5 operations is 1\d\d ms: 101 ms until the leader sends/,
    ],
    ['apply', /^cause: Committed entries are applied late.* 101 ms until it’s applied.* raft\/raft\.go:10$/],
  ])('the phase that takes the time: %s', (slow, text) => {
    const trace = commands(5, (one, phase) => phase === slow && one.wait(100));
    expect(told(explained(trace, 'Operations completed too slowly'))).toMatch(text);
  });

  it('the kind of message that floods', () => {
    expect(told(explained(running(smallRun()), 'too many RPCs (61) for 1 second of idleness'))).toMatch(
      /^cause: Too many heartbeats\. 20 of 20 requests in 1\.00 s.* every 108 ms/,
    );
  });

  it('entries that are sent again', () => {
    expect(told(explained(commands(4, undefined, true), 'too many RPC bytes'))).toMatch(
      /^cause: Entries are sent more than once\. 20 copies .* 8 would do\. 12 went to a follower that had already/,
    );
  });

  it('who doesn’t shorten the log', () => {
    const why = (trace: TraceWriter) => told(explained(trace, 'logs were not trimmed'));
    expect(why(commands(9))).toMatch(/^cause: A server takes no snapshot\. n0 still has all 9 entries/);
    expect(why(commands(9).add({ e: 'snapshot', n: 0, index: 8 }))).toMatch(
      /^cause: A snapshot doesn’t shorten the log\. n0.* index 8/,
    );
  });

  it('the fields that fill a snapshot', () => {
    const set = { '/kv/a': 1, '/replies/1': 1, '/replies/2': 1, '/replies/3': 1 };
    const trace = smallRun().add({ e: 'service', n: 1, index: 1, set, at: { replies: at('KV.applyLoop') } });
    expect(told(explained(trace, 'snapshot too large'))).toMatch(
      /^sign: .* n1’s service has 3 values in replies and 1 value in kv.* kv\/server\.go:40$/,
    );
  });
});

describe('a crash points to the program’s own lines', () => {
  it('in a panic', () => {
    const said = [
      'panic: boom',
      'panic',
      '\t/usr/lib/go/src/runtime/panic.go:7',
      '6.824/raft.(*Raft).tracedStart.func1()',
      '\traft/raft.go:12',
    ];
    expect(explained(smallRun(), 'panic: boom', { said }).cause?.code).toMatchObject([
      { did: 'failed', place: { file: 'raft/raft.go', line: 12, func: 'Raft.Start' } },
    ]);
  });

  it('in a data race', () => {
    const said = [
      'WARNING: DATA RACE',
      'Write by goroutine 7:',
      '  6.824/raft.(*Raft).Start()',
      '      raft/raft.go:12',
    ];
    expect(told(explained(smallRun(), 'DATA RACE: write at raft.go:12, read at raft.go:40', { said }))).toMatch(
      /^cause: A data race.* raft\/raft\.go:12 raft\/raft\.go:40$/,
    );
  });
});

describe('a broken rule is the cause', () => {
  const DIFFER = 'apply error: commit index=1 server=2 y != server=0 x';
  /** n2 votes for n1, which has lost its disk. */
  const voted = () =>
    smallRun()
      .add({ e: 'boot', n: 1, life: 2, of: 3, lost: true })
      .state(1, { currentTerm: 0, votedFor: -1, log: { '@': '1' }, commitIndex: 0, state: 'Follower' })
      .elect(1, 2, [2]);

  it('of what it can lead to', () => {
    expect(explained(voted(), DIFFER).cause?.facts.code).toBe('vote-for-older-log');
  });

  it('of nothing else, but the recording opens there', () => {
    for (const message of ['history is not linearizable', 'term 2 has 2 (>1) leaders', 'the moon is too small']) {
      const { cause, step } = explained(voted(), message);
      expect([message, cause, step < voted().open().steps.length]).toEqual([message, null, true]);
    }
  });

  it('unless it only shows what the test has said', () => {
    const trace = smallRun()
      .add({ e: 'apply', n: 2, index: 2, command: 'y' })
      .add({ e: 'apply', n: 1, index: 2, command: 'z' });
    const { signs } = explained(trace, DIFFER);
    expect(signs.map(({ facts }) => facts.code)).toEqual(['two-commands-applied']);
  });
});

describe('a join that fails', () => {
  const joined = (stored: number) =>
    explained(
      smallRun()
        .add({ e: 'op', id: 1, client: 0, is: { type: 'change', config: { num: 5, shards: [1] } } })
        .add({
          e: 'op',
          id: 2,
          client: 0,
          is: { type: 'vput', key: 'next', value: '5', version: 3 },
          at: at('KV.move'),
        })
        .add({ e: 'done', id: 2, result: 'unknown', error: 'ErrMaybe' })
        .add({ e: 'done', id: 1, result: 'ok' })
        .add({ e: 'op', id: 3, client: 0, is: { type: 'query', num: -1 } })
        .add({ e: 'done', id: 3, result: 'ok', config: { num: stored, shards: [1] } }),
      'concurrentClerk: joinGroups failed',
    );

  it('is explained by the Put after which its change gave up', () => {
    expect(told(joined(4))).toMatch(
      /^cause: ChangeConfigTo returned before.* configuration 5 returned.* got configuration 4\..*“next”, ended with ErrMaybe.* kv\/server\.go:60$/,
    );
  });

  it('isn’t blamed on a change that was stored', () => {
    expect(told(joined(5))).toBe('nothing');
  });
});
