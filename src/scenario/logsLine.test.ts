import { describe, expect, it } from 'vitest';
import { longUnless } from '../../scripts/suites.ts';
import { fingerprint } from '../engine/base/fingerprint.ts';
import { stateFingerprint } from '../engine/base/stateFingerprint.ts';
import { drawingOf, expectDrawnState, termsOfLogs } from '../engine/drawing/drawing.fixture.ts';
import { randomDrawing } from '../engine/drawing/randomDrawing.fixture.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { lastTermOf } from '../model/drawing/drawing.ts';
import { runningSetup } from '../model/scenario/runningSetup.ts';
import { reach } from '../planner/reach.ts';
import { parseErrorsOf } from './errors.fixture.ts';
import { parse } from './parse.ts';
import { print } from './print.ts';
import { printDrawing } from './printDrawing.ts';
import { reparse, scenarioSourceText } from './sourceText.ts';

function scenarioOf(text: string) {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(`${text}: ${JSON.stringify(parsed.errors)}`);
  return parsed.scenario;
}

function run(text: string) {
  const { world, failures, violations } = runTrial(scenarioOf(`${text}\nend`), { until: null });
  expect([failures, violations], text).toEqual([[], []]);
  return world;
}

const SETUPS = ['', 'noop off  batch 3  election 20..30  heartbeat 1', 'latency 200..900  loss 60%  duplicate 50%'];

describe('A scenario that begins with logs', () => {
  it('starts its script from those logs, with its own options', () => {
    const logs = 'S1: 2 3 5 | 2 3 down | 2 | term 6';
    const text = `logs ${logs}  # Figure 8\nelection 500..600  loss 1%`;
    const world = run(text);
    expectDrawnState(world, drawingOf(logs), 6);
    expect(world.director.caption).toBeNull();
    expect(runningSetup(world)).toEqual({ ...scenarioOf(text).setup, servers: 3 });
    const later = run(`${text}\nrestart down\nawait applied 4 on 3`);
    expect(termsOfLogs(later).map((log) => log.slice(0, 3).join(' '))).toEqual(Array(3).fill('2 3 5'));
  });

  it('can have spares and lesson stops', () => {
    run(
      'spares 1; logs 1 2 | 1 | -; stop Look.\ntimeout n1\nawait leader n1\nawait applied 3 on 3\nadd n4\nawait applied 3 on 4',
    );
  });

  // Links carry only the `logs` line. If this test fails, old links show other runs: undo the change, don't update the hashes.
  for (const [from, to, pinned] of [
    [0, 30, 'cb4ac42237823baa'],
    [30, 600, 'd558d05be75d89fb'],
  ] as const) {
    it(`plays the same history in every release, for drawings ${from} to ${to}`, longUnless(from === 0), () => {
      const runs = Array.from({ length: to - from }, (_, i) => {
        const drawing = randomDrawing(from + i, 7 - (i % 7));
        if (reach(drawing).impossible) return null;
        const world = run(`${SETUPS[i % 3]}\nlogs ${printDrawing(drawing)}`);
        expectDrawnState(world, drawing, lastTermOf(drawing));
        return [world.step, world.counters.elections, world.nextSeq, stateFingerprint(world)];
      });
      expect(fingerprint(runs)).toBe(pinned);
    });
  }

  it('is printed with its line, and its text stays as it is', () => {
    const scenario = scenarioOf('logs [1,2] [1] []\nwait 5\n');
    expect(print(scenario)).toBe('raft 1\nnodes 3\n\nlogs 1 2 | 1 | -\nwait 5\n');
    expect(scenarioSourceText(scenario)).toBe(scenario.source);
    const withSeed = { ...scenario, setup: { ...scenario.setup, seed: 2 } };
    expect(scenarioSourceText(withSeed)).toBe('raft 1\nlogs [1,2] [1] []\nseed 2\nwait 5\n');
    expect(reparse({ ...scenario, script: [] })).toMatchObject({ scenario: { setup: { servers: 3 }, script: [] } });
    expect(reparse({ ...scenario, setup: { ...scenario.setup, servers: 5 } }).ok).toBe(false);
  });

  it.each([
    ['logs', 2, 5, /There are no logs/],
    ['logs 1 2 | 1 x', 2, 14, /“x” isn’t a term/],
    ['logs 2 1', 2, 6, /Terms never go down/],
    ['logs 1 | 1\nnodes 3', 2, 1, /"nodes 3", but the number of logs is 2/],
    ['prevote on\nlogs 1 | 1', 3, 1, /can’t run with "prevote"/],
    ['profile etcd\nlogs 1 | 1', 3, 1, /can’t run with "profile"/],
    ['logs 1 | 1\nbug vote-twice', 2, 1, /can’t run with "bug"/],
    ['logs 1\nlogs 2', 3, 1, /already set/],
    ['wait 1\nlogs 1', 3, 1, /belongs to the setup/],
    ['logs 1 | 1\ncrash n3', 3, 7, /n3/],
  ])('refuses %j', (text, line, column, message) => {
    expect(parseErrorsOf(`raft 1\n${text}`)).toMatchObject([{ line, column, message: expect.stringMatching(message) }]);
  });

  it('suggests the term in which impossible logs can exist', () => {
    const [error] = parseErrorsOf('raft 1\nlogs 1 2 2 | 1 3 | 1 2 2 | 1 2 2 | 1');
    expect(error?.message).toMatch(/n2 must have won that term/);
    expect(error?.hint).toBe('You can write: logs 1 2 2 | 1 3 | 1 2 2 | 1 2 2 | 1 | term 4');
  });
});
