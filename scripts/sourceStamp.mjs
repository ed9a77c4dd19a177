// Tells whether a clone's CLI and page were built from the sources that it has now.
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const SOURCES = [
  'LICENSE',
  'bin',
  'index.html',
  'package.json',
  'package-lock.json',
  'public',
  'recorder/raft-trace.go',
  'recorder/testdata/example',
  'scripts',
  'src',
  'vite.config.ts',
];

/** Outside `dist`, so that the package doesn't contain it. */
const STAMP_FILE = '.cache/built-sources';

/** @type {(path: string) => string[]} */
function describeFiles(path) {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory()) return readdirSync(path).flatMap((name) => describeFiles(join(path, name)));
  return stats ? [`${path} ${stats.size} ${stats.mtimeMs}`] : [];
}

/**
 * Hashes names, sizes and times. It runs before every command, so it reads no contents.
 * @type {(root: string) => string}
 */
export function sourceStamp(root) {
  const files = SOURCES.flatMap((path) => describeFiles(join(root, path)));
  return createHash('sha256').update(files.join('\n')).digest('hex');
}

/** @type {(root: string, stamp: string) => void} */
export function recordBuild(root, stamp) {
  const file = join(root, STAMP_FILE);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, stamp);
}

/** @type {(root: string) => boolean} */
export function isBuildCurrent(root) {
  const file = join(root, STAMP_FILE);
  return existsSync(file) && readFileSync(file, 'utf8') === sourceStamp(root);
}
