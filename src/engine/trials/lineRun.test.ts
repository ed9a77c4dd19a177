// What each line of a scenario did, and where its trial ends.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { partitionSides } from '../../model/network/sides.ts';
import { parse } from '../../scenario/parse.ts';
import { MAX_VISITS } from '../../wire/lines.ts';
import { byHandLines, scriptText } from '../tests/randomScript.fixture.ts';
import { startLineRun } from './lineRun.ts';
import { reportTrial, runTrial } from './trial.ts';

function scenarioOf(...lines: string[]) {
  const parsed = parse(lines.join('\n'));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

/** Runs in slices of six steps. */
function linesOf(...lines: string[]) {
  const run = startLineRun(scenarioOf(...lines));
  for (let asked = 0; ;) {
    const reply = run(() => ++asked % 7 > 0);
    if (reply.type === 'lineResults') return reply;
  }
}

const HEAD = 'raft 1; nodes 3';
const kindsOf = (...lines: string[]) => linesOf(HEAD, ...lines).lines.map(({ visit }) => visit?.outcome.kind ?? null);

describe('the results of lines', () => {
  it('have one visit for each statement, with whom it picked and what it found', () => {
    const { visits } = linesOf(
      HEAD,
      'timeout n2',
      'await leader',
      'call c1 put x 1',
      'wait 500',
      'crash leader',
      'expect value x=2 on n1',
    );
    expect(visits.map(({ line }) => line)).toEqual([2, 3, 4, 5, 6, 7]);
    const [, elected, call, wait, crash, check] = visits;
    expect(elected?.outcome).toEqual({ kind: 'passed', nodes: ['n2'] });
    expect(wait).toMatchObject({ at: Number(call?.at) + 500, step: Number(crash?.step) - 1 });
    expect(crash?.outcome).toEqual({ kind: 'done', nodes: ['n2'] });
    expect(check?.outcome).toMatchObject({ kind: 'failed', problem: { mismatch: { value: '1' } } });
  });

  it.each([
    ['leader', ['n2']],
    ['rest | leader', ['n2']],
    ['leader n3 | rest', ['n2', 'n3']],
  ])('list for `partition %s` only whom its sides pick', (sides, nodes) => {
    const { visits } = linesOf(HEAD, 'timeout n2', 'await leader', `partition ${sides}`);
    expect(visits.at(-1)?.outcome).toEqual({ kind: 'done', nodes });
  });

  it('list the server that a partition has drawn', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const lines = [`raft 1; nodes 5; seed ${seed}`, 'await leader', 'pause any follower', 'partition any follower'];
      const { world } = runTrial(scenarioOf(...lines), { until: null });
      const alone = partitionSides(world, ['n1', 'n2', 'n3', 'n4', 'n5']).find((side) => side.length === 1);
      expect(linesOf(...lines).visits.at(-1)?.outcome).toEqual({ kind: 'done', nodes: alone });
    }
  });

  it('tell which notes a command by hand has silenced', () => {
    const kinds = kindsOf('@100 note A', '@500 note B', 'by hand', '@300 crash n3', '@600 note C');
    expect(kinds).toEqual(['done', 'silenced', 'done', 'done']);
  });

  it('tell which lines did nothing, were spoiled, or were not reached', () => {
    expect(kindsOf('if leader {', 'heal', '}', 'crash leader', 'end', 'heal')).toEqual([
      'skipped',
      null,
      'ignored',
      'done',
      null,
    ]);
    expect(
      kindsOf('@900 expect leader', 'by hand', '@5 crash servers', '# again', '@6 crash n1', '@7 expect leader'),
    ).toEqual(['spoiled', 'done', 'ignored', 'failed']);
  });

  it('show an always at the moment when it fails', () => {
    const [always] = linesOf(HEAD, 'always n1.role != down', '@70 crash n1').lines;
    expect(always).toMatchObject({ count: 1, visit: { at: 70, outcome: { kind: 'failed' } } });
  });

  it('count drawn logs as one line', () => {
    expect(linesOf('raft 1', 'logs 1 1 | 1 | 1 1', 'heal').visits.map(({ line }) => line)).toEqual([2, 3]);
  });

  it('keep a failure that comes after the limit of visits', () => {
    const { lines, visits } = linesOf(HEAD, 'crash all', 'repeat 6000 {', 'wait 1', 'expect now < 5990', '}');
    expect(visits).toHaveLength(MAX_VISITS);
    expect(lines.at(-1)).toMatchObject({ count: 6000, visit: { at: 5990, outcome: { kind: 'failed' } } });
  });
});

