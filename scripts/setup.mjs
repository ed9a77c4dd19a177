// What has to be there before anything else can run: Node, the packages and, for the end-to-end tests, the browsers.
// Shared by start.mjs, test.mjs and the end-to-end tests; uses nothing but Node itself.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isInstalled, lockGaps } from './lock.mjs';

/** The folder of the repository. */
export const ROOT = dirname(dirname(fileURLToPath(import.meta.url)));

/** A reason to stop that the reader can do something about; printed without a stack. */
export class SetupError extends Error {}

/**
 * Runs a command in the repository. Its output goes to standard output, or to the one for errors (2). Resolves to its exit
 * code, 127 when it cannot start.
 */
export function run(command, args, env = {}, output = 1) {
  return new Promise((done) => {
    const child = spawn(command, args, {
      cwd: ROOT,
      stdio: ['ignore', output, 2],
      env: { ...process.env, ...env },
      shell: process.platform === 'win32',
    });
    child.on('error', (error) => {
      console.error(`${command}: ${error.message}`);
      done(127);
    });
    child.on('close', (code) => done(code ?? 1));
  });
}

/** Runs a tool of node_modules by the name of its command. Resolves to its exit code. */
export function runTool(name, args, env = {}) {
  return run(process.execPath, [toolPath(name), ...args], env);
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
  const major = Number(process.versions.node.split('.')[0]);
  if (major < 20) {
    throw new SetupError(
      `Raft Playground needs Node 20 or newer; this is Node ${process.versions.node}.\n` +
        'Install a current one (nodejs.org, or `nvm install 22`) and run the command again.',
    );
  }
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

/** Checks the lock file, and installs the packages when they are missing or not those of the lock file. */
export async function prepare() {
  const lock = readJson(join(ROOT, 'package-lock.json'));
  checkLock(lock);
  const note = join(ROOT, 'node_modules', '.package-lock.json');
  if (existsSync(note) && isInstalled(lock, readJson(note))) return;
  // On the output for errors: the other one may be somebody's JSON.
  console.error('Installing the packages of package-lock.json (npm ci) ...');
  const code = await run('npm', ['ci', '--no-fund', '--no-audit', '--loglevel=error'], {}, 2);
  if (code !== 0) throw new SetupError('npm ci failed. Is the network reachable? What npm said stands above.');
}

/** Chromium without its windows and menus. The end-to-end tests take a third less time in it. */
const HEADLESS_SHELL = 'chromium-headless-shell';

/** A Chromium that is already here: CHROME_PATH, the system's, or Playwright's own. Null when there is none. */
export function findChromium() {
  const named = process.env.CHROME_PATH;
  if (named) {
    if (existsSync(named)) return named;
    throw new SetupError(`CHROME_PATH names ${named}, and there is no such file.`);
  }
  for (const name of [HEADLESS_SHELL, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']) {
    for (const folder of ['/usr/bin', '/usr/local/bin', '/snap/bin', '/opt/google/chrome']) {
      if (existsSync(join(folder, name))) return join(folder, name);
    }
  }
  const bundled = ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome', playwrightChromium()];
  return bundled.find((path) => path && existsSync(path)) ?? null;
}

function playwrightChromium() {
  try {
    return createRequire(join(ROOT, 'package.json'))('@playwright/test').chromium.executablePath();
  } catch {
    return null;
  }
}

/** Can packages of the system be installed? As root, where there is apt-get. */
const canInstall = () => process.getuid?.() === 0 && spawnSync('apt-get', ['--version']).status === 0;

async function installPackages(names, ...options) {
  console.log(`Installing from the system's packages (apt-get install ${names.join(' ')}) ...`);
  const quiet = { DEBIAN_FRONTEND: 'noninteractive' };
  await run('apt-get', ['update', '-qq'], quiet);
  await run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...options, ...names], quiet);
}

