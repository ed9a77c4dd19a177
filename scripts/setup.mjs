// Checks Node, installs the npm packages, and finds the browsers and Go.
// This file runs before any package is installed, so it uses only Node itself.
import { execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { oldNodeMessage } from '../bin/nodeVersion.js';
import { isInstalled, lockGaps } from './lock.mjs';

/** The folder of the repository. */
export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));

/** A reason to stop that the reader can do something about; printed without a stack. */
export class SetupError extends Error {}

/**
 * The program, arguments and shell for `spawn`. On Windows, npm is a batch file and needs a shell. No other command gets one, because
 * a shell would split `C:\Program Files\nodejs\node.exe` at the space.
 */
export function spawnArguments(command, args, platform = process.platform) {
  if (platform === 'win32' && command === 'npm') return { file: ['npm', ...args].join(' '), args: [], shell: true };
  return { file: command, args, shell: false };
}

/**
 * Runs a command in the repository. Its output goes to standard output, or to the one for errors (2). Resolves to its exit
 * code, 127 when it cannot start. `onStart` gets the process.
 */
export function run(command, args, env = {}, output = 1, onStart = () => {}) {
  return new Promise((done) => {
    const { file, args: words, shell } = spawnArguments(command, args);
    const child = spawn(file, words, {
      cwd: ROOT,
      stdio: ['ignore', output, 2],
      env: { ...process.env, ...env },
      shell,
    });
    onStart(child);
    child.on('error', (error) => {
      console.error(`${command}: ${error.message}`);
      done(127);
    });
    child.on('close', (code) => done(code ?? 1));
  });
}

/** Runs a tool of node_modules by the name of its command. Resolves to its exit code. */
export function runTool(name, args, env = {}, nodeFlags = []) {
  return run(process.execPath, [...nodeFlags, toolPath(name), ...args], env);
}

/**
 * Like `runTool`, but collects what the tool prints.
 * @type {(name: string, args: string[]) => Promise<{ code: number | string, output: string }>}
 */
export function captureTool(name, args) {
  return new Promise((done) =>
    execFile(process.execPath, [toolPath(name), ...args], { cwd: ROOT }, (error, stdout, stderr) =>
      done({ code: error ? (error.code ?? 1) : 0, output: (stdout + stderr).trim() }),
    ),
  );
}

function toolPath(name) {
  const packageOf = { tsc: 'typescript', biome: '@biomejs/biome', playwright: '@playwright/test' };
  const owner = packageOf[name] ?? name;
  const manifest = join(ROOT, 'node_modules', owner, 'package.json');
  const { bin } = readJson(manifest);
  return join(dirname(manifest), typeof bin === 'string' ? bin : bin[name]);
}

function readJson(path) {
  return JSON.parse(readFileSync(path, 'utf8'));
}

function checkNode() {
  const message = oldNodeMessage(process.versions.node);
  if (message) throw new SetupError(message);
}

function checkLock(lock) {
  const gaps = lockGaps(lock);
  if (gaps.length === 0) return;
  throw new SetupError(
    'package-lock.json is incomplete, and `npm ci` would refuse it:\n' +
      gaps.map((gap) => `  ${gap.parent} lacks ${gap.name}`).join('\n') +
      '\nPin the parent to the newest version of which every part is published, and install again.',
  );
}

/**
 * Makes Ctrl+C end npm at once. Otherwise it finishes its downloads in the background, and then deletes what a repeated command
 * has installed.
 * @type {(npm: import('node:child_process').ChildProcess) => void}
 */
function killOnInterrupt(npm) {
  const kill = () => {
    npm.kill('SIGKILL');
    process.kill(process.pid, 'SIGINT');
  };
  process.once('SIGINT', kill);
  npm.on('close', () => process.off('SIGINT', kill));
}

/** Checks the lock file, and installs the packages when they are missing or not those of the lock file. */
export async function prepare() {
  const lock = readJson(join(ROOT, 'package-lock.json'));
  checkLock(lock);
  const note = join(ROOT, 'node_modules', '.package-lock.json');
  if (existsSync(note) && isInstalled(lock, readJson(note))) return;
  // On the output for errors: the other one may be somebody's JSON.
  console.error('Installing the packages of package-lock.json (npm ci) ...');
  const code = await run('npm', ['ci', '--no-fund', '--no-audit', '--loglevel=error'], {}, 2, killOnInterrupt);
  if (code !== 0) throw new SetupError('npm ci failed. Is the network reachable? What npm said stands above.');
}

