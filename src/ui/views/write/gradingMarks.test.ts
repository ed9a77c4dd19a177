// The lesson editor shows how a lesson will be graded, and the grader agrees with it.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LONG, propertySuites } from '../../../../scripts/suites.ts';
import { loadJobBook } from '../../../content/books/books.ts';
import { builtInScenario } from '../../../content/builtInScenario.ts';
import { LESSONS } from '../../../content/lessons/lessons.ts';
import { lessonSnippets, lessonTemplate } from '../../../content/lessons/template.ts';
import { replayToStop } from '../../../engine/trials/replayToStop.ts';
import { startGoalReview } from '../../../engine/trials/reviewGoals.ts';
import { printCommand } from '../../../scenario/printCommand.ts';
import { goalFlawText } from '../../../wording/scenario/lessonReviewText.ts';
import { checked } from '../../script/checked.fixture.ts';
import { lineMarks, lineNotes } from '../../script/marks.ts';
import { appendLessonPart } from './lessonText.ts';
import { reviewLesson } from './problems.ts';

const S = 'raft 1; nodes 5; timeout n1; await leader n1';
const STUCK = `${S}; crash n3, n4, n5; call c1 put x 1; wait 500`;
const RESTART = 'reach answered c1; hint The leader needs a majority.; solve restart n3';

function reviewed(lines: string) {
  const check = checked(lines);
  const warnings = startGoalReview(check.scenario)()!;
  return { check, warnings, ...reviewLesson(check, warnings) };
}

it.each([
  ['await answered', 5, 'No'],
  ['wait 1s', 3, 'Yes'],
])('after “%s”, it marks the choice in line %i, and names it at “reveal”', (wait, line, choice) => {
  const { check, marks, notes } = reviewed(`${S}; crash n4, n5; call c1 put x 1
    question Is the write committed? {
      choice Yes
        if committed x=1 on 3; because The choice is clear.
      choice No
        if not committed x=1 on 3; because So.
    }; ${wait}; reveal
    question And this? { choice A; choice B; correct }; reveal`);
  expect(marks.filter(({ text }) => text.includes('right'))).toMatchObject([{ line }]);
  expect(notes).toMatchObject([
    { line: 7, text: `The right choice is “${choice}”.` },
    { line: 8, text: 'The right choice is “B”.' },
  ]);
  expect(JSON.stringify([lineMarks(check), lineNotes(check)]), 'Play’s editor').not.toContain('right');
  expect(reviewed(`${check.text}\n# raft-playground: for students`).notes).toEqual([]);
});

it.each([
  [`${S} / goal Stop all elections. { reach no leader; solve crash n1, n2, n3 }`, '“crash n1” alone'],
  [`${S} / goal Stop all elections. { reach no leader; solve crash servers }`, '“crash n1” alone'],
  [
    `${S}; wait 200 / goal Block an entry. { reach n1.lastIndex > n1.commitIndex; solve crash followers; solve call c1 put x 2 }`,
    '“call c1 put x 2” alone',
  ],
  [`${S} / goal Elect another one. { reach leader; solve crash n1 }`, 'without any move'],
  [`${S}; call c1 put x 1 / goal Write. { reach answered; solve crash n2, n3 }`, 'without any move'],
  [`${S} / goal Crash any but the leader. { reach count of up = 4; hint Click.; solve crash n2 }`, 'any follower”'],
  [`${STUCK} / goal Get it answered. { ${RESTART} }`, 'write “solve restart any down”'],
  [`${STUCK} / about n3, n4, n5; goal n3, n4 and n5 are down. { ${RESTART} }`, 'Clicks on n4 and n5 '],
  [`${STUCK} / goal Get it answered. { ${RESTART} }; stop n3 is back.`, 'Name n3 in the goal’s text'],
  [`${STUCK}; let s = n3 / goal Get it answered. { ${RESTART} }; await value x=1 on $s`, 'Name n3 in the goal’s text'],
  [`${S} / goal Crash a follower. { reach count of up = 4; hint Click.; solve crash n2 }`, 'crash any follower”'],
  [`${S} / goal End the majority. { reach count of up < 3; hint Click.; solve crash n1, n2, n3 }`, 'crash any 3 up”'],
  [
    'raft 1; shards 2 groups 2 nodes 3; crash n2, n3, n4 / goal Help group 100. { reach leader; hint Click.; solve restart n2 }',
    'restart any down of 100”',
  ],
])('warns of %s', (lines, words) => {
  const { notes, marks, verdict } = reviewed(lines);
  expect(notes).toMatchObject([{ line: 2, tone: 'warning', text: expect.stringContaining(words) }]);
  expect(marks.find(({ line }) => line === 2)?.text).not.toContain('✓');
  expect(verdict).toMatchObject({ tone: 'warning', line: 2 });
});

