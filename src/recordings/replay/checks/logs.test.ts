// Replication, commits, snapshots and applied commands in small traces, and the ways in which programs number their logs.
import { describe, expect, it } from 'vitest';
import { smallRun, type TraceObject, type TraceWriter } from '../../import/trace.fixture.ts';
import { codesOf, infoOf, logOf, replicate, withEntries, withProgress, X } from './scenes.fixture.ts';

const [YES, NO] = [
  { Term: 1, Success: true },
  { Term: 1, Success: false },
];
const AFTER_X = { term: 1, prev: 1, prevTerm: 1, commit: 1 };

describe('a follower', () => {
  it.each([
    [1, 'hint'],
    [4, 'rule'],
  ])('that refuses matching entries %i times gets a %s', (times, kind) => {
    const trace = withEntries(1);
    for (let i = 0; i < times; i++) trace.reply(trace.append(0, 1, { ...AFTER_X, log: '3' }), NO).wait(100);
    expect(codesOf(trace)).toEqual([`${kind} append-refused`]);
  });

  it('may refuse heartbeats, and entries that begin among its committed ones', () => {
    const trace = withEntries(1);
    trace.reply(trace.append(0, 1, AFTER_X), NO).reply(trace.append(0, 1, { term: 1, log: '2-3', commit: 1 }), NO);
    expect(codesOf(trace)).toEqual([]);
  });

  it('may accept a heartbeat unchecked, as long as the leader doesn’t count it', () => {
    const trace = withEntries(1);
    withProgress(trace.reply(trace.append(0, 1, { ...AFTER_X, prev: 2 }), YES));
    expect(codesOf(trace)).toEqual([]);
    expect(codesOf(trace.state(0, { matchIndex: [0, 2, 0] }))).toEqual(['rule accepted-without-match']);
  });

  it('may be seen to store entries only after its reply, if states are told late', () => {
    const trace = withEntries(3);
    for (const last of [2, 3, 4]) {
      trace.reply(trace.append(0, 1, { ...AFTER_X, log: `3-${last + 1}` }), YES).state(1, logOf(`1-${last + 1}`));
    }
    trace.lines.splice(0, Number.POSITIVE_INFINITY, ...trace.lines.filter(({ e }) => e !== 'save'));
    expect(codesOf(trace, false)).toEqual([]);
  });

  it('may save a cut log before it adds the entries again', () => {
    const trace = replicate(withEntries(2), 1, 3);
    const id = trace.append(0, 1, { ...AFTER_X, log: '3-4' });
    trace.state(1, logOf('1-2')).save(1).state(1, logOf('1-4')).save(1).reply(id, YES);
    expect(codesOf(trace)).toEqual([]);
  });

  /** n0 has two entries of term 1 that nobody else has. n1 leads term 2, and has the entry with the number 5 at index 2. */
  function diverged(): TraceWriter {
    const trace = withEntries(2).elect(1, 2, [2], X);
    trace.state(1, logOf('1-2', trace.entry(2, 'y'))).save(1);
    return trace.state(0, { currentTerm: 2, votedFor: -1, state: 'Follower' }).save(0);
  }

  it('has to delete all that follows a conflict', () => {
    const trace = diverged();
    const id = trace.append(1, 0, { ...AFTER_X, term: 2, log: '5' });
    trace
      .state(0, logOf('1-2', 5, 4))
      .save(0)
      .reply(id, { Term: 2, Success: true });
    expect(codesOf(trace)).toEqual(['rule conflict-kept']);
  });

  it('may delete a conflicting entry that it has wrongly confirmed', () => {
    const trace = diverged();
    trace.reply(trace.append(1, 0, { ...AFTER_X, term: 2, log: '5' }), { Term: 2, Success: true });
    const id = trace.append(1, 0, { ...AFTER_X, term: 2, log: '5' });
    trace.state(0, logOf('1-2')).save(0).reply(id, { Term: 2, Success: false });
    expect(codesOf(trace)).not.toContain('rule deleted-without-conflict');
  });

  it('that commits past a heartbeat gets a hint, and breaks a rule if the entry differs', () => {
    const same = replicate(replicate(withEntries(1), 1, 2), 2, 2).state(0, { commitIndex: 2 });
    same.elect(0, 2, [1], { index: 2, term: 1 });
    const id = same.append(0, 2, { ...AFTER_X, term: 2, commit: 2 });
    same.state(2, { currentTerm: 2, commitIndex: 2 }).reply(id, { Term: 2, Success: true });
    expect(codesOf(same)).toEqual(['hint commit-past-request']);

    const other = diverged();
    const copy = other.append(1, 2, { ...AFTER_X, term: 2, log: '5' });
    other.state(2, logOf('1-2', 5)).save(2).reply(copy, { Term: 2, Success: true }).state(1, { commitIndex: 2 });
    other.append(1, 0, { ...AFTER_X, term: 2, commit: 2 });
    expect(codesOf(other.state(0, { commitIndex: 2 }))).toEqual(['rule committed-other-entry']);
  });

  it('that lowers commitIndex gets a hint', () => {
    expect(codesOf(smallRun().state(1, { commitIndex: 0 }))).toEqual(['hint commit-went-back']);
  });
});

