// The checks by messages alone: what they name, and the allowed variants that get no alarm.
import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { PRESETS } from '../../content/presets/presets.ts';
import { exportRun } from '../../export/exportRun.ts';
import { parse } from '../../scenario/parse.ts';
import { examineFile } from '../importers/examine.fixture.ts';
import { TestTraceBuilder, toNdjson } from '../importers/traceSteps.fixture.ts';
import { no, threeConfirmed, yes } from './traces.fixture.ts';

function broken(trace: string): string[] {
  const [info] = examineFile(trace.replace(/^.*"e":"(state|save)".*\n/gm, ''));
  expect(info?.remarks).toContainEqual({ code: 'implied-logs' });
  return (info?.findings ?? []).filter(({ kind }) => kind === 'rule').map(({ facts }) => facts.code);
}

const brokenIn = ({ lines }: TestTraceBuilder) => broken(toNdjson(lines));
const asks = (trace: TestTraceBuilder, from: number, Term: number, LastLogIndex: number, LastLogTerm: number) =>
  trace.call(from, 0, 'RequestVote', { Term, LastLogIndex, LastLogTerm });

describe('a follower that has confirmed entries', () => {
  it('may refuse a request that lies within its snapshot', () => {
    const trace = threeConfirmed();
    trace.reply(trace.append(0, 1, { term: 1, prev: 3, prevTerm: 1, commit: 3 }), yes(1));
    trace.reply(trace.append(0, 1, { term: 1, log: '2' }), yes(1));
    trace.reply(trace.append(0, 1, { term: 1, prev: 1, prevTerm: 1, log: '3' }), no(1));
    expect(brokenIn(trace)).toEqual([]);
  });

  it('is checked by its messages if it reports a log without a term', () => {
    const trace = threeConfirmed();
    trace.call(0, 2, 'RequestVote', { Term: 1, LastLogIndex: 0, LastLogTerm: 0 });
    const onlyLogs = trace
      .vote(2, 1, 2)
      .lines.map((line) => (line.e === 'state' ? { ...line, is: { log: (line.is as { log?: unknown }).log } } : line));
    expect(examineFile(toNdjson(onlyLogs))[0]?.firstWrong?.facts.code).toBe('vote-for-older-log');
  });

  it('is checked in a trace that has a seed, as our own exports have', () => {
    const trace = threeConfirmed();
    trace.call(0, 2, 'RequestVote', { Term: 1, LastLogIndex: 0, LastLogTerm: 0 });
    const text = toNdjson(trace.vote(2, 1, 2).lines).replace('"test":', '"seed":1,"test":');
    expect(broken(text.replaceAll('RequestVote', 'request_vote'))).toEqual(['vote-for-older-log']);
  });
});

describe('no alarm is raised for', () => {
  it('a follower that gets a snapshot, and then entries', () => {
    const trace = threeConfirmed();
    trace.reply(trace.call(0, 2, 'InstallSnapshot', { Term: 1, LastIncludedIndex: 2, LastIncludedTerm: 1 }), {
      Term: 1,
    });
    trace.reply(trace.append(0, 2, { term: 1, prev: 2, prevTerm: 1, log: '4', commit: 3 }), yes(1));
    expect(brokenIn(trace.elect(2, 2, [1], { index: 3, term: 1 }))).toEqual([]);
  });

  it('a heartbeat that is accepted without a look at the log', () => {
    const trace = threeConfirmed();
    trace.reply(trace.append(0, 2, { term: 1, prev: 3, prevTerm: 1, commit: 3 }), yes(1));
    trace.reply(trace.append(0, 2, { term: 1, prev: 2, prevTerm: 1, log: '4', commit: 3 }), no(1));
    asks(trace, 2, 2, 0, 0);
    expect(brokenIn(trace)).toEqual([]);
  });

  it('two requests that are handled in the other order', () => {
    const trace = threeConfirmed();
    const [first, second] = [{ log: '2' }, { prev: 1, prevTerm: 1, log: '3' }].map((args) =>
      trace.append(0, 2, { term: 1, ...args }),
    ) as [number, number];
    expect(brokenIn(trace.reply(first, yes(1)).reply(second, no(1)))).toEqual([]);
  });

  it('a vote that overtakes the reply to earlier entries', () => {
    const trace = new TestTraceBuilder().elect(0, 1, [1]);
    const append = trace.append(0, 1, { term: 1, log: `${trace.entry(1, 'a')}` });
    const vote = trace.call(2, 1, 'RequestVote', { Term: 2, LastLogIndex: 1, LastLogTerm: 1 });
    expect(brokenIn(trace.reply(vote, { Term: 2, VoteGranted: true }).reply(append, yes(1)))).toEqual([]);
  });

  it('a reply that leaves after a later leader has made the follower delete its entries', () => {
    const trace = new TestTraceBuilder(5).elect(0, 1, [1, 2]).elect(2, 2, [3, 4]);
    const old = trace.append(0, 1, { term: 1, log: `${trace.entry(1, 'a')}` });
    const conflicting = trace.append(2, 1, { term: 2, prev: 1, prevTerm: 2 });
    trace.reply(old, yes(1)).reply(conflicting, no(2));
    expect(brokenIn(trace.vote(3, 1, 3))).toEqual([]);
  });

  it('a trace that begins in the middle of a run', () => {
    const trace = new TestTraceBuilder();
    const entry = `${trace.entry(3, 'a')}`;
    trace.append(0, 2, { term: 4, prev: 900, prevTerm: 3, log: entry, commit: 901 });
    trace.reply(trace.append(0, 1, { term: 4, prev: 900, prevTerm: 3, log: entry, commit: 901 }), yes(4));
    expect(brokenIn(trace.elect(1, 5, [2], { index: 901, term: 3 }))).toEqual([]);
  });

  const PRESET_IDS = [
    'as-in-etcd',
    'snapshot-catch-up',
    'figure-8',
    'empty-server',
    'joint-consensus',
    'forced-recovery',
  ];

  for (const [ids, suite] of bySuite(PRESET_IDS, (id) => id === 'snapshot-catch-up'))
    it.each(ids)('the messages of the preset %s', suite, (id) => {
      const parsed = parse(PRESETS.find((one) => one.id === id)?.text ?? '');
      if (!parsed.ok) throw new Error(`There is no preset ${id}`);
      expect(broken(exportRun({ scenario: parsed.scenario, format: 'trace', until: 400 }))).toEqual([]);
    });
});
