// What the editor says beside and below the lines of a script that has run.
import { expect, it } from 'vitest';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { startLineRun } from '../../engine/trials/lineRun.ts';
import type { FinishedCheck } from './checker.ts';
import { lineMarks, lineNotes } from './marks.ts';
import { visitText } from './visitText.ts';

/** ` / ` separates lines. The first is line 2. */
function checked(lines: string): FinishedCheck {
  const text = `raft 1\n${lines.replaceAll(' / ', '\n')}`;
  const scenario = builtInScenario(text);
  const run = startLineRun(scenario)();
  if (run.type !== 'lineResults') throw new Error('The run has not finished.');
  return { kind: 'ran', text, scenario, run };
}

const marksOf = (lines: string): string[] => lineMarks(checked(lines)).map(({ text }) => text.replace(/ ?\S+$/, ''));

it('a mark counts the rounds that it is true of', () => {
  expect(marksOf('repeat 4 { / restart down / crash n1 / expect now < 15 / let t = now / wait 10 / }')).toEqual([
    '',
    'no effect ×1 of 4 ·',
    '×4',
    '✗ ×2 of 4 ·',
    '×4',
    '×4',
  ]);
  expect(marksOf('repeat 2 { / await leader / crash leader / }')).toEqual(['', '✓ ×2', '×2']);
  expect(marksOf('timeout n1; await leader n1')).toEqual(['✓']);
});

const minority = (seed: number, ending: string): FinishedCheck =>
  checked(
    `seed ${seed} / timeout n1 / await leader n1 / partition n1 n2 n3 | n4 n5 / call c1 put x 1 / await answered / crash n1, n2 / ${ending} / await leader / expect leader n3`,
  );

it('a line that ends a fault names the messages that outlast it', () => {
  expect(lineNotes(minority(3, 'heal'))[0]).toMatchObject({
    line: 9,
    text: expect.stringMatching(/during the fault still arrive.*AppendEntries from n1 reaches n[45] at 0\.15\d s/),
  });
  expect(lineNotes(checked('crash n2 / timeout n1 / crash n1 / restart n2'))).toMatchObject([
    { line: 5, text: expect.stringContaining('RequestVote from n1 reaches n2') },
  ]);
  for (const lines of [
    'timeout n1 / cut n1 > n2 / heal',
    'crash n2 / timeout n1 / restart n2',
    'cut n2 > n1 / timeout n1 / heal',
    'cut n1 > n2 / timeout n1 / heal / cut n1 > n2',
  ])
    expect(lineNotes(checked(lines)), lines).toEqual([]);
});

it('whenever a server of the minority wins, the line that healed the network says why it could', () => {
  const lost = Array.from({ length: 30 }, (_, i) => minority(i + 1, 'heal')).filter(({ run }) => !run.trial.ok);
  expect(lost.length).toBeGreaterThan(0);
  for (const check of lost) {
    expect(lineNotes(check)[0]?.line).toBe(9);
    expect(minority(check.scenario.setup.seed, 'wait 100 / heal').run.trial.ok).toBe(true);
  }
});

it('a line is spoken with the result of its own round, in words', () => {
  const check = checked('repeat 2 { / restart down / crash n1 / expect now < 5 / wait 10 / }');
  const spoken = (line: number): string[] =>
    check.run.visits.filter((visit) => visit.line === line).map((visit) => visitText(check, visit).replace(/\s/g, ' '));
  expect(spoken(3)).toEqual([
    'Line 3, restart down. Round 1 of 2. It has no effect at 0.000 seconds. Nothing matches its selector at this moment.',
    'Line 3, restart down. Round 2 of 2. Done at 0.010 seconds. It refers to n1.',
  ]);
  expect(spoken(5)).toEqual([
    'Line 5, expect now < 5. Round 1 of 2. It passes at 0.000 seconds.',
    expect.stringMatching(/Round 2 of 2\. It fails at 0\.010 seconds\. .*10/),
  ]);
});
