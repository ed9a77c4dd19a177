// The syntax of stops, questions and goals, and the error messages for mistakes in them.

import { describe, expect, it } from 'vitest';
import type { ScriptAction } from '../model/scenario/scenario.ts';
import { parseErrorsOf } from './errors.fixture.ts';
import { parse } from './parse.ts';

function script(text: string): readonly ScriptAction[] {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  return parsed.scenario.script.map(({ action }) => action);
}

/** The errors of a script, whose lines begin at 2. */
function errors(text: string): string[] {
  return parseErrorsOf(`raft 1\n${text}`).map(({ line, message }) => `${line} ${message}`);
}

describe('a stop', () => {
  it('has a text, and may say what it is about', () => {
    expect(script('stop Every server waits; nobody leads. # to be reworded')).toEqual([
      { do: 'stop', about: null, text: 'Every server waits; nobody leads.' },
    ]);
    const about = (line: string) => {
      const [action] = script(`let i = 2\nabout ${line}\n\n+200 stop Look here.`).slice(1);
      return action && 'about' in action && action.about;
    };
    const [n1, n2] = ['n1', 'n2'].map((id) => ({ kind: 'id', id }));
    expect(about('leader')).toEqual({ kind: 'nodes', sets: [[{ kind: 'leader' }]] });
    expect(about('n1, n2 | n2')).toEqual({ kind: 'nodes', sets: [[n1, n2], [n2]] });
    expect(about('n1 | n2 as "asked to vote"')).toEqual({
      kind: 'nodes',
      sets: [[n1], [n2]],
      labels: ['', 'asked to vote'],
    });
    expect(about('entry 3 of n1, n2')).toEqual({ kind: 'entry', index: 3, nodes: [n1, n2] });
    expect(about('entry $i of n1')).toEqual({ kind: 'entry', index: 'i', nodes: [n1] });
    expect(about('log of n1')).toEqual({ kind: 'log', nodes: [n1] });
    expect(about('link n1 <> n2')).toEqual({ kind: 'link', from: [n1], to: [n2] });
    expect(about('messages of n1 to n2')).toEqual({ kind: 'messages', from: [n1], to: [n2] });
  });

  it('can be read at a glance, and is no command', () => {
    expect(errors(`stop ${'word '.repeat(25)}`)).toEqual([]);
    expect(errors(`stop ${'word '.repeat(26)}`)).toEqual([
      '2 This text has 26 words. Use at most 25, so that it can be read at a glance.',
    ]);
    expect(errors('stop any follower')).toEqual([
      '2 A stop halts the lesson and shows a text. To stop a server, write "crash any follower" or "pause any follower".',
    ]);
    expect(errors('stop "n1"')).toEqual([]);
    expect(errors('about leader\ncrash leader')).toEqual([
      '2 After "about" comes the text that it belongs to: a stop, question or goal.',
    ]);
    expect(errors('about the leader\nstop It leads.')[0]).toContain('2 Expected what the text is about');
  });
});

describe('a question', () => {
  const asked = (lines: string, after = 'reveal') => errors(`question Who wins? {\n${lines}\n}\n${after}`);
  const both = 'choice n1\nif leader n1\nbecause It was first.\nchoice n2\nbecause It was last.';

  it('has choices with reasons, of which the run shows one to be right', () => {
    expect(script(`question Who wins? {\n${both}\n}\nawait leader\nreveal`)).toEqual([
      {
        do: 'question',
        about: null,
        text: 'Who wins?',
        choices: [
          {
            text: 'n1',
            condition: { kind: 'leader', nodes: [{ kind: 'id', id: 'n1' }] },
            because: 'It was first.',
          },
          { text: 'n2', condition: null, because: 'It was last.' },
        ],
      },
      expect.objectContaining({ do: 'await' }),
      { do: 'reveal' },
    ]);
  });

  it('can have one choice that is marked as correct, in place of conditions', () => {
    const marked = 'choice One\ncorrect\nbecause Two remain.\nchoice Two correct\nbecause Too few.';
    const [question] = script(`question How many may crash? {\n${marked}\n}\nreveal`);
    expect(question).toHaveProperty('choices', [
      { text: 'One', condition: null, isCorrect: true, because: 'Two remain.' },
      { text: 'Two correct', condition: null, because: 'Too few.' },
    ]);
    expect(asked(`${marked}\ncorrect`)).toContain('2 Only one choice of a question can be "correct".');
    expect(asked(`${marked}\nif leader`).join()).toContain('2 This question has both "correct" and "if".');
  });

  it('tells its writer what is missing', () => {
    expect(asked('choice n1\nif leader\nbecause Yes.')).toContain('2 A question needs 2 to 6 choices. This one has 1.');
    expect(asked('choice n1\nif leader\nchoice n2\nbecause No.')).toContain('2 Say why "n1" is right or wrong.');
    expect(asked('choice n1\nbecause No.\nchoice n2\nbecause No.')).toContain(
      '2 No choice is right. Write "correct" on a line below the right one. Or let the run decide, with "if" and a condition.',
    );
    expect(asked('because No.\nchoice n2\nbecause No.')).toContain('3 Write the "choice" above this "because".');
    expect(asked('answer n1')).toContain('3 Expected choice, correct, if, because or hide, but found "answer".');
    expect(asked(both, 'await leader')).toEqual([
      '2 This question is never answered. Write "reveal" below it, where students get the answer.',
    ]);
    expect(asked(both, 'stop No answer yet.\nreveal')).toEqual([
      '9 The question above is still open. Write "reveal" before this stop.',
    ]);
    expect(errors('reveal')).toEqual(['2 There is no question above this "reveal".']);
    expect(asked(both, 'repeat 2 { reveal }')).toContain('9 There is no question above this "reveal".');
  });
});

