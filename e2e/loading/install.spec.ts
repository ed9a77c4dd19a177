// The package, installed in an empty folder as users do it: from `npm pack` and from a git URL.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { byBreadth } from '../../scripts/suites.ts';
import { expect, test } from '../support/fixtures.ts';

const ROOT = join(import.meta.dirname, '../..');
const RECORDING = join(ROOT, 'src/debug/importers/testdata/bug-vote-not-saved.ndjson.gz');
const NOT_IN_GIT = /^(node_modules|dist|test-results|playwright-report|\.git|\.cache)$/;

/** Without what `npm test` and git's hooks say about this repository. */
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(command|config_local_prefix)|GIT_(DIR|INDEX|WORK))/.test(name),
  ),
);

let scratch = '';
let folder = '';
const servers: ChildProcess[] = [];

test.beforeEach(() => {
  test.slow(); // Each test builds the page.
  scratch = mkdtempSync(join(tmpdir(), 'raft-playground-'));
  folder = join(scratch, 'a user’s folder');
  mkdirSync(folder);
  // Otherwise, npm would look for a project in the folders above.
  writeFileSync(join(folder, 'package.json'), '{}');
});

test.afterEach(() => {
  for (const server of servers.splice(0)) server.kill();
  rmSync(scratch, { recursive: true, force: true });
});

/** Runs a command that must succeed, and returns its output. */
function must(cwd: string, program: string, ...words: string[]): string {
  const shell = process.platform === 'win32';
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: 'utf8', shell });
  expect(status, `${program} ${words.join(' ')}\n${stderr}`).toBe(0);
  return stdout;
}

const install = (...what: string[]) =>
  must(folder, 'npm', 'install', '--prefer-offline', '--no-audit', '--no-fund', ...what);
const npx = (...words: string[]) => must(folder, 'npx', '--no', '--', 'raft-playground', ...words);

/** These two go without npx, which takes a second to start. */
const BIN = 'node_modules/raft-playground/bin/raft-playground.js';
const run = (...words: string[]) =>
  spawnSync(process.execPath, [BIN, ...words], { cwd: folder, env, encoding: 'utf8' });

/** The address that the command prints. */
function start(...words: string[]): Promise<string> {
  const server = spawn(process.execPath, [BIN, ...words, '--port', '0'], { cwd: folder, env });
  servers.push(server);
  return new Promise((resolve, reject) => {
    server.stdout.once('data', (text) => resolve(/http:\/\/127\.0\.0\.1:\S+/.exec(`${text}`)?.[0] ?? `${text}`));
    server.stderr.once('data', (text) => reject(new Error(`${text}`)));
  });
}

/**
 * The static pages and offline.html take most of a build's time, and other tests check them. So the copy builds one empty page in their
 * place. It gets a link to our node_modules, unless npm is to install its own.
 */
function copyRepository({ linksModules } = { linksModules: true }): string {
  const repository = join(scratch, 'repository');
  cpSync(ROOT, repository, { recursive: true, filter: (path) => path === ROOT || !NOT_IN_GIT.test(basename(path)) });
  writeFileSync(join(repository, 'src/site/site.ts'), "export const siteFiles = () => new Map([['en/a.html', '']]);\n");
  writeFileSync(join(repository, 'scripts/build/oneFile.ts'), "export const oneFile = () => ({ name: 'none' });\n");
  if (linksModules) symlinkSync(join(ROOT, 'node_modules'), join(repository, 'node_modules'), 'junction');
  return repository;
}

const said = (status: number, text: RegExp) => ({ status, stdout: expect.stringMatching(text) });

function checkTools(): void {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const tools = run('--help').stdout.match(/(?<=^ {2})\w+/gm) ?? [];
  expect(tools).toEqual(expect.arrayContaining(['serve', 'open', 'scenario', 'trace']));
  for (const tool of tools) {
    const help = run(tool, '--help');
    expect(help).toMatchObject(said(0, new RegExp(`^raft-playground ${tool} `)));
    expect(help.stdout).not.toContain('npm run');
    expect(readFileSync(join(ROOT, 'docs/reference/commands.md'), 'utf8')).toMatch(
      new RegExp(`^(## ${tool}$|\\| \\[\`${tool}\`\\])`, 'm'),
    );
  }
  for (const words of [['--version'], ['merge', '--version']]) expect(run(...words).stdout).toBe(`${version}\n`);
  for (const words of [[], ['nothing'], ['scenario'], ['open', 'missing.raft'], ['open', '#v=1&s=x']])
    expect(run(...words).status, words.join(' ')).toBe(2);

  writeFileSync(join(folder, 'bad.raft'), 'raft 1\nnodes 3\nexpect leader\n');
  expect(run('scenario', 'good.raft')).toMatchObject(said(0, /^ok +good\.raft/));
  expect(run('scenario', 'bad.raft')).toMatchObject(said(1, /^FAILED +bad\.raft/));
  // Another user can own a compile cache in the temporary folder, so the CLI must not use one.
  const temporary = mkdtempSync(join(scratch, 'temporary-'));
  const options = { cwd: folder, env: { ...env, TMPDIR: temporary, TEMP: temporary }, encoding: 'utf8' } as const;
  expect(spawnSync(process.execPath, [BIN, 'scenario', 'good.raft'], options)).toMatchObject(said(0, /^ok/));
  expect(readdirSync(temporary)).toEqual([]);
  expect(run('trace', RECORDING)).toMatchObject(said(1, /^FAIL/));
  expect(run('trace', RECORDING, '--lang', 'zh')).toMatchObject(said(1, /^FAIL.*最先违反的规则/s));
  expect(run('trace', RECORDING, '--lang', 'zh', '--json').stdout).toBe(run('trace', RECORDING, '--json').stdout);
  // It runs in threads.
  expect(run('labs', '--only', '2A', '--seeds', '1..2', '--report', 'labs.json').status).toBe(0);
  expect(run('merge', 'labs.json')).toMatchObject(said(0, /[1-9]\d* (runs )?passed/));
  expect(run('faq', '如何防止脑裂')).toMatchObject(said(0, /q=split-brain/));

  const recorder = readFileSync(join(ROOT, 'recorder/raft-trace.go'), 'utf8');
  expect(run('recorder').status).toBe(0);
  expect(readFileSync(join(folder, 'raft-trace.go'), 'utf8')).toBe(recorder);
  writeFileSync(join(folder, 'raft-trace.go'), 'mine');
  expect([run('recorder').status, readFileSync(join(folder, 'raft-trace.go'), 'utf8')]).toEqual([2, 'mine']);
}

