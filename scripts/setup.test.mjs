import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ROOT, spawnArguments } from './setup.mjs';
import { bySuite } from './suites.ts';

it('uses a shell only for npm on Windows', () => {
  const node = 'C:\\Program Files\\nodejs\\node.exe';
  expect(spawnArguments(node, ['a b'], 'win32')).toEqual({ file: node, args: ['a b'], shell: false });
  expect(spawnArguments('npm', ['ci'], 'win32')).toEqual({ file: 'npm ci', args: [], shell: true });
  expect(spawnArguments('npm', ['ci'], 'linux')).toEqual({ file: 'npm', args: ['ci'], shell: false });
});

for (const [platforms, suite] of bySuite(['linux', 'win32'], (platform) => platform === 'win32'))
  it.each(platforms)('starts a tool when Node and the clone are in folders with spaces: %s', suite, (platform) => {
    const folder = mkdtempSync(join(tmpdir(), 'raft spaces '));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [node, clone] = [join(folder, 'Program Files', basename(process.execPath)), join(folder, 'my clone')];
    const tool = join(clone, 'node_modules', 'tool');
    for (const path of [join(clone, 'scripts'), join(clone, 'bin'), tool]) mkdirSync(path, { recursive: true });
    // A copy of Node wouldn't find its shared libraries.
    symlinkSync(dirname(process.execPath), dirname(node), 'junction');
    for (const path of ['scripts/setup.mjs', 'scripts/lock.mjs', 'bin/nodeVersion.js', 'package.json'])
      copyFileSync(join(ROOT, path), join(clone, path));
    writeFileSync(join(tool, 'package.json'), '{ "bin": "main.js" }');
    writeFileSync(join(tool, 'main.js'), 'console.log(JSON.stringify(process.argv.slice(2)))');
    const script = `import { runTool } from './scripts/setup.mjs';
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    process.execPath = ${JSON.stringify(node)};
    process.exitCode = await runTool('tool', ['one argument']);`;
    const { stdout, status } = spawnSync(node, ['--input-type=module', '-e', script], { cwd: clone, encoding: 'utf8' });
    expect({ stdout: stdout.trim(), status }).toEqual({ stdout: '["one argument"]', status: 0 });
  });
