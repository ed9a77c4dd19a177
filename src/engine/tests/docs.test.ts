// Every script of the manual works when it's copied out.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bySuite } from '../../../scripts/suites.ts';
import { runHeadless } from '../../cli/scenarios/headless.ts';
import { warningLines } from '../../cli/scenarios/scenarioReport.ts';
import { setUserRulesEnabled, withCustomJobResults } from '../../cli/scenarios/userCode.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { MANUAL_SCRIPTS } from '../../scenario/manual.fixture.ts';
import { parse } from '../../scenario/parse.ts';

/** Runs a script as the CLI does with `--run-code`. */
async function outcomeOf(text: string) {
  const scenario = builtInScenario(text);
  await setUserRulesEnabled(scenario, true);
  const data = await withCustomJobResults('', scenario, await loadJobBook(scenario.setup));
  const outcome = runHeadless(scenario, { until: null, data });
  await setUserRulesEnabled(scenario, false);
  const failedLines = outcome.failures.map(({ line }) => line);
  return { ok: outcome.ok, failedLines, warnings: warningLines(outcome, false) };
}

const PASSED = { ok: true, failedLines: [], warnings: [] };

describe('the scripts of the manual', () => {
  // That page's script is for a user's program, which forwards a request from a follower.
  const scripts = MANUAL_SCRIPTS.filter(({ page }) => page !== 'debug/run.md');

  it('are many', () => expect(scripts.length).toBeGreaterThan(20));

  it.each(scripts)(
    'script $nth of $page passes without a warning, or fails as its page says',
    async ({ page, text }) => {
      const line = /\*\*Line (\d+) fails\*\*/.exec(readFileSync(`docs/${page}`, 'utf8'))?.[1];
      expect(await outcomeOf(text)).toEqual(line ? { ...PASSED, ok: false, failedLines: [Number(line)] } : PASSED);
    },
  );
});

it.each(['README.md', 'README-zh-CN.md'])('the scenario in %s passes, and its read can fail again', async (file) => {
  const text = /```raft\n(.*?)```/s.exec(readFileSync(file, 'utf8'))![1]!;
  expect(await outcomeOf(text)).toEqual(PASSED);
  const read = text.slice(text.indexOf('call c1 get'));
  expect(await outcomeOf(`${text}${read}`)).toEqual(PASSED);
  expect(await outcomeOf(`${text}crash servers\n${read}`)).toMatchObject({ ok: false });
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
        const outcome = runHeadless(parsed.scenario, { until: { tick: 3000 } });
        expect.soft(warningLines(outcome, false), text).toEqual([]);
        expect.soft([outcome.failures, outcome.world.director.frames], text).toEqual([[], []]);
      }
  });
