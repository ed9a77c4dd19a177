// Records our own small Raft with the real Go, in labs of every edition, and opens the traces as the page does.
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { createServer } from 'vite';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import playwright from '../playwright.config.ts';
import type { RecordingInfo } from '../src/model/recording.ts';
import { open } from '../src/recordings/import/open.ts';
import { openBytes } from '../src/recordings/import/trace.fixture.ts';
import { examine } from '../src/recordings/replay/examine.ts';
import type { runOwnRaft } from '../src/ui/workers/ownRaft.ts';
import { readProgram, runTest, type TestRun } from '../src/userCode/wasi/program.ts';
import type { OwnRaftRequest } from '../src/userCode/wasi/protocol.ts';
import { makeFaultyLab } from './faultyLab.ts';
import { type Bug, type Edition, makeLab } from './lab.ts';

const RECORDER = join(import.meta.dirname, 'raft-trace.go');
const folders: string[] = [];

afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true });
});

function newLab(edition: Edition, bug?: Bug, make = makeLab): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-lab-'));
  folders.push(folder);
  return make(folder, edition, bug);
}

function record(lab: string, ...options: string[]) {
  const { status, stdout, stderr } = spawnSync('go', ['run', RECORDER, ...options], { cwd: lab, encoding: 'utf8' });
  // `go run` ends with 1 whatever its program said, and prints that.
  const code = Number(/^exit status (\d+)$/m.exec(stderr)?.[1] ?? status);
  return { code, said: stdout + stderr };
}

const trace = (lab: string, test: string, folder = 'raft-traces') => readFileSync(join(lab, folder, `${test}.ndjson`));

/** What the page says about a trace. */
function infoOf(file: Uint8Array): RecordingInfo {
  const opening = open('a trace');
  opening.push(file);
  const work = examine(opening);
  let next = work.next();
  while (!next.done) next = work.next();
  return next.value.info;
}

/** How often each kind of step happened. */
function tally(file: Uint8Array): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { kind } of openBytes(file).steps) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

