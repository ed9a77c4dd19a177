import { expect, it } from 'vitest';
import { parse } from '../../../scenario/parse.ts';
import type { OwnRun } from '../../lessons/ownRun.ts';
import { readQuestionDraft, saveQuestionDraft, withPlayedEnd } from './questionDraft.ts';

function run(lines: string, played: Partial<OwnRun> = {}): OwnRun {
  const read = parse(`raft 1\n${lines}`);
  if (!read.ok) throw new Error(lines);
  return { scenario: read.scenario, shown: { step: 9, tick: 500 }, isRewound: false, until: 2600, ...played };
}

const type = (own: OwnRun, text: string) => saveQuestionDraft(own, { ...readQuestionDraft(own), text });

it('keeps a draft with its run, whatever is done after the question', () => {
  type(run('by hand\n@100 crash n1\n@900 heal'), 'First');
  type(run('by hand\n@100 crash n2'), 'Second');
  const runs = [
    'by hand\n@100 crash n1\n@800 crash n3',
    'by hand\n@100 crash n2',
    '',
    'nodes 3\nby hand\n@100 crash n1',
  ];
  expect(runs.map((lines) => readQuestionDraft(run(lines)).text)).toEqual(['First', 'Second', '', '']);
});

it('remembers how far the run was played, until it is played further', () => {
  type(run('seed 7', { isRewound: true, until: 1200 }), 'Who?');
  expect(withPlayedEnd(run('seed 7'))).toMatchObject({ isRewound: true, until: 1200 });
  expect(withPlayedEnd(run('seed 7', { isRewound: true, until: 1500 })).until).toBe(1500);
  expect(withPlayedEnd(run('seed 7', { shown: { step: 20, tick: 1300 } })).until).toBe(2600);
});
