// `run` and `new` with real processes.
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { BUGS, tutorialRaft } from '../bridge/tutorial.fixture.ts';
import { readRunArguments } from './runArguments.ts';

const ROOT = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'raft run '));
const fileOf = (tool: string) => join(ROOT, '.cache', `test-${process.pid}-${tool}.mjs`);
const env = { ...process.env, npm_lifecycle_event: '' };

beforeAll(async () => {
  const { bundle } = await import(join(ROOT, 'scripts/bundle.mjs'));
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  for (const tool of ['run', 'new']) writeFileSync(fileOf(tool), await bundle(`src/cli/${tool}.ts`));
});

afterAll(() => {
  for (const path of [folder, fileOf('run'), fileOf('new')]) rmSync(path, { recursive: true, force: true });
});

function call(tool: string, ...words: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [fileOf(tool), ...words], {
    cwd: folder,
    env,
    encoding: 'utf8',
  });
  return { status, stdout, all: stdout + stderr };
}

function program(name: string, source: string): string[] {
  writeFileSync(join(folder, name), source);
  return ['--', process.execPath, name];
}

/** A server that answers `init`, and then does this with each later message. */
const afterInit = (code: string) => `
  require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
    const { src, dest, body } = JSON.parse(line);
    if (body.type === 'init') return console.log(JSON.stringify({ src: dest, dest: src, body: { type: 'init_ok', in_reply_to: 1 } }));
    console.error('handling', body.type);
    ${code}
  });`;

/** It closes stdin after `init`, and goes on. */
const DEAF = `
  const fs = require('node:fs');
  fs.readSync(0, Buffer.alloc(1000));
  fs.closeSync(0);
  fs.writeSync(2, 'handling has ended\\n');
  fs.writeSync(1, '{"dest":"c0","body":{"type":"init_ok"}}\\n');
  setInterval(() => {}, 1000);`;

const isRunning = (pid: number) =>
  !/^(Z|$)/.test(spawnSync('ps', ['-o', 'stat=', '-p', `${pid}`], { encoding: 'utf8' }).stdout?.trim() ?? '');

describe('run', () => {
  it('passes a correct Raft in real time, and gives the program its own options unread', () => {
    const raft = program('correct.mjs', tutorialRaft(ROOT));
    const { status, stdout } = call(
      'run',
      '--real-time',
      '--time-limit',
      '3',
      '--json',
      ...raft,
      '--help',
      '$(exit 1); *',
    );
    expect([status, JSON.parse(stdout)]).toMatchObject([
      0,
      { ok: true, virtual: false, checked: expect.arrayContaining(['linearizable']) },
    ]);
  });

  it('names a bug on virtual time, and saves a scenario that repeats it', () => {
    const raft = program('hasty.mjs', tutorialRaft(ROOT, BUGS['commits-at-once']));
    const { status, all } = call('run', '--time-limit', '2', ...raft);
    expect([status, all]).toEqual([
      1,
      expect.stringMatching(/on virtual time.*Committed without a majority.*only \d faults? and 1 request/s),
    ]);
    expect(call('run', '--scenario', 'raft-traces/seed-1-shrunk.raft', '--no-shrink', ...raft).all).toContain(
      'Committed without a majority',
    );
  });

  it.each([
    ['is missing', ['--', './nothing'], 2, /\.\/nothing: The program wasn’t found/],
    [
      'ends at once',
      program('ends.cjs', 'console.error("no \\x1b[2Jconfig"); process.exit(3)'),
      2,
      /status 3 before.*\n.*stderr:\n {2}no \S+2Jconfig/,
    ],
    [
      'crashes',
      program('crashes.cjs', afterInit('process.exit(7)')),
      1,
      /n\d crashed: its process ended with status 7.*handling/s,
    ],
    [
      'prints something else',
      program('prints.cjs', afterInit('console.log("got", body.type)')),
      1,
      /isn’t a message: “got .*handling/s,
    ],
    ['stops reading', program('deaf.cjs', DEAF), 1, /n\d has closed stdin.*handling/s],
    ['floods', program('floods.cjs', afterInit('process.stdout.write("x".repeat(2 ** 25))')), 1, /floods stdout/],
    [
      'writes to nobody',
      program('lost.cjs', afterInit('console.log(\'{"dest":"n9","body":{}}\')')),
      1,
      /to “n9”, which is neither/,
    ],
  ])('says what is wrong with a program that %s', (_, words, status, text) => {
    const result = call('run', '--real-time', ...words);
    expect([result.status, result.all]).toEqual([status, expect.stringMatching(text)]);
    expect(result.all).not.toContain('\x1b');
  });

  it('leaves no process behind at Ctrl+C, not even one that a server has started', async () => {
    const helper = `require('node:child_process').spawn('sleep', ['600'], { stdio: 'ignore' }).pid`;
    const source = `require('node:fs').appendFileSync('pids', process.pid + ' ' + ${helper} + ' '); setInterval(() => {}, 1000);`;
    const child = spawn(process.execPath, [fileOf('run'), '--real-time', ...program('stays.cjs', source)], {
      cwd: folder,
      env,
    });
    const pids = () => readFileSync(join(folder, 'pids'), 'utf8').trim().split(' ').map(Number);
    await vi.waitFor(() => expect(pids()).toHaveLength(6), 60_000);
    expect(pids().filter(isRunning)).toHaveLength(6);
    child.kill('SIGINT');
    expect(await new Promise((resolve) => child.on('exit', resolve))).toBe(130);
    await vi.waitFor(() => expect(pids().filter(isRunning)).toEqual([]), 10_000);
  });

  it('names the lines of a scenario that can’t apply', () => {
    writeFileSync(join(folder, 'inside.raft'), 'raft 1\nnodes 3\nprevote on\ntimeout n1\n');
    const { status, all } = call('run', '--scenario', 'inside.raft', '--', 'x');
    expect([status, all]).toEqual([
      2,
      expect.stringMatching(/^inside\.raft:3: “prevote”.*\ninside\.raft:4: This “timeout”/),
    ]);
  });
});