/** Chromium without its windows and menus. The end-to-end tests take a third less time in it. */
export const HEADLESS_SHELL = 'chromium-headless-shell';

/** A Chromium that is already here: CHROME_PATH, the system's, or Playwright's own. Null when there is none. */
export function findChromium() {
  const named = process.env.CHROME_PATH;
  if (named) {
    if (existsSync(named)) return named;
    throw new SetupError(`CHROME_PATH names ${named}, and there is no such file.`);
  }
  const names = [HEADLESS_SHELL, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const folders = [...pathFolders(), '/snap/bin', '/opt/google/chrome'];
  const { PROGRAMFILES, 'PROGRAMFILES(X86)': programFiles32, LOCALAPPDATA } = process.env;
  const onWindows = [PROGRAMFILES, programFiles32, LOCALAPPDATA].filter(Boolean);
  const candidates = [
    ...names.flatMap((name) => folders.map((folder) => join(folder, name))),
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    ...onWindows.map((folder) => join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe')),
  ];
  return candidates.find((path) => existsSync(path)) ?? playwrightChromium();
}

const pathFolders = () => (process.env.PATH ?? '').split(delimiter).filter(Boolean);

function playwrightChromium() {
  try {
    const path = createRequire(join(ROOT, 'package.json'))('@playwright/test').chromium.executablePath();
    return existsSync(path) ? path : null;
  } catch {
    return null;
  }
}

/** A Firefox that is already here: FIREFOX_PATH, or the system's. Null when there is none. */
export function findFirefox() {
  const named = process.env.FIREFOX_PATH;
  if (named) {
    if (existsSync(named)) return named;
    throw new SetupError(`FIREFOX_PATH names ${named}, and there is no such file.`);
  }
  const usual = ['/usr/bin/firefox-esr', '/usr/bin/firefox', '/Applications/Firefox.app/Contents/MacOS/firefox'];
  return usual.find((path) => existsSync(path)) ?? null;
}

/** WebKitGTK's MiniBrowser: WEBKIT_PATH, or the system's. Null when it's missing, or one of the programs that start it is. */
export function findWebKit() {
  const named = process.env.WEBKIT_PATH;
  if (named && !existsSync(named)) throw new SetupError(`WEBKIT_PATH names ${named}, and there is no such file.`);
  const isInPath = (program) => pathFolders().some((folder) => existsSync(join(folder, program)));
  if (!['WebKitWebDriver', 'xvfb-run', 'xauth'].every(isInPath)) return null;
  // Debian keeps it in the folder of the processor, such as /usr/lib/x86_64-linux-gnu.
  const usual = readdirSync('/usr/lib').map((folder) => join('/usr/lib', folder, 'webkit2gtk-4.1', 'MiniBrowser'));
  return named || (usual.find((path) => existsSync(path)) ?? null);
}

/** Whether a font has Chinese characters. macOS and Windows always have one. */
export function hasChineseFont() {
  if (process.platform !== 'linux') return true;
  return Boolean(spawnSync('fc-list', [':lang=zh-cn'], { encoding: 'utf8' }).stdout?.trim());
}

/** Whether librsvg's command is here. The long suite draws saved SVG files with it. */
export const hasRsvg = () => spawnSync('rsvg-convert', ['--version']).status === 0;

/** The version of the first `go` in PATH. Null if there is none, or if it's older than 1.22 and can't repeat a seed. */
export function findGo() {
  const version = spawnSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).stdout?.trim() ?? '';
  return Number(/^go1\.(\d+)/.exec(version)?.[1]) >= 22 ? version : null;
}

/** Runs a script's main function on a Node that is new enough; a SetupError ends it with its message alone. */
export async function main(body) {
  try {
    checkNode();
    await body();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    console.error(`\n${error.message}`);
    process.exitCode = 1;
  }
}
