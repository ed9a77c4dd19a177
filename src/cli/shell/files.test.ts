// The files that people hand to the shell commands, from their bytes to the terminal.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { jobFunctionsOf } from '../../engine/mapreduce/jobs.ts';
import { jobInputText, textDigest } from '../../engine/mapreduce/plan.ts';
import { DEFAULT_JOB, JOB_LIMITS } from '../../model/jobs/mapreduce.ts';
import { DEFAULT_SETUP } from '../../model/scenario/setup.ts';
import { parsePartialReport } from '../batch/partialReports.ts';
import { call } from '../command.fixture.ts';
import { loadJobData, readJobInputTexts } from '../scenarios/jobTexts.ts';
import { UsageError } from './program.ts';
import { readFileText, SCENARIO_FILE_LIMIT } from './readFile.ts';

const folder = mkdtempSync(join(tmpdir(), 'raft-files-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, content: string, encoding: BufferEncoding = 'utf8'): string {
  writeFileSync(join(folder, name), content, encoding);
  return join(folder, name);
}

const RULE = 'raft 1\nrule grantVote {\n  return false;\n}\nwait 2000\nexpect no leader\n';
const OWN_JOB = `raft 1
job custom "function map(d, t, emit) { emit(t, 1) }\\nfunction reduce(k, v) { return v.length }" input text a
await job done
expect output matches`;

const asks = (put: string, expected: string) =>
  `raft 1\r\ncall c1 put x ${put}\r\nawait answered\r\ncall c1 get x\r\nawait answered\r\nexpect answer c1 = ${expected}\r\n`;

describe('scenario', () => {
  it('reads standard input, as a process of its own', LONG, () => {
    const command = ['scripts/run.mjs', 'src/cli/scenario.ts', '-'];
    const cwd = join(import.meta.dirname, '../../..');
    const { stdout, status } = spawnSync(process.execPath, command, { cwd, input: asks('é', 'è'), encoding: 'utf8' });
    expect([stdout, status]).toEqual([expect.stringContaining('line 6: expect answer c1 = è'), 1]);
  });

  it('tells é from è, reads UTF-16, and prints escape codes as text', async () => {
    const { stdout, status } = await call('scenario', [
      file('a.raft', asks('é', 'è')),
      file('b.raft', `\ufeff${asks('é', 'é')}`, 'utf16le'),
      file('c.raft', asks('"\\u{1b}[2J\\nok"', '\x1b[31m\u202e')),
      '--transcript',
    ]);
    expect(stdout).toContain('@0 ');
    expect(stdout.match(/^(ok|FAILED)/gm)).toEqual(['FAILED', 'ok', 'FAILED']);
    expect(stdout).toContain('line 6: expect answer c1 = è');
    expect(stdout).toContain('expect answer c1 = \\u{1b}[31m\\u{202e}');
    expect(stdout.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Bidi_Control}]/u);
    expect(status).toBe(1);
  });

  it('runs the scenario’s own code only with --run-code, and has no verdict without it', async () => {
    const files = [file('rule.raft', RULE), file('job.raft', OWN_JOB)];
    const without = await call('scenario', files);
    expect(without.stdout).toMatch(/^UNCHECKED .*\n.*rule grantVote.*--run-code.*\nUNCHECKED .*\n.*job custom/);
    expect(without.status).toBe(2);
    const { stdout, status } = await call('scenario', [...files, '--run-code']);
    expect([stdout.split('\n').at(-2), status]).toEqual(['2 passed, 0 failed', 0]);
  });
});

it('a file that is too large, a folder or in GBK is refused with the cause', () => {
  expect(() => readFileText(file('large', 'a'.repeat(300_001)), SCENARIO_FILE_LIMIT)).toThrow(
    'at most 100000 characters',
  );
  expect(readFileText(file('full', 'a'.repeat(300_000)), SCENARIO_FILE_LIMIT)).toHaveLength(300_000);
  expect(() => readFileText(folder, SCENARIO_FILE_LIMIT)).toThrow('is a folder');
  expect(() => readFileText(file('gbk', 'raft 1\n# \xd6\xd0\xce\xc4', 'latin1'), SCENARIO_FILE_LIMIT)).toThrow(
    /gbk:2: .*GBK/,
  );
  const large = { name: 'notes', file: file('large', 'a'.repeat(JOB_LIMITS.handed + 1)) };
  expect(() => readJobInputTexts([large])).toThrow('at most 8000000 bytes');
});

describe('a job’s text', () => {
  const jobWith = (digest: string | null) => ({ ...DEFAULT_JOB, input: { kind: 'named', name: 'n', digest } as const });

  async function handed(path: string, digest: string | null) {
    const job = jobWith(digest);
    return jobInputText(
      job,
      await loadJobData({ ...DEFAULT_SETUP, job }, readJobInputTexts([{ name: 'n', file: path }])),
    );
  }

  it('is the same in UTF-16 and with CRLF, and has the same digest', async () => {
    expect(await handed(file('t', '\ufeffa b\r\nc\r\n', 'utf16le'), null)).toBe('a b\nc\n');
    expect(await handed(file('t', 'a b\r\nc\r\n'), textDigest('a b\nc\n'))).toBe('a b\nc\n');
    expect(await handed(file('t', 'a b\r\nd\r\n'), textDigest('a b\nc\n'))).toHaveProperty('missing');
  });

  it('is taken as it was saved if the digest stands for that', async () => {
    const saved = '\ufeffa\r\nb\r\n';
    expect(jobInputText(jobWith(textDigest(saved)), { texts: { n: 'a\nb\n' } })).toBe(saved);
    expect(await handed(file('t', 'a\r\nb\n'), textDigest('a\r\nb\n'))).toBe('a\r\nb\n');
  });

  it('has whole words in scripts with combining marks', () => {
    const words: string[] = [];
    jobFunctionsOf({ name: 'wordcount', pattern: '' })?.map('', "हिन्दी भाषा, cafe\u0301 it's ❤️", (word) =>
      words.push(word),
    );
    expect(words).toEqual(['हिन्दी', 'भाषा', 'cafe\u0301', 'it', 's']);
  });
});

it('a report with a part missing or of the wrong kind is refused', () => {
  const report = { tool: 'labs', part: '1/2', passed: 1, failed: 0, faults: [{ name: 'a', text: 'b' }] };
  expect(parsePartialReport('r', JSON.stringify(report))).toEqual(report);
  for (const part of ['2/2', '1/1000000'])
    expect(parsePartialReport('r', JSON.stringify({ ...report, part })).part).toBe(part);
  const changes = [
    { part: '3/2' },
    { part: '1/4000000000' },
    { passed: '1' },
    { faults: [null] },
    { tool: null },
    { part: '0/2' },
    { failed: -1 },
    { faults: [{ name: 'a' }] },
    { faults: [{ text: 'a' }] },
  ];
  for (const text of ['null', '{', ...changes.map((change) => JSON.stringify({ ...report, ...change }))])
    expect(() => parsePartialReport('r', text)).toThrow(UsageError);
});