describe('the options of run', () => {
  it('may be Maelstrom’s', () => {
    const line =
      'test -w lin-kv --bin raft.rb --node-count 5 --time-limit 60 --rate 2.5 --concurrency 4n --latency 20 --nemesis partition';
    const args = readRunArguments(line.split(' '));
    expect(args).toMatchObject({
      program: ['./raft.rb'],
      servers: 5,
      limit: 60_000,
      rate: 2.5,
      latency: [20, 20],
      faults: ['partition'],
    });
    expect(args.clients(5)).toBe(20);
  });

  it.each([
    ['--node-count 0 -- x', /from 1 to 25/],
    ['--nemesis flood -- x', /no fault “flood”/],
    ['-w broadcast -- x', /only workload is lin-kv/],
    ['--scenario a --rate 5 -- x', /Leave out --rate/],
    ['python3 -u raft.py', /after “--”/],
    ['--seeds 1..3', /Which program/],
  ])('refuse %s', (line, text) => expect(() => readRunArguments(line.split(' '))).toThrow(text));
});

describe('new', () => {
  const has = (tool: string) => spawnSync(tool, ['--help']).error === undefined;

  it.for([
    ['javascript', process.execPath, 'raft.mjs'],
    ['python', 'python3', 'raft.py'],
    ['go', 'go', 'raft.go'],
  ] as const)(
    'writes a starter in %s that runs on virtual time, and is never replaced',
    ([language, tool, file], { skip }) => {
      skip(!has(tool), `needs ${tool}`);
      expect([call('new', language).status, call('new', language).status]).toEqual([0, 2]);
      if (tool === 'go') expect(spawnSync(tool, ['build', '-o', 'raft', file], { cwd: folder }).status).toBe(0);
      const { status, all } = call(
        'run',
        '--seed',
        '1',
        '--time-limit',
        '5',
        '--',
        ...(tool === 'go' ? ['./raft'] : [tool, file]),
      );
      expect([status, all]).toEqual([
        1,
        expect.stringMatching(/on virtual time.*None of \d+ operations succeeded.*Raft is not written yet/s),
      ]);
    },
  );
});