describe('a leader', () => {
  it('has to send the entries that follow prevLogIndex', () => {
    const trace = withEntries(2);
    // One wrong request among few would make the log unreadable.
    for (let i = 0; i < 20; i++) replicate(trace, 1, 3);
    trace.append(0, 2, { ...AFTER_X, log: '4' });
    expect(codesOf(trace)).toEqual(['rule other-entries-sent', 'rule two-commands-in-one-place']);
  });

  it('has to tell the term of the entry before them', () => {
    const trace = withEntries(1);
    for (let i = 0; i < 3; i++) trace.reply(trace.append(0, 1, { ...AFTER_X, prevTerm: 7, log: '3' }), NO);
    expect(codesOf(trace)).toEqual(['rule wrong-prev-term']);
  });

  it('may keep the index after the last match', () => {
    const trace = withProgress(replicate(withEntries(2), 1, 2));
    expect(codesOf(trace.state(0, { matchIndex: [0, 3, 0] }))).toEqual([]);
  });

  it.each([
    [5, true],
    [4, false],
  ])('may lift nextIndex after a refusal only to the end of its new snapshot: %i', (next, isBroken) => {
    const trace = withEntries(3);
    for (const line of trace.lines) if (line.e === 'state') Object.assign(line.is as object, { lastIncludedIndex: 0 });
    withProgress(trace.reply(trace.append(0, 1, { ...AFTER_X, prev: 2 }), NO));
    trace.add({ e: 'snapshot', n: 0, index: 3 });
    trace.state(0, { log: { '@': '4' }, lastIncludedIndex: 3, nextIndex: [1, next, 4] });
    trace.append(0, 2, { term: 1, prev: 3, prevTerm: 1, log: '4', commit: 1 });
    trace.wait(2000).add({ e: 'note', text: 'end' });
    expect(codesOf(trace).includes('rule next-rose')).toBe(isBroken);
  });

  it('may move nextIndex forward when it sends', () => {
    const trace = withEntries(3);
    withProgress(trace.reply(trace.append(0, 1, { ...AFTER_X, prev: 2 }), NO));
    trace.state(0, { nextIndex: [1, 5, 2] });
    expect(codesOf(trace)).toEqual(['rule next-rose']);
    expect(codesOf(replicate(trace, 1, 4))).toEqual([]);
  });

  it('may not count a reply of its earlier term', () => {
    const trace = withEntries(1);
    const late = trace.append(0, 1, { ...AFTER_X, log: '3' });
    trace.state(1, logOf('1-3')).save(1).add({ e: 'reply', id: late, is: YES });
    // A leader of term 2 has replaced that entry.
    for (const n of [0, 1])
      trace.state(n, { currentTerm: 2, votedFor: -1, state: 'Follower', ...logOf('1-2') }).save(n);
    trace
      .elect(0, 3, [2], X)
      .state(0, logOf('1-2', trace.entry(3, 'z')))
      .save(0);
    trace.append(0, 2, { ...AFTER_X, term: 3 });
    withProgress(trace)
      .add({ e: 'back', id: late, ok: true })
      .state(0, { matchIndex: [0, 2, 0] });
    expect(codesOf(trace)).toEqual(['rule old-reply-counted']);
  });
});

/** n0 and n1 have committed and applied the entries up to 3, and n0 has a snapshot up to 2. n2 has only the first entry. */
function withSnapshot(): TraceWriter {
  const trace = replicate(withEntries(2), 1, 3).state(0, { commitIndex: 3 });
  for (const line of trace.lines)
    if (line.e === 'state' && 'log' in (line.is as object)) Object.assign(line.is as object, { lastIncludedIndex: 0 });
  for (const index of [2, 3]) trace.add({ e: 'apply', n: 0, index, command: `c${index}` });
  // The placeholder is gone with the first snapshot.
  trace
    .add({ e: 'snapshot', n: 0, index: 2 })
    .state(0, { ...logOf(4), lastIncludedIndex: 2 })
    .save(0);
  return trace.reply(trace.append(0, 1, { term: 1, prev: 2, prevTerm: 1, log: '4', commit: 3 }), YES);
}

function sendSnapshot(trace: TraceWriter, to: number, LastIncludedTerm = 1): TraceWriter {
  return trace.reply(trace.call(0, to, 'InstallSnapshot', { Term: 1, LastIncludedIndex: 2, LastIncludedTerm }), {
    Term: 1,
  });
}

