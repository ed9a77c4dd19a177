import { expect, it } from 'vitest';
import { playwrightTimes, slowestLines } from './slowest.mjs';

it('adds up a file’s tests on all screens, without second tries and skipped tests', () => {
  const spec = (file, ...tries) => ({
    file,
    tests: tries.map((durations) => ({ results: durations.map((duration) => ({ duration })) })),
  });
  const report = {
    suites: [
      { specs: [spec('a.spec.ts', [2500, 9000]), spec('b.spec.ts', [1000], [1200])] },
      { suites: [{ specs: [spec('b.spec.ts', [900], [])] }] },
    ],
  };
  expect(slowestLines('e2e', playwrightTimes(report))).toEqual([
    'The files of the stage e2e took 5.6 s together. These were the slowest:',
    '     3.1 s  e2e/b.spec.ts',
    '     2.5 s  e2e/a.spec.ts',
  ]);
});

it('lists twenty files, and counts the others in the sum', () => {
  const times = Array.from({ length: 100 }, (_, i) => ({ file: `f${i + 1}`, ms: 1000 * (i + 1) }));
  const [heading, ...files] = slowestLines('unit', times);
  expect(heading).toContain('5050.0 s');
  expect([files.length, files[0], files.at(-1)]).toEqual([20, '   100.0 s  f100', '    81.0 s  f81']);
});
