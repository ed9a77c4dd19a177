// The tests of the recorder. They need Go 1.22 or newer.
import { defineConfig } from 'vitest/config';
import { LONG_TAG } from '../scripts/suites.ts';

// With an empty cache, most of the time goes to Go's compiler. It's faster if it collects garbage less often.
process.env.GOGC ??= '400';

export default defineConfig({
  test: {
    include: ['recorder/**/*.test.ts'],
    // This file needs no Go, and runs with the unit tests.
    exclude: ['recorder/singleFile.test.ts'],
    globalSetup: ['recorder/globalSetup.ts'],
    // Vitest would leave one processor idle, which is half of a small machine.
    maxWorkers: '100%',
    // The first test also compiles Go's standard library.
    testTimeout: 600_000,
    tags: [LONG_TAG],
  },
});
