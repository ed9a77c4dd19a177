// Every example in the language's manual is run: whatever the language can say, the engine can do.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { MANUAL_EXAMPLES } from '../../scenario/manual.fixture.ts';
import { parse } from '../../scenario/parse.ts';
import { scriptProblemLine } from '../../wording/problemLine.ts';

describe('the examples of the language’s manual', () => {
  it('are many', () => expect(MANUAL_EXAMPLES.length).toBeGreaterThan(10));

  it.each(MANUAL_EXAMPLES.map((text, i) => [i + 1, text] as const))('example %i runs', (_, text) => {
    const parsed = parse(text);
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
    const { world, failures, missedFaults, idleRepairs } = runHeadless(parsed.scenario, { until: null });
    expect([...missedFaults, ...idleRepairs], text).toEqual([]);
    // An example may expect what its few lines do not bring about; each such line fails, and the run goes on.
    for (const { line, problem } of failures) {
      expect(line).toBeGreaterThan(0);
      expect(scriptProblemLine(problem)).toMatch(/^(expected|waited|this)/);
    }
    expect(world.director.frames).toEqual([]);
  });
});

it.each(['README.md', 'README-zh-CN.md'])('the scenario in %s passes', (file) => {
  const parsed = parse(/```raft\n(.*?)```/s.exec(readFileSync(file, 'utf8'))?.[1] ?? '');
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { world, failures } = runHeadless(parsed.scenario, { until: { tick: 5000 } });
  expect([failures, world.director.frames, world.operations.size]).toEqual([[], [], 2]);
});

for (const [seeds, suite] of bySuite([1, 2, 3, 4, 5], (seed) => seed === 1))
  it(`each row of the guide’s table of phrases passes, on the seeds ${seeds}`, suite, () => {
    const guide = readFileSync('docs/learn/write-a-scenario.md', 'utf8');
    const section = /## From a description.*?\n## /s.exec(guide)?.[0] ?? '';
    const start = /runs after\s`(.+?)`/.exec(section)?.[1];
    const rows = [...section.matchAll(/`([^`]+)` \|$/gm)].map(([, row = '']) => row.replaceAll('\\|', '|'));
    expect(rows.length).toBeGreaterThan(10);
    for (const row of rows)
      for (const seed of seeds) {
        const text = `raft 1\nseed ${seed}\n${row.startsWith('logs') ? '' : start}\n${row}`;
        const parsed = parse(text);
        if (!parsed.ok) throw new Error(JSON.stringify([row, parsed.errors]));
        const { world, failures, missedFaults, idleRepairs } = runHeadless(parsed.scenario, { until: { tick: 3000 } });
        expect.soft([...missedFaults, ...idleRepairs], text).toEqual([]);
        expect.soft([failures, world.director.frames], text).toEqual([[], []]);
      }
  });
