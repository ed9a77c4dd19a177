// Every bug is caught by its script, and by nothing when the bug is off.
import { expect, it } from 'vitest';
import { loadJobBook } from '../../content/books/books.ts';
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { DEFAULT_JOB } from '../../model/jobs/mapreduce.ts';
import { BUG_IDS, type BugId } from '../../model/scenario/setup.ts';
import { parse } from '../../scenario/parse.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { runTrial } from '../trials/trial.ts';

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

interface Noticed {
  /** The rules that were broken in the first step in which any was. */
  readonly first: readonly string[];
  /** The lines of expectations that weren't met. */
  readonly failed: readonly string[];
}

function run(bug: BugId, isOn: boolean): Noticed {
  const text = bugScenario(bug, BUG_TEXTS[bug]);
  const parsed = parse(isOn ? text : text.replace(`\nbug ${bug}\n`, '\n\n'));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  expect(parsed.scenario.setup.bugs).toHaveLength(isOn ? 1 : 0);
  const { violations, failures } = runTrial(parsed.scenario, { until: null, data: BOOKS });
  const lines = text.split('\n');
  return {
    first: violations.filter(({ step }) => step === violations[0]?.step).map(({ invariant }) => invariant),
    failed: failures.map(({ line }) => lines[line - 1] ?? ''),
  };
}

it.each(BUG_IDS)('%s is caught by its script', (bug) => {
  const { alarm } = BUG_TEXTS[bug];
  const { first, failed } = run(bug, true);
  if (alarm === null)
    expect({ first, failed }).toEqual({ first: [], failed: [expect.stringMatching(/^(expect|await) /)] });
  else expect(first).toContain(alarm);
  expect(run(bug, false)).toEqual({ first: [], failed: [] });
});
