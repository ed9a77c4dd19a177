// Races, hangs and floods in our own small Raft: the recorder makes them show, and `record` stops there.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once as nextEvent } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LONG, longUnless } from '../scripts/suites.ts';
import { makeFaultyLab } from './faultyLab.ts';
import { emptyFolder, needsVirtualTime, once, readTrace, record } from './go.fixture.ts';
import { makeLab, replaceInFile } from './lab.ts';

const ROOT = join(import.meta.dirname, '..');
// The bug breaks a rule in runs whose test passes.
const lab = once(() => makeFaultyLab(emptyFolder('fast'), 2021, 'vote-not-saved'));

interface Goroutine {
  readonly n?: number;
  readonly count: number;
  readonly waits: string;
  readonly lock?: number;
  readonly since?: number;
  readonly holds?: readonly { readonly lock: number; readonly at: number }[];
  readonly frames: readonly number[];
}

/** Runs the recorder alone, and reads the end of the trace. */
function recorded(test: string, ...options: string[]) {
  const { status } = record(lab(), ['-run', `^${test}$`, ...options]);
  const text = `${readTrace(lab(), test)}`;
  const lines = text.split('\n').flatMap((line) => (line ? [JSON.parse(line)] : []));
  const stacks = lines.find(({ e }) => e === 'stacks');
  /** The text of the line at a place. */
  const code = (id: number | undefined): string => {
    const { file, line } = lines.find((one) => one.e === 'place' && one.id === id);
    return (
      readFileSync(join(lab(), '..', file), 'utf8')
        .split('\n')
        [line - 1]?.trim() ?? ''
    );
  };
  const goroutines: readonly Goroutine[] = stacks?.goroutines ?? [];
  const holder = goroutines.find(({ holds }) => holds);
  return { status, verdict: lines.at(-1), why: stacks?.why, goroutines, holder, code };
}

describe('a race between an Unlock and the next Lock', () => {
  it('never shows without pauses', () => {
    expect(recorded('TestGap', '-fast', '8', '-pauses=false').status).toBe(0);
  });

  it('shows with them, and the verdict has the message and the line of the test', () => {
    const { status, verdict, why, code } = recorded('TestGap', '-fast', '8');
    expect([status, why, verdict.hang]).toEqual([1, 'failure', undefined]);
    expect(verdict.message).toMatch(/^index \d+ was given twice$/);
    expect(code(verdict.at)).toContain('t.Fatalf');
  });
});

describe('a crashed server', () => {
  it('reaches neither its peers nor the tester of its next life', LONG, () => {
    expect(recorded('TestEarlierLife', '-fast', '1').verdict).toMatchObject({ verdict: 'pass' });
  });
});

describe('a hang', () => {
  const CLOCKS = [
    { clock: 'on virtual time', options: ['-fast', '1'], reason: { code: 'stall', seconds: 30 } },
    { clock: 'in real time', options: ['-timeout', '6s'], reason: { code: 'timeout', seconds: 6 } },
  ];
  for (const { clock, options, reason } of CLOCKS)
    it(`ends ${clock} with who waits for whom`, longUnless(options.includes('-fast')), () => {
      const { verdict, why, goroutines, holder, code } = recorded('TestDeadlock', ...options);
      expect([verdict.hang, verdict.reason, why]).toEqual([true, reason, 'deadline']);
      expect(holder).toMatchObject({ waits: 'send', since: expect.any(Number) });
      const [hold] = holder?.holds ?? [];
      expect(`${code(hold?.at)} ${code(holder?.frames[0])}`).toMatch(/taken.*blocked/);
      const service = goroutines.find(({ frames }) => frames.some((id) => code(id).startsWith('rf.Snapshot(')));
      expect(service).toMatchObject({ n: holder?.n, waits: 'lock', lock: hold?.lock });
    });

  it('names the line of a lock that nobody has unlocked', LONG, () => {
    const { holder, code } = recorded('TestForgotten', '-fast', '1');
    expect(holder?.waits).toBe('ended');
    expect(code(holder?.holds?.[0]?.at)).toContain('forgotten');
  });

  it('ends in a busy loop', LONG, () => {
    const { holder, code } = recorded('TestSpin', '-fast', '1');
    expect(holder?.waits).toBe('running');
    expect(code(holder?.frames[0])).toContain('spins');
  });

  it('ends in a flood', LONG, () => {
    const { verdict, goroutines } = recorded('TestFlood', '-fast', '1');
    expect(verdict.message).toBe('a flood: more than 50000 goroutines');
    expect(verdict.reason).toEqual({ code: 'goroutine-flood', goroutines: 50_000 });
    expect(Math.max(...goroutines.map(({ count }) => count))).toBeGreaterThan(45_000);
  });

  it('is not assumed before the deadline, while the test moves on', LONG, () => {
    expect(recorded('TestSlow', '-fast', '1').verdict.reason).toEqual({ code: 'deadline', seconds: 120 });
    expect(recorded('TestSlow', '-fast', '1', '-deadline', '3m').status).toBe(0);
  });
});

it.each([
  ['TestLogFatal', 'apply error: 1\nsecond line'],
  ['TestPanic', 'panic: runtime error: index out of range [1] with length 1'],
])('the verdict of %s has its message', (test, message) => {
  expect(recorded(test, '-fast', '1').verdict).toMatchObject({ verdict: 'fail', message });
});

