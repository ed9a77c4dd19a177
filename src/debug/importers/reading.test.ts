// Our own labs' traces, rewritten in other styles, get the verdicts of the originals.
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { findingDetail } from '../findings/findings.ts';
import type { Finding, RecordingInfo } from '../recording/recording.ts';
import { disguiseTrace, randomDisguise } from './disguise.fixture.ts';
import { examineFile } from './examine.fixture.ts';
import { smallCorrectTrace, TestTraceBuilder, toNdjson } from './traceSteps.fixture.ts';

const textOf = (name: string) =>
  gunzipSync(readFileSync(new URL(`testdata/${name}.ndjson.gz`, import.meta.url))).toString();
const linesOf = (name: string) =>
  textOf(name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const examine = (text: string) => examineFile(text)[0] as RecordingInfo;
const fieldOf = (info: RecordingInfo, key: string) => info.fields.find((row) => row.key === key)?.field;

const SAMPLES: [name: string, bug: string | undefined][] = [
  ['ok-agreement', undefined],
  ['ok-restart', undefined],
  ['ok-unreliable', undefined],
  ['bug-append-cuts-log', 'deleted-without-conflict'],
  ['bug-old-term-committed', 'old-term-committed'],
  ['bug-vote-not-saved', 'vote-not-saved'],
  ['ok-snapshot', undefined],
];

describe.each(SAMPLES)('%s', (name, bug) => {
  const place = SAMPLES.findIndex(([other]) => other === name);
  for (let seed = 1; seed <= 40; seed++) {
    // Each style is tried on the trace with snapshots, and on two of the others.
    if (name !== 'ok-snapshot' && (seed + place) % 3 !== 0) continue;
    const disguise = randomDisguise(seed);
    const isQuick = name === 'ok-snapshot' ? [1, 13].includes(seed) : seed === 16 && name === 'bug-vote-not-saved';
    it(`has its verdict with seed ${seed}: ${JSON.stringify(disguise)}`, longUnless(isQuick), () => {
      const { firstWrong, untold } = examine(disguiseTrace(textOf(name), disguise, seed));
      expect(firstWrong?.facts.code).toBe(bug);
      if (name === 'ok-snapshot') expect(untold).toEqual([]);
    });
  }
});

it('a field that only carries a snapshot to the service is not the log’s snapshot', () => {
  const lines = linesOf('ok-snapshot').flatMap((line) => {
    const pending = (pendingSnapshotIndex: number, pendingSnapshotTerm: number) => ({
      t: line.t,
      e: 'state',
      n: line.n,
      is: { pendingSnapshotIndex, pendingSnapshotTerm },
    });
    if (line.e === 'state' && 'votedFor' in line.is && 'log' in line.is) return [line, pending(0, 0)];
    return line.e === 'restore' ? [pending(line.index, 1), line] : [line];
  });
  const info = examine(toNdjson(lines));
  expect([fieldOf(info, 'server.snapshotTerm'), info.outcome]).toEqual([null, 'ok']);
});

describe('the term of a snapshot', () => {
  /** The leader of term 2 sends n2 a snapshot up to index 5. n2 had an entry of term 1 there, and had committed up to `commitIndex`. */
  const fieldFor = (commitIndex: number, leader: number) => {
    const trace = new TestTraceBuilder().elect(0, 1, [2]);
    for (const command of 'abcdef') {
      const id = trace.entry(1, command);
      for (const n of [0, 2]) trace.state(n, { log: { '@': `1-${id}` }, lastIncludedIndex: 0 });
      trace.reply(trace.append(0, 2, { term: 1, prev: id - 2, prevTerm: Number(id > 2), log: `${id}` }), {
        Term: 1,
        Success: true,
      });
    }
    trace.state(0, { commitIndex: 1 }).state(0, { log: { '@': '3-7' }, lastIncludedIndex: 1 });
    trace.append(0, 1, { term: 1, prev: 1, prevTerm: 1, log: '3-7', commit: 1 });
    trace.state(2, { commitIndex }).elect(leader, 2, [1 - leader]);
    const id = trace.call(leader, 2, 'InstallSnapshot', {
      Term: 2,
      Stamp: 1,
      LastIncludedIndex: 5,
      LastIncludedTerm: 2,
    });
    trace.state(2, { log: { '@': '' }, lastIncludedIndex: 5, commitIndex: 5 });
    return fieldOf(examine(toNdjson(trace.reply(id, { Term: 2 }).lines)), 'args InstallSnapshot.lastIncludedTerm');
  };

  it.each([
    ['is the field that has the term of a committed entry', 5, 0, 'Stamp'],
    ['isn’t compared with an entry that the snapshot replaces', 4, 0, 'LastIncludedTerm'],
    ['isn’t the leader’s id', 5, 1, 'LastIncludedTerm'],
  ])('%s', (_, commitIndex, leader, field) => expect(fieldFor(commitIndex, leader)).toBe(field));
});

it('one prevLogIndex of -1 doesn’t renumber a log', () => {
  const trace = smallCorrectTrace();
  trace.append(0, 2, { term: 1, prev: -1, log: '2' });
  trace.append(0, 2, { term: 1, prev: -1, log: `${trace.entry(1, 'y')}` });
  const { remarks, firstWrong } = examine(toNdjson(trace.lines.filter(({ e }) => e !== 'state')));
  expect(remarks).not.toContainEqual({ code: 'counts-from-zero' });
  expect(findingDetail(firstWrong as Finding)).toContain(
    'counts its log from 1, but sent n2 entries after prevLogIndex -1',
  );
});

it('a finding that rests on an unconfirmed name is a hint, and names the guess', () => {
  const judge = (name: string) => {
    const trace = new TestTraceBuilder().elect(0, 1, [1]);
    trace.state(0, { log: { '@': `1-${trace.entry(1, 'x')}` } }).save(0);
    for (let i = 0; i < 3; i++) {
      const args = { Term: 1, PrevLogIndex: 1, [name]: 7, Entries: { '@': '' }, LeaderCommit: 0 };
      trace.reply(trace.call(0, 1, 'AppendEntries', args), { Term: 1, Success: false });
    }
    const args = { Term: 1, PrevLogIndex: 0, [name]: 0, Entries: { '@': '2' }, LeaderCommit: 0 };
    const id = trace.call(0, 2, 'AppendEntries', args);
    trace
      .state(2, { currentTerm: 1, log: { '@': '1-2' } })
      .save(2)
      .reply(id, { Term: 1, Success: true });
    return examine(toNdjson(trace.lines)).findings.find(({ facts }) => facts.code === 'wrong-prev-term');
  };
  expect(judge('PrevLogTerm')).toMatchObject({ kind: 'rule' });
  const hint = judge('LastSeenTerm');
  expect(hint).toMatchObject({ kind: 'hint', guess: { field: 'LastSeenTerm' } });
  expect(findingDetail(hint as Finding)).toContain('your field LastSeenTerm is AppendEntries.prevLogTerm');
});

describe('a server’s field is read although its requests differ from it', () => {
  const readings = (trace: TestTraceBuilder) => {
    const info = examine(toNdjson(trace.lines));
    return ['currentTerm', 'votedFor', 'commitIndex'].filter((name) => fieldOf(info, `server.${name}`) === name);
  };

  it('if a leader repeats a request of an earlier term', () => {
    const trace = smallCorrectTrace().elect(1, 2, [0, 2], { index: 1, term: 1 });
    for (let i = 0; i < 9; i++) trace.reply(trace.append(0, 2, { term: 1, log: '2' }), { Term: 2, Success: false });
    expect(readings(trace)).toEqual(['currentTerm', 'votedFor', 'commitIndex']);
  });

  it.each([
    ['after its requests', 0],
    ['never', 2],
  ])('if a candidate votes for itself %s', (_, votedFor) => {
    const trace = new TestTraceBuilder().state(0, { currentTerm: 1, state: 'Candidate' }).save(0);
    trace.vote(0, 1, 1).state(0, { votedFor }).save(0);
    expect(readings(trace)).toContain('votedFor');
  });

  it('if heartbeats have no leaderCommit, and a counter that is always 0 has a similar name', () => {
    const trace = smallCorrectTrace();
    trace.state(0, { committers: 0 });
    for (let i = 0; i < 40; i++) trace.reply(trace.append(0, 1, { term: 1 }), { Term: 1, Success: true });
    expect(readings(trace)).toContain('commitIndex');
  });

  it('but not if the voters’ field differs too', () => {
    const lines = smallCorrectTrace().lines.map((line) =>
      line.e === 'state' ? { ...line, is: { ...(line.is as object), votedFor: 2 } } : line,
    );
    expect(fieldOf(examine(toNdjson(lines)), 'server.votedFor')).toBeNull();
  });
});

describe('a reply’s field that is named like a term', () => {
  const withReplyTerm = (pack: (term: number) => number, trace = smallCorrectTrace()) => {
    const lines = trace.lines.map((line) => {
      if (line.e !== 'reply') return line;
      const { Term, ...rest } = line.is as { Term: number };
      return { ...line, is: { ...rest, TermAndFlag: pack(Term) } };
    });
    return examine(toNdjson(lines));
  };

  it('is the term if it has the servers’ terms', () => {
    expect(fieldOf(withReplyTerm(Number), 'reply AppendEntries.term')).toBe('TermAndFlag');
  });

  it.each([
    ['the term in its high bits', (term: number) => term * 2 ** 32 + 1],
    ['a flag in its high bits', (term: number) => term + 2 ** 16],
  ])('is not the term if it has %s', (_, pack) => {
    const info = withReplyTerm(pack);
    expect(['RequestVote', 'AppendEntries'].map((name) => fieldOf(info, `reply ${name}.term`))).toEqual([null, null]);
    expect(info.findings).toEqual([]);
  });

  it('makes no likely cause if it’s only a guess', () => {
    const trace = smallCorrectTrace();
    for (let i = 0; i < 9; i++)
      trace
        .wait(100)
        .reply(trace.append(0, 1, { term: 1, prev: 1, prevTerm: 1, commit: 1 }), { Term: 1, Success: true });
    for (let term = 2; term < 22; term++) {
      trace.wait(400).state(0, { currentTerm: term, votedFor: 0, state: 'Candidate' }).save(0);
      const args = { Term: term, CandidateId: 0, LastLogIndex: 1, LastLogTerm: 1 };
      for (const to of [1, 2]) trace.add({ e: 'call', id: 100 * term + to, from: 0, to, m: 'RequestVote', args });
    }
    trace.verdict(false, '    test_test.go:9: expected one leader, got none');
    const { findings, explanation } = withReplyTerm((term) => 2 * term + 1, trace);
    expect(findings).toContainEqual(
      expect.objectContaining({ guess: expect.objectContaining({ field: 'TermAndFlag' }) }),
    );
    expect(explanation?.cause ?? {}).not.toHaveProperty('guess');
  });
});

describe('the traces in the docs', () => {
  const examples = readdirSync('docs', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .sort()
    .flatMap((name) =>
      [...readFileSync(`docs/${name}`, 'utf8').matchAll(/^```\w*\r?\n(\{[^\n]*"e":.*?)^```/gms)].map(
        ([, text = '']) => ({ name, text }),
      ),
    );

  it('get the results that the docs describe', () => {
    const results = examples.map(({ name, text }) => {
      const { outcome, findings, obstacle } = examine(text);
      return [name, outcome, findings.map(({ facts }) => facts.code), obstacle?.code];
    });
    expect(results).toEqual([
      ['debug/trace.md', 'ok', [], 'no-progress'],
      ['design/recordings.md', 'fail', ['won-without-leading'], undefined],
    ]);
  });

  it.each([
    [0, 'commitIndex'],
    [1, null],
  ])('a leader that sends leaderCommit %i before it reports its commitIndex has the field %s', (commit, field) => {
    const text =
      examples
        .find(({ name }) => name === 'debug/trace.md')
        ?.text.replace('"leaderCommit":0', `"leaderCommit":${commit}`) ?? '';
    expect(fieldOf(examine(text), 'server.commitIndex')).toBe(field);
  });
});

it.each<[string, string, (candidate: number) => number, boolean, string]>([
  ['1', 'VoteGranted', () => 1, false, 'ok'],
  ['1', 'VoteGranted', () => 1, true, 'ok'],
  ['the candidate', 'VotedFor', (candidate) => candidate, false, 'ok'],
  ['the candidate', 'Choice', (candidate) => candidate, true, 'ok'],
  ['a code', 'VoteGranted', () => 7, false, 'part'],
  ['a code', 'VoteGranted', () => 7, true, 'part'],
  ['1', 'Choice', () => 1, true, 'part'],
])('a vote that is %s in %s breaks no rule (%#)', (_, name, valueFor, isNamedByUser, outcome) => {
  const end = { index: 1, term: 1 };
  const { lines } = smallCorrectTrace().elect(1, 2, [0, 2], end).elect(2, 3, [0], end);
  const numbered = lines.map((line) => {
    const { Term, VoteGranted } = (line.is ?? {}) as { Term: number; VoteGranted?: true };
    return VoteGranted ? { ...line, is: { Term, [name]: valueFor(Term - 1) } } : line;
  });
  const [info] = examineFile(toNdjson(numbered), isNamedByUser ? { 'RequestVote.reply.voteGranted': name } : {});
  expect([info?.outcome, info?.findings]).toEqual([outcome, []]);
});

it.each([
  ['PrevLogTerm', 'fail'],
  ['Stamp', 'part'],
])('if the user names %s as prevLogTerm, and it’s always wrong, the outcome is %s', (name, outcome) => {
  const trace = smallCorrectTrace();
  trace.state(0, { log: { '@': `1-${trace.entry(1, 'y')}` } }).save(0);
  for (let i = 0; i < 3; i++)
    trace.reply(trace.append(0, 1, { term: 1, prev: 1, log: '3', commit: 1 }), { Term: 1, Success: false });
  const text = toNdjson(trace.lines).replaceAll(/"PrevLogTerm":\d/g, `"${name}":7`);
  expect(examineFile(text, { 'AppendEntries.prevLogTerm': name })[0]?.outcome).toBe(outcome);
});

it.each([[[null, 7]], [[0, 7]], [[null, { Command: 7 }]], [[null]]])('says that the entries %j have no term', (log) => {
  const is = { state: 'Leader', currentTerm: 1, log: { '@': log.map((_, i) => i + 1).join() }, terms: [0, 1] };
  const lines = [
    { t: 0, e: 'trace', version: 2 },
    { t: 0, e: 'boot', n: 0, life: 1, of: 1 },
    ...log.map((entry, i) => ({ e: 'entry', id: i + 1, is: entry })),
    { t: 1000, e: 'state', n: 0, is },
  ];
  const { outcome, remarks, unchecked } = examine(toNdjson(lines));
  expect([outcome, remarks]).toEqual(['ok', [{ code: 'termless-entries' }]]);
  expect(unchecked).toContainEqual({ rule: 'append', code: 'no-logs' });
});
