import { expect, it } from 'vitest';
import { type Counterexample, searchStartWorlds } from '../engine/search/findBugs.ts';
import type { SearchAction } from '../engine/search/searchAction.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { DEFAULT_SETUP } from '../model/scenario/setup.ts';
import type { World } from '../model/world.ts';
import { parse } from '../scenario/parse.ts';
import { print } from '../scenario/print.ts';
import { violationText } from '../wording/breaches/violation.ts';
import { counterexampleToScenario } from './foundScenario.ts';

const [start] = searchStartWorlds({ ...DEFAULT_SETUP, servers: 3, bugs: [{ bug: 'vote-twice', node: '*' }] }) as [
  World,
];
const timeout = (node: string): SearchAction => ({ kind: 'timeout', node, from: null, message: null, which: 0 });
const VOTE: SearchAction = { kind: 'deliver', node: 'n2', from: 'n1', message: 'RequestVote', which: 0 };
const FOUND: Counterexample = { start, run: [timeout('n1'), timeout('n2'), VOTE], failure: 'I2' };

it.each<[Partial<Counterexample>, string]>([
  [{}, '+command note +command note +command note end'],
  [{ failure: 'linearizable' }, '+command note +command note +command note expect end'],
  [{ failure: 'stuck', faults: 1 }, '+command note +note command +command note expect end'],
])('a run with %j has the lines %s', (change, lines) => {
  const { script } = counterexampleToScenario({ ...FOUND, ...change });
  expect(script.map(({ when, action }) => `${when ? '+' : ''}${action.do}`).join(' ')).toBe(lines);
});

it('reports what each step has led to, once it has happened', () => {
  const parsed = parse(print(counterexampleToScenario(FOUND)));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const { ghost, director } = runTrial(parsed.scenario, { until: null }).world;
  expect([director.caption]).toEqual(ghost.violations.slice(0, 1).map(violationText));
  expect(director.captionStep).toBeGreaterThan(ghost.violations[0]?.step ?? Number.POSITIVE_INFINITY);
});
