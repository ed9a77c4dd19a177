// Runs the manual's command lines in a shell, with the built tools. Lines below `$ COMMAND` have to be in its output.
// Also keeps past releases out of the manual.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { tutorialPythonSource, tutorialRaftSource } from '../src/debug/maelstrom/tutorial.fixture.ts';
import { builtInAssignment, scenarioFor } from '../src/homework/assignment.ts';
import { LESSON, LESSON_TEXT, studentFile } from '../src/homework/homework.fixture.ts';
import { lessonRevision } from '../src/links/studentLink.ts';
import { buildTools } from './bundle.mjs';
import { ROOT } from './setup.mjs';
import { LONG } from './suites.ts';

const PAGES = readdirSync(join(ROOT, 'docs'), { recursive: true }).filter((name) => name.endsWith('.md'));

const blocksOf = (page, language) =>
  [...readFileSync(join(ROOT, 'docs', page), 'utf8').matchAll(/^ *```(\w*)\n(.*?)^ *```/gms)]
    .filter(([, name]) => (name || 'sh') === language)
    .map(([, , code]) => code);

/** A block with GNU parallel is left out, because it needs a whole class's labs. */
const examplesOf = (page) =>
  blocksOf(page, 'sh')
    .filter((block) => !/^parallel /m.test(block))
    .flatMap((block) => block.split(block.startsWith('$ ') ? /^\$ /m : '\n'))
    .map((example) => example.trim().split('\n'))
    .filter(([command]) => /^(npx )?raft-playground /.test(command));

