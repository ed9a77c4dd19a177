import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { testsDetecting } from '../../content/bugs/found.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import type { Event } from '../../model/event.ts';
import { BUG_IDS } from '../../model/scenario/setup.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { bugsPageMarkdown, INERT_BUGS } from './bugsPage.ts';

it('docs/reference/bugs.md is what the texts of the bugs and the table of tests say', () => {
  const written = readFileSync(new URL('../../../docs/reference/bugs.md', import.meta.url), 'utf8');
  expect(written).toBe(bugsPageMarkdown(new Map(BUG_IDS.map((bug) => [bug, testsDetecting(bug)]))));
});

/** Whether a scenario has other events without its line `bug`. */
function hasEffect(text: string): boolean {
  const [withBug, without] = [text, text.replace(/^bug .*/m, '')].map((version) => {
    const all: Event[] = [];
    runTrial(builtInScenario(version), { until: null, onEvents: (events) => all.push(...events) });
    return JSON.stringify(all);
  });
  return withBug !== without;
}

it.each(INERT_BUGS)('$bug changes its example, but not under $setups', ({ bug, setups }) => {
  const example = bugScenario(bug, BUG_TEXTS[bug]);
  const under = (setup: string) => example.replace('profile etcd', '').replace('\nbug ', `\n${setup}\nbug `);
  expect([hasEffect(example), setups.filter((setup) => hasEffect(under(setup)))]).toEqual([true, []]);
});

it.each([
  ['', true],
  ['prevote off', true],
  ['check-quorum off', true],
  ['prevote off check-quorum off', false],
])('with profile etcd and "%s", old-leader-accepted acts: %s', (options, acts) => {
  const delays = 'delay next AppendEntries n1 > n2 8s; delay next AppendEntries n1 > n3 8s';
  const late = `${delays}; start n1 old; wait 1; crash n1; wait 9s`;
  const setup = `profile etcd\nbug old-leader-accepted\nnodes 3 ${options}`;
  expect(hasEffect(`raft 1\n${setup}\ntimeout n1\nawait applied 1 on 3\n${late}\n`)).toBe(acts);
});
