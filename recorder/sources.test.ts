// Checks the recorder's Go files, and the file generated from them, with Go's own tools.
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

it.each([
  'gofmt -d command rafttrace raft-trace.go',
  'go vet ./...',
  'go vet -tags=faketime ./rafttrace',
  'go vet raft-trace.go',
])('%s finds nothing', (line) => {
  const [tool = '', ...args] = line.split(' ');
  const { error, status, stdout, stderr } = spawnSync(tool, args, { cwd: import.meta.dirname, encoding: 'utf8' });
  expect({ error, status, output: stdout + stderr }).toEqual({ error: undefined, status: 0, output: '' });
});
