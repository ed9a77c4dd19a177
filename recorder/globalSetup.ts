// Compiles the recorder once for all test files. `go run` would link it again for each recording.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

/**
 * The folder for the tests' labs. The path is fixed, because Go's build cache depends on the path in real time. The space in the
 * name makes every test check that such paths work.
 */
export const TEST_FOLDER = join(import.meta.dirname, '..', '.cache', 'recorder tests');

export const RECORDER_SOURCE = join(import.meta.dirname, 'raft-trace.go');
export const RECORDER = join(TEST_FOLDER, process.platform === 'win32' ? 'raft-trace.exe' : 'raft-trace');

export function setup(): void {
  execFileSync('go', ['build', '-ldflags=-w', '-o', RECORDER, RECORDER_SOURCE], { stdio: 'inherit' });
}