/** The Chromium to test with, fetched when there is none. Says what it does; throws when it cannot be had. */
export async function ensureChromium() {
  const lacksShell = !process.env.CHROME_PATH && !findChromium()?.endsWith(HEADLESS_SHELL);
  if (lacksShell && isDebian() && canInstall()) await installPackages([HEADLESS_SHELL]);
  const here = findChromium();
  if (here) return here;
  if (canInstall()) {
    await installPackages(['chromium']);
  } else {
    console.log("No Chromium found: fetching Playwright's own (npx playwright install chromium) ...");
    await runTool('playwright', ['install', 'chromium']);
  }
  const fetched = findChromium();
  if (fetched) return fetched;
  throw new SetupError('No Chromium could be had. Install one, or let CHROME_PATH name the one you have.');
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

/** The names of the browsers' packages are Debian's. Elsewhere, a browser is used if there is one. */
const isDebian = () => existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'));

/** The Firefox to test with, installed where that is possible: there it must work. Null elsewhere: its tests are skipped. */
export async function ensureFirefox() {
  const here = findFirefox();
  if (here || !isDebian() || !canInstall()) return here;
  await installPackages(['firefox-esr']);
  const installed = findFirefox();
  if (installed) return installed;
  throw new SetupError('No Firefox could be had. Install one, or let FIREFOX_PATH name the one you have.');
}

/** WebKitGTK's MiniBrowser: WEBKIT_PATH, or the system's. Null when it's missing, or one of the programs that start it is. */
export function findWebKit() {
  const named = process.env.WEBKIT_PATH;
  if (named && !existsSync(named)) throw new SetupError(`WEBKIT_PATH names ${named}, and there is no such file.`);
  const folders = (process.env.PATH ?? '').split(delimiter);
  const isInPath = (program) => folders.some((folder) => existsSync(join(folder, program)));
  if (!['WebKitWebDriver', 'xvfb-run', 'xauth'].every(isInPath)) return null;
  // Debian keeps it in the folder of the processor, such as /usr/lib/x86_64-linux-gnu.
  const usual = readdirSync('/usr/lib').map((folder) => join('/usr/lib', folder, 'webkit2gtk-4.1', 'MiniBrowser'));
  return named || (usual.find((path) => existsSync(path)) ?? null);
}

/** The WebKit to test with, installed where that is possible: there it must work. Null elsewhere: its tests are skipped. */
export async function ensureWebKit() {
  const here = findWebKit();
  if (here || !isDebian() || !canInstall()) return here;
  await installPackages(['webkit2gtk-driver', 'xvfb', 'xauth']);
  const installed = findWebKit();
  if (installed) return installed;
  throw new SetupError(
    'No WebKit could be had. Install webkit2gtk-driver, xvfb and xauth, or let WEBKIT_PATH name your MiniBrowser.',
  );
}

/** Installs a font for Chinese where that is possible. Without one, the tests of the Chinese page measure empty boxes. */
export async function ensureChineseFont() {
  const has = () => Boolean(spawnSync('fc-list', [':lang=zh-cn'], { encoding: 'utf8' }).stdout?.trim());
  if (isDebian() && canInstall() && !has()) await installPackages(['fontconfig', 'fonts-noto-cjk']);
}

/** The Go that is here, if it can repeat a seed: Go 1.22 or newer. */
function findGo() {
  const version = spawnSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).stdout?.trim() ?? '';
  return Number(/^go1\.(\d+)/.exec(version)?.[1]) >= 22 ? version : null;
}

/** Adds the newer packages that Debian offers for its release, from the same server. Returns what apt-get calls them. */
async function addBackports() {
  await run('apt-get', ['update', '-qq']); // Else it doesn't know the server.
  const release = /^VERSION_CODENAME=(\w+)$/m.exec(readFileSync('/etc/os-release', 'utf8'))?.[1];
  const format = ['--format', '$(REPO_URI) $(RELEASE) $(COMPONENT)', 'Created-By: Packages'];
  const { stdout } = spawnSync('apt-get', ['indextargets', ...format], { encoding: 'utf8' });
  const server = stdout.split('\n').find((line) => line.endsWith(` ${release} main`));
  if (!server) return null;
  const backports = `${release}-backports`;
  writeFileSync(`/etc/apt/sources.list.d/${backports}.list`, `deb ${server.split(' ')[0]} ${backports} main\n`);
  return backports;
}

/** The version of the Go to test the recorder with, installed where that is possible. Null elsewhere: its tests are skipped. */
export async function ensureGo() {
  const here = findGo();
  if (here || !isDebian() || !canInstall()) return here;
  const backports = await addBackports();
  await installPackages(['golang-go'], ...(backports ? ['-t', backports] : []));
  const installed = findGo();
  if (installed) return installed;
  throw new SetupError('No Go 1.22 or newer could be had. Install one, and put it first in PATH.');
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
