import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { oldNodeMessage } from '../bin/nodeVersion.js';
import { ROOT } from './setup.mjs';

const read = (path) => readFileSync(join(ROOT, path), 'utf8');
const { engines, devDependencies } = JSON.parse(read('package.json'));
const oldest = Number(/^>=(\d+)$/.exec(engines.node)[1]);

it('accepts the versions of Node that package.json names', () => {
  const supported = [`${oldest}.0.0`, `${oldest + 1}.1.0`, '100.0.0'];
  const versions = ['9.11.2', `${oldest - 1}.9.0`, ...supported];
  expect(versions.filter((version) => oldNodeMessage(version) === null)).toEqual(supported);
});

it('names the Node of `engines` in every file that names one', () => {
  const patterns = [
    '*.{md,ts,json}',
    '.ci/*',
    '.github/**/*.yml',
    '{bin,bench,docs,e2e,recorder,scripts,src,starters}/**/*.{md,js,mjs,ts}',
  ];
  const named = globSync(patterns, { cwd: ROOT, exclude: ['package-lock.json'] }).flatMap((path) =>
    [...read(path).matchAll(/\bnode(?:\.js|-version)?[\s:@['"v]*(\d\d)\b/gi)].map(([words, version]) => ({
      place: `${path}: ${words}`,
      version: Number(version),
    })),
  );
  // The workflows name it as an image, as a version and in a matrix.
  expect(named.filter(({ place }) => place.includes('test.yml')).length).toBeGreaterThanOrEqual(3);
  expect(named.filter(({ version }) => version !== oldest).map(({ place }) => place)).toEqual([]);
  expect(Number.parseInt(devDependencies['@types/node'], 10)).toBe(oldest);
});

it.each([
  ['bin/raft-playground.js', 2],
  ['scripts/start.mjs', 1],
])('makes %s refuse an older Node in one sentence', (script, status) => {
  const pretend = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "22.1.0" })';
  const ran = spawnSync(process.execPath, ['--import', pretend, script, 'faq'], { cwd: ROOT, encoding: 'utf8' });
  expect([ran.status, ran.stdout, ran.stderr.trim()]).toEqual([status, '', oldNodeMessage('22.1.0')]);
});
