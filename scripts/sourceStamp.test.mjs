import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ROOT } from './setup.mjs';

/** Stands in for the real build, which e2e/loading/install.spec.ts runs. */
const PACK = `import { cpSync } from 'node:fs';
import { recordBuild, sourceStamp } from './sourceStamp.mjs';
cpSync('src/cli/ask.js', 'dist/cli/ask.js');
recordBuild(process.cwd(), sourceStamp(process.cwd()));`;

it('a clone builds its CLI whenever the sources have changed, and never runs an old build', () => {
  const clone = mkdtempSync(join(tmpdir(), 'raft-clone-'));
  onTestFinished(() => rmSync(clone, { recursive: true }));
  for (const path of ['package.json', 'bin', 'scripts/sourceStamp.mjs'])
    cpSync(join(ROOT, path), join(clone, path), { recursive: true });
  writeFileSync(join(clone, 'scripts/pack.mjs'), PACK);
  mkdirSync(join(clone, 'src/cli'), { recursive: true });
  const source = join(clone, 'src/cli/ask.js');
  const ask = () => spawnSync(process.execPath, [join(clone, 'bin/raft-playground.js'), 'ask'], { encoding: 'utf8' });
  for (const word of ['first', 'second']) {
    writeFileSync(source, `console.log('${word}');`);
    expect(ask()).toMatchObject({ stdout: `${word}\n`, stderr: 'Building the tools ...\n' });
    expect(ask()).toMatchObject({ stdout: `${word}\n`, stderr: '' });
  }
  rmSync(source);
  expect(ask()).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining('npm run prepare') });
});