describe('a check by hand', () => {
  it('sees the commands above it, and not those below it', () => {
    const lines = ['expect n1.role != down', 'crash n1', 'expect n1.role = down', 'restart n1', 'expect now = 9'];
    expect(kindsOf('by hand', ...lines.map((line) => `@9 ${line}`))).toEqual([
      'passed',
      'done',
      'passed',
      'done',
      'passed',
    ]);
  });

  it('counts past the end, and when nothing happens any more', () => {
    const { trial } = linesOf(HEAD, 'end', 'by hand', '@2000 expect leader', '@2001 crash all', '@9000 expect leader');
    expect(trial).toMatchObject({ ok: false, failures: [{ line: 6, at: 9000 }], fault: { at: 9000 } });
  });
});

describe.each([
  [10, {}],
  [200, LONG],
])('on %i generated scripts', (numRuns, options) => {
  const ending = fc.constantFrom('', 'end');

  it('the lines agree with the verdict, and their moments are in order', options, async () => {
    const agrees = fc.property(scriptText, ending, byHandLines, (script, end, byHand) => {
      const text = [script, end, 'by hand', ...byHand];
      const { lines, visits, trial } = linesOf(...text);
      expect(trial).toEqual(reportTrial(scenarioOf(...text)));
      const marked = lines.filter(({ visit }) => visit && 'problem' in visit.outcome).map(({ line }) => line);
      expect(new Set(marked)).toEqual(new Set(trial.failures.map(({ line }) => line)));
      expect(marked.length === 0).toBe(trial.ok);
      expect(visits).toEqual(visits.toSorted((a, b) => a.step - b.step).toSorted((a, b) => a.at - b.at));
      for (const { line, tick } of scenarioOf(...text).annotations ?? [])
        expect(visits.filter((visit) => visit.line === line)).toMatchObject([{ at: tick }]);
      for (const { step, at } of visits.slice(-2)) {
        const { world, nextAt } = runTrial(scenarioOf(...text), { until: { step } });
        expect(world.now <= at && at <= nextAt).toBe(true);
      }
    });
    await fc.assert(agrees, { numRuns });
  });

  it('no verdict comes before the last line has finished', options, async () => {
    const last = fc.constantFrom(
      '',
      'wait 2500',
      'wait 1000..3000',
      'repeat 2 { wait 1400 }',
      'if no violation { wait 2000 }',
    );
    const waits = fc.property(scriptText, last, (script, line) => {
      const open = runTrial(scenarioOf(script, line), { until: null });
      const ended = runTrial(scenarioOf(script, line, 'end'), { until: null });
      expect(open.nextAt).toBeGreaterThan(ended.world.now);
      expect(open.failures).toEqual(expect.arrayContaining([...ended.failures]));
    });
    await fc.assert(waits, { numRuns });
  });

  it('notes and checks by hand change no event and no world', options, async () => {
    const runOf = (...text: string[]) => {
      const events: unknown[] = [];
      const { world } = runTrial(scenarioOf(...text), { until: { tick: 3100 }, onEvents: (some) => events.push(some) });
      return JSON.stringify([events, world]);
    };
    const isSame = fc.property(scriptText, ending, byHandLines, (script, end, byHand) => {
      const commands = byHand.filter((line) => !/note|expect/.test(line));
      expect(runOf(script, end, 'by hand', ...byHand)).toBe(runOf(script, end, 'by hand', ...commands));
    });
    await fc.assert(isSame, { numRuns });
  });
});