describe('in real time, the recorder', () => {
  it('writes a trace that tells everything the page can show', () => {
    const lab = newLab(2021);
    expect(record(lab, '-run', 'AgreementB')).toMatchObject({ code: 0 });
    const file = trace(lab, 'TestAgreementB');
    expect(infoOf(file)).toMatchObject({
      title: 'TestAgreementB',
      servers: ['n0', 'n1', 'n2'],
      verdict: { passed: true },
      untold: [],
      skipped: 0,
      findings: [],
    });
    const { boot, applied = 0, proposed = 0, link = 0, printed = 0 } = tally(file);
    expect(boot).toBe(3);
    // 11 commands on 3 servers, and those of the leader that was cut off.
    expect(applied).toBeGreaterThanOrEqual(33);
    expect(proposed).toBeGreaterThanOrEqual(13);
    expect(link).toBeGreaterThan(0);
    expect(printed).toBeGreaterThan(0);
  });

  it('says whose mistake it is when the tests do not compile', () => {
    const lab = newLab(2021);
    appendFileSync(join(lab, 'raft.go'), '\nfunc half() int { return "done" }\n');
    const { code, said } = record(lab, '-run', 'AgreementB');
    expect(code).toBe(2);
    expect(said).toMatch(/raft\.go:\d+:\d+: .*"done"[\s\S]*your code doesn't compile yet/);
  });
});

describe('on virtual time', () => {
  let lab = '';
  let search = '';
  /** The first seed with which TestUnreliableC fails. It differs from one version of Go to the next. */
  let seed = 0;

  const natively = (test: string, its: number) => {
    const { code } = record(lab, '-fast', '1', '-seed', `${its}`, '-run', test);
    return { code, trace: trace(lab, test) };
  };

  beforeAll(() => {
    lab = newLab(2025, 'append-cuts-log', makeFaultyLab);
    const { code, said } = record(lab, '-fast', '100', '-run', 'UnreliableC');
    expect(code).toBe(1);
    search = said;
    seed = Number(/Seed (\d+) fails every time/.exec(said)?.[1]);
  });

  it('the recorder keeps each seed, stops at the first that fails, and the command that it prints repeats that run', () => {
    expect(search.match(/^seed .*/gm)).toHaveLength(seed);
    expect(
      readdirSync(join(lab, 'raft-traces'), { recursive: true }).filter((name) => `${name}`.endsWith('.ndjson')),
    ).toHaveLength(seed);
    const first = trace(lab, 'TestUnreliableC');
    const { verdict, firstWrong } = infoOf(first);
    expect(verdict?.passed).toBe(false);
    // The seed decides who misses the deleted entry first: the tester, or the server's own applier.
    expect(verdict?.message).toMatch(/^(apply error: |panic: runtime error: index out of range)/);
    expect(firstWrong?.facts.code).toBe('deleted-without-conflict');
    const command = /^ {2}go run \S+ (.*)$/m.exec(search)?.[1]?.split(' ') ?? [];
    expect(command).toContain(`${seed}`);
    expect(record(lab, ...command).code).toBe(1);
    expect(first.equals(trace(lab, 'TestUnreliableC'))).toBe(true);
  });

  it('the tests run in WebAssembly as they do natively, byte for byte, also when they fail, panic or hang', async () => {
    expect(record(lab, '-wasm')).toMatchObject({ code: 0 });
    const file = join(lab, 'raft-traces', 'raft.wasm');
    const program = readProgram(new Uint8Array(readFileSync(file)));
    expect(program).toMatchObject({ tests: expect.arrayContaining(['TestElectionA', 'TestPanic']), useless: [] });
    const runs = [
      runTest(program, 'TestSnapshotD', 3),
      runTest(program, 'TestPanic', 1),
      runTest(program, 'TestUnreliableC', seed),
      runTest(program, 'TestForgotten', 2),
    ];
    expect(runs.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'fail', 'fail']);
    expect(runs[1]?.said.join('\n')).toMatch(/index out of range[\s\S]*afterChoosingIndex\n[^\n]*faults\.go:\d+$/m);
    for (const run of runs) {
      const native = natively(run.test, run.seed);
      expect([run.test, native.code]).toEqual([run.test, run.verdict === 'pass' ? 0 : 1]);
      expect(native.trace.equals(run.trace ?? new Uint8Array())).toBe(true);
    }

    // The same in a browser, where the search also ends at a broken rule.
    const replies = await inChromium(file, {
      tests: ['TestSnapshotD', 'TestUnreliableC'],
      firstSeed: seed,
      seeds: 100,
    });
    expect(replies.map(({ kind }) => kind)).toEqual(['opened', 'ran', 'ran', 'ended']);
    const { trace: bytes, ...last } = runs[2] as TestRun;
    const broken = 'deleted-without-conflict';
    const text = new TextDecoder().decode(bytes ?? undefined);
    expect(replies.at(-1)).toEqual({ kind: 'ended', run: { ...last, broken }, trace: text });
  });

  it.each<Edition>([2018, 2020])('the recorder finds the packages of a lab of %i, which has no go.mod', (edition) => {
    const old = newLab(edition);
    expect(record(old, '-fast', '1', '-run', 'SnapshotD')).toMatchObject({ code: 0 });
    const file = trace(old, 'TestSnapshotD');
    expect(infoOf(file)).toMatchObject({ untold: [], skipped: 0, verdict: { passed: true }, findings: [] });
    expect(tally(file).compacted).toBeGreaterThan(0);
  });
});

type Search = Omit<OwnRaftRequest, 'file'>;

/** Starts the thread on an empty page of our own server, and returns its replies. */
async function inChromium(file: string, search: Search): Promise<readonly { readonly kind: string }[]> {
  const server = await createServer({
    configFile: false,
    root: join(import.meta.dirname, '..'),
    logLevel: 'error',
    server: { host: '127.0.0.1', port: 0, fs: { strict: false } },
  });
  await server.listen();
  const browser = await chromium.launch(playwright.use?.launchOptions);
  try {
    const page = await browser.newPage();
    await page.goto(`${server.resolvedUrls?.local[0]}LICENSE`);
    const door = '/src/ui/workers/ownRaft.ts';
    const content = `import { runOwnRaft } from '${door}'; window.runOwnRaft = runOwnRaft;`;
    await page.addScriptTag({ type: 'module', content });
    await page.waitForFunction(() => 'runOwnRaft' in window);
    return await page.evaluate(inPage, { url: `/@fs${file}`, search });
  } finally {
    await browser.close();
    await server.close();
  }
}

/** Runs in the page. The trace comes back as a text. */
async function inPage({ url, search }: { url: string; search: Search }) {
  const file = new Uint8Array(await (await fetch(url)).arrayBuffer());
  const replies: { kind: string }[] = [];
  await new Promise<void>((done) => {
    window.runOwnRaft({ file, ...search }, (reply) => {
      if (reply.kind !== 'ended') {
        replies.push(reply);
        if (reply.kind === 'refused') done();
        return;
      }
      const { trace: bytes = null, ...run } = reply.run ?? {};
      const ended = { kind: reply.kind, run, trace: new TextDecoder().decode(bytes ?? undefined) };
      replies.push(ended);
      done();
    });
  });
  return replies;
}

declare global {
  interface Window {
    runOwnRaft: typeof runOwnRaft;
  }
}
