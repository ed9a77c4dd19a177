// `npm run setup`: installs the programs without which some tests are skipped. Where it can't, it says what is missing.
import { spawnSync } from 'node:child_process';
import { addBackports, canInstall, installPackages } from './apt.mjs';
import {
  findChromium,
  findFirefox,
  findGo,
  findWebKit,
  HEADLESS_SHELL,
  hasChineseFont,
  hasRsvg,
  main,
  prepare,
  SetupError,
} from './setup.mjs';

/** `packages` are Debian's. `otherwise` is what to do on another system. */
const PROGRAMS = [
  {
    name: 'Chromium',
    // On Debian we want the headless shell beside any other Chromium, because it's faster.
    isHere: () => findChromium()?.endsWith(canInstall() && !process.env.CHROME_PATH ? HEADLESS_SHELL : ''),
    packages: [HEADLESS_SHELL],
    otherwise: '`npm test` downloads one, or set CHROME_PATH',
  },
  { name: 'Firefox', isHere: findFirefox, packages: ['firefox-esr'], otherwise: 'install it, or set FIREFOX_PATH' },
  {
    name: 'WebKit',
    isHere: findWebKit,
    packages: ['webkit2gtk-driver', 'xvfb', 'xauth'],
    otherwise: 'on Linux, install WebKitGTK with its driver, xvfb and xauth',
  },
  {
    name: 'A font for Chinese',
    isHere: hasChineseFont,
    packages: ['fontconfig', 'fonts-noto-cjk'],
    otherwise: 'install Noto Sans CJK',
  },
  {
    name: 'librsvg',
    isHere: hasRsvg,
    packages: ['librsvg2-bin', 'fonts-dejavu-core'],
    otherwise: 'put rsvg-convert in PATH',
  },
  {
    name: 'Python 3',
    isHere: () => spawnSync('python3', ['--version']).status === 0,
    packages: ['python3'],
    otherwise: 'put python3 in PATH',
  },
  {
    name: 'Go 1.22 or newer',
    isHere: findGo,
    packages: ['golang-go'],
    // Debian 12 has Go 1.19.
    needsBackports: true,
    otherwise: 'install it from go.dev, and put it first in PATH',
  },
];

const missingPrograms = () => PROGRAMS.filter(({ isHere }) => !isHere());

main(async () => {
  await prepare();
  for (const { packages, needsBackports } of canInstall() ? missingPrograms() : [])
    await installPackages(packages, needsBackports ? await addBackports() : []);
  const missing = missingPrograms();
  if (missing.length === 0) return console.log('Everything that the tests need is installed.');
  const advice = canInstall()
    ? 'apt-get failed. Its message is above.'
    : 'On Debian, this command installs them if you run it as root.';
  const lines = missing.map(({ name, otherwise }) => `  ${name}: ${otherwise}.`);
  throw new SetupError(['These are missing:', ...lines, advice].join('\n'));
});