test('the archive of npm pack has every tool, and opens files and links in its page', async ({ playground, page }) => {
  must(copyRepository(), 'npm', 'pack', '--pack-destination', scratch);
  install(join(scratch, readdirSync(scratch).find((name) => name.endsWith('.tgz')) ?? ''));
  for (const dist of ['dist', 'dist/page']) {
    const notices = readFileSync(join(folder, 'node_modules/raft-playground', dist, 'THIRD-PARTY-NOTICES.txt'), 'utf8');
    for (const name of ['react ', '@fontsource-variable/inter ', 'quickjs-emscripten-core '])
      expect(notices).toContain(name);
  }
  expect(readdirSync(join(folder, 'node_modules/raft-playground/dist/page/en'))).toContain('a.html');
  writeFileSync(join(folder, 'good.raft'), 'raft 1\nnodes 7\nawait leader\n');
  checkTools();

  await page.goto(await start('open', 'good.raft', '--no-open'));
  await expect(playground.node('n7')).toBeVisible();
  await page.goto(await start('open', 'https://example.org/raft/#v=1&t=raft%201%0Anodes%209', '--no-open'));
  await expect(playground.node('n9')).toBeVisible();
  await page.goto(await start('open', RECORDING, '--no-open'));
  const findings = playground.view('Findings');
  await expect(findings).toBeVisible();
  await page.reload();
  await expect(findings).toBeVisible();
});

// This is the archive's package again, which npm builds from a clone.
if (byBreadth({ sample: false, full: true }))
  test('a git URL gives a package that serves the page', async ({ playground, page }) => {
    // A repository of its own, so that changes that aren't committed yet are tested, too.
    const repository = copyRepository({ linksModules: false });
    must(repository, 'git', 'init', '-q');
    must(repository, 'git', 'add', '.');
    const settings = ['user.name=test', 'user.email=test@example.org', 'commit.gpgsign=false'];
    must(repository, 'git', ...settings.flatMap((setting) => ['-c', setting]), 'commit', '-qm', 'test');
    install('--allow-git=all', `git+${pathToFileURL(repository).href}`);

    expect(npx('scenario', '--help')).toMatch(/^npx raft-playground scenario FILE/);
    expect(run('scenario', 'first-election')).toMatchObject(said(0, /^ok/));
    await page.goto(await start('serve'));
    await expect(playground.node('n1')).toBeVisible();
  });

test('in a clone, help needs no build, and the tools work after Ctrl+C, npm run build and npm start', async ({
  playground,
  page,
  baseURL,
}) => {
  const clone = copyRepository();
  const command = ['--offline', '--cache', join(scratch, 'cache'), '--', 'raft-playground'];
  const ask = (): string => must(clone, 'npx', ...command, 'faq', 'split brain');
  expect(must(clone, 'npx', ...command, '--help')).toContain('TOOL [ARGUMENTS]');
  expect(readdirSync(clone)).not.toContain('dist');

  // The first tool announces its build. Ctrl+C reaches the whole process group.
  const first = spawn('npx', [...command, 'faq', 'split brain'], { cwd: clone, env, detached: true });
  expect(`${await once(first.stderr, 'data')}`).toContain('Building the tools');
  process.kill(-(first.pid as number), 'SIGINT');
  await once(first, 'close');
  expect(ask()).toContain('q=split-brain');

  writeFileSync(join(clone, 'dist/stale.js'), '');
  must(clone, 'npm', 'run', 'build');
  const built = readdirSync(join(clone, 'dist'));
  expect(built).toEqual(expect.arrayContaining(['cli', 'page', 'index.html']));
  expect(built).not.toContain('stale.js');
  expect(ask()).toContain('q=split-brain');

  // This is the script of `npm start`. Without npm in between, the test can stop it.
  const port = Number(new URL(baseURL ?? '').port) + 1;
  const server = spawn(process.execPath, ['scripts/start.mjs', '--host', '127.0.0.1', '--port', `${port}`], {
    cwd: clone,
    env,
  });
  servers.push(server);
  const address = await new Promise<string>((resolve, reject) => {
    server.stdout.on('data', (text) => `${text}`.match(/http:\S+/g)?.forEach(resolve));
    server.on('exit', (status) => reject(new Error(`npm start ended with ${status}`)));
  });
  await page.goto(address);
  await expect(playground.node('n1')).toBeVisible();
  expect(ask()).toContain('q=split-brain');
});
