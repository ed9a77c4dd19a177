import { expect, it } from 'vitest';
import { bySuite } from '../../../../scripts/suites.ts';
import { PRESETS } from '../../../content/presets/presets.ts';
import { jobDataFor } from '../../session/jobData.ts';
import { pageOf, read } from '../../session/page.fixture.ts';
import { countdownText, nextText } from './nextText.ts';

it.each([
  ['', 'n1’s vote request reaches n2'],
  ['cut n1 > n2', 'n1’s vote request to n2 is lost'],
  ['crash n2', 'n1’s vote request is lost: n2 is down'],
  ['pause n2', 'n1’s vote request waits for n2'],
  ['@5 duplicate next RequestVote n1 > n2', 'n1’s vote request to n2 is duplicated'],
  ['let one = n3\n@5 crash $one', 'n3 crashes'],
  ['note Look!\n@5 timeout n2', 'n2 is made to time out'],
  ['note Look!\n@40 timeout n2', 'n1’s vote request reaches n2'],
])('says what comes next after an election has begun, and: %s', (lines, text) => {
  const scenario = read(`raft 1\nnodes 3  latency 10\ntimeout n1\n${lines}\n`);
  const { nextEvent } = pageOf(scenario).ask({ type: 'load', scenario, cursor: { tick: 1 } });
  expect(nextEvent && nextText(nextEvent).text).toBe(text);
});

for (const [presets, suite] of bySuite(PRESETS, ({ id }) => id === 'replication'))
  it('names an event that does come, in a text that fits the line', suite, async () => {
    const long = new Set<string>();
    for (const { text } of presets) {
      const scenario = read(text);
      const { ask, state } = pageOf(scenario);
      const data = await jobDataFor(scenario);
      ask({ type: 'load', scenario, cursor: { step: 0 }, ...(data && { data }) });
      for (let next = state().nextEvent; next && next.step < 300; next = state().nextEvent) {
        const { short } = nextText(next);
        if (short.length > 34 || short === '') long.add(short);
        const { events } = ask({ type: 'seek', cursor: { step: next.step }, budgetMs: 1000 });
        expect(events).toContainEqual(next);
      }
    }
    expect([...long]).toEqual([]);
  });

it('says how far away it is', () => {
  expect([0, 0.4, 3.6, 999, 1234].map(countdownText)).toEqual(['now', 'in 1 ms', 'in 4 ms', 'in 999 ms', 'in 1.2 s']);
});
