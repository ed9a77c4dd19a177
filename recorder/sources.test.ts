// Checks the recorder's Go files, and the file generated from them, with Go's own tools.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const library = readdirSync(join(import.meta.dirname, 'rafttrace')).map((name) => `rafttrace/${name}`);

it.each([
  'gofmt -d command rafttrace raft-trace.go',
  'go vet ./...',
  // Files given by name are checked whatever their build tags. -tags=faketime would compile Go's library again.
  `go vet ${library.join(' ')}`,
  'go vet raft-trace.go',
])('%s finds nothing', (line) => {
  const { error, status, stdout, stderr } = spawnSync(line, {
    shell: true,
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  expect({ error, status, output: stdout + stderr }).toEqual({ error: undefined, status: 0, output: '' });
});
