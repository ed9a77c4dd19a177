import { expect, it } from 'vitest';
import { LESSONS } from '../../../content/lessons/lessons.ts';
import { lessonTemplate } from '../../../content/lessons/template.ts';
import { reportTrial } from '../../../engine/trials/trial.ts';
import { stopsOf } from '../../../model/scenario/director.ts';
import { read } from '../../session/page.fixture.ts';
import { pictureWarnings } from './pictureWarnings.ts';

function warningsOf(text: string) {
  const scenario = read(text);
  return pictureWarnings(scenario.script, reportTrial(scenario)).map(({ line, text }) => `${line}: ${text}`);
}

const START = 'raft 1\nnodes 3  noop off\ntimeout n1\nawait leader\nstart n1 b\nwait 50\n';

it.each([
  ['servers', 'c1 fragt.', 'clients'],
  ['servers', 'The client has its answer.', 'clients'],
  ['logs', 'c1 fragt n1.', 'clients'],
  ['servers, clients', 'n1 hat b.', 'logs'],
  ['roles', 'Entry 1 is safe.', 'logs'],
  ['timeline', 'n2 wartet.', 'servers'],
])('warns of "show %s" with "%s", until it has "%s"', (parts, sentence, needed) => {
  expect(warningsOf(`${START}show ${parts}\nstop ${sentence}`)).toEqual([
    expect.stringMatching(`^8: .*Put “${needed}” into`),
  ]);
  expect(warningsOf(`${START}show ${parts}, ${needed}\nstop ${sentence}`)).toEqual([]);
});

it('warns of what the run doesn’t have', () => {
  expect(warningsOf(`${START}show servers, logs\nstop n4 waits.\nstop Entry 2 is lost.`)).toEqual([
    '8: This sentence names n4, but the run has no n4 at this stop.',
    '9: This sentence names entry 2, but the run has no entry 2 at this stop.',
  ]);
});

it.each([...LESSONS, { id: 'the template', text: lessonTemplate() }])(
  '$id says what it shows, and shows what it names',
  ({ text }) => {
    expect(stopsOf(read(text).script)[0]?.show).toBeDefined();
    expect(warningsOf(text)).toEqual([]);
  },
);

it('warns once of the parts that a picture leaves out', () => {
  expect(warningsOf(`${START}show nextIndex, matchIndex\nshow requests, commitIndex\nstop So.\nstop And so.`)).toEqual([
    '9: Beside the logs, this picture has room for “commitIndex” and “nextIndex”, but not for “matchIndex” and “requests”. Show the rest at another stop.',
  ]);
  expect(warningsOf(`${START}show roles, messages\nstop So.`)).toEqual([
    '8: This picture can’t draw “messages”. Add “servers” to its “show” line.',
  ]);
});
