// Records our own small Raft in the lab of 2026, whose servers are processes, and in the ways in which labs lie on a disk.
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LONG } from '../scripts/suites.ts';
import { runWasmTest } from '../src/debug/wasm/program.ts';
import { analyzeTrace, compileToWasm, emptyFolder, readTrace, record, recordPassing } from './go.fixture.ts';
import { type Edition, makeLab, replaceInAll, replaceInFile } from './lab.ts';

/** Returns the folder src of a new lab. */
const newLab = (edition: Edition) => dirname(makeLab(emptyFolder('editions'), edition));

function expectGoodTrace(file: Uint8Array): void {
  expect(analyzeTrace(file)).toMatchObject({
    servers: ['n0', 'n1', 'n2'],
    verdict: { passed: true },
    skipped: 0,
    findings: [],
  });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

describe('the lab of 2026', LONG, () => {
  /** What a server prints between its crash and its next start, and how many RPCs all crashed servers send. */
  function afterCrash(file: Buffer) {
    const lines: { e: string; n?: number; text?: string; late?: number }[] = `${file}`
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    const crash = lines.findIndex(({ e }) => e === 'crash');
    const meanwhile = lines.slice(
      crash,
      lines.findLastIndex(({ e }) => e === 'boot'),
    );
    const printers = new Set(meanwhile.flatMap(({ text }) => /^(?:tick|timer) of \d$/.exec(text ?? '') ?? []));
    const own = [...printers].filter((text) => text.endsWith(`${lines[crash]?.n}`));
    return { own, ofOthers: printers.size - own.length, late: lines.find(({ e }) => e === 'end')?.late };
  }

  it('runs without its programs, on virtual time and in WebAssembly, and a killed server does nothing more', () => {
    const lab = join(newLab(2026), 'raft1');
    recordPassing(lab, ['-fast', '1', '-run', 'SnapshotD']);
    const file = readTrace(lab, 'TestSnapshotD');
    expectGoodTrace(file);
    expect(afterCrash(file)).toEqual({ own: [], ofOthers: 4, late: 0 });

    const program = compileToWasm(lab);
    expect(program).toMatchObject({ tests: ['TestSnapshotD', 'TestAgreementB'], useless: [] });
    expect(new TextDecoder().decode(runWasmTest(program, 'TestSnapshotD', 1).trace ?? undefined)).toBe(`${file}`);
  });

  it('runs in real time, also with a tester that the student has changed', () => {
    const src = newLab(2026);
    replaceInAll(src, /\bTgid\b/g, 'GroupId');
    replaceInFile(
      join(src, 'tester1', 'daemon.go'),
      'type DaemonClnt struct {',
      'type DaemonClnt struct {\n\tcalls int',
    );
    replaceInFile(join(src, 'main', 'raft1d.go'), 'func main() {', 'func main() {\n\tlog.Print("my own main")');
    const lab = join(src, 'raft1');
    recordPassing(lab, []);
    expectGoodTrace(readTrace(lab, 'TestAgreementB'));
    const file = readTrace(lab, 'TestSnapshotD');
    expectGoodTrace(file);
    expect(`${file}`.match(/"e":"note".*my own main/g)).toHaveLength(4);
  });

  it('says what it misses in a tester that it does not know', () => {
    const src = newLab(2026);
    replaceInAll(src, /\bwaitInit\b/g, 'awaitStart');
    const lab = join(src, 'raft1');
    expect(record(lab, [])).toMatchObject({
      status: 2,
      output: expect.stringMatching(/missing .*: DaemonClnt\.waitInit\n.*differs from the one/),
    });
    rmSync(join(src, 'main'), { recursive: true });
    expect(record(lab, [])).toMatchObject({ status: 2, output: expect.stringContaining('Copy the folder main') });
  });
});

describe('the recorder finds the packages', () => {
  function move(from: string, to: string): string {
    mkdirSync(dirname(to), { recursive: true });
    renameSync(from, to);
    return to;
  }

  /** Each makes a lab, and returns the folder of its Raft. */
  const LAYOUTS: Record<string, () => string> = {
    'in the vendor folder of a GOPATH': () => {
      const src = newLab(2018);
      for (const name of ['labrpc', 'labgob']) move(join(src, name), join(src, 'raft', 'vendor', name));
      return join(src, 'raft');
    },
    'that a course supplies as a module, which is vendored': () => {
      const src = newLab(2021);
      replaceInAll(src, /"6\.824\/lab/g, '"course.example/lab');
      for (const name of ['labrpc', 'labgob']) move(join(src, name), join(src, 'vendor', 'course.example', name));
      write(join(src, 'go.mod'), 'module 6.824\ngo 1.14\nrequire course.example v1.0.0\n');
      const listed = '# course.example v1.0.0\n## explicit\ncourse.example/labgob\ncourse.example/labrpc\n';
      write(join(src, 'vendor', 'modules.txt'), listed);
      return join(src, 'raft');
    },
  };

  // All in one lab, because Go compiles the recorder's library again for each name of a module.
  it(
    'of a clone with any name, imports of all kinds and a go.mod that does not fit, and names its files in errors',
    LONG,
    () => {
      const src = newLab(2018);
      replaceInFile(join(src, 'raft', 'make.go'), '"labrpc"', '"kvdb/labrpc"');
      replaceInFile(join(src, 'raft', 'cluster.go'), '"labgob"', '"../labgob"');
      write(join(src, 'go.mod'), 'module mine\ngo 1.99\n');
      write(join(src, 'raft', 'new.go'), 'package raft\nfunc init() { for range 3 {} }\n');
      const lab = join(move(src, join(dirname(src), 'My Raft (copy)')), 'raft');
      recordPassing(lab, ['-fast', '1', '-run', 'AgreementB']);
      expectGoodTrace(readTrace(lab, 'TestAgreementB'));

      write(join(lab, 'half.go'), 'package raft\nimport "labrpc"\nvar half labrpc.Half\n');
      expect(record(lab, ['-fast', '1'])).toMatchObject({
        status: 2,
        output: expect.stringMatching(/^half\.go:3:\d+: .*Half[\s\S]*your code doesn't compile yet/m),
      });
    },
  );

  it.each(Object.entries(LAYOUTS))('%s', LONG, (_, make) => {
    const lab = make();
    recordPassing(lab, ['-fast', '1', '-run', 'AgreementB']);
    expectGoodTrace(readTrace(lab, 'TestAgreementB'));
  });

  it(
    "with the user's build tags, tests in a package of their own, and a file whose only edit needs no library",
    LONG,
    () => {
      const lab = join(newLab(2021), 'raft');
      write(join(lab, 'cores.go'), 'package raft\nimport "runtime"\nfunc cores() { n := 4; runtime.GOMAXPROCS(n) }\n');
      const test = 'func TestMine(t *testing.T) { labrpc.MakeNetwork().Cleanup() }';
      write(
        join(lab, 'my_test.go'),
        `//go:build mine\n\npackage raft_test\nimport ("testing"; "6.824/labrpc")\n${test}\n`,
      );
      const { status, output } = record(lab, ['-fast', '1', '-tags', 'mine', '-run', 'Mine']);
      expect({ status, output }).toEqual({
        status: 0,
        output: expect.stringMatching(/passed .* TestMine .*no server/),
      });
    },
  );
});

describe('the recorder says what to do', () => {
  it('in a folder without tests', () => {
    expect(record(dirname(newLab(2025)), [])).toMatchObject({
      status: 2,
      output: expect.stringMatching(/^ {2}cd src\/raft1$/m),
    });
  });

  it.each(['.', 'src/example.org/course/raft'])('in the folder %s of a lab with a network of its own', (folder) => {
    const root = emptyFolder('other course');
    write(join(root, 'src/example.org/course/raft/raft.go'), 'package raft\nfunc NewPeer() {}\n');
    const { status, output } = record(join(root, folder), []);
    expect([status, output]).toEqual([2, expect.stringContaining("this lab isn't supported")]);
    expect(output).not.toContain('Go to');
  });

  it('without the module porcupine', () => {
    const lab = join(newLab(2025), 'raft1');
    write(join(lab, 'check.go'), 'package raft\nimport _ "github.com/anishathalye/porcupine"\n');
    expect(record(lab, [])).toMatchObject({
      status: 2,
      output: expect.stringContaining('  go get github.com/anishathalye/porcupine@v1.0.3\n'),
    });
  });
});
