// A student does random lessons in the page, and the grader gets their files.
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { startGradingEngine } from '../../cli/grade/localEngine.ts';
import { ownAssignment } from '../../homework/assignment.ts';
import { gradeFiles } from '../../homework/grade.ts';
import { type HandIn, handInText, readHandIn } from '../../homework/handIn.ts';
import { lessonRevision } from '../../links/studentLink.ts';
import { attemptAt, countDone, questionResults, watchFirstTries } from '../lessons/firstTries.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { showArea } from '../store/view.ts';
import { lessonWork } from '../views/homework/HandIn.tsx';

const engine = await startGradingEngine('lesson');

const question = (condition: string) =>
  `question Does it hold? {\n  choice Yes\n    if ${condition}\n    because It does.\n  choice No\n    if not ${condition}\n    because It doesn’t.\n}\nwait 400\nreveal`;

const GOAL = 'goal Crash a server. {\n  reach count of down = 1\n  solve crash any up\n}\nwait 50\nrestart down';

/** The lines are those whose meaning has changed over the releases, which a verdict makes harmless. */
const task = fc.record({
  line: fc.constantFrom('wait 1..300', 'timeout any server', 'restart any server', 'choose { 50% { timeout n2 } }'),
  condition: fc.constantFrom(null, 'new leader', 'leader n1', 'n2.term > 1', 'leader.term > 2'),
  /** The choice, or the server to crash. 0 gives the task up. */
  act: fc.nat(3),
});

async function gradeOne(lesson: string, work: Omit<HandIn, 'engine'>) {
  const file = { file: 'a.json', read: readHandIn(Buffer.from(handInText(work))) };
  return (await gradeFiles(ownAssignment(lesson)!, [file], engine)).students[0]!;
}

for (const [part, suite] of propertySuites({ seed: 1, numRuns: 90 }))
  it(
    'gives the page’s score, and flags a file only if a verdict is turned round',
    suite,
    async ({ onTestFinished }) => {
      onTestFinished(() => void vi.unstubAllGlobals());
      vi.stubGlobal('requestAnimationFrame', () => 1);
      vi.stubGlobal('cancelAnimationFrame', () => {});
      const verdicts = new Set<boolean | undefined>();
      const property = fc.asyncProperty(
        fc.nat(999),
        fc.array(task, { minLength: 1, maxLength: 4 }),
        async (seed, tasks) => {
          const stored = new Map<string, string>();
          vi.stubGlobal('localStorage', {
            getItem: (key: string) => stored.get(key) ?? null,
            setItem: stored.set.bind(stored),
          });
          const lines = tasks.flatMap(({ line, condition }) => [
            'await leader',
            line,
            'wait 1',
            condition ? question(condition) : GOAL,
          ]);
          const lesson = ['raft 1', `nodes 3  seed ${seed}`, ...lines, 'stop The end.', ''].join('\n');
          const { session, state } = testSession();
          showArea('learn', session.store);
          watchFirstTries(session.store, engine);
          await session.load(read(lesson));
          for (const [i, { condition, act }] of tasks.entries()) {
            await session.seekStop(i + 1);
            const choice = condition && act > 0 ? act % 2 : null;
            session.store.setState({ lessonHelp: { stop: i + 1, choice, hints: condition || act > 0 ? 0 : 1 } });
            if (condition) await session.jump(['answer'], true);
            else if (act === 0) await session.solve();
            else await session.perform({ type: 'crash', nodes: [{ kind: 'id', id: `n${act}` }] });
          }
          expect(attemptAt(state()).tries).toHaveLength(tasks.length);
          const score =
            questionResults(state()).filter(({ isRight }) => isRight).length + countDone(state(), 'goal').done;
          const work = { ...lessonWork(state()), name: 'A' };
          expect(await gradeOne(lesson, work)).toMatchObject({ score, mayDiffer: false, isEdited: false, remarks: [] });

          for (const [i, answer] of work.answers.entries()) {
            verdicts.add(answer.isRight);
            const answers = work.answers.with(i, { ...answer, isRight: !answer.isRight });
            const said = answer.isRight
              ? 'wrong, but the replay judges it right'
              : 'right, but the replay judges it wrong';
            const remarks = [expect.stringMatching(`^(Question|Goal) \\d: The student’s page judged this ${said}`)];
            expect(await gradeOne(lesson, { ...work, answers })).toMatchObject({ score, mayDiffer: true, remarks });
          }
        },
      );
      await fc.assert(property, part);
      expect(verdicts).toEqual(new Set([true, false]));
    },
  );

it('flags an answer that was chosen in an earlier release’s run, although a later one has judged it', async () => {
  const lesson = ['raft 1', 'wait 2s', question('new leader'), 'stop The end.', ''].join('\n');
  const revision = lessonRevision(read(lesson));
  const grade = (older: { engine?: number }) =>
    gradeOne(lesson, {
      name: 'A',
      lesson: { id: null, title: '', revision, seed: 1 },
      answers: [{ stop: 1, choice: 2, moves: [], isRight: true, ...older }],
      code: {},
    });
  expect(await grade({})).toMatchObject({ score: 1, mayDiffer: false });
  expect(await grade({ engine: 11 })).toMatchObject({ score: 1, mayDiffer: true });
});