describe('a goal', () => {
  it('has conditions, hints and a solution', () => {
    expect(
      script(
        'goal Crash the leader. {\nreach no leader\nhint Press X.\nsolve crash leader\nsolve +300 restart down\n}',
      ),
    ).toEqual([
      {
        do: 'goal',
        about: null,
        text: 'Crash the leader.',
        reach: [{ kind: 'no leader' }],
        hints: ['Press X.'],
        solution: [
          { after: 0, command: { type: 'crash', nodes: [{ kind: 'leader' }] } },
          { after: 300, command: { type: 'restart', nodes: [{ kind: 'down' }] } },
        ],
      },
    ]);
  });

  it('can have a button, unless it’s a puzzle', () => {
    const goal = (line = '') => `goal Crash it. {\nreach no leader\nbutton Crash n1, now\n${line}solve crash n1\n}`;
    expect(script(goal())).toMatchObject([{ button: 'Crash n1, now' }]);
    expect(errors(goal('allow crash\n'))).toEqual([expect.stringContaining('A puzzle can’t have a button.')]);
  });

  it('tells its writer what is missing', () => {
    expect(errors('goal Crash it. {\nsolve crash leader\n}')).toEqual([
      '2 Say what has to be true when the goal is reached.',
    ]);
    expect(errors('goal Crash it. {\nreach no leader\n}')).toEqual([
      '2 A goal needs a solution, so that it can be tested.',
    ]);
    expect(errors('goal Crash it.')).toEqual([
      '2 This line isn’t finished. Next comes "{" and the lines with what has to be reached.',
    ]);
    expect(errors('goal Crash it. {\nreach no leader\nsolve crash leader\nheal')).toContain(
      '2 This block is never closed. Add a "}" where it ends.',
    );
  });
});

describe('a puzzle', () => {
  const puzzle = (lines: string) => `goal Break it. {\nreach harm two-leaders\n${lines}\n}`;

  it('is a goal with `allow` lines', () => {
    const [goal] = script(puzzle('solve restart n1\nallow restart n1, n2\nallow duplicate\nbecause Votes matter.'));
    const allowed = [{ type: 'restart', servers: ['n1', 'n2'] }, { type: 'duplicate' }];
    expect(goal).toMatchObject({ puzzle: { allowed, because: 'Votes matter.' } });
    expect(script(puzzle('solve restart n1'))[0]).not.toHaveProperty('puzzle');
  });

  it('tells the `on` of copies from that of `applied`', () => {
    const lines = 'allow drop\nlost Gone.\nif applied copies of entry 2 on 3\nunless copies of entry 2 on n1 = 0';
    const copies = (on?: unknown) => [{ factor: 1, quantity: { kind: 'copies', index: 2, term: null, on } }];
    const [goal] = script(puzzle(lines));
    const [remark] = (goal?.do === 'goal' && goal.puzzle?.remarks) || [];
    expect(remark?.conditions).toEqual([expect.objectContaining({ index: copies(), servers: 3 })]);
    expect(remark?.unless).toEqual([expect.objectContaining({ left: copies([{ kind: 'id', id: 'n1' }]) })]);
  });

  it.each([
    ['allow restart leader\nsolve restart n1', /^4 .*names such as n1/],
    ['allow restart\nsolve restart leader', /^5 .*names such as n1/],
    ['allow restart\nsolve timeout n1', /^5 .*can only use/],
    ['allow restart\nsolve +5 restart n1', /^5 .*without a delay/],
    ['allow restart\nsolve restart n1, n2', /^5 .*one server/],
    ['allow call c1 get x\nsolve call c1 get x', /^5 .*"via"/],
    ['allow restart\nif leader', /^5 .*"lost" or "remark"/],
    ['allow restart\nunless leader', /^5 .*"lost" or "remark"/],
    ['allow restart\nlost Too late.\nunless leader', /^2 Say when "Too late."/],
    ['allow restart\nuntil leader', /^5 .*"hint" above/],
    ['allow restart\nlost Too late.', /^2 Say when "Too late."/],
    ['solve restart n1\nlost Too late.\nif leader', /^2 Only a puzzle/],
    ['allow partition\nsolve restart n1', /^4 .*timeout/],
    ['solve restart n1\nbecause Votes matter.', /^2 Only a puzzle/],
  ])('says what is wrong with %j', (lines, message) => {
    expect(errors(puzzle(lines))).toEqual([expect.stringMatching(message)]);
  });
});
