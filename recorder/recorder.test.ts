// Records our own small Raft with the real Go, in labs of every edition, and opens the traces as the page does.
import { appendFileSync, cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LONG } from '../scripts/suites.ts';
import { openRecordingBytes } from '../src/debug/importers/traceSteps.fixture.ts';
import { runWasmTest } from '../src/debug/wasm/program.ts';
import type { OwnRaftRequest } from '../src/debug/wasm/protocol.ts';
import type { runOwnRaft } from '../src/debug/wasm/views/ownRaft.ts';
import { makeFaultyLab } from './faultyLab.ts';
import { RECORDER_SOURCE } from './globalSetup.ts';
import {
  analyzeTrace,
  compileToWasm,
  emptyFolder,
  once,
  readTrace,
  record,
  recordPassing,
  run,
  wasmPath,
} from './go.fixture.ts';
import { type Edition, makeLab } from './lab.ts';

const newLab = (edition: Edition) => makeLab(emptyFolder('recorder'), edition);

/** How often each kind of step happened. */
function tally(file: Uint8Array): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { kind } of openRecordingBytes(file).steps) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

describe('in real time, the recorder', LONG, () => {
  it('runs as its README says, and writes a trace that tells everything the page can show', () => {
    const lab = newLab(2021);
    cpSync(RECORDER_SOURCE, join(lab, 'raft-trace.go'));
    const { status, output } = run('go', ['run', 'raft-trace.go', '-run', 'AgreementB'], lab);
    expect(status, output).toBe(0);
    const file = readTrace(lab, 'TestAgreementB');
    expect(analyzeTrace(file)).toMatchObject({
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
    const { status, output } = record(lab, ['-run', 'AgreementB']);
    expect(status).toBe(2);
    expect(output).toMatch(/raft\.go:\d+:\d+: .*"done"[\s\S]*your code doesn't compile yet/);
  });
});

describe('on virtual time', () => {
  const searched = once(() => {
    const lab = makeFaultyLab(emptyFolder('search'), 2021, 'append-cuts-log');
    const { status, output } = record(lab, ['-fast', '100', '-run', 'UnreliableC']);
    expect(status, output).toBe(1);
    // The first seed with which the test fails. It differs from one version of Go to the next.
    const seed = Number(/Seed (\d+) fails every time/.exec(output)?.[1]);
    return { lab, output, seed };
  });
  const program = once(() => compileToWasm(searched().lab));

  it(
    'the recorder keeps each seed, stops at the first that fails, and the command that it prints repeats that run',
    LONG,
    () => {
      const { lab, output, seed } = searched();
      expect(output.match(/^seed .*/gm)).toHaveLength(seed);
      expect(
        readdirSync(join(lab, 'raft-traces'), { recursive: true }).filter((name) => `${name}`.endsWith('.ndjson')),
      ).toHaveLength(seed);
      const first = readTrace(lab, 'TestUnreliableC');
      const { verdict, firstWrong } = analyzeTrace(first);
      expect(verdict?.passed).toBe(false);
      // The seed decides who misses the deleted entry first: the tester, or the server's own applier.
      expect(verdict?.message).toMatch(/^(apply error: |panic: runtime error: index out of range)/);
      expect(firstWrong?.facts.code).toBe('deleted-without-conflict');
      const command = /^ {2}go run .*? (-.*)$/m.exec(output)?.[1]?.split(' ') ?? [];
      expect(command).toContain(`${seed}`);
      expect(record(lab, command).status).toBe(1);
      expect(first.equals(readTrace(lab, 'TestUnreliableC'))).toBe(true);
    },
  );

  it(
    'the tests run in WebAssembly as they do natively, byte for byte, also when they fail, panic or hang',
    LONG,
    () => {
      const { lab, seed } = searched();
      expect(program()).toMatchObject({ tests: expect.arrayContaining(['TestElectionA', 'TestPanic']), useless: [] });
      const runs = [
        runWasmTest(program(), 'TestSnapshotD', 3),
        runWasmTest(program(), 'TestPanic', 1),
        runWasmTest(program(), 'TestUnreliableC', seed),
        runWasmTest(program(), 'TestForgotten', 2),
      ];
      expect(runs.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'fail', 'fail']);
      expect(runs[1]?.said.join('\n')).toMatch(/index out of range[\s\S]*afterChoosingIndex\n[^\n]*faults\.go:\d+$/m);
      for (const inWasm of runs) {
        const { status } = record(lab, ['-fast', '1', '-seed', `${inWasm.seed}`, '-run', inWasm.test]);
        expect([inWasm.test, status]).toEqual([inWasm.test, inWasm.verdict === 'pass' ? 0 : 1]);
        expect(readTrace(lab, inWasm.test).equals(inWasm.trace ?? new Uint8Array())).toBe(true);
      }
    },
  );

  it('a browser makes the same run, and its search also ends at a broken rule', LONG, async () => {
    const { lab, seed } = searched();
    const { trace: bytes, ...last } = runWasmTest(program(), 'TestUnreliableC', seed);
    const replies = await inChromium(wasmPath(lab), {
      tests: ['TestSnapshotD', 'TestUnreliableC'],
      firstSeed: seed,
      seeds: 100,
    });
    expect(replies.map(({ kind }) => kind)).toEqual(['opened', 'ran', 'ran', 'ended']);
    const broken = 'deleted-without-conflict';
    const text = new TextDecoder().decode(bytes ?? undefined);
    expect(replies.at(-1)).toEqual({ kind: 'ended', run: { ...last, broken }, trace: text });
  });

  it.each<Edition>([2018, 2020, 2025])('the recorder finds the packages of a lab of %i', LONG, (edition) => {
    const old = newLab(edition);
    recordPassing(old, ['-fast', '1', '-run', 'SnapshotD']);
    const file = readTrace(old, 'TestSnapshotD');
    expect(analyzeTrace(file)).toMatchObject({ untold: [], skipped: 0, verdict: { passed: true }, findings: [] });
    expect(tally(file).compacted).toBeGreaterThan(0);
  });
});

type Search = Omit<OwnRaftRequest, 'file'>;

/** Starts the thread on an empty page of our own server, and returns its replies. */
async function inChromium(file: string, search: Search): Promise<readonly { readonly kind: string }[]> {
  // Loading these takes seconds, which the other tests needn't pay.
  const { chromium } = await import('@playwright/test');
  const { createServer } = await import('vite');
  const { default: playwright } = await import('../playwright.config.ts');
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
    const door = '/src/debug/wasm/views/ownRaft.ts';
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
      const { trace: bytes = null, ...rest } = reply.run ?? {};
      const ended = { kind: reply.kind, run: rest, trace: new TextDecoder().decode(bytes ?? undefined) };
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