describe('record', () => {
  /** The command as one file. From .cache it finds raft-trace.go. */
  const program = once(() => {
    const path = join(ROOT, '.cache', 'record-for-tests.mjs');
    const bundle = `process.stdout.write(await (await import('./scripts/bundle.mjs')).bundle('src/debug/cli/record.ts'))`;
    const words = ['--input-type=module', '-e', bundle];
    writeFileSync(path, execFileSync(process.execPath, words, { cwd: ROOT, maxBuffer: 1 << 26 }));
    return path;
  });
  const scratch = once(() => emptyFolder('temporary files of record'));
  const spawnOptions = (variables: NodeJS.ProcessEnv = {}) =>
    ({ cwd: lab(), env: { ...process.env, TMPDIR: scratch(), ...variables }, encoding: 'utf8' }) as const;
  const command = (...words: string[]) => spawnSync(process.execPath, [program(), ...words], spawnOptions());

  it('stops at a broken rule although the test passes, and its command repeats that run', () => {
    needsVirtualTime();
    const { status, stdout, stderr } = command('--run', 'ElectionA', '--json');
    const runs = stdout.split('\n').flatMap((line) => (line ? [JSON.parse(line)] : []));
    expect(status).toBe(1);
    expect(runs.map(({ seed, ok }) => [seed, ok])).toEqual(runs.map((_, i) => [i + 1, i + 1 < runs.length]));
    expect(runs.at(-1)).toMatchObject({ verdict: { passed: true }, firstWrong: { kind: 'rule' } });
    const { file, firstWrong } = runs.at(-1);
    const words = /record -- (.*)$/m.exec(stderr)?.[1]?.replaceAll("'", '').split(' ') ?? [];
    const again = command(...words, '-o', 'again');
    expect([again.status, again.stdout]).toEqual([1, expect.stringContaining(firstWrong.title)]);
    expect(again.stdout).toMatch(/> +\d+ \| +rf.votedFor = args.CandidateId .*rf.votedFor ← \d/);
    expect(
      readFileSync(join(lab(), file.replace('raft-traces', 'again'))).equals(readFileSync(join(lab(), file))),
    ).toBe(true);
  });

  it('lists two bugs, and tells a wrong fix of one from the right one', LONG, () => {
    needsVirtualTime();
    const folder = makeLab(emptyFolder('two bugs'), 2021, 'append-cuts-log');
    const [raft, vote] = [join(folder, 'raft.go'), 'rf.votedFor = args.CandidateId\n'];
    replaceInFile(raft, `${vote}\t\trf.persist()`, vote);
    const found = command(folder, '--keep-going', '--fast', '2', '--run', 'ElectionA|UnreliableC');
    expect([found.status, found.stdout.match(/(?<=^\d\. .*\()[\w-]+/gm)]).toEqual([
      1,
      ['vote-not-saved', 'deleted-without-conflict'],
    ]);
    replaceInFile(raft, vote, `rf.persist()\n${vote}`);
    const wrong = command(folder, '--recheck', '--ignore', 'deleted-without-conflict');
    expect(wrong.stdout).toContain('Still there: Vote not saved\n  It came in 4 of 4 runs, and now in 1 of 1.');
    replaceInFile(raft, vote, `${vote}rf.persist()\n`);
    const right = command(folder, '--recheck');
    expect(right.stdout).toMatch(/Gone: Vote not saved\n {2}It came in 4 of 4 runs, and now in none of 1\d\d\./);
    expect([right.status, right.stdout]).toEqual([1, expect.stringContaining('Still there: Entries deleted')]);
  });

  it('marks the condition that ignores a higher term', LONG, () => {
    needsVirtualTime();
    const folder = makeLab(emptyFolder('ignored term'), 2021);
    replaceInFile(
      join(folder, 'raft.go'),
      'bool {\n\trf.follow(term)',
      'bool {\nif term > rf.currentTerm && rf.state == Candidate {\nrf.follow(term)\n}',
    );
    expect(command(folder, '--run', 'UnreliableC').stdout).toMatch(
      /Higher term ignored.*> +\d+ \| +if term > rf.currentTerm && [^|]*rf.state =\s+\w/s,
    );
  });

  it('prints the finding of a Raft whose applier spins, and skips the full log of the probes', LONG, () => {
    needsVirtualTime();
    const folder = makeLab(emptyFolder('spinning'), 2021, 'vote-not-saved');
    const work = 'for i := 0; i < 100; i++ { next = next[:0] }';
    replaceInFile(join(folder, 'raft.go'), '<- m\n\t\t}\n\t\ttime.Sleep(tick)', `<- m\n}\n${work}`);
    expect(command(folder, '--run', 'ElectionA').stdout).toMatch(/Vote not saved.*too many lines ran/s);
  });

  it('leaves no process and no file behind at Ctrl+C', LONG, async () => {
    needsVirtualTime();
    const child = spawn(
      process.execPath,
      [program(), '-run', 'Slow', '-deadline=3m', '--for', '1h', '--json'],
      spawnOptions(),
    );
    await nextEvent(child.stdout, 'data');
    child.kill('SIGINT');
    child.stdout.resume();
    child.stderr.resume();
    // The recorder shares standard error, which closes only when it has ended too.
    expect(await nextEvent(child, 'close')).toEqual([2, null]);
    expect(readdirSync(scratch())).toEqual([]);
  });

  it('says that Go is missing', () => {
    const { status, stderr } = spawnSync(process.execPath, [program()], spawnOptions({ PATH: scratch() }));
    expect([status, stderr]).toEqual([2, expect.stringContaining('Recording needs Go')]);
  });
});
