// What is found in recordings: those of our own right Raft and of three bugs (recorder/recordings.ts), and small ones for every check.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { bySuite, LONG } from '../../../scripts/suites.ts';
import { type RecordingJson, recordingJson } from '../cli/trace/traceJson.ts';
import { openRecordingFile } from '../importers/openRecording.ts';
import { smallCorrectTrace, TestTraceBuilder, toNdjson } from '../importers/traceSteps.fixture.ts';
import { judgeRecordingFile } from './judgeRecordingFile.ts';

const FOLDER = join(import.meta.dirname, '..', 'importers', 'testdata');
const textOf = (name: string) => gunzipSync(readFileSync(join(FOLDER, name))).toString();

function infoOf(text: string): RecordingJson {
  const opening = openRecordingFile('a file');
  opening.push(new TextEncoder().encode(text));
  const work = judgeRecordingFile(opening);
  let next = work.next();
  while (!next.done) next = work.next();
  return recordingJson(next.value.info);
}

const found = (trace: TestTraceBuilder) => infoOf(toNdjson(trace.lines)).findings;
const titles = ({ findings }: Pick<RecordingJson, 'findings'>) =>
  findings.map(({ kind, title }) => `${kind}: ${title}`);

describe('recordings of our own Raft in Go', () => {
  const right = readdirSync(FOLDER).filter((name) => name.startsWith('ok-'));

  for (const [cases, suite] of bySuite(right, (_, i) => i === 0))
    it.each(cases)('%s: nothing is wrong', suite, (name) => {
      expect(titles(infoOf(textOf(name)))).toEqual([]);
    });

  it.each([
    ['bug-vote-not-saved', 'Vote not saved', 'persistBeforeReply'],
    ['bug-old-term-committed', 'Entry of an old term committed by counting copies', 'advanceCommit'],
    ['bug-append-cuts-log', 'Entries deleted without a conflict', 'findConflict'],
  ])('%s: the first wrong decision is found', (name, title, rule) => {
    expect(infoOf(textOf(`${name}.ndjson.gz`)).firstWrong).toMatchObject({ title, rule });
  });

  it('a rule that is broken again and again is found at each of its places', LONG, () => {
    const { findings } = infoOf(textOf('bug-vote-not-saved.ndjson.gz'));
    const { times, later, step } = findings.find(({ title }) => title === 'Vote not saved') ?? { times: 0, later: [] };
    expect(later).toHaveLength(times - 1);
    expect(times).toBeGreaterThan(2);
    const steps = [step, ...later.map((one) => one.step)];
    expect(steps).toEqual([...steps].sort((a = 0, b = 0) => a - b));
  });

  // Every kind of line is left out somewhere.
  for (const [cases, suite] of bySuite(right, (_, i) => i === 0))
    it.each(cases)('%s: lines that are missing are no mistake', suite, (name) => {
      const lines = textOf(name).trimEnd().split('\n');
      for (const every of [7, 31, 101, 211, 503]) {
        const some = lines.filter((_, i) => i % every !== every - 1);
        expect([every, titles(infoOf(some.join('\n')))]).toEqual([every, []]);
      }
      const cut = lines.join('\n').slice(0, -lines.join('\n').length / 3);
      expect(titles(infoOf(cut))).toEqual([]);
    });
});