/** Makes long searches short, and opens no browser. */
const shortened = (command) =>
  command
    .replace(/ +# .*| --open\b/g, '')
    .replace(/ --seeds 1\.\.\d+/, '')
    .replace(/--runs \d{2,}/, '--runs 3')
    .replace(/ run /, '$&--seed 1 --time-limit 2 --no-shrink ')
    .replace(/ search\b/, '$& --runs 20');

/** The status of each example that doesn't end with 0, and what it prints. The first match counts. */
const RESULTS = [
  // `record` is given no Go, so only its options are checked. The recorder's own tests run the labs.
  [/ record /, 2, /Recording needs Go|No problem is remembered/],
  [/ trace m1/, 2, /No rule of Raft was checked/],
  [/ trace example/, 1, /FAIL/],
  [/ run -- \w+ raft\./, 1, /FAIL/],
  [/ --bug | --until /, 1, /^raft 1$/m],
  [/./, 0, /\S/],
];

function clusterLog(member) {
  const servers = ['m1', 'm2', 'm3'].map((id) => `{Voter ${id} ${id}:8300}`);
  return [
    `initial configuration: servers="[${servers.join(' ')}]"`,
    'heartbeat timeout reached, starting election: last-leader=m3:8300',
    `entering candidate state: node="Node at ${member}:8300 [Candidate]" term=3`,
    ...servers
      .filter((server) => !server.includes(member))
      .map((server) => `failed to make requestVote RPC: target="${server}" error="tls: bad certificate"`),
  ]
    .map((line) => `2030-01-01T13:06:24.000Z [WARN]  raft: ${line}\n`)
    .join('');
}

function quizFile(id) {
  const quiz = scenarioFor(builtInAssignment(id), { seed: 1 });
  return studentFile('Student A', {
    lesson: { id, title: quiz.title, revision: lessonRevision(quiz), seed: 1 },
    answers: [],
  });
}

/** The reader's own files, as the examples name them. */
const readersFiles = () => ({
  ...Object.fromEntries(['m1', 'm2', 'm3'].map((member) => [`${member}.log`, clusterLog(member)])),
  'example.ndjson': blocksOf('design/recordings.md', 'json')[0],
  'my-scenario.txt': 'raft 1\nnodes 3\n',
  'my_raft.py': tutorialPythonSource(ROOT),
  'my-raft': `#!/usr/bin/env python3\n${tutorialPythonSource(ROOT)}`,
  'lesson.raft': LESSON_TEXT,
  'submissions.zip': zipSync({ 'studenta_101_7_work.json': strToU8(studentFile('Student A')) }),
  'gradebook.csv': `Student,ID,SIS User ID,SIS Login ID,Section,${LESSON.title} (5)\nPoints Possible,,,,,3\nStudent A,101,,a,One,\n`,
  'handed-in/a.json': quizFile('quiz-elections'),
});

it('the manual’s command lines begin with npx, because the package is installed locally', () => {
  const commands = PAGES.flatMap(examplesOf).map(([command]) => command);
  expect(commands.length).toBeGreaterThan(25);
  expect(commands.filter((command) => !command.startsWith('npx '))).toEqual([]);
});

it('only the pages on compatibility and upgrading name a release', () => {
  const textOf = (path) => readFileSync(join(ROOT, path), 'utf8');
  const releases = textOf('docs/reference/compatibility.md').match(/(?<=^\| `)[\da-f]{7}/gm);
  const paths = [
    'README.md',
    'README-zh-CN.md',
    'ARCHITECTURE.md',
    'CONTRIBUTING.md',
    ...PAGES.map((page) => join('docs', page)),
  ];
  const naming = paths.filter((path) => releases.some((release) => textOf(path).includes(release)));
  expect(naming.map((path) => basename(path)).sort()).toEqual([
    'compatibility.md',
    'upgrading-early.md',
    'upgrading.md',
  ]);
});

// npm takes the first file that matches `{README,README.*}`, in any case and in no fixed order.
it('npm has only one README to choose for the package’s page', () => {
  expect(readdirSync(ROOT).filter((name) => /^readme(\.|$)/i.test(name))).toEqual(['README.md']);
});

it('the manual links only to files that the npm package has', () => {
  const { files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const packed = [...files, 'README.md', 'LICENSE'].map((path) => join(path));
  const targets = ['README.md', ...PAGES.map((page) => join('docs', page))].flatMap((path) =>
    [...readFileSync(join(ROOT, path), 'utf8').matchAll(/\]\(([\w./-]+)[#)]/g)].map(([, to]) =>
      join(dirname(path), to),
    ),
  );
  expect(targets.length).toBeGreaterThan(100);
  expect(targets.filter((target) => !packed.some((path) => target.startsWith(path)))).toEqual([]);
});

describe.skipIf(process.platform === 'win32')('the manual’s shell examples', LONG, () => {
  let scratch = '';
  beforeAll(async () => {
    scratch = mkdtempSync(join(tmpdir(), 'raft-manual-'));
    for (const path of ['package.json', 'bin', 'starters', 'recorder/raft-trace.go'])
      cpSync(join(ROOT, path), join(scratch, path), { recursive: true });
    await buildTools(join(scratch, 'dist/cli'));
  });
  afterAll(() => rmSync(scratch, { recursive: true, force: true }));

  it.for(PAGES.filter((page) => examplesOf(page).length > 0))('work in %s', (page, { skip }) => {
    const needsPython = examplesOf(page).some(([command]) => command.includes('python'));
    skip(
      needsPython && spawnSync('python3', ['--version']).status !== 0,
      'python3 is missing. Install it, and put it on the PATH.',
    );
    const cwd = mkdtempSync(join(scratch, 'reader-'));
    for (const [name, content] of Object.entries(readersFiles())) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), content, { mode: 0o755 });
    }
    const env = {
      ...process.env,
      LC_ALL: 'C.UTF-8',
      npm_command: 'exec',
      NODE: process.execPath,
      BIN: join(scratch, 'bin/raft-playground.js'),
    };
    for (const [command, ...quoted] of examplesOf(page)) {
      // By now, the reader of the tutorial has filled in the starter.
      if (/--seeds.* raft\.mjs/.test(command)) writeFileSync(join(cwd, 'raft.mjs'), tutorialRaftSource(ROOT));
      // npx itself takes a second to start, and e2e/loading/install.spec.ts covers it.
      const line = shortened(command).replace(/(npx )?raft-playground /g, '"$NODE" "$BIN" ');
      const { status, stdout, stderr } = spawnSync('sh', ['-c', / record /.test(line) ? `PATH= ${line}` : line], {
        cwd,
        env,
        encoding: 'utf8',
      });
      const [, expectedStatus, expectedText] = RESULTS.find(([form]) => form.test(command));
      expect.soft(status, `${command}\n${stdout}${stderr}`).toBe(expectedStatus);
      const outputFile = / > (\S+)$/.exec(line)?.[1];
      const output = outputFile ? readFileSync(join(cwd, outputFile), 'utf8') : stdout;
      expect.soft(output + stderr, command).toMatch(expectedText);
      for (const text of quoted) expect.soft(stdout, command).toContain(text);
    }
  });
});
