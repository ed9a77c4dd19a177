// `run` and `new` with real processes.
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { LONG, longUnless } from '../../../scripts/suites.ts';
import { call } from '../../cli/command.fixture.ts';
import { TUTORIAL_BUGS, tutorialPythonSource, tutorialRaftSource } from '../maelstrom/tutorial.fixture.ts';

const ROOT = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'raft run '));
const RUN = join(ROOT, '.cache', `test-${process.pid}-run.mjs`);
const env = { ...process.env, npm_lifecycle_event: '', LC_ALL: 'C' };

beforeAll(async () => {
  const { bundle } = await import(join(ROOT, 'scripts/bundle.mjs'));
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  writeFileSync(RUN, await bundle('src/debug/cli/run.ts'));
});

afterAll(() => {
  for (const path of [folder, RUN]) rmSync(path, { recursive: true, force: true });
});

function run(...words: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [RUN, ...words], {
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

// Windows has a python3 that only points to its store, and fails.
const has = (tool: string) => spawnSync(tool, [tool === 'go' ? 'version' : '--version']).status === 0;

const isWindows = process.platform === 'win32';

const isRunning = (pid: number) =>
  !/^(Z|$)/.test(spawnSync('ps', ['-o', 'stat=', '-p', `${pid}`], { encoding: 'utf8' }).stdout?.trim() ?? '');

describe('run', () => {
  it('passes a correct Raft in real time, and gives the program its own options unread', LONG, () => {
    const raft = program('correct.mjs', tutorialRaftSource(ROOT));
    const { status, stdout } = run('--real-time', '--time-limit', '3', '--json', ...raft, '--help', '$(exit 1); *');
    expect([status, JSON.parse(stdout)]).toMatchObject([
      0,
      { ok: true, virtual: false, checked: expect.arrayContaining(['linearizable']) },
    ]);
  });

  it('names a bug on virtual time, and saves a scenario that repeats it', LONG, () => {
    const raft = program('hasty.mjs', tutorialRaftSource(ROOT, TUTORIAL_BUGS['commits-at-once']));
    const { status, all } = run('--time-limit', '2', ...raft);
    expect([status, all]).toEqual([
      1,
      expect.stringMatching(/on virtual time.*Committed without a majority.*only \d faults? and [0-2] request/s),
    ]);
    expect(run('--scenario', 'raft-traces/seed-1-shrunk.raft', '--no-shrink', ...raft).all).toContain(
      'Committed without a majority',
    );
  });

  it('passes the tutorial’s Python, and names a vote that it doesn’t save', LONG, ({ skip }) => {
    skip(!has('python3'), 'python3 is missing. Install it, and put it on the PATH.');
    const runPython = (source: string, ...options: string[]) => {
      writeFileSync(join(folder, 'steps.py'), source);
      return run('--time-limit', '8', '--no-shrink', ...options, '--', 'python3', 'steps.py');
    };
    const kills = ['--seeds', '1..3', '--nemesis', 'partition,delay,kill'];
    for (const options of [['--seeds', '1..3'], kills])
      expect(runPython(tutorialPythonSource(ROOT), ...options)).toMatchObject({
        status: 0,
        all: expect.stringContaining('None of 3 seeds failed'),
      });
    const forgetful = tutorialPythonSource(ROOT, ['"vote": self.voted_for', '"vote": None']);
    expect(runPython(forgetful, ...kills)).toMatchObject({
      status: 1,
      all: expect.stringContaining('Saved state not restored'),
    });
  });

  const FAULTY = [
    ['is missing', ['--', './nothing'], 2, /\.\/nothing: The program wasn’t found/],
    ['lies below a file', ['--', `${process.execPath}/x`], 2, /x'?: The program wasn’t found/],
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
  ] as const;

  for (const [what, words, status, text] of FAULTY)
    it(`says what is wrong with a program that ${what}`, LONG, ({ skip }) => {
      skip(what === 'stops reading' && isWindows, 'Node can’t close its stdin on Windows. Use Linux or macOS.');
      const result = run('--real-time', ...words);
      expect([result.status, result.all]).toEqual([status, expect.stringMatching(text)]);
      expect(result.all).not.toContain('\x1b');
    });

  it('leaves no process behind at Ctrl+C, not even one that a server has started', LONG, async ({ skip }) => {
    skip(isWindows, 'Windows has no POSIX signals. Use Linux or macOS.');
    skip(!isRunning(process.pid), 'ps is missing. Install procps.');
    const helper = `require('node:child_process').spawn('sleep', ['600'], { stdio: 'ignore' }).pid`;
    const source = `require('node:fs').appendFileSync('pids', process.pid + ' ' + ${helper} + ' '); setInterval(() => {}, 1000);`;
    const child = spawn(process.execPath, [RUN, '--real-time', ...program('stays.cjs', source)], {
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
});

describe('new', () => {
  for (const [language, tool, file] of [
    ['javascript', process.execPath, 'raft.mjs'],
    ['python', 'python3', 'raft.py'],
    ['go', 'go', 'raft.go'],
  ] as const)
    it(
      `writes a starter in ${language} that runs on virtual time, and is never replaced`,
      longUnless(language === 'javascript'),
      async ({ skip }) => {
        skip(!has(tool), `${tool} is missing. Install it, and put it on the PATH.`);
        for (const status of [0, 2]) expect((await call('new', [language, folder])).status).toBe(status);
        const built = isWindows ? './raft.exe' : './raft';
        if (tool === 'go') expect(spawnSync(tool, ['build', '-o', built, file], { cwd: folder }).status).toBe(0);
        const { status, all } = run(
          '--seed',
          '1',
          '--time-limit',
          '5',
          '--',
          ...(tool === 'go' ? [built] : [tool, file]),
        );
        expect([status, all]).toEqual([
          1,
          expect.stringMatching(/on virtual time.*None of \d+ operations succeeded.*Raft is not written yet/s),
        ]);
        const trace = readFileSync(join(folder, 'raft-traces/seed-1.ndjson'), 'utf8');
        expect(trace.match(/"e":"state".*"currentTerm":0.*"votedFor"/g)).toHaveLength(3);
      },
    );
});
