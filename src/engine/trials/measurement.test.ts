import { expect, it } from 'vitest';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { parse } from '../../scenario/parse.ts';
import { dotScenario, rowScenario } from '../../scenario/rows.ts';
import { stateFingerprint } from '../base/stateFingerprint.ts';
import { dotDetails, runDot } from './measurement.ts';
import { runTrial } from './trial.ts';

function read(lines: string) {
  const parsed = parse(lines.startsWith('raft 1') ? lines : `raft 1\n${lines}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario;
}

const FAILOVER =
  'await leader\nwait 0..99\ncrash leader\nlet crashed = now\nawait leader\nmeasure x = now - $crashed\nend';

it.each([
  [
    'wait 5\nmeasure x = now\nend',
    { values: { x: 5 }, measuredAt: { x: 2 }, unfinished: null, ok: true, steps: 3, broken: null },
  ],
  ['repeat 2 { wait 5; measure x = now }\nlet x = 1\nend', { values: { x: 10 } }],
  ['let x = 1\nif leader { measure x = 2 }\nend', { values: { x: null }, unfinished: null, ok: true }],
  ['measure x = 0\nexpect leader\nend', { values: { x: 0 }, unfinished: null, ok: false }],
  [
    'measure x = 1\nawait leader within 5\nwait 900',
    { values: { x: null }, unfinished: 'timeout', ok: false, steps: 3 },
  ],
  ['crash servers\nagree 1 on 3\nmeasure x = 1', { values: { x: null }, unfinished: 'timeout' }],
  ['measure x = 1\nrepeat 60000 { wait 0 }', { values: { x: null }, unfinished: 'stopped', ok: false, steps: 50_000 }],
])('the dot of %j', (lines, dot) => expect(runDot(read(lines), 3)).toMatchObject({ seed: 3, ...dot }));

it('keeps the value of a run that breaks a guarantee', () => {
  const text = findPresetOrLesson('two-leaders')!.text.replace(/end\n$/, 'measure x = 1\nend\n');
  expect(runDot(read(text), read(text).setup.seed)).toMatchObject({
    values: { x: 1 },
    broken: expect.stringMatching(/^I\d+$/),
  });
});

it('a dot’s scenario has its value, and is the same run as with "let"', () => {
  const scenario = read(`vary none | nodes 3\n${FAILOVER}`);
  for (const [row, seed] of [
    [0, 2],
    [1, 2],
    [1, 3],
  ] as const) {
    const alone = dotScenario(scenario, row, seed);
    const { world } = runTrial(read(alone.source?.replace('measure', 'let') ?? ''), { until: null });
    expect(runDot(rowScenario(scenario, row), seed)).toMatchObject({
      values: { x: world.director.names.x },
      steps: world.step,
    });
    expect(stateFingerprint(runTrial(alone, { until: null }).world)).toBe(stateFingerprint(world));
  }
});

it('lists the terms and crashes of a dot', () => {
  const script =
    'crash n4\ntimeout n1\ntimeout n2\ndrop next RequestVote n1 > n3\nwait 50\ntimeout n3\nwait 50\nrestart n4\ncrash n4\nend';
  expect(dotDetails(read(`nodes 4  latency 10\n${script}`))).toMatchObject({
    terms: [
      { term: 1, at: 0, candidates: ['n1', 'n2'], leader: null },
      { term: 2, at: 50, candidates: ['n3'], leader: { id: 'n3', at: 70 } },
    ],
    crashes: [
      { id: 'n4', at: 0 },
      { id: 'n4', at: 100 },
    ],
    endedAt: 100,
  });
});

it.each([1, 2, 3, 4])('with PreVote and seed %i, lists exactly the candidacies that the events have', (seed) => {
  const scenario = read(`seed ${seed}  prevote on  loss 40%\nwait 2000\nend`);
  const stood: string[] = [];
  runTrial(scenario, {
    until: null,
    onEvents(events) {
      for (const event of events) if (event.type === 'BecameCandidate') stood.push(`${event.term} ${event.node}`);
    },
  });
  const listed = dotDetails(scenario).terms.flatMap(({ term, candidates }) => candidates.map((id) => `${term} ${id}`));
  expect(stood).not.toEqual([]);
  expect(listed.sort()).toEqual(stood.sort());
});