describe('a small recording', () => {
  const entry = { index: 1, term: 1 };

  it('without mistakes has no findings', () => expect(found(smallCorrectTrace())).toEqual([]));

  it('that has nothing but messages is enough to find two leaders', () => {
    const trace = smallCorrectTrace();
    trace.append(2, 1, { term: 1, prev: 1, prevTerm: 1 });
    trace.lines.splice(0, trace.lines.length, ...trace.lines.filter(({ e }) => e === 'trace' || e === 'call'));
    expect(titles({ findings: found(trace) })).toEqual(['rule: Two leaders in one term']);
  });

  it('with a vote for an older log says what our own rule compares', () => {
    const [finding, ...others] = found(smallCorrectTrace().elect(1, 2, [2], { index: 0, term: 0 }));
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ kind: 'rule', rule: 'grantVote', nodes: ['n2', 'n1'], index: 1 });
    expect(finding?.detail).toBe(
      'n2 voted for n1 in term 2, although its own log is newer (term 1, index 1). n1’s log is empty. Refuse a candidate whose last term is lower, or equal with a shorter log (§5.4.1).',
    );
  });

  it('with two votes of one server in a term', () => {
    const trace = smallCorrectTrace().elect(1, 2, [2], entry).vote(0, 2, 2, entry);
    expect(found(trace)[0]).toMatchObject({ title: 'Voted twice in one term', invariant: 'I2', rule: 'grantVote' });
  });

  it('with a vote that a restart has wiped out', () => {
    const trace = smallCorrectTrace().elect(1, 2, [2], entry);
    trace.add({ e: 'crash', n: 2 }).boot(2, 2).vote(0, 2, 2, entry);
    const [cause, vote] = found(trace);
    expect(cause).toMatchObject({ title: 'Saved state not restored', nodes: ['n2'] });
    expect(vote).toMatchObject({ title: 'Voted twice in one term', rule: 'persistBeforeReply' });
    expect(vote?.detail).toContain('It restarted in between');
  });

  it('with two leaders in a term', () => {
    const trace = smallCorrectTrace();
    trace.append(2, 1, { term: 1, prev: 1, prevTerm: 1 });
    expect(found(trace)).toMatchObject([{ title: 'Two leaders in one term', invariant: 'I1', nodes: ['n2', 'n0'] }]);
  });

  it('with a term that a restart has wiped out', () => {
    const trace = smallCorrectTrace().elect(1, 5, [2], entry);
    trace.add({ e: 'crash', n: 2 }).boot(2, 2).elect(2, 3, [0], entry);
    expect(titles({ findings: found(trace) })).toContain('rule: Term forgotten in a restart');
  });

  it('with two commands at one index', () => {
    const trace = smallCorrectTrace().add({ e: 'apply', n: 2, index: 2, command: 'y' });
    trace.add({ e: 'apply', n: 1, index: 2, command: 'z' });
    expect(found(trace)).toMatchObject([{ title: 'Two commands applied at one index', index: 2, nodes: ['n1', 'n2'] }]);
  });

  it('with an index that a server has skipped', () => {
    const trace = smallCorrectTrace().add({ e: 'apply', n: 2, index: 3, command: 'z' });
    expect(found(trace)).toMatchObject([{ title: 'Applied out of order', invariant: 'I38', nodes: ['n2'] }]);
    expect(found(trace.verdict(true, 'ok'))).toEqual([]);
  });

  it('with a leader that lacks a committed entry', () => {
    const trace = smallCorrectTrace()
      .state(1, { log: { '@': '1' } })
      .save(1);
    trace.elect(1, 2, [2], { index: 0, term: 0 });
    trace.append(1, 2, { term: 2, commit: 1 });
    trace.state(1, { log: { '@': `1,${trace.entry(2, 'y')}` } });
    expect(titles({ findings: found(trace) })).toContain('rule: Committed entry missing in a new leader’s log');
  });

  it('with entries that were taken although the entry before them differs', () => {
    const trace = smallCorrectTrace().elect(1, 2, [0, 2], entry);
    const [y, z] = [trace.entry(2, 'y'), trace.entry(2, 'z')];
    trace.state(1, { log: { '@': `1-${y},${z}` } }).save(1);
    const own = trace.entry(1, 'old');
    trace.state(2, { log: { '@': `1-2,${own}` } }).save(2);
    const id = trace.append(1, 2, { term: 2, prev: 2, prevTerm: 2, log: `${z}`, commit: 1 });
    trace.state(2, { log: { '@': `1-2,${own},${z}` } }).save(2);
    trace.reply(id, { Term: 2, Success: true }).state(2, { commitIndex: 2 });
    expect(found(trace)).toMatchObject([
      { rule: 'acceptAppend', index: 2, nodes: ['n2', 'n1'] },
      { rule: 'followCommit', index: 2, nodes: ['n2', 'n1'] },
    ]);
  });

  it('with entries that were taken from an old leader', () => {
    const trace = smallCorrectTrace().elect(1, 2, [2], entry);
    const log = `${trace.entry(1, 'late')}`;
    trace.state(0, { log: { '@': `1-2,${log}` } }).save(0);
    const id = trace.append(0, 2, { term: 1, prev: 1, prevTerm: 1, log, commit: 1 });
    trace.state(2, { log: { '@': `1-2,${log}` } }).save(2);
    trace.reply(id, { Term: 2, Success: true }).state(2, { votedFor: -1 });
    expect(found(trace)).toMatchObject([
      { title: 'Entries accepted from an old leader', nodes: ['n2', 'n0'], index: 2 },
    ]);
  });

  it('with a leader that has too few votes, and commits with too few copies', () => {
    const trace = new TestTraceBuilder(5).elect(0, 1, [1]);
    trace.append(0, 1, { term: 1 });
    const x = trace.entry(1, 'x');
    trace.state(0, { log: { '@': `1-${x}` } }).save(0);
    const id = trace.append(0, 1, { term: 1, log: `${x}` });
    trace.state(1, { log: { '@': `1-${x}` } }).save(1);
    trace.reply(id, { Term: 1, Success: true }).state(0, { commitIndex: 1 });
    trace.append(0, 2, { term: 1, prev: 1, prevTerm: 1, commit: 1 });
    expect(found(trace)).toMatchObject([
      { rule: 'electionQuorum', detail: expect.stringContaining('2 of 5 votes. It needs 3') },
      { rule: 'advanceCommit', detail: expect.stringContaining('only n0 and n1 had it') },
    ]);
  });

  it('with candidates that don’t lead though they have won', () => {
    const trace = new TestTraceBuilder();
    for (let term = 1; term < 5; term++) {
      trace.state(0, { currentTerm: term, votedFor: 0, state: 'Candidate' }).save(0);
      trace.vote(0, 1, term).vote(0, 2, term).wait(500);
    }
    expect(found(trace)).toMatchObject([{ kind: 'hint', title: 'Won an election and didn’t lead', times: 3 }]);
  });

  it('with a leader that asks for the same place again and again', () => {
    const trace = smallCorrectTrace();
    for (let i = 0; i < 60; i++) {
      trace.reply(trace.append(0, 2, { term: 1, prev: 7, prevTerm: 1 }), { Term: 1, Success: false });
    }
    expect(found(trace)).toMatchObject([{ kind: 'hint', rule: 'backUpNext', nodes: ['n0', 'n2'] }]);
  });

  it('with a request that is never answered', () => {
    const trace = smallCorrectTrace();
    trace.append(0, 2, { term: 1, prev: 1, prevTerm: 1 });
    expect(found(trace)).toEqual([]);
    trace.wait(2000).state(0, { commitIndex: 1, currentTerm: 1, votedFor: 0, state: 'Leader' });
    trace.add({ e: 'says', n: 0, term: 1, leader: true });
    expect(found(trace)).toMatchObject([{ kind: 'hint', title: 'A request is never answered' }]);
  });
});
