import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { scenarioOfRun } from '../../content/questions/runs.ts';
import { BUG_IDS } from '../../model/scenario/setup.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { momentFinder } from './findMoment.ts';
import { runTrial } from './trial.ts';

const find = momentFinder(
  builtInScenario(`raft 1
@10 stop The first stop.
@20 note A caption.
repeat 2 {
  wait 5
  note Each round.
}
@40 stop The second stop.
@50 end`),
);

it.each([
  ['first', 10, 1],
  ['caption', 20, null],
  ['round', 25, null],
  ['second', 40, 2],
  [undefined, 50, null],
])('finds "%s" at %i ms, as stop %s', (words, now, stop) => {
  expect(find(words)).toMatchObject({ ok: true, moment: { world: { now }, stop } });
});

it('lists the candidates if the words are in no text or in several', () => {
  const texts = ['The first stop.', 'A caption.', 'Each round.', 'The second stop.'];
  expect(find('third')).toEqual({ ok: false, matching: [], texts });
  expect(find('stop')).toEqual({ ok: false, matching: [texts[0], texts[3]], texts });
});

it('gives the commands that solve the goals before the moment, and no later ones', () => {
  const goal = (text: string, id: string) => `goal ${text} {\nreach ${id}.role = down\nsolve crash ${id}\n}`;
  const findIn = momentFinder(
    builtInScenario(['raft 1', goal('A', 'n1'), goal('B', 'n2'), 'wait 5', goal('C', 'n3')].join('\n')),
  );
  const found = ['A', 'B', 'C'].map(findIn);
  expect(found.map((one) => one.ok && one.moment.userCommands.length)).toEqual([0, 1, 2]);
});

it('finds the first broken invariant if there are no words', () => {
  const scenario = scenarioOfRun({ bug: BUG_IDS[0] }, BUG_TEXTS);
  const { violations, world } = runTrial(scenario, { until: null });
  expect(violations[0]?.step).toBeLessThan(world.step);
  expect(momentFinder(scenario)(undefined)).toMatchObject({ moment: { world: { step: violations[0]?.step } } });
});