describe('a snapshot', () => {
  const EMPTY = { ...logOf(), lastIncludedIndex: 2 };
  const restore = (n: number): TraceObject => ({ e: 'restore', n, index: 2 });
  const apply = (n: number, index: number): TraceObject => ({ e: 'apply', n, index, command: `c${index}` });

  it('may take the placeholder with it', () => {
    expect(infoOf(withSnapshot())).toMatchObject({ findings: [], checked: expect.arrayContaining(['snapshots']) });
  });

  it('may move an offset to the entry after it, and leave no placeholder', () => {
    const trace = withSnapshot();
    for (const line of trace.lines) {
      const { lastIncludedIndex: index, ...rest } = (line.e === 'state' ? line.is : {}) as TraceObject;
      if (index !== undefined) Object.assign(line, { is: { ...rest, offset: index && Number(index) + 1 } });
    }
    expect(infoOf(trace.verdict(true))).toMatchObject({ findings: [], checked: expect.arrayContaining(['snapshots']) });
  });

  it('has to be sent in place of the entries that it has replaced', () => {
    const trace = withSnapshot();
    for (let i = 0; i < 20; i++) trace.append(0, 1, { term: 1, prev: 2, prevTerm: 1, log: '4', commit: 3 });
    trace.append(0, 2, { ...AFTER_X, log: '4' });
    expect(codesOf(trace)).toEqual(['rule other-entries-sent']);
  });

  it('has to reach a service that has just started before the entries after it', () => {
    const trace = withSnapshot().add({ e: 'crash', n: 2 }).add({ e: 'boot', n: 2, life: 2, of: 3 });
    trace.state(2, { currentTerm: 1, votedFor: -1, ...logOf('1-2'), lastIncludedIndex: 0, commitIndex: 0 });
    sendSnapshot(trace, 2).state(2, { ...EMPTY, commitIndex: 2 });
    const id = trace.append(0, 2, { term: 1, prev: 2, prevTerm: 1, log: '4', commit: 3 });
    trace
      .state(2, { ...logOf(4), commitIndex: 3 })
      .save(2)
      .reply(id, YES)
      .add(apply(2, 3));
    trace.add({ e: 'verdict', verdict: 'fail', message: 'server 2 apply out of order, expected index 1, got 3' });
    expect(infoOf(trace).explanation?.cause).toMatchObject({
      facts: { code: 'applied-out-of-order', expected: 1, isSnapshotOwed: true },
    });
  });

  it('may be installed after the service has got it, or be turned down', () => {
    const trace = sendSnapshot(withSnapshot(), 2)
      .add(restore(2))
      .state(2, { ...EMPTY, commitIndex: 2 });
    sendSnapshot(trace.state(1, { commitIndex: 3 }), 1)
      .add(restore(1))
      .add(apply(1, 2))
      .add(apply(1, 3));
    expect(codesOf(sendSnapshot(trace, 1).add(restore(1)).verdict(true))).toEqual([]);
  });

  it('may come in an AppendEntries, with the entries after it', () => {
    const trace = withSnapshot();
    const args = { Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, Entries: { '@': '4' }, Snapshot: { Index: 2, Term: 1 } };
    const id = trace.call(0, 2, 'AppendEntries', { ...args, LeaderCommit: 3 });
    trace.state(2, { ...logOf(4), lastIncludedIndex: 2 }).reply(id, YES);
    expect(infoOf(trace)).toMatchObject({ findings: [], checked: expect.arrayContaining(['snapshots']) });
  });

  it('may not drop confirmed entries', () => {
    expect(codesOf(sendSnapshot(withSnapshot(), 1).state(1, EMPTY).verdict(true))).toEqual(['rule tail-dropped']);
  });

  it('has to cover all that is cut', () => {
    const trace = withSnapshot().state(0, { ...logOf(), lastIncludedIndex: 3 });
    expect(codesOf(trace.verdict(true))).toEqual(['rule cut-past-snapshot']);
  });

  it('has to come with the term of its last entry', () => {
    expect(codesOf(sendSnapshot(withSnapshot(), 2, 5))).toEqual(['rule wrong-snapshot-term']);
  });

  it('replaces a tail that doesn’t follow it', () => {
    const trace = withSnapshot();
    const [a, b] = [trace.entry(9, 'a'), trace.entry(9, 'b')];
    sendSnapshot(trace.state(2, logOf('1-2', a, b)), 2).state(2, { ...logOf(b), lastIncludedIndex: 2 });
    expect(codesOf(trace.verdict(true))).toEqual(['hint tail-kept']);
  });

  it.each([
    [true, 'hint'],
    [false, 'rule'],
  ])('reaches the service in its turn (the test passes: %s)', (passes, kind) => {
    const installed = () =>
      sendSnapshot(withSnapshot().state(1, { commitIndex: 3 }), 1).state(1, { ...logOf(4), lastIncludedIndex: 2 });
    const ended = (trace: TraceWriter) => codesOf(trace.verdict(passes, 'apply out of order'));
    expect(ended(installed().add(restore(1)).add(apply(1, 2)))).toEqual([`${kind} applied-behind-snapshot`]);
    expect(ended(installed().add(restore(1)).add(apply(1, 3)).add(restore(1)))).toEqual([
      `${kind} old-snapshot-applied`,
    ]);
  });
});

