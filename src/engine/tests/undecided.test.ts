// A verdict about a history that could not be reached is never a good one: here the search always gives up.

import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { later } from '../../translations/translate.ts';

const UNDECIDED = { code: 'too-many-orders', key: 'x', budget: 7 };

/** The engine's modules, loaded anew around a judge that never comes to an end. */
async function loadAnew() {
  vi.resetModules();
  const judge = () => ({ verdict: 'unknown', key: 'x', budget: 7 });
  vi.doMock('../history/linearizability.ts', () => ({ decideLinearizability: judge }));
  return {
    ...(await import('../../cli/scenarios/headless.ts')),
    ...(await import('../../cli/batch/labRun.ts')),
    ...(await import('../../cli/scenarios/scenarioReport.ts')),
    ...(await import('../trials/trial.ts')),
    ...(await import('../../content/labs/labScenario.ts')),
    ...(await import('../../content/labs/labs.ts')),
  };
}

let engine: Awaited<ReturnType<typeof loadAnew>>;

beforeAll(async () => {
  engine = await loadAnew();
});

afterAll(() => {
  vi.doUnmock('../history/linearizability.ts');
  vi.resetModules();
});

const lab = {
  id: '0X/undecided',
  suite: 'Try',
  name: 'Undecided',
  what: later``,
  catches: later``,
  text: 'raft 1\nnodes 3\n\nawait leader\ncall c1 put x 1\nawait answered\nexpect linearizable\nexpect no violation\nend\n',
};

describe('a history that is not decided', LONG, () => {
  it('is not what a line expects, and the line says why', () => {
    const { ok, failures, history } = engine.runHeadless(engine.labScenario(lab, 1), { until: null });
    expect(ok).toBe(false);
    expect(failures).toMatchObject([{ line: 7, problem: { mismatch: UNDECIDED } }]);
    expect(history.verdict).toBe('unknown');
  });

  it('ends an await without success', () => {
    const text = lab.text.replace('expect linearizable', 'await linearizable within 300');
    const { failures } = engine.runHeadless(engine.labScenario({ ...lab, text }, 1), { until: null });
    expect(failures).toMatchObject([{ problem: { mismatch: UNDECIDED } }]);
  });

  it('makes a lab fail, in the shell and in the page', () => {
    expect(engine.runLabTest(lab, 1)).toMatchObject({ ok: false });
    expect(engine.reportTrial(engine.labScenario(lab, 1))).toMatchObject({ ok: false, linearizable: 'unknown' });
  });

  it('makes those of the labs fail that have clients', () => {
    const basic = engine.findLab('KV4B/one-partition');
    expect(basic && engine.runLabTest(basic, 1)).toMatchObject({ ok: false });
  });

  it('is called unknown in a report', () => {
    const outcome = engine.runHeadless(engine.labScenario(lab, 1), { until: null });
    expect(engine.scenarioResultJson('it', outcome)).toMatchObject({ ok: false, linearizable: 'unknown' });
  });
});
