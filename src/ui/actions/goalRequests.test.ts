import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { isGoalOpen } from '../../model/scenario/director.ts';
import { actionCommands } from '../../model/scenario/walkScript.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { pageOf, read } from '../session/page.fixture.ts';
import { clerksInLesson } from '../views/stage/lessonFocus.ts';
import { contextMenuFor } from './targets.ts';

function atFirstGoal(text: string) {
  const scenario = read(text);
  const page = pageOf(scenario);
  page.ask({ type: 'load', scenario, cursor: { step: 0 } });
  page.ask({ type: 'jump', kinds: ['goal'], forward: true, horizon: 60_000 });
  const world = () => page.state().world!;
  /** Returns the requests and entries that a lesson's menu has for this process. */
  const offered = (id: string) =>
    contextMenuFor(world(), { kind: 'node', id })
      .filter(({ isAdvanced }) => !isAdvanced)
      .flatMap(({ actions }) => actions)
      .filter(({ command }) => command.type === 'call' || command.type === 'start');
  const runOn = () =>
    page.ask({ type: 'seek', cursor: { tick: world().now + 2000 }, stops: ['reached'], budgetMs: Infinity });
  return { page, world, offered, runOn, labels: (id: string) => offered(id).map(({ label }) => label) };
}

const lesson = (goal: string, setup = ''): string =>
  `raft 1; nodes 3 ${setup}; timeout n1; await leader n1; goal Do it. { ${goal} }; stop Done.`;

it('a goal’s write takes the place of the default one, until the goal is reached', () => {
  const { page, offered, labels, runOn, world } = atFirstGoal(
    lesson('reach value x=5 on servers; solve call c1 put x 5', 'clerks 2'),
  );
  expect([labels('c1'), labels('c2')]).toEqual([
    ['Put x 5', 'Get x'],
    ['Put x 1', 'Get x'],
  ]);
  page.perform(offered('c1')[0]!.command);
  runOn();
  expect([world().director.stop?.isReached, labels('c1')]).toEqual([true, ['Put x 2', 'Get x']]);
});

it('offers each request of a solution once, and a default only for another operation', async () => {
  const request = fc.constantFrom(
    'put x 5',
    'put color "dark red"',
    'put x 5 via n2',
    'get y',
    'get x to n3',
    'append k a',
    'delete x',
    'cas x none 6',
    'vput x 7 0',
  );
  const property = fc.property(fc.array(request, { minLength: 1, maxLength: 4 }), (requests) => {
    const solution = requests.map((words) => `solve call c1 ${words}`).join('; ');
    const { offered } = atFirstGoal(lesson(`reach now > 9000; ${solution}`));
    const defaults = ['put x 1', 'get x'].filter((own) => !requests.some((words) => words.startsWith(own.slice(0, 4))));
    const expected = [...new Set(requests), ...defaults].map((words) => `call c1 ${words}`);
    expect(offered('c1').map(({ command }) => printCommand(command))).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 40 });
});

it.each(['clerks 0', 'clerks 1'])('the leader takes the entries of `solve start`, with %s', (setup) => {
  const goal = 'reach committed pear on 3; solve start leader apple; solve start n1 pear';
  const { page, offered, labels, runOn, world } = atFirstGoal(lesson(goal, setup));
  expect([labels('n1'), labels('n2')]).toEqual([['Write “apple” here', 'Write “pear” here'], []]);
  page.perform(offered('n1')[1]!.command);
  runOn();
  expect(world().director.stop?.isReached).toBe(true);
});

it('a label names the server of a variable', () => {
  const text = lesson('reach now > 900; solve call c1 get x via $old').replace('goal', 'let old = leader; goal');
  expect(atFirstGoal(text).labels('c1')).toEqual(['Get x via n1', 'Put x 1']);
});

it('a request of any client is offered at each', () => {
  const { offered } = atFirstGoal(lesson('reach value y=1 on n1; solve call any clerk put y 1', 'clerks 2'));
  expect(printCommand(offered('c2')[0]!.command)).toBe('call c2 put y 1');
});

it.each([
  ['any clerk', 'c1'],
  ['$second', 'c2'],
])('the picture has a client for a request of %s', (selector, id) => {
  const goal = lesson(`reach value y=1 on n1; solve call ${selector} put y 1`, 'clerks 2');
  const { world, labels } = atFirstGoal(goal.replace('goal', 'let second = c2; goal'));
  expect([clerksInLesson(world()), labels(id)[0]]).toEqual([[id], 'Put y 1']);
});

it('every built-in goal’s request is in its client’s menu, except in a puzzle', () => {
  const found = LESSONS.filter(({ text }) => text.includes('solve call')).flatMap(({ text }) => {
    const { page, world, offered } = atFirstGoal(text);
    const results: boolean[] = [];
    while (isGoalOpen(world().director)) {
      const { action } = world().director.stop!;
      for (const command of actionCommands(action)) {
        if (command.type !== 'call' || command.clerk.kind !== 'id') continue;
        const isOffered = offered(command.clerk.id).some(
          (item) => printCommand(item.command) === printCommand(command),
        );
        results.push(isOffered === !('puzzle' in action));
      }
      page.ask({ type: 'solve' });
      page.ask({ type: 'jump', kinds: ['goal', 'end'], forward: true, horizon: 60_000 });
    }
    return results;
  });
  expect(found).toEqual(Array(10).fill(true));
});

it.each([
  ['restart n1', false],
  ['heal', true],
])('the tutorial’s goal after `%s` is reached: %s', (move, isReached) => {
  const parts = [...readFileSync('docs/teach/write-a-lesson.md', 'utf8').matchAll(/^```text\n(.*?)^```/gms)];
  const { page, runOn } = atFirstGoal(parts.map(([, text]) => text).join(''));
  page.perform(actionCommands(read(`raft 1; ${move}`).script[0]!.action)[0]!);
  runOn();
  expect(page.state().milestones.some(({ kind }) => kind === 'reached')).toBe(isReached);
});