const TUTORIAL = [...readFileSync('docs/teach/write-a-lesson.md', 'utf8').matchAll(/^```text\n(.*?)^```/gms)];

it.each([
  `${S}; goal Stop all elections. { reach count of up < 3; solve crash n1, n2, n3 }`,
  `${S}; goal Stop all elections. { reach no leader; button Go; solve crash n1, n2, n3 }`,
  `${STUCK}; goal Get it answered. { reach answered c1; solve restart n3 }`,
  `${STUCK}; goal Get it answered. { ${RESTART.replace('n3', 'any down')} }`,
  `${STUCK}; goal n3, n4 and n5 are down. Restart N3. { ${RESTART} }`,
  `${STUCK}; goal Get it answered. { ${RESTART}; hint 点击n3。 }`,
  `${STUCK}; about n3; goal Get it answered. { ${RESTART} }`,
  `${STUCK}; goal Get it answered. { ${RESTART}; reach value x=1 on n3 }`,
  `${S}; goal Crash the leader. { reach count of up = 4; hint Click.; solve crash n1 }`,
  `${S}; crash n1, n2; goal Restart the old leader. { reach count of up = 4; hint Click.; solve restart n1 }`,
  `${S}; goal Crash who sends heartbeats. { reach count of up = 4; hint Click.; solve crash leader }`,
  `${S}; goal Crash and restart n1. { reach n1.role = follower; solve crash n1; solve +500 restart n1 }`,
  `${STUCK}; goal Restart server 3. { ${RESTART} }`,
  lessonTemplate(),
  appendLessonPart(lessonTemplate(), Object.values(lessonSnippets()).join('\n')).text,
  TUTORIAL.map(([, text]) => text).join(''),
])('is quiet about sound lesson %#', (lines) => {
  const { notes, verdict } = reviewed(lines);
  expect([verdict.tone, notes.filter(({ tone }) => tone !== 'plain')], lines).toEqual(['passed', []]);
});

it('a vacuous check takes the tick from a lesson too', () => {
  const { verdict } = reviewed(`${S}; partition n1 | rest / await leader / stop Another server leads.`);
  expect(verdict).toMatchObject({ tone: 'warning', line: 2 });
});

it('the review of a lesson of hours can be interrupted, and ends by itself', LONG, () => {
  const review = startGoalReview(builtInScenario(`${STUCK}; wait 900000s; goal Go. { ${RESTART} }`));
  expect(review(() => false)).toBeNull();
  expect(review()).toEqual([]);
});

const someServers = fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5'], { minLength: 1, maxLength: 3 });
const reaches = fc.constantFrom('no leader', 'leader != n1', 'answered', 'count of up > 2', 'count of up < 3');

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 60 }))
  it(
    `on ${runs.numRuns} random goals, the grader accepts the move named, and the selector ends the warning`,
    suite,
    async () => {
      const property = fc.property(someServers, someServers, reaches, (down, targets, reach) => {
        const lesson = (solution: string) =>
          reviewed(`${S}; crash ${down}; call c1 put x 1; goal Go. { reach ${reach}; hint Click.; solve ${solution} }`);
        const { check, warnings } = lesson(`${down.includes(targets[0]!) ? 'restart' : 'crash'} ${targets}`);
        const flaw = warnings[0]?.flaw;
        fc.pre(flaw !== undefined && 'move' in flaw);
        const userCommands = [{ ...check.run.trial.userCommands[0]!, command: flaw.move }];
        expect(replayToStop({ ...check.scenario, userCommands }, 1, undefined, () => true)).toEqual({
          kind: 'reached',
        });
        if (flaw.code === 'click-refused' && flaw.solution)
          expect(lesson(printCommand(flaw.solution)).verdict.tone).toBe('passed');
      });
      await fc.assert(property, runs);
    },
  );

// Its goal asks for a crash, a write and a restart, but the write alone really does reach it.
it('of the built-in lessons, only log-repair has a warning about a goal', LONG, async () => {
  for (const { id, text } of LESSONS) {
    const lesson = builtInScenario(text);
    const warnings = startGoalReview(lesson, await loadJobBook(lesson.setup))()!;
    expect
      .soft(
        warnings.map(({ line, flaw }) => `${line}: ${goalFlawText(flaw)}`),
        id,
      )
      .toEqual(id === 'log-repair' ? [expect.stringContaining('“call c1 put x 1” alone')] : []);
  }
});
