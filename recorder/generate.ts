// Writes raft-trace.go from the Go files in command/ and rafttrace/: `node scripts/run.mjs recorder/generate.ts`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { singleFile } from './singleFile.ts';

const recorder = join(import.meta.dirname, '..', 'recorder');
writeFileSync(join(recorder, 'raft-trace.go'), singleFile(recorder));
