// How the page is built and how its unit tests run.
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { contentSecurityPolicy } from './scripts/build/contentSecurityPolicy.ts';
import { firstScenario } from './scripts/build/firstScenario.ts';
import { firstVisit } from './scripts/build/firstVisit.ts';
import { keepPackage } from './scripts/build/keepPackage.ts';
import { offline } from './scripts/build/offline.ts';
import { oneFile } from './scripts/build/oneFile.ts';
import { CHUNK_GROUPS } from './scripts/build/parts.ts';
import { site } from './scripts/build/site.ts';
import { thirdPartyNotices } from './scripts/build/thirdPartyNotices.ts';
import { workerEntry } from './scripts/build/workerEntry.ts';
import { LONG_TAG } from './scripts/suites.ts';

/** Vitest turns every imported name into a getter, which makes the engine half as fast. So Node imports these files itself. */
const IMPORTED_BY_NODE =
  /\/src\/(model|files|planner|scenario|content(?!\/books)|wire|wording|engine|export|worker|debug(?!\/(cli|maelstrom|wasm|page|site|(\w+\/)?views)\/)|translations(?!\/load))\/.*(?<!\.test|\.fixture)\.ts$/;
/** Watch mode sees changes only in files that Vitest imports, so it has to import them all. */
const isSingleRun = process.argv.includes('run') || process.argv.includes('--run');
/** These run in a process of their own, in which Vitest imports every file. */
const ISOLATED_TESTS = [
  // It replaces a file of the engine.
  'src/engine/tests/undecided.test.ts',
  // These replace the page's session, which other tests import too.
  'src/ui/lessons/lessonControl.test.ts',
  'src/ui/lessons/openLesson.test.ts',
  'src/ui/tests/triesWalk.test.ts',
  'src/ui/lessons/puzzleControl.test.ts',
  // It keeps the syntax trees of all files, which would slow down every later garbage collection.
  'src/tidy.test.ts',
];

/** `npm test` sets these (scripts/stages.mjs). */
const workerFlags = process.env.WORKER_NODE_FLAGS?.split(' ') ?? [];

/** A warning of the build fails a test, and this one would depend on the machine's speed. */
const CHECKS = { bundlerTimings: false };

const visit = firstVisit();
const notices = thirdPartyNotices();

export default defineConfig({
  // Relative addresses: the build works from any sub-path.
  base: './',
  plugins: [
    keepPackage(),
    react(),
    firstScenario(),
    contentSecurityPolicy(),
    visit.page,
    notices.page,
    offline(),
    oneFile(),
    site(process.env.SITE_URL),
  ],
  worker: {
    format: 'es',
    plugins: () => [workerEntry(), visit.worker, notices.worker],
    // What a thread begins with is one file beside its entry, also where code that is loaded later shares some of it.
    rolldownOptions: {
      checks: CHECKS,
      output: {
        codeSplitting: { groups: [{ name: 'code', tags: ['$initial'], test: (id) => !id.endsWith('/thread.ts') }] },
      },
    },
  },
  // A sandboxed frame has no origin, and every file is from another one. Hosts of static files such as GitHub Pages send this, too.
  preview: { cors: { origin: '*' } },
  // It looks for its WebAssembly beside itself, which bundling for `vite dev` would move away.
  optimizeDeps: { exclude: ['@jitl/quickjs-wasmfile-release-sync'] },
  build: {
    target: 'es2023',
    // No data: addresses, which the policy would refuse for fonts and scripts.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    // In kB. The largest file is the book that MapReduce jobs count, with 1,205 kB, and only a job loads it. e2e/support/visitBudgets.ts has
    // the budgets for what a first visit loads.
    chunkSizeWarningLimit: 1300,
    rolldownOptions: { checks: CHECKS, output: { codeSplitting: { groups: CHUNK_GROUPS } } },
  },
  test: {
    environment: 'node',
    // The files under test are pure: a worker of its own for each test file would only cost time.
    isolate: false,
    // Vitest would leave one processor idle, which is half of a small machine.
    maxWorkers: '100%',
    // A lab or a property test of 500 cases takes seconds, and a minute on two cores with twenty others at work.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    tags: [LONG_TAG],
    setupFiles: ['scripts/seedProperties.ts'],
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['src/**/*.test.ts', 'scripts/**/*.test.mjs', 'recorder/singleFile.test.ts'],
          exclude: ISOLATED_TESTS,
          server: { deps: { external: isSingleRun ? [IMPORTED_BY_NODE] : [] } },
          // Each step of the engine leaves short-lived objects. A larger young generation (in MB) collects them less often.
          execArgv: [
            '--import',
            './scripts/stripTypes.mjs',
            '--enable-source-maps',
            '--max-semi-space-size=64',
            ...workerFlags,
          ],
        },
      },
      { extends: true, test: { name: 'isolated', isolate: true, include: ISOLATED_TESTS, execArgv: workerFlags } },
    ],
  },
});
