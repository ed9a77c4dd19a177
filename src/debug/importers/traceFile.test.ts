import { describe, expect, it } from 'vitest';
import { RECORDING_RULES } from '../recording/recording.ts';
import { examineFileAsJson } from './examine.fixture.ts';
import { stepTexts } from './samples.fixture.ts';
import { openRecordingText, type RawTraceLine, smallCorrectTrace, toNdjson } from './traceSteps.fixture.ts';

const CLEAN = toNdjson(smallCorrectTrace().lines);
const boots = [0, 1, 2].map((n) => ({ t: 0, e: 'boot', n, life: 1, of: 3 }));
const heartbeat = (t: number, from: number, args: RawTraceLine = { term: 1 }) => ({
  t,
  e: 'call',
  id: `req-${t}`,
  from,
  to: 2,
  m: 'AppendEntries',
  args,
});
const infoOf = (...lines: RawTraceLine[]) => examineFileAsJson(toNdjson([...boots, ...lines]))[0];

describe('a trace', () => {
  it('has each message with its fields, and entries that are written out', () => {
    const args = { term: 2, prevLogIndex: 4, prevLogTerm: 1, entries: [{ term: 2, command: 'x' }], leaderCommit: 3 };
    const lines = [
      heartbeat(150_000, 0, args),
      { t: 160_000, e: 'recv', id: 'req-150000' },
      { t: 161_000, e: 'reply', id: 'req-150000', is: { term: 2, success: true } },
      { t: 170_000, e: 'back', id: 'req-150000', ok: true },
      { t: 171_000, e: 'apply', n: 0, index: 5, command: 'x' },
    ];
    const added = '[{index:1,term:0},{index:2,term:0},{index:3,term:0},{index:4,term:1},{index:5,term:2}]';
    const implied = `is:{log:{base:0,baseTerm:0,keep:0,added:${added}}},isSeen:false`;
    expect(stepTexts(openRecordingText(toNdjson(lines)))).toEqual([
      '150 state {node:n0,is:{currentTerm:2,role:leader,commitIndex:3},isSeen:false}',
      `150 state {node:n0,${implied}}`,
      '150 sent n0>n2 AppendEntries {term:2,prevLogIndex:4,prevLogTerm:1,entries:[{index:5,term:2}],count:1,leaderCommit:3}',
      '160 arrived n0>n2 AppendEntries',
      '161 state {node:n2,is:{currentTerm:2},isSeen:false}',
      `161 state {node:n2,${implied}}`,
      '161 state {node:n2,is:{commitIndex:3},isSeen:false}',
      '161 sent n2>n0 AppendEntriesReply {term:2,success:true,matchIndex:5}',
      '170 arrived n2>n0 AppendEntriesReply',
      '171 applied {node:n0,index:5,value:x}',
    ]);
  });

  it.each<[string, (n: number) => unknown, string[]]>([
    ['counted from 1', (n) => n + 1, ['n1', 'n2', 'n3']],
    ['called n1', (n) => (n < 0 ? '' : `n${n + 1}`), ['n1', 'n2', 'n3']],
    ['with ports', (n) => (n < 0 ? null : 8001 + n), ['n8001', 'n8002', 'n8003']],
    ['with names', (n) => ['ann', 'bob', 'cat'][n] ?? 'none', ['n0', 'n1', 'n2']],
  ])('is checked in the same way with servers %s', (_, name, servers) => {
    const text = CLEAN.replace(
      /"(n|from|to|votedFor)":(-?\d)/g,
      (_all, field, n) => `"${field}":${JSON.stringify(name(Number(n)))}`,
    );
    const { checked, steps } = examineFileAsJson(CLEAN)[0] ?? {};
    expect(examineFileAsJson(text)).toMatchObject([{ outcome: 'ok', servers, checked, steps }]);
  });

  it('without a first line is several runs if the servers start anew', () => {
    const text = toNdjson([...boots, heartbeat(150_000, 0), ...boots, heartbeat(150_000, 1)]);
    expect(examineFileAsJson(text).map(({ outcome, line }) => [outcome, line])).toEqual([
      ['ok', 1],
      ['ok', 5],
    ]);
  });

  it.each([
    [[heartbeat(150, 0), heartbeat(160, 1)], [{ code: 'time-unit', us: 160 }]],
    [[heartbeat(0.15, 0), heartbeat(0.16, 1)], [{ code: 'time-unit', us: 0 }]],
    [[heartbeat(950_000, 0), heartbeat(160_000, 1)], [{ code: 'time-goes-back', line: 5 }]],
    [[0, 1].map((n) => ({ t: 9000, e: 'state', n, is: { state: 'Leader', currentTerm: 1 } })), []],
  ])('has two leaders in %j', (lines, remarks) => {
    expect(infoOf(...lines)).toMatchObject({ firstWrong: { title: 'Two leaders in one term' }, remarks });
  });
});

describe('the result', () => {
  it('names every rule as checked or not', () => {
    const [info] = examineFileAsJson(CLEAN);
    expect(info?.unchecked).toEqual([
      { rule: 'term-kept', code: 'no-case' },
      { rule: 'vote-given', code: 'no-case' },
      { rule: 'restored', code: 'no-case' },
      { rule: 'append-taken', code: 'no-case' },
      { rule: 'progress', code: 'no-progress' },
      { rule: 'snapshots', code: 'no-case' },
      { rule: 'leader-completeness', code: 'no-case' },
      { rule: 'apply-in-order', code: 'no-case' },
      { rule: 'linearizable', code: 'no-clients' },
    ]);
    expect(info?.checked).toHaveLength(RECORDING_RULES.length - 9);
  });

  it('isn’t ok if nothing could be checked', () => {
    expect(infoOf()).toMatchObject({ outcome: 'unchecked', checked: [] });
    expect(examineFileAsJson('004127 TIMR S2 election timer ran out')).toMatchObject([{ outcome: 'unchecked' }]);
  });

  it('isn’t ok if a request has no term', () => {
    const info = infoOf(heartbeat(150_000, 0), heartbeat(160_000, 1, { epoch: 1 }));
    expect(info).toMatchObject({ outcome: 'unchecked', remarks: [{ code: 'no-term', count: 1, line: 5 }] });
    expect(info?.unchecked).toContainEqual({ rule: 'one-leader', code: 'no-terms' });
  });
});