describe('the index of a command', () => {
  const committed = () => replicate(withEntries(1), 1, 2).state(0, { commitIndex: 2 });

  it('is wrong in Start, or wrong when it is applied, as the log tells', () => {
    const wrongStart = committed().add({ e: 'apply', n: 0, index: 2, command: 'c2' });
    Object.assign(wrongStart.lines.findLast(({ e }) => e === 'start') ?? {}, { index: 3 });
    expect(codesOf(wrongStart)).toEqual(['rule start-index-wrong']);
    expect(codesOf(committed().add({ e: 'apply', n: 0, index: 3, command: 'c2' }))[0]).toBe(
      'rule applied-at-other-index',
    );
  });

  it.each([
    [true, 'hint'],
    [false, 'rule'],
  ])('goes on after a saved lastApplied (the test passes: %s)', (passes, kind) => {
    const trace = committed().add({ e: 'crash', n: 1 }).add({ e: 'boot', n: 1, life: 2, of: 3 });
    trace.state(1, { currentTerm: 1, votedFor: 0, ...logOf('1-3'), commitIndex: 1, lastApplied: 1 });
    const id = trace.append(0, 1, { ...AFTER_X, prev: 2, commit: 2 });
    trace.state(1, { commitIndex: 2 }).reply(id, YES).add({ e: 'apply', n: 1, index: 2, command: 'c2' });
    expect(codesOf(trace.verdict(passes, 'apply out of order'))).toEqual([`${kind} applied-out-of-order`]);
  });

  it('may leave out no-ops, or skip them', () => {
    for (const index of [2, 3]) {
      const trace = smallRun();
      trace.entry(1, null);
      trace
        .state(0, logOf(`1-${trace.entry(1, 'y')}`))
        .save(0)
        .add({ e: 'start', n: 0, index, term: 1, command: 'y' });
      replicate(trace, 1, 3).state(0, { commitIndex: 3 }).add({ e: 'apply', n: 0, index, command: 'y' });
      expect(codesOf(trace.verdict(true))).toEqual([]);
    }
  });
});

describe('a log', () => {
  const rewritten = (trace: TraceWriter, change: (text: string) => string): TraceWriter => {
    trace.lines.splice(
      0,
      Number.POSITIVE_INFINITY,
      ...trace.lines.map((line) => JSON.parse(change(JSON.stringify(line)))),
    );
    return trace;
  };
  const moved = (fields: string, by: number) => (text: string) =>
    text.replace(new RegExp(`"(${fields})":(\\d+)`, 'g'), (_, field, index) => `"${field}":${Number(index) + by}`);

  it.each([
    [
      'counts from 0',
      (text: string) =>
        moved(
          'commitIndex|LeaderCommit|PrevLogIndex|LastLogIndex',
          -1,
        )(text)
          .replace('"@":"1"', '"@":""')
          .replace('"@":"1-', '"@":"2-'),
    ],
    ['has commitIndex after its last committed entry', moved('commitIndex|LeaderCommit', 1)],
    [
      'has structs as commands, and no placeholder',
      (text: string) =>
        text
          .replace('"@":"1"', '"@":""')
          .replace('"@":"1-', '"@":"2-')
          .replace('"Command":null', '"Command":{"Value":0}')
          .replace(/("[cC]ommand"):("\w+")/, '$1:{"Key":"k","Value":$2}'),
    ],
  ])('that %s is checked like any other', (_, change) => {
    const { checked } = infoOf(smallRun());
    expect(infoOf(rewritten(smallRun(), change))).toMatchObject({ findings: [], checked });
    const wrong = rewritten(replicate(withEntries(1), 1, 2).state(1, { commitIndex: 2 }), change);
    expect(infoOf(wrong).firstWrong?.facts).toEqual({
      code: 'commit-past-leader',
      node: 'n1',
      index: 2,
      leaderCommit: 1,
    });
  });

  it('whose entries are null isn’t called ok', () => {
    const info = infoOf(rewritten(smallRun(), (text) => text.replace(/("e":"entry".*"is":).*/, '$1null}')));
    expect(info).toMatchObject({ outcome: 'part', remarks: [{ code: 'empty-entries' }] });
    expect(info.unchecked).toContainEqual({ rule: 'append', code: 'no-logs' });
  });
});
