// What the page gets from a search: runs that open at the moment at which they go wrong.

import { expect, it } from 'vitest';
import { bySuite, LONG } from '../../scripts/suites.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { evaluateCondition } from '../engine/world/conditions.ts';
import { DEFAULT_SETUP } from '../model/scenario/setup.ts';
import { parse, parseCondition } from '../scenario/parse.ts';
import type { SearchReply, SearchRequest } from '../wire/protocol.ts';
import { foundRunTitle } from '../wording/search/foundRun.ts';
import { createSearcher } from './searchSlice.ts';

const REQUEST: SearchRequest = {
  type: 'search',
  search: 1,
  scenario: {
    version: 1,
    title: 'A run',
    setup: { ...DEFAULT_SETUP, bugs: [{ bug: 'vote-not-durable', node: '*' }] },
    script: [],
    userCommands: [],
  },
  until: null,
  goal: null,
  seed: 1,
  shard: { index: 0, count: 1 },
};

function searched(request: SearchRequest): SearchReply {
  const search = createSearcher(null);
  for (;;) {
    const reply = search(request);
    if (reply.found.length > 0 || reply.runs > 5000) return reply;
  }
}

for (const [steps, suite] of bySuite([null, 300], (step) => step === null))
  it.each(steps)('a run that is found from step %s is broken at the moment that it opens at', suite, (until) => {
    const [run] = searched({ ...REQUEST, until }).found;
    const parsed = parse(run?.text ?? '');
    if (!parsed.ok || !run) throw new Error('there is no run');
    const before = runTrial(parsed.scenario, { until: { step: run.at.step - 1 } });
    const there = runTrial(parsed.scenario, { until: { step: run.at.step } });
    expect(before.violations).toEqual([]);
    expect(there.violations.map(({ invariant }) => invariant)).toContain(run.failure);
    expect(there.world.now).toBe(run.at.tick);
  });

it('goes on with the same search, and begins anew with another', LONG, () => {
  const search = createSearcher(null);
  expect([search(REQUEST).runs, search(REQUEST).runs, search({ ...REQUEST, search: 2 }).runs]).toEqual([100, 200, 100]);
});

for (const [goals, suite] of bySuite(['committed x=1 on 1', 'count of leaders >= 2'], (_, i) => i === 0))
  it.each(goals)('a run that is searched for ends where %s', suite, (text) => {
    const read = parseCondition(text, DEFAULT_SETUP);
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    const [run] = searched({ ...REQUEST, goal: read.condition }).found;
    const parsed = parse(run?.text ?? '');
    if (!parsed.ok || !run) throw new Error('there is no run');
    const judgedAt = (step: number) =>
      evaluateCondition(runTrial(parsed.scenario, { until: { step } }).world, read.condition).holds;
    const whole = runTrial(parsed.scenario, { until: null });
    expect(whole.failures).toEqual([]);
    expect(judgedAt(run.at.step)).toBe(true);
    expect(foundRunTitle(run.failure, run.goal)).toBe(`A run until ${text}`);
  });

it('searches a cluster in which only the last server has a bug', LONG, () => {
  const scenario = {
    ...REQUEST.scenario,
    setup: { ...DEFAULT_SETUP, bugs: [{ bug: 'vote-twice', node: 'n5' }] },
  } as const;
  const [run] = searched({ ...REQUEST, scenario }).found;
  expect(run).toMatchObject({ servers: 5, from: null });
});
